//! Delayed eviction: containers stay bound to a node declared dead for as long as their service
//! tolerates.
//!
//! Every leader knows when a node was declared dead, as with the timestamp on the taint of an
//! unreachable node in Kubernetes. So a new leader does not restart the delay.

use crate::ledger::Ledger;
use crate::world::containers::services::Services;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use switchyard_base::clock::Time;
use switchyard_base::event_queue::EventRank;
use switchyard_base::ids::{NodeId, ReplicaId, ServiceId};
use switchyard_scenario::{EvictionDelay, ServiceKind, ServiceSpec};
use switchyard_trace::trace::{AnySink, DisplacementReason};

/// Returns how long the containers of a service stay bound to a dead node. Those of a daemon belong
/// to their node and are never evicted.
pub(in crate::world) fn eviction_delay(spec: &ServiceSpec) -> EvictionDelay {
    if spec.kind == ServiceKind::Daemon { EvictionDelay::Never } else { spec.eviction_delay }
}

impl World {
    /// Evicts the containers whose eviction delay on the lost `node` has expired, if the control
    /// node `control` is the leader. Its `ledger` is its copy of the replicated cluster state.
    #[inline(never)]
    pub(in crate::world) fn on_evict(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        sink: &mut AnySink<'_>,
    ) {
        let is_leader = !self.control_plane.is_replicated()
            || self.control_plane.nodes[control.index()].serving;
        if !is_leader || !self.control_plane.nodes[control.index()].ledger.node(node).down {
            return;
        }
        let Some(&since) = self.containers.declared_dead_at.get(&node) else { return };

        for (container, _, record) in self.placed_containers(control, Some(node)) {
            let due = self.setup.eviction_time(record.service, since);
            if due.is_some_and(|due| due <= self.timeline.now) {
                let reason = DisplacementReason::NodeLost;
                self.displace(control, node, (container, record.attempt), reason, None, sink);
            }
        }

        self.containers.schedule_evictions(
            control,
            node,
            Time(self.timeline.now.0 + 1),
            &self.control_plane.nodes[control.index()].ledger,
            &self.setup,
            &mut self.timeline,
        );
        // Have the leader's scheduler reconcile the services, which may need replacements.
        self.control_plane.dispatcher_mut(control).request_orchestration(None, &self.containers);
    }
}

impl Services {
    /// Sets a timer for the earliest eviction from a dead `node` that is due at or after `from`.
    pub fn schedule_evictions(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        from: Time,
        ledger: &Ledger,
        setup: &Setup,
        timeline: &mut Timeline,
    ) {
        let now = timeline.now;
        let since = *self.declared_dead_at.entry(node).or_insert(now);
        let on_node = ledger.containers().iter();
        let on_node = on_node.filter(|(_, record)| record.occupied_node() == Some(node));
        let due = on_node
            .filter_map(|(_, record)| setup.eviction_time(record.service, since))
            .filter(|due| *due >= from)
            .min();
        if let Some(due) = due {
            timeline.event_queue.set_timer(
                due.max(now),
                EventRank::Timer,
                Timer::Evict { control, node },
            );
        }
    }

    /// Forgets the previous outage of a node that is declared dead or up. It is called once for
    /// each such commit, whether or not a leader serves.
    pub fn on_node_liveness_recorded(&mut self, node: NodeId, now: Time) {
        self.declared_dead_at.remove(&node);
        self.disturbed_at = self.disturbed_at.max(now);
    }

    /// Starts the eviction delay again if a node has restarted but still counts as dead. It is
    /// called once for each committed `Join`.
    pub fn on_join_recorded(&mut self, node: NodeId, now: Time) {
        if let Some(since) = self.declared_dead_at.get_mut(&node) {
            *since = now;
        }
        self.disturbed_at = self.disturbed_at.max(now);
    }
}

impl Setup {
    /// Returns the time at which containers of `service` are evicted from a node that was declared
    /// dead at `since`, or `None` for never.
    pub fn eviction_time(&self, service: ServiceId, since: Time) -> Option<Time> {
        match eviction_delay(&self.services[service.index()].spec) {
            EvictionDelay::After(delay) => Some(since + delay),
            EvictionDelay::Never => None,
        }
    }
}
