//! The messages between clients, gateway, control plane and workers.

use crate::ledger::{Command, ContainerReport};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ContainerId, ReplicaId, ServiceId, TaskId};
use switchyard_consensus::{SessionId, Stamp};
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{MessageKind, ResilienceMessage};

/// What a message says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::world) enum MessageBody {
    Submit {
        task: TaskId,
    },
    Reply {
        task: TaskId,
    },
    /// Carries the task itself, and the term of the leader that gives it; 0 with the control plane `none`.
    Order {
        term: u32,
        item: Item,
    },
    Recall {
        task: TaskId,
        attempt: u32,
        term: u32,
    },
    Report {
        task: TaskId,
        attempt: u32,
        /// The result is not what the task computed. Only the world knows.
        corrupted: bool,
    },
    Returned {
        task: TaskId,
        attempt: u32,
        remaining: Duration,
        stopped: ReturnReason,
    },
    Heartbeat {
        sent: Time,
    },
    /// A client withdraws an attempt.
    Cancel {
        task: TaskId,
    },
    /// The gateway wants a command recorded.
    CommandRequest {
        command: Command,
        stamp: Stamp,
    },
    /// It is.
    Recorded {
        command: Command,
    },
    /// The session is closed: it is unknown whether its requests were recorded.
    SessionExpired {
        session: SessionId,
        term: u32,
    },
    /// A report is recorded, or refused for good.
    Ack {
        task: TaskId,
        attempt: u32,
    },
    /// It is recorded that a worker was started.
    Welcome {
        boot: u32,
    },
    /// A container is to run.
    RunContainer {
        term: u32,
        container: ContainerId,
        attempt: u32,
        service: ServiceId,
        replica: u16,
        version: u16,
    },
    /// A container is to end.
    StopContainer {
        term: u32,
        container: ContainerId,
        attempt: u32,
    },
    /// How far a container is.
    ContainerState {
        container: ContainerId,
        attempt: u32,
        state: ContainerReport,
    },
    /// That is recorded, or of no use any more.
    ContainerAck {
        container: ContainerId,
        serial: u32,
    },
    /// The sender leads.
    Announce {
        term: u32,
        /// It serves again after a lapse, in which it missed what it was told.
        is_renewal: bool,
    },
    /// The sender does not lead; who does, as far as it knows, and what it was asked.
    Redirect {
        leader: Option<ReplicaId>,
        about: Option<Command>,
    },
    /// A worker was started, empty.
    Hello {
        /// How many times it was.
        boot: u32,
    },
}

/// Why a worker sends a task back.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::world) enum ReturnReason {
    /// It was told to.
    #[default]
    Recalled,
    /// The task's slice was over.
    SliceOver,
    /// The task does I/O.
    Blocked,
    /// The task is not to run any more.
    Dropped,
}

impl MessageBody {
    pub fn is_heartbeat(&self) -> bool {
        matches!(self, Self::Heartbeat { .. })
    }

    pub fn kind(&self) -> MessageKind {
        match self {
            Self::Submit { .. } => MessageKind::Submit,
            Self::Reply { .. } => MessageKind::Reply,
            Self::Order { .. } | Self::RunContainer { .. } => MessageKind::Order,
            Self::CommandRequest { command: Command::Submit { .. }, .. } => MessageKind::Submit,
            Self::CommandRequest { .. } => MessageKind::Operate,
            Self::Recorded { .. } | Self::Ack { .. } | Self::ContainerAck { .. } | Self::Welcome { .. } => {
                MessageKind::Ack
            }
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

    /// Whether it grants what was asked for, or refuses it; `None` when it is no such answer.
    pub fn grants(&self) -> Option<bool> {
        match self {
            Self::Recorded { .. } | Self::Ack { .. } | Self::Welcome { .. } => Some(true),
            Self::Redirect { .. } | Self::SessionExpired { .. } => Some(false),
            _ => None,
        }
    }

    /// True when its sender says it again by itself, so that it may be lost for good.
    pub fn is_resent(&self, replicated: bool) -> bool {
        match self {
            Self::Heartbeat { .. } => true,
            Self::Cancel { .. }
            | Self::Submit { .. }
            | Self::Reply { .. }
            | Self::Order { .. }
            | Self::Recall { .. }
            | Self::RunContainer { .. }
            | Self::StopContainer { .. } => false,
            _ => replicated,
        }
    }

    pub fn task(&self) -> Option<TaskId> {
        match *self {
            Self::Submit { task }
            | Self::Reply { task }
            | Self::Cancel { task }
            | Self::Order { item: Item { task, .. }, .. }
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
