//! Effects of committed container commands: the world records each once (metrics and the event), and the
//! serving control node does something about it (orders, its orchestrator).

use crate::ledger::{Command, ContainerCommand, ContainerRecord, ContainerReport, Outcome, ReportOrder};
use crate::view::ContainerStatus;
use crate::world::World;
use crate::world::containers::services::ContainerInfo;
use crate::world::control::propose::ProposalContext;
use crate::world::network::message::MessageBody;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, Seq, ServiceId};
use switchyard_trace::trace::{AnySink, Displaced, EventKind, Site, StopReason};

impl World {
    /// A change to the containers was recorded for the first time: takes note, and returns the cause of what follows.
    #[inline(never)]
    pub(in crate::world) fn note_container_command(
        &mut self,
        control: ReplicaId,
        change: &ContainerCommand,
        attempt: u32,
        proposal_contexts: ProposalContext,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        self.update_container_metrics(change);
        self.counts.last_change_at = self.now;
        let cause = proposal_contexts.cause;
        let site = Site::Control(control);
        let kind = match *change {
            ContainerCommand::Create { container, service, replica, version } => {
                EventKind::ContainerCreated { container, service, replica, version }
            }
            ContainerCommand::Place { container, node } => match proposal_contexts.why {
                Some(why) => EventKind::ContainerPlaced { container, node, attempt, why },
                None => return cause,
            },
            ContainerCommand::Report { container, .. } if self.ledger().containers().get(container).is_none() => {
                EventKind::ContainerRemoved { container }
            }
            ContainerCommand::Report { .. } => return cause,
            ContainerCommand::Displace { container, node, reason, .. } => {
                EventKind::ContainerDisplaced { container, node, attempt, reason }
            }
            ContainerCommand::Stop { container, reason } => EventKind::ContainerStopping { container, reason },
            ContainerCommand::Scale { service, replicas, .. } => EventKind::ServiceScaled { service, replicas },
            ContainerCommand::Update { service, version, .. } => EventKind::ServiceUpdated { service, version },
            ContainerCommand::Settle { service, version } => EventKind::ServiceSettled { service, version },
            ContainerCommand::Cordon { node, drain: true, .. } => EventKind::NodeDraining { node },
            ContainerCommand::Cordon { node, drain: false, .. } => EventKind::NodeUncordoned { node },
            ContainerCommand::Drained { node } => EventKind::NodeDrained { node },
            ContainerCommand::Power { up, .. } => EventKind::ServicesSwitched { up },
            ContainerCommand::Fit { service, replicas } => EventKind::ServiceScaled { service, replicas },
            ContainerCommand::Fail { service, failures } => EventKind::ServiceFailed { service, failures },
            ContainerCommand::MoveShard { shard, from, to, .. } => {
                return self.note_shard_moved(shard, [from, to], cause, sink);
            }
        };
        let told = self.emit(sink, site, cause, kind).or(cause);
        match *change {
            // One that was nowhere is gone at once.
            ContainerCommand::Stop { container, .. } | ContainerCommand::Displace { container, .. }
                if self.ledger().containers().get(container).is_none() =>
            {
                self.emit(sink, site, told, EventKind::ContainerRemoved { container }).or(told)
            }
            _ => told,
        }
    }

    /// Keeps the figures that a change is about.
    fn update_container_metrics(&mut self, change: &ContainerCommand) {
        let now = self.now;
        let services = &mut self.services;
        let container = match *change {
            ContainerCommand::Create { container, service, replica, .. } => {
                let status = ContainerStatus::Pending;
                services.container_info.push(ContainerInfo { service, replica, status, since: now, restarts: 0 });
                container
            }
            ContainerCommand::Report { container, restarts, .. } => {
                if let Some(known) = services.container_info.get_mut(container.index()) {
                    let more = restarts.saturating_sub(known.restarts);
                    known.restarts = known.restarts.max(restarts);
                    services.metrics[known.service.index()].restarts += u64::from(more);
                }
                container
            }
            ContainerCommand::Place { container, .. } => {
                // Its node counts anew.
                if let Some(known) = services.container_info.get_mut(container.index()) {
                    known.restarts = 0;
                }
                container
            }
            ContainerCommand::Displace { container, .. } => {
                services.displaced += 1;
                container
            }
            ContainerCommand::Stop { container, reason } => {
                services.evicted += u64::from(reason == StopReason::Evicted);
                container
            }
            _ => return,
        };
        let record = self.ledger().containers().get(container).copied();
        let Some(known) = self.services.container_info.get_mut(container.index()) else { return };
        let service = known.service;
        if let Some(record) = record.filter(|record| record.status != known.status) {
            known.status = record.status;
            known.since = now;
        }
        if self.services.metrics[service.index()].ready_at.is_none() && self.is_ready(service) {
            self.services.metrics[service.index()].ready_at = Some(now);
        }
    }

    /// Whether all containers of a service are ready, or have completed.
    pub(in crate::world) fn is_ready(&self, service: ServiceId) -> bool {
        let containers = self.ledger().containers();
        let is_job = self.setup.services[service.index()].is_job();
        let done = containers
            .iter()
            .filter(|(_, record)| record.service == service)
            .filter(|(_, record)| if is_job { record.status == ContainerStatus::Completed } else { record.is_ready() });
        let desired = containers.services()[service.index()].replicas;
        desired > 0 && done.count() >= usize::from(desired)
    }

