//! Start and stop order: a service starts when its dependencies meet their conditions, and stops when no service that
//! depends on it is left.

use crate::ledger::{ContainerRecord, Containers};
use crate::view::ContainerStatus;
use crate::world::containers::services::ServiceSetup;
use std::collections::BTreeMap;
use switchyard_base::ids::{ContainerId, NodeId, ServiceId};
use switchyard_scenario::Condition;

/// The containers of a ledger, by service.
pub(in crate::world) struct ContainerCensus<'a> {
    pub containers: &'a Containers,
    pub setup: &'a [ServiceSetup],
    pub by_service: Vec<Vec<(ContainerId, &'a ContainerRecord)>>,
    /// The nodes that each daemon is to be on. Only for what decides about them.
    pub daemons: BTreeMap<usize, Vec<NodeId>>,
}

impl<'a> ContainerCensus<'a> {
    pub fn of(containers: &'a Containers, setup: &'a [ServiceSetup]) -> Self {
        let mut by_service = vec![Vec::new(); setup.len()];
        for (container, record) in containers.iter() {
            by_service[record.service.index()].push((container, record));
        }
        Self { containers, setup, by_service, daemons: BTreeMap::new() }
    }

    /// How many containers of a service there are to be.
    pub fn desired(&self, service: usize) -> u16 {
        self.containers.services()[service].replicas
    }

    /// How many containers of a service are as `is` asks.
    pub fn count(&self, service: usize, is: impl Fn(&ContainerRecord) -> bool) -> u16 {
        self.by_service[service].iter().filter(|(_, record)| is(record)).count() as u16
    }

    /// Whether a service is as far as another asks.
    pub fn is_met(&self, service: ServiceId, condition: Condition) -> bool {
        let completed = |record: &ContainerRecord| record.status == ContainerStatus::Completed;
        let far_enough = self.count(service.index(), |record| match condition {
            Condition::Started => record.started,
            Condition::Healthy => record.is_ready() || completed(record),
            Condition::Completed => completed(record),
        });
        far_enough >= self.desired(service.index())
    }

    /// Whether the first container of a service may be made.
    pub fn may_start(&self, service: usize) -> bool {
        let opened = self.containers.services()[service].opened;
        opened || self.setup[service].depends_on.iter().all(|(other, condition)| self.is_met(*other, *condition))
    }

    /// Whether no dependent of a service has a container left.
    pub fn may_stop(&self, service: usize) -> bool {
        let depends = |other: &ServiceSetup| other.depends_on.iter().any(|(needed, _)| needed.index() == service);
        let mut left = self.setup.iter().zip(&self.by_service).filter(|(_, containers)| !containers.is_empty());
        !left.any(|(other, _)| depends(other))
    }
}
