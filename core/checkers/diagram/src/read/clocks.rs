//! Inference of messages from vector clocks.
//!
//! If an event's clock has a higher entry for another host than the previous event on its own host
//! had, it has heard from that host, directly or through a third. The message was direct unless the
//! clock of another newly learned event already covers it. The time of an event is the length of
//! the longest causal chain that leads to it.

use super::{error_at, sanitised};
use crate::{Mark, Message, Recording, Severity, Text, TimeScale, text};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use switchyard_history::{Error, SourcePosition};
use switchyard_sort::{CollectOrdered as _, Sort as _};

/// The maximum number of messages inferred for one receiving event.
const SENDERS_MAX: usize = 16;

pub(super) type VectorClock = BTreeMap<String, u64>;

/// The events of a log, collected during parsing.
#[derive(Default)]
pub(super) struct Log {
    /// The index of each host name that occurs in a clock, assigned in order of first appearance.
    host_indices: BTreeMap<String, usize>,
    /// The index in `events`, keyed by the event's host and that host's entry in its clock.
    by_count: BTreeMap<(usize, u64), usize>,
    events: Vec<Event>,
}

struct Event {
    host: usize,
    /// The vector clock as `(host, count)` pairs. Invariant: sorted by host.
    clock: Vec<(usize, u64)>,
    /// The sum of the clock's entries, which is greater than that of every causally earlier event.
    clock_sum: u128,
    text: String,
    position: SourcePosition,
}

impl Event {
    fn clock_entry(&self, host: usize) -> u64 {
        self.clock
            .binary_search_by_key(&host, |(host, _)| *host)
            .map_or(0, |found| self.clock[found].1)
    }
}

impl Log {
    pub fn push(
        &mut self,
        name: &str,
        clock: VectorClock,
        text: String,
        position: SourcePosition,
    ) -> Result<(), Error> {
        let Some(&local_count) = clock.get(name) else {
            return Err(error_at(
                position,
                format!("the clock lacks its own host: expected a count for {}", sanitised(name)),
            ));
        };

        let mut host_index = |name: String| {
            let next = self.host_indices.len();
            *self.host_indices.entry(name).or_insert(next)
        };
        let host = host_index(name.to_owned());
        let mut clock: Vec<_> =
            clock.into_iter().map(|(name, count)| (host_index(name), count)).collect();
        clock.order_by(Ord::cmp);

        if let Some(first) = self.by_count.insert((host, local_count), self.events.len()) {
            let name = sanitised(name);
            let line = self.events[first].position.line;
            return Err(error_at(
                position,
                format!(
                    "{name} has counted {local_count} in line {line} already: expected each count once"
                ),
            ));
        }

        let clock_sum = clock.iter().map(|(_, count)| u128::from(*count)).sum();
        self.events.push(Event { host, clock, clock_sum, text, position });
        Ok(())
    }

    /// Converts the log for a sequence diagram, with a column for each host and a mark for each
    /// event.
    pub fn into_recording(self) -> Result<Recording, Error> {
        let mut recording = Recording { scale: TimeScale::Steps, ..Recording::default() };
        let names: BTreeMap<_, _> = self
            .host_indices
            .iter()
            .map(|(name, host_index)| (*host_index, name))
            .collect_ordered();
        let mut participants = BTreeMap::new();
        for event in &self.events {
            participants.entry(event.host).or_insert_with(|| {
                recording.lanes.push(sanitised(names[&event.host]));
                recording.lanes.len() - 1
            });
        }

        // An event's clock has a greater sum than those of its causes, so they come before it.
        let mut order: Vec<_> = (0..self.events.len()).collect();
        order.order_by_key(|&index| self.events[index].clock_sum);
        let mut times = vec![0; order.len()];
        for index in order {
            let event = &self.events[index];
            let previous = self
                .by_count
                .range((event.host, 0)..(event.host, event.clock_entry(event.host)))
                .next_back();
            let previous = previous.map(|(_, &previous)| previous);
            let senders = self.senders(event, previous.map(|previous| &self.events[previous]));
            let causes = || previous.iter().chain(&senders);
            if let Some(&cause) = causes().find(|&&cause| !is_after(event, &self.events[cause])) {
                let line = self.events[cause].position.line;
                return Err(error_at(
                    event.position,
                    format!(
                        "this event follows that of line {line}: expected a later clock than there"
                    ),
                ));
            }

            let at = causes().map(|&cause| times[cause]).max().unwrap_or(0) + 1;
            let participant = participants[&event.host];
            times[index] = at;
            recording.marks.push(Mark {
                lane: participant,
                at,
                text: Text::untranslated(&*event.text),
                severity: Severity::Plain,
            });
            recording.messages.extend(senders.iter().map(|&sender| {
                let from = participants[&self.events[sender].host];
                Message {
                    from,
                    to: participant,
                    sent: times[sender],
                    arrived: Some(at),
                    label: String::new(),
                }
            }));
        }

        recording.marks.order_by_key(|mark| mark.at);
        recording.messages.order_by_key(|message| message.sent);
        recording.facts.push(text!(
            "Steps and messages follow from the vector clocks, which do not show a message that advances no clock entry.",
            "步骤和消息由向量时钟推出；没有带来新信息的消息不会在时钟中体现。"
        ));
        Ok(recording)
    }

    /// Returns the events from which `event` directly received a message. If the log lacks the
    /// event that a clock entry refers to, the latest earlier event of that host is used.
    fn senders(&self, event: &Event, previous: Option<&Event>) -> Vec<usize> {
        let newly_known = event.clock.iter().filter(|(host, _)| *host != event.host).filter_map(
            |&(host, count)| {
                let (&(_, count), &sender) =
                    self.by_count.range((host, 0)..=(host, count)).next_back()?;
                (count > previous.map_or(0, |previous| previous.clock_entry(host)))
                    .then_some((sender, host, count))
            },
        );
        let mut newly_known: Vec<_> = newly_known.collect();
        newly_known.order_by_key(|(sender, ..)| Reverse(self.events[*sender].clock_sum));
        let mut senders: Vec<usize> = Vec::new();
        for (sender, host, count) in newly_known {
            if senders.len() < SENDERS_MAX
                && senders.iter().all(|&other| self.events[other].clock_entry(host) < count)
            {
                senders.push(sender);
            }
        }
        senders
    }
}

fn is_after(event: &Event, cause: &Event) -> bool {
    event.clock_sum > cause.clock_sum
        && cause.clock_entry(event.host) < event.clock_entry(event.host)
}
