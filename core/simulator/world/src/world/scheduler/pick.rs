//! The balancer's choice among the eligible candidates of a task.

use crate::world::clients::source::Tasks;
use crate::world::control::plane::ControlPlane;
use crate::world::extensions::Extensions;
use crate::world::scheduler::backlog::{BacklogQuery, Backlogs};
use crate::world::scheduler::candidates::CandidateList;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::loads::Choice;
use crate::world::scheduler::nodes::NodeTable;
use crate::world::scheduler::placement::policy_request;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::scheduler::route::{Host, Route, Routing};
use crate::world::scheduler::tiers::{Routes, TierGroup};
use crate::world::setup::Setup;
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, ReplicaId, TaskId};
use switchyard_base::policy::CUSTOM_INDEX;
use switchyard_policies::balance::{
    BalancePolicy, Balancer, Context, NodeState, Request, may_read_backlog,
};
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{AnySink, CandidateId, Rule};

/// The index of round robin in the table of balancers.
const ROUND_ROBIN: usize = BalancePolicy::index_of("round_robin");

/// The only balancer that learns from outcomes and reads no backlogs.
const PEAK_EWMA: usize = BalancePolicy::index_of("peak_ewma");

/// The indices of least connections and power of d choices. Given one candidate, they score its
/// load, draw no number and remember nothing.
const LEAST_LOADED: [usize; 2] =
    [BalancePolicy::index_of("least_connections"), BalancePolicy::index_of("power_of_d_choices")];

pub(super) struct Pick {
    /// The chosen candidate.
    pub id: NodeId,
    /// The ID by which the balancer knows the candidate.
    pub balancer_id: NodeId,
    pub rule: Rule,
}

/// A pick whose balancer is told the outcome of the attempt.
#[derive(Clone, Copy)]
pub(in crate::world) struct AwaitedPick {
    pub choice: Choice,
    pub at: Time,
    /// Whether the balancer on trial made the pick.
    pub is_canary: bool,
    control: ReplicaId,
    has_route: bool,
}

