//! The container records of the ledger (the control plane's replicated state): each container's
//! node and its last reported status.
//!
//! As with tasks, placing a container gives it an attempt number, and a node's report about an
//! older attempt is refused. Reports within an attempt are numbered too, so that an earlier one
//! never overwrites a later one. The command that creates a container includes its ID, so if two
//! leaders create the same container, one of them is refused.

use super::resize::Resizes;
use super::{ContainerCommand, ContainerReport, Ledger, Outcome};
use crate::view::ContainerStatus;
use std::collections::BTreeMap;
use switchyard_base::ids::{ContainerId, NodeId, ServiceId};
use switchyard_base::program;
use switchyard_scenario::Portion;
use switchyard_trace::trace::StopReason;

/// The ledger's record of a container.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ContainerRecord {
    /// The service to which the container belongs.
    pub service: ServiceId,
    /// The container's replica number within its service, counted from 1.
    pub replica: u16,
    /// The version of the service that the container runs.
    pub version: u16,
    /// The lifecycle status, as last reported.
    pub status: ContainerStatus,
    /// The node on which the container is placed. Invariant: `None` exactly while the container is
    /// pending.
    pub node: Option<NodeId>,
    /// The number of times that the container has been placed, which serves as the fencing token.
    pub attempt: u32,
    /// The number of times that the container's node has restarted it.
    pub restarts: u32,
    /// Whether the container has started on its current node.
    pub started: bool,
    /// The reason for stopping the container, if a stop has been requested.
    pub stop: Option<StopReason>,
    /// Whether the container is still bound to a node that is believed to be down.
    pub lost: bool,
    /// Whether a restart of the node has ended the current attempt. Any leader that finds such a
    /// container on its node displaces it.
    pub(crate) ended_by_restart: bool,
    /// The lowest serial number that the next report may have.
    next_serial: u32,
}

impl ContainerRecord {
    /// Returns whether the container is still wanted, that is, not being stopped permanently.
    pub fn is_wanted(&self) -> bool {
        self.stop.is_none_or(StopReason::is_rescheduled)
    }

    /// Returns whether the container is ready, and is neither being stopped nor on a lost node.
    pub fn is_ready(&self) -> bool {
        self.status == ContainerStatus::Ready && self.stop.is_none() && !self.lost
    }

    /// Returns the node whose resources the container holds, or `None` if it is pending or has
    /// ended.
    pub fn occupied_node(&self) -> Option<NodeId> {
        if self.status.is_terminal() { None } else { self.node }
    }
}

/// The ledger's record of a service.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ServiceRecord {
    /// The desired number of containers.
    pub replicas: u16,
    /// The desired version of the containers.
    pub version: u16,
    /// The latest version whose rollout completed, with all containers updated and ready.
    pub settled: Option<u16>,
    /// Whether the service's dependencies have been met, so that it has begun to create containers.
    pub opened: bool,
    /// Whether the service is a job that failed because too many of its containers did.
    pub failed: bool,
    /// Whether the containers stay bound to a node that is believed to be down, until they are
    /// evicted from it.
    pub stays: bool,
    /// Whether the containers may also be placed on nodes that are being drained.
    pub everywhere: bool,
    /// The sequence number of the latest request to scale the service.
    pub(crate) scale_order: u16,
    /// The sequence number of the latest request to change the version.
    pub(crate) update_order: u16,
    /// The surge of the service's rolling updates, or `None` if it is updated in another way.
    pub(crate) surge: Option<Portion>,
}

/// All containers and services.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Containers {
    records: BTreeMap<ContainerId, ContainerRecord>,
    /// The number of containers ever created.
    created: u32,
    services: Vec<ServiceRecord>,
    /// Whether all services have been ordered to stop.
    down: bool,
    /// The sequence number of the latest request to stop or start all services.
    power_order: u16,
    /// The containers still to be created or stopped for services that were scaled in a rollout.
    pub(crate) resizes: Resizes,
}

/// The age of a node's container report relative to the recorded state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReportOrder {
    /// The report is newer than the recorded state.
    News,
    /// The report, or a later one, has already been recorded.
    Known,
    /// The report is about a placement that is no longer current.
    Stale,
}

impl Containers {
    fn adopt(&mut self, service: ServiceId, replica: u16, node: Option<NodeId>) -> ContainerId {
        let container = self.next_id();
        self.create(container, service, replica, 0);
        if let Some(node) = node {
            self.bind_to_node(container, node);
            let ready = ContainerReport { status: ContainerStatus::Ready, restarts: 0, serial: 0 };
            self.report(container, node, 1, ready);
        }
        container
    }

