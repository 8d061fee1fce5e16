//! Speculative execution of stragglers with the LATE (Longest Approximate Time to End) algorithm
//! ([`switchyard_policies::batch::speculate`]).
//!
//! A job's stage is checked once all its tasks are assigned. Its progress rates come from its
//! running and completed tasks. As in Hadoop's own speculator, a task is copied only if a new task
//! of median rate would end before it. A node's progress is its number of finished tasks per
//! processor. Members of gangs are not copied, and no task is copied twice.
//!
//! A copy is made when a node has room for it. While other jobs wait, they would take all room
//! between two checks, so the copy is then made at once and waits in their line.

use super::scheduler::BatchScheduler;
use super::{Batch, BatchTask};
use crate::world::Timer;
use crate::world::context::{Context, read_context};
use crate::world::timeline::Timeline;
use crate::world::workers::worker::Worker;
use switchyard_base::ids::{NodeId, ReplicaId};
use switchyard_base::order::Sort as _;
use switchyard_policies::balance::NodeState;
use switchyard_policies::batch::speculate::{LateScheduler, TaskProgress};

/// Returns the value below which the fraction `share` of `values` lies. No value may be negative.
fn quantile(mut values: Vec<f64>, share: f64) -> f64 {
    values.order_by_key(|value| value.to_bits());
    let index = (values.len() as f64 * share).ceil() as usize;
    values.get(index).or(values.last()).copied().unwrap_or(0.0)
}

/// Returns the rate below which a task is slow: the quantile `share` of `rates`, raised so that
/// tasks which are as slow as one below it count too.
fn slow_rate(mut rates: Vec<f64>, share: f64) -> f64 {
    /// The relative difference of rates that the rounding of times can cause.
    const ROUNDING: f64 = 1e-4;

    rates.order_by_key(|rate| rate.to_bits());
    let slow_count = (rates.len() as f64 * share).ceil() as usize;
    let tied = rates[..slow_count].last().map_or(0.0, |rate| (rate * (1.0 + ROUNDING)).next_up());
    quantile(rates, share).max(tied)
}

impl Batch {
    /// Sets the timer of the next check for stragglers, unless all jobs have ended.
    pub(super) fn set_speculation_timer(&self, timeline: &mut Timeline) {
        if self.jobs.iter().any(|job| job.ended.is_none()) {
            timeline.set_timer_after(self.plan.spec.late.every, Timer::Speculate);
        }
    }

    /// Updates the set of slow nodes, and returns the tasks to copy, each with its progress.
    pub(super) fn choose_stragglers(
        &mut self,
        leader: ReplicaId,
        cx: &mut Context<'_>,
    ) -> Vec<(BatchTask, f64)> {
        let config = self.plan.spec.late;
        let progress = |worker: &Worker| {
            worker.finished_count as f64 / f64::from(worker.host_server.capacity.cpu)
        };
        let in_service = || cx.workers.iter().filter(|worker| !worker.removed);
        // `config.slow` is the quantile below which a node or a task counts as slow.
        let slow_threshold = quantile(in_service().map(progress).collect(), config.slow);
        let slow: Vec<_> =
            cx.workers.iter().map(|worker| progress(worker) < slow_threshold).collect();
        let processors: f64 =
            in_service().map(|worker| f64::from(worker.host_server.capacity.cpu) / 1_000.0).sum();
        self.slow_nodes = slow;

        // The leader's record of the jobs' assignments and waiting copies.
        let batch_ledger = self.batch_ledger_mut(leader);
        let mut copies = batch_ledger.copies.len()
            + batch_ledger
                .jobs
                .iter()
                .flat_map(|job| &job.assignments)
                .filter(|assignment| assignment.is_copy)
                .count();
        // The set of slow nodes has been updated, so waiting copies may now be placeable.
        let has_waiting_copies = !batch_ledger.copies.is_empty();
        cx.control_plane.dispatcher_mut(leader).needs_decision |= has_waiting_copies;

        let max_copies = ((processors * config.copies) as usize).max(1);
        let mut scheduler = self.scheduler(leader, &read_context!(cx));
        let mut chosen = Vec::new();
        for job in 0..self.jobs.len() {
            let found = scheduler.slow_tasks(job, max_copies.saturating_sub(copies));
            copies += found.len();
            chosen.extend(found);
        }
        self.counts.copies += chosen.len() as u32;
        chosen
    }
}

