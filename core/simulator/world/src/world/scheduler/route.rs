//! Routing: the choice of a replica for an outermost request, for a call, or for any other task
//! that not every node may run.
//!
//! The candidates are those of the task's tier that hold its shard and are large enough. The task
//! counts as load on the chosen replica until it is released.

use crate::world::World;
use crate::world::batch::OptionalBatch;
use crate::world::clients::keys::{KeyTable, TaskKey};
use crate::world::clients::source::Tasks;
use crate::world::control::plane::ControlPlane;
use crate::world::extensions::Extensions;
use crate::world::scheduler::candidates::{CandidateList, ListInputs, Settled};
use crate::world::scheduler::loads::Choice;
use crate::world::scheduler::nodes::Eligibility;
use crate::world::scheduler::pick::Pick;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::scheduler::tiers::Routes;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use switchyard_base::clock::Duration;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, Resources, Seq, TaskId};
use switchyard_policies::balance::may_read_backlog;
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{AnySink, DecisionReason, Rule};

/// The location of a task: a node and, for a request to a service, a container on it.
pub(in crate::world) type Host = (NodeId, Option<ContainerId>);

/// The control node in whose name calls are routed. Under replication, every node's name leads to
/// the data plane.
pub(super) const CALLERS: ReplicaId = ReplicaId(0);

/// The candidates for one task. The eligible ones are marked in the group's table.
#[derive(Clone, Copy, Default)]
pub(super) struct Route {
    pub group: usize,
    /// The number of the candidate set, which selects the balancer's state.
    pub set: usize,
    /// Whether the candidates are anything other than all nodes.
    pub is_restricted: bool,
    pub has_eligible: bool,
    /// Whether the list has one candidate, and only its load has changed since the last choice.
    pub is_sole: bool,
    /// Whether no candidate is eligible only because of the queue limit.
    pub are_queues_full: bool,
    /// The only eligible candidate, if that is a cordoned node which still holds the task's shard.
    pub cordoned_holder: Option<NodeId>,
    /// The resources that the task reserves on its replica.
    reserved: Resources,
}

/// The parts that find a task's candidates, pick one, and account for the load on it.
pub(in crate::world) struct Routing<'a> {
    pub control_plane: &'a mut ControlPlane,
    pub routes: &'a mut Routes,
    pub tasks: &'a mut Tasks,
    pub batch_jobs: &'a mut OptionalBatch,
    pub extensions: &'a mut Extensions,
    pub timeline: &'a mut Timeline,
    pub workers: &'a Workers,
    pub keys: &'a KeyTable,
    pub active_policies: &'a ActivePolicies,
    pub setup: &'a Setup,
}

impl Routing<'_> {
    /// Returns a copy for a rare call. The original then need not be in memory on the common path.
    #[inline(always)]
    pub(super) fn reborrow(&mut self) -> Routing<'_> {
        Routing {
            control_plane: self.control_plane,
            routes: self.routes,
            tasks: self.tasks,
            batch_jobs: self.batch_jobs,
            extensions: self.extensions,
            timeline: self.timeline,
            ..*self
        }
    }
}

impl World {
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn routing(&mut self) -> Routing<'_> {
        Routing {
            control_plane: &mut self.control_plane,
            routes: &mut self.routes,
            tasks: &mut self.tasks,
            batch_jobs: &mut self.batch_jobs,
            extensions: &mut self.extensions,
            timeline: &mut self.timeline,
            workers: &self.workers,
            keys: &self.keys,
            active_policies: &self.active_policies,
            setup: &self.setup,
        }
    }

    /// Sends the call `task`, of which `remaining` is left to do, to a replica or to the shared
    /// queue of its tier, or refuses it.
    pub(in crate::world) fn route_call(
        &mut self,
        task: TaskId,
        remaining: Duration,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(call) = self.tasks.get_mut(task) else { return };
        self.control_plane.routing(CALLERS).predict_work(call);
        let item = Item { queued: self.timeline.now, ..call.to_queue_item(task, remaining, 0) };
        let group = self.routes.group_of(call, &self.setup);
        if let Some(queue) = self.routes.groups[group].queue {
            return self.enqueue_shared(queue, None, item, cause, sink);
        }
        let route = self.routing().find_route(CALLERS, group, &item);
        if !route.has_eligible {
            let failure = if route.are_queues_full {
                Failure::Shed
            } else {
                self.routing().connect_failure(task).unwrap_or(Failure::Unreachable)
            };
            return (self.parts.expect_resilience().refuse_call)(self, task, failure, cause, sink);
        }
        if let Some(pick) = self.routing().pick_on_route(CALLERS, &item, &route, sink) {
            self.follow_route(None, &item, &route, &pick, cause, sink);
        }
    }

    /// Adds a task to the load of the picked replica and sends it there: through the ledger of
    /// `leader`, or directly for a call, which has none.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn follow_route(
        &mut self,
        leader: Option<ReplicaId>,
        item: &Item,
        route: &Route,
        pick: &Pick,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let control = leader.unwrap_or(CALLERS);
        let ((node, container), among) =
            self.routing().record_pick(control, item, route, pick, sink);
        let Some(task) = self.tasks.get_mut(item.task) else { return };
        task.container = container;

        if leader.is_some() {
            let dispatcher = self.control_plane.dispatcher_mut(control);
            if node.index() >= dispatcher.nodes.len() {
                // The data plane has learned of the node before this leader.
                self.timeline.decisions.candidates.clear();
                return dispatcher.parked.push_back(item.task);
            }
            return self.propose_explained(
                control,
                item,
                node,
                (pick.rule, Some(among)),
                cause,
                sink,
            );
        }

        task.dispatched_at = self.timeline.now;
        task.assigned_at = self.timeline.now;
        task.queue_mark = item.mark;
        if task.attributes.key != TaskKey::Unique {
            self.keys.count_key_remapping(
                item.task,
                node,
                &self.tasks,
                &self.extensions,
                &mut self.stats,
                &self.setup,
            );
        }
        (self.parts.expect_resilience().send_call)(
            self,
            item,
            node,
            DecisionReason { rule: pick.rule, among },
            cause,
            sink,
        );
    }
}

