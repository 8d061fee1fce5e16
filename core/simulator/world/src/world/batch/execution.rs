//! A job's task on its worker: it fetches its input first, and when it is stopped it falls back to
//! its last checkpoint.
//!
//! Input blocks, outputs and checkpoints outlive their nodes, and fetches do not compete for the
//! network. The members of a gang neither wait for each other nor write their checkpoints together.

use super::{Batch, BatchTask};
use crate::world::clients::source::Tasks;
use crate::world::context::Context;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, Seq, TaskId};
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{AnySink, JobEvent, Site};

/// The upper limit on the size of one fetch, in thousandths of the scenario's unit of data.
const MAX_FETCH_SIZE: f64 = 1e13;

impl Batch {
    /// Returns the time that a batch task needs to fetch its input after starting on `node`, and
    /// reports the fetch. `cause` is the task's start event.
    #[inline(never)]
    pub fn fetch_input(
        &mut self,
        task: TaskId,
        node: NodeId,
        cause: Option<Seq>,
        setup: &Setup,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) -> Duration {
        let Some(batch_task) = self.batch_task(task) else { return Duration::ZERO };
        self.jobs[batch_task.job].started.get_or_insert(timeline.now);
        if self.plan.spec.jobs[batch_task.job].stages[batch_task.stage].input.is_some() {
            let is_local = self.holds_input(batch_task, node);
            self.counts.local_starts += u64::from(is_local);
            self.counts.remote_starts += u64::from(!is_local);
        }

        let time = self.time_to_fetch(task, node, setup).unwrap_or_default();
        if !time.is_zero() {
            let shuffle = self.shuffled_size(batch_task, node) > 0.0;
            timeline.emit_job_event(
                sink,
                Site::Worker(node),
                cause,
                JobEvent::InputFetching { task, shuffle, time },
            );
        }
        time
    }

    /// Returns the time that `task` needs to fetch its input on `node`, if it is a batch task.
    #[inline(never)]
    pub fn time_to_fetch(&self, task: TaskId, node: NodeId, setup: &Setup) -> Option<Duration> {
        let batch_task @ BatchTask { job, stage, index, .. } = self.batch_task(task)?;
        let mut size = self.shuffled_size(batch_task, node);
        if let Some(input) = self.plan.spec.jobs[job].stages[stage].input
            && !self.holds_input(batch_task, node)
        {
            size += input.size * self.plan.stages[job][stage].tasks[index].weight;
        }
        Some(
            setup.transfer_time((size * 1_000.0).min(MAX_FETCH_SIZE) as u64).min(Duration::LONGEST),
        )
    }

    /// Returns whether `node` holds the input block of a task.
    pub(super) fn holds_input(&self, task: BatchTask, node: NodeId) -> bool {
        self.plan.stages[task.job][task.stage].block_holders(task.index).contains(&node)
    }

    /// Returns how much of the previous stage's output a task on `node` fetches from other nodes.
    fn shuffled_size(&self, BatchTask { job, stage, index, .. }: BatchTask, node: NodeId) -> f64 {
        let Some(previous) = stage.checked_sub(1) else { return 0.0 };
        let output = self.plan.spec.jobs[job].stages[previous].output;
        let tasks = &self.plan.stages[job][stage].tasks;
        output * self.jobs[job].remote_output(node) * tasks[index].weight / tasks.len() as f64
    }

    /// Records the last checkpoint that `item` (a task as a queue sees it) has reached on `node`,
    /// and returns the work that it saves.
    fn save_checkpoint(&mut self, item: &Item, node: NodeId, workers: &Workers) -> Duration {
        let Some(index) = self.index_of(item.task) else { return item.done };
        let BatchTask { job, stage, checkpointed_work, .. } = self.tasks[index];
        let saved = self.plan.stages[job][stage].checkpointed_work(item.done);
        let time = self.time_spent(item.task, node, checkpointed_work..saved, workers);

        let batch_task = &mut self.tasks[index];
        batch_task.checkpointed_work = checkpointed_work.max(saved);
        batch_task.checkpointed_time += time;
        saved
    }

    /// Returns `item` reset to its last checkpoint, which may have been written by a node that was
    /// declared dead but still runs the task.
    #[inline(never)]
    pub fn resume_from_checkpoint(
        &mut self,
        item: Item,
        workers: &Workers,
        tasks: &Tasks,
        now: Time,
    ) -> Item {
        if tasks.get(item.task).is_some_and(|task| task.running_count > 0) {
            // `host_server` is the worker's own queue and processors, as opposed to those of its
            // containers.
            let orphan = workers.ids().find_map(|node| {
                let worker = &workers[node];
                let running = worker
                    .host_server
                    .running
                    .iter()
                    .find(|running| running.item.task == item.task)?;
                Some((node, worker.host_server.current_item(running, now)))
            });
            if let Some((node, orphan)) = orphan {
                self.save_checkpoint(&orphan, node, workers);
            }
        }

        let (Some(batch_task), Some(task)) = (self.batch_task(item.task), tasks.get(item.task))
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

    /// Rolls a stopped or lost task back to its last checkpoint, counts the lost work, and returns
    /// the item with which the task resumes.
    #[inline(never)]
    pub fn roll_back_task(
        &mut self,
        node: NodeId,
        item: Item,
        cause: Option<Seq>,
        cx: &mut Context<'_>,
        sink: &mut AnySink<'_>,
    ) -> Item {
        let Some(batch_task) = self.batch_task(item.task) else { return item };
        let saved = self.save_checkpoint(&item, node, cx.workers);
        let lost = item.done.saturating_sub(saved);
        // A later attempt has begun without the checkpoints that this one wrote in the meantime.
        let is_outdated = cx.tasks.get(item.task).is_none_or(|task| task.attempt > item.attempt);
        let useful = if is_outdated { batch_task.checkpointed_work } else { saved };
        let lost_time = self.time_spent(item.task, node, useful..item.done, cx.workers);
        self.record_waste(batch_task, lost_time);
        if !lost.is_zero() && self.cancellation(item.task).is_none() {
            cx.timeline.emit_job_event(
                sink,
                Site::Worker(node),
                cause,
                JobEvent::WorkLost { task: item.task, lost, kept: saved },
            );
        }
        self.forget_speed_changes(item.task, node);
        self.resume_from_checkpoint(item, cx.workers, cx.tasks, cx.timeline.now)
    }

    /// Rolls back every batch task that is running on `node`, when the worker loses them.
    pub fn roll_back_tasks_on(
        &mut self,
        node: NodeId,
        cx: &mut Context<'_>,
        sink: &mut AnySink<'_>,
    ) {
        let worker = &cx.workers[node];
        let running: Vec<_> = worker
            .host_server
            .running
            .iter()
            .map(|entry| {
                (worker.host_server.current_item(entry, cx.timeline.now), entry.start_event)
            })
            .collect();
        for (item, started) in running {
            self.roll_back_task(node, item, started, cx, sink);
        }
    }
}
