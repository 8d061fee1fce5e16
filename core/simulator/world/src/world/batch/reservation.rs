//! The reservation of a job that does not fit yet, from the predicted ends of all running tasks
//! and of the containers of jobs.

use super::batch_ledger::Assignment;
use super::scheduler::{BatchScheduler, TaskRequest};
use super::{Batch, BatchTask};
use crate::view::ContainerStatus;
use crate::world::scheduler::task_progress::Progress;
use crate::world::workers::agent::Phase;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ContainerId, NodeId, Resources, TaskId};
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

    /// Returns the first request in `blocked` that will fit once enough running tasks have ended,
    /// with its reservation.
    pub fn reserve(&self, blocked: &[TaskRequest]) -> Option<(TaskRequest, Reservation)> {
        if blocked.is_empty() {
            return None;
        }

        let ending = self.predicted_releases();
        blocked.iter().find_map(|request| {
            let capacity = self.free_capacity.clone();
            let count = request.count as u64;
            Some((*request, Reservation::new(capacity, ending.clone(), request.need, count)?))
        })
    }

    /// Returns when and where resources are predicted to become free, in no particular order.
    pub fn predicted_releases(&self) -> Vec<(Time, NodeId, Resources)> {
        let mut ending = Vec::new();
        for assignment in self.ledger.jobs.iter().flat_map(|job| &job.assignments) {
            ending.push((self.predicted_end(assignment), assignment.node, assignment.need));
        }
        for PlacedTask { item, node, .. } in &self.dispatcher.dispatched {
            if self.batch.batch_task(item.task).is_none()
                && let Some(task) = self.tasks.get(item.task)
            {
                ending.push((task.progress.predicted_end().max(self.now), *node, task.reserved));
            }
        }
        for (&container, &(node, demand)) in &self.dispatcher.orchestrator.reservations {
            if let Some(end) = self.container_end(container, node) {
                ending.push((end.max(self.now), node, demand));
            }
        }
        ending
    }

    /// Returns the predicted end of a task of a job, which is now if the task is overdue.
    pub fn predicted_end(&self, assignment: &Assignment) -> Time {
        let progress =
            Progress { work: assignment.expected_work, ..self.tasks.progress(assignment.task) };
        progress.predicted_end().max(self.now)
    }

    /// Returns the predicted end of a container on `node`, or `None` if it may never end.
    fn container_end(&self, container: ContainerId, node: NodeId) -> Option<Time> {
        let record = self.cluster_ledger.containers().get(container)?;
        let service = &self.setup.services[record.service.index()];
        // A container that has failed may be restarted for ever, and nothing must wait for that.
        let has_failed = record.restarts > 0 || record.status == ContainerStatus::BackingOff;
        if !service.is_job() || has_failed {
            return None;
        }

        let worker = &self.workers[node];
        let since = match worker.agent.hosted.by_id(container) {
            Some(hosted) if hosted.phase == Phase::Running => {
                return Some(worker.job_end(&hosted.run));
            }
            Some(hosted) if hosted.phase == Phase::Pulling => hosted.due,
            // The report of the container's end is on its way.
            _ if record.started => return Some(self.now),
            _ => self.now,
        };
        let work = service.spec.work.unwrap_or_default();
        let speed = self.dispatcher.nodes[node.index()].speed;
        Some(Progress { since, work, speed, ..Progress::default() }.predicted_end())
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
