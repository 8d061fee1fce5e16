//! Preemption for a queue's guaranteed share: the choice of victims.
//!
//! Victims come first from the queue that is last in scheduling order. Within a queue, the tasks
//! that lose the least work go first: speculative copies, then those that have done the least since
//! their last checkpoint. The minimum members of a gang are preempted as a unit.
//!
//! A task needs its capacity on one node. So for each task that does not fit, every node is tried
//! with its own victims, and the cheapest is taken. A second pass in reverse order spares every
//! victim that turns out not to be needed.
//!
//! A queue whose ancestor is at its `max` reclaims from the other queues below that ancestor, even
//! if the cluster has free capacity.

use super::batch_ledger::{Assignment, PreemptionClaim};
use super::precedence::HeadReservation;
use super::scheduler::{BatchScheduler, TaskRequest};
use crate::world::batch::Batch;
use crate::world::timeline::Timeline;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, ReplicaId};
use switchyard_base::order::Sort as _;
use switchyard_policies::batch::hierarchy::Usage;
use switchyard_policies::batch::room::FreeCapacity;
use switchyard_trace::trace::{AnySink, JobEvent, Site};

/// Tasks that must be preempted together.
struct Victims {
    queue: usize,
    /// The processor time that the tasks would lose.
    loss: u128,
    tasks: Vec<Assignment>,
}

