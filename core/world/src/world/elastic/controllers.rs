//! The current state of the autoscalers. An autoscaler is identified by its index in the scenario.

use super::horizontal::Scaler;
use crate::view::ScalingTurn;
use crate::world::World;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ContainerId, NodeId};
use switchyard_trace::trace::Retirement;

impl World {
    /// The last turn of a horizontal autoscaler; `None` before its first.
    pub fn scaling_turn(&self, autoscaler: usize) -> Option<ScalingTurn> {
        self.scalers().get(autoscaler)?.last_turn
    }

    /// The load before each turn: the containers that the requests being served would fill. Older turns are thinned out.
    pub fn scaling_loads(&self, autoscaler: usize) -> &[(Time, f64)] {
        self.scalers().get(autoscaler).map_or(&[], |scaler| &scaler.loads)
    }

    /// The share of a container's slots that serve a request; `None` unless it is ready and has an autoscaler.
    pub fn container_load(&self, container: ContainerId) -> Option<f64> {
        self.scalers().iter().find_map(|scaler| {
            let node = scaler.endpoints.ready().find(|endpoint| endpoint.container == Some(container))?.node;
            let server = self.server_of(node, container).map(|id| &self.workers[id]);
            Some(server.map_or(0.0, |server| (server.running.len() as f64 / f64::from(scaler.slots)).min(1.0)))
        })
    }

    /// For each node that is ordered: its pool's place in the scenario, and when it joins.
    pub fn ordered_nodes(&self) -> Vec<(usize, Time)> {
        let orders = self.is_elastic().then(|| &self.elastic().pools.orders);
        orders.into_iter().flatten().map(|order| (order.pool, order.due)).collect()
    }

    /// The nodes of pools that are being drained to be removed, and why.
    pub fn retiring_nodes(&self) -> Vec<(NodeId, Retirement)> {
        let members = self.is_elastic().then(|| self.pool_members());
        members.into_iter().flatten().filter_map(|member| Some((member.node, member.retiring?.1))).collect()
    }

    /// The mean of the replicas that a service was to have at its autoscaler's looks.
    pub(in crate::world) fn mean_replicas(&self, service: &str) -> Option<f64> {
        let (sum, looks) = self.scalers().iter().find(|scaler| scaler.view.name == service)?.desired_totals;
        (looks > 0).then(|| sum as f64 / looks as f64)
    }

    pub(super) fn scalers(&self) -> &[Scaler] {
        if self.is_elastic() { &self.elastic().scalers } else { &[] }
    }
}
