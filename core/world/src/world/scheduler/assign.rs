//! The assignment of a task to a node by the dispatcher (the scheduler on a control node): the
//! balancer's choice, the reservation of capacity, the order to the worker, and the release of the
//! reservation.

use crate::ledger::{Command, Outcome};
use crate::world::World;
use crate::world::control::propose::ProposalContext;
use crate::world::network::message::MessageBody;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::placement::policy_request;
use crate::world::scheduler::route::Route;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, ReplicaId, Resources, Seq, TaskId};
use switchyard_policies::balance::{Context, NodeState};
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
        // Extensions are the optional features of a run. A task that has nowhere to go is parked
        // until it has.
        if self.extensions.is_active() {
            if let Some(resilience) = self.extensions.resilience() {
                resilience.exclude_ejected_workers(self.control_plane.dispatcher_mut(control));
            }
            if self.extensions.lacks_replicas(task, &self.tasks) {
                return self.control_plane.dispatcher_mut(control).parked.push_back(task);
            }
        }
        // A route lists the candidates (nodes or service replicas) of a task that not every node
        // may run.
        let mut route = self.route_for(control, &item);
        let dispatcher = self.control_plane.dispatcher_mut(control);
        let has_eligible = match &route {
            Some(route) => route.eligible_nodes().next().is_some(),
            None => dispatcher.mark_eligible(&item.demand),
        };
        if !has_eligible {
            let fits = |node: &NodeState| node.up && node.free.fits(&item.demand);
            let queues_are_full = dispatcher.queue_limit.is_some()
                && route.map_or_else(
                    || dispatcher.nodes.iter().any(fits),
                    |route| route.fits_without_queue_limit,
                );
            if queues_are_full && item.attempt == 0 {
                return self.reject(control, task, RejectReason::QueueFull, cause, sink);
            }
            dispatcher.parked.push_back(task);
            return;
        }
        self.assign(control, &item, route.as_deref_mut(), cause, sink);
        self.routes.recycle(route);
    }

    /// Lets the balancer choose among the eligible nodes, reserves capacity there, and proposes the
    /// assignment to the ledger (the control plane's state machine).
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn assign(
        &mut self,
        control: ReplicaId,
        item: &Item,
        mut route: Option<&mut Route>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        // Avoid the hosts that already have a copy of the task.
        if let Some(clients) = self.extensions.clients() {
            clients.exclude_hosts_of_copies(
                item.task,
                route.as_deref_mut(),
                &mut self.control_plane.nodes[control.index()],
                &mut self.tasks,
            );
        }
        // The balancer keeps separate state for each set of candidates. Set 0 is all nodes.
        let candidate_set = route.as_ref().map_or(0, |route| route.candidate_set);
        let request = policy_request(&self.keys, &self.tasks, &self.setup, item);
        let setup = &self.setup;
        let dispatcher = self.control_plane.dispatcher_mut(control);
        let Dispatcher { balancer, rng, nodes, .. } = dispatcher;
        let mut cx = Context {
            now: self.timeline.now,
            rng: rng.get_mut(candidate_set, item.left.class()),
            distance: &|a, b| setup.region_latency(a, b),
            kilometres: &|a, b| setup.kilometres(a, b),
            // The buffer for the candidates and scores that explain the choice in the trace.
            why: if sink.is_enabled { Some(&mut self.timeline.decisions.candidates) } else { None },
        };
        // During a canary trial, the new balancer places a share of the tasks.
        let canary = self
            .extensions
            .resilience_mut()
            .and_then(|state| state.healing.canary_for(item.task, setup.seed, &mut self.tasks));
        let is_canary = canary.is_some();
        let (balancer, policy_index) =
            canary.unwrap_or((balancer, self.active_policies.policies.balance.index()));
        let balancer = balancer.for_set(candidate_set);
        // Only custom and scripted balancers, which have the highest indices, use the queue item.
        if policy_index >= switchyard_base::policy::CUSTOM_INDEX {
            balancer.set_next_item(item);
        }
        let picked = nodes.pick_with_changes(|nodes, changed| {
            match (&route, changed.filter(|_| !is_canary)) {
                (Some(route), _) => balancer.pick(&mut cx, &request, &route.candidates),
                (None, Some(changed)) => balancer.pick_after(&mut cx, &request, nodes, changed),
                (None, None) => balancer.pick(&mut cx, &request, nodes),
            }
        });
        if is_canary {
            nodes.forget_changes(); // The regular balancer has not seen these changes.
        }
        let Some(picked) = picked else { return };
        let node = route.map_or(picked, |route| {
            self.control_plane.dispatcher_mut(control).assign_through_route(
                item,
                route,
                picked,
                &mut self.tasks,
                &mut self.timeline.decisions,
            )
        });
        let rule = Rule::Balance(policy_index as u8);
        self.propose_assignment(control, item, node, rule, cause, sink);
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
        let reserved =
            self.control_plane.dispatcher_mut(control).reserve(item, node, self.timeline.now);
        let Some(task) = self.tasks.get_mut(item.task) else { return };
        // An item's `remaining` is its predicted remaining work.
        task.backlog_work = item.remaining;
        task.dispatched_at = self.timeline.now;
        task.reserved = reserved;
        // Keep the queue discipline's private state for the task.
        task.queue_mark = item.mark;
        task.unspent_slice = item.unspent;
        let mut context = ProposalContext::caused_by(cause);
        if sink.is_enabled {
            let node_count = self.timeline.decisions.explain_nodes(
                node,
                &item.demand,
                self.control_plane.dispatcher(control),
                &self.extensions,
            );
            context.decision_reason = Some(DecisionReason { rule, among: node_count });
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

    /// Releases the reservation of a task that left `node`. `response` is its response time, or
    /// `None` if it did not finish there.
    #[inline]
    pub(in crate::world) fn release_assignment(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        task: TaskId,
        response: Option<Duration>,
    ) {
        let Some((backlog_work, reserved)) =
            self.tasks.get(task).map(|task| (task.backlog_work, task.reserved))
        else {
            return;
        };
        let dispatcher = self.control_plane.dispatcher_mut(control);
        let state = dispatcher.nodes.load_mut(node);
        state.active -= 1;
        // Saturate, because a deposed leader may have added a different amount.
        state.backlog = state.backlog.saturating_sub(backlog_work);
        if dispatcher.is_late_binding {
            state.free.release(&reserved);
        }
        let mut candidate_set = 0;
        let mut candidate = node;
        if !dispatcher.routed.is_empty() {
            (candidate_set, candidate) = dispatcher.routed.set_and_candidate(task, node);
            dispatcher.routed.release(task);
        }
        dispatcher.balancer.for_set(candidate_set).finished(
            self.timeline.now,
            candidate,
            task,
            response,
        );
        while let Some(index) =
            dispatcher.dispatched.iter().position(|dispatched| dispatched.item.task == task)
        {
            dispatcher.dispatched.remove(index);
            dispatcher.recalled.retain(|recalled| *recalled != task);
        }
        dispatcher.mark_capacity_may_have_grown();
        if let Some(batch) = self.batch_jobs.get_mut() {
            batch.remove_assignment(control, task);
        }
    }

    /// Restores the reservation of a task that a new leader finds assigned to `node`.
    pub(in crate::world) fn restore_assignment(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        node: NodeId,
    ) {
        let Some(item) = self.control_plane.nodes[control.index()].queue_item(
            task,
            &self.tasks,
            self.timeline.now,
        ) else {
            return;
        };
        let host = (node, self.tasks.get(task).and_then(|task| task.container));
        if !self.active_policies.is_late_binding()
            && let Some(route) = self.route_for(control, &item)
            && let Some(index) = route.hosts.iter().position(|other| *other == host)
        {
            self.control_plane.dispatcher_mut(control).routed.record_assignment(
                &item,
                &route,
                NodeId(index as u16),
            );
        }
        let mut previous_attempt = Item { attempt: item.attempt - 1, ..item };
        let dispatcher = self.control_plane.dispatcher_mut(control);
        let free = dispatcher.nodes[node.index()].free;
        // A ledger that lost the end of a task to a corrupted entry has more on a node than fits.
        if dispatcher.is_late_binding && !free.fits(&dispatcher.resources_to_reserve(&item.demand))
        {
            previous_attempt.demand = Resources::default();
        }
        let reserved = dispatcher.reserve(&previous_attempt, node, self.timeline.now);
        if let Some(task) = self.tasks.get_mut(task) {
            task.backlog_work = item.remaining;
            task.dispatched_at = self.timeline.now;
            task.reserved = reserved;
        }
        if let Some(batch) = self.batch_jobs.get_mut() {
            batch.record_assignment(
                control,
                task,
                node,
                reserved,
                self.control_plane.dispatcher(control),
                self.timeline.now,
            );
        }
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
        self.release_assignment(control, node, task, None);
        self.dispatch_returned(control, task, RequeueReason::NodeLost, cause, sink);
    }
}
