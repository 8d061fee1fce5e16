//! The CPU time that the tasks of jobs waste.
//!
//! A task's progress is counted in work, which is time at speed 1. Lost work is converted at the
//! speeds that its node had while it did that work.

use super::{Batch, BatchTask};
use crate::ledger::Ledger;
use crate::view::TaskStatus;
use crate::world::workers::table::Workers;
use std::ops::Range;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, Speed, TaskId};

/// A change in the speed of a running task's node.
#[derive(Clone, Copy)]
pub(super) struct SpeedChange {
    task: TaskId,
    node: NodeId,
    /// The work that the task had done by then.
    done: Duration,
    previous_speed: Speed,
}

/// A run that has reached the end of its task, and whose report has not been accepted.
#[derive(Clone, Copy)]
pub(super) struct FinishedRun {
    batch_task: BatchTask,
    attempt: u32,
    /// The time that the run took after the task's last checkpoint.
    time: Duration,
}

impl Batch {
    /// Records that `node` has finished an `attempt` at `task`, if that is a batch task.
    #[inline(never)]
    pub fn record_finished_run(
        &mut self,
        task: TaskId,
        attempt: u32,
        node: NodeId,
        workers: &Workers,
    ) {
        let Some(batch_task) = self.batch_task(task) else { return };
        let BatchTask { job, stage, index, is_copy, checkpointed_work, .. } = batch_task;
        let work = self.plan.stages[job][stage].tasks[index].work(is_copy);
        let time = self.time_spent(task, node, checkpointed_work..work, workers);
        self.forget_speed_changes(task, node);
        self.finished_runs.push(FinishedRun { batch_task, attempt, time });
    }

    /// Forgets the finished run whose report has been accepted, and returns its time.
    pub(super) fn take_finished_run(&mut self, task: TaskId, attempt: u32) -> Duration {
        let mut runs = self.finished_runs.iter();
        match runs.position(|run| run.batch_task.task == task && run.attempt == attempt) {
            Some(index) => self.finished_runs.remove(index).time,
            None => Duration::ZERO,
        }
    }

    /// Returns the wasted processor seconds. They include the finished runs whose reports the
    /// `ledger` no longer awaits, because it has taken the task from their node.
    pub(super) fn wasted_time(&self, ledger: &Ledger) -> f64 {
        let mut wasted = self.counts.wasted;
        for run in &self.finished_runs {
            let is_awaited = ledger.get(run.batch_task.task).is_some_and(|record| {
                record.status == Some(TaskStatus::Assigned) && record.attempt == run.attempt
            });
            if !is_awaited {
                wasted += self.processor_seconds(run.batch_task, run.time);
            }
        }
        wasted
    }

    /// Records the progress of the tasks on `node`, whose speed is about to change.
    #[inline(never)]
    pub fn record_speed_change(&mut self, node: NodeId, workers: &Workers, now: Time) {
        let worker = &workers[node];
        for running in &worker.host_server.running {
            let item = worker.host_server.current_item(running, now);
            if self.index_of(item.task).is_some() {
                self.speed_changes.push(SpeedChange {
                    task: item.task,
                    node,
                    done: item.done,
                    previous_speed: worker.speed,
                });
            }
        }
    }

    /// Forgets the changes of speed during a run of `task` on `node` that has ended.
    pub(super) fn forget_speed_changes(&mut self, task: TaskId, node: NodeId) {
        self.speed_changes.retain(|change| (change.task, change.node) != (task, node));
    }

    /// Returns the time that the current run of `task` on `node` took for a range of its `work`.
    pub(super) fn time_spent(
        &self,
        task: TaskId,
        node: NodeId,
        work: Range<Duration>,
        workers: &Workers,
    ) -> Duration {
        let mut time = Duration::ZERO;
        let mut counted = work.start;
        for change in &self.speed_changes {
            if (change.task, change.node) == (task, node) {
                let done = change.done.min(work.end).max(counted);
                time += change.previous_speed.time_for(done.saturating_sub(counted));
                counted = done;
            }
        }
        time + workers[node].speed.time_for(work.end.saturating_sub(counted))
    }

    /// Counts the `time` for which a task has run in vain, once for each of its processors.
    pub(super) fn record_waste(&mut self, batch_task: BatchTask, time: Duration) {
        self.counts.wasted += self.processor_seconds(batch_task, time);
    }

    fn processor_seconds(&self, batch_task: BatchTask, time: Duration) -> f64 {
        let cpu = self.plan.stages[batch_task.job][batch_task.stage].attributes.demand.cpu;
        time.as_secs_f64() * f64::from(cpu) / 1_000.0
    }
}
