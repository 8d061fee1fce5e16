//! The ledger's container records: each container's node and its last reported status.
//!
//! As with tasks, placing a container gives it an attempt number, and what a node tells of an older attempt is refused.
//! Within an attempt, what a node tells is numbered too, so that what it told earlier never overwrites what it told
//! later. A new container says which number it is to get: of two leaders that make the same one, one is refused.

use super::{ContainerCommand, ContainerReport, Ledger, Outcome};
use crate::view::ContainerStatus;
use std::collections::BTreeMap;
use switchyard_base::ids::{ContainerId, NodeId, ServiceId};
use switchyard_trace::trace::StopReason;

/// What the ledger knows of a container.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ContainerRecord {
    /// Of which service.
    pub service: ServiceId,
    /// Which of the service's containers it is, counted from 1.
    pub replica: u16,
    /// Which version of the service it runs.
    pub version: u16,
    /// How far it is, as last told.
    pub status: ContainerStatus,
    /// Where it is placed. Invariant: `None` exactly while it is pending.
    pub node: Option<NodeId>,
    /// How many times it was placed: the fencing token.
    pub attempt: u32,
    /// How often its node started it again.
    pub restarts: u32,
    /// True once it was started where it is.
    pub started: bool,
    /// Why it is to end, when it is.
    pub stop: Option<StopReason>,
    /// True while its node is believed to be down, and it stays bound to it all the same.
    pub lost: bool,
    /// The number of what was told next.
    serial: u32,
}

impl ContainerRecord {
    /// True unless it is to end for good.
    pub fn is_wanted(&self) -> bool {
        self.stop.is_none_or(StopReason::comes_back)
    }

    /// True while it counts as ready.
    pub fn is_ready(&self) -> bool {
        self.status == ContainerStatus::Ready && self.stop.is_none() && !self.lost
    }

    /// True while it holds what it needs of its node.
    pub fn holds(&self) -> Option<NodeId> {
        self.node.filter(|_| !self.status.is_over())
    }
}

/// What the ledger knows of a service.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ServiceRecord {
    /// How many containers it is to have.
    pub replicas: u16,
    /// Which version they are to be of.
    pub version: u16,
    /// The latest version that all of them were of, and ready.
    pub settled: Option<u16>,
    /// True once what it depends on was far enough.
    pub opened: bool,
    /// True for a job of which too many containers failed.
    pub failed: bool,
    /// Its containers stay bound to a node that is believed to be down, until they are taken away from it.
    pub stays: bool,
    /// Its containers go to nodes that are being drained too.
    pub everywhere: bool,
    /// The number of the latest order about its size, and about its version.
    pub(crate) scale_order: u16,
    pub(crate) update_order: u16,
}

/// All containers and services.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Containers {
    records: BTreeMap<ContainerId, ContainerRecord>,
    /// How many there ever were.
    created: u32,
    services: Vec<ServiceRecord>,
    down: bool,
    /// The number of the latest order to stop or start everything.
    power_order: u16,
}

/// How what a node tells stands to what is recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReportOrder {
    /// It is news.
    News,
    /// It, or something later, was recorded.
    Known,
    /// The container is not this node's any more.
    Stale,
}

impl Containers {
    fn adopt(&mut self, service: ServiceId, replica: u16, node: Option<NodeId>) -> ContainerId {
        let container = self.next();
        self.create(container, service, replica, 0);
        if let Some(node) = node {
            self.place(container, node);
            let ready = ContainerReport { status: ContainerStatus::Ready, restarts: 0, serial: 0 };
            self.report(container, node, 1, ready);
        }
        container
    }

    /// A node is believed to be down, or there after all: what stays bound to it is lost so long.
    pub(super) fn set_lost(&mut self, node: NodeId, lost: bool) {
        let services = &self.services;
        for record in self.records.values_mut().filter(|record| record.holds() == Some(node)) {
            record.lost = lost && services[record.service.index()].stays;
        }
    }

    /// A node came back empty: what stays bound to it begins there anew.
    pub(super) fn restart_bound_containers(&mut self, node: NodeId) {
        let services = &self.services;
        let stays = |record: &ContainerRecord| {
            record.holds() == Some(node) && record.stop.is_none() && services[record.service.index()].stays
        };
        for record in self.records.values_mut().filter(|record| stays(record)) {
            record.status = ContainerStatus::Placed;
            record.attempt += 1;
            record.serial = 0;
            record.started = false;
            record.lost = false;
        }
    }

