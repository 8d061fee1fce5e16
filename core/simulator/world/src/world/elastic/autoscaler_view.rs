//! The current state of the autoscalers. An autoscaler is identified by its index in the scenario.
//! Autoscalers and node pools belong to `elastic`, one of the world's optional extensions.

use super::horizontal::Scaler;
use crate::view::AutoscalerIteration;
use crate::world::World;
use crate::world::extensions::Extensions;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ContainerId, NodeId};
use switchyard_trace::trace::RetirementReason;

impl World {
    /// Returns the latest iteration of a horizontal autoscaler, or `None` before its first.
    pub fn last_autoscaler_iteration(&self, autoscaler: usize) -> Option<AutoscalerIteration> {
        self.extensions.scalers().get(autoscaler)?.last_iteration
    }

    /// Returns the load before each iteration, as the number of containers that the running
    /// requests would fill. Older iterations are downsampled.
    pub fn scaling_loads(&self, autoscaler: usize) -> &[(Time, f64)] {
        self.extensions.scalers().get(autoscaler).map_or(&[], |scaler| &scaler.loads)
    }

    /// Returns the fraction of a container's request slots that are in use, or `None` unless it is
    /// ready and has an autoscaler.
    pub fn container_load(&self, container: ContainerId) -> Option<f64> {
        self.extensions.scalers().iter().find_map(|scaler| {
            let node = scaler
                .endpoints
                .ready()
                .find(|endpoint| endpoint.container == Some(container))?
                .node;
            let server = self.workers.server_of(node, container).map(|id| &self.workers[id]);
            Some(server.map_or(0.0, |server| {
                (server.concurrency() as f64 / f64::from(scaler.slots)).min(1.0)
            }))
        })
    }

    /// Returns the pool's index in the scenario and the joining time of each node that is being
    /// provisioned.
    pub fn provisioning_nodes(&self) -> Vec<(usize, Time)> {
        let node_orders =
            self.extensions.elastic().map(|elastic| &elastic.pools.pending_node_orders);
        node_orders.into_iter().flatten().map(|order| (order.pool, order.due)).collect()
    }

    /// Returns the pool nodes that are being drained for removal, each with the reason.
    pub fn retiring_nodes(&self) -> Vec<(NodeId, RetirementReason)> {
        let members = self.extensions.elastic().map(|elastic| elastic.pool_members(&self.workers));
        members
            .into_iter()
            .flatten()
            .filter_map(|member| Some((member.node, member.retiring?.reason)))
            .collect()
    }
}

impl Extensions {
    /// Returns the desired replica count of `service`, averaged over its autoscaler's iterations.
    pub fn mean_replicas(&self, service: &str) -> Option<f64> {
        let scaler = self.scalers().iter().find(|scaler| scaler.view.name == service)?;
        (scaler.iterations > 0).then(|| scaler.desired_sum as f64 / scaler.iterations as f64)
    }

    pub(super) fn scalers(&self) -> &[Scaler] {
        self.elastic().map_or(&[], |elastic| &elastic.scalers)
    }
}
