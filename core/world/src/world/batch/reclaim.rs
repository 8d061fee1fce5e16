//! Preemption for a queue's guaranteed share: the choice of victims.
//!
//! The queue that is served last gives first, and of its tasks those that lose the least: copies, then what has done the least
//! since its last checkpoint. The minimum of a gang goes as one. Then, backwards, whatever need not go stays.

use super::batch_ledger::{Assignment, Claim};
use super::scheduler::{BatchScheduler, TaskRequest};
use crate::world::World;
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;
use switchyard_base::order::Sort as _;
use switchyard_trace::trace::{AnySink, JobEvent, Site};

/// Tasks that go together, with the processor time that they lose.
type Victims = (u128, Vec<Assignment>);

impl BatchScheduler<'_> {
    /// The room that a job may take from other queues; `None` when that is not enough.
    pub fn claim(&mut self, ask: TaskRequest) -> Option<Claim> {
        let own = self.batch.plan.queue_of[ask.job];
        let count = ask.count as u64;
        let mut room = self.free_capacity.clone();
        let mut usage = self.usage.clone();
        let mut taken = Vec::new();
        let mut candidates: Vec<Option<Vec<Victims>>> = vec![None; self.batch.plan.jobs_by_queue.len()];
        let mut fit = room.count(&ask.need);
        while fit < count {
            let mut owing = usage.order().into_iter().rev().filter(|queue| usage.may_take(own, ask.total(), *queue));
            let (queue, victims) = owing.find_map(|queue| {
                Some((queue, candidates[queue].get_or_insert_with(|| self.candidates(queue)).pop()?.1))
            })?;
            for given in &victims {
                fit += room.give(given.node, &given.need, &ask.need);
                usage.add(queue, given.need.amounts(), -1);
            }
            taken.push(victims);
        }
        let mut victims = Vec::new();
        for together in taken.into_iter().rev() {
            for given in &together {
                fit -= room.on(given.node, &ask.need);
                room.take(given.node, &given.need);
                fit += room.on(given.node, &ask.need);
            }
            if fit < count {
                fit += together.iter().map(|given| room.give(given.node, &given.need, &ask.need)).sum::<u64>();
                victims.extend(together.iter().map(|given| given.task));
            }
        }
        let nodes = room.nodes().filter(|node| room.on(*node, &ask.need) > 0).collect();
        Some(Claim { job: ask.job, nodes, victims })
    }

    /// What a queue can give, the cheapest last.
    fn candidates(&mut self, queue: usize) -> Vec<Victims> {
        let mut all = Vec::new();
        for &job in &self.batch.plan.jobs_by_queue[queue] {
            let stage = self.stage(job);
            let progress = &self.batch.jobs[job];
            let mut running: Vec<_> =
                self.ledger.jobs[job].assignments.iter().filter(|it| it.recall.is_none()).copied().collect();
            // Two queues could take the same room from each other for ever without the clock moving.
            if running.iter().any(|given| given.since == self.now) {
                self.wake_at = self.wake_at.min(self.now + Duration::SECOND);
                continue;
            }
            let loss = |given: &Assignment| {
                let ran = self.now.since(given.since);
                u128::from(ran.saturating_sub(stage.checkpointed_work(ran)).0)
                    * u128::from(given.need.cpu)
                    * u128::from(!given.is_copy)
            };
            running.order_by_key(loss);
            let whole = running.iter().map(loss).sum::<u128>() + 1;
            let minimum = stage.gang_size.saturating_sub(progress.done);
            let core = if minimum > 1 { running.split_off(running.len().saturating_sub(minimum)) } else { Vec::new() };
            all.extend(running.iter().map(|given| (loss(given), vec![*given])));
            all.extend(Some((whole, core)).filter(|(_, core)| !core.is_empty()));
        }
        // On ties the job that is served last goes first.
        all.order_by_key(|(loss, _)| !*loss);
        all
    }
}

impl World {
    /// Marks the victims of a claim.
    pub(super) fn mark_victims(&mut self, control: ReplicaId, mut claim: Claim, sink: &mut AnySink<'_>) {
        let reclaimed = JobEvent::ShareReclaimed { job: claim.job as u16, tasks: claim.victims.len() as u32 };
        let cause = self.emit_job_event(sink, Site::Control(control), None, reclaimed);
        let batch = self.batch_mut();
        batch.counts.preempted += claim.victims.len() as u64;
        claim.victims.order_by_key(|task| *task);
        let ledgers = batch.batch_ledger_mut(control);
        let given = ledgers.jobs.iter_mut().flat_map(|job| &mut job.assignments);
        given
            .filter(|given| claim.victims.binary_search(&given.task).is_ok())
            .for_each(|given| given.request_recall(cause));
        ledgers.claim = Some(claim);
    }
}