    /// A container; `None` when there never was one, or it is gone.
    pub fn get(&self, container: ContainerId) -> Option<&ContainerRecord> {
        self.records.get(&container)
    }

    /// Every container, oldest first.
    pub fn iter(&self) -> impl Iterator<Item = (ContainerId, &ContainerRecord)> {
        self.records.iter().map(|(container, record)| (*container, record))
    }

    /// The number of the next container.
    pub fn next(&self) -> ContainerId {
        ContainerId(self.created)
    }

    /// By service.
    pub fn services(&self) -> &[ServiceRecord] {
        &self.services
    }

    /// True when everything is to be stopped.
    pub fn is_down(&self) -> bool {
        self.down
    }

    /// How many bytes it takes to send a copy.
    pub fn bytes(&self) -> u64 {
        (self.records.len() * 32 + self.services.len() * 12) as u64
    }

    /// How what a node tells stands to what is recorded.
    pub fn standing(&self, container: ContainerId, node: NodeId, attempt: u32, serial: u32) -> ReportOrder {
        match self.records.get(&container) {
            Some(record) if record.attempt == attempt && record.node == Some(node) => {
                if serial >= record.serial {
                    ReportOrder::News
                } else {
                    ReportOrder::Known
                }
            }
            _ => ReportOrder::Stale,
        }
    }

    fn create(&mut self, container: ContainerId, service: ServiceId, replica: u16, version: u16) -> Outcome {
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
            serial: 0,
        };
        self.records.insert(container, new);
        Outcome::Applied { attempt: 0 }
    }

    fn place(&mut self, container: ContainerId, node: NodeId) -> Outcome {
        let waits = |record: &&mut ContainerRecord| record.status == ContainerStatus::Pending;
        let Some(record) = self.records.get_mut(&container).filter(waits) else { return Outcome::Ignored };
        record.status = ContainerStatus::Placed;
        record.node = Some(node);
        record.attempt += 1;
        record.serial = 0;
        record.started = false;
        Outcome::Applied { attempt: record.attempt }
    }

    fn report(&mut self, container: ContainerId, node: NodeId, attempt: u32, told: ContainerReport) -> Outcome {
        match self.standing(container, node, attempt, told.serial) {
            ReportOrder::Known => return Outcome::Ignored,
            ReportOrder::Stale => {
                return Outcome::Fenced { current: self.get(container).map_or(0, |record| record.attempt) };
            }
            ReportOrder::News => {}
        }
        let Some(record) = self.records.get_mut(&container) else { return Outcome::Ignored };
        record.serial = told.serial + 1;
        record.restarts = told.restarts;
        let ended = told.status == ContainerStatus::Pending || told.status.is_over();
        match record.stop {
            Some(_) if ended => self.leave(container),
            Some(_) => {}
            None => {
                record.status = told.status;
                record.started |= matches!(told.status, ContainerStatus::Started | ContainerStatus::Ready);
                record.started |= told.status == ContainerStatus::Completed;
                if told.status == ContainerStatus::Pending {
                    record.node = None; // it ended unexpectedly
                }
            }
        }
        Outcome::Applied { attempt }
    }

    /// A container that was to end has: it is gone, or waits to be placed again.
    fn leave(&mut self, container: ContainerId) {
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

    fn displace(&mut self, container: ContainerId, node: NodeId, attempt: u32) -> Outcome {
        let held = |record: &&mut ContainerRecord| record.attempt == attempt && record.holds() == Some(node);
        let Some(record) = self.records.get_mut(&container).filter(held) else { return Outcome::Ignored };
        record.stop = record.stop.or(Some(StopReason::Evicted));
        self.leave(container);
        Outcome::Applied { attempt }
    }

    fn stop(&mut self, container: ContainerId, reason: StopReason) -> Outcome {
        let Some(record) = self.records.get_mut(&container).filter(|record| record.is_wanted()) else {
            return Outcome::Ignored;
        };
        if reason.comes_back() && record.stop.is_some() {
            return Outcome::Ignored;
        }
        let attempt = record.attempt;
        record.stop = Some(reason);
        match record.holds() {
            Some(_) => record.status = ContainerStatus::Stopping,
            None => self.leave(container),
        }
        Outcome::Applied { attempt }
    }

    fn service(&mut self, service: ServiceId, change: impl FnOnce(&mut ServiceRecord) -> bool) -> Outcome {
        if self.services.get_mut(service.index()).is_some_and(change) {
            Outcome::Applied { attempt: 0 }
        } else {
            Outcome::Ignored
        }
    }

    fn power(&mut self, up: bool, order: u16) -> Outcome {
        if order <= self.power_order {
            return Outcome::Ignored;
        }
        self.power_order = order;
        if self.down != up {
            return Outcome::Ignored;
        }
        self.down = !up;
        if self.down {
            self.services.iter_mut().for_each(|service| {
                service.opened = false;
                service.failed = false;
            });
        }
        Outcome::Applied { attempt: 0 }
    }
}

