//! The metrics of jobs and queues, and their view.

use crate::view::{BatchJobView, BatchQueueView, BatchStageView, BatchStatus, BatchView};
use crate::world::World;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::ReplicaId;
use switchyard_policies::batch::hierarchy::{Amounts, Usage};
use switchyard_scenario::Shared;

#[derive(Clone, Default)]
pub(super) struct BatchCounts {
    pub preempted: u64,
    /// Processor seconds.
    pub wasted: f64,
    pub copies: u32,
    pub copies_won: u32,
    /// Starts of tasks with input: away from it, and beside it.
    pub starts_by_locality: [u64; 2],
    /// By queue: since when it waits for its guarantee, and the longest such wait that is over.
    starved: Vec<(Option<Time>, Duration)>,
}

impl BatchCounts {
    pub fn new(queues: usize) -> Self {
        Self { starved: vec![(None, Duration::ZERO); queues], ..Self::default() }
    }
}

impl World {
    /// After the scheduler's work: which queues have tasks waiting that their guarantee covers.
    pub(super) fn note_starved(&mut self, control: ReplicaId) {
        let mut starves = vec![false; self.batch().counts.starved.len()];
        if starves.is_empty() {
            return;
        }
        let scheduler = self.batch_scheduler(control);
        let plan = &self.batch().plan;
        let now = self.now;
        for ask in scheduler.requests() {
            for queue in plan.queues.path(plan.queue_of[ask.job]) {
                starves[queue] |= scheduler.usage.is_owed(queue, ask.total());
            }
        }
        for ((since, longest), starves) in self.batch_mut().counts.starved.iter_mut().zip(starves) {
            *longest = (*longest).max(now.since(since.unwrap_or(now)));
            *since = starves.then_some(since.unwrap_or(now));
        }
    }

    #[inline(never)]
    pub(in crate::world) fn batch_view(&self) -> Shared<BatchView> {
        let plan = &self.batch().plan;
        let counts = &self.batch().counts;
        let mut jobs: Vec<_> = (0..plan.stages.len()).map(|job| self.job_view(job)).collect();
        let usage = self.count_running(&mut jobs);
        let queue = |(place, (since, longest)): (usize, &(Option<Time>, Duration))| BatchQueueView {
            name: plan.spec.queues[place].name.clone(),
            depth: plan.queues.path(place).count() as u32 - 1,
            guaranteed: plan.queues.guaranteed(place),
            share: usage.share(place),
            starved: (*longest).max(self.now.since(since.unwrap_or(self.now))).as_secs_f64(),
        };
        let done = || jobs.iter().filter(|job| job.status == BatchStatus::Done).filter_map(|job| job.turnaround);
        let ratio = |part: f64, whole: f64| (whole > 0.0).then(|| part / whole);
        let [away, beside] = counts.starts_by_locality.map(|starts| starts as f64);
        Shared::from(BatchView {
            queues: counts.starved.iter().enumerate().map(queue).collect(),
            done: done().count() as u32,
            turnaround: ratio(done().sum(), done().count() as f64),
            preempted: counts.preempted,
            wasted: counts.wasted,
            copies: counts.copies,
            copies_won: counts.copies_won,
            locality: ratio(beside, away + beside),
            jobs,
        })
    }

    /// A job as if none of its tasks ran.
    fn job_view(&self, job: usize) -> BatchJobView {
        let batch = self.batch();
        let spec = &batch.plan.spec.jobs[job];
        let progress = &batch.jobs[job];
        let stage = |(place, stage): (usize, &super::plan::StagePlan)| {
            let tasks = stage.tasks.len() as u32;
            let done =
                if place < progress.stage { tasks } else { progress.done as u32 * u32::from(place == progress.stage) };
            BatchStageView { class: stage.class, tasks, done, running: 0, fetching: 0, copies: 0 }
        };
        BatchJobView {
            name: spec.name.clone(),
            status: match progress.ended {
                Some(_) if progress.failed => BatchStatus::Failed,
                Some(_) => BatchStatus::Done,
                None if progress.stage == 0 && progress.slots.is_empty() => BatchStatus::Expected,
                None => BatchStatus::Waiting,
            },
            wait: progress
                .started
                .or(progress.ended)
                .unwrap_or(self.now)
                .max(spec.arrival)
                .since(spec.arrival)
                .as_secs_f64(),
            turnaround: progress.ended.map(|ended| ended.since(spec.arrival).as_secs_f64()),
            held: self
                .serving_batch_ledger()
                .and_then(|ledgers| ledgers.jobs.get(job))
                .map_or(0, |it| it.held_nodes.len() as u32),
            stages: batch.plan.stages[job].iter().enumerate().map(stage).collect(),
        }
    }

    /// Counts what the workers run among the jobs, and among the queues.
    fn count_running(&self, jobs: &mut [BatchJobView]) -> Usage<'_> {
        let batch = self.batch();
        let up = self
            .workers
            .iter()
            .filter(|worker| worker.is_reachable())
            .map(|worker| worker.own_server.capacity.amounts::<i64>());
        let mut usage =
            batch.plan.queues.usage(up.fold([0; 3], |sum: Amounts, it| std::array::from_fn(|at| sum[at] + it[at])));
        for running in self.workers.iter().flat_map(|worker| &worker.own_server.running) {
            let Some(member) = batch.batch_task(running.item.task) else { continue };
            usage.add(batch.plan.queue_of[member.job], running.item.demand.amounts(), 1);
            let is_current = self
                .tasks
                .get(member.task)
                .is_some_and(|it| it.attempt == running.item.attempt && it.ended_at.is_none());
            if !is_current || batch.cancellation(member.task).is_some() {
                continue;
            }
            let job = &mut jobs[member.job];
            job.status = BatchStatus::Running;
            let stage = &mut job.stages[member.stage];
            if member.is_copy {
                stage.copies += 1;
            } else if running.since > self.now {
                stage.fetching += 1;
            } else {
                stage.running += 1;
            }
        }
        usage
    }
}
