//! The reasons and states in container events.

use serde::Serialize;

/// The reason why a container exited.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", schemars(rename = "Exit"))]
pub enum ExitReason {
    /// The container finished its work.
    Completed,
    /// The container failed.
    Error,
    /// The container failed its health check and was stopped by its node.
    Unhealthy,
    /// The container was ordered to stop.
    Told,
}

/// The reason why a container is ordered to stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum StopReason {
    /// The service has more containers than desired.
    Scaled,
    /// A container of another version replaces this one.
    Updated,
    /// All services are being stopped.
    Down,
    /// The container's node is being drained. The container will be rescheduled.
    Evicted,
    /// A container with a higher priority preempts this one, which will be rescheduled.
    Preempted,
    /// The container's job has failed.
    JobFailed,
}

impl StopReason {
    /// Returns whether the container is rescheduled after it stops.
    pub fn is_rescheduled(self) -> bool {
        matches!(self, Self::Evicted | Self::Preempted)
    }
}

/// The reason why a container was unassigned from its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", schemars(rename = "Displaced"))]
pub enum DisplacementReason {
    /// The node is believed to be down.
    NodeLost,
    /// The node was taken out of service.
    NodeRemoved,
    /// The node restarted and lost its containers.
    NodeRestarted,
}