impl Ledger {
    /// The containers.
    #[inline]
    pub fn containers(&self) -> &Containers {
        &self.containers
    }

    /// True while a node has a ready container, which takes requests although the node is cordoned.
    #[cold]
    pub(super) fn serves_requests(&self, node: NodeId) -> bool {
        self.node(node).serves() && self.containers().iter().any(|(_, it)| it.node == Some(node) && it.is_ready())
    }

    /// Takes the services of a scenario into an empty ledger.
    pub(crate) fn init_services(&mut self, services: Vec<ServiceRecord>) {
        self.containers.services = services;
    }

    /// Takes in a container that was there before the run: ready on its node, or waiting for one.
    pub(crate) fn adopt(&mut self, service: ServiceId, replica: u16, node: Option<NodeId>) -> ContainerId {
        self.containers.adopt(service, replica, node)
    }

    /// Whether a container can be given to a node now.
    fn can_place(&self, container: ContainerId, node: NodeId) -> bool {
        let record = self.containers.get(container);
        let everywhere = record.is_some_and(|record| self.containers.services[record.service.index()].everywhere);
        let node = self.node(node);
        if everywhere { node.serves() } else { node.accepts() }
    }

    /// Applies a change to the containers.
    pub(super) fn apply_container_command(&mut self, change: &ContainerCommand) -> Outcome {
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
            ContainerCommand::Place { container, node } => containers.place(container, node),
            ContainerCommand::Report { container, node, attempt, status, restarts, serial } => {
                containers.report(container, node, attempt, ContainerReport { status, restarts, serial })
            }
            ContainerCommand::Displace { container, node, attempt, .. } => {
                containers.displace(container, node, attempt)
            }
            ContainerCommand::Stop { container, reason } => containers.stop(container, reason),
            ContainerCommand::Scale { service, replicas, order } => containers.service(service, |record| {
                let news = order > record.scale_order;
                if news {
                    record.scale_order = order;
                    record.replicas = replicas;
                }
                news
            }),
            ContainerCommand::Update { service, version, order } => containers.service(service, |record| {
                let news = order > record.update_order;
                if news {
                    record.update_order = order;
                    record.version = version;
                }
                news
            }),
            ContainerCommand::Settle { service, version } => containers.service(service, |record| {
                record.version == version && record.settled.replace(version) != Some(version)
            }),
            ContainerCommand::Cordon { node, drain, order } => self.update_node(node, |record| {
                if order <= record.ordered || record.removed {
                    return false;
                }
                record.ordered = order;
                record.drained = false;
                std::mem::replace(&mut record.cordoned, drain) != drain
            }),
            ContainerCommand::Drained { node } => {
                self.update_node(node, |record| record.cordoned && !std::mem::replace(&mut record.drained, true))
            }
            ContainerCommand::Power { up, order } => containers.power(up, order),
            ContainerCommand::Fit { service, replicas } => {
                containers.service(service, |record| std::mem::replace(&mut record.replicas, replicas) != replicas)
            }
            ContainerCommand::MoveShard { shard, from, to, boot } => self.move_shard(shard, [from, to], boot),
            ContainerCommand::Fail { service, .. } => {
                containers.service(service, |record| !std::mem::replace(&mut record.failed, true))
            }
        }
    }

    /// True when a change was recorded before, so that it changes nothing and may be acknowledged.
    pub(super) fn knows_container_command(&self, change: &ContainerCommand) -> bool {
        let service = |service: ServiceId| self.containers.services.get(service.index()).copied().unwrap_or_default();
        match *change {
            ContainerCommand::Report { container, node, attempt, serial, .. } => {
                self.containers.standing(container, node, attempt, serial) != ReportOrder::News
            }
            ContainerCommand::Scale { service: which, order, .. } => service(which).scale_order >= order,
            ContainerCommand::Update { service: which, order, .. } => service(which).update_order >= order,
            ContainerCommand::Cordon { node, order, .. } => self.node(node).ordered >= order || self.node(node).removed,
            ContainerCommand::Power { order, .. } => self.containers.power_order >= order,
            _ => false,
        }
    }
}
