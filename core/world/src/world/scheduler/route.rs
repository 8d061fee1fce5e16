//! Routes: the candidates for a task that not every node may run, with early binding (a task is
//! assigned to a node on arrival).
//!
//! The candidates are the replicas of the task's service, or else nodes. They are limited to those
//! in the task's tier (the `nodes` of its workload source) that hold its shard and are large
//! enough. The balancer receives either kind as a table of nodes. It keeps separate state for each
//! set of candidates, since a single round-robin position would starve some.

use crate::world::World;
use crate::world::clients::source::Tasks;
use crate::world::decisions::Decisions;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::nodes::Eligibility;
use std::collections::BTreeMap;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{ClassId, ContainerId, NodeId, ReplicaId, ServiceId, TaskId};
use switchyard_base::rng::Rng;
use switchyard_policies::balance::{BalancePolicy, Balancer, NodeState};
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{CandidateId, DecisionCandidate};

/// Number of candidate sets beyond which sets that differ only by shard or task size share a
/// balancer, whose state may be a table of 100 kB.
const SETS_MAX: usize = 64;

/// The location of a task: a node and, for a request to a service, a container on it.
pub(in crate::world) type Host = (NodeId, Option<ContainerId>);

/// A set of candidates. An empty list means all nodes.
#[derive(Clone, Default, PartialEq)]
struct CandidateSet {
    service: Option<ServiceId>,
    tier: Vec<NodeId>,
    /// The nodes that are large enough for the task and hold its shard.
    suitable: Vec<NodeId>,
}

/// The state that routing keeps from one task to the next.
#[derive(Clone)]
pub(in crate::world) struct Routes {
    /// The sets of candidates that load balancers have chosen among, indexed by set number.
    candidate_sets: Vec<CandidateSet>,
    /// The candidates of the last task that ran in a tier, kept for reuse. No decision depends on
    /// them.
    reusable: Option<Box<Route>>,
}

impl Default for Routes {
    fn default() -> Self {
        Self { candidate_sets: vec![CandidateSet::default()], reusable: None }
    }
}

/// The candidates for one task.
#[derive(Clone)]
pub(in crate::world) struct Route {
    /// Index of the candidate set; 0 is the set of all nodes.
    pub candidate_set: usize,
    /// The candidates. Invariant: each one's ID is its index, both here and in `hosts`.
    pub candidates: Vec<NodeState>,
    pub hosts: Vec<Host>,
    /// Whether some candidate would be eligible if there were no queue limit.
    pub fits_without_queue_limit: bool,
    /// The candidates that were filled in from the dispatcher's nodes; empty for all. The others
    /// count as removed.
    tier: Vec<NodeId>,
}

impl Route {
    fn new((candidates, hosts): (Vec<NodeState>, Vec<Host>)) -> Box<Self> {
        Box::new(Self {
            candidate_set: 0,
            candidates,
            hosts,
            fits_without_queue_limit: false,
            tier: Vec::new(),
        })
    }

    /// Returns the nodes of the eligible candidates.
    pub fn eligible_nodes(&self) -> impl Iterator<Item = NodeId> {
        let eligible = tier_indices(&self.tier, self.candidates.len())
            .filter(|index| self.candidates[*index].eligible);
        eligible.map(|index| self.hosts[index].0)
    }
}

/// Returns the indices of `tier` in a table of `count` candidates, or all indices if `tier` is
/// empty. A new worker is in its tier at once, but in the table only when its join is committed.
fn tier_indices(tier: &[NodeId], count: usize) -> impl Iterator<Item = usize> {
    let in_table = tier.iter().map(|node| node.index()).filter(move |index| *index < count);
    in_table.chain(0..if tier.is_empty() { count } else { 0 })
}

/// One balancer for each set of candidates.
#[derive(Clone)]
pub(in crate::world) struct Balancers {
    pub policy: BalancePolicy,
    by_set: Vec<Box<dyn Balancer>>,
}

impl Balancers {
    pub fn new(policy: &BalancePolicy) -> Self {
        Self { policy: policy.clone(), by_set: vec![policy.build()] }
    }

    #[inline]
    pub fn for_set(&mut self, set: usize) -> &mut dyn Balancer {
        if set >= self.by_set.len() {
            self.grow(set);
        }
        &mut *self.by_set[set]
    }

    #[cold]
    fn grow(&mut self, set: usize) {
        self.by_set.resize_with(set + 1, || self.policy.build());
    }
}

/// The balancer's random streams. A task class with candidates of its own has its own, so that
/// tiers do not disturb each other.
#[derive(Clone)]
pub(in crate::world) struct BalancerRngs {
    /// The shared stream, which the first class also uses.
    pub common: Rng,
    pub by_class: Vec<Rng>,
}