impl Routing<'_> {
    /// Returns the balancer that made `pick` for `task`, or the one that has replaced it. Returns
    /// `None` if it was on a trial that has ended.
    pub fn balancer_of(&mut self, task: TaskId, pick: &AwaitedPick) -> Option<&mut dyn Balancer> {
        let set = pick.choice.set;
        if pick.is_canary {
            let healing = &mut self.extensions.supervision_mut()?.healing;
            let (balancers, _) = healing.canary_for(task, self.setup.seed, self.tasks)?;
            return Some(balancers.for_set(set));
        }

        let dispatcher = self.control_plane.choosing_mut(pick.control, pick.has_route);
        Some(match dispatcher.router.tier_balancers.get_mut(set) {
            Some(Some(balancer)) => &mut **balancer,
            _ => dispatcher.balancer.for_set(set),
        })
    }

    /// Arranges for the balancer to hear the outcome of `task`, if a client or caller waits for it.
    #[inline(never)]
    fn await_outcome(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        route: Option<&Route>,
        candidate: NodeId,
        is_canary: bool,
    ) {
        let pick = AwaitedPick {
            choice: Choice { set: route.map_or(0, |route| route.set), candidate },
            at: self.timeline.now,
            is_canary,
            control,
            has_route: route.is_some(),
        };
        if self.extensions.requests_mut().is_some_and(|it| it.remember_pick(task, pick))
            && let Some(balancer) = self.balancer_of(task, &pick)
        {
            balancer.expect_outcome(task);
        }
    }

    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn pick_on_route(
        &mut self,
        control: ReplicaId,
        item: &Item,
        route: &Route,
        sink: &AnySink<'_>,
    ) -> Option<Pick> {
        if route.is_sole
            && self.setup.has_calls
            && let Some(pick) = self.routes.pick_sole(
                route.group,
                self.extensions,
                self.active_policies,
                self.setup,
            )
        {
            return Some(pick);
        }

        self.control_plane.avoid_hosts(
            control,
            item.task,
            Some(route.group),
            self.tasks,
            self.extensions,
        );
        if !self.routes.has_direct_routes(self.setup)
            && let Some(list) =
                self.control_plane.routing_mut(control).router.lists.get_mut(route.group)
        {
            list.prepare_explanation();
        }

        // Some balancers know only the nodes that are up.
        if let Some(id) = route.cordoned_holder {
            let tier_policy = self.routes.groups[route.group].balance(self.setup);
            let index = tier_policy.unwrap_or(&self.active_policies.policies.balance).index();
            return Some(Pick { id, balancer_id: id, rule: Rule::Balance(index as u8) });
        }
        self.pick(control, item, Some(route), sink)
    }

    /// Lets the balancer choose among the eligible candidates of `route`, or among the eligible
    /// nodes of the dispatcher without one.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn pick(
        &mut self,
        control: ReplicaId,
        item: &Item,
        route: Option<&Route>,
        sink: &AnySink<'_>,
    ) -> Option<Pick> {
        let Route { set, is_restricted, .. } = route.copied().unwrap_or_default();
        let setup = self.setup;
        let request = policy_request(self.keys, self.tasks, setup, item);
        let Dispatcher { balancer, rng, nodes, router, backlogs, is_late_binding, .. } =
            self.control_plane.choosing_mut(control, route.is_some());
        let mut cx = Context {
            now: self.timeline.now,
            rng: rng.get_mut(is_restricted, item.class),
            distance: &|a, b| setup.region_latency(a, b),
            kilometres: &|a, b| setup.kilometres(a, b),
            candidates: if sink.is_enabled {
                Some(&mut self.timeline.decisions.candidates)
            } else {
                None
            },
        };

        let group = route.map(|route| &self.routes.groups[route.group]);
        let tier_policy = group.and_then(|group| group.balance(setup));
        // During a canary trial, the new balancer places a share of the tasks.
        let canary = match self.extensions.supervision_mut() {
            Some(state) if tier_policy.is_none() => {
                state.healing.canary_for(item.task, setup.seed, self.tasks)
            }
            _ => None,
        };
        let is_canary = canary.is_some();
        let (balancers, index) = canary.unwrap_or((
            balancer,
            tier_policy.unwrap_or(&self.active_policies.policies.balance).index(),
        ));
        let balancer: &mut dyn Balancer = match tier_policy {
            Some(policy) => tier_balancer(&mut router.tier_balancers, set, policy),
            None => balancers.for_set(set),
        };

        let rule = Rule::Balance(index as u8);
        let list = route.and_then(|route| router.lists.get_mut(route.group));
        if may_read_backlog(index) {
            let query = BacklogQuery {
                tasks: self.tasks,
                workers: self.workers,
                assignments: &router.assignments,
                now: cx.now,
                tier: group.and_then(|group| group.configured_tier),
                is_late: group.map_or(*is_late_binding, |group| group.queue.is_some()),
                demand: &item.demand,
            };
            let shows_all_nodes = group.is_some_and(|group| group.shows_all_nodes_to(index));
            balancer.set_next_item(item);
            let offer = Offer { nodes, list, backlogs, shows_all_nodes, is_canary };
            let (id, balancer_id) = offer.pick(balancer, &mut cx, &request, &query)?;
            self.reborrow().await_outcome(control, item.task, route, balancer_id, is_canary);
            return Some(Pick { id, balancer_id, rule });
        }

        let node_count = nodes.len();
        let table = list.map_or(nodes, |list| &mut list.table);
        let id = pick_from(table, balancer, &mut cx, &request, is_canary)?;

        // Round robin's score in the trace counts the nodes of other tiers too.
        if let Some(group) = group
            .filter(|group| index == ROUND_ROBIN && !setup.has_calls && group.renumbers_nodes())
        {
            let skipped = balancers.count_skipped(set, group.member(id.index()), node_count);
            let recorded = &mut self.timeline.decisions.candidates;
            for chosen in recorded.iter_mut() {
                chosen.score = skipped as i64;
            }
        }

        if index == PEAK_EWMA || is_canary {
            self.reborrow().await_outcome(control, item.task, route, id, is_canary);
        }
        Some(Pick { id, balancer_id: id, rule })
    }
}

