//! The dispatcher: reads the ledger and assigns tasks to workers.
//!
//! Under early binding, the dispatcher assigns a task to a node as soon as the task is recorded.
//! Under late binding, it keeps recorded tasks in one central queue and dispatches the next one
//! when a node has capacity for it; a preemptive discipline may recall running tasks to free
//! capacity. Its knowledge of a node comes only from the ledger and from heartbeats.

use crate::ledger::{Command, Outcome};
use crate::world::World;
use crate::world::containers::orchestrate::Orchestrator;
use crate::world::control::propose::ProposalContext;
use crate::world::network::message::MessageBody;
use crate::world::scheduler::nodes::{Eligibility, NodeTable, UNLIMITED_RESOURCES};
use crate::world::scheduler::placement::policy_request;
use crate::world::scheduler::policies::build_queue;
use crate::world::scheduler::route::{BalancerRngs, Balancers, Route, RoutedTasks};
use crate::world::setup::to_thousandths;
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::TimerId;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, Resources, Seq, TaskId};
use switchyard_base::order::sort_by_key;
use switchyard_base::rng::Rng;
use switchyard_policies::balance::{BalancePolicy, Context, NodeState};
use switchyard_policies::detect::Monitor;
use switchyard_policies::place::{PlacePolicy, Placer, TaskGraphInfo};
use switchyard_policies::predict::Predictor;
use switchyard_policies::queue::{
    Cluster, EnqueueReason, Item, Machine, PlacedTask, QueueDiscipline, QueuePolicy,
};
use switchyard_scenario::{Binding, Policies};
use switchyard_trace::trace::{
    AnySink, CandidateId, CandidateVerdict, DecisionCandidate, DecisionReason, EventKind,
    RECORDED_CANDIDATES_MAX, RejectReason, RequeueReason, Rule, Site,
};

pub(in crate::world) struct Dispatcher {
    pub is_late_binding: bool,
    /// Maximum number of tasks in a queue.
    pub queue_limit: Option<u32>,
    pub central_queue: Box<dyn QueueDiscipline>,
    pub balancer: Balancers,
    pub placer: Box<dyn Placer>,
    pub rng: BalancerRngs,
    pub predictor: Box<dyn Predictor>,
    pub nodes: NodeTable,
    /// A lower bound on the capacity of every node.
    pub min_capacity: Resources,
    pub routed: RoutedTasks,
    /// The liveness of each node, indexed by node ID.
    pub liveness: Vec<NodeLiveness>,
    /// Tasks for which no node is currently eligible, under early binding.
    pub parked: VecDeque<TaskId>,
    /// The dispatched tasks. They are tracked only under late binding, for disciplines that inspect
    /// them.
    pub dispatched: Vec<PlacedTask>,
    /// The tasks in `dispatched` that are being recalled.
    pub recalled: Vec<TaskId>,
    /// Whether tasks were recalled for the head of the central queue and the placement policy has
    /// placed no task since.
    pub has_preempted: bool,
    /// Whether a recall is waiting for its task's assignment to be recorded.
    pub recall_awaits_assignment: bool,
    /// Whether there may be a scheduling decision to make.
    pub needs_decision: bool,
    /// Tasks that are blocked on I/O and will return to the central queue, each with the end time
    /// of its I/O.
    pub blocked: Vec<(TaskId, Time)>,
    /// Timer for the central queue's next priority boost.
    pub boost_timer: TimerId,
    /// A demand that fitted on no node in the last search. It is cleared when any node may have
    /// gained capacity.
    pub no_capacity_for: Option<Resources>,
    pub orchestrator: Orchestrator,
}

/// The dispatcher's view of whether a node is alive.
#[derive(Clone)]
pub(in crate::world) struct NodeLiveness {
    pub suspected: bool,
    pub removed: bool,
    pub last_heard: Time,
    /// Timer for the next check of the node's heartbeat deadline.
    pub liveness_timer: TimerId,
    /// The containers that the node had when it was declared dead, each with its attempt number.
    pub lost_containers: Vec<(ContainerId, u32)>,
    /// The state that the failure detector policy has built from the node's heartbeats.
    pub monitor: Option<Box<dyn Monitor>>,
}

