//! Access to a bounded window of a frame's recent events, and to the faults so far.

use crate::frame::Frame;
use crate::text::Text;
use switchyard_api::clock::Time;
use switchyard_api::guard::Circuit;
use switchyard_api::ids::{NodeId, Seq};
use switchyard_api::scenario::{Input, Step};
use switchyard_api::trace::{Event, EventKind, ReconfiguredPart, ResilienceEvent, Trace};

/// The maximum number of recent events that are read.
pub const EVENT_WINDOW: u64 = 10_000;

/// A period in which a node was crashed, paused or slow, or in which workers returned errors.
#[derive(Clone, Copy)]
pub struct Fault {
    /// The affected node, or `None` for errors that affect all workers.
    pub node: Option<NodeId>,
    /// The label for the kind of fault.
    pub kind: Text,
    pub from: Time,
    pub to: Option<Time>,
}

/// The number of events that are read from the time of each input that precedes the event window.
const EVENTS_PER_INPUT: usize = 4;
/// The maximum number of script steps, and of user inputs, that are examined for early faults.
const INPUTS_MAX: usize = 32;
/// The number of latest faults that are searched for the one that an event ends.
const FAULT_SEARCH_MAX: usize = 256;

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

/// Returns the faults so far in order of start time. Before the event window, only faults caused by
/// scripted or user inputs are found.
pub fn faults(frame: &Frame) -> Vec<Fault> {
    let trace = frame.trace();
    let mut faults = Vec::new();
    let mut next = Seq(0);
    let horizon = window_start(frame, &trace);
    let early = input_times(frame, horizon)
        .into_iter()
        .flat_map(|at| trace.since(trace.first_seq_at_or_after(at)).take(EVENTS_PER_INPUT));
    for event in
        early.filter(|event| event.at < horizon).chain(events_since(frame, &trace, horizon))
    {
        if event.seq >= next {
            next = Seq(event.seq.0 + 1);
            update_faults(frame, &mut faults, event);
        }
    }
    // A `Reconfigured` event does not record whether errors begin or end, so check the current
    // error rate.
    let has_errors =
        frame.view.metrics.resilience.as_ref().is_some_and(|view| view.errors.rate > 0.0);
    faults.retain(|fault| fault.node.is_some() || fault.to.is_some() || has_errors);
    faults
}

/// Returns the state that a circuit breaker enters in `event`.
pub fn new_circuit(event: &Event) -> Option<Circuit> {
    let EventKind::Resilience(incident) = &event.kind else { return None };
    let ResilienceEvent::CircuitChanged { state, .. } = **incident else { return None };
    Some(state)
}

fn input_times(frame: &Frame, before: Time) -> Vec<Time> {
    let start_and_end = |step: &Step| match &step.input {
        Input::Stall(stall) => [step.at, step.at + stall.length],
        _ => [step.at, Time::NEVER],
    };
    let session = frame.session();
    let steps = session
        .model()
        .script()
        .iter()
        .take(INPUTS_MAX)
        .chain(session.inputs().iter().rev().take(INPUTS_MAX));
    let mut times: Vec<_> = steps.flat_map(start_and_end).filter(|at| *at < before).collect();
    switchyard_api::order::sort_by_key(&mut times, |at| (at.0, 0));
    times
}

fn update_faults(frame: &Frame, faults: &mut Vec<Fault>, event: &Event) {
    let (node, kind) = match event.kind {
        EventKind::NodeCrashed { node, .. } => (Some(node), Some(Text::Crashed)),
        EventKind::NodePaused { node } => (Some(node), Some(Text::Paused)),
        EventKind::NodeRestarted { node } | EventKind::NodeResumed { node } => (Some(node), None),
        EventKind::NodeSlowed { node, speed } => {
            // The event's `speed` is in thousandths, and the 0.5 allows for its rounding.
            let is_slow = frame
                .worker(node)
                .is_some_and(|worker| f64::from(speed) + 0.5 < worker.nominal_speed * 1e3);
            (Some(node), is_slow.then_some(Text::Slow))
        }
        EventKind::Resilience(ref incident)
            if matches!(
                **incident,
                ResilienceEvent::Reconfigured { part: ReconfiguredPart::Errors }
            ) =>
        {
            let begins = !faults.iter().any(|fault| fault.node.is_none() && fault.to.is_none());
            (None, begins.then_some(Text::RequestsErrors))
        }
        _ => return,
    };

    if let Some(last) =
        faults.iter_mut().rev().take(FAULT_SEARCH_MAX).find(|fault| fault.node == node)
    {
        last.to.get_or_insert(event.at);
    }
    faults.extend(kind.map(|kind| Fault { node, kind, from: event.at, to: None }));
}