    /// Marks the containers that stay bound to `node` as lost when the node is declared down, or
    /// clears the mark when it is up again.
    pub(super) fn set_lost(&mut self, node: NodeId, lost: bool) {
        let services = &self.services;
        for record in
            self.records.values_mut().filter(|record| record.occupied_node() == Some(node))
        {
            record.lost = lost && services[record.service.index()].stays;
        }
    }

    /// Ends every attempt on `node`, which has restarted and lost its state. A container that stays
    /// bound to the node starts a new attempt there.
    pub(super) fn end_attempts_on(&mut self, node: NodeId) {
        for record in
            self.records.values_mut().filter(|record| record.occupied_node() == Some(node))
        {
            if record.stop.is_some() || !self.services[record.service.index()].stays {
                record.ended_by_restart = true;
                continue;
            }
            record.status = ContainerStatus::Placed;
            record.attempt += 1;
            record.next_serial = 0;
            record.started = false;
            record.lost = false;
        }
    }

    /// Returns the record of `container`, or `None` if it never existed or has been deleted.
    pub fn get(&self, container: ContainerId) -> Option<&ContainerRecord> {
        self.records.get(&container)
    }

    /// Returns every container, oldest first.
    pub fn iter(&self) -> impl Iterator<Item = (ContainerId, &ContainerRecord)> {
        self.records.iter().map(|(container, record)| (*container, record))
    }

    /// Returns whether at least `count` containers match.
    pub(crate) fn has_at_least(
        &self,
        count: usize,
        matches: impl Fn(&ContainerRecord) -> bool,
    ) -> bool {
        // The newest containers start last, so the search ends early while a service starts.
        let mut others = self.records.values().rev().filter(|record| !matches(record));
        self.records.len().checked_sub(count).is_some_and(|spare| others.nth(spare).is_none())
    }

    /// Returns the ID that the next new container will get.
    pub fn next_id(&self) -> ContainerId {
        ContainerId(self.created)
    }

    /// Returns the service records, indexed by service.
    pub fn services(&self) -> &[ServiceRecord] {
        &self.services
    }

    /// Returns whether all services have been ordered to stop.
    pub fn is_down(&self) -> bool {
        self.down
    }

    /// Returns the simulated size of these records in a snapshot, in bytes.
    pub fn snapshot_bytes(&self) -> u64 {
        const CONTAINER_BYTES: usize = 32;
        const SERVICE_BYTES: usize = 12;
        (self.records.len() * CONTAINER_BYTES + self.services.len() * SERVICE_BYTES) as u64
    }

    /// Classifies a report from `node` as new, already recorded or stale.
    pub fn classify_report(
        &self,
        container: ContainerId,
        node: NodeId,
        attempt: u32,
        serial: u32,
    ) -> ReportOrder {
        match self.records.get(&container) {
            Some(record) if record.attempt == attempt && record.node == Some(node) => {
                if serial >= record.next_serial { ReportOrder::News } else { ReportOrder::Known }
            }
            _ => ReportOrder::Stale,
        }
    }

    /// Returns whether the placement that began `attempt` has been applied to this ledger.
    pub(crate) fn knows_attempt(&self, container: ContainerId, attempt: u32) -> bool {
        self.get(container).map_or(container.0 < self.created, |record| attempt <= record.attempt)
    }

    fn create(
        &mut self,
        container: ContainerId,
        service: ServiceId,
        replica: u16,
        version: u16,
    ) -> Outcome {
        let Some(record) = self.services.get_mut(service.index()) else { return Outcome::Ignored };
        if container.0 != self.created || self.down {
            return Outcome::Ignored;
        }

        record.opened = true;
        self.created += 1;
        let status = ContainerStatus::Pending;
        let new = ContainerRecord {
            service,
            replica,
            version,
            status,
            node: None,
            attempt: 0,
            restarts: 0,
            started: false,
            stop: None,
            lost: false,
            ended_by_restart: false,
            next_serial: 0,
        };
        self.resizes.advance(&new, 1);
        self.records.insert(container, new);
        Outcome::Applied { attempt: 0 }
    }

    fn bind_to_node(&mut self, container: ContainerId, node: NodeId) -> Outcome {
        let is_pending = |record: &&mut ContainerRecord| record.status == ContainerStatus::Pending;
        let Some(record) = self.records.get_mut(&container).filter(is_pending) else {
            return Outcome::Ignored;
        };
        record.status = ContainerStatus::Placed;
        record.node = Some(node);
        record.attempt += 1;
        record.next_serial = 0;
        record.started = false;
        record.ended_by_restart = false;
        Outcome::Applied { attempt: record.attempt }
    }

