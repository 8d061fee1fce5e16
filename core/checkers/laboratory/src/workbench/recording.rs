//! A Maelstrom-style test run as a recording for the space-time diagram. An operation is a mark on
//! the timeline of its node.

use super::journal::{Address, Delivery, SentMessage};
use super::lost_value::LostValue;
use super::nemesis::FaultEffect;
use super::replies::RESERVED_FIELDS;
use super::services::SERVICES;
use super::{FailureReason, Run, format_seconds};
use std::collections::BTreeMap;
use std::ops::Range;
use switchyard_base::clock::Time;
use switchyard_base::hint::{truncate_chars, truncate_for_message};
use switchyard_diagram::{
    Language, Mark, Message, Recording, Severity, Span, Text, TimeScale, ViolatedProperty, text,
};
use switchyard_history::Holds;
use switchyard_history::workload::{Entry, operation_entry_indices};

/// The maximum number of messages, and of operations, in a recording. A longer run keeps those
/// around its violation, or else the first ones.
const EVENTS_MAX: usize = 50_000;

impl Run {
    /// Returns a recording of the messages between servers, the operations and the faults.
    pub fn recording(&self, reason: Option<&FailureReason>) -> Recording {
        let messages = &self.journal.messages;
        let focus = reason.map_or(Time::ZERO, |reason| {
            reason.lost_value.as_ref().map_or(reason.at, |loss| loss.at)
        });
        let ids: Vec<_> = (0..messages.len()).filter(|id| !messages[*id].to.is_client()).collect();
        let ids: Vec<_> = ids.into_iter().filter(|id| !messages[*id].from.is_client()).collect();
        let operations = operation_entry_indices(&self.history);
        let kept_ids = window_around(&ids, |id| messages[*id].at <= focus);
        let kept_operations =
            window_around(&operations, |(call, _)| self.history[*call].time / 1_000 <= focus.0);
        let mut recording = self.build_recording(kept_ids, kept_operations, reason);
        if kept_ids.len() < ids.len() || kept_operations.len() < operations.len() {
            // Facts are general remarks shown with the diagram.
            recording.facts.push(text!(
                "The recording is cut to {EVENTS_MAX} messages and {EVENTS_MAX} operations.",
                "记录最多保留 {EVENTS_MAX} 条消息和 {EVENTS_MAX} 个操作，其余已略去。"
            ));
        }
        recording
    }

    /// Returns a recording of only a lost value's broadcast, the messages that spread it and the
    /// final reads. If no value was lost, returns the full recording.
    pub fn lost_value_recording(&self, reason: Option<&FailureReason>) -> Recording {
        let Some(LostValue { missing, carrier_message_ids: carriers, .. }) =
            reason.and_then(|reason| reason.lost_value.as_ref())
        else {
            return self.recording(reason);
        };
        let mut operations = operation_entry_indices(&self.history);
        operations.retain(|(call, _)| *call == missing.invoked || self.history[*call].is_final);
        let mut recording =
            self.build_recording(window_around(carriers, |_| false), &operations, reason);
        let value = &missing.value;
        recording.facts.push(text!(
            "Only messages that carried {value} to a node without it are shown.",
            "图中只画出把 {value} 带给尚无此值的节点的消息。"
        ));
        recording
    }

    fn build_recording(
        &self,
        ids: &[usize],
        operations: &[(usize, Option<usize>)],
        reason: Option<&FailureReason>,
    ) -> Recording {
        let mut recording = Recording { scale: TimeScale::Microseconds, ..Recording::default() };
        recording.lanes.clone_from(&self.test.nodes);

        let duplicate_arrivals: BTreeMap<_, _> = self.journal.duplicates.iter().copied().collect();
        for id in ids {
            let sent = &self.journal.messages[*id];
            let message = diagram_message(sent, &mut recording.lanes);
            let copy = duplicate_arrivals
                .get(id)
                .map(|at| Message { arrived: Some(at.0 as i64), ..message.clone() });
            recording.messages.extend([message].into_iter().chain(copy));
        }

        recording
            .marks
            .extend(operations.iter().map(|operation| self.operation_mark(*operation, reason)));
        for (fault, time) in &self.fault_periods {
            self.draw_fault(&self.script.faults[*fault].effect, time, &mut recording);
        }
        recording.marks.sort_by_key(|mark| mark.at);

        recording.violated =
            reason.filter(|reason| reason.holds == Holds::No).map(|reason| ViolatedProperty {
                // The key of the violated property.
                promise: "workload",
                at: reason.at.0 as i64,
                text: Text::untranslated(format!("{}.", reason.sentence)),
            });
        recording
    }

