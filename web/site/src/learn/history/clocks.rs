//! Events and messages, stamped by physical clocks, Lamport clocks (Lamport 1978) or vector clocks
//! (Fidge 1988, Mattern 1989).
//!
//! For events `a` and `b`, the supported claims are `a before b`, `a concurrent b` and `a lower b`.
//! The last compares physical timestamps if those are shown, and Lamport timestamps otherwise.

use super::case::ClaimResults;
use anyhow::{Context as _, Result, anyhow, ensure};
use serde::Deserialize;
use switchyard_api::scenario::from_text;
use switchyard_diagram::{ExecutionDiagram, Recording, Text, text};
use switchyard_history::clocks::{Event, Execution, Message, Relation};

/// The real time from one event to the next.
const GAP_MS: i64 = 10;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ClocksSpec {
    clock: Clock,
    /// Each process's name and its physical clock reading at real time 0, in milliseconds.
    processes: Vec<(String, i64)>,
    /// Each event's name and process, in real-time order.
    events: Vec<(String, String)>,
    /// Each message's send and receive event. A lost message has only a send event.
    messages: Vec<Vec<String>>,
    /// The events that the headline compares.
    compare: (String, String),
}

/// The kind of timestamps to display.
#[derive(Clone, Copy, PartialEq, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Clock {
    Hidden,
    Physical,
    Lamport,
    Vector,
    /// Lamport and vector timestamps.
    Both,
}

/// Parses a [`ClocksSpec`] from `text`. Returns the contents of its space-time diagram, the truth
/// of each claim that a lesson can make about it, and the diagram's headline.
pub(super) fn run(text: &str) -> Result<(Recording, ClaimResults, Text)> {
    let spec: ClocksSpec = from_text(text).map_err(|error| anyhow!("{error}"))?;
    let execution = &spec.execution()?;
    let compared = [spec.event_index(&spec.compare.0)?, spec.event_index(&spec.compare.1)?];
    let order: Vec<_> = (0..spec.events.len()).collect();
    let diagram = ExecutionDiagram {
        execution,
        order: &order,
        highlighted: &compared,
        event_label: &|event| spec.label(execution, event),
        message_label: &|message| spec.message_stamp(execution, message),
    };
    Ok((diagram.recording(), spec.evaluate_claims(execution), spec.headline(execution, compared)))
}

impl ClocksSpec {
    fn event_index(&self, name: &str) -> Result<usize> {
        self.events
            .iter()
            .position(|(candidate, _)| candidate == name)
            .with_context(|| format!("no event {name:?}"))
    }

    fn execution(&self) -> Result<Execution> {
        let processes: Vec<_> = self.processes.iter().map(|(name, _)| name.clone()).collect();
        let mut events = Vec::new();
        for (name, process) in &self.events {
            let process = processes.iter().position(|candidate| candidate == process);
            events.push(Event { name: name.clone(), process: process.context("no such process")? });
        }
        let mut messages = Vec::new();
        for endpoints in &self.messages {
            let send = self.event_index(endpoints.first().context("a message is sent")?)?;
            let receive = endpoints.get(1).map(|name| self.event_index(name)).transpose()?;
            ensure!(
                receive.is_none_or(|receive| send < receive),
                "a message is received after it is sent"
            );
            messages.push(Message { name: String::new(), send, receive });
        }
        Ok(Execution::new(processes, events, messages).expect("all messages go forwards in time"))
    }

    fn physical_ms(&self, execution: &Execution, event: usize) -> i64 {
        let (_, clock_offset_ms) = self.processes[execution.events()[event].process];
        clock_offset_ms + GAP_MS * (event as i64 + 1)
    }

    /// Returns the timestamp label of a message, which shows the reader what the receiver merges.
    fn message_stamp(&self, execution: &Execution, message: &Message) -> String {
        let stamp = &execution.stamps()[message.send];
        match self.clock {
            Clock::Lamport => format!("t = {}", stamp.lamport),
            Clock::Vector => format!("V = {}", stamp.format_vector()),
            Clock::Hidden | Clock::Physical | Clock::Both => String::new(),
        }
    }

    fn label(&self, execution: &Execution, event: usize) -> String {
        let name = execution.name(event);
        let stamp = &execution.stamps()[event];
        match self.clock {
            Clock::Hidden => name.to_owned(),
            Clock::Physical => format!("{name}: {} ms", self.physical_ms(execution, event)),
            Clock::Lamport => format!("{name}: {}", stamp.lamport),
            Clock::Vector => format!("{name}: {}", stamp.format_vector()),
            Clock::Both => format!("{name}: {} {}", stamp.lamport, stamp.format_vector()),
        }
    }

    /// Returns the timestamp that the claim `a lower b` compares.
    fn scalar_stamp(&self, execution: &Execution, event: usize) -> i64 {
        if self.clock == Clock::Physical {
            self.physical_ms(execution, event)
        } else {
            execution.stamps()[event].lamport.into()
        }
    }

    fn evaluate_claims(&self, execution: &Execution) -> ClaimResults {
        let count = self.events.len();
        let pairs =
            (0..count).flat_map(|a| (0..count).map(move |b| (a, b))).filter(|(a, b)| a != b);
        let facts = pairs.flat_map(|(a, b)| {
            let relation = execution.relation(a, b);
            [
                ("before", relation == Relation::Before),
                ("concurrent", relation == Relation::Concurrent),
                ("lower", self.scalar_stamp(execution, a) < self.scalar_stamp(execution, b)),
            ]
            .map(|(claim, holds)| {
                (format!("{} {claim} {}", execution.name(a), execution.name(b)), holds)
            })
        });
        facts.collect()
    }

    fn headline(&self, execution: &Execution, [first, second]: [usize; 2]) -> Text {
        let is_inverted =
            self.scalar_stamp(execution, first) > self.scalar_stamp(execution, second);
        let [a, b] = [first, second].map(|event| execution.name(event));
        match execution.relation(first, second) {
            Relation::After => self.headline(execution, [second, first]),
            Relation::Before if is_inverted => text!(
                "{a} happens before {b}, yet {b} has the earlier timestamp.",
                "{a} 先发生于 {b}，{b} 的时间戳却更早。"
            ),
            _ => execution.describe_relation(first, second),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_support::Edited as _;

    #[test]
    fn receive_merges_clocks_and_lost_messages_create_no_ordering() {
        let text = "{clock: both, processes: [[A, 0], [B, 0]], events: [[a, A], [b, A], [c, B], [d, B], [e, A]], \
            messages: [[b, d], [c]], compare: [c, e]}";
        let (recording, facts, headline) = run(text).unwrap();
        let labels: Vec<_> = recording.marks.iter().map(|mark| &mark.text.en).collect();
        assert_eq!(labels, ["a: 1 (1,0)", "b: 2 (2,0)", "c: 1 (0,1)", "d: 3 (2,2)", "e: 3 (3,0)"]);
        assert!(facts["a before d"]);
        assert!(facts["c lower e"]);
        assert!(!facts["c before e"]);
        assert_eq!(headline.en, "c and e are concurrent.");
        for (clock, carried) in [("lamport", "t = 2"), ("vector", "V = (2,0)")] {
            assert_eq!(run(&text.edited("both", clock)).unwrap().0.messages[0].label, carried);
        }
    }
}