    fn report(
        &mut self,
        container: ContainerId,
        node: NodeId,
        attempt: u32,
        report: ContainerReport,
    ) -> Outcome {
        match self.classify_report(container, node, attempt, report.serial) {
            ReportOrder::Known => return Outcome::Ignored,
            ReportOrder::Stale => {
                return Outcome::Fenced {
                    current: self.get(container).map_or(0, |record| record.attempt),
                };
            }
            ReportOrder::News => {}
        }

        let Some(record) = self.records.get_mut(&container) else { return Outcome::Ignored };
        record.next_serial = report.serial + 1;
        record.restarts = report.restarts;

        let ended = report.status == ContainerStatus::Pending || report.status.is_terminal();
        // The return of the node no longer concerns a container that has left it.
        record.lost &= !ended;
        match record.stop {
            Some(_) if ended => self.finish_stop(container),
            Some(_) => {}
            None => {
                record.status = report.status;
                record.started |=
                    matches!(report.status, ContainerStatus::Started | ContainerStatus::Ready);
                record.started |= report.status == ContainerStatus::Completed;
                if report.status == ContainerStatus::Pending {
                    record.node = None; // it ended unexpectedly
                }
            }
        }
        Outcome::Applied { attempt }
    }

    /// Completes the stop of a container: makes it pending again if it is still wanted, and
    /// otherwise deletes it.
    fn finish_stop(&mut self, container: ContainerId) {
        let Some(record) = self.records.get_mut(&container) else { return };
        if record.is_wanted() {
            record.status = ContainerStatus::Pending;
            record.node = None;
            record.stop = None;
            record.started = false;
            record.lost = false;
        } else {
            self.records.remove(&container);
        }
    }

    /// Takes a container away from a node that is lost.
    fn displace(&mut self, container: ContainerId, node: NodeId, attempt: u32) -> Outcome {
        let is_current = |record: &&mut ContainerRecord| {
            record.attempt == attempt && record.occupied_node() == Some(node)
        };
        let Some(record) = self.records.get_mut(&container).filter(is_current) else {
            return Outcome::Ignored;
        };
        record.stop = record.stop.or(Some(StopReason::Evicted));
        self.finish_stop(container);
        Outcome::Applied { attempt }
    }

    fn stop(&mut self, container: ContainerId, reason: StopReason) -> Outcome {
        let Some(record) = self.records.get_mut(&container).filter(|record| record.is_wanted())
        else {
            return Outcome::Ignored;
        };
        if reason.is_rescheduled() && record.stop.is_some() {
            return Outcome::Ignored;
        }
        let attempt = record.attempt;
        record.stop = Some(reason);
        if !record.is_wanted() {
            self.resizes.advance(record, -1);
        }
        match record.occupied_node() {
            Some(_) => record.status = ContainerStatus::Stopping,
            None => self.finish_stop(container),
        }
        Outcome::Applied { attempt }
    }

    fn update_service(
        &mut self,
        service: ServiceId,
        change: impl FnOnce(&mut ServiceRecord) -> bool,
    ) -> Outcome {
        if self.services.get_mut(service.index()).is_some_and(change) {
            Outcome::Applied { attempt: 0 }
        } else {
            Outcome::Ignored
        }
    }

    /// Starts or stops all services, unless `order` is not the newest sequence number.
    fn set_running(&mut self, up: bool, order: u16) -> Outcome {
        if order <= self.power_order {
            return Outcome::Ignored;
        }
        self.power_order = order;
        if self.down != up {
            return Outcome::Ignored;
        }

        self.down = !up;
        if self.down {
            self.resizes = Resizes::default();
            for service in &mut self.services {
                service.opened = false;
                service.failed = false;
            }
        }
        Outcome::Applied { attempt: 0 }
    }
}

impl Ledger {
    /// Returns the records of all containers and services.
    #[inline]
    pub fn containers(&self) -> &Containers {
        &self.containers
    }

    /// Returns whether `node` is in service and has a ready container, which takes requests even if
    /// the node is cordoned.
    #[cold]
    pub(super) fn serves_requests(&self, node: NodeId) -> bool {
        self.node(node).is_in_service()
            && self
                .containers()
                .iter()
                .any(|(_, record)| record.node == Some(node) && record.is_ready())
    }

    /// Initialises an empty ledger with the services of a scenario.
    pub(crate) fn init_services(&mut self, services: Vec<ServiceRecord>) {
        self.containers.services = services;
    }

