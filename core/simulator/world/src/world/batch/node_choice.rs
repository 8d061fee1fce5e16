//! The choice of nodes for the tasks of a job and for speculative copies.
//!
//! A task goes to a node that holds its input block, and its job skips other nodes for up to
//! `locality_wait` (delay scheduling: Zaharia et al. 2010). Among several nodes, it takes the one
//! with the most free CPU. Under processor sharing tasks reserve no CPU, so it takes the one with
//! the least demand per core.

use super::precedence::{Constraints, PassedRequests};
use super::scheduler::{BatchScheduler, Step, TaskRequest};
use crate::world::workers::tier::CORE;
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_policies::batch::room::FreeCapacity;
use switchyard_scenario::GangAdmission;

/// The number of a job's first waiting tasks that are searched for one whose input block is on a
/// node with free capacity.
const LOCALITY_WINDOW: usize = 4_096;

/// The nodes among which the tasks of one request are placed.
struct NodeChoice {
    request: TaskRequest,
    capacity: FreeCapacity,
    /// The CPU that the tasks on each node demand. It is empty except under processor sharing.
    loads: Vec<u64>,
}

impl NodeChoice {
    fn best(&self, candidates: &mut dyn Iterator<Item = NodeId>) -> Option<NodeId> {
        let need = &self.request.need;
        if self.loads.is_empty() {
            return self.capacity.node_with_most_free_cpu(candidates, need);
        }
        let fitting = candidates.filter(|node| self.capacity.fit_count_on(*node, need) > 0);
        fitting.min_by_key(|node| self.demand_per_core(*node))
    }

    /// Returns whether one more task would slow the tasks that share the processors of `node`.
    fn is_crowded(&self, node: NodeId) -> bool {
        !self.loads.is_empty() && self.demand_per_core(node) > u64::from(CORE)
    }

    fn demand_per_core(&self, node: NodeId) -> u64 {
        let Some(Some(free)) = self.capacity.0.get(node.index()) else { return u64::MAX };
        let demand = self.loads[node.index()] + u64::from(self.request.demand.cpu);
        (demand * u64::from(CORE)).div_ceil(free.cpu.max(1).into())
    }

    fn add_task(&mut self, node: NodeId) {
        self.capacity.try_allocate(node, &self.request.need);
        if let Some(load) = self.loads.get_mut(node.index()) {
            *load += u64::from(self.request.demand.cpu);
        }
    }
}

impl<'a> BatchScheduler<'a> {
    fn node_choice(&self, request: TaskRequest) -> NodeChoice {
        let mut loads = Vec::new();
        if self.dispatcher.central_queue.shares() {
            loads.extend(self.ledger.loads.iter().map(|load| load.cpu));
            loads.resize(self.dispatcher.nodes.len(), 0);
            for placed in &self.dispatcher.dispatched {
                if self.batch.index_of(placed.item.task).is_none() {
                    loads[placed.node.index()] += u64::from(placed.item.demand.cpu);
                }
            }
            for node in &self.ledger.jobs[request.job].held_nodes {
                loads[node.index()] += u64::from(request.demand.cpu);
            }
        }
        NodeChoice { request, capacity: self.free_capacity.clone(), loads }
    }

    /// Returns the best of the `candidates` for a task, within `constraints`.
    fn node_for(
        &self,
        task: TaskId,
        candidates: &mut dyn Iterator<Item = NodeId>,
        choice: &NodeChoice,
        constraints: &Constraints,
    ) -> Option<NodeId> {
        let need = &choice.request.need;
        let is_allowed = |node: &NodeId| {
            constraints.is_empty()
                || (choice.capacity.fit_count_on(*node, need) > 0
                    && constraints.allows(*node, need, self.expected_end_on(task, *node)))
        };
        choice.best(&mut candidates.filter(is_allowed))
    }

