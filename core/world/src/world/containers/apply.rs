//! Effects of container commands that are committed to the ledger (the control plane's state). The
//! world updates its metrics and emits an event once per command, and the serving leader acts on it
//! by sending orders to workers and running its orchestrator.

use crate::ledger::{
    Command, ContainerCommand, ContainerRecord, ContainerReport, Ledger, Outcome, ReportOrder,
};
use crate::view::ContainerStatus;
use crate::world::World;
use crate::world::containers::services::{ContainerInfo, Services};
use crate::world::context::context;
use crate::world::control::propose::ProposalContext;
use crate::world::network::link::Network;
use crate::world::network::message::MessageBody;
use crate::world::setup::Setup;
use crate::world::workers::table::Workers;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, Seq, ServiceId};
use switchyard_trace::trace::{AnySink, DisplacementReason, EventKind, Site, StopReason};

impl World {
    /// Updates the metrics and emits the event for a container command that is applied for the
    /// first time. Returns the event to use as the cause of later ones.
    #[inline(never)]
    pub(in crate::world) fn report_container_command(
        &mut self,
        control: ReplicaId,
        change: &ContainerCommand,
        attempt: u32,
        context: ProposalContext,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        self.containers.update_container_metrics(
            change,
            self.control_plane.ledger(),
            &self.setup,
            self.timeline.now,
        );
        self.stats.counts.last_change_at = self.timeline.now;

        let cause = context.cause;
        let site = Site::Control(control);
        let kind = match *change {
            ContainerCommand::Create { container, service, replica, version } => {
                EventKind::ContainerCreated { container, service, replica, version }
            }
            ContainerCommand::Place { container, node } => match context.decision_reason {
                Some(reason) => {
                    EventKind::ContainerPlaced { container, node, attempt, why: reason }
                }
                None => return cause,
            },
            ContainerCommand::Report { container, .. }
                if self.control_plane.ledger().containers().get(container).is_none() =>
            {
                EventKind::ContainerRemoved { container }
            }
            ContainerCommand::Report { .. } => return cause,
            ContainerCommand::Displace { container, node, reason, .. } => {
                EventKind::ContainerDisplaced { container, node, attempt, reason }
            }
            ContainerCommand::Stop { container, reason } => {
                EventKind::ContainerStopping { container, reason }
            }
            ContainerCommand::Scale { service, replicas, .. } => {
                EventKind::ServiceScaled { service, replicas }
            }
            ContainerCommand::Update { service, version, .. } => {
                EventKind::ServiceUpdated { service, version }
            }
            // The service's rollout has finished.
            ContainerCommand::Settle { service, version } => {
                EventKind::ServiceSettled { service, version }
            }
            ContainerCommand::Cordon { node, drain: true, .. } => EventKind::NodeDraining { node },
            ContainerCommand::Cordon { node, drain: false, .. } => {
                EventKind::NodeUncordoned { node }
            }
            ContainerCommand::Drained { node } => EventKind::NodeDrained { node },
            // All services are switched on or off.
            ContainerCommand::Power { up, .. } => EventKind::ServicesSwitched { up },
            // A daemon's replica count is matched to the eligible nodes.
            ContainerCommand::Fit { service, replicas } => {
                EventKind::ServiceScaled { service, replicas }
            }
            ContainerCommand::Fail { service, failures } => {
                EventKind::ServiceFailed { service, failures }
            }
            ContainerCommand::MoveShard { shard, from, to, .. } => {
                return self.extensions.expect_shards_mut().report_shard_moved(
                    shard,
                    from,
                    to,
                    cause,
                    &mut context!(self),
                    sink,
                );
            }
        };
        let event = self.timeline.emit(sink, site, cause, kind).or(cause);

        match *change {
            // A container that holds no node is removed at once.
            ContainerCommand::Stop { container, .. }
            | ContainerCommand::Displace { container, .. }
                if self.control_plane.ledger().containers().get(container).is_none() =>
            {
                self.timeline
                    .emit(sink, site, event, EventKind::ContainerRemoved { container })
                    .or(event)
            }
            _ => event,
        }
    }