impl ControlPlane {
    /// Takes `task` off the load of its replica on `node`, if it still counts there. `response` is
    /// its response time, or `None` if it did not finish its work.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn release_load(
        &mut self,
        task: TaskId,
        node: NodeId,
        response: Option<Duration>,
        routes: &mut Routes,
        tasks: &Tasks,
        timeline: &mut Timeline,
    ) {
        if self.remove_load(CALLERS, task, Some(node), response, routes, timeline) {
            self.retry_parked();
            let dispatcher = self.routing_mut(CALLERS);
            if dispatcher.makes_predictions
                && response.is_some()
                && tasks.get(task).is_some_and(|task| task.is_call)
            {
                dispatcher.train_predictor(task, tasks);
            }
        }
    }

    /// Brings the candidates of `group` up to date, and returns their list if the run has lists.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn update_candidates(
        &mut self,
        control: ReplicaId,
        group: usize,
        routes: &Routes,
        workers: &Workers,
        extensions: &Extensions,
        setup: &Setup,
    ) -> Option<&mut CandidateList> {
        let dispatcher = self.routing_mut(control);
        extensions.exclude_barred_workers(dispatcher);
        let tiers = &routes.groups[group];
        let endpoints = tiers.service.and_then(|service| extensions.service_endpoints(service));
        let versions = [
            dispatcher.node_changes.version(),
            endpoints.map_or(0, |endpoints| endpoints.changes.version()),
        ];
        if dispatcher
            .router
            .lists
            .get(group)
            .map_or(routes.has_lists, |list| list.versions != versions)
        {
            let settings = tiers.configured_tier.map(|tier| &setup.tiers[tier]);
            let inputs = ListInputs { group: tiers, settings, endpoints, workers };
            dispatcher.update_list(group, &inputs, versions);
        }
        dispatcher.router.lists.get_mut(group)
    }

    /// Completes `route` for a task that only suits the candidates that are large enough for
    /// `demand` and, if it reads a shard, are on one of the `holders`.
    #[inline(never)]
    fn narrow_route(
        &mut self,
        control: ReplicaId,
        mut route: Route,
        rule: Eligibility,
        demand: &Resources,
        holders: Option<&[NodeId]>,
        routes: &mut Routes,
    ) -> Route {
        let dispatcher = self.routing_mut(control);
        let (table, candidates) = match dispatcher.router.lists.get_mut(route.group) {
            Some(list) => (&mut list.table, &list.candidates[..]),
            None => (&mut dispatcher.nodes, &[][..]),
        };

        let mut suitable = Vec::new();
        let mut is_narrowed = false;
        let tiers = &routes.groups[route.group];
        let mut has_capacity = false;
        let mut cordoned_holders = Vec::new();
        for state in table.iter_mut() {
            let (node, _) = candidates
                .get(state.id.index())
                .map_or((state.id, None), |candidate| candidate.host);
            let is_suitable = state.capacity.fits(demand)
                && holders.is_none_or(|holders| holders.contains(&node));
            if is_suitable && !state.removed {
                suitable.push(node);
            }
            is_narrowed |= !is_suitable && !state.removed;

            let is_cordoned_holder = is_suitable
                && !state.up
                && !state.removed
                && holders.is_some()
                && tiers.service.is_none()
                && dispatcher.liveness[node.index()].is_serving()
                && !tiers.ejected.contains(&(node, None));
            if is_cordoned_holder && rule.has_room(state) {
                cordoned_holders.push((state.active, state.id));
            }

            let is_serving = is_suitable && state.up || is_cordoned_holder;
            has_capacity |= is_serving && rule.without_limit().has_room(state);
            state.eligible = is_suitable && rule.admits(state);
            route.has_eligible |= state.eligible;
        }

        // A drained node serves a shard until it has handed it over, unless another holder can.
        if !route.has_eligible
            && let Some((_, id)) = cordoned_holders.into_iter().min()
        {
            table[id.index()].eligible = true;
            route.cordoned_holder = Some(id);
            route.has_eligible = true;
        }

        route.are_queues_full = has_capacity && !route.has_eligible;
        let set = if is_narrowed && !suitable.is_empty() {
            routes.narrowed_set(route.group, suitable)
        } else {
            None
        };
        route.is_restricted |= set.is_some();
        route.set = set.unwrap_or_else(|| routes.whole_set(route.group));
        route
    }

    /// Takes `task` off the load of its replica and notifies the balancer. Returns `false` if the
    /// task loads no replica, or none on the given `node`.
    #[inline(never)]
    pub(super) fn release_route(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        node: Option<NodeId>,
        response: Option<Duration>,
        routes: &mut Routes,
        timeline: &mut Timeline,
    ) -> bool {
        self.remove_load(control, task, node, response, routes, timeline)
    }

    /// Does the work of [`Self::release_route`]. It is inlined only on the path of calls.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn remove_load(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        node: Option<NodeId>,
        response: Option<Duration>,
        routes: &mut Routes,
        timeline: &mut Timeline,
    ) -> bool {
        let dispatcher = self.routing_mut(control);
        let Some(assignment) = dispatcher.router.assignments.remove(task, node) else {
            return false;
        };
        let load = dispatcher.router.subtract_load(&assignment);
        if !routes.queues.is_empty() {
            for queue in load.listings.iter().filter_map(|(group, _)| routes.groups[*group].queue) {
                routes.queues.wake(queue, timeline);
            }
        }
        if let Some(Choice { set, candidate }) = assignment.choice {
            let now = timeline.now;
            match dispatcher.router.tier_balancers.get_mut(set) {
                Some(Some(balancer)) => balancer.finished(now, candidate, task, response),
                _ => dispatcher.balancer.for_set(set).finished(now, candidate, task, response),
            }
        }
        true
    }

    /// Returns the number of tasks that load `node` according to routing, or `None` if the
    /// dispatcher's table of nodes counts them all.
    pub fn routed_load(&self, node: NodeId, setup: &Setup) -> Option<u32> {
        setup.has_calls.then(|| self.routing(CALLERS).router.loads.active_on(node))
    }

    /// Returns whether the dispatcher of `control` or any caller has tasks on `node`.
    pub fn has_assigned_tasks(&self, control: ReplicaId, node: NodeId, setup: &Setup) -> bool {
        self.dispatcher(control).has_assigned_tasks(node)
            || self.routed_load(node, setup).is_some_and(|load| load > 0)
    }
}

