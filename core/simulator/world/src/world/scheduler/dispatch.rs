//! Dispatching: the steps from the record of a task in the ledger (the control plane's replicated
//! state) to its assignment.
//!
//! Under early binding, the dispatcher assigns a task to a node as soon as the task is recorded.
//! Under late binding, it keeps recorded tasks in one central queue and dispatches the next one
//! when a node has capacity for it; a preemptive discipline may recall running tasks to free
//! capacity.

use crate::world::World;
use crate::world::batch::OptionalBatch;
use crate::world::clients::source::Tasks;
use crate::world::control::node::ControlNode;
use crate::world::control::plane::ControlPlane;
use crate::world::scheduler::dispatcher::pass_cluster;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ReplicaId, Seq, TaskId};
use switchyard_policies::queue::{EnqueueReason, Item, QueueMemory};
use switchyard_trace::trace::{AnySink, EventKind, RejectReason, RequeueReason, Site};

/// The parts that fill and reorder a dispatcher's central queue.
pub(in crate::world) struct Queueing<'a> {
    pub control_plane: &'a mut ControlPlane,
    pub tasks: &'a mut Tasks,
    pub timeline: &'a mut Timeline,
    pub batch_jobs: &'a OptionalBatch,
    pub active_policies: &'a ActivePolicies,
    pub setup: &'a Setup,
}

impl World {
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn queueing(&mut self) -> Queueing<'_> {
        Queueing {
            control_plane: &mut self.control_plane,
            tasks: &mut self.tasks,
            timeline: &mut self.timeline,
            batch_jobs: &self.batch_jobs,
            active_policies: &self.active_policies,
            setup: &self.setup,
        }
    }

    /// Handles a task whose submission was just recorded. `control` is the control node that
    /// dispatches, and `cause` the trace event that led here.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn dispatch_submitted(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        // Only runs with extensions (resilience or elasticity features) mark tasks as dropped.
        if self.extensions.is_active() && self.reject_if_dropped(control, task, sink) {
            return;
        }
        if !self.dependencies.is_empty() && self.hold_for_dependencies(control, task, cause, sink) {
            return;
        }
        self.pool_or_dispatch(control, task, cause, sink);
    }

    /// Assigns, queues or rejects a recorded task that is ready to run.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn dispatch_ready(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let dispatcher = self.control_plane.dispatcher(control);
        if !dispatcher.is_late_binding {
            return self.bind_early(control, task, cause, sink);
        }
        // Tasks of batch jobs have their own queues.
        if self.batch_jobs.contains(task) {
            return (self.parts.expect_batch().queue_batch_task)(self, control, task, cause, sink);
        }
        if dispatcher
            .queue_limit
            .is_some_and(|limit| limit > 0 && dispatcher.central_queue.len() >= limit as usize)
        {
            return self.reject(control, task, RejectReason::QueueFull, cause, sink);
        }
        self.queueing().enqueue_central(control, task, EnqueueReason::Arrived, cause, sink);
    }

    /// Queues a requeued task again, or assigns it to another node.
    pub(in crate::world) fn dispatch_returned(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        reason: RequeueReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if self.control_plane.may_record_progress(task)
            && let Some(task) = self.tasks.get_mut(task)
        {
            task.progress.assignment = None;
        }

        if self.extensions.is_active() && self.reject_if_dropped(control, task, sink) {
            return;
        }
        // A new leader inherits the task's state from its predecessor, except for a rejection that
        // was not recorded yet.
        if !self.dependencies.is_empty()
            && (self.reject_if_dependency_rejected(control, task, cause, sink)
                || self.check_dependencies(control, task) > 0)
        {
            return;
        }

        if !self.active_policies.is_late_binding() {
            return self.bind_early(control, task, cause, sink);
        }
        if self.batch_jobs.contains(task) {
            return (self.parts.expect_batch().queue_batch_task)(self, control, task, cause, sink);
        }

        let in_io = self.tasks.get(task).is_some_and(|task| task.io_until > self.timeline.now);
        if in_io || reason == RequeueReason::Blocked {
            return self.control_plane.dispatcher_mut(control).await_io(
                control,
                task,
                &self.tasks,
                &mut self.timeline,
            );
        }

        let enqueue_reason = match reason {
            RequeueReason::Preempted => EnqueueReason::Preempted,
            RequeueReason::SliceOver => EnqueueReason::Expired,
            _ => EnqueueReason::Arrived,
        };
        self.queueing().enqueue_central(control, task, enqueue_reason, cause, sink);
    }

    /// Runs the container orchestrator if it is due. Then dispatches as many tasks as possible
    /// under late binding, or retries the parked tasks (those for which no node was eligible) under
    /// early binding.
    pub(in crate::world) fn dispatch(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        if self.extensions.is_active() {
            self.extensions.exclude_barred_workers(self.control_plane.dispatcher_mut(control));
        }
        if self.control_plane.dispatcher(control).orchestrator.is_due {
            (self.parts.expect_containers().orchestrate)(self, control, sink);
        }
        for _ in 0..self.control_plane.dispatcher(control).parked.len() {
            if let Some(task) = self.control_plane.dispatcher_mut(control).parked.pop_front() {
                self.bind_early(control, task, None, sink);
            }
        }
        if !self.active_policies.is_late_binding() {
            return;
        }
        self.control_plane
            .dispatcher_mut(control)
            .prepare_queue(self.workers.top_speed, &mut self.timeline);
        // The placement policy may defer the choice of a node to the load balancer.
        if self.control_plane.dispatcher(control).placer.defers() {
            self.balance_all(control, sink)
        } else {
            self.place_all(control, sink)
        }
        if self.control_plane.dispatcher(control).queue_limit == Some(0) {
            for task in self.control_plane.take_new_tasks(control) {
                self.reject(control, task, RejectReason::QueueFull, None, sink);
            }
        }
    }

    /// Dispatches the head of the central queue to the node that the balancer chooses, for as long
    /// as the head fits on a node.
    #[inline]
    fn balance_all(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let now = self.timeline.now;
        loop {
            self.pass_cluster_to_queue(control);
            let dispatcher = self.control_plane.dispatcher_mut(control);
            let Some(head) = dispatcher.central_queue.peek(now) else {
                return self.reclaim_for_tenants(control, sink);
            };
            let demand = head.demand;
            if !dispatcher.mark_eligible(&demand) {
                return self.preempt_for_head(control, sink);
            }
            // Some disciplines choose the node for their first task themselves.
            dispatcher.restrict_to_queue_choice();
            let Some(item) = dispatcher.central_queue.dequeue(now) else { return };
            self.assign(control, &item, None, sink);
        }
    }

    /// Passes the nodes and the dispatched tasks to the central queue, if its discipline uses them.
    #[inline]
    pub(super) fn pass_cluster_to_queue(&mut self, control: ReplicaId) {
        if self.control_plane.dispatcher(control).central_queue.watches() {
            self.pass_cluster_and_fetch_times(control);
        }
    }

    #[inline(never)]
    fn pass_cluster_and_fetch_times(&mut self, control: ReplicaId) {
        let now = self.timeline.now;
        let dispatcher = self.control_plane.dispatcher_mut(control);
        let queue = &mut *dispatcher.central_queue;
        if !self.dependencies.is_empty() {
            let nodes: Vec<_> = self.workers.ids().collect();
            queue.learn_fetch_times(&nodes, &|task, node| {
                let boot = self.workers.boot(node);
                self.dependencies.fetch_time_left(task, boot, &self.tasks, &self.setup, now)
            });
        }
        pass_cluster(queue, &dispatcher.nodes, &dispatcher.dispatched, now);
    }
}

