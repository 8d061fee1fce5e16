//! Reconciliation of the workers with the ledger (the control plane's replicated state).
//!
//! A leader may fail between a commit and its reaction, and its orders may be lost with it. So all
//! that remains to be done follows from the ledger, and a leader compares in both directions:
//!
//! - It goes through a worker's records when it starts to serve, and whenever the worker is
//!   declared dead, returns, restarts or is removed. It repeats the orders, or displaces the
//!   containers.
//! - A worker reports all its containers to each new leader, which recalls those that the ledger
//!   does not have there.
//!
//! Orders are idempotent. The simulation leaves out some that would have no effect, for which it
//! looks at the worker and the network.

use crate::ledger::{
    Command, ContainerCommand, ContainerRecord, ContainerReport, NodeRecord, ReportOrder,
};
use crate::view::ContainerStatus;
use crate::world::World;
use crate::world::control::propose::ProposalContext;
use crate::world::network::message::MessageBody;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, Seq};
use switchyard_trace::trace::{AnySink, DisplacementReason, Site};

impl World {
    /// Completes, for a new leader, whatever its predecessors may have left undone about the placed
    /// containers.
    pub(in crate::world) fn reconcile_all_workers(
        &mut self,
        control: ReplicaId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let mut vacated_nodes = Vec::new();
        for (container, node, record) in self.placed_containers(control, None) {
            let node_record = self.control_plane.nodes[control.index()].ledger.node(node);
            if record.ended_by_restart {
                let reason = DisplacementReason::NodeRestarted;
                self.displace(control, node, (container, record.attempt), reason, cause, sink);
            } else if node_record.is_in_service() {
                self.send_container_order(control, container, cause, sink);
            } else if !vacated_nodes.contains(&node) {
                vacated_nodes.push(node);
                let reason = if node_record.removed {
                    DisplacementReason::NodeRemoved
                } else {
                    DisplacementReason::NodeLost
                };
                self.displace_containers(control, node, reason, cause, sink);
            }
        }
    }

    /// Brings a worker up to date that was declared dead but is alive: recalls the containers that
    /// were taken from it, and repeats the orders that it has missed.
    pub(in crate::world) fn reconcile_returned_worker(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let lost = std::mem::take(
            &mut self.control_plane.dispatcher_mut(control).liveness[node.index()].lost_containers,
        );
        for &attempt in &lost {
            self.recall_container(control, node, attempt, cause, sink);
        }

        for (container, _, record) in self.placed_containers(control, Some(node)) {
            let is_being_displaced =
                record.ended_by_restart || lost.contains(&(container, record.attempt));
            if !is_being_displaced && self.has_missed_order(control, node, container, &record) {
                self.send_container_order(control, container, cause, sink);
            }
        }
        self.control_plane.dispatcher_mut(control).request_orchestration(cause, &self.containers);
    }

    /// Handles a worker's report of a container's status.
    pub(in crate::world) fn on_container_report(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        (container, attempt, state): (ContainerId, u32, ContainerReport),
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let containers = self.control_plane.nodes[control.index()].ledger.containers();
        let freshness = containers.classify_report(container, node, attempt, state.serial);
        let is_known_attempt = containers.knows_attempt(container, attempt);
        let ContainerReport { status, restarts, serial } = state;
        let command = Command::Container(ContainerCommand::Report {
            container,
            node,
            attempt,
            status,
            restarts,
            serial,
        });

        if freshness == ReportOrder::Stale
            && !status.is_terminal()
            && status != ContainerStatus::Pending
        {
            self.recall_container(control, node, (container, attempt), cause, sink);
        }
        // A deposed leader does not know its successor's placements. It must not acknowledge a
        // report about one, so the log decides.
        if freshness == ReportOrder::News || !is_known_attempt {
            self.propose(control, command, ProposalContext::caused_by(cause), sink);
        } else if self.control_plane.is_replicated() {
            self.acknowledge(control, &command, cause, sink);
        }
    }

    /// Takes every container away from `node`, except those whose service keeps them bound to it.
    /// A bound container is evicted later if the node is lost, and started on it again if the node
    /// has restarted.
    pub(in crate::world) fn displace_containers(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        reason: DisplacementReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        for (container, _, record) in self.placed_containers(control, Some(node)) {
            let services = self.control_plane.nodes[control.index()].ledger.containers().services();
            match reason {
                DisplacementReason::NodeLost if services[record.service.index()].stays => {}
                DisplacementReason::NodeRestarted if !record.ended_by_restart => {
                    self.send_container_order(control, container, cause, sink);
                }
                _ => self.displace(control, node, (container, record.attempt), reason, cause, sink),
            }
        }

        if reason == DisplacementReason::NodeLost {
            self.containers.schedule_evictions(
                control,
                node,
                Time::ZERO,
                &self.control_plane.nodes[control.index()].ledger,
                &self.setup,
                &mut self.timeline,
            );
        }
        self.control_plane.dispatcher_mut(control).request_orchestration(cause, &self.containers);
    }