impl Clone for Dispatcher {
    fn clone(&self) -> Self {
        Self {
            is_late_binding: self.is_late_binding,
            queue_limit: self.queue_limit,
            central_queue: self.central_queue.boxed_clone(),
            balancer: self.balancer.clone(),
            placer: self.placer.boxed_clone(),
            predictor: self.predictor.boxed_clone(),
            rng: self.rng.clone(),
            nodes: self.nodes.clone(),
            min_capacity: self.min_capacity,
            routed: self.routed.clone(),
            liveness: self.liveness.clone(),
            parked: self.parked.clone(),
            dispatched: self.dispatched.clone(),
            recalled: self.recalled.clone(),
            has_preempted: self.has_preempted,
            recall_awaits_assignment: self.recall_awaits_assignment,
            needs_decision: self.needs_decision,
            blocked: self.blocked.clone(),
            boost_timer: self.boost_timer,
            no_capacity_for: self.no_capacity_for,
            orchestrator: self.orchestrator.clone(),
        }
    }
}

impl Dispatcher {
    /// Creates a dispatcher without nodes. `rng` holds the balancer's random streams.
    pub fn new(
        policies: &Policies,
        graph_info: Option<TaskGraphInfo>,
        rng: BalancerRngs,
        queue_rng: Rng,
    ) -> Self {
        Self {
            placer: new_placer(&policies.place, graph_info),
            is_late_binding: policies.binding == Binding::Late,
            queue_limit: policies.queue_limit,
            central_queue: build_queue(&policies.queue, queue_rng),
            balancer: Balancers::new(&policies.balance),
            predictor: policies.predict.build(),
            rng,
            nodes: NodeTable::default(),
            min_capacity: UNLIMITED_RESOURCES,
            routed: RoutedTasks::default(),
            liveness: Vec::new(),
            parked: VecDeque::new(),
            dispatched: Vec::new(),
            recalled: Vec::new(),
            has_preempted: false,
            recall_awaits_assignment: false,
            needs_decision: false,
            blocked: Vec::new(),
            boost_timer: TimerId::NONE,
            no_capacity_for: None,
            orchestrator: Orchestrator::default(),
        }
    }

    pub fn set_balancer(&mut self, policy: &BalancePolicy) {
        self.balancer = Balancers::new(policy);
    }

    pub fn set_placer(&mut self, policy: &PlacePolicy, graph_info: Option<TaskGraphInfo>) {
        self.placer = new_placer(policy, graph_info);
        self.needs_decision = true;
    }

    /// Switches the queue discipline. Waiting tasks move to the new queue in the order in which
    /// they were enqueued.
    pub fn set_queue(&mut self, policy: &QueuePolicy, queue_rng: Rng, now: Time) {
        if self.is_late_binding {
            move_queue(&mut self.central_queue, build_queue(policy, queue_rng), now);
            self.mark_capacity_may_have_grown();
        }
    }

    /// Returns the tasks that wait at the control plane because no node is eligible for them.
    pub fn parked(&self) -> impl Iterator<Item = TaskId> {
        self.parked.iter().copied()
    }

    /// Returns the resources to reserve for `demand`. CPU is excluded under processor sharing.
    pub fn resources_to_reserve(&self, demand: &Resources) -> Resources {
        self.eligibility(demand).required
    }

    /// Returns the conditions that a node must meet to take a task with `demand`.
    #[inline]
    pub fn eligibility(&self, demand: &Resources) -> Eligibility {
        let shares_cpu = self.is_late_binding && self.central_queue.shares();
        let need = if shares_cpu { demand.without_cpu() } else { *demand };
        Eligibility {
            required: need,
            queue_limit: self.queue_limit.filter(|_| !self.is_late_binding),
            shares_cpu,
        }
    }