/// The candidates for a balancer that may read backlogs.
struct Offer<'a> {
    nodes: &'a mut NodeTable,
    /// The candidates, unless they are all `nodes`.
    list: Option<&'a mut CandidateList>,
    backlogs: &'a mut Backlogs,
    /// Whether the balancer gets all `nodes` although there is a list.
    shows_all_nodes: bool,
    is_canary: bool,
}

impl Offer<'_> {
    /// Lets `balancer` choose by current backlogs. Returns the chosen candidate, and the ID by
    /// which the balancer knows it.
    #[inline(never)]
    fn pick(
        self,
        balancer: &mut dyn Balancer,
        cx: &mut Context,
        request: &Request,
        query: &BacklogQuery,
    ) -> Option<(NodeId, NodeId)> {
        let Self { nodes, mut list, backlogs, shows_all_nodes, is_canary } = self;
        if balancer.reads_backlog() {
            match &mut list {
                Some(list) => backlogs.update(&mut list.table, &list.candidates, query),
                None => backlogs.update(nodes, &[], query),
            }
            balancer.set_work_ahead(&backlogs.work_ahead);
        }

        let picked = match &mut list {
            Some(list) if shows_all_nodes => list
                .pick_among_all(balancer, cx, request, nodes)
                .and_then(|node| Some((list.ids_on(node).next()?, node))),
            list => {
                let table = list.as_mut().map_or(&mut *nodes, |list| &mut list.table);
                pick_from(table, balancer, cx, request, is_canary).map(|id| (id, id))
            }
        };

        let chosen =
            picked.map(|(id, _)| (request.task, list.as_ref().map_or(id, |list| list.node_of(id))));
        backlogs.restore(list.map_or(nodes, |list| &mut list.table), chosen, query.tasks);
        picked
    }
}

#[cfg_attr(inline_hot_paths, inline(always))]
fn pick_from(
    table: &mut NodeTable,
    balancer: &mut dyn Balancer,
    cx: &mut Context,
    request: &Request,
    is_canary: bool,
) -> Option<NodeId> {
    let picked = table.pick_with_changes(|states, changed| match changed {
        Some(changed) if !is_canary => balancer.pick_after(cx, request, states, changed),
        _ => balancer.pick(cx, request, states),
    });
    if is_canary {
        table.forget_changes(); // The regular balancer has not seen these changes.
    }
    picked
}

impl Routes {
    /// Picks the only candidate of `group`, unless the balancer has to see the task. Nothing is
    /// compared, so the event lists no candidates.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn pick_sole(
        &self,
        group: usize,
        extensions: &Extensions,
        active_policies: &ActivePolicies,
        setup: &Setup,
    ) -> Option<Pick> {
        let index =
            self.groups[group].balance(setup).unwrap_or(&active_policies.policies.balance).index();
        if !LEAST_LOADED.contains(&index) || extensions.supervision()?.healing.has_rules() {
            return None;
        }
        let id = NodeId(0);
        Some(Pick { id, balancer_id: id, rule: Rule::Balance(index as u8) })
    }
}

