//! The events of batch jobs.

use serde::Serialize;
use switchyard_base::clock::Duration;
use switchyard_base::ids::TaskId;

/// An event about a batch job. `job` is an index into the scenario's jobs, and `stage` an index
/// into that job's stages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "event", rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum JobEvent {
    /// A stage submits its `tasks` tasks, because the job arrived or the previous stage finished.
    StageBegan { job: u16, stage: u8, tasks: u32 },
    /// A gang's `members` tasks are assigned to nodes at the same time.
    GangAdmitted { job: u16, members: u32 },
    /// A gang reserves capacity for one more member, and waits for the rest.
    GangHolding { job: u16, held: u32, needed: u32 },
    /// A gang has fallen below its minimum size, so its remaining members are preempted.
    GangStopped { job: u16, members: u32 },
    /// The scheduler preempts `tasks` tasks of other queues to free capacity for the job.
    ShareReclaimed { job: u16, tasks: u32 },
    /// A task was stopped. It loses the work since its last checkpoint (`lost`) and keeps the
    /// earlier work (`kept`).
    WorkLost { task: TaskId, lost: Duration, kept: Duration },
    /// A task first fetches its block, or its part of the shuffle, from other nodes.
    InputFetching { task: TaskId, shuffle: bool, time: Duration },
    /// A speculative copy of a slow task is launched. `progress` is the original's progress in
    /// percent.
    CopyLaunched { task: TaskId, progress: u8 },
    /// A task is cancelled, because its speculative counterpart `winner` finished first or its job
    /// failed.
    TaskCancelled { task: TaskId, winner: Option<TaskId> },
    /// The job ended, because its last task was completed or one of its tasks was rejected.
    JobEnded { job: u16, turnaround: Duration, failed: bool },
}

impl JobEvent {
    /// Returns the task that the event concerns, if any.
    pub fn task(&self) -> Option<TaskId> {
        match *self {
            Self::WorkLost { task, .. }
            | Self::InputFetching { task, .. }
            | Self::CopyLaunched { task, .. }
            | Self::TaskCancelled { task, .. } => Some(task),
            _ => None,
        }
    }
}
