//! The lists of candidates that a dispatcher keeps, one for each group of tiers.
//!
//! A candidate is a node or an endpoint of a service. The balancer receives either kind as a table
//! of nodes, in which an ID is a position in the list. A change of load is written to the lists at
//! once. Changes of nodes and endpoints are logged, and a list catches up when it is next used.

use crate::world::elastic::Endpoints;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::loads::{
    Assignment, Assignments, Choice, ServerKey, ServerLoad, ServerLoads,
};
use crate::world::scheduler::node_bitmap::NodeBitmap;
use crate::world::scheduler::nodes::{NodeTable, combine_resources};
use crate::world::scheduler::route::Host;
use crate::world::scheduler::tiers::TierGroup;
use crate::world::workers::table::Workers;
use crate::world::workers::tier::has_own_servers;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, Resources, TaskId};
use switchyard_policies::balance::{Balancer, NodeState};
use switchyard_scenario::TierSetup;

/// A dispatcher's lists, and the loads that they show.
#[derive(Clone, Default)]
pub(in crate::world) struct Router {
    /// The list of each group. Empty in a run that only uses the table of all nodes.
    pub(super) lists: Vec<CandidateList>,
    pub(super) loads: ServerLoads,
    pub(super) assignments: Assignments,
    /// The balancers of the tiers that have their own policy, by candidate set.
    pub(super) tier_balancers: Vec<Option<Box<dyn Balancer>>>,
}

#[derive(Clone, Default)]
pub(super) struct CandidateList {
    pub table: NodeTable,
    /// The server behind each row of `table`.
    pub candidates: Vec<Candidate>,
    /// A lower bound on the capacity of the candidates, once there is one.
    pub min_capacity: Option<Resources>,
    /// The nodes that had an eligible candidate at the last choice.
    pub(super) eligible_nodes: NodeBitmap,
    /// Whether any node has had several candidates.
    pub has_shared_nodes: bool,
    /// The node and the ID of each candidate, in ascending order.
    by_node: Vec<(NodeId, NodeId)>,
    /// The versions of the dispatcher's nodes and of the endpoints that the list shows.
    pub versions: [u64; 2],
    pub settled: Option<Settled>,
}

/// The result of checking a list in which eligibility does not depend on load. The table's marks
/// hold for every task with this `demand`, until a candidate changes or is ruled out.
#[derive(Clone)]
pub(super) struct Settled {
    pub demand: Resources,
    pub is_restricted: bool,
    /// The table's [`NodeTable::eligibility_counts`].
    pub counts: [usize; 2],
}

#[derive(Clone, Copy)]
pub(super) struct Candidate {
    pub host: Host,
    /// The server's slot in [`ServerLoads`], or `None` for a vacant endpoint.
    pub slot: Option<u16>,
    /// The resources that are free without any task, if the candidate takes from a shared queue.
    free_when_idle: Option<Resources>,
}

/// The state from which a list is derived, apart from the dispatcher's nodes.
pub(super) struct ListInputs<'a> {
    pub group: &'a TierGroup,
    pub settings: Option<&'a TierSetup>,
    pub endpoints: Option<&'a Endpoints>,
    pub workers: &'a Workers,
}

impl CandidateList {
    /// Returns the IDs of the candidates on `node`.
    pub fn ids_on(&self, node: NodeId) -> impl Iterator<Item = NodeId> {
        let first = self.by_node.partition_point(|(other, _)| *other < node);
        self.by_node[first..].iter().take_while(move |(other, _)| *other == node).map(|(_, id)| *id)
    }

    pub fn node_of(&self, id: NodeId) -> NodeId {
        let (node, _) = self.candidates[id.index()].host;
        node
    }

    #[cfg_attr(inline_request_paths, inline(always))]
    fn show_load(&mut self, id: NodeId, load: &ServerLoad) {
        let state = self.table.load_mut(id);
        state.active = load.active;
        state.backlog = load.backlog;
        if let Some(free) = &self.candidates[id.index()].free_when_idle {
            state.free = combine_resources(free, &load.reserved, u32::saturating_sub);
        }
    }

    /// Replaces the candidate with the ID of `state`, or appends it.
    fn store(&mut self, state: NodeState, candidate: Candidate) {
        let id = state.id;
        let (node, _) = candidate.host;
        let previous_node = (id.index() < self.candidates.len()).then(|| self.node_of(id));
        if previous_node != Some(node) {
            if previous_node.is_some() {
                self.by_node.retain(|(_, other)| *other != id);
            }
            let is_shared = self.ids_on(node).next().is_some();
            self.has_shared_nodes |= is_shared;
            let index = self.by_node.partition_point(|entry| *entry < (node, id));
            self.by_node.insert(index, (node, id));
        }
        if !state.removed {
            let bound = self.min_capacity.unwrap_or(state.capacity);
            self.min_capacity = Some(bound.min_of_each(state.capacity));
        }
        if previous_node.is_some() {
            self.candidates[id.index()] = candidate;
            self.table.replace(state);
        } else {
            self.candidates.push(candidate);
            self.table.push(state);
        }
    }
}