    fn operation_mark(
        &self,
        (call, outcome): (usize, Option<usize>),
        reason: Option<&FailureReason>,
    ) -> Mark {
        let is_cited = reason.is_some_and(|reason| {
            reason.entries.iter().any(|index| *index == call || Some(*index) == outcome)
        });
        let call = &self.history[call];
        let outcome = outcome.map(|index| &self.history[index]);
        let lost =
            reason.and_then(|reason| reason.lost_value.as_ref()).map(|loss| &loss.missing.value);
        let final_read =
            outcome.filter(|entry| entry.is_final).and_then(|entry| entry.value.as_array());
        let at = format_seconds(Time(call.time / 1_000));
        let (text, severity) = match (lost, final_read) {
            (Some(value), Some(read)) if read.contains(value) => {
                (text!("read at {at} has {value}", "{at} 的读取包含 {value}"), Severity::Plain)
            }
            (Some(value), Some(_)) => {
                (text!("read at {at} lacks {value}", "{at} 的读取缺少 {value}"), Severity::Bad)
            }
            (None, _) if is_cited => (operation_label(call, outcome), Severity::Bad),
            _ => (operation_label(call, outcome), Severity::Plain),
        };
        let participant =
            self.test.nodes.iter().position(|name| *name == call.node).unwrap_or_default();
        Mark { lane: participant, at: (call.time / 1_000) as i64, text, severity }
    }

    fn draw_fault(&self, effect: &FaultEffect, time: &Range<Time>, recording: &mut Recording) {
        let names = &self.test.nodes;
        let from = time.start.0 as i64;
        let to = time.end.min(self.ended_at).0 as i64;
        let mut span = |participant, text| {
            recording.spans.push(Span {
                lane: participant,
                from,
                to,
                text,
                severity: Severity::Fault,
            })
        };

        match effect {
            FaultEffect::Kill(node) => span(*node, text!("down", "宕机")),
            FaultEffect::Pause(node) => span(*node, text!("paused", "暂停")),
            FaultEffect::Loss => span(0, text!("all links lose messages", "所有链路都会丢消息")),
            FaultEffect::Duplicate => {
                span(0, text!("all links duplicate messages", "所有链路都会重复消息"))
            }
            FaultEffect::Cut(links) => {
                // Mark only the nodes with the most cut links: an isolated node, or the smaller
                // side of a partition.
                let cut_count = |node| {
                    links
                        .iter()
                        .filter(|&&(sender, receiver)| sender == node || receiver == node)
                        .count()
                };
                let max_cut_count = (0..names.len()).map(cut_count).fold(1, usize::max);
                for node in (0..names.len()).filter(|node| cut_count(*node) == max_cut_count) {
                    let unreached: Vec<_> = links
                        .iter()
                        .filter(|&&(sender, _)| sender == node)
                        .map(|&(_, receiver)| names[receiver].clone())
                        .collect();
                    let [en, zh] = [Language::En, Language::Zh]
                        .map(|language| truncate_chars(&language.join_with_and(&unreached), 60));
                    if unreached.is_empty() {
                        span(node, text!("hears no other node", "收不到其他节点的消息"))
                    } else {
                        span(node, text!("cannot reach {en}", "到 {zh} 的链路中断"))
                    }
                }
            }
        }
    }
}

/// Returns at most [`EVENTS_MAX`] consecutive items. Where possible, four fifths of them precede
/// the point at which `is_before` turns false.
fn window_around<T>(items: &[T], is_before: impl Fn(&T) -> bool) -> &[T] {
    let end = (items.partition_point(is_before) + EVENTS_MAX / 5).max(EVENTS_MAX).min(items.len());
    &items[end.saturating_sub(EVENTS_MAX)..end]
}

/// Converts a message for the diagram, adding a column for a service at its first message.
fn diagram_message(sent: &SentMessage, participants: &mut Vec<String>) -> Message {
    let [from, to] = [sent.from, sent.to].map(|address| match address {
        Address::Service(service) => {
            participants.iter().position(|name| name == SERVICES[service]).unwrap_or_else(|| {
                participants.push(SERVICES[service].to_owned());
                participants.len() - 1
            })
        }
        Address::Node(participant) | Address::Client(participant) => participant,
    });
    let arrived = if let Delivery::Arrived(at) = sent.delivery { Some(at.0 as i64) } else { None };
    let body = sent.body();
    let fields = body
        .as_object()
        .into_iter()
        .flatten()
        .filter(|(name, _)| !RESERVED_FIELDS.contains(&name.as_str()));
    let fields: String = fields
        .map(|(name, value)| format!(" {name}={}", truncate_for_message(&value.to_string())))
        .collect();
    let kind = truncate_for_message(body["type"].as_str().unwrap_or_default());
    // A message that does not arrive is drawn as a stub, which does not show whom it was for.
    let receiver =
        if arrived.is_some() { String::new() } else { format!(" → {}", participants[to]) };
    let label =
        truncate_chars(&format!("{kind}{receiver}{fields}"), 200).replace(char::is_control, " ");
    Message { from, to, sent: sent.at.0 as i64, arrived, label }
}

/// Returns an operation's label, such as `read → [1,2]`.
fn operation_label(call: &Entry, outcome: Option<&Entry>) -> Text {
    let argument = if call.value.is_null() {
        String::new()
    } else {
        format!(" {}", truncate_for_message(&call.value.to_string()))
    };
    let answer = match outcome {
        Some(Entry { error: Some(failure), .. }) => format!(" → {}", failure.name()),
        Some(Entry { value, .. }) if *value != call.value => {
            format!(" → {}", truncate_for_message(&value.to_string()))
        }
        _ => String::new(),
    };
    let operation_name = &call.f;
    Text::untranslated(format!("{operation_name}{argument}{answer}"))
}
