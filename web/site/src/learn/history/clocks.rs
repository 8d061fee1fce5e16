//! Events and messages, stamped by physical clocks, Lamport clocks (Lamport 1978) or vector clocks
//! (Fidge 1988, Mattern 1989).
//!
//! An event takes the maximum of its process's clock and the timestamps that it receives, then
//! increments the Lamport counter and its process's vector entry. For events `a` and `b`, the
//! supported claims are `a before b`, `a concurrent b` and `a lower b`. The last compares physical
//! timestamps if those are shown, and Lamport timestamps otherwise.

use super::case::ClaimResults;
use anyhow::{Context as _, Result, anyhow, ensure};
use serde::Deserialize;
use switchyard::scenario::from_text;
use switchyard_diagram::{Mark, Message, Recording, Severity, Text, TimeScale, text};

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

struct Event<'a> {
    name: &'a str,
    /// The index of the event's process, which is its line in the diagram.
    lane: usize,
    physical_ms: i64,
    lamport: i64,
    vector: Vec<u32>,
}

impl Event<'_> {
    fn happens_before(&self, other: &Self) -> bool {
        self.vector != other.vector
            && self.vector.iter().zip(&other.vector).all(|(local, other)| local <= other)
    }

    fn format_vector(&self) -> String {
        self.vector.iter().map(u32::to_string).collect::<Vec<_>>().join(",")
    }

    /// Returns the timestamp label of a message sent by this event, which shows the reader what the
    /// receiver merges.
    fn message_stamp(&self, clock: Clock) -> String {
        match clock {
            Clock::Lamport => format!("t = {}", self.lamport),
            Clock::Vector => format!("V = ({})", self.format_vector()),
            Clock::Hidden | Clock::Physical | Clock::Both => String::new(),
        }
    }

    fn label(&self, clock: Clock) -> String {
        let Self { name, physical_ms, lamport, .. } = self;
        let vector = self.format_vector();
        match clock {
            Clock::Hidden => (*name).to_owned(),
            Clock::Physical => format!("{name}: {physical_ms} ms"),
            Clock::Lamport => format!("{name}: {lamport}"),
            Clock::Vector => format!("{name}: ({vector})"),
            Clock::Both => format!("{name}: {lamport} ({vector})"),
        }
    }
}

/// Parses a [`ClocksSpec`] from `text`. Returns the contents of its space-time diagram, the truth
/// of each claim that a lesson can make about it, and the diagram's headline.
pub(super) fn run(text: &str) -> Result<(Recording, ClaimResults, Text)> {
    let spec: ClocksSpec = from_text(text).map_err(|error| anyhow!("{error}"))?;
    let event_index = |name: &String| {
        spec.events
            .iter()
            .position(|(candidate, _)| candidate == name)
            .with_context(|| format!("no event {name:?}"))
    };
    let mut messages = Vec::new();
    for endpoints in &spec.messages {
        let sent = event_index(endpoints.first().context("a message is sent")?)?;
        let received = endpoints.get(1).map(event_index).transpose()?;
        ensure!(
            received.is_none_or(|received| sent < received),
            "a message is received after it is sent"
        );
        messages.push((sent, received));
    }
    let events = stamp_events(&spec, &messages)?;
    let compared = [event_index(&spec.compare.0)?, event_index(&spec.compare.1)?];
    let mark = |(index, event): (usize, &Event<'_>)| {
        let severity = if compared.contains(&index) { Severity::Good } else { Severity::Plain };
        Mark {
            lane: event.lane,
            at: index as i64 + 1,
            text: Text::untranslated(event.label(spec.clock)),
            tone: severity,
        }
    };
    let message = |&(sent, received): &(usize, Option<usize>)| {
        let from = events[sent].lane;
        let to =
            received.map_or((from + 1) % spec.processes.len(), |received| events[received].lane);
        Message {
            from,
            to,
            sent: sent as i64 + 1,
            arrived: received.map(|index| index as i64 + 1),
            label: events[sent].message_stamp(spec.clock),
        }
    };
    let recording = Recording {
        scale: TimeScale::Steps,
        lanes: spec.processes.iter().map(|(name, _)| name.clone()).collect(),
        marks: events.iter().enumerate().map(mark).collect(),
        messages: messages.iter().map(message).collect(),
        ..Recording::default()
    };
    Ok((
        recording,
        evaluate_claims(&events, spec.clock),
        headline(compared.map(|index| &events[index]), spec.clock),
    ))
}

fn stamp_events<'a>(
    spec: &'a ClocksSpec,
    messages: &[(usize, Option<usize>)],
) -> Result<Vec<Event<'a>>> {
    let mut events: Vec<Event<'_>> = Vec::new();
    for (index, (name, process)) in spec.events.iter().enumerate() {
        let lane = spec
            .processes
            .iter()
            .position(|(candidate, _)| candidate == process)
            .context("no such process")?;
        let received = messages
            .iter()
            .filter(|(_, received)| *received == Some(index))
            .map(|(sent, _)| &events[*sent]);
        let mut lamport = 0;
        let mut vector = vec![0; spec.processes.len()];
        for cause in received.chain(events.iter().rfind(|event| event.lane == lane)) {
            lamport = cause.lamport.max(lamport);
            vector
                .iter_mut()
                .zip(&cause.vector)
                .for_each(|(local, incoming)| *local = (*local).max(*incoming));
        }
        vector[lane] += 1;
        let (_, clock_offset_ms) = spec.processes[lane];
        let physical_ms = clock_offset_ms + GAP_MS * (index as i64 + 1);
        events.push(Event { name, lane, physical_ms, lamport: lamport + 1, vector });
    }
    Ok(events)
}

fn evaluate_claims(events: &[Event<'_>], clock: Clock) -> ClaimResults {
    let stamp = |event: &Event<'_>| {
        if clock == Clock::Physical { event.physical_ms } else { event.lamport }
    };
    let pairs = events
        .iter()
        .flat_map(|a| events.iter().map(move |b| (a, b)))
        .filter(|(a, b)| a.name != b.name);
    let facts = pairs.flat_map(|(a, b)| {
        let is_concurrent = !a.happens_before(b) && !b.happens_before(a);
        [
            ("before", a.happens_before(b)),
            ("concurrent", is_concurrent),
            ("lower", stamp(a) < stamp(b)),
        ]
        .map(|(relation, holds)| (format!("{} {relation} {}", a.name, b.name), holds))
    });
    facts.collect()
}

fn headline([left, right]: [&Event<'_>; 2], clock: Clock) -> Text {
    let (first, second) = if right.happens_before(left) { (right, left) } else { (left, right) };
    let (a, b) = (first.name, second.name);
    if !first.happens_before(second) {
        text!("{a} and {b} are concurrent.", "{a} 与 {b} 并发。")
    } else if clock == Clock::Physical && first.physical_ms > second.physical_ms {
        text!(
            "{a} happens before {b}, yet {b} has the earlier timestamp.",
            "{a} 先发生于 {b}，{b} 的时间戳却更早。"
        )
    } else {
        text!("{a} happens before {b}.", "{a} 先发生于 {b}。")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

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
            assert_eq!(run(&text.replace("both", clock)).unwrap().0.messages[0].label, carried);
        }
    }
}