impl BatchScheduler<'_> {
    /// Plans a preemption for `request`, unless one was `tried` for the same queue and size.
    /// Planning is costly, because it visits all running tasks.
    pub fn claim_once(
        &mut self,
        request: TaskRequest,
        tried: &mut Vec<TaskRequest>,
    ) -> Option<PreemptionClaim> {
        if tried.iter().any(|other| other.is_like(&request)) {
            return None;
        }
        tried.push(request);
        self.plan_preemption(request)
    }

    /// Returns the tasks of other queues to preempt for `request` and the nodes that this frees, or
    /// `None` if preemption does not help.
    fn plan_preemption(&mut self, request: TaskRequest) -> Option<PreemptionClaim> {
        let mut capacity = self.free_capacity.clone();
        let mut victims = self.choose_victims(request, &mut capacity)?;
        if let Some(head) = self.head_reservation()
            && self.claim_delays_head(head, request, &capacity, &victims)
        {
            capacity = self.free_capacity.clone();
            capacity.0[head.node.index()] = None;
            victims = self.choose_victims(request, &mut capacity)?;
        }
        if victims.is_empty() {
            return None;
        }

        let nodes = capacity
            .nodes()
            .filter(|node| capacity.fit_count_on(*node, &request.need) > 0)
            .collect();
        let victims = victims.iter().map(|victim| victim.task).collect();
        let is_limited = self.limiting_queue(&request).is_some();
        Some(PreemptionClaim { job: request.job, nodes, victims, is_limited })
    }

    /// Returns whether `request` may delay `head` if it starts on the `capacity` that is free once
    /// the `victims` have stopped.
    fn claim_delays_head(
        &self,
        mut head: HeadReservation,
        request: TaskRequest,
        capacity: &FreeCapacity,
        victims: &[Assignment],
    ) -> bool {
        for victim in victims {
            if victim.node == head.node && self.predicted_end(victim) > head.at {
                head.spare.release(&victim.need);
            }
        }
        let count = capacity.fit_count_on(head.node, &request.need).min(request.count as u64);
        let tasks = self.ledger.jobs[request.job].waiting.iter().take(count as usize);
        let placements: Vec<_> = tasks.map(|(task, _)| (*task, head.node)).collect();
        self.delays_head(head, &request.need, &placements)
    }

    /// Returns the tasks that must stop for `request` to start, and adds their resources to
    /// `capacity`. Returns `None` if preemption cannot free enough.
    fn choose_victims(
        &mut self,
        request: TaskRequest,
        capacity: &mut FreeCapacity,
    ) -> Option<Vec<Assignment>> {
        let demand = request.total_demand();
        let count = request.count as u64;
        let mut usage = self.usage.clone();
        let mut taken = Vec::new();
        let mut candidates = Vec::new();
        let mut queue_order = Vec::new();

        // `need` is the resource demand of one task.
        let mut fitting_tasks = capacity.total_fit_count(&request.need);
        while fitting_tasks < count || !usage.admits(request.queue, demand) {
            let order = usage.service_order();
            if !order.iter().any(|queue| self.is_donor(*queue, request, &usage)) {
                return None;
            }
            if taken.is_empty() {
                for &queue in order.iter().filter(|queue| **queue != request.queue) {
                    candidates.extend(self.candidates(queue).into_iter().rev());
                }
            }
            if order != queue_order {
                queue_order = order;
                candidates.order_by_key(|group: &Victims| donor_rank(&queue_order, group.queue));
            }

            let mut chosen = Vec::new();
            if fitting_tasks < count {
                chosen = self.cheapest_node(request, &candidates, &queue_order, capacity, &usage);
            }
            // A victim on any node frees a part of the `max`.
            if chosen.is_empty() && !usage.admits(request.queue, demand) {
                let is_preemptible = |group: &Victims| self.is_donor(group.queue, request, &usage);
                chosen.extend(candidates.iter().position(is_preemptible));
            }
            if chosen.is_empty() {
                return None;
            }

            for (removed_count, index) in chosen.into_iter().enumerate() {
                let group = candidates.remove(index - removed_count);
                for assignment in &group.tasks {
                    fitting_tasks +=
                        capacity.release(assignment.node, &assignment.need, &request.need);
                    usage.add(group.queue, assignment.demand.amounts(), -1);
                }
                taken.push(group);
            }
        }

        let mut victims = Vec::new();
        // Try to spare each group, and keep it as a victim only if the request no longer fits.
        for Victims { queue, tasks, .. } in taken.into_iter().rev() {
            for assignment in &tasks {
                fitting_tasks -= capacity.fit_count_on(assignment.node, &request.need);
                capacity.try_allocate(assignment.node, &assignment.need);
                fitting_tasks += capacity.fit_count_on(assignment.node, &request.need);
                usage.add(queue, assignment.demand.amounts(), 1);
            }
            if fitting_tasks < count || !usage.admits(request.queue, demand) {
                for assignment in tasks {
                    fitting_tasks +=
                        capacity.release(assignment.node, &assignment.need, &request.need);
                    usage.add(queue, assignment.demand.amounts(), -1);
                    victims.push(assignment);
                }
            }
        }
        Some(victims)
    }

    /// Returns the ascending indices of the cheapest `candidates` that make one more task of
    /// `request` fit on one node. The list is empty if no node has such candidates.
    fn cheapest_node(
        &self,
        request: TaskRequest,
        candidates: &[Victims],
        queue_order: &[usize],
        capacity: &FreeCapacity,
        usage: &Usage<'_>,
    ) -> Vec<usize> {
        let mut by_node: Vec<Vec<usize>> = vec![Vec::new(); capacity.0.len()];
        for (index, group) in candidates.iter().enumerate() {
            for assignment in &group.tasks {
                let indices = &mut by_node[assignment.node.index()];
                if indices.last() != Some(&index) {
                    indices.push(index);
                }
            }
        }

        let mut best = Vec::new();
        let mut best_cost = None;
        for (node, indices) in capacity.nodes().zip(by_node) {
            let chosen = self.victims_on(node, indices, request, candidates, capacity, usage);
            let Some(chosen) = chosen else { continue };
            let Some(&last) = chosen.last() else { continue };
            let loss: u128 = chosen.iter().map(|index| candidates[*index].loss).sum();
            let cost = (donor_rank(queue_order, candidates[last].queue), loss, last);
            if best_cost.is_none_or(|best_cost| cost < best_cost) {
                best_cost = Some(cost);
                best = chosen;
            }
        }
        best
    }

    /// Returns the first of the `indices` into `candidates` that make one more task of `request`
    /// fit on `node`, in ascending order.
    fn victims_on(
        &self,
        node: NodeId,
        mut indices: Vec<usize>,
        request: TaskRequest,
        candidates: &[Victims],
        capacity: &FreeCapacity,
        usage: &Usage<'_>,
    ) -> Option<Vec<usize>> {
        let mut free = capacity.0[node.index()]?;
        for _ in 0..capacity.fit_count_on(node, &request.need) {
            free.reserve(&request.need);
        }

        let mut usage = usage.clone();
        let mut chosen = Vec::new();
        while !free.fits(&request.need) {
            let position = indices
                .iter()
                .position(|index| self.is_donor(candidates[*index].queue, request, &usage))?;
            let index = indices.remove(position);
            let group = &candidates[index];
            for assignment in &group.tasks {
                usage.add(group.queue, assignment.demand.amounts(), -1);
                if assignment.node == node {
                    free.release(&assignment.need);
                }
            }
            chosen.push(index);
        }

        // A later victim may free so much that an earlier one can be spared.
        for position in (0..chosen.len().saturating_sub(1)).rev() {
            let mut free_if_spared = free;
            for assignment in &candidates[chosen[position]].tasks {
                if assignment.node == node {
                    free_if_spared.reserve(&assignment.need);
                }
            }
            if free_if_spared.fits(&request.need) {
                free = free_if_spared;
                chosen.remove(position);
            }
        }
        chosen.order_by_key(|index| *index);
        Some(chosen)
    }

    /// Returns whether `request` may preempt tasks of `queue`, and could use their share.
    fn is_donor(&self, queue: usize, request: TaskRequest, usage: &Usage<'_>) -> bool {
        let demand = request.total_demand();
        usage.may_preempt(request.queue, demand, queue)
            && usage.limiting_queue(request.queue, demand).is_none_or(|limit| {
                self.batch.plan.queues.path_to_root(queue).any(|ancestor| ancestor == limit)
            })
    }

    /// Returns the groups of tasks that can be preempted in `queue`, with the cheapest last.
    fn candidates(&mut self, queue: usize) -> Vec<Victims> {
        let mut groups = Vec::new();
        for &job in &self.batch.plan.jobs_by_queue[queue] {
            let stage = self.stage(job);
            let progress = &self.batch.jobs[job];
            // The ledger is the scheduler's record of assignments. A recalled task is already being
            // stopped.
            let mut running: Vec<_> = self.ledger.jobs[job]
                .assignments
                .iter()
                .filter(|assignment| assignment.recall.is_none())
                .copied()
                .collect();
            // Skip a job that has only just started a task. Otherwise two queues could preempt each
            // other forever without the clock advancing.
            if running
                .iter()
                .any(|assignment| self.tasks.progress(assignment.task).since == self.now)
            {
                self.wake_at = self.wake_at.min(self.now + Duration::SECOND);
                continue;
            }

            let loss = |assignment: &Assignment| {
                let task = assignment.task;
                let done = self.tasks.progress(task).work_done(task, self.workers, self.now);
                u128::from(done.saturating_sub(stage.checkpointed_work(done)).0)
                    * u128::from(assignment.demand.cpu)
                    * u128::from(!assignment.is_copy)
            };
            running.order_by_key(loss);

            // Adding 1 ranks the whole gang after any single task of the same job.
            let gang_loss = running.iter().map(loss).sum::<u128>() + 1;
            let minimum = stage.gang_size.saturating_sub(progress.completed_tasks);
            let gang_members = if minimum > 1 {
                running.split_off(running.len().saturating_sub(minimum))
            } else {
                Vec::new()
            };
            for assignment in &running {
                groups.push(Victims { queue, loss: loss(assignment), tasks: vec![*assignment] });
            }
            if !gang_members.is_empty() {
                groups.push(Victims { queue, loss: gang_loss, tasks: gang_members });
            }
        }

        // On ties the job that is served last goes first.
        groups.order_by_key(|group: &Victims| !group.loss);
        groups
    }
}

/// Returns the position of `queue` from the end of `service_order`. Victims come from the lowest
/// rank first.
fn donor_rank(service_order: &[usize], queue: usize) -> Option<usize> {
    service_order.iter().rev().position(|other| *other == queue)
}

impl Batch {
    /// Marks the victims of `claim` to be recalled from their workers, and stores the claim, which
    /// reserves the freed nodes for its job.
    pub(super) fn mark_victims(
        &mut self,
        control_node: ReplicaId,
        mut claim: PreemptionClaim,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        let reclaimed =
            JobEvent::ShareReclaimed { job: claim.job as u16, tasks: claim.victims.len() as u32 };
        let cause = timeline.emit_job_event(sink, Site::Control(control_node), None, reclaimed);
        self.counts.preempted += claim.victims.len() as u64;

        claim.victims.order_by_key(|task| *task);
        let batch_ledger = self.batch_ledger_mut(control_node);
        let assignments = batch_ledger.jobs.iter_mut().flat_map(|job| &mut job.assignments);
        for assignment in
            assignments.filter(|assignment| claim.victims.binary_search(&assignment.task).is_ok())
        {
            assignment.request_recall(cause);
        }
        batch_ledger.claim = Some(claim);
    }
}