impl Routes {
    /// Returns whether `item` needs more than a choice among all nodes.
    #[inline]
    pub(super) fn needs_route(
        &self,
        control: ReplicaId,
        item: &Item,
        control_plane: &ControlPlane,
        extensions: &Extensions,
    ) -> bool {
        !control_plane.dispatcher(control).min_capacity.fits(&item.demand)
            || extensions.is_active() && (self.has_lists || extensions.shards().is_some())
    }
}

impl Routing<'_> {
    /// Marks the candidates of `group` that are eligible for `item`.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn find_route(&mut self, control: ReplicaId, group: usize, item: &Item) -> Route {
        if let Some(list) = self.control_plane.update_candidates(
            control,
            group,
            self.routes,
            self.workers,
            self.extensions,
            self.setup,
        ) && let Some(settled) = &list.settled
            && settled.demand == item.demand
            && list.table.keep_eligibility()
        {
            let is_restricted = settled.is_restricted;
            let is_sole = list.table.len() == 1;
            return Route {
                group,
                set: self.routes.whole_set(group),
                is_restricted,
                has_eligible: true,
                is_sole,
                ..Route::default()
            };
        }
        self.check_candidates(control, group, item)
    }

    #[inline(never)]
    fn check_candidates(&mut self, control: ReplicaId, group: usize, item: &Item) -> Route {
        let rule =
            self.routes.eligibility_in(group, &item.demand, self.active_policies, self.setup);
        let tiers = &self.routes.groups[group];
        let mut route = Route {
            group,
            is_restricted: tiers.service.is_some() || tiers.nodes.is_some(),
            reserved: if tiers.queue.is_some() { rule.reserved() } else { Resources::default() },
            ..Route::default()
        };
        let has_local_limit = rule.queue_limit.is_some() && tiers.queue.is_none();
        // Under late binding, one balancer serves tasks of all sizes.
        let ignores_size = tiers.queue.is_some();

        let holders = self.extensions.shards().and_then(|_| {
            let ledger = self.control_plane.routing_ledger(control);
            self.extensions.readable_replicas(item.task, ledger, self.tasks, self.keys)
        });
        let dispatcher = self.control_plane.routing_mut(control);
        let mut min_capacity = Some(dispatcher.min_capacity);
        if let Some(list) = dispatcher.router.lists.get_mut(group) {
            list.settled = None;
            min_capacity = list.min_capacity;
        }

        if holders.is_some()
            || !ignores_size && min_capacity.is_some_and(|bound| !bound.fits(&item.demand))
        {
            return self.control_plane.narrow_route(
                control,
                route,
                rule,
                &item.demand,
                holders.as_deref(),
                self.routes,
            );
        }

        let table = dispatcher.table_mut(group);
        route.has_eligible = table.mark_eligible(rule);
        route.are_queues_full = !route.has_eligible
            && has_local_limit
            && table.iter().any(|state| rule.without_limit().admits(state));

        let varies = has_local_limit || tiers.queue.is_some() || self.extensions.shards().is_some();
        if route.has_eligible
            && !varies
            && let Some(list) = dispatcher.router.lists.get_mut(group)
        {
            list.settled = Some(Settled {
                demand: item.demand,
                is_restricted: route.is_restricted,
                counts: list.table.eligibility_counts(),
            });
        }

        route.set = self.routes.whole_set(group);
        route
    }

    /// Explains `pick` and adds its load. Returns its host and the number of candidates.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn record_pick(
        &mut self,
        control: ReplicaId,
        item: &Item,
        route: &Route,
        pick: &Pick,
        sink: &AnySink<'_>,
    ) -> (Host, u32) {
        let is_within_tier = self.routes.has_direct_routes(self.setup);
        let dispatcher = self.control_plane.routing_mut(control);
        let list = dispatcher.router.lists.get(route.group);
        let ((node, container), slot) = list.map_or(((pick.id, None), None), |list| {
            let candidate = &list.candidates[pick.id.index()];
            (candidate.host, candidate.slot)
        });

        let decisions = &mut self.timeline.decisions;
        let among = match list {
            _ if !sink.is_enabled => 0,
            Some(list) if is_within_tier => {
                list.explain_within_tier(decisions, pick.id, &item.demand, dispatcher)
            }
            Some(list) => list.explain_among_all(
                decisions,
                pick.id,
                &item.demand,
                dispatcher,
                self.extensions,
            ),
            None => decisions.explain_nodes(node, &item.demand, dispatcher, self.extensions),
        };

        let router = &mut dispatcher.router;
        // A run with calls has clients, so a balancer on the fast path learns from outcomes alone.
        let hears_end = !self.setup.has_calls
            || matches!(pick.rule, Rule::Balance(index) if may_read_backlog(index.into()));
        let choice = hears_end.then_some(Choice { set: route.set, candidate: pick.balancer_id });
        router.add_load(item.task, (node, slot), item.remaining, route.reserved, choice);
        ((node, container), among)
    }

    /// Restores the load of a task that a new leader finds assigned to `node`.
    pub(super) fn restore_route(&mut self, control: ReplicaId, item: &Item, node: NodeId) {
        let container = self.tasks.get(item.task).and_then(|task| task.container);
        let route = self.find_route(
            control,
            self.routes.group_of_id(item.task, self.tasks, self.setup),
            item,
        );
        let dispatcher = self.control_plane.dispatcher_mut(control);
        let sees_all_nodes =
            self.routes.groups[route.group].shows_all_nodes_to(dispatcher.balancer.policy.index());
        let router = &mut dispatcher.router;
        let listed = router.lists.get(route.group).map_or(Some((node, None)), |list| {
            let id = list
                .ids_on(node)
                .find(|id| list.candidates[id.index()].host == (node, container))?;
            Some((if sees_all_nodes { node } else { id }, list.candidates[id.index()].slot))
        });
        // A task whose container has left the list counts for its node.
        let set = if listed.is_some() { route.set } else { 0 };
        let (candidate, slot) = listed.unwrap_or((node, None));
        let choice = Some(Choice { set, candidate });
        router.add_load(item.task, (node, slot), item.remaining, route.reserved, choice);
    }
}
