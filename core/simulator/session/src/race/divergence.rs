//! Finds the first divergence of two lanes (runs of the same tasks under different settings): the
//! first time at which their workers do not start and stop the same tasks.
//!
//! The events of one instant are compared together, since their order is irrelevant. Events after
//! the divergence are ignored, because the histories are no longer comparable.

use serde::Serialize;
use std::collections::VecDeque;
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_trace::trace::{Event, EventKind};

/// The start or stop of a task on a worker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct TaskTransition {
    /// Whether the task starts or stops.
    pub doing: WorkerAction,
    /// The worker.
    pub node: NodeId,
    /// The task.
    pub task: TaskId,
}

/// An action of a worker on a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum WorkerAction {
    /// The worker starts or resumes the task.
    Starts,
    /// The worker finishes or preempts the task.
    Stops,
}

/// The first difference between two lanes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Difference {
    /// The time of the difference.
    pub at: Time,
    /// An action that occurs at that time in lane 0 but not in lane 1.
    pub here: Option<TaskTransition>,
    /// An action that occurs at that time in lane 1 but not in lane 0. Both `here` and `there` are
    /// `None` only if the lanes differ solely in how often an action occurs.
    pub there: Option<TaskTransition>,
}

/// A detector that is fed the events of two lanes and finds their first difference.
#[derive(Clone, Debug, Default)]
pub struct DivergenceDetector {
    /// Each lane's actions that have not been compared yet.
    pending: [VecDeque<(Time, TaskTransition)>; 2],
    found: Option<Difference>,
}

impl DivergenceDetector {
    /// Records an event of `lane`, which is 0 or 1. Each lane's events must be passed in order.
    pub fn record_event(&mut self, lane: usize, event: &Event) {
        let (action, node, task) = match event.kind {
            EventKind::TaskStarted { node, task, .. } => (WorkerAction::Starts, node, task),
            EventKind::TaskFinished { node, task, .. }
            | EventKind::TaskPreempted { node, task, .. } => (WorkerAction::Stops, node, task),
            _ => return,
        };
        if self.found.is_none() {
            self.pending[lane].push_back((event.at, TaskTransition { doing: action, node, task }));
        }
    }

    /// Compares the actions before `end`. All events of both lanes before `end` must have been
    /// recorded.
    pub fn compare_until(&mut self, end: Time) {
        while self.found.is_none() {
            let [left, right] = &self.pending;
            let next = left.front().into_iter().chain(right.front()).map(|(at, _)| *at).min();
            let Some(at) = next.filter(|at| *at < end) else { return };
            let [left, right] = [0, 1].map(|lane| self.take_instant(lane, at));
            if left != right {
                let first_missing =
                    |transitions: &[TaskTransition], other_transitions: &[TaskTransition]| {
                        transitions.iter().copied().find(|entry| !other_transitions.contains(entry))
                    };
                self.found = Some(Difference {
                    at,
                    here: first_missing(&left, &right),
                    there: first_missing(&right, &left),
                });
                self.pending = Default::default();
            }
        }
    }

    /// Returns the first difference, if one has been found.
    pub fn first_difference(&self) -> Option<Difference> {
        self.found
    }

    /// Removes and returns the actions of `lane` at time `at`, with starts before stops.
    fn take_instant(&mut self, lane: usize, at: Time) -> Vec<TaskTransition> {
        let transitions = &mut self.pending[lane];
        let count = transitions.iter().take_while(|(time, _)| *time == at).count();
        let mut transitions: Vec<_> = transitions.drain(..count).map(|(_, entry)| entry).collect();
        // Keep duplicates: a task can start and stop any number of times in one instant.
        switchyard_base::order::sort_by_key(&mut transitions, |entry| {
            // The key sorts by action, then by node (16 bits), then by task (32 bits).
            let stop_bit = u64::from(entry.doing == WorkerAction::Stops) << 48;
            (stop_bit | u64::from(entry.node.0) << 32 | u64::from(entry.task.0), 0)
        });
        transitions
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::ids::Seq;
    use switchyard_trace::trace::{DecisionReason, Rule, Site};

    fn starts(at: u64, node: u16, task: u32) -> Event {
        let node = NodeId(node);
        let task = TaskId(task);
        // The task was first in the queue's order, among one candidate.
        let reason = DecisionReason { rule: Rule::Order, among: 1 };
        let kind = EventKind::TaskStarted {
            node,
            task,
            attempt: 1,
            remaining: Default::default(),
            why: reason,
        };
        Event { seq: Seq(0), at: Time(at), site: Site::Worker(node), cause: None, kind }
    }

    fn stops(at: u64, node: u16, task: u32) -> Event {
        let kind = EventKind::TaskFinished { node: NodeId(node), task: TaskId(task), attempt: 1 };
        Event { kind, ..starts(at, node, task) }
    }

    fn first_difference(lanes: [&[Event]; 2], end: u64) -> Option<Difference> {
        let mut divergence = DivergenceDetector::default();
        for (lane, events) in lanes.into_iter().enumerate() {
            for event in events {
                divergence.record_event(lane, event);
            }
        }
        divergence.compare_until(Time(end));
        divergence.first_difference()
    }

    #[test]
    fn the_order_within_an_instant_is_no_difference() {
        let left = [starts(5, 0, 1), starts(5, 1, 2), stops(9, 0, 1)];
        let right = [starts(5, 1, 2), starts(5, 0, 1), stops(9, 0, 1)];
        assert_eq!(first_difference([&left, &right], 100), None);
    }

    #[test]
    fn difference_reports_the_task_started_in_each_lane() {
        let left = [starts(5, 0, 1), stops(9, 0, 1), starts(9, 0, 3)];
        let right = [starts(5, 0, 1), stops(9, 0, 1), starts(9, 0, 2)];
        let start_of = |task| {
            Some(TaskTransition {
                doing: WorkerAction::Starts,
                node: NodeId(0),
                task: TaskId(task),
            })
        };
        let difference = Difference { at: Time(9), here: start_of(3), there: start_of(2) };
        assert_eq!(first_difference([&left, &right], 10), Some(difference));
        assert_eq!(first_difference([&left, &right], 9), None, "the instant is not over");
    }

    #[test]
    fn one_lane_may_do_something_while_the_other_does_nothing() {
        let stop =
            Some(TaskTransition { doing: WorkerAction::Stops, node: NodeId(0), task: TaskId(1) });
        let left = [starts(5, 0, 1)];
        let right = [starts(5, 0, 1), stops(7, 0, 1)];
        assert_eq!(
            first_difference([&left, &right], 100),
            Some(Difference { at: Time(7), here: None, there: stop })
        );
        assert_eq!(
            first_difference([&right, &left], 100),
            Some(Difference { at: Time(7), here: stop, there: None })
        );
    }
}
