//! Access to a bounded window of a frame's recent events, and to the faults so far.

use crate::frame::Frame;
use crate::text::Text;
use crate::timeline::periods::{Condition, has_errors};
use switchyard_api::clock::Time;
use switchyard_api::guard::Circuit;
use switchyard_api::ids::{NodeId, Seq};
use switchyard_api::trace::{Event, EventKind, ResilienceEvent, Trace};

/// The maximum number of recent events that are read.
pub const EVENT_WINDOW: u64 = 10_000;

/// A period in which a node was crashed, paused or slow, or in which workers returned errors.
#[derive(Clone, Copy)]
pub struct Fault {
    /// The affected node, or `None` for errors.
    pub node: Option<NodeId>,
    /// The label for the kind of fault.
    pub kind: Text,
    pub from: Time,
    pub to: Option<Time>,
}

/// Returns the events from time `from` up to `frame`, limited to the last `EVENT_WINDOW` events.
pub fn events_since<'a>(
    frame: &Frame,
    trace: &'a Trace,
    from: Time,
) -> impl DoubleEndedIterator<Item = &'a Event> + use<'a> {
    let next_seq = frame.view.next.0;
    let first = trace.first_seq_at_or_after(from).0.max(next_seq.saturating_sub(EVENT_WINDOW));
    trace.since(Seq(first)).take(next_seq.saturating_sub(first) as usize)
}

/// Returns the time at which the window of readable events begins.
pub fn window_start(frame: &Frame, trace: &Trace) -> Time {
    let next_seq = frame.view.next.0;
    let first = next_seq.saturating_sub(EVENT_WINDOW).max(trace.first_seq().0);
    if first == 0 {
        Time::ZERO
    } else {
        trace.get(Seq(first)).map_or(frame.view.now, |event| event.at)
    }
}

/// Returns the faults so far in order of start time. Faults of different kinds may overlap.
pub fn faults(frame: &Frame) -> Vec<Fault> {
    let mut faults = Vec::new();
    if frame.session().model().errors.as_ref().is_some_and(has_errors) {
        let first_change =
            frame.periods().find(|it| matches!(it.condition, Condition::ErrorRates { .. }));
        let to = first_change.map(|period| period.from);
        faults.push(Fault { node: None, kind: Text::RequestsErrors, from: Time::ZERO, to });
    }

    for period in frame.periods() {
        let worker = period.node.and_then(|node| frame.worker(node));
        let kind = match period.condition {
            Condition::Crashed => Text::Crashed,
            Condition::Paused => Text::Paused,
            // The `speed` is in thousandths, and the 0.5 allows for its rounding.
            Condition::Speed(speed)
                if worker.is_some_and(|it| f64::from(speed) + 0.5 < it.nominal_speed * 1e3) =>
            {
                Text::Slow
            }
            Condition::ErrorRates { has_errors: true } => Text::RequestsErrors,
            _ => continue,
        };
        faults.push(Fault { node: period.node, kind, from: period.from, to: period.to });
    }
    faults
}

/// Returns the state that a circuit breaker enters in `event`.
pub fn new_circuit(event: &Event) -> Option<Circuit> {
    let EventKind::Resilience(incident) = &event.kind else { return None };
    let ResilienceEvent::CircuitChanged { state, .. } = **incident else { return None };
    Some(state)
}