impl BalancerRngs {
    pub fn new(common: Rng, classes: usize) -> Self {
        let seed = common.clone().next_u64();
        Self {
            common,
            by_class: (1..classes as u64).map(|class| Rng::from_key(seed, [class, 0])).collect(),
        }
    }

    #[inline]
    pub fn get_mut(&mut self, set: usize, class: ClassId) -> &mut Rng {
        let stream_index = class.index().checked_sub(1).filter(|_| set > 0);
        stream_index.and_then(|index| self.by_class.get_mut(index)).unwrap_or(&mut self.common)
    }
}

/// The tasks that a dispatcher has assigned through a [`Route`].
#[derive(Clone, Default)]
pub(in crate::world) struct RoutedTasks {
    tasks: BTreeMap<TaskId, RoutedAssignment>,
    /// The number and the work of the requests at each replica that has some.
    loads: BTreeMap<Host, (u32, Duration)>,
}

#[derive(Clone, Copy)]
struct RoutedAssignment {
    set: usize,
    candidate: NodeId,
    host: Host,
    work: Duration,
}

impl RoutedTasks {
    #[inline]
    pub fn is_empty(&self) -> bool {
        self.tasks.is_empty()
    }

    /// Returns the candidate set of a task on `node`, and the ID of its host within that set.
    pub fn set_and_candidate(&self, task: TaskId, node: NodeId) -> (usize, NodeId) {
        self.tasks.get(&task).map_or((0, node), |assignment| (assignment.set, assignment.candidate))
    }

    pub fn record_assignment(&mut self, item: &Item, route: &Route, candidate: NodeId) {
        self.release(item.task);
        let host = route.hosts[candidate.index()];
        // An item's `remaining` is its predicted remaining work.
        self.tasks.insert(
            item.task,
            RoutedAssignment { set: route.candidate_set, candidate, host, work: item.remaining },
        );
        let (_, container) = host;
        if container.is_some() {
            let (count, total_work) = self.loads.entry(host).or_default();
            *count += 1;
            *total_work += item.remaining;
        }
    }

    pub fn release(&mut self, task: TaskId) {
        let Some(RoutedAssignment { host, work, .. }) = self.tasks.remove(&task) else { return };
        if let Some((count @ 2.., total_work)) = self.loads.remove(&host) {
            self.loads.insert(host, (count - 1, total_work.saturating_sub(work)));
        }
    }

    /// Returns the number and the total work of the requests assigned to the replica `host`.
    pub fn load(&self, host: Host) -> (u32, Duration) {
        self.loads.get(&host).copied().unwrap_or_default()
    }
}

impl World {
    /// Returns the candidates for a task with the eligible ones marked, or `None` if the
    /// dispatcher's node table can be used as it is.
    #[inline]
    pub(in crate::world) fn route_for(
        &mut self,
        control: ReplicaId,
        item: &Item,
    ) -> Option<Box<Route>> {
        let fits_all = self.control_plane.dispatcher(control).min_capacity.fits(&item.demand);
        // The extensions (the optional resilience and autoscaling state) hold the tiers, endpoints
        // and shards.
        if fits_all && !self.extensions.is_active() {
            None
        } else {
            self.find_route(control, item, fits_all)
        }
    }

    #[inline(never)]
    fn find_route(
        &mut self,
        control: ReplicaId,
        item: &Item,
        fits_all: bool,
    ) -> Option<Box<Route>> {
        let previous_route = self.routes.reusable.take();
        let dispatcher = self.control_plane.dispatcher(control);
        let endpoints = self.extensions.task_endpoints(item.task, &self.tasks);
        let tier = self.extensions.source_workers(item.task);
        // The nodes that hold the task's shard, according to this control node's ledger (its
        // replicated state).
        let holders = self.extensions.readable_replicas(
            item.task,
            &self.control_plane.nodes[control.index()].ledger,
            &self.tasks,
            &self.keys,
        );
        let is_unrestricted = endpoints.is_none()
            && tier.is_empty()
            && holders.is_none()
            && dispatcher.routed.loads.is_empty();
        if is_unrestricted
            && (fits_all
                || !dispatcher.nodes.iter().any(|node| node.up && node.capacity.fits(&item.demand)))
        {
            return None;
        }
        let mut route = match endpoints {
            Some(endpoints) => Route::new(
                endpoints.candidates(self.control_plane.dispatcher(control), &self.extensions),
            ),
            None => self.control_plane.dispatcher(control).node_route(tier, previous_route),
        };
        let rule = dispatcher.eligibility(&item.demand);
        let mut suitable = Vec::new();
        let mut is_narrowed = false;
        let mut fits_without_queue_limit = false;
        let Route { candidates, hosts, tier: filled_tier, .. } = &mut *route;
        for index in tier_indices(filled_tier, candidates.len()) {
            let candidate = &mut candidates[index];
            let (node, _) = &hosts[index];
            if !tier.is_empty() && tier.binary_search(node).is_err() {
                candidate.removed = true;
                candidate.up = false;
            }
            let is_suitable = candidate.capacity.fits(&item.demand)
                && holders.as_ref().is_none_or(|holders| holders.contains(node));
            suitable.extend((is_suitable && !candidate.removed).then_some(*node));
            is_narrowed |= !is_suitable && !candidate.removed;
            fits_without_queue_limit |=
                is_suitable && Eligibility { queue_limit: None, ..rule }.admits(candidate);
            candidate.eligible = is_suitable && rule.admits(candidate);
        }
        if !is_narrowed {
            suitable.clear();
        }
        let tier = if tier.len() < self.workers.len() { tier.to_vec() } else { Vec::new() };
        route.candidate_set = self.routes.intern_candidate_set(CandidateSet {
            service: endpoints.map(|endpoints| endpoints.service),
            tier,
            suitable,
        });
        route.fits_without_queue_limit = fits_without_queue_limit;
        Some(route)
    }
}

