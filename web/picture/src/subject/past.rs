//! The world of a frame, and a bounded window of its recent events.

use crate::frame::{Frame, StageSide};
use crate::text::Text;
use std::cell::Ref;
use switchyard::clock::Time;
use switchyard::ids::{NodeId, Seq};
use switchyard::scenario::{Input, Step};
use switchyard::trace::{Event, EventKind, Incident, Part, Trace};
use switchyard::world::World;

/// How many of the latest events are read.
pub const LOOK_BACK: u64 = 10_000;

/// A stretch of time in which something was wrong.
#[derive(Clone, Copy)]
pub struct Fault {
    /// None for errors of all workers.
    pub node: Option<NodeId>,
    /// The word for it.
    pub kind: Text,
    pub from: Time,
    pub to: Option<Time>,
}

pub fn world(frame: &Frame) -> Ref<'_, World> {
    Ref::map(frame.session(), |session| {
        session.beside_world().filter(|_| frame.side == StageSide::Compared).unwrap_or_else(|| session.world())
    })
}

/// The events from a moment until the frame's, as far as they are within reach.
pub fn events_since<'a>(
    frame: &Frame,
    trace: &'a Trace,
    from: Time,
) -> impl DoubleEndedIterator<Item = &'a Event> + use<'a> {
    let next = frame.view.next.0;
    let first = trace.first_at(from).0.max(next.saturating_sub(LOOK_BACK));
    trace.since(Seq(first)).take(next.saturating_sub(first) as usize)
}

/// The moment from which all events are within reach.
pub fn window_start(frame: &Frame, trace: &Trace) -> Time {
    let first = frame.view.next.0.saturating_sub(LOOK_BACK).max(trace.first().0);
    if first == 0 { Time::ZERO } else { trace.get(Seq(first)).map_or(frame.view.now, |event| event.at) }
}

/// The faults so far, by their beginnings. Beyond the reach, those that inputs caused.
pub fn faults(frame: &Frame) -> Vec<Fault> {
    let trace = frame.trace();
    let mut faults = Vec::new();
    let mut next = Seq(0);
    let horizon = window_start(frame, &trace);
    let early = input_times(frame, horizon).into_iter().flat_map(|at| trace.since(trace.first_at(at)).take(4));
    for event in early.filter(|event| event.at < horizon).chain(events_since(frame, &trace, horizon)) {
        if event.seq >= next {
            next = Seq(event.seq.0 + 1);
            update_faults(frame, &mut faults, event);
        }
    }
    // The event does not say whether errors begin or end.
    let has_errors = frame.view.metrics.resilience.as_ref().is_some_and(|view| view.errors.rate > 0.0);
    faults.retain(|fault| fault.node.is_some() || fault.to.is_some() || has_errors);
    faults
}

fn input_times(frame: &Frame, before: Time) -> Vec<Time> {
    let ends = |step: &Step| match &step.input {
        Input::Stall(spell) => [step.at, step.at + spell.length],
        _ => [step.at, Time::NEVER],
    };
    let session = frame.session();
    let steps = session.scenario().script.iter().take(32).chain(session.inputs().iter().rev().take(32));
    let mut moments: Vec<_> = steps.flat_map(ends).filter(|at| *at < before).collect();
    switchyard::order::sort_by_key(&mut moments, |at| (at.0, 0));
    moments
}

fn update_faults(frame: &Frame, faults: &mut Vec<Fault>, event: &Event) {
    let (node, kind) = match event.kind {
        EventKind::NodeCrashed { node, .. } => (Some(node), Some(Text::Crashed)),
        EventKind::NodePaused { node } => (Some(node), Some(Text::Paused)),
        EventKind::NodeRestarted { node } | EventKind::NodeResumed { node } => (Some(node), None),
        EventKind::NodeSlowed { node, speed } => {
            let is_slow = frame.worker(node).is_some_and(|it| f64::from(speed) + 0.5 < it.nominal_speed * 1e3);
            (Some(node), is_slow.then_some(Text::Slow))
        }
        EventKind::Resilience(ref incident) if matches!(**incident, Incident::Reconfigured { part: Part::Errors }) => {
            let begins = !faults.iter().any(|fault| fault.node.is_none() && fault.to.is_none());
            (None, begins.then_some(Text::RequestsErrors))
        }
        _ => return,
    };
    if let Some(last) = faults.iter_mut().rev().take(256).find(|fault| fault.node == node) {
        last.to.get_or_insert(event.at);
    }
    faults.extend(kind.map(|kind| Fault { node, kind, from: event.at, to: None }));
}