    /// Performs the serving leader's side effects for a container command that it has applied.
    #[inline(never)]
    pub(in crate::world) fn act_on_container_command(
        &mut self,
        control: ReplicaId,
        change: &ContainerCommand,
        outcome: Outcome,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let orchestrator = &mut self.control_plane.dispatcher_mut(control).orchestrator;
        orchestrator.on_command_recorded(change);
        if let Some(container) = change.container() {
            self.control_plane.nodes[control.index()].sync_reservation(container, &self.setup);
        }
        self.control_plane.dispatcher_mut(control).request_orchestration(cause, &self.containers);

        let Outcome::Applied { .. } = outcome else { return };
        match *change {
            ContainerCommand::Place { container, .. }
            | ContainerCommand::Stop { container, .. } => {
                self.send_container_order(control, container, cause, sink);
            }
            ContainerCommand::Displace {
                container,
                node,
                attempt,
                reason: DisplacementReason::NodeRestarted,
            } if hosts_or_will_host(node, container, attempt, &self.workers, &self.network) => {
                let body = MessageBody::StopContainer {
                    term: self.control_plane.serving_term(control),
                    container,
                    attempt,
                };
                self.send(Site::Control(control), Site::Worker(node), body, cause, sink);
            }
            ContainerCommand::MoveShard { .. } => {
                self.control_plane.dispatcher_mut(control).mark_capacity_may_have_grown()
            }
            ContainerCommand::Cordon { node, .. } => {
                let node_control = &mut self.control_plane.nodes[control.index()];
                let accepts = node_control.ledger.node(node).accepts_work();
                node_control.dispatcher.set_up(node, accepts);
                node_control.dispatcher.mark_capacity_may_have_grown();
            }
            _ => {}
        }
    }

    /// Orders the node of `container` to run or to stop it, according to the ledger.
    pub(in crate::world) fn send_container_order(
        &mut self,
        control: ReplicaId,
        container: ContainerId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(&record) =
            self.control_plane.nodes[control.index()].ledger.containers().get(container)
        else {
            return;
        };
        let Some(node) = record.occupied_node() else { return };
        let term = self.control_plane.serving_term(control);
        let attempt = record.attempt;
        let body = match record.stop {
            Some(_) => MessageBody::StopContainer { term, container, attempt },
            None => MessageBody::RunContainer {
                term,
                container,
                attempt,
                service: record.service,
                replica: record.replica,
                version: record.version,
            },
        };
        self.send(Site::Control(control), Site::Worker(node), body, cause, sink);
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
        let ContainerReport { status, restarts, serial } = state;
        let command = Command::Container(ContainerCommand::Report {
            container,
            node,
            attempt,
            status,
            restarts,
            serial,
        });

        let is_newer_than_ledger = freshness == ReportOrder::News;
        if is_newer_than_ledger {
            return self.propose(control, command, ProposalContext::caused_by(cause), sink);
        }

        if freshness == ReportOrder::Stale
            && !state.status.is_terminal()
            && state.status != ContainerStatus::Pending
        {
            let term = self.control_plane.serving_term(control);
            let body = MessageBody::StopContainer { term, container, attempt };
            self.send(Site::Control(control), Site::Worker(node), body, cause, sink);
        }
        if self.control_plane.is_replicated() {
            self.acknowledge(control, &command, cause, sink);
        }
    }