    /// Proposes to take an attempt away from `node`.
    pub(super) fn displace(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        (container, attempt): (ContainerId, u32),
        reason: DisplacementReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if reason == DisplacementReason::NodeLost {
            let liveness = &mut self.control_plane.dispatcher_mut(control).liveness[node.index()];
            liveness.lost_containers.push((container, attempt));
        }
        let change = ContainerCommand::Displace { container, node, attempt, reason };
        self.propose(control, Command::Container(change), ProposalContext::caused_by(cause), sink);
    }

    /// Orders the node of `container` to run or to stop it, according to the ledger.
    pub(super) fn send_container_order(
        &mut self,
        control: ReplicaId,
        container: ContainerId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let ledger = &self.control_plane.nodes[control.index()].ledger;
        let Some(record) = ledger.containers().get(container) else { return };
        let Some(node) = record.occupied_node() else { return };
        let term = self.control_plane.serving_term(control);
        let body = order_for(container, record, ledger.node(node), term);
        self.send(Site::Control(control), Site::Worker(node), body, cause, sink);
    }

    /// Orders `node` to stop an attempt that has been taken away from it.
    pub(super) fn recall_container(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        (container, attempt): (ContainerId, u32),
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let term = self.control_plane.serving_term(control);
        let body = MessageBody::StopContainer { term, container, attempt, awaited_boot: None };
        self.send(Site::Control(control), Site::Worker(node), body, cause, sink);
    }

    /// Returns the containers that occupy `only_node`, or any node, in the ledger of `control`.
    pub(super) fn placed_containers(
        &self,
        control: ReplicaId,
        only_node: Option<NodeId>,
    ) -> Vec<(ContainerId, NodeId, ContainerRecord)> {
        let ledger = &self.control_plane.nodes[control.index()].ledger;
        let mut placed = Vec::new();
        for (container, record) in ledger.containers().iter() {
            if let Some(node) = record.occupied_node()
                && only_node.is_none_or(|only_node| only_node == node)
            {
                placed.push((container, node, *record));
            }
        }
        placed
    }

    /// Returns whether `node` hosts this attempt of `container`, or the order to run it is in
    /// flight. A restarted worker may have been sent the container again before its restart was
    /// recorded.
    pub(super) fn hosts_or_will_host(
        &self,
        node: NodeId,
        container: ContainerId,
        attempt: u32,
    ) -> bool {
        let is_order_to_run = |body: &MessageBody| match *body {
            MessageBody::RunContainer { container: id, attempt: number, .. } => {
                (id, number) == (container, attempt)
            }
            _ => false,
        };
        self.workers[node].agent.hosted.by_attempt(container, attempt).is_some()
            || self.is_order_in_flight(node, &is_order_to_run)
    }

    /// Returns whether `node` has neither carried out the order that `record` calls for, nor is
    /// about to get it.
    fn has_missed_order(
        &self,
        control: ReplicaId,
        node: NodeId,
        container: ContainerId,
        record: &ContainerRecord,
    ) -> bool {
        let worker = &self.workers[node];
        let node_record = self.control_plane.nodes[control.index()].ledger.node(node);
        if worker.boot_count != node_record.boot {
            return false; // The worker's `Join` will end the attempt.
        }

        let is_carried_out = match worker.agent.hosted.by_attempt(container, record.attempt) {
            Some(hosted) => record.stop.is_none() || hosted.is_ending(),
            None => worker.agent.ended_attempt(container, record.attempt).is_some(),
        };
        let term = self.control_plane.serving_term(control);
        let order = order_for(container, record, node_record, term);
        !is_carried_out && !self.is_order_in_flight(node, &|body| *body == order)
    }

    /// Returns whether a matching message is in the network or in the inbox of `node`.
    fn is_order_in_flight(&self, node: NodeId, matches: &dyn Fn(&MessageBody) -> bool) -> bool {
        let in_network = self.network.in_flight().map(|flight| &flight.envelope);
        in_network.chain(&self.workers[node].inbox).any(|envelope| matches(&envelope.body))
    }
}

/// Returns the order that makes a worker agree with the `record` of a container.
fn order_for(
    container: ContainerId,
    record: &ContainerRecord,
    node: NodeRecord,
    term: u32,
) -> MessageBody {
    let ContainerRecord { attempt, service, replica, version, .. } = *record;
    if record.stop.is_none() {
        return MessageBody::RunContainer { term, container, attempt, service, replica, version };
    }
    let awaited_boot = if record.ended_by_restart { None } else { Some(node.boot) };
    MessageBody::StopContainer { term, container, attempt, awaited_boot }
}
