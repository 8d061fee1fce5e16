//! Container commands: log entries that change the containers or the shard map in the ledger (the
//! control plane's replicated state).

use crate::view::ContainerStatus;
use switchyard_base::ids::{ContainerId, NodeId, ServiceId};
use switchyard_trace::trace::{DisplacementReason, StopReason};

/// A change to the containers or the shard map of a ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ContainerCommand {
    /// Records a new container of a service.
    Create {
        /// The ID of the new container, which must be the next unused one.
        container: ContainerId,
        /// The service to which the container belongs.
        service: ServiceId,
        /// The container's replica number within its service, counted from 1.
        replica: u16,
        /// The version of the service that the container runs.
        version: u16,
    },
    /// Places a pending container on a node, under a new attempt number (a fencing token).
    Place {
        /// The container to place.
        container: ContainerId,
        /// The node that is to run the container.
        node: NodeId,
    },
    /// Records a node's status report about a container.
    Report {
        /// The container that the report is about.
        container: ContainerId,
        /// The reporting node.
        node: NodeId,
        /// The attempt number under which the container was placed.
        attempt: u32,
        /// The lifecycle status. [`ContainerStatus::Pending`] means that the container ended
        /// because it was ordered to stop.
        status: ContainerStatus,
        /// The number of times that the container has been restarted.
        restarts: u32,
        /// The number of earlier reports about the container under the same attempt number.
        serial: u32,
    },
    /// Takes a container away from a node that is lost.
    Displace {
        /// The container to take away.
        container: ContainerId,
        /// The lost node.
        node: NodeId,
        /// The attempt number under which the container was placed on `node`.
        attempt: u32,
        /// The reason for taking the container away.
        reason: DisplacementReason,
    },
    /// Requests that a container stop.
    Stop {
        /// The container to stop.
        container: ContainerId,
        /// The reason for stopping the container.
        reason: StopReason,
    },
    /// Sets the desired number of containers of a service. Operators' requests have sequence
    /// numbers, and the latest wins.
    Scale {
        /// The service to scale.
        service: ServiceId,
        /// The desired number of containers.
        replicas: u16,
        /// The sequence number of the request.
        order: u16,
    },
    /// Sets the desired version of a service's containers.
    Update {
        /// The service to update.
        service: ServiceId,
        /// The desired version.
        version: u16,
        /// The sequence number of the request.
        order: u16,
    },
    /// Records that a rollout is complete: all containers of a service run `version` and are ready.
    Settle {
        /// The service whose rollout is complete.
        service: ServiceId,
        /// The version that was rolled out.
        version: u16,
    },
    /// Cordons a node, so that it is drained and gets no new work, or uncordons it.
    Cordon {
        /// The node to cordon or uncordon.
        node: NodeId,
        /// Whether to cordon and drain the node. `false` uncordons it.
        drain: bool,
        /// The sequence number of the request.
        order: u16,
    },
    /// Records that a cordoned node has no containers left.
    Drained {
        /// The drained node.
        node: NodeId,
    },
    /// Requests that all containers stop, or that the services start again.
    Power {
        /// Whether the services are to run.
        up: bool,
        /// The sequence number of the request.
        order: u16,
    },
    /// Records the number of nodes on which a daemon service runs a container.
    Fit {
        /// The daemon service.
        service: ServiceId,
        /// The number of eligible nodes.
        replicas: u16,
    },
    /// Records that a job has failed.
    Fail {
        /// The service that represents the job.
        service: ServiceId,
        /// The number of failures.
        failures: u32,
    },
    /// Makes a node a holder of a shard, replacing another holder.
    MoveShard {
        /// The shard to move.
        shard: u32,
        /// The holder that is replaced, or [`super::ShardMap::VACANT`].
        from: NodeId,
        /// The new holder.
        to: NodeId,
        /// The boot count of `to` when it received its copy.
        boot: u32,
    },
}

impl ContainerCommand {
    /// Returns the container that the command refers to, if any.
    pub fn container(&self) -> Option<ContainerId> {
        match *self {
            Self::Create { container, .. }
            | Self::Place { container, .. }
            | Self::Report { container, .. }
            | Self::Displace { container, .. }
            | Self::Stop { container, .. } => Some(container),
            _ => None,
        }
    }

    /// Returns the service that the command names directly. Commands about an existing container
    /// name none.
    pub fn service(&self) -> Option<ServiceId> {
        match *self {
            Self::Create { service, .. }
            | Self::Scale { service, .. }
            | Self::Update { service, .. }
            | Self::Settle { service, .. }
            | Self::Fit { service, .. }
            | Self::Fail { service, .. } => Some(service),
            _ => None,
        }
    }

    /// Returns the node that the command refers to, if any.
    pub fn node(&self) -> Option<NodeId> {
        match *self {
            Self::Place { node, .. }
            | Self::Report { node, .. }
            | Self::Displace { node, .. }
            | Self::Cordon { node, .. }
            | Self::MoveShard { to: node, .. }
            | Self::Drained { node } => Some(node),
            _ => None,
        }
    }

    /// Returns whether the command is a decision that only the orchestrator makes.
    pub fn is_orchestrator_decision(&self) -> bool {
        matches!(
            self,
            Self::Create { .. }
                | Self::Place { .. }
                | Self::Stop { .. }
                | Self::Settle { .. }
                | Self::Drained { .. }
                | Self::Fit { .. }
                | Self::Fail { .. }
        )
    }
}

/// A node's status report about a container, with fields as in [`ContainerCommand::Report`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs)]
pub struct ContainerReport {
    pub status: ContainerStatus,
    pub restarts: u32,
    /// The number of earlier reports about the container under the same attempt number.
    pub serial: u32,
}