impl ControlPlane {
    /// Rules out the hosts that have a copy of `task`, that it has just failed on or that it is
    /// migrating from: among the candidates of `group`, or else among the dispatcher's nodes.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn avoid_hosts(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        group: Option<usize>,
        tasks: &mut Tasks,
        extensions: &Extensions,
    ) {
        if extensions
            .requests()
            .is_some_and(|clients| clients.has_repeated_attempts || !tasks.flags.is_empty())
        {
            self.avoid_related_hosts(control, task, group, tasks, extensions);
        }
    }

    #[inline(never)]
    fn avoid_related_hosts(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        group: Option<usize>,
        tasks: &mut Tasks,
        extensions: &Extensions,
    ) {
        let mut hosts = self.hosts_of_related_attempts(control, task, tasks, extensions);
        if let Some(host) =
            tasks.flags.get_mut(&task).and_then(|flags| flags.migration_source.take())
        {
            hosts.push(host);
        }

        for host in hosts {
            self.choosing_mut(control, group.is_some()).avoid(group.unwrap_or(0), host);
        }
    }

    /// Returns the hosts that have a copy of `task`, or that its request has just failed on.
    pub(super) fn hosts_of_related_attempts(
        &self,
        control: ReplicaId,
        task: TaskId,
        tasks: &Tasks,
        extensions: &Extensions,
    ) -> Vec<Host> {
        let mut hosts = Vec::new();
        let Some(requests) = extensions.requests() else { return hosts };
        let Some((copies, failed_host)) = requests.related_attempts(task) else { return hosts };

        let ledger = &self.nodes[control.index()].ledger;
        for &copy in copies.iter().filter(|copy| **copy != task) {
            // The ledger has an assignment only once it is committed.
            let proposed = || {
                let copy = tasks.get(copy)?;
                Some((copy.progress.node()?, copy.container))
            };
            hosts.extend(requests.last_host(copy, ledger, tasks).or_else(proposed));
        }
        hosts.extend(failed_host);
        hosts
    }
}

impl Dispatcher {
    /// Rules out a container, or a whole node, as long as another candidate is eligible.
    #[cold]
    fn avoid(&mut self, group: usize, (node, container): Host) {
        let mut ids = vec![node];
        if let Some(list) = self.router.lists.get_mut(group) {
            list.settled = None;
            ids = list.ids_on(node).collect();
        }
        ids.retain(|id| container.is_none() || self.host_of(group, *id) == (node, container));
        let table = self.table_mut(group);
        ids.retain(|id| table.get(id.index()).is_some_and(|state| state.eligible));
        let [present, ruled_out] = table.eligibility_counts();
        if ids.len() < present - ruled_out {
            for id in &ids {
                table.rule_out(*id);
            }
        }
    }
}

impl TierGroup {
    /// Returns the group's own balancing policy, if it has one.
    #[inline]
    fn balance<'a>(&self, setup: &'a Setup) -> Option<&'a BalancePolicy> {
        setup.tiers[self.configured_tier?].balance.as_ref()
    }

    /// Returns whether the balancer with `policy_index` gets the table of all nodes instead of the
    /// group's list. Scripts and custom balancers may rely on the real IDs of nodes.
    pub(super) fn shows_all_nodes_to(&self, policy_index: usize) -> bool {
        policy_index >= CUSTOM_INDEX && self.renumbers_nodes()
    }

    /// Returns whether the candidates are nodes that have other IDs in the list.
    fn renumbers_nodes(&self) -> bool {
        self.service.is_none() && self.nodes.is_some()
    }
}

impl CandidateList {
    /// Lets `balancer` choose from a table of all `nodes`, in which those of other tiers count as
    /// removed. Returns the chosen node, and records the candidates by their IDs in the list.
    #[cold]
    fn pick_among_all(
        &mut self,
        balancer: &mut dyn Balancer,
        cx: &mut Context,
        request: &Request,
        nodes: &[NodeState],
    ) -> Option<NodeId> {
        self.table.forget_changes();
        let state = |node: &NodeState| match self.ids_on(node.id).next() {
            Some(id) => NodeState { id: node.id, ..self.table[id.index()].clone() },
            None => NodeState { removed: true, up: false, eligible: false, ..node.clone() },
        };
        let picked = balancer.pick(cx, request, &nodes.iter().map(state).collect::<Vec<_>>());
        if let Some(candidates) = &mut cx.candidates {
            candidates.retain_mut(|candidate| match &mut candidate.who {
                CandidateId::Node(node) => self.ids_on(*node).next().map(|id| *node = id).is_some(),
                _ => true,
            });
        }
        picked
    }
}

/// Returns the balancer of candidate set `set`, whose tier has its own `policy`.
fn tier_balancer<'a>(
    by_set: &'a mut Vec<Option<Box<dyn Balancer>>>,
    set: usize,
    policy: &BalancePolicy,
) -> &'a mut dyn Balancer {
    by_set.resize_with(by_set.len().max(set + 1), || None);
    &mut **by_set[set].get_or_insert_with(|| policy.build())
}