impl BatchScheduler<'_> {
    /// Returns up to `max_copies` tasks of `job` that should be copied, with their progress.
    /// Deducts the copies from the free capacity of the scheduler.
    fn slow_tasks(&mut self, job: usize, max_copies: usize) -> Vec<(BatchTask, f64)> {
        let Self { batch, workers, tasks, now, .. } = *self;
        let need = self.task_demand(job);
        let job_ledger = &self.ledger.jobs[job];
        let progress = &batch.jobs[job];
        let config = batch.plan.spec.late;
        let is_due = max_copies > 0
            && job_ledger.waiting.is_empty()
            && !job_ledger.assignments.is_empty()
            && self.stage(job).gang_size == 1;
        if !is_due || progress.slots.is_empty() {
            return Vec::new();
        }
        let is_contended = self.ledger.jobs.iter().any(|other| !other.waiting.is_empty());
        if !is_contended && self.free_capacity.total_fit_count(&need) == 0 {
            return Vec::new();
        }

        let mut originals = Vec::new();
        let mut running = Vec::new();
        // Skip the tasks that are being recalled from their workers.
        for assignment in job_ledger.placed_originals(progress.stage).filter(|assignment| {
            assignment.recall.is_none() && tasks.progress(assignment.task).since < now
        }) {
            let (Some(batch_task), Some(task)) =
                (batch.batch_task(assignment.task), tasks.get(assignment.task))
            else {
                continue;
            };
            // A task on a node that has crashed shows no progress.
            let worker = &workers[assignment.node];
            let on_worker = worker
                .host_server
                .running
                .iter()
                .find(|running| running.item.task == assignment.task);
            let done = on_worker.map_or(batch_task.checkpointed_work, |running| {
                worker.host_server.current_item(running, now).done
            });
            let share = done.saturating_sub(batch_task.checkpointed_work).0 as f64
                / task.work.saturating_sub(batch_task.checkpointed_work).0.max(1) as f64;
            let copied = progress.slots[batch_task.index].is_copied
                || batch.cancellation(assignment.task).is_some();
            running.push(TaskProgress {
                age: now.since(task.progress.since).as_secs_f64(),
                progress: share,
                copied,
            });
            originals.push((batch_task, assignment.node));
        }

        let rates: Vec<_> = running
            .iter()
            .map(|task| task.progress / task.age)
            .chain(progress.rates.iter().copied())
            .collect();
        let median_duration = 1.0 / quantile(rates.clone(), 0.5);
        for task in &mut running {
            task.copied |= task.estimated_seconds_left() <= median_duration;
        }
        let rule = LateScheduler {
            slow_rate: slow_rate(rates, config.slow),
            minimum_age: config.min_age.as_secs_f64(),
            copies_max: max_copies as u32,
        };

        let mut chosen = Vec::new();
        while let Some(index) = rule.task_to_copy(&running, chosen.len() as u32) {
            running[index].copied = true;
            let (batch_task, original_node) = originals[index];
            let is_eligible =
                |node: &NodeId| *node != original_node && !batch.slow_nodes[node.index()];
            let mut eligible = self.free_capacity.nodes().filter(is_eligible);
            let with_room = self.free_capacity.node_with_most_free_cpu(&mut eligible, &need);
            if let Some(node) = with_room {
                self.free_capacity.try_allocate(node, &need);
            }

            let could_run =
                |node: &NodeState| node.up && node.capacity.fits(&need) && is_eligible(&node.id);
            if with_room.is_some() || is_contended && self.dispatcher.nodes.iter().any(could_run) {
                chosen.push((batch_task, running[index].progress));
            }
        }
        chosen
    }
}