impl Router {
    /// Returns the approximate size of a clone in bytes.
    pub fn size_bytes(&self) -> usize {
        const CANDIDATE_BYTES: usize = 256;
        self.lists.iter().map(|list| list.candidates.len() * CANDIDATE_BYTES).sum()
    }

    /// Returns the balancer's choice for `task`, while the task loads a server.
    pub fn choice_for(&self, task: TaskId) -> Option<Choice> {
        self.assignments.get(task)?.choice
    }

    /// Adds `task` to the load of the server in `slot` of `node`, or else of the host server.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn add_load(
        &mut self,
        task: TaskId,
        (node, slot): (NodeId, Option<u16>),
        work: Duration,
        reserved: Resources,
        choice: Option<Choice>,
    ) {
        let slot = slot.unwrap_or_else(|| self.loads.slot_of(node, ServerKey::Host));
        self.assignments.insert(Assignment { task, node, slot, work, reserved, choice });
        let load = self.loads.get_mut(node, slot);
        load.active += 1;
        load.backlog += work;
        load.reserved = combine_resources(&load.reserved, &reserved, u32::wrapping_add);
        for &(group, id) in &load.listings {
            self.lists[group].show_load(id, load);
        }
    }

    /// Takes a removed assignment off its server, and returns the load that remains there.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn subtract_load(&mut self, assignment: &Assignment) -> &ServerLoad {
        let load = self.loads.get_mut(assignment.node, assignment.slot);
        load.active -= 1;
        load.backlog = load.backlog.saturating_sub(assignment.work);
        load.reserved = combine_resources(&load.reserved, &assignment.reserved, u32::wrapping_sub);
        for &(group, id) in &load.listings {
            self.lists[group].show_load(id, load);
        }
        load
    }
}

impl Dispatcher {
    /// Returns the candidates of `group` as the balancer sees them.
    #[inline]
    pub(super) fn table_mut(&mut self, group: usize) -> &mut NodeTable {
        self.router.lists.get_mut(group).map_or(&mut self.nodes, |list| &mut list.table)
    }

    #[inline]
    pub(super) fn host_of(&self, group: usize, id: NodeId) -> Host {
        self.router.lists.get(group).map_or((id, None), |list| list.candidates[id.index()].host)
    }

    /// Brings the list of `group` up to the current `versions`.
    #[cold]
    pub(super) fn update_list(&mut self, group: usize, inputs: &ListInputs, versions: [u64; 2]) {
        let lists = &mut self.router.lists;
        lists.resize_with(lists.len().max(group + 1), CandidateList::default);
        let list = &mut lists[group];
        let [nodes_seen, endpoints_seen] = std::mem::replace(&mut list.versions, versions);
        list.settled = None;
        let old_len = list.candidates.len();

        // A new worker is in its tier at once, but a candidate only when its join is committed.
        let (len, entries) = match inputs.endpoints {
            Some(endpoints) => (endpoints.entries.len(), endpoints.changes.since(endpoints_seen)),
            None => (inputs.group.member_count(self.nodes.len()), Some(&[][..])),
        };

        let mut stale = Vec::new();
        let mut first_unknown = 0;
        if let Some((nodes, entries)) = self.node_changes.since(nodes_seen).zip(entries)
            && nodes.len() + entries.len() < old_len
        {
            for node in nodes {
                stale.extend(list.ids_on(NodeId(*node)));
            }
            stale.extend(entries.iter().copied().map(NodeId).filter(|id| id.index() < old_len));
            first_unknown = old_len;
        }
        stale.extend((first_unknown as u16..len as u16).map(NodeId));

        for id in stale {
            self.update_candidate(group, id, inputs);
        }
    }

    fn update_candidate(&mut self, group: usize, id: NodeId, inputs: &ListInputs) {
        let (host, mut state) = match inputs.endpoints {
            Some(endpoints) => endpoints.candidate(id, self),
            None => {
                let node = inputs.group.member(id.index());
                ((node, None), NodeState { id, ..self.nodes[node.index()].clone() })
            }
        };

        let (node, container) = host;
        let is_consumer = inputs.group.queue.is_some();
        state.removed |= !inputs.group.contains(node);
        state.up &= !state.removed && (!is_consumer || inputs.workers.is_alive(host));
        state.up &= !inputs.group.ejected.contains(&host);
        state.active = 0;
        state.backlog = Duration::ZERO;

        let key = match inputs.group.configured_tier {
            _ if inputs.endpoints.is_some() => container.map(ServerKey::Container),
            Some(tier) if inputs.settings.is_some_and(has_own_servers) => {
                Some(ServerKey::Tier(tier))
            }
            _ => Some(ServerKey::Host),
        };

        let Router { lists, loads, .. } = &mut self.router;
        let list = &mut lists[group];
        if let Some(&Candidate { host: (node, _), slot: Some(slot), .. }) =
            list.candidates.get(id.index())
        {
            loads.get_mut(node, slot).listings.retain(|listing| *listing != (group, id));
        }

        let slot = key.map(|key| loads.slot_of(node, key));
        let free_when_idle = is_consumer.then_some(state.free);
        list.store(state, Candidate { host, slot, free_when_idle });
        if let Some(slot) = slot {
            let load = loads.get_mut(node, slot);
            load.listings.push((group, id));
            list.show_load(id, load);
        }
    }
}
