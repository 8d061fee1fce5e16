//! The events of batch jobs.

use serde::Serialize;
use switchyard_base::clock::Duration;
use switchyard_base::ids::TaskId;

/// An event about a batch job. `job` is a place among the scenario's jobs, `stage` one among that job's stages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "event", rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum JobEvent {
    /// The job has arrived, or the stage before is done: so many tasks are submitted.
    StageBegan { job: u16, stage: u8, tasks: u32 },
    /// So many members of a gang get their nodes at once.
    GangAdmitted { job: u16, members: u32 },
    /// A gang holds room for one more member, and waits for the rest.
    GangHolding { job: u16, held: u32, needed: u32 },
    /// A gang has fallen below its minimum: the members that are left are recalled.
    GangStopped { job: u16, members: u32 },
    /// So many tasks of other queues are recalled to make room for the job.
    ShareReclaimed { job: u16, tasks: u32 },
    /// A task was stopped: it loses the work since its last checkpoint, and keeps that before.
    WorkLost { task: TaskId, lost: Duration, kept: Duration },
    /// A task first fetches its block, or its part of the shuffle, from other nodes.
    InputFetching { task: TaskId, shuffle: bool, time: Duration },
    /// A slow task gets a copy; so much of it is done, in percent.
    CopyLaunched { task: TaskId, progress: u8 },
    /// A task is of no use any more: the other one of the two was first, or its job has failed.
    TaskCancelled { task: TaskId, winner: Option<TaskId> },
    /// The job's last task is done, or one was rejected.
    JobEnded { job: u16, turnaround: Duration, failed: bool },
}

impl JobEvent {
    /// The task that it is about.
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
