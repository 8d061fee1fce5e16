//! Accessors for what a trace event is about, such as its task or container.

use super::{EventKind, ResilienceEvent};
use switchyard_base::ids::{ContainerId, TaskId};
use switchyard_consensus::{AnyNote, DecisionKind, Reason as _};

impl From<AnyNote> for EventKind {
    /// Wraps a note: the reason that a consensus protocol gives for one of its decisions.
    fn from(note: AnyNote) -> Self {
        match note {
            AnyNote::Raft(reason) => Self::Consensus { note: Box::new(reason) },
            other => Self::Protocol { note: Box::new(other) },
        }
    }
}

impl EventKind {
    /// Returns the protocol-independent meaning of a consensus decision, or `None` for any other
    /// event.
    pub fn milestone(&self) -> Option<DecisionKind> {
        match self {
            Self::Consensus { note } => Some(note.milestone()),
            Self::Protocol { note } => Some(note.milestone()),
            _ => None,
        }
    }

    /// Returns the details of a resilience event (such as a retry, a healing action or
    /// autoscaling), or `None` for any other event.
    pub fn resilience_event(&self) -> Option<ResilienceEvent> {
        if let Self::Resilience(event) = self { Some(**event) } else { None }
    }

    /// Returns the task that the event concerns, if any.
    pub fn task(&self) -> Option<TaskId> {
        match *self {
            Self::TaskArrived { task, .. }
            | Self::TaskSubmitted { task }
            | Self::TaskAssigned { task, .. }
            | Self::TaskHeldBack { task, .. }
            | Self::TaskReleased { task }
            | Self::TaskQueued { task, .. }
            | Self::TaskStarted { task, .. }
            | Self::TaskPreempted { task, .. }
            | Self::TaskBlocked { task, .. }
            | Self::TaskUnblocked { task }
            | Self::TaskFinished { task, .. }
            | Self::TaskCompleted { task, .. }
            | Self::TaskRequeued { task, .. }
            | Self::TaskRejected { task, .. }
            // A worker refused an order from a deposed leader.
| Self::OrderRefused { task, .. }
            | Self::SubmitRepeated { task, .. }
            | Self::Fenced { task, .. } => Some(task),
            Self::MessageSent { task, .. } => task,
            Self::Resilience(ref event) => event.task(),
            Self::Disk(ref event) => event.task(),
            _ => None,
        }
    }

    /// Returns the container that the event concerns, if any.
    pub fn container(&self) -> Option<ContainerId> {
        match *self {
            Self::ContainerCreated { container, .. }
            | Self::ContainerPlaced { container, .. }
            | Self::ContainerUnplaced { container, .. }
            | Self::ContainerPulling { container, .. }
            | Self::ContainerStarted { container, .. }
            | Self::ContainerHealthy { container, .. }
            | Self::HealthCheckFailed { container, .. }
            | Self::ContainerUnhealthy { container, .. }
            | Self::ContainerUnready { container, .. }
            | Self::ContainerExited { container, .. }
            | Self::ContainerBackedOff { container, .. }
            | Self::ContainerGivenUp { container, .. }
            | Self::ContainerStopping { container, .. }
            | Self::ContainerRemoved { container }
            | Self::ContainerDisplaced { container, .. }
            | Self::ContainerOrderRefused { container, .. }
            | Self::DrainBlocked { container, .. } => Some(container),
            _ => None,
        }
    }
}