impl Dispatcher {
    /// Builds a route over the nodes of `tier`, or all nodes if it is empty. Their load excludes
    /// requests to their replicas, which wait in other queues.
    ///
    /// Balancers identify nodes by ID, so the table has every node. The previous table, `spare`, is
    /// reused to avoid copying the nodes of all other tiers for each task.
    fn node_route(&self, tier: &[NodeId], spare: Option<Box<Route>>) -> Box<Route> {
        let Dispatcher { nodes, routed, .. } = self;
        let fresh =
            || Route::new((nodes.to_vec(), nodes.iter().map(|node| (node.id, None)).collect()));
        let mut route = spare
            .filter(|route| !tier.is_empty() && route.candidates.len() == nodes.len())
            .unwrap_or_else(fresh);
        if !tier.is_empty() {
            let Route { candidates, tier: filled_tier, .. } = &mut *route;
            for index in tier_indices(filled_tier, candidates.len()) {
                let absent = &mut candidates[index];
                absent.removed = true;
                absent.up = false;
                absent.eligible = false;
            }
            tier.clone_into(filled_tier);
            tier_indices(filled_tier, nodes.len())
                .for_each(|index| candidates[index].clone_from(&nodes[index]));
        }
        for ((node, _), (count, work)) in &routed.loads {
            let node = &mut route.candidates[node.index()];
            node.active = node.active.saturating_sub(*count);
            node.backlog = node.backlog.saturating_sub(*work);
        }
        route
    }

    /// Records a task's assignment to the `chosen` candidate and returns its node. It also converts
    /// the decision's explanation from candidates to nodes, keeping one candidate per node.
    #[inline(never)]
    pub fn assign_through_route(
        &mut self,
        item: &Item,
        route: &Route,
        chosen: NodeId,
        tasks: &mut Tasks,
        decisions: &mut Decisions,
    ) -> NodeId {
        let (node, container) = route.hosts[chosen.index()];
        self.routed.record_assignment(item, route, chosen);
        if let Some(task) = tasks.get_mut(item.task) {
            task.container = container;
        }
        self.nodes.iter_mut().for_each(|node| node.eligible = false);
        for node in route.eligible_nodes() {
            self.nodes[node.index()].eligible = true;
        }
        if container.is_some() {
            let mut is_listed = vec![false; self.nodes.len()];
            is_listed[node.index()] = true;
            decisions.candidates.retain_mut(|DecisionCandidate { who: candidate_id, .. }| {
                let CandidateId::Node(id) = candidate_id else { return true };
                let is_chosen = std::mem::replace(id, route.hosts[id.index()].0) == chosen;
                is_chosen
                    || is_listed
                        .get_mut(id.index())
                        .is_some_and(|listed| !std::mem::replace(listed, true))
            });
        }
        node
    }
}

impl Routes {
    /// Keeps `route`, if it is limited to a tier, so that the next task can reuse its table.
    #[inline]
    pub fn recycle(&mut self, route: Option<Box<Route>>) {
        if route.as_ref().is_some_and(|route| !route.tier.is_empty()) {
            self.reusable = route;
        }
    }

    fn intern_candidate_set(&mut self, set: CandidateSet) -> usize {
        match self.candidate_sets.iter().position(|existing| *existing == set) {
            Some(number) => number,
            None if self.candidate_sets.len() >= SETS_MAX && !set.suitable.is_empty() => {
                self.intern_candidate_set(CandidateSet { suitable: Vec::new(), ..set })
            }
            None => {
                self.candidate_sets.push(set);
                self.candidate_sets.len() - 1
            }
        }
    }
}
