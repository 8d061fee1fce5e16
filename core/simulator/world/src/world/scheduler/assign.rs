//! The assignment of a task to a node by the dispatcher (the scheduler on a control node): the
//! balancer's choice, the reservation of capacity, the order to the worker, and the release of the
//! reservation.

use crate::ledger::{Command, Outcome};
use crate::view::TaskStatus;
use crate::world::World;
use crate::world::control::propose::ProposalContext;
use crate::world::network::message::MessageBody;
use crate::world::scheduler::route::Routing;
use crate::world::scheduler::task_progress::Progress;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, ReplicaId, Resources, Seq, TaskId};
use switchyard_policies::balance::NodeState;
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{AnySink, DecisionReason, RejectReason, RequeueReason, Rule, Site};

impl World {
    /// Early binding: chooses a node for a task now.
    pub(super) fn bind_early(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.control_plane.dispatcher(control).predict(task, &mut self.tasks);
        let Some(item) = self.control_plane.nodes[control.index()].queue_item(
            task,
            &self.tasks,
            self.timeline.now,
        ) else {
            return;
        };

        if self.routes.needs_route(control, &item, &self.control_plane, &self.extensions) {
            return self.bind_on_route(control, &item, cause, sink);
        }

        let dispatcher = self.control_plane.dispatcher_mut(control);
        if self.extensions.is_active() {
            self.extensions.exclude_barred_workers(dispatcher);
        }
        if !dispatcher.mark_eligible(&item.demand) {
            let fits = |node: &NodeState| node.up && node.free.fits(&item.demand);
            let are_queues_full =
                dispatcher.queue_limit.is_some() && dispatcher.nodes.iter().any(fits);
            return self.reject_or_park(control, &item, are_queues_full, cause, sink);
        }
        self.assign(control, &item, cause, sink);
    }

    /// Chooses a replica for a task that not every node may run, or puts it into a shared queue.
    #[inline(never)]
    fn bind_on_route(
        &mut self,
        control: ReplicaId,
        item: &Item,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if self.control_plane.data_plane.is_some() {
            // A deposed leader may still dispatch a task that its successor has dealt with.
            if self
                .control_plane
                .ledger()
                .get(item.task)
                .is_some_and(|record| record.status != Some(TaskStatus::Waiting))
            {
                return;
            }
            // An earlier proposal may have been lost with its leader.
            self.control_plane.release_route(
                control,
                item.task,
                None,
                None,
                &mut self.routes,
                &mut self.timeline,
            );
        }

        let group = self.routes.group_of_id(item.task, &self.tasks, &self.setup);
        if let Some(queue) = self.routes.groups[group].queue {
            return self.enqueue_shared(queue, Some(control), *item, cause, sink);
        }

        let route = self.routing().find_route(control, group, item);
        if !route.has_eligible {
            return self.reject_or_park(control, item, route.are_queues_full, cause, sink);
        }
        if let Some(pick) = self.routing().pick_on_route(control, item, &route, sink) {
            self.follow_route(Some(control), item, &route, &pick, cause, sink);
        }
    }

    /// Rejects a new task that finds all queues full. Any other task that has nowhere to go is
    /// parked until it has.
    fn reject_or_park(
        &mut self,
        control: ReplicaId,
        item: &Item,
        are_queues_full: bool,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if are_queues_full && item.attempt == 0 {
            self.reject(control, item.task, RejectReason::QueueFull, cause, sink);
        } else {
            self.control_plane.dispatcher_mut(control).parked.push_back(item.task);
        }
    }

    /// Lets the balancer choose among the eligible nodes, reserves capacity there, and proposes the
    /// assignment to the ledger (the control plane's state machine).
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn assign(
        &mut self,
        control: ReplicaId,
        item: &Item,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if self.extensions.is_active() {
            self.control_plane.avoid_hosts(
                control,
                item.task,
                None,
                &mut self.tasks,
                &self.extensions,
            );
        }
        if let Some(pick) = self.routing().pick(control, item, None, sink) {
            self.propose_assignment(control, item, pick.id, pick.rule, cause, sink);
        }
    }

