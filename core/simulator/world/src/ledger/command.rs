//! The commands of the ledger (the scheduler's replicated state machine), their outcomes, and its
//! records of tasks and nodes.

use super::ContainerCommand;
use crate::view::TaskStatus;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_consensus::SessionId;
use switchyard_trace::trace::{PolicyFamily, RequeueReason};

/// A change to the ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// Records a task: from here on it cannot be lost.
    Submit {
        /// The submitted task.
        task: TaskId,
        /// The total work of the task.
        work: Duration,
    },
    /// Records that a task is rejected.
    Reject {
        /// The rejected task.
        task: TaskId,
    },
    /// Assigns a waiting task to a node under a new attempt number.
    Assign {
        /// The task to assign.
        task: TaskId,
        /// The node that is to run the task.
        node: NodeId,
    },
    /// Records a task as done.
    Finish {
        /// The completed task.
        task: TaskId,
        /// The node that completed the task.
        node: NodeId,
        /// The attempt number under which the task ran.
        attempt: u32,
    },
    /// Takes a task back from a node that stopped it, keeping its progress.
    Return {
        /// The returned task.
        task: TaskId,
        /// The node that stopped the task.
        node: NodeId,
        /// The attempt number under which the task ran.
        attempt: u32,
        /// The work that remains to be done.
        remaining: Duration,
    },
    /// Takes a task away from a lost node. The task's progress is lost too.
    Requeue {
        /// The task to requeue.
        task: TaskId,
        /// The attempt number under which the task was assigned.
        attempt: u32,
        /// The reason for requeueing the task.
        reason: RequeueReason,
    },
    /// Records that a node has joined, either for the first time or after a restart that lost its
    /// state.
    Join {
        /// The joining node.
        node: NodeId,
        /// The number of times that the node has been started.
        boot: u32,
    },
    /// Records that a node is believed to be down, so that nothing more is assigned to it.
    NodeDown {
        /// The node that is believed to be down.
        node: NodeId,
        /// The time since the node was last heard from.
        silence: Duration,
    },
    /// Records that a node believed to be down has been heard from again.
    NodeUp {
        /// The node that is up again.
        node: NodeId,
    },
    /// Takes a node out of service permanently.
    RemoveNode {
        /// The node to remove.
        node: NodeId,
    },
    /// Opens a session for a client, so that a repeated request is applied only once.
    Register {
        /// The session to open.
        session: SessionId,
    },
    /// Activates another policy.
    SetPolicy {
        /// The family of the policy that is replaced.
        family: PolicyFamily,
        /// The index of this change among the policy changes of the run. The chosen policy itself
        /// is kept outside the ledger.
        choice: u16,
    },
    /// Changes the containers or the shard map.
    Container(ContainerCommand),
    /// A write that changes no state. It exists to observe how an entry is replicated through the
    /// log.
    Write {
        /// The time at which the client sent the write.
        sent: Time,
        /// The one-character name of the write in a scenario's script, or `None` for a write of the
        /// probe, a client that measures the control plane.
        letter: Option<char>,
    },
}

impl Command {
    /// Returns whether a leader decided on this command by looking at its ledger. Other commands
    /// are requests and reports.
    pub(crate) fn is_decision(&self) -> bool {
        match self {
            Self::Reject { .. }
            | Self::Assign { .. }
            | Self::Requeue { .. }
            | Self::NodeDown { .. }
            | Self::NodeUp { .. } => true,
            // `Displace` takes a container away from a lost node.
            Self::Container(
                ContainerCommand::Displace { .. } | ContainerCommand::MoveShard { .. },
            ) => true,
            Self::Container(command) => command.is_orchestrator_decision(),
            _ => false,
        }
    }
}

/// The result of applying a [`Command`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The command was applied.
    Applied {
        /// The attempt number of the task or container, or 0 if the command concerns neither.
        attempt: u32,
    },
    /// The command was refused because its attempt number or node is not the current one, or
    /// because the task is no longer assigned.
    Fenced {
        /// The current attempt number of the task or container, or 0 if the ledger has no record of
        /// it.
        current: u32,
    },
    /// The command changed nothing, because its subject is not in the state that it requires.
    Ignored,
    /// The command is a duplicate of one that has already been applied for the same client.
    Repeated,
    /// The client's session holds too many replies, so the client must retry later.
    Busy,
    /// The client's session is closed. The command is refused because it may have been applied
    /// before.
    Expired,
}

/// The ledger's record of a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TaskRecord {
    /// The status of the task, or `None` if the task has not been recorded yet.
    pub status: Option<TaskStatus>,
    /// The node to which the task was last assigned.
    pub node: Option<NodeId>,
    /// The number of times that the task has been assigned, which serves as the fencing token.
    pub attempt: u32,
    /// The total work of the task.
    pub work: Duration,
    /// The remaining work, as last reported.
    pub remaining: Duration,
}

impl TaskRecord {
    /// Returns whether the task is waiting or assigned.
    #[inline]
    pub(super) fn is_open(&self) -> bool {
        matches!(self.status, Some(TaskStatus::Waiting | TaskStatus::Assigned))
    }
}

pub(super) const UNRECORDED_TASK: TaskRecord = TaskRecord {
    status: None,
    node: None,
    attempt: 0,
    work: Duration::ZERO,
    remaining: Duration::ZERO,
};

/// The ledger's record of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct NodeRecord {
    /// The number of times that the node has been started, or 0 if it never joined.
    pub boot: u32,
    /// Whether the node is believed to be down.
    pub down: bool,
    /// Whether the node has been taken out of service.
    pub removed: bool,
    /// Whether the node is cordoned: it is to be drained of containers and gets no new work.
    pub cordoned: bool,
    /// Whether the cordoned node has no containers left.
    pub drained: bool,
    /// The sequence number of the latest request to cordon or uncordon the node.
    pub ordered: u16,
}

impl NodeRecord {
    /// Returns whether the node is in service: it has joined and is neither down nor removed.
    pub fn is_in_service(&self) -> bool {
        self.boot > 0 && !self.down && !self.removed
    }

    /// Returns whether tasks and containers can be assigned to the node.
    pub fn accepts_work(&self) -> bool {
        self.is_in_service() && !self.cordoned
    }
}
