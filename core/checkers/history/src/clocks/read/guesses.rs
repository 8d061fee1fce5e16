//! The messages that the names of events imply, and notes on events that may have been misread.

use super::verbs::{Direction, Hint, is_part_of_sentence};
use super::{Mention, MentionKind, Reader, at_line};
use crate::clocks::Message;
use switchyard_text::{Text, text};

/// An event that was typed as a name alone.
pub(super) struct BareEvent {
    pub event: usize,
    pub line: usize,
    pub hint: Option<Hint>,
}

impl Reader {
    /// Returns the sends and receives that `s1` and `r1` imply. With `pairs_others`, names such as
    /// `S1` and `recv1` count too, if they have a counterpart.
    pub(super) fn implied_mentions(&self, pairs_others: bool) -> Vec<Mention> {
        let has_standard_send =
            self.hints().any(|(_, hint)| hint.is_standard && hint.direction == Direction::Send);

        let mut mentions = Vec::new();
        for (bare, hint) in self.hints() {
            if hint.is_standard && has_standard_send || pairs_others && self.is_paired(bare, hint) {
                mentions.push(Mention {
                    line: bare.line,
                    name: hint.message.clone(),
                    kind: MentionKind::new(hint.direction, bare.event),
                    peers: Vec::new(),
                });
            }
        }
        mentions
    }

    /// Returns notes on the signs that `messages` are not those that the author meant.
    pub(super) fn doubts(&self, messages: &[Message]) -> Vec<Text> {
        let mut notes = Vec::new();
        for bare in &self.bare_events {
            let is_end = |message: &Message| {
                message.send == bare.event || message.receive == Some(bare.event)
            };
            if !messages.iter().any(is_end) {
                notes.extend(self.doubt_about_local(bare).map(|note| at_line(bare.line, note)));
            }
        }

        let process = |event: usize| self.events[event].process;
        let crosses = |message: &Message| {
            message.receive.is_some_and(|receive| process(receive) != process(message.send))
        };
        if self.processes.len() > 1 && !messages.iter().any(crosses) {
            notes.push(text!(
                "the processes exchange no message: write one as a -> d, or as send(m) and recv(m)",
                "进程之间没有传递任何消息。消息可写成 a -> d，或 send(m) 与 recv(m)"
            ));
        }
        notes
    }

    fn doubt_about_local(&self, bare: &BareEvent) -> Option<Text> {
        let name = &self.events[bare.event].name;
        if self.processes.contains(name) || self.mentions.iter().any(|other| other.name == *name) {
            return Some(text!(
                "{name} is read as a local event, although a process or a message has that name",
                "{name} 与某个进程或消息同名，这里把它当作一个本地事件"
            ));
        }

        if !self.suggests_message(bare) && !is_part_of_sentence(name, &self.processes) {
            return None;
        }
        Some(text!(
            "{name} is read as a local event: write send(m) or recv(m) if it has a message",
            "{name} 被当作本地事件。如果它收发消息，请写成 发送(m) 或 接收(m)"
        ))
    }

    /// Returns whether the event's name begins with a verb that is probably meant as one.
    fn suggests_message(&self, bare: &BareEvent) -> bool {
        let Some(hint) = &bare.hint else { return false };

        // A single letter suggests a message only if another name or a message supports it.
        let has_support = self.mentions.iter().any(|other| other.name == hint.message)
            || self.hints().any(|(other, other_hint)| self.is_paired(other, other_hint));
        !self.is_named_after_process(bare, hint) && (hint.verb.len() > 1 || has_support)
    }

    fn hints(&self) -> impl Iterator<Item = (&BareEvent, &Hint)> {
        self.bare_events.iter().filter_map(|bare| Some((bare, bare.hint.as_ref()?)))
    }

    /// Returns whether another process has an event whose name is the counterpart of `bare`'s.
    fn is_paired(&self, bare: &BareEvent, hint: &Hint) -> bool {
        self.hints().any(|(other, other_hint)| {
            hint.is_counterpart_of(other_hint)
                && self.events[other.event].process != self.events[bare.event].process
                && !(self.is_named_after_process(bare, hint)
                    && self.is_named_after_process(other, other_hint))
        })
    }

    /// Returns whether the event's name may only give its position, as in `R: R1 R2`.
    fn is_named_after_process(&self, bare: &BareEvent, hint: &Hint) -> bool {
        self.processes[self.events[bare.event].process].eq_ignore_ascii_case(hint.verb)
    }
}
