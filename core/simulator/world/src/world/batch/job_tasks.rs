//! The view of the tasks of jobs.

use super::{Batch, BatchTask};
use crate::view::JobTask;
use crate::world::World;
use switchyard_base::ids::TaskId;

impl World {
    /// Returns every task that a batch job has submitted, sorted by task ID.
    pub fn job_tasks(&self) -> impl DoubleEndedIterator<Item = JobTask> {
        self.batch_jobs
            .get()
            .into_iter()
            .flat_map(|batch| batch.tasks.iter().map(|member| batch.job_task(*member)))
    }

    /// Returns the role of `task` in its batch job, or `None` if it belongs to no job.
    pub fn job_task(&self, task: TaskId) -> Option<JobTask> {
        let batch = self.batch_jobs.get()?;
        Some(batch.job_task(batch.batch_task(task)?))
    }
}

impl Batch {
    fn job_task(&self, BatchTask { task, job, stage, index, is_copy, .. }: BatchTask) -> JobTask {
        let task_plan = &self.plan.stages[job][stage].tasks[index];
        let slowdown = task_plan.work(is_copy).0 as f64 / task_plan.expected_work.0.max(1) as f64;
        // `is_copy` marks a speculative copy of a slow task.
        JobTask { id: task, indices: [job, stage, index], is_copy, slowdown }
    }
}
