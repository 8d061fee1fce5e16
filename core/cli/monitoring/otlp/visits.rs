//! The time that each task spends in its tier, as the tier's own instrumentation would see it.
//!
//! A task exists as soon as its caller creates it, but it may then wait for a connection, cross the
//! network or get lost. None of that is part of its visit.

use std::collections::BTreeMap;
use switchyard_api::clock::Time;
use switchyard_api::failure::Failure;
use switchyard_api::ids::{NodeId, Seq, TaskId};
use switchyard_api::trace::{Event, EventKind, MessageKind, RejectReason, ResilienceEvent, Site};

/// A collector of the visits of all tasks.
#[derive(Default)]
pub struct VisitTracker {
    visits: BTreeMap<TaskId, Visit>,
    /// The task and attempt of each order on the network, keyed by the event that sent it.
    orders: BTreeMap<Seq, (TaskId, u32)>,
}

/// The visit of a task to its tier.
#[derive(Default)]
pub struct Visit {
    /// The time at which the tier queued or refused the task, if it had no node yet.
    received: Option<Time>,
    attempts: Vec<NodeVisit>,
    /// The reason for which the task was dropped or answered with an error.
    pub failure: Option<Failure>,
}

/// The visit of one attempt to its node.
pub struct NodeVisit {
    number: u32,
    node: NodeId,
    arrival: Arrival,
    pub finished: Option<Time>,
}

#[derive(Clone, Copy)]
enum Arrival {
    /// An order that arrives at once has no events, so this holds until one says otherwise.
    Assumed(Time),
    Missing,
    Confirmed(Time),
}

impl VisitTracker {
    pub fn get(&self, task: TaskId) -> Option<&Visit> {
        self.visits.get(&task)
    }

    pub fn on_event(&mut self, event: &Event) {
        let at = event.at;
        match event.kind {
            EventKind::TaskQueued { task, .. }
            | EventKind::TaskRejected { task, reason: RejectReason::QueueFull } => {
                self.visit_mut(task).receive(at);
            }
            EventKind::TaskAssigned { task, node, attempt: number, .. } => {
                let visit = self.visit_mut(task);
                // A task that only passes through the shared queue has not waited in it.
                visit.received.take_if(|received| *received == at);
                let arrival = Arrival::Assumed(at);
                visit.attempts.push(NodeVisit { number, node, arrival, finished: None });
            }
            EventKind::MessageSent { to, what: MessageKind::Order, task: Some(task), .. } => {
                let mut attempts = self.visit_mut(task).attempts.iter_mut();
                if let Some(attempt) = attempts.rfind(|attempt| to == Site::Worker(attempt.node)) {
                    if matches!(attempt.arrival, Arrival::Assumed(assigned) if assigned == at) {
                        attempt.arrival = Arrival::Missing;
                    }
                    let number = attempt.number;
                    self.orders.insert(event.seq, (task, number));
                }
            }
            EventKind::MessageDelivered { message, .. } => {
                if let Some((task, attempt)) = self.orders.remove(&message) {
                    self.confirm_arrival(task, attempt, at);
                }
            }
            EventKind::MessageDropped { message, .. } => {
                self.orders.remove(&message);
            }
            EventKind::TaskStarted { task, attempt, .. } => self.confirm_arrival(task, attempt, at),
            EventKind::TaskFinished { task, attempt, .. } => {
                if let Some(attempt) = self.attempt_mut(task, attempt) {
                    attempt.finished = Some(at);
                }
            }
            _ => self.on_failure_event(event),
        }
    }

    fn on_failure_event(&mut self, event: &Event) {
        match event.kind.resilience_event() {
            Some(ResilienceEvent::TaskDropped { task, reason, admit, .. }) => {
                let visit = self.visit_mut(task);
                visit.failure = Some(reason);
                if admit.is_some() || matches!(reason, Failure::Shed | Failure::RateLimited) {
                    visit.receive(event.at);
                }
                if reason == Failure::Unreachable
                    && let Some(attempt) = visit.attempts.last_mut()
                    && matches!(attempt.arrival, Arrival::Assumed(_))
                {
                    attempt.arrival = Arrival::Missing;
                }
            }
            // Other reasons, such as a timeout, say nothing about the tier's answer.
            Some(ResilienceEvent::AttemptFailed {
                task: Some(task),
                reason: reason @ (Failure::Error | Failure::Downstream),
                ..
            }) => self.visit_mut(task).failure = Some(reason),
            _ => {}
        }
    }

    fn confirm_arrival(&mut self, task: TaskId, number: u32, at: Time) {
        if let Some(attempt) = self.attempt_mut(task, number) {
            attempt.arrival = Arrival::Confirmed(attempt.start().unwrap_or(at));
        }
    }

    fn visit_mut(&mut self, task: TaskId) -> &mut Visit {
        self.visits.entry(task).or_default()
    }

    fn attempt_mut(&mut self, task: TaskId, number: u32) -> Option<&mut NodeVisit> {
        self.visit_mut(task).attempts.iter_mut().rfind(|attempt| attempt.number == number)
    }
}

impl Visit {
    /// Returns the time at which the task reached its tier, if it did.
    pub fn start(&self) -> Option<Time> {
        self.attempts.iter().filter_map(NodeVisit::start).chain(self.received).min()
    }

    pub fn attempt(&self, number: u32) -> Option<&NodeVisit> {
        let index = self.attempts.binary_search_by_key(&number, |attempt| attempt.number).ok()?;
        self.attempts.get(index)
    }

    fn receive(&mut self, at: Time) {
        if self.attempts.is_empty() {
            self.received.get_or_insert(at);
        }
    }
}

impl NodeVisit {
    /// Returns the time at which the attempt reached its node, if it did.
    pub fn start(&self) -> Option<Time> {
        match self.arrival {
            Arrival::Assumed(at) | Arrival::Confirmed(at) => Some(at),
            Arrival::Missing => None,
        }
    }
}
