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
    /// Which task.
    pub fn id(self) -> TaskId {
        self.id
    }

    /// The places of its job in the scenario, of its stage in the job, and its own in the stage. A copy has its original's.
    pub fn place(self) -> [usize; 3] {
        self.indices
    }

    /// True for a speculative copy.
    pub fn is_copy(self) -> bool {
        self.is_copy
    }

    /// Its work over what the scheduler expects: more than 1 for a straggler.
    pub fn slowdown(self) -> f64 {
        self.slowdown
    }
}