    /// Marks the nodes that are eligible for a task with `demand`. Returns whether there is any.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn mark_eligible(&mut self, demand: &Resources) -> bool {
        let rule = self.eligibility(demand);
        if self.no_capacity_for.is_some_and(|unmet_demand| rule.required.fits(&unmet_demand)) {
            return false;
        }
        let has_eligible = self.nodes.mark_eligible(rule);
        self.no_capacity_for = (!has_eligible).then_some(rule.required);
        has_eligible
    }

    /// Returns whether the central queue's discipline inspects the dispatched tasks.
    #[inline]
    pub fn tracks_dispatched(&self) -> bool {
        self.central_queue.preemptive() || self.central_queue.watches()
    }

    /// Passes the nodes and the dispatched tasks to the central queue, if its discipline uses them.
    #[inline]
    pub fn pass_cluster_to_queue(&mut self, now: Time) {
        if !self.central_queue.watches() {
            return;
        }
        let machine = |state: &NodeState| Machine {
            node: state.id,
            up: state.up,
            capacity: state.capacity,
            free: state.free,
            speed: state.speed,
        };
        let machines: Vec<_> = self.nodes.iter().map(machine).collect();
        self.central_queue.watch(now, &Cluster { machines: &machines, held: &self.dispatched });
    }

    /// Restricts the eligible nodes to the one that the central queue has chosen for its first
    /// task, if any.
    #[inline]
    fn restrict_to_queue_choice(&mut self) {
        if let Some(chosen) = self.central_queue.place() {
            self.nodes.iter_mut().for_each(|node| node.eligible &= node.id == chosen);
        }
    }

    /// Records that a node may have gained capacity, so that waiting work is considered again.
    #[inline]
    pub fn mark_capacity_may_have_grown(&mut self) {
        self.needs_decision = true;
        self.no_capacity_for = None;
        self.orchestrator.is_due |= !self.orchestrator.unplaced.is_empty();
    }

    /// Adds a task to the load of `node`. Returns the resources reserved for it.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn reserve(&mut self, item: &Item, node: NodeId, now: Time) -> Resources {
        let need = self.resources_to_reserve(&item.demand);
        let state = self.nodes.load_mut(node);
        state.active += 1;
        state.backlog += item.remaining;
        if self.is_late_binding {
            state.free.reserve(&need);
            if self.tracks_dispatched() {
                let item = Item { attempt: item.attempt + 1, ..*item };
                self.dispatched.push(PlacedTask { item, node, since: now });
            }
        }
        need
    }
}

