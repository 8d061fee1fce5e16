//! Preemption for a queue's guaranteed share: the choice of victims.
//!
//! Victims come first from the queue that is last in scheduling order. Within a queue, the tasks
//! that lose the least work go first: speculative copies, then those that have done the least since
//! their last checkpoint. The minimum members of a gang are preempted as a unit. A second pass in
//! reverse order spares every victim that turns out not to be needed.
//!
//! A queue whose ancestor is at its `max` reclaims from the other queues below that ancestor, even
//! if the cluster has free capacity.

use super::batch_ledger::{Assignment, PreemptionClaim};
use super::scheduler::{BatchScheduler, TaskRequest};
use crate::world::batch::Batch;
use crate::world::timeline::Timeline;
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;
use switchyard_base::order::Sort as _;
use switchyard_policies::batch::hierarchy::Amounts;
use switchyard_trace::trace::{AnySink, JobEvent, Site};

/// The processor time that a group of tasks would lose, and those tasks, which must be preempted
/// together.
type Victims = (u128, Vec<Assignment>);

impl BatchScheduler<'_> {
    /// Plans a preemption for `request`, unless one was `tried` for the same queue and size.
    /// Planning is costly, because it visits all running tasks.
    pub fn claim_once(
        &mut self,
        request: TaskRequest,
        tried: &mut Vec<(usize, Amounts)>,
    ) -> Option<PreemptionClaim> {
        let key = (self.batch.plan.queue_of[request.job], request.total_demand());
        if tried.contains(&key) {
            return None;
        }
        tried.push(key);
        self.plan_preemption(request)
    }

    /// Returns the tasks of other queues to preempt for `request` and the nodes that this frees, or
    /// `None` if preemption cannot free enough.
    fn plan_preemption(&mut self, request: TaskRequest) -> Option<PreemptionClaim> {
        let requesting_queue = self.batch.plan.queue_of[request.job];
        let queues = &self.batch.plan.queues;
        let demand = request.total_demand();
        let count = request.count as u64;
        let mut capacity = self.free_capacity.clone();
        let mut usage = self.usage.clone();
        let mut taken = Vec::new();
        let mut candidates: Vec<Option<Vec<Victims>>> =
            vec![None; self.batch.plan.jobs_by_queue.len()];

        // `need` is the resource demand of one task.
        let mut fitting_tasks = capacity.total_fit_count(&request.need);
        while fitting_tasks < count || !usage.admits(requesting_queue, demand) {
            let limit = usage.limiting_queue(requesting_queue, demand);
            let mut donor_queues = usage.service_order().into_iter().rev().filter(|queue| {
                usage.may_preempt(requesting_queue, demand, *queue)
                    && limit.is_none_or(|limit| {
                        queues.path_to_root(*queue).any(|ancestor| ancestor == limit)
                    })
            });
            let (queue, victims) = donor_queues.find_map(|queue| {
                let (_, group) =
                    candidates[queue].get_or_insert_with(|| self.candidates(queue)).pop()?;
                Some((queue, group))
            })?;
            for assignment in &victims {
                fitting_tasks += capacity.release(assignment.node, &assignment.need, &request.need);
                usage.add(queue, assignment.need.amounts(), -1);
            }
            taken.push((queue, victims));
        }

        let mut victims = Vec::new();
        // Try to spare each group, and keep it as a victim only if the request no longer fits.
        for (queue, group) in taken.into_iter().rev() {
            for assignment in &group {
                fitting_tasks -= capacity.fit_count_on(assignment.node, &request.need);
                capacity.try_allocate(assignment.node, &assignment.need);
                fitting_tasks += capacity.fit_count_on(assignment.node, &request.need);
                usage.add(queue, assignment.need.amounts(), 1);
            }
            if fitting_tasks < count || !usage.admits(requesting_queue, demand) {
                for assignment in &group {
                    fitting_tasks +=
                        capacity.release(assignment.node, &assignment.need, &request.need);
                    usage.add(queue, assignment.need.amounts(), -1);
                    victims.push(assignment.task);
                }
            }
        }

        let nodes = capacity
            .nodes()
            .filter(|node| capacity.fit_count_on(*node, &request.need) > 0)
            .collect();
        let is_limited = self.limiting_queue(&request).is_some();
        Some(PreemptionClaim { job: request.job, nodes, victims, is_limited })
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
                    * u128::from(assignment.need.cpu)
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
            groups.extend(running.iter().map(|assignment| (loss(assignment), vec![*assignment])));
            if !gang_members.is_empty() {
                groups.push((gang_loss, gang_members));
            }
        }

        // On ties the job that is served last goes first.
        groups.order_by_key(|(loss, _)| !*loss);
        groups
    }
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
