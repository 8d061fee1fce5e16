//! Speculative execution of stragglers, by LATE ([`switchyard_policies::batch::speculate`]).
//!
//! A stage is looked at once all its tasks have nodes. Its rates are those of its tasks that run or are done. As in Hadoop's
//! own speculator, a task is copied only if a task of median rate would end before it. A node's progress is the tasks that it
//! has done, for each processor. Members of gangs are not copied, and no task twice.

use super::BatchTask;
use super::scheduler::BatchScheduler;
use crate::world::workers::worker::Worker;
use crate::world::{Timer, World};
use switchyard_base::ids::NodeId;
use switchyard_base::order::Sort as _;
use switchyard_policies::batch::speculate::{Late, Running};
use switchyard_trace::trace::{AnySink, JobEvent, Site};

/// The value below which this share of some numbers lies; none of them is negative.
fn quantile(mut values: Vec<f64>, share: f64) -> f64 {
    values.order_by_key(|value| value.to_bits());
    let place = (values.len() as f64 * share).ceil() as usize;
    values.get(place).or(values.last()).copied().unwrap_or(0.0)
}

impl World {
    pub(super) fn speculate(&mut self, sink: &mut AnySink<'_>) {
        let late = self.batch().plan.spec.late;
        if self.batch().jobs.iter().any(|job| job.ended.is_none()) {
            self.set_timer_at(self.now + late.every, Timer::Speculate);
        }
        let Some(control) = self.serving_control() else { return };
        let progress = |worker: &Worker| worker.finished_count as f64 / f64::from(worker.own_server.capacity.cpu);
        let in_service = || self.workers.iter().filter(|worker| !worker.removed);
        let least = quantile(in_service().map(progress).collect(), late.slow);
        let slow: Vec<_> = self.workers.iter().map(|worker| progress(worker) < least).collect();
        let processors: f64 = in_service().map(|worker| f64::from(worker.own_server.capacity.cpu) / 1_000.0).sum();
        let batch = self.batch_mut();
        batch.slow_nodes = slow;
        let ledgers = batch.batch_ledger_mut(control);
        let mut copies =
            ledgers.copies.len() + ledgers.jobs.iter().flat_map(|job| &job.assignments).filter(|it| it.is_copy).count();
        // Which nodes are slow has changed for the copies that wait.
        let waits = !ledgers.copies.is_empty();
        self.control_nodes[control.index()].dispatcher.needs_decision |= waits;
        let most = ((processors * late.copies) as usize).max(1);
        let mut scheduler = self.batch_scheduler(control);
        let mut chosen = Vec::new();
        for job in 0..self.batch().jobs.len() {
            let found = self.slow_tasks(&mut scheduler, job, most.saturating_sub(copies));
            copies += found.len();
            chosen.extend(found);
        }
        for (BatchTask { task, job, index, .. }, progress) in chosen {
            self.batch_mut().counts.copies += 1;
            let launched = JobEvent::CopyLaunched { task, progress: (progress * 100.0) as u8 };
            let cause = self.emit_job_event(sink, Site::Control(control), None, launched);
            self.submit_batch_task(job, index, true, cause, sink);
        }
    }

    /// At most so many tasks of a job that are to be copied, with their progress. Takes room for them.
    fn slow_tasks(&self, scheduler: &mut BatchScheduler, job: usize, most: usize) -> Vec<(BatchTask, f64)> {
        let batch = scheduler.batch;
        let need = scheduler.need(job);
        let ledgers = &scheduler.ledger.jobs[job];
        let progress = &batch.jobs[job];
        let late = batch.plan.spec.late;
        let is_due = most > 0
            && ledgers.waiting.is_empty()
            && !ledgers.assignments.is_empty()
            && scheduler.stage(job).gang_size == 1;
        if !is_due || progress.slots.is_empty() || scheduler.free_capacity.count(&need) == 0 {
            return Vec::new();
        }
        let mut members = Vec::new();
        let mut running = Vec::new();
        for given in
            ledgers.placed_originals(progress.stage).filter(|given| given.recall.is_none() && given.since < self.now)
        {
            let (Some(member), Some(task)) = (batch.batch_task(given.task), self.tasks.get(given.task)) else {
                continue;
            };
            // A task on a node that has crashed shows no progress.
            let worker = &self.workers[given.node.index()];
            let here = worker.own_server.running.iter().find(|running| running.item.task == given.task);
            let done =
                here.map_or(member.checkpointed_work, |running| worker.own_server.current_item(running, self.now).done);
            let share = done.saturating_sub(member.checkpointed_work).0 as f64
                / task.work.saturating_sub(member.checkpointed_work).0.max(1) as f64;
            let copied = progress.slots[member.index].is_copied || batch.cancellation(given.task).is_some();
            running.push(Running { age: self.now.since(given.since).as_secs_f64(), progress: share, copied });
            members.push((member, given.node));
        }
        let rates: Vec<_> =
            running.iter().map(|it| it.progress / it.age).chain(progress.rates.iter().copied()).collect();
        let usual = 1.0 / quantile(rates.clone(), 0.5);
        running.iter_mut().for_each(|task| task.copied |= task.left() <= usual);
        let rule = Late {
            slow_rate: quantile(rates, late.slow),
            minimum_age: late.min_age.as_secs_f64(),
            copies_max: most as u32,
        };
        let mut chosen = Vec::new();
        while let Some(place) = rule.copy(&running, chosen.len() as u32) {
            running[place].copied = true;
            let (member, own) = members[place];
            let is_fit = |node: &NodeId| *node != own && !batch.slow_nodes[node.index()];
            if let Some(node) =
                scheduler.free_capacity.widest(&mut scheduler.free_capacity.nodes().filter(is_fit), &need)
            {
                scheduler.free_capacity.take(node, &need);
                chosen.push((member, running[place].progress));
            }
        }
        chosen
    }
}