    /// A change was recorded at the serving control node: does what is to be done about it.
    #[inline(never)]
    pub(in crate::world) fn follow_container_command(
        &mut self,
        control: ReplicaId,
        change: &ContainerCommand,
        outcome: Outcome,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let orchestrator = &mut self.control_nodes[control.index()].dispatcher.orchestrator;
        orchestrator.note_recorded(change);
        if let Some(container) = change.container() {
            self.sync_reservation(control, container);
        }
        self.request_orchestration(control, cause);
        let Outcome::Applied { .. } = outcome else { return };
        match *change {
            ContainerCommand::Place { container, .. } | ContainerCommand::Stop { container, .. } => {
                self.order_container(control, container, cause, sink);
            }
            ContainerCommand::Displace { container, node, attempt, reason: Displaced::NodeRestarted }
                if self.is_ordered(node, container, attempt) =>
            {
                let body = MessageBody::StopContainer { term: self.serving_term(control), container, attempt };
                self.send(Site::Control(control), Site::Worker(node), body, cause, sink);
            }
            ContainerCommand::MoveShard { .. } => {
                self.control_nodes[control.index()].dispatcher.note_possible_capacity()
            }
            ContainerCommand::Cordon { node, .. } => {
                let node_control = &mut self.control_nodes[control.index()];
                let accepts = node_control.ledger.node(node).accepts();
                if let Some(state) = node_control.dispatcher.nodes.get_mut(node.index()) {
                    state.up = accepts;
                }
                node_control.dispatcher.note_possible_capacity();
            }
            _ => {}
        }
    }

    /// Whether a worker has an attempt at a container, or its order is on the way. One that came back empty may have been given
    /// it again before its restart was recorded; the order to end any other would change nothing, and is left out.
    fn is_ordered(&self, node: NodeId, container: ContainerId, attempt: u32) -> bool {
        let worker = &self.workers[node.index()];
        let mut coming = self.network.in_flight().map(|flight| &flight.envelope).chain(&worker.inbox);
        worker.agent.hosted.iter().any(|hosted| (hosted.id, hosted.attempt) == (container, attempt))
            || coming.any(|envelope| {
                matches!(envelope.body, MessageBody::RunContainer { container: id, attempt: n, .. } if (id, n) == (container, attempt))
            })
    }

    /// Says to a node what is recorded of one of its containers: that it is to run, or to end.
    pub(in crate::world) fn order_container(
        &mut self,
        control: ReplicaId,
        container: ContainerId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(&record) = self.control_nodes[control.index()].ledger.containers().get(container) else { return };
        let Some(node) = record.holds() else { return };
        let term = self.serving_term(control);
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

    /// A worker tells how far a container is.
    pub(in crate::world) fn on_container_report(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        (container, attempt, state): (ContainerId, u32, ContainerReport),
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let containers = self.control_nodes[control.index()].ledger.containers();
        let standing = containers.standing(container, node, attempt, state.serial);
        let ContainerReport { status, restarts, serial } = state;
        let command =
            Command::Container(ContainerCommand::Report { container, node, attempt, status, restarts, serial });
        if standing == ReportOrder::News {
            return self.propose(control, command, ProposalContext::of(cause), sink);
        }
        if standing == ReportOrder::Stale && !state.status.is_over() && state.status != ContainerStatus::Pending {
            let term = self.serving_term(control);
            let body = MessageBody::StopContainer { term, container, attempt };
            self.send(Site::Control(control), Site::Worker(node), body, cause, sink);
        }
        if self.replicated_plane.is_some() {
            self.acknowledge(control, &command, cause, sink);
        }
    }

    /// Takes every container away that was placed on a node, except those that stay bound to it: they are taken away
    /// later when it is lost, and begin there anew when it came back empty.
    pub(in crate::world) fn displace_all(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        reason: Displaced,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let containers = self.control_nodes[control.index()].ledger.containers();
        let held = containers.iter().filter(|(_, record)| record.holds() == Some(node));
        let stays = |record: &ContainerRecord| match reason {
            Displaced::NodeLost => containers.services()[record.service.index()].stays,
            Displaced::NodeRestarted => record.stop.is_none() && containers.services()[record.service.index()].stays,
            Displaced::NodeRemoved => false,
        };
        let held: Vec<_> = held.map(|(container, record)| (container, record.attempt, stays(record))).collect();
        for (container, attempt, stays) in held {
            if stays {
                if reason == Displaced::NodeRestarted {
                    self.order_container(control, container, cause, sink);
                }
                continue;
            }
            if reason == Displaced::NodeLost {
                let lost = &mut self.control_nodes[control.index()].dispatcher.liveness[node.index()].lost_containers;
                lost.push((container, attempt));
            }
            let command = Command::Container(ContainerCommand::Displace { container, node, attempt, reason });
            self.propose(control, command, ProposalContext::of(cause), sink);
        }
        if reason == Displaced::NodeLost {
            self.schedule_evictions(control, node, Time::ZERO);
        }
        self.request_orchestration(control, cause);
    }

    /// A node declared dead is alive after all: its stale containers are recalled.
    pub(in crate::world) fn recall_containers(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let lost =
            std::mem::take(&mut self.control_nodes[control.index()].dispatcher.liveness[node.index()].lost_containers);
        let term = self.serving_term(control);
        for (container, attempt) in lost {
            let body = MessageBody::StopContainer { term, container, attempt };
            self.send(Site::Control(control), Site::Worker(node), body, cause, sink);
        }
        self.request_orchestration(control, cause);
    }
}
