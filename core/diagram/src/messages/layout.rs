//! The vertical layout of a space-time diagram.
//!
//! Height keeps the order of time and not its scale: each moment begins below all of the one before, and takes the room
//! that its words need. Within a moment, what arrives comes before what it causes.

use super::notes::{self, Note};
use super::scene::{Columns, Scene};
use crate::time_format::TimeFormat;
use crate::{Scale, Severity};
use std::collections::BTreeMap;

/// The least that an arrow falls, and the room for its label.
const DROP_MIN: f64 = 12.0;
const LABEL_HEIGHT: f64 = 14.0;
/// Every step has room for its number.
const STEP_MIN: f64 = 14.0;
pub(super) const STUB_DROP: f64 = 10.0;

/// The numbers are places in the scene's lists.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Event {
    Send(usize),
    Arrive(usize),
    Begin(usize),
    End(usize),
    Mark(usize),
    Broken,
}

/// The parts of one moment, in their order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    Arrivals,
    Ends,
    Words,
    Chain,
    Sends,
    Last,
}

#[derive(Default)]
pub(super) struct Layout {
    /// In the order of the story, with their times.
    pub events: Vec<(i64, Event)>,
    pub heights: BTreeMap<Event, f64>,
    pub notes: BTreeMap<Event, Note>,
    /// Each time, and the height at which it begins.
    pub moments: Vec<(i64, f64)>,
    pub bottom: f64,
}

pub(super) fn lay_out(scene: &Scene, columns: Columns, top: f64, clock: TimeFormat) -> Layout {
    let mut layout = Layout { events: events(scene), ..Layout::default() };
    // By column, the height from which it is free, and the last message that it sent.
    let mut free = vec![top; columns.count];
    let mut last_sent: Vec<Option<usize>> = vec![None; columns.count];
    let mut reached = top;
    let moment_min = if clock.scale == Scale::Steps { STEP_MIN } else { 0.0 };
    for &(time, event) in &layout.events {
        if layout.moments.last().is_none_or(|(last, _)| *last != time) {
            reached = (reached + 5.0).max(layout.moments.last().map_or(top, |(_, y)| y + moment_min));
            layout.moments.push((time, reached));
            free.iter_mut().for_each(|free| *free = free.max(reached + 5.0));
        }
        let (y, end) = match event {
            Event::Send(index) => {
                let message = scene.messages[index];
                let column = scene.column(scene.messages[index].from);
                let is_same = |&last: &usize| {
                    let last = scene.messages[last];
                    (last.sent, &last.label) == (message.sent, &message.label) && last.to != message.to
                };
                let shared = last_sent[column].filter(is_same).and_then(|last| layout.heights.get(&Event::Send(last)));
                let y = shared
                    .copied()
                    .unwrap_or(free[column] + if message.label.is_empty() { 0.0 } else { LABEL_HEIGHT - 5.0 });
                last_sent[column] = Some(index);
                let end = y + if scene.arrival(message).is_none() { STUB_DROP } else { 0.0 };
                free[column] = free[column].max(end + LABEL_HEIGHT / 2.0);
                (y, end)
            }
            Event::Arrive(index) => {
                let column = scene.column(scene.messages[index].to);
                let y = free[column].max(layout.heights.get(&Event::Send(index)).unwrap_or(&top) + DROP_MIN);
                free[column] = y + 7.0;
                last_sent[column] = None;
                (y, y)
            }
            Event::End(index) => {
                let y = free[scene.column(scene.spans[index].lane)];
                (y, y)
            }
            Event::Begin(_) | Event::Mark(_) => {
                let (lane, text, tone) = event_label(scene, event, clock);
                let note = notes::place(columns, scene.column(lane), (&text, tone), &mut free);
                let span = (note.area.y, note.area.bottom());
                layout.notes.insert(event, note);
                span
            }
            Event::Broken => {
                free.fill(reached + 40.0);
                (reached + 14.0, reached + 34.0)
            }
        };
        layout.heights.insert(event, y);
        reached = reached.max(end);
    }
    layout.bottom = reached + 18.0;
    layout
}

/// The lane, text and tone of a mark or of a span's beginning. A duration comes first, since a long text is cut.
fn event_label(scene: &Scene, event: Event, clock: TimeFormat) -> (usize, String, Severity) {
    match event {
        Event::Mark(index) => {
            let mark = scene.marks[index];
            (mark.lane, mark.text.of(clock.language).to_owned(), mark.tone)
        }
        Event::Begin(index) => {
            let span = scene.spans[index];
            let duration = clock.span_duration(span).map(|duration| duration + " · ").unwrap_or_default();
            (span.lane, duration + span.text.of(clock.language), span.tone)
        }
        _ => unreachable!("only marks and beginnings have words"),
    }
}

fn events(scene: &Scene) -> Vec<(i64, Event)> {
    let (from, to) = scene.window;
    // Messages that arrive in the moment of their sending form a chain, in the order of their list.
    let instant = scene.messages.iter().enumerate().filter(|(_, it)| scene.arrival(it) == Some(it.sent));
    let chain_ends: BTreeMap<_, _> = instant.clone().map(|(index, it)| (it.sent, index)).collect();
    let last_arrivals: BTreeMap<_, _> = instant.map(|(index, it)| ((it.sent, it.to), index)).collect();
    let mut events = Vec::new();
    for (index, message) in scene.messages.iter().enumerate() {
        let is_in_chain = chain_ends.get(&message.sent).is_some_and(|end| index <= *end);
        if message.sent >= from {
            events.push((
                message.sent,
                if is_in_chain { Phase::Chain } else { Phase::Sends },
                index,
                Event::Send(index),
            ));
        }
        let phase = |at| if at == message.sent { Phase::Chain } else { Phase::Arrivals };
        events.extend(scene.arrival(message).map(|at| (at, phase(at), index, Event::Arrive(index))));
    }
    // Words follow the last message of the chain that reaches their lane, or else precede the chain.
    let after_arrivals = |at: i64, lane: usize, event: Event| match last_arrivals.get(&(at, lane)) {
        Some(&message) => (at, Phase::Chain, message, event),
        None => (at, Phase::Words, 0, event),
    };
    for (index, span) in scene.spans.iter().enumerate() {
        let begins = span.from.max(from);
        let ends = span.to.max(span.from);
        events.push(after_arrivals(begins, span.lane, Event::Begin(index)));
        let phase = if ends > begins { Phase::Ends } else { Phase::Last };
        events.extend((ends <= to).then_some((ends, phase, index, Event::End(index))));
    }
    events.extend(scene.marks.iter().enumerate().map(|(index, it)| match scene.causes.get(index) {
        None => after_arrivals(it.at, it.lane, Event::Mark(index)),
        Some(&Some(cause)) if scene.messages[cause].sent == it.at => (it.at, Phase::Chain, cause, Event::Mark(index)),
        Some(_) => (it.at, Phase::Words, 0, Event::Mark(index)),
    }));
    events.extend(scene.broken.map(|at| (at, Phase::Last, usize::MAX, Event::Broken)));
    events.sort_unstable();
    events.into_iter().map(|(time, _, _, event)| (time, event)).collect()
}
