//! The handover of open tasks to a new leader.
//!
//! The order of the central queue outlives leaders, as if the log carried it. Most disciplines get
//! it back when the waiting tasks are enqueued in their original sequence. One with levels or a
//! virtual clock is taken over whole, and then brought into line with the ledger (the control
//! plane's replicated state). The predictor also keeps what it has learnt.

use crate::view::TaskStatus;
use crate::world::World;
use crate::world::clients::source::Task;
use crate::world::control::plane::ControlPlane;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ReplicaId, Seq, TaskId};
use switchyard_base::order::{Sort as _, sort_by_key};
use switchyard_policies::predict::Predictor;
use switchyard_policies::queue::{Item, QueueDiscipline, QueueMemory};
use switchyard_trace::trace::{AnySink, EventKind, PolicyFamily, RequeueReason, Site};

/// The central queue that a leader has left to its successor.
#[derive(Clone)]
pub(in crate::world) struct LeftQueue {
    queue: Box<dyn QueueDiscipline>,
    /// The ledger's choice of the queue's discipline.
    choice: Option<u16>,
    since: Time,
}

/// The predictor that a leader has left to its successor.
#[derive(Clone)]
pub(in crate::world) struct LeftPredictor {
    predictor: Box<dyn Predictor>,
    /// The ledger's choice of the predictor.
    choice: Option<u16>,
}

/// A task that has not ended, with the number of attempts that the ledger has recorded.
#[derive(Clone, Copy)]
struct OpenTask {
    id: TaskId,
    attempt: u32,
    is_assigned: bool,
}

impl ControlPlane {
    /// Keeps the predictor of `control` for the next leader, and also its central queue if that
    /// cannot be rebuilt.
    pub fn prepare_handover(&mut self, control: ReplicaId, now: Time) {
        let leader = &self.nodes[control.index()];
        let dispatcher = &leader.dispatcher;
        let Some(plane) = &mut self.replicated else { return };
        plane.left_predictor = Some(LeftPredictor {
            predictor: dispatcher.predictor.clone(),
            choice: leader.ledger.policy(PolicyFamily::Predict),
        });

        let has_state =
            dispatcher.is_late_binding && dispatcher.central_queue.memory() == QueueMemory::State;
        plane.left_queue = has_state.then(|| LeftQueue {
            queue: dispatcher.central_queue.clone(),
            choice: dispatcher.queue_choice,
            since: now,
        });
    }

    /// Takes over the predictor that the last leader has left, if it is still the active one.
    fn inherit_predictor(&mut self, control: ReplicaId) {
        let left = self.replicated.as_mut().and_then(|plane| plane.left_predictor.take());
        let leader = &mut self.nodes[control.index()];
        if let Some(LeftPredictor { predictor, choice }) = left
            && choice == leader.ledger.policy(PolicyFamily::Predict)
        {
            leader.dispatcher.predictor = predictor;
        }
    }
}

impl World {
    /// Gives the empty dispatcher of a new leader the assigned and the waiting tasks.
    pub(in crate::world) fn restore_open_tasks(
        &mut self,
        control: ReplicaId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.control_plane.inherit_predictor(control);
        let is_inherited = self.inherit_queue(control, sink);
        let mut length = 0;
        for OpenTask { id: task, attempt, is_assigned } in self.open_tasks_in_order(control) {
            let leader = &mut self.control_plane.nodes[control.index()];
            if is_assigned
                && let Some(node) = leader.ledger.get(task).and_then(|record| record.node)
            {
                self.routing().restore_assignment(control, task, node);
            } else if is_inherited && leader.dispatcher.central_queue.find(task).is_some() {
                length += 1;
                let kind = EventKind::TaskQueued { task, length };
                self.timeline.emit(sink, Site::Control(control), cause, kind);
            } else {
                let reason = match self.tasks.get(task) {
                    Some(state) if is_inherited => state.reason_for_absence(attempt),
                    Some(state) if state.was_queued(attempt) && state.is_queued_as_preempted => {
                        RequeueReason::Preempted
                    }
                    _ => RequeueReason::NodeLost,
                };
                self.dispatch_returned(control, task, reason, cause, sink);
            }
        }
        self.control_plane.dispatcher_mut(control).sort_dispatched(&self.tasks);
    }