    /// Takes every container away from `node`, except those whose service keeps them bound to it.
    /// Those are evicted later if the node is lost, and started on it again if the node has
    /// restarted.
    pub(in crate::world) fn displace_containers(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        reason: DisplacementReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let containers = self.control_plane.nodes[control.index()].ledger.containers();
        let on_node = containers.iter().filter(|(_, record)| record.occupied_node() == Some(node));
        let stays_bound = |record: &ContainerRecord| match reason {
            DisplacementReason::NodeLost => containers.services()[record.service.index()].stays,
            DisplacementReason::NodeRestarted => {
                record.stop.is_none() && containers.services()[record.service.index()].stays
            }
            DisplacementReason::NodeRemoved => false,
        };
        let on_node: Vec<_> = on_node
            .map(|(container, record)| (container, record.attempt, stays_bound(record)))
            .collect();

        for (container, attempt, stays_bound) in on_node {
            if stays_bound {
                if reason == DisplacementReason::NodeRestarted {
                    self.send_container_order(control, container, cause, sink);
                }
                continue;
            }
            if reason == DisplacementReason::NodeLost {
                let lost = &mut self.control_plane.dispatcher_mut(control).liveness[node.index()]
                    .lost_containers;
                lost.push((container, attempt));
            }
            let command =
                Command::Container(ContainerCommand::Displace { container, node, attempt, reason });
            self.propose(control, command, ProposalContext::caused_by(cause), sink);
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

    /// Orders a node that was declared dead, but is alive after all, to stop its stale containers.
    pub(in crate::world) fn recall_containers(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let lost = std::mem::take(
            &mut self.control_plane.dispatcher_mut(control).liveness[node.index()].lost_containers,
        );
        let term = self.control_plane.serving_term(control);
        for (container, attempt) in lost {
            let body = MessageBody::StopContainer { term, container, attempt };
            self.send(Site::Control(control), Site::Worker(node), body, cause, sink);
        }
        self.control_plane.dispatcher_mut(control).request_orchestration(cause, &self.containers);
    }
}

impl Services {
    /// Updates the container and service metrics that `change` affects.
    fn update_container_metrics(
        &mut self,
        change: &ContainerCommand,
        ledger: &Ledger,
        setup: &Setup,
        now: Time,
    ) {
        let container = match *change {
            ContainerCommand::Create { container, service, replica, .. } => {
                let status = ContainerStatus::Pending;
                self.container_info.push(ContainerInfo {
                    service,
                    replica,
                    status,
                    since: now,
                    restarts: 0,
                });
                container
            }
            ContainerCommand::Report { container, restarts, .. } => {
                if let Some(info) = self.container_info.get_mut(container.index()) {
                    let new_restarts = restarts.saturating_sub(info.restarts);
                    info.restarts = info.restarts.max(restarts);
                    self.metrics[info.service.index()].restarts += u64::from(new_restarts);
                }
                container
            }
            ContainerCommand::Place { container, .. } => {
                // The new node counts restarts from zero.
                if let Some(info) = self.container_info.get_mut(container.index()) {
                    info.restarts = 0;
                }
                container
            }
            ContainerCommand::Displace { container, .. } => {
                self.displaced += 1;
                container
            }
            ContainerCommand::Stop { container, reason } => {
                self.evicted += u64::from(reason == StopReason::Evicted);
                container
            }
            _ => return,
        };

        let record = ledger.containers().get(container).copied();
        let Some(info) = self.container_info.get_mut(container.index()) else { return };
        let service = info.service;
        if let Some(record) = record.filter(|record| record.status != info.status) {
            info.status = record.status;
            info.since = now;
        }
        if self.metrics[service.index()].ready_at.is_none()
            && is_service_ready(service, ledger, setup)
        {
            self.metrics[service.index()].ready_at = Some(now);
        }
    }
}

/// Returns whether the desired number of a service's containers are ready or, for a job,
/// completed.
pub(in crate::world) fn is_service_ready(
    service: ServiceId,
    ledger: &Ledger,
    setup: &Setup,
) -> bool {
    let containers = ledger.containers();
    let is_job = setup.services[service.index()].is_job();
    let is_done = |record: &ContainerRecord| {
        if is_job { record.status == ContainerStatus::Completed } else { record.is_ready() }
    };
    let desired = usize::from(containers.services()[service.index()].replicas);
    desired > 0
        && containers.has_at_least(desired, |record| record.service == service && is_done(record))
}

/// Returns whether `node` hosts this attempt of `container`, or the order to run it is in
/// flight. A restarted worker may have been sent the container again before its restart was
/// recorded. In every other case a stop order would have no effect, so none is sent.
fn hosts_or_will_host(
    node: NodeId,
    container: ContainerId,
    attempt: u32,
    workers: &Workers,
    network: &Network,
) -> bool {
    let worker = &workers[node];
    let mut incoming = network.in_flight().map(|flight| &flight.envelope).chain(&worker.inbox);
    worker.agent.hosted.iter().any(|hosted| (hosted.id, hosted.attempt) == (container, attempt))
            || incoming.any(|envelope| {
                matches!(envelope.body, MessageBody::RunContainer { container: id, attempt: n, .. } if (id, n) == (container, attempt))
            })
}
