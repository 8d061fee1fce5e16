//! The vertical layout of a space-time diagram. Each participant has a column, and the `Scene` is
//! the part of the run that is shown.
//!
//! The y axis preserves the order of times but not their scale. Each instant starts below
//! everything of the previous one, and is as tall as its labels require. Within an instant, an
//! arrival comes before the events that it causes.

use super::notes::{self, Note};
use super::scene::{Columns, Scene};
use crate::time_format::TimeFormat;
use crate::{Severity, TimeScale};
use std::collections::BTreeMap;
use switchyard_sort::{CollectOrdered as _, Sort as _};

/// The minimum vertical distance between the ends of an arrow.
const ARROW_HEIGHT_MIN: f64 = 12.0;
/// The vertical space for an arrow's label.
const LABEL_HEIGHT: f64 = 14.0;
/// The minimum height of a step, which leaves space for its number.
const STEP_HEIGHT_MIN: f64 = 14.0;
/// The height of the short stub drawn for a message whose arrival is not shown.
pub(super) const STUB_HEIGHT: f64 = 10.0;

/// An event to lay out, with its index in the scene's list of messages, spans or marks.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Event {
    Send(usize),
    Arrive(usize),
    SpanStart(usize),
    SpanEnd(usize),
    /// A labelled local event of one participant.
    Mark(usize),
    /// The violation of a checked property.
    Violation,
}

/// The order of the events within one instant.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    Arrivals,
    /// The ends of spans.
    Ends,
    /// Marks and the starts of spans.
    Notes,
    /// Messages that arrive at the instant at which they are sent, and the events that they cause.
    Chain,
    Sends,
    Last,
}

#[derive(Default)]
pub(super) struct Layout {
    /// The events and their times, in reading order.
    pub events: Vec<(i64, Event)>,
    pub event_y: BTreeMap<Event, f64>,
    /// The text box of each mark and span start.
    pub notes: BTreeMap<Event, Note>,
    /// Each distinct time, with the y coordinate at which it begins.
    pub instants: Vec<(i64, f64)>,
    pub bottom: f64,
}

pub(super) fn lay_out(
    scene: &Scene,
    columns: Columns,
    top: f64,
    time_format: TimeFormat,
) -> Layout {
    let mut layout = Layout { events: events(scene), ..Layout::default() };
    // Track each column's first free y coordinate and the last message that it sent.
    let mut free_y = vec![top; columns.count];
    let mut last_sent: Vec<Option<usize>> = vec![None; columns.count];
    let mut max_y = top;
    let min_instant_height =
        if time_format.scale == TimeScale::Steps { STEP_HEIGHT_MIN } else { 0.0 };

    for &(time, event) in &layout.events {
        if layout.instants.last().is_none_or(|(last, _)| *last != time) {
            max_y = (max_y + 5.0)
                .max(layout.instants.last().map_or(top, |(_, y)| y + min_instant_height));
            layout.instants.push((time, max_y));
            for free_y in &mut free_y {
                *free_y = free_y.max(max_y + 5.0);
            }
        }

        let (y, end) = match event {
            Event::Send(index) => {
                let message = scene.messages[index];
                let column = scene.column(scene.messages[index].from);
                let is_same_broadcast = |&last: &usize| {
                    let last = scene.messages[last];
                    (last.sent, &last.label) == (message.sent, &message.label)
                        && last.to != message.to
                };
                let broadcast_y = last_sent[column]
                    .filter(is_same_broadcast)
                    .and_then(|last| layout.event_y.get(&Event::Send(last)));
                let y = broadcast_y.copied().unwrap_or(
                    free_y[column]
                        + if message.label.is_empty() { 0.0 } else { LABEL_HEIGHT - 5.0 },
                );

                last_sent[column] = Some(index);
                let end = y + if scene.visible_arrival_time(message).is_none() {
                    STUB_HEIGHT
                } else {
                    0.0
                };
                free_y[column] = free_y[column].max(end + LABEL_HEIGHT / 2.0);
                (y, end)
            }
            Event::Arrive(index) => {
                let column = scene.column(scene.messages[index].to);
                let y = free_y[column].max(
                    layout.event_y.get(&Event::Send(index)).unwrap_or(&top) + ARROW_HEIGHT_MIN,
                );
                free_y[column] = y + 7.0;
                last_sent[column] = None;
                (y, y)
            }
            Event::SpanEnd(index) => {
                let y = free_y[scene.column(scene.spans[index].lane)];
                (y, y)
            }
            Event::SpanStart(_) | Event::Mark(_) => {
                let (participant, text, severity) = event_label(scene, event, time_format);
                let note = notes::lay_out(
                    columns,
                    scene.column(participant),
                    (&text, severity),
                    &mut free_y,
                );
                let span = (note.area.y, note.area.bottom());
                layout.notes.insert(event, note);
                span
            }
            Event::Violation => {
                free_y.fill(max_y + 40.0);
                (max_y + 14.0, max_y + 34.0)
            }
        };
        layout.event_y.insert(event, y);
        max_y = max_y.max(end);
    }

    layout.bottom = max_y + 18.0;
    layout
}

