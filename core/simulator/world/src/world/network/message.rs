//! The messages between clients, gateway, control plane and workers.

use crate::ledger::{Command, ContainerReport};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ContainerId, ReplicaId, ServiceId, TaskId};
use switchyard_consensus::{SessionId, Stamp};
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{MessageKind, ResilienceMessage};

/// The payload of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::world) enum MessageBody {
    /// A client's submission of a task.
    Submit {
        task: TaskId,
    },
    /// The answer to a client's submission.
    Reply {
        task: TaskId,
    },
    /// An order to run a task. It carries the task and the term of the leader that assigns it,
    /// which is 0 with the control plane `none`.
    Order {
        term: u32,
        item: Item,
    },
    /// A call from one replica to another.
    Call {
        item: Item,
    },
    /// An order to stop an attempt and send its task back.
    Recall {
        task: TaskId,
        attempt: u32,
        term: u32,
    },
    /// A worker's report that an attempt has finished.
    Report {
        task: TaskId,
        attempt: u32,
        /// Whether the result differs from what the task computed. Only the simulator knows this,
        /// not the simulated nodes.
        corrupted: bool,
    },
    /// An unfinished task that a worker sends back.
    Returned {
        task: TaskId,
        attempt: u32,
        remaining: Duration,
        return_reason: ReturnReason,
    },
    Heartbeat {
        sent: Time,
    },
    /// A client's cancellation of an attempt.
    Cancel {
        task: TaskId,
    },
    /// The gateway's request to record a command in the control plane's log.
    CommandRequest {
        command: Command,
        /// The client session and serial number, which distinguish a retry from a new command.
        stamp: Stamp,
    },
    /// Confirmation that a requested command was recorded.
    Recorded {
        command: Command,
    },
    /// Notice that the session is closed, so it is unknown whether its requests were recorded.
    SessionExpired {
        session: SessionId,
        term: u32,
    },
    /// Confirmation that a worker's report was recorded or permanently refused.
    Ack {
        task: TaskId,
        attempt: u32,
    },
    /// Confirmation that a worker's start ([`Self::Hello`]) was recorded.
    Welcome {
        /// Number of times that the worker has been started.
        boot: u32,
    },
    /// An order to run a container.
    RunContainer {
        term: u32,
        container: ContainerId,
        attempt: u32,
        service: ServiceId,
        replica: u16,
        version: u16,
    },
    /// An order to stop a container.
    StopContainer {
        term: u32,
        container: ContainerId,
        attempt: u32,
        /// The boot count of the worker from which the leader awaits a report of the container's
        /// end, or `None` if the ledger does not need one.
        awaited_boot: Option<u32>,
    },
    /// A worker's report of a container's state.
    ContainerState {
        container: ContainerId,
        attempt: u32,
        state: ContainerReport,
    },
    /// Confirmation that a [`Self::ContainerState`] report was recorded or is obsolete.
    ContainerAck {
        container: ContainerId,
        attempt: u32,
        /// The sequence number of the confirmed report within its attempt.
        serial: u32,
    },
    /// An announcement that the sender is the leader.
    Announce {
        term: u32,
        /// Whether the leader resumes serving after an interruption in which it missed messages.
        is_renewal: bool,
    },
    /// Notice that the sender is not the leader, with the leader that it knows of and the command
    /// that it was asked to record.
    Redirect {
        leader: Option<ReplicaId>,
        about: Option<Command>,
    },
    /// Notice that a worker has started with empty state.
    Hello {
        /// Number of times that the worker has been started.
        boot: u32,
    },
}

/// The reason why a worker sends a task back.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::world) enum ReturnReason {
    /// The control plane recalled the task.
    #[default]
    Recalled,
    /// The task's time slice ended.
    SliceOver,
    /// The task is blocked on I/O.
    Blocked,
    /// The task must not run any more.
    Dropped,
}

impl MessageBody {
    pub fn is_heartbeat(&self) -> bool {
        matches!(self, Self::Heartbeat { .. })
    }

    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn kind(&self) -> MessageKind {
        match self {
            Self::Submit { .. } => MessageKind::Submit,
            Self::Reply { .. } => MessageKind::Reply,
            Self::Call { .. } | Self::Order { .. } | Self::RunContainer { .. } => {
                MessageKind::Order
            }
            Self::CommandRequest { command: Command::Submit { .. }, .. } => MessageKind::Submit,
            // Any other command counts as an operator's change request.
            Self::CommandRequest { .. } => MessageKind::Operate,
            Self::Recorded { .. }
            | Self::Ack { .. }
            | Self::ContainerAck { .. }
            | Self::Welcome { .. } => MessageKind::Ack,
            Self::SessionExpired { .. } => MessageKind::Expired,
            Self::Announce { .. } => MessageKind::Announce,
            Self::Redirect { .. } => MessageKind::Redirect,
            Self::Recall { .. } | Self::StopContainer { .. } => MessageKind::Recall,
            Self::Report { .. } | Self::ContainerState { .. } => MessageKind::Report,
            Self::Returned { .. } => MessageKind::Returned,
            Self::Cancel { .. } => MessageKind::Resilience(ResilienceMessage::Cancel),
            Self::Heartbeat { .. } | Self::Hello { .. } => MessageKind::Heartbeat,
        }
    }

    /// Returns whether the message grants or refuses a request, or `None` if it is not such an
    /// answer.
    pub fn is_granted(&self) -> Option<bool> {
        match self {
            Self::Recorded { .. } | Self::Ack { .. } | Self::Welcome { .. } => Some(true),
            Self::Redirect { .. } | Self::SessionExpired { .. } => Some(false),
            _ => None,
        }
    }

    /// Returns whether the sender repeats this message by itself, so that the network may drop it
    /// without retransmission.
    pub fn is_resent_by_sender(&self, is_control_plane_replicated: bool) -> bool {
        match self {
            Self::Heartbeat { .. } => true,
            Self::Cancel { .. }
            | Self::Submit { .. }
            | Self::Reply { .. }
            | Self::Call { .. }
            | Self::Order { .. }
            | Self::Recall { .. }
            | Self::RunContainer { .. }
            | Self::StopContainer { .. } => false,
            _ => is_control_plane_replicated,
        }
    }

    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn task(&self) -> Option<TaskId> {
        match *self {
            Self::Submit { task }
            | Self::Reply { task }
            | Self::Cancel { task }
            | Self::Order { item: Item { task, .. }, .. }
            | Self::Call { item: Item { task, .. } }
            | Self::CommandRequest { command: Command::Submit { task, .. }, .. }
            | Self::Recorded { command: Command::Submit { task, .. } }
            | Self::Redirect { about: Some(Command::Submit { task, .. }), .. }
            | Self::Ack { task, .. }
            | Self::Recall { task, .. }
            | Self::Report { task, .. }
            | Self::Returned { task, .. } => Some(task),
            _ => None,
        }
    }
}