impl Queueing<'_> {
    #[inline]
    pub fn enqueue_central(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        reason: EnqueueReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if reason == EnqueueReason::Arrived
            && let Some(task) = self.tasks.get_mut(task)
        {
            // Reset the state that the queue discipline keeps for the task.
            task.queue_mark = 0;
            task.unspent_slice = Duration::ZERO;
        }

        // Estimate the task's work, if this is its first dispatch.
        self.control_plane.dispatcher(control).predict(task, self.tasks);
        let Some(mut item) = self.control_plane.nodes[control.index()].queue_item(
            task,
            self.tasks,
            self.timeline.now,
        ) else {
            return;
        };
        self.active_policies.pass_burst_to_discipline(&mut item, self.tasks, self.setup);

        let dispatcher = self.control_plane.dispatcher_mut(control);
        if let Some(task) = self.tasks.get_mut(task) {
            // A new leader queues the task again, and must keep its position and its age.
            if task.first_queued == Time::NEVER || item.attempt > task.first_queued_attempt {
                task.first_queued = item.queued;
                task.first_queued_attempt = item.attempt;
                task.queued_turn = dispatcher.next_turn;
                task.is_queued_as_preempted = reason == EnqueueReason::Preempted;
                dispatcher.next_turn = dispatcher.next_turn.wrapping_add(1);
            } else if dispatcher.central_queue.ages()
                || dispatcher.central_queue.memory() != QueueMemory::None
                || dispatcher.placer.window() > 1
            {
                item.queued = task.first_queued;
                if reason == EnqueueReason::Preempted {
                    dispatcher.central_queue.expect_lost_assignment();
                }
            }
        }
        dispatcher.central_queue.enqueue(self.timeline.now, item, reason);
        dispatcher.needs_decision = true;
        self.control_plane.dispatcher_mut(control).schedule_central_boost(control, self.timeline);

        let dispatcher = self.control_plane.dispatcher(control);
        if sink.is_enabled {
            let length = dispatcher.central_queue.len() as u32;
            self.timeline.emit_frequent(
                sink,
                Site::Control(control),
                cause,
                EventKind::TaskQueued { task, length },
            );
        }
    }
}

impl ControlPlane {
    /// Dequeues the new tasks that found no node, unless a preemption is in progress. This
    /// implements a central queue with a limit of 0.
    #[cold]
    fn take_new_tasks(&mut self, control: ReplicaId) -> Vec<TaskId> {
        let dispatcher = self.dispatcher_mut(control);
        let mut new_tasks = Vec::new();
        if dispatcher.recalled.is_empty() && !dispatcher.recall_awaits_assignment {
            dispatcher.central_queue.for_each(&mut |item| {
                if item.attempt == 0 {
                    new_tasks.push(item.task);
                }
            });
        }
        new_tasks.retain(|task| dispatcher.central_queue.remove(*task).is_some());
        dispatcher.needs_decision |= !new_tasks.is_empty();
        new_tasks
    }
}

impl ControlNode {
    /// Builds the queue `Item` of a task from its attributes and its ledger record.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn queue_item(&self, id: TaskId, tasks: &Tasks, now: Time) -> Option<Item> {
        let task = tasks.get(id)?;
        let record = self.ledger.get(id)?;
        let mark = task.queue_mark;
        let unspent = task.unspent_slice;
        // The record's `remaining` is the work left to do, as last reported.
        Some(Item {
            queued: now,
            mark,
            unspent,
            ..task.to_queue_item(id, record.remaining, record.attempt)
        })
    }
}