/// Returns the participant, text and severity of a mark or of a span's beginning. A span's duration
/// comes first, because a long text is truncated.
fn event_label(scene: &Scene, event: Event, time_format: TimeFormat) -> (usize, String, Severity) {
    match event {
        Event::Mark(index) => {
            let mark = scene.marks[index];
            // A mark's `tone` is its severity.
            (mark.lane, mark.text.get(time_format.language).to_owned(), mark.severity)
        }
        Event::SpanStart(index) => {
            let span = scene.spans[index];
            let duration = time_format
                .span_duration(span)
                .map(|duration| duration + " · ")
                .unwrap_or_default();
            (span.lane, duration + span.text.get(time_format.language), span.severity)
        }
        _ => unreachable!("only marks and the starts of spans have labels"),
    }
}

fn events(scene: &Scene) -> Vec<(i64, Event)> {
    let (from, to) = scene.window;
    // Messages that arrive at the instant at which they are sent form a causal chain, in list
    // order.
    let instantaneous_messages = scene
        .messages
        .iter()
        .enumerate()
        .filter(|(_, message)| scene.visible_arrival_time(message) == Some(message.sent));
    let chain_ends: BTreeMap<_, _> = instantaneous_messages
        .clone()
        .map(|(index, message)| (message.sent, index))
        .collect_ordered();
    let last_arrivals: BTreeMap<_, _> = instantaneous_messages
        .map(|(index, message)| ((message.sent, message.to), index))
        .collect_ordered();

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
        if let Some(at) = scene.visible_arrival_time(message) {
            let phase = if at == message.sent { Phase::Chain } else { Phase::Arrivals };
            events.push((at, phase, index, Event::Arrive(index)));
        }
    }

    // A mark or span follows the last message of the chain that reaches its participant, or else
    // precedes the chain.
    let after_arrivals =
        |at: i64, participant: usize, event: Event| match last_arrivals.get(&(at, participant)) {
            Some(&message) => (at, Phase::Chain, message, event),
            None => (at, Phase::Notes, 0, event),
        };
    for (index, span) in scene.spans.iter().enumerate() {
        let begins = span.from.max(from);
        let ends = span.to.max(span.from);
        events.push(after_arrivals(begins, span.lane, Event::SpanStart(index)));
        let phase = if ends > begins { Phase::Ends } else { Phase::Last };
        if ends <= to {
            events.push((ends, phase, index, Event::SpanEnd(index)));
        }
    }
    events.extend(scene.marks.iter().enumerate().map(
        |(index, mark)| match scene.causes.get(index) {
            None => after_arrivals(mark.at, mark.lane, Event::Mark(index)),
            Some(&Some(cause)) if scene.messages[cause].sent == mark.at => {
                (mark.at, Phase::Chain, cause, Event::Mark(index))
            }
            Some(_) => (mark.at, Phase::Notes, 0, Event::Mark(index)),
        },
    ));
    events.extend(scene.violation_time.map(|at| (at, Phase::Last, usize::MAX, Event::Violation)));

    events.order_by(Ord::cmp);
    events.into_iter().map(|(time, _, _, event)| (time, event)).collect()
}