    /// Reserves capacity for a task on the chosen `node`, and proposes the assignment to the
    /// ledger.
    #[inline]
    pub(in crate::world) fn propose_assignment(
        &mut self,
        control: ReplicaId,
        item: &Item,
        node: NodeId,
        rule: Rule,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.propose_explained(control, item, node, (rule, None), cause, sink);
    }

    /// Proposes like [`Self::propose_assignment`]. `among` is the number of candidates if the
    /// choice has been explained already.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn propose_explained(
        &mut self,
        control: ReplicaId,
        item: &Item,
        node: NodeId,
        (rule, among): (Rule, Option<u32>),
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let may_fetch = !self.dependencies.is_empty() || self.batch_jobs.is_some();
        let fetch = if may_fetch { self.predict_fetch(item.task, node) } else { Duration::ZERO };
        let dispatcher = self.control_plane.dispatcher_mut(control);
        let reserved = dispatcher.reserve(item, node);
        let progress = Progress {
            assignment: Some((control, node)),
            since: self.timeline.now,
            fetch,
            work: item.remaining,
            speed: dispatcher.nodes[node.index()].speed,
        };
        if dispatcher.tracks(item.task, &self.batch_jobs) {
            dispatcher.track(item, item.attempt + 1, progress);
        }

        let Some(task) = self.tasks.get_mut(item.task) else { return };
        if self.control_plane.may_record_progress(item.task) {
            task.progress = progress;
            task.assigned_at = self.timeline.now;
        }
        task.dispatched_at = self.timeline.now;
        task.reserved = reserved;
        // Keep the queue discipline's private state for the task.
        task.queue_mark = item.mark;
        task.unspent_slice = item.unspent;

        let mut context = ProposalContext::caused_by(cause);
        if sink.is_enabled {
            let among = match among {
                Some(among) => among,
                None => self.timeline.decisions.explain_nodes(
                    node,
                    &item.demand,
                    self.control_plane.dispatcher(control),
                    &self.extensions,
                ),
            };
            context.decision_reason = Some(DecisionReason { rule, among });
        }

        let command = Command::Assign { task: item.task, node };
        if self.control_plane.is_replicated() {
            return self.control_plane.queue_proposal(
                control,
                command,
                context,
                &mut self.timeline.decisions,
            );
        }

        // An unreplicated proposal is recorded at once. Applying it here avoids looking up `item`
        // again.
        let outcome = self.control_plane.nodes[control.index()].ledger.apply(&command);
        let Outcome::Applied { attempt } = outcome else { return };
        let cause = self.report_command(control, &command, outcome, context, sink);
        self.send_order(control, Item { attempt, ..*item }, node, cause, sink);
    }

    /// Reacts to a committed `Assign`: sends the order to the worker.
    #[inline]
    pub(in crate::world) fn on_assignment_committed(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        attempt: u32,
        node: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(item) = self.control_plane.nodes[control.index()].queue_item(
            task,
            &self.tasks,
            self.timeline.now,
        ) else {
            return;
        };
        debug_assert_eq!(item.attempt, attempt, "the ledger counts attempts");
        let dispatcher = self.control_plane.dispatcher_mut(control);
        // A recall, which takes a task back from its worker, may have been waiting for this commit.
        dispatcher.needs_decision |= std::mem::take(&mut dispatcher.recall_awaits_assignment);
        let item = if let Some(batch) = self.batch_jobs.get_mut() {
            batch.resume_from_checkpoint(item, &self.workers, &self.tasks, self.timeline.now)
        } else {
            item
        };
        self.send_order(control, item, node, cause, sink);
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn send_order(
        &mut self,
        control: ReplicaId,
        item: Item,
        node: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let term = self.control_plane.serving_term(control);
        self.send(
            Site::Control(control),
            Site::Worker(node),
            MessageBody::Order { term, item },
            cause,
            sink,
        );
    }

    /// Undoes an assignment that the ledger refused because `node` has gone meanwhile. The task
    /// waits again.
    pub(in crate::world) fn undo_assignment(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        node: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.routing().release_assignment(control, node, task, None);
        self.dispatch_returned(control, task, RequeueReason::NodeLost, cause, sink);
    }
}

