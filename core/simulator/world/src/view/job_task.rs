//! The view of a task's role in its batch job.

use switchyard_base::ids::TaskId;

/// A task that a batch job has submitted.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct JobTask {
    pub(crate) id: TaskId,
    pub(crate) indices: [usize; 3],
    pub(crate) is_copy: bool,
    pub(crate) slowdown: f64,
}

impl JobTask {
    /// Returns the ID of the task.
    pub fn id(self) -> TaskId {
        self.id
    }

    /// Returns the indices of the job in the scenario, of the stage in the job, and of the task in
    /// the stage. A speculative copy has the indices of its original.
    pub fn indices(self) -> [usize; 3] {
        self.indices
    }

    /// Returns whether the task is a speculative copy.
    pub fn is_copy(self) -> bool {
        self.is_copy
    }

    /// Returns the ratio of the task's work to the work that the scheduler expects, which is above
    /// 1 for a straggler.
    pub fn slowdown(self) -> f64 {
        self.slowdown
    }
}
