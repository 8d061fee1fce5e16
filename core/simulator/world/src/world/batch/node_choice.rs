//! The choice of nodes for the tasks of a job and for speculative copies.
//!
//! A task goes to a node that holds its input block, and its job skips other nodes for up to
//! `locality_wait` (delay scheduling: Zaharia et al. 2010).

use super::precedence::{Constraints, PassedRequests};
use super::scheduler::{BatchScheduler, Step, TaskRequest};
use switchyard_base::ids::{NodeId, Resources, TaskId};
use switchyard_policies::batch::room::FreeCapacity;

/// The number of a job's first waiting tasks that are searched for one whose input block is on a
/// node with free capacity.
const LOCALITY_WINDOW: usize = 4_096;

impl<'a> BatchScheduler<'a> {
    /// Returns the best of the `candidates` for a task, within `constraints`.
    fn node_for(
        &self,
        (task, need): (TaskId, &Resources),
        candidates: &mut dyn Iterator<Item = NodeId>,
        capacity: &FreeCapacity,
        constraints: &Constraints,
    ) -> Option<NodeId> {
        let is_allowed = |node: &NodeId| {
            constraints.is_empty()
                || (capacity.fit_count_on(*node, need) > 0
                    && constraints.allows(*node, need, self.expected_end_on(task, *node)))
        };
        capacity.node_with_most_free_cpu(&mut candidates.filter(is_allowed), need)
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
        let local_node =
            |(task, index): (TaskId, usize), capacity: &FreeCapacity, constraints: &Constraints| {
                self.node_for(
                    (task, need),
                    &mut stage.block_holders(index).iter().copied(),
                    capacity,
                    constraints,
                )
            };

        if request.count == 1 && !stage.block_holders(0).is_empty() {
            let local_placement = |waiting: &(TaskId, usize)| {
                Some((waiting.0, local_node(*waiting, &self.free_capacity, &constraints)?))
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

        let mut capacity = self.free_capacity.clone();
        let mut placements = Vec::new();
        for &(task, index) in job_ledger.waiting.iter().take(request.count) {
            let anywhere =
                || self.node_for((task, need), &mut capacity.nodes(), &capacity, &constraints);
            let node = local_node((task, index), &capacity, &constraints).or_else(anywhere)?;
            capacity.try_allocate(node, need);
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
            return Some(Step::Hold(
                request,
                self.free_capacity
                    .node_with_most_free_cpu(&mut self.free_capacity.nodes(), &request.need)?,
            ));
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

    /// Places a speculative copy on a node that is not slow and is not running the original.
    pub fn place_copy(&self, passed: &mut PassedRequests<'a>) -> Option<Step> {
        self.ledger.copies.iter().filter_map(|copy| self.batch.batch_task(*copy)).find_map(|copy| {
            let need = self.task_demand(copy.job);
            let queue = self.batch.plan.queue_of[copy.job];
            let demand = self.stage(copy.job).attributes.demand;
            let request = TaskRequest { job: copy.job, queue, count: 1, need, demand };
            if self.limiting_queue(&request).is_some() {
                return None;
            }
            let deadline = self.deadline(request, false, passed);
            let constraints = self.constraints(request, false, deadline, passed);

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
                Some(*node) != original_node
                    && self.batch.slow_nodes.get(node.index()) != Some(&true)
            };
            let holders = self.stage(copy.job).block_holders(copy.index);
            let best_node = |candidates: &mut dyn Iterator<Item = NodeId>| {
                self.node_for(
                    (copy.task, &need),
                    &mut candidates.filter(is_eligible),
                    &self.free_capacity,
                    &constraints,
                )
            };
            let node = best_node(&mut holders.iter().copied())
                .or_else(|| best_node(&mut self.free_capacity.nodes()))?;
            Some(Step::Place(copy.job, vec![(copy.task, node)]))
        })
    }
}