impl Routing<'_> {
    /// Releases the reservation of a task that left `node`. `response` is its response time, or
    /// `None` if it did not finish there.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn release_assignment(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        task: TaskId,
        response: Option<Duration>,
    ) {
        let Some((backlog_work, reserved)) =
            self.tasks.get(task).map(|task| (task.progress.work, task.reserved))
        else {
            return;
        };

        // A dispatcher's pass also proposes refused commands again, and keeps a run going for the
        // heartbeats of its last instant.
        let pass_has_side_effects =
            self.control_plane.is_replicated() || self.timeline.periodic_timers > 0;
        let dispatcher = self.control_plane.dispatcher_mut(control);
        let state = dispatcher.nodes.load_mut(node);
        state.active -= 1;
        // Saturate, because a deposed leader may have added a different amount.
        state.backlog = state.backlog.saturating_sub(backlog_work);
        if dispatcher.is_late_binding {
            state.free.release(&reserved);
        }

        while let Some(index) =
            dispatcher.dispatched.iter().position(|dispatched| dispatched.item.task == task)
        {
            dispatcher.dispatched.remove(index);
            dispatcher.recalled.retain(|recalled| *recalled != task);
        }

        dispatcher.no_capacity_for = None;
        if pass_has_side_effects
            || dispatcher.may_have_waiting_work()
            || self.extensions.is_active() && dispatcher.must_recheck_barred
        {
            dispatcher.mark_capacity_may_have_grown();
        }

        // A request that waited for its calls may have been released before.
        let is_routed = dispatcher.router.assignments.is_used()
            && (self.control_plane.release_route(
                control,
                task,
                None,
                response,
                self.routes,
                self.timeline,
            ) || self.routes.has_lists);
        if !is_routed {
            self.control_plane.dispatcher_mut(control).balancer.for_set(0).finished(
                self.timeline.now,
                node,
                task,
                response,
            );
        }

        if let Some(batch) = self.batch_jobs.get_mut() {
            batch.remove_assignment(control, task);
        }
    }

    /// Restores the reservation of a task that a new leader finds assigned to `node`.
    pub fn restore_assignment(&mut self, control: ReplicaId, task: TaskId, node: NodeId) {
        let Some(item) = self.control_plane.nodes[control.index()].queue_item(
            task,
            self.tasks,
            self.timeline.now,
        ) else {
            return;
        };

        // The data plane has kept its loads.
        if !self.active_policies.is_late_binding()
            && self.control_plane.data_plane.is_none()
            && self.routes.needs_route(control, &item, self.control_plane, self.extensions)
        {
            self.restore_route(control, &item, node);
        }

        let dispatcher = self.control_plane.dispatcher_mut(control);
        let NodeState { free, speed, .. } = dispatcher.nodes[node.index()];
        let Some(state) = self.tasks.get_mut(task) else { return };
        // If the predecessor's order never reached the worker, the task starts with the new one.
        if !state.has_run_since_assignment() {
            state.progress.since = self.timeline.now;
        }
        // A ledger that has lost entries may name another node than the record.
        state.progress = Progress { assignment: Some((control, node)), speed, ..state.progress };
        state.dispatched_at = self.timeline.now;

        let mut item = Item { remaining: state.progress.work, ..item };
        // A ledger that lost the end of a task to a corrupted entry has more on a node than fits.
        if dispatcher.is_late_binding && !free.fits(&dispatcher.resources_to_reserve(&item.demand))
        {
            item.demand = Resources::default();
        }
        state.reserved = dispatcher.reserve(&item, node);
        if dispatcher.tracks(task, self.batch_jobs) {
            dispatcher.track(&item, item.attempt, state.progress);
        }

        if let Some(batch) = self.batch_jobs.get_mut() {
            batch.record_assignment(control, task, node, state.reserved);
        }
    }
}
