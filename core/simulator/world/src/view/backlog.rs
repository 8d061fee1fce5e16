//! The view of the tasks that the gateway holds until it learns that they are committed.

use switchyard_base::ids::{ClassId, TaskId};

/// The tasks that the gateway holds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Backlog {
    /// The number of tasks, including those that `tasks` leaves out.
    pub count: usize,
    /// The first tasks, oldest first.
    pub tasks: Vec<BacklogTask>,
}

/// A task that the gateway holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct BacklogTask {
    /// The ID of the task.
    pub id: TaskId,
    /// The class of the task.
    pub class: ClassId,
    /// The progress of the task's submission.
    pub state: BacklogState,
}

/// The progress of a submission, of which the gateway itself may know less.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum BacklogState {
    /// The gateway has not found a serving leader that it can reach.
    WaitingForLeader,
    /// The gateway addresses a serving leader, which has not received the task yet.
    OnItsWay,
    /// A node that serves as leader has received the task, but has not committed it.
    NotCommitted,
    /// The task is committed, and the acknowledgement has not reached the gateway.
    Committed,
}
