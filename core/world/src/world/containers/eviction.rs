//! Delayed eviction: containers stay bound to a node declared dead for as long as their service tolerates.
//!
//! When a node was declared dead is known to every leader, as the time that stands in the taint of an unreachable node is in
//! Kubernetes: a new leader does not begin to count anew.

use crate::ledger::{Command, ContainerCommand};
use crate::world::control::propose::ProposalContext;
use crate::world::{Timer, World};
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, ReplicaId, ServiceId};
use switchyard_base::pending::Rank;
use switchyard_scenario::{EvictionDelay, ServiceKind, ServiceSpec};
use switchyard_trace::trace::{AnySink, Displaced};

/// How long the containers of a service stay. Those of a daemon belong to their node.
pub(in crate::world) fn delay(spec: &ServiceSpec) -> EvictionDelay {
    if spec.kind == ServiceKind::Daemon { EvictionDelay::Never } else { spec.eviction_delay }
}

impl World {
    /// A node is declared dead: looks at what stays bound to it when the next of that has to go, from a time on.
    pub(in crate::world) fn schedule_evictions(&mut self, control: ReplicaId, node: NodeId, from: Time) {
        let now = self.now;
        let since = *self.services.declared_dead_at.entry(node).or_insert(now);
        let held = self.control_nodes[control.index()].ledger.containers().iter();
        let held = held.filter(|(_, record)| record.holds() == Some(node));
        let due =
            held.filter_map(|(_, record)| self.eviction_time(record.service, since)).filter(|due| *due >= from).min();
        if let Some(due) = due {
            self.event_queue.set(due.max(now), Rank::Timer, Timer::Evict { control, node });
        }
    }

    /// When containers of a service are taken away from a node that was declared dead then; `None` for never.
    fn eviction_time(&self, service: ServiceId, since: Time) -> Option<Time> {
        match delay(&self.setup.services[service.index()].spec) {
            EvictionDelay::After(delay) => Some(since + delay),
            EvictionDelay::Never => None,
        }
    }

    /// The node is there again: what is bound to it goes on.
    pub(in crate::world) fn cancel_evictions(&mut self, node: NodeId) {
        self.services.declared_dead_at.remove(&node);
    }

    /// Some containers have been bound to a lost node for long enough.
    #[inline(never)]
    pub(in crate::world) fn on_evict(&mut self, control: ReplicaId, node: NodeId, sink: &mut AnySink<'_>) {
        let leads = self.replicated_plane.is_none() || self.control_nodes[control.index()].serving;
        let Some(&since) = self.services.declared_dead_at.get(&node).filter(|_| leads) else { return };
        if !self.control_nodes[control.index()].ledger.node(node).down {
            return;
        }
        let held = self.control_nodes[control.index()].ledger.containers().iter();
        let held = held.filter(|(_, record)| record.holds() == Some(node));
        let over =
            held.filter(|(_, record)| self.eviction_time(record.service, since).is_some_and(|due| due <= self.now));
        let over: Vec<_> = over.map(|(container, record)| (container, record.attempt)).collect();
        for (container, attempt) in over {
            self.control_nodes[control.index()].dispatcher.liveness[node.index()]
                .lost_containers
                .push((container, attempt));
            let change = ContainerCommand::Displace { container, node, attempt, reason: Displaced::NodeLost };
            self.propose(control, Command::Container(change), ProposalContext::default(), sink);
        }
        self.schedule_evictions(control, node, Time(self.now.0 + 1));
        self.request_orchestration(control, None);
    }
}