    /// Takes over the queue that the last leader has left, if it has the active discipline, and
    /// removes the tasks that no longer wait. Returns whether there was such a queue.
    fn inherit_queue(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) -> bool {
        let left = self.control_plane.replicated.as_mut().and_then(|plane| plane.left_queue.take());
        let Some(LeftQueue { mut queue, choice, since }) = left else { return false };
        let leader = &mut self.control_plane.nodes[control.index()];
        if choice != leader.dispatcher.queue_choice {
            return false;
        }

        let mut stale = Vec::new();
        queue.for_each(&mut |&Item { task, attempt, .. }| {
            let is_waiting = leader.ledger.get(task).is_some_and(|record| {
                record.status == Some(TaskStatus::Waiting) && record.attempt == attempt
            });
            if !is_waiting || self.tasks.drop_reason(task).is_some() {
                stale.push(task);
            }
        });
        for task in stale {
            queue.remove(task);
        }

        let is_boost_overdue = queue.next_boost(since).is_some_and(|at| at <= self.timeline.now);
        leader.dispatcher.needs_decision |= !queue.is_empty();
        leader.dispatcher.central_queue = queue;
        if is_boost_overdue {
            self.queueing().on_boost_central(control, sink);
        } else if leader.ledger.open_tasks().next().is_some() {
            leader.dispatcher.schedule_central_boost(control, &mut self.timeline);
        }
        true
    }

    /// Returns the open tasks in order of arrival. Those that wait for the central queue are in the
    /// sequence in which they entered it, if its discipline needs that.
    fn open_tasks_in_order(&self, control: ReplicaId) -> Vec<OpenTask> {
        let leader = &self.control_plane.nodes[control.index()];
        let open = leader.ledger.open_tasks().map(|(id, record)| OpenTask {
            id,
            attempt: record.attempt,
            is_assigned: record.status == Some(TaskStatus::Assigned),
        });
        let mut open: Vec<_> = open.collect();
        let arrival = |task: TaskId| self.tasks.get(task).map_or(0, |task| task.arrival.0);
        sort_by_key(&mut open, |task| (arrival(task.id), task.id.0));
        if !leader.dispatcher.is_late_binding
            || leader.dispatcher.central_queue.memory() == QueueMemory::None
        {
            return open;
        }

        let is_central = |task: &OpenTask| !task.is_assigned && !self.batch_jobs.contains(task.id);
        let mut waiting: Vec<_> = open.iter().copied().filter(is_central).collect();
        waiting.order_by_key(|task| match self.tasks.get(task.id) {
            Some(state) if state.was_queued(task.attempt) => {
                (state.first_queued, state.queued_turn)
            }
            _ => (Time::NEVER, 0),
        });
        for (slot, task) in open.iter_mut().filter(|task| is_central(task)).zip(waiting) {
            *slot = task;
        }
        open
    }
}

impl Task {
    /// Returns whether the task has entered a central queue since the given `attempt`.
    fn was_queued(&self, attempt: u32) -> bool {
        self.first_queued != Time::NEVER && self.first_queued_attempt == attempt
    }

    /// Returns the reason with which to queue a waiting task that the last leader's queue lacks.
    fn reason_for_absence(&self, attempt: u32) -> RequeueReason {
        if self.was_queued(attempt) {
            // The task had left the queue, but its assignment was lost.
            RequeueReason::Preempted
        } else if attempt == 0 {
            RequeueReason::NodeLost
        } else if self.io_until > self.assigned_at {
            RequeueReason::Blocked
        } else if self.unspent_slice.is_zero() {
            RequeueReason::SliceOver
        } else {
            RequeueReason::Preempted
        }
    }
}
