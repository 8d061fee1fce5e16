//! A job's task on its worker: it fetches its input first, and when it is stopped it falls back to
//! its last checkpoint.
//!
//! Blocks, outputs and checkpoints outlive their nodes, and fetches do not compete for the network.
//! The members of a gang neither wait for each other nor write their checkpoints together.

use super::{Batch, BatchTask};
use crate::world::World;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, Seq, TaskId};
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{AnySink, JobEvent, Site};

/// The upper limit on the size of one fetch, in thousandths of the scenario's unit of data.
const MAX_FETCH_SIZE: f64 = 1e13;

impl Batch {
    pub(super) fn record_waste(&mut self, batch_task: BatchTask, work: Duration) {
        let cpu = self.plan.stages[batch_task.job][batch_task.stage].attributes.demand.cpu;
        self.counts.wasted += work.as_secs_f64() * f64::from(cpu) / 1_000.0;
    }
}

impl World {
    /// Returns the time that a batch task needs to fetch its input after starting on `node`, and
    /// reports the fetch. `cause` is the task's start event.
    #[inline(never)]
    pub(in crate::world) fn fetch_input(
        &mut self,
        task: TaskId,
        node: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Duration {
        let Some(batch_task) = self.batch().batch_task(task) else { return Duration::ZERO };
        let now = self.now;
        let batch = self.batch_mut();
        let specs = &batch.plan.spec.jobs[batch_task.job].stages;
        let stage = &batch.plan.stages[batch_task.job][batch_task.stage];
        let weight = stage.tasks[batch_task.index].weight;
        let progress = &mut batch.jobs[batch_task.job];
        progress.started.get_or_insert(now);
        let is_local = stage.block_holders(batch_task.index).contains(&node);
        let block_size = specs[batch_task.stage].input.map_or(0.0, |input| {
            batch.counts.local_starts += u64::from(is_local);
            batch.counts.remote_starts += u64::from(!is_local);
            if is_local { 0.0 } else { input.size * weight }
        });
        let output = batch_task
            .stage
            .checked_sub(1)
            .map_or(0.0, |previous_stage| specs[previous_stage].output);
        let shuffled = output * progress.remote_output(node) * weight / stage.tasks.len() as f64;
        let time = self
            .setup
            .transfer_time(((block_size + shuffled) * 1_000.0).min(MAX_FETCH_SIZE) as u64)
            .min(Duration::LONGEST);
        if !time.is_zero() {
            self.emit_job_event(
                sink,
                Site::Worker(node),
                cause,
                JobEvent::InputFetching { task, shuffle: shuffled > 0.0, time },
            );
        }
        time
    }

    /// Rolls a stopped or lost task back to its last checkpoint, counts the lost work, and returns
    /// the item with which the task resumes.
    #[inline(never)]
    pub(in crate::world) fn roll_back_task(
        &mut self,
        node: NodeId,
        item: Item,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Item {
        let Some(batch_task) = self.batch().batch_task(item.task) else { return item };
        let saved = self.save_checkpoint(&item);
        let lost = item.done.saturating_sub(saved);
        self.batch_mut().record_waste(batch_task, lost);
        if !lost.is_zero() && self.batch().cancellation(item.task).is_none() {
            self.emit_job_event(
                sink,
                Site::Worker(node),
                cause,
                JobEvent::WorkLost { task: item.task, lost, kept: saved },
            );
        }
        self.resume_from_checkpoint(item)
    }

    /// Records the last checkpoint that `item` has reached, and returns the work that it saves.
    fn save_checkpoint(&mut self, item: &Item) -> Duration {
        let batch = self.batch_mut();
        let Some(batch_task) = batch.index_of(item.task).map(|index| &mut batch.tasks[index])
        else {
            return item.done;
        };
        let saved =
            batch.plan.stages[batch_task.job][batch_task.stage].checkpointed_work(item.done);
        batch_task.checkpointed_work = batch_task.checkpointed_work.max(saved);
        saved
    }

    /// Returns `item` reset to its last checkpoint, which may have been written by a node that was
    /// declared dead but still runs the task.
    #[inline(never)]
    pub(in crate::world) fn resume_from_checkpoint(&mut self, item: Item) -> Item {
        if self.tasks.get(item.task).is_some_and(|task| task.running_count > 0) {
            let orphan = self.workers.iter().find_map(|worker| {
                let running = worker
                    .host_server
                    .running
                    .iter()
                    .find(|running| running.item.task == item.task)?;
                Some(worker.host_server.current_item(running, self.now))
            });
            orphan.map(|orphan| self.save_checkpoint(&orphan));
        }
        let (Some(batch_task), Some(task)) =
            (self.batch().batch_task(item.task), self.tasks.get(item.task))
        else {
            return item;
        };
        Item {
            queued: item.queued,
            ..task.to_queue_item(
                item.task,
                task.work.saturating_sub(batch_task.checkpointed_work),
                item.attempt,
            )
        }
    }

    /// Rolls back every batch task that is running on `node`, when the worker loses them.
    #[inline(never)]
    pub(in crate::world) fn roll_back_batch_tasks(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let worker = &self.workers[node.index()];
        let running: Vec<_> = worker
            .host_server
            .running
            .iter()
            .map(|entry| (worker.host_server.current_item(entry, self.now), entry.start_event))
            .collect();
        for (item, started) in running {
            self.roll_back_task(node, item, started, sink);
        }
    }
}