    /// Records a container that existed before the run: ready on `node`, or pending if `node` is
    /// `None`.
    pub(crate) fn adopt_container(
        &mut self,
        service: ServiceId,
        replica: u16,
        node: Option<NodeId>,
    ) -> ContainerId {
        self.containers.adopt(service, replica, node)
    }

    /// Returns whether `container` can be placed on `node` now.
    fn can_place(&self, container: ContainerId, node: NodeId) -> bool {
        let record = self.containers.get(container);
        let ignores_cordon = record
            .is_some_and(|record| self.containers.services[record.service.index()].everywhere);
        let node = self.node(node);
        if ignores_cordon { node.is_in_service() } else { node.accepts_work() }
    }

    /// Applies a change to the containers.
    pub(crate) fn apply_container_command(&mut self, change: &ContainerCommand) -> Outcome {
        program::never_in_small("containers");
        if let ContainerCommand::Place { container, node } = *change
            && !self.can_place(container, node)
        {
            return Outcome::Ignored;
        }

        let containers = &mut self.containers;
        match *change {
            ContainerCommand::Create { container, service, replica, version } => {
                containers.create(container, service, replica, version)
            }
            ContainerCommand::Place { container, node } => containers.bind_to_node(container, node),
            ContainerCommand::Report { container, node, attempt, status, restarts, serial } => {
                containers.report(
                    container,
                    node,
                    attempt,
                    ContainerReport { status, restarts, serial },
                )
            }
            ContainerCommand::Displace { container, node, attempt, .. } => {
                containers.displace(container, node, attempt)
            }
            ContainerCommand::Stop { container, reason } => containers.stop(container, reason),
            ContainerCommand::Scale { service, replicas, order } => {
                if let Some(record) = containers.services.get(service.index())
                    && order > record.scale_order
                    && !containers.down
                {
                    containers.resizes.begin(
                        service,
                        record,
                        replicas,
                        containers.records.values(),
                    );
                }
                containers.update_service(service, |record| {
                    let is_newer = order > record.scale_order;
                    if is_newer {
                        record.scale_order = order;
                        record.replicas = replicas;
                    }
                    is_newer
                })
            }
            ContainerCommand::Update { service, version, order } => {
                containers.update_service(service, |record| {
                    let is_newer = order > record.update_order;
                    if is_newer {
                        record.update_order = order;
                        record.version = version;
                        // A rollback to the settled version has to settle again.
                        record.settled.take_if(|settled| *settled == version);
                    }
                    is_newer
                })
            }
            ContainerCommand::Settle { service, version } => {
                containers.update_service(service, |record| {
                    record.version == version && record.settled.replace(version) != Some(version)
                })
            }
            // `ordered` is the sequence number of the latest request to cordon or uncordon the
            // node.
            ContainerCommand::Cordon { node, drain, order } => self.update_node(node, |record| {
                if order <= record.ordered || record.removed {
                    return false;
                }
                record.ordered = order;
                record.drained = false;
                std::mem::replace(&mut record.cordoned, drain) != drain
            }),
            ContainerCommand::Drained { node } => self.update_node(node, |record| {
                record.cordoned && !std::mem::replace(&mut record.drained, true)
            }),
            ContainerCommand::Power { up, order } => containers.set_running(up, order),
            // Fits a daemon service's replica count to the number of its nodes.
            ContainerCommand::Fit { service, replicas } => containers
                .update_service(service, |record| {
                    std::mem::replace(&mut record.replicas, replicas) != replicas
                }),
            ContainerCommand::MoveShard { shard, from, to, boot: target_boot_count } => {
                self.move_shard(shard, from, to, target_boot_count)
            }
            ContainerCommand::Fail { service, .. } => containers
                .update_service(service, |record| !std::mem::replace(&mut record.failed, true)),
        }
    }

    /// Returns whether `change` was recorded before, so that it changes nothing and may be
    /// acknowledged.
    pub(super) fn is_container_command_recorded(&self, change: &ContainerCommand) -> bool {
        let service = |service: ServiceId| {
            self.containers.services.get(service.index()).copied().unwrap_or_default()
        };
        match *change {
            ContainerCommand::Report { container, node, attempt, serial, .. } => {
                self.containers.classify_report(container, node, attempt, serial)
                    != ReportOrder::News
            }
            ContainerCommand::Scale { service: id, order, .. } => service(id).scale_order >= order,
            ContainerCommand::Update { service: id, order, .. } => {
                service(id).update_order >= order
            }
            ContainerCommand::Cordon { node, order, .. } => {
                self.node(node).ordered >= order || self.node(node).removed
            }
            ContainerCommand::Power { order, .. } => self.containers.power_order >= order,
            _ => false,
        }
    }
}