    /// Chooses a node for every task of `request`. Returns `None` unless all of them can be placed.
    pub fn choose_nodes(
        &mut self,
        request: TaskRequest,
        mut constraints: Constraints,
        may_wait_for_locality: bool,
    ) -> Option<Vec<(TaskId, NodeId)>> {
        let stage = self.stage(request.job);
        let job_ledger = &self.ledger.jobs[request.job];
        let need = &request.need;
        let mut choice = self.node_choice(request);
        // A crowded holder counts as full, for as long as another node has idle cores.
        let has_idle_cores = choice.capacity.nodes().any(|node| !choice.is_crowded(node));
        let local_node =
            |(task, index): (TaskId, usize), choice: &NodeChoice, constraints: &Constraints| {
                let holders = stage.block_holders(index).iter().copied();
                let mut holders = holders.filter(|it| !(has_idle_cores && choice.is_crowded(*it)));
                self.node_for(task, &mut holders, choice, constraints)
            };

        if request.count == 1 && !stage.block_holders(0).is_empty() {
            let local_placement = |waiting: &(TaskId, usize)| {
                Some((waiting.0, local_node(*waiting, &choice, &constraints)?))
            };
            if let Some(placement) =
                job_ledger.waiting.iter().take(LOCALITY_WINDOW).find_map(local_placement)
            {
                return Some(vec![placement]);
            }
            let until =
                job_ledger.skipping_since.unwrap_or(self.now) + self.batch.plan.spec.locality_wait;
            if may_wait_for_locality && self.now < until {
                self.skipping.push(request.job);
                self.wake_at = self.wake_at.min(until);
                return None;
            }
        }

        let mut placements = Vec::new();
        for &(task, index) in job_ledger.waiting.iter().take(request.count) {
            let anywhere =
                || self.node_for(task, &mut choice.capacity.nodes(), &choice, &constraints);
            let node = local_node((task, index), &choice, &constraints).or_else(anywhere)?;
            choice.add_task(node);
            if !constraints.is_empty() {
                constraints.record_start(node, need, self.expected_end_on(task, node));
            }
            placements.push((task, node));
        }
        Some(placements)
    }

    /// Returns the next step of a gang that acquires capacity one member at a time: hold one more
    /// slot, or start on the held ones.
    pub fn hold(&self, request: TaskRequest) -> Option<Step> {
        let job_ledger = &self.ledger.jobs[request.job];
        if job_ledger.held_nodes.len() < request.count {
            let node = self.node_choice(request).best(&mut self.free_capacity.nodes())?;
            return Some(Step::Hold(request, node));
        }

        let tasks = job_ledger.waiting.iter().map(|(task, _)| *task);
        let placements: Vec<_> = tasks.zip(job_ledger.held_nodes.clone()).collect();
        if let Some(head) = self.head_reservation()
            && self.delays_head(head, &request.need, &placements)
        {
            return None;
        }
        Some(Step::Place(request.job, placements))
    }

    /// Places the speculative copy of `request` on a node that is not slow and is not running the
    /// original. If no node has room, adds the request to the `passed` ones.
    pub fn place_copy(
        &self,
        request: TaskRequest,
        passed: &mut PassedRequests<'a>,
    ) -> Option<Step> {
        let copy = self.batch.batch_task(request.copy?)?;
        if self.limiting_queue(&request).is_some() {
            return None;
        }
        if self.free_capacity.total_fit_count(&request.need) == 0 {
            if matches!(self.batch.plan.spec.gangs, GangAdmission::Strict | GangAdmission::Backfill)
            {
                passed.push_blocked(request);
            }
            return None;
        }

        let is_original = |task| {
            self.batch
                .batch_task(task)
                .is_some_and(|other| (other.stage, other.index) == (copy.stage, copy.index))
        };
        let original_node = self.ledger.jobs[copy.job]
            .assignments
            .iter()
            .find(|assignment| is_original(assignment.task))
            .map(|assignment| assignment.node);
        let is_eligible = |node: &NodeId| {
            Some(*node) != original_node && self.batch.slow_nodes.get(node.index()) != Some(&true)
        };

        let deadline = self.deadline(request, false, passed);
        let constraints = self.constraints(request, false, deadline, passed);
        let choice = self.node_choice(request);
        let best_node = |candidates: &mut dyn Iterator<Item = NodeId>| {
            self.node_for(copy.task, &mut candidates.filter(is_eligible), &choice, &constraints)
        };
        let holders = self.stage(copy.job).block_holders(copy.index);
        let node = best_node(&mut holders.iter().copied())
            .or_else(|| best_node(&mut self.free_capacity.nodes()))?;
        Some(Step::Place(copy.job, vec![(copy.task, node)]))
    }
}
