//! The reservation of a job that does not fit yet, from the predicted ends of all running tasks.

use super::scheduler::{BatchScheduler, TaskRequest};
use super::{Batch, BatchTask};
use crate::world::scheduler::task_progress::Progress;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_policies::batch::room::Reservation;
use switchyard_policies::queue::PlacedTask;

impl Batch {
    /// Returns the work that a task has left after its last checkpoint, unless it straggles.
    pub(super) fn expected_work(&self, task: BatchTask) -> Duration {
        let planned = &self.plan.stages[task.job][task.stage].tasks[task.index];
        planned.expected_work.saturating_sub(task.checkpointed_work)
    }
}

impl BatchScheduler<'_> {
    /// Returns whether `request` would fit if no task were running. A request that would not fit
    /// blocks no others.
    pub fn could_fit(&self, request: TaskRequest) -> bool {
        self.reserve(&[request]).is_some()
    }

    /// Returns a reservation for the first request in `blocked` that will fit once enough running
    /// tasks have ended.
    pub fn reserve(&self, blocked: &[TaskRequest]) -> Option<Reservation> {
        if blocked.is_empty() {
            return None;
        }

        let mut ending = Vec::new();
        for assignment in self.ledger.jobs.iter().flat_map(|job| &job.assignments) {
            let progress =
                Progress { work: assignment.expected_work, ..self.tasks.progress(assignment.task) };
            ending.push((progress.predicted_end().max(self.now), assignment.node, assignment.need));
        }
        for PlacedTask { item, node, .. } in &self.dispatcher.dispatched {
            if self.batch.batch_task(item.task).is_none()
                && let Some(task) = self.tasks.get(item.task)
            {
                ending.push((task.progress.predicted_end().max(self.now), *node, task.reserved));
            }
        }

        blocked.iter().find_map(|request| {
            Reservation::new(
                self.free_capacity.clone(),
                ending.clone(),
                request.need,
                request.count as u64,
            )
        })
    }

    /// Returns the time at which `task` is expected to end if it starts on `node` now.
    pub fn expected_end_on(&self, task: TaskId, node: NodeId) -> Time {
        let Some(batch_task) = self.batch.batch_task(task) else { return Time::NEVER };
        let progress = Progress {
            assignment: None,
            since: self.now,
            fetch: self.batch.time_to_fetch(task, node, self.setup).unwrap_or_default(),
            work: self.batch.expected_work(batch_task),
            speed: self.dispatcher.nodes[node.index()].speed,
        };
        progress.predicted_end()
    }
}