impl World {
    /// Handles a task whose submission was just recorded.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn dispatch_submitted(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if self.resilience.is_some() && self.reject_if_dropped(control, task, sink) {
            return;
        }
        if !self.dependencies.is_empty() && self.hold_for_dependencies(control, task, cause, sink) {
            return;
        }
        self.dispatch_ready(control, task, cause, sink);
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
        let dispatcher = &self.control_nodes[control.index()].dispatcher;
        if !dispatcher.is_late_binding {
            return self.bind_early(control, task, cause, sink);
        }
        if self.is_batch_task(task) {
            return self.queue_batch_task(control, task, cause, sink);
        }
        if dispatcher
            .queue_limit
            .is_some_and(|limit| limit > 0 && dispatcher.central_queue.len() >= limit as usize)
        {
            return self.reject(control, task, RejectReason::QueueFull, cause, sink);
        }
        self.enqueue_central(control, task, EnqueueReason::Arrived, cause, sink);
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
        if self.resilience.is_some() && self.reject_if_dropped(control, task, sink) {
            return;
        }
        // A new leader inherits the task's state from its predecessor, except for a rejection that
        // was not recorded yet.
        if !self.dependencies.is_empty()
            && (self.reject_if_dependency_rejected(control, task, cause, sink)
                || self.unmet_dependencies(control, task) > 0)
        {
            return;
        }
        if !self.active_policies.is_late_binding() {
            return self.bind_early(control, task, cause, sink);
        }
        if self.is_batch_task(task) {
            return self.queue_batch_task(control, task, cause, sink);
        }
        let in_io = self.tasks.get(task).is_some_and(|task| task.io_until > self.now);
        if in_io || reason == RequeueReason::Blocked {
            return self.await_io(control, task);
        }
        let enqueue_reason = match reason {
            RequeueReason::Preempted => EnqueueReason::Preempted,
            RequeueReason::SliceOver => EnqueueReason::Expired,
            _ => EnqueueReason::Arrived,
        };
        self.enqueue_central(control, task, enqueue_reason, cause, sink);
    }

    #[inline]
    pub(in crate::world) fn enqueue_central(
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
            task.queue_mark = 0;
            task.unspent_slice = Duration::ZERO;
        }
        self.predict(control, task);
        let Some(mut item) = self.queue_item(control, task) else { return };
        self.pass_burst_to_discipline(&mut item);
        let dispatcher = &mut self.control_nodes[control.index()].dispatcher;
        dispatcher.central_queue.enqueue(self.now, item, reason);
        dispatcher.needs_decision = true;
        self.schedule_central_boost(control);
        let dispatcher = &self.control_nodes[control.index()].dispatcher;
        if sink.is_enabled {
            let length = dispatcher.central_queue.len() as u32;
            self.emit_frequent(
                sink,
                Site::Control(control),
                cause,
                EventKind::TaskQueued { task, length },
            );
        }
    }

    /// Predicts the work of `task` the first time that it is dispatched.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn predict(&mut self, control: ReplicaId, task: TaskId) {
        let Some(task) = self.tasks.get_mut(task).filter(|task| !task.is_predicted) else { return };
        task.is_predicted = true;
        task.predicted_work = self.control_nodes[control.index()]
            .dispatcher
            .predictor
            .predict(&task.attributes.features(task.class));
    }

    /// Trains the predictor with the actual work of a finished task.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn train_predictor(&mut self, control: ReplicaId, task: TaskId) {
        let Some(task) = self.tasks.get(task) else { return };
        self.control_nodes[control.index()]
            .dispatcher
            .predictor
            .learn(&task.attributes.features(task.class), task.work);
    }

    /// Builds the queue `Item` of a task from its attributes and its ledger record.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn queue_item(&self, control: ReplicaId, id: TaskId) -> Option<Item> {
        let task = self.tasks.get(id)?;
        let record = self.control_nodes[control.index()].ledger.get(id)?;
        let mark = task.queue_mark;
        let unspent = task.unspent_slice;
        Some(Item {
            queued: self.now,
            mark,
            unspent,
            ..task.to_queue_item(id, record.remaining, record.attempt)
        })
    }

    /// Early binding: chooses a node for a task now.
    fn bind_early(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.predict(control, task);
        let Some(item) = self.queue_item(control, task) else { return };
        if self.resilience.is_some() {
            self.exclude_ejected_workers(control);
            if self.lacks_replicas(task) {
                return self.control_nodes[control.index()].dispatcher.parked.push_back(task);
            }
        }
        let mut route = self.route_for(control, &item);
        let dispatcher = &mut self.control_nodes[control.index()].dispatcher;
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
        self.recycle_route(route);
    }

    /// Lets the balancer choose among the eligible nodes, reserves capacity there, and proposes the
    /// assignment to the ledger.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn assign(
        &mut self,
        control: ReplicaId,
        item: &Item,
        mut route: Option<&mut Route>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if self.resilience.is_some() {
            self.exclude_hosts_of_copies(control, item.task, route.as_deref_mut());
        }
        let candidate_set = route.as_ref().map_or(0, |route| route.candidate_set);
        let request = policy_request(&self.keys, &self.tasks, &self.setup, item);
        let setup = &self.setup;
        let dispatcher = &mut self.control_nodes[control.index()].dispatcher;
        let Dispatcher { balancer, rng, nodes, .. } = dispatcher;
        let mut cx = Context {
            now: self.now,
            rng: rng.get_mut(candidate_set, item.left.class()),
            distance: &|a, b| setup.region_latency(a, b),
            kilometres: &|a, b| setup.kilometres(a, b),
            why: if sink.is_enabled { Some(&mut self.candidates) } else { None },
        };
        // During a canary trial, the new balancer places a share of the tasks.
        let canary =
            self.resilience.as_mut().and_then(|state| state.canary_for(item.task, setup.seed));
        let is_canary = canary.is_some();
        let (balancer, policy_index) =
            canary.unwrap_or((balancer, self.active_policies.policies.balance.index()));
        let balancer = balancer.for_set(candidate_set);
        // Only custom and scripted balancers, which have the highest indices, use the record.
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
        let node =
            route.map_or(picked, |route| self.assign_through_route(control, item, route, picked));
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
        let reserved = self.control_nodes[control.index()].dispatcher.reserve(item, node, self.now);
        let Some(task) = self.tasks.get_mut(item.task) else { return };
        task.backlog_work = item.remaining;
        task.dispatched_at = self.now;
        task.reserved = reserved;
        task.queue_mark = item.mark;
        task.unspent_slice = item.unspent;
        let mut context = ProposalContext::caused_by(cause);
        if sink.is_enabled {
            let node_count = self.explain_nodes(control, node, &item.demand);
            context.decision_reason = Some(DecisionReason { rule, among: node_count });
        }
        let command = Command::Assign { task: item.task, node };
        if self.replicated_plane.is_some() {
            return self.queue_proposal(control, command, context);
        }
        // An unreplicated proposal is recorded at once. Applying it here avoids looking up `item`
        // again.
        let outcome = self.control_nodes[control.index()].ledger.apply(&command);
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
        let Some(item) = self.queue_item(control, task) else { return };
        debug_assert_eq!(item.attempt, attempt, "the ledger counts attempts");
        let dispatcher = &mut self.control_nodes[control.index()].dispatcher;
        dispatcher.needs_decision |= std::mem::take(&mut dispatcher.recall_awaits_assignment);
        let item = if self.batch.is_some() { self.resume_from_checkpoint(item) } else { item };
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
        let term = self.serving_term(control);
        self.send(
            Site::Control(control),
            Site::Worker(node),
            MessageBody::Order { term, item },
            cause,
            sink,
        );
    }

    /// Completes the balancer's list of candidates for the trace: the chosen node comes first, then
    /// the bound of a search, and the nodes that were ruled out are appended. Returns the number of
    /// nodes present.
    fn explain_nodes(&mut self, control: ReplicaId, chosen: NodeId, demand: &Resources) -> u32 {
        let has_bound =
            self.candidates.first().is_some_and(|first| first.who == CandidateId::Bound);
        let bound = has_bound.then(|| self.candidates.remove(0));
        let is_chosen = |candidate: &DecisionCandidate| candidate.who == CandidateId::Node(chosen);
        match self.candidates.iter().position(is_chosen) {
            Some(index) => self.candidates.swap(0, index),
            None => self.candidates.insert(0, DecisionCandidate::node(chosen, 0)),
        }
        self.candidates[0].verdict = CandidateVerdict::Chosen;
        if let Some(bound) = bound {
            self.candidates.insert(1, bound);
        }
        self.candidates.truncate(RECORDED_CANDIDATES_MAX);
        let [present, ruled_out] =
            self.control_nodes[control.index()].dispatcher.nodes.eligibility_counts();
        if ruled_out > 0 {
            self.explain_ruled_out(control, ruled_out, demand);
        }
        present as u32
    }

    /// Adds at most `ruled_out` ineligible nodes to the list of candidates, each with the reason.
    fn explain_ruled_out(&mut self, control: ReplicaId, ruled_out: usize, demand: &Resources) {
        let dispatcher = &self.control_nodes[control.index()].dispatcher;
        let nodes = dispatcher
            .nodes
            .iter()
            .zip(&dispatcher.liveness)
            .filter(|(node, _)| !node.eligible && !node.removed);
        for (node, member) in
            nodes.take(ruled_out.min(RECORDED_CANDIDATES_MAX - self.candidates.len()))
        {
            let verdict = if member.suspected {
                CandidateVerdict::Down
            } else if !node.capacity.fits(demand) {
                CandidateVerdict::TooSmall
            } else if self.resilience.is_some()
                && (!node.up || dispatcher.queue_limit.is_none() && node.free.fits(demand))
            {
                CandidateVerdict::Excluded
            } else {
                CandidateVerdict::NoRoom
            };
            self.candidates.push(DecisionCandidate {
                verdict,
                ..DecisionCandidate::node(node.id, i64::from(node.active))
            });
        }
    }

    /// Returns the time since `task` was dispatched, as far as the dispatcher knows.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn response_time(&self, task: TaskId) -> Option<Duration> {
        self.tasks.get(task).map(|task| self.now.since(task.dispatched_at))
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
        let dispatcher = &mut self.control_nodes[control.index()].dispatcher;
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
        dispatcher.balancer.for_set(candidate_set).finished(self.now, candidate, task, response);
        while let Some(index) =
            dispatcher.dispatched.iter().position(|dispatched| dispatched.item.task == task)
        {
            dispatcher.dispatched.remove(index);
            dispatcher.recalled.retain(|recalled| *recalled != task);
        }
        dispatcher.mark_capacity_may_have_grown();
        if self.batch.is_some() {
            self.remove_batch_assignment(control, task);
        }
    }

    /// Runs the container orchestrator if it is due. Then dispatches as many tasks as possible
    /// under late binding, or retries the parked tasks under early binding.
    pub(in crate::world) fn dispatch(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let control_index = control.index();
        if self.resilience.is_some() {
            self.exclude_ejected_workers(control);
        }
        if self.control_nodes[control_index].dispatcher.orchestrator.is_due {
            self.orchestrate(control, sink);
        }
        for _ in 0..self.control_nodes[control_index].dispatcher.parked.len() {
            if let Some(task) = self.control_nodes[control_index].dispatcher.parked.pop_front() {
                self.bind_early(control, task, None, sink);
            }
        }
        if !self.active_policies.is_late_binding() {
            return;
        }
        if self.control_nodes[control_index].dispatcher.placer.defers() {
            self.balance_all(control, sink)
        } else {
            self.place_all(control, sink)
        }
        if self.control_nodes[control_index].dispatcher.queue_limit == Some(0) {
            self.reject_waiting(control, sink);
        }
    }

    /// Rejects the new tasks that found no node, unless a preemption is in progress. This
    /// implements a central queue with a limit of 0.
    #[cold]
    fn reject_waiting(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let dispatcher = &mut self.control_nodes[control.index()].dispatcher;
        let mut new_tasks = Vec::new();
        if dispatcher.recalled.is_empty() && !dispatcher.recall_awaits_assignment {
            dispatcher
                .central_queue
                .for_each(&mut |item| new_tasks.extend((item.attempt == 0).then_some(item.task)));
        }
        new_tasks.retain(|task| dispatcher.central_queue.remove(*task).is_some());
        dispatcher.needs_decision |= !new_tasks.is_empty();
        for task in new_tasks {
            self.reject(control, task, RejectReason::QueueFull, None, sink);
        }
    }

    /// Dispatches the head of the central queue to the node that the balancer chooses, for as long
    /// as the head fits on a node.
    #[inline]
    fn balance_all(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let control_index = control.index();
        let now = self.now;
        loop {
            let dispatcher = &mut self.control_nodes[control_index].dispatcher;
            dispatcher.pass_cluster_to_queue(now);
            let Some(head) = dispatcher.central_queue.peek(now) else {
                return self.reclaim_for_tenants(control, sink);
            };
            let demand = head.demand;
            if !dispatcher.mark_eligible(&demand) {
                return self.preempt_for_head(control, sink);
            }
            dispatcher.restrict_to_queue_choice();
            let Some(item) = dispatcher.central_queue.dequeue(now) else { return };
            self.assign(control, &item, None, None, sink);
        }
    }

    /// Restores the reservation of a task that a new leader finds assigned to `node`.
    pub(in crate::world) fn restore_assignment(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        node: NodeId,
    ) {
        let Some(item) = self.queue_item(control, task) else { return };
        let host = (node, self.tasks.get(task).and_then(|task| task.container));
        if !self.active_policies.is_late_binding()
            && let Some(route) = self.route_for(control, &item)
            && let Some(index) = route.hosts.iter().position(|other| *other == host)
        {
            self.control_nodes[control.index()].dispatcher.routed.record_assignment(
                &item,
                &route,
                NodeId(index as u16),
            );
        }
        let mut previous_attempt = Item { attempt: item.attempt - 1, ..item };
        let dispatcher = &mut self.control_nodes[control.index()].dispatcher;
        let free = dispatcher.nodes[node.index()].free;
        // A ledger that lost the end of a task to a corrupted entry has more on a node than fits.
        if dispatcher.is_late_binding && !free.fits(&dispatcher.resources_to_reserve(&item.demand))
        {
            previous_attempt.demand = Resources::default();
        }
        let reserved = dispatcher.reserve(&previous_attempt, node, self.now);
        if let Some(task) = self.tasks.get_mut(task) {
            task.backlog_work = item.remaining;
            task.dispatched_at = self.now;
            task.reserved = reserved;
        }
        if self.batch.is_some() {
            self.record_batch_assignment(control, task, node, reserved);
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

/// Builds a placement policy and passes it the task dependency graph, if there is one.
fn new_placer(policy: &PlacePolicy, graph_info: Option<TaskGraphInfo>) -> Box<dyn Placer> {
    let mut placer = policy.build();
    if let Some(graph_info) = graph_info {
        placer.prepare(&graph_info);
    }
    placer
}

/// Returns a node's resources in thousandths, the simulation's units.
pub(in crate::world) fn node_capacity(spec: &switchyard_scenario::NodeSpec) -> Resources {
    Resources {
        cpu: to_thousandths(spec.cpu),
        memory: to_thousandths(spec.memory),
        disk: to_thousandths(spec.disk),
    }
}

/// Replaces the queue `from` with `to`, moving all waiting tasks in the order in which they were
/// enqueued.
pub(in crate::world) fn move_queue(
    from: &mut Box<dyn QueueDiscipline>,
    to: Box<dyn QueueDiscipline>,
    now: Time,
) {
    let mut items: Vec<Item> = Vec::with_capacity(from.len());
    from.for_each(&mut |item| items.push(*item));
    sort_by_key(&mut items, |item| (item.queued.0, item.task.0));
    *from = to;
    for item in items {
        from.enqueue(now, Item { mark: 0, ..item }, EnqueueReason::Arrived);
    }
}
