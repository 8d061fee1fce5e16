//! Start and stop order: a service starts when its dependencies meet their conditions, and stops
//! when no service that depends on it is left.

use crate::ledger::{ContainerRecord, Containers};
use crate::view::ContainerStatus;
use crate::world::containers::services::ServiceSetup;
use std::collections::BTreeMap;
use switchyard_base::ids::{ContainerId, NodeId, ServiceId};
use switchyard_scenario::Condition;

/// The containers that the control plane has on record, grouped by service.
pub(in crate::world) struct ContainerCensus<'a> {
    pub containers: &'a Containers,
    /// The configuration of each service.
    pub setup: &'a [ServiceSetup],
    pub by_service: Vec<Vec<(ContainerId, &'a ContainerRecord)>>,
    /// The nodes on which each daemon service should run. Filled in only for reconciliation.
    pub daemons: BTreeMap<usize, Vec<NodeId>>,
}

impl<'a> ContainerCensus<'a> {
    pub fn new(containers: &'a Containers, setup: &'a [ServiceSetup]) -> Self {
        let mut by_service = vec![Vec::new(); setup.len()];
        for (container, record) in containers.iter() {
            by_service[record.service.index()].push((container, record));
        }
        Self { containers, setup, by_service, daemons: BTreeMap::new() }
    }

    /// Returns the desired number of containers of `service`.
    pub fn desired(&self, service: usize) -> u16 {
        self.containers.services()[service].replicas
    }

    /// Returns the number of containers of `service` that satisfy `predicate`.
    pub fn count(&self, service: usize, predicate: impl Fn(&ContainerRecord) -> bool) -> u16 {
        self.by_service[service].iter().filter(|(_, record)| predicate(record)).count() as u16
    }

    /// Returns whether the desired number of containers of `service` meet the dependency
    /// `condition`.
    pub fn is_met(&self, service: ServiceId, condition: Condition) -> bool {
        let completed = |record: &ContainerRecord| record.status == ContainerStatus::Completed;
        let matching = self.count(service.index(), |record| match condition {
            Condition::Started => record.started,
            Condition::Healthy => record.is_ready() || completed(record),
            Condition::Completed => completed(record),
        });
        matching >= self.desired(service.index())
    }

    /// Returns whether `service` may create containers: it has done so before, or its dependencies
    /// are met.
    pub fn may_start(&self, service: usize) -> bool {
        let has_started = self.containers.services()[service].opened;
        has_started
            || self.setup[service]
                .depends_on
                .iter()
                .all(|(other, condition)| self.is_met(*other, *condition))
    }

    /// Returns whether no dependent of `service` has a container left.
    pub fn may_stop(&self, service: usize) -> bool {
        let depends = |other: &ServiceSetup| {
            other.depends_on.iter().any(|(needed, _)| needed.index() == service)
        };
        let mut remaining = self
            .setup
            .iter()
            .zip(&self.by_service)
            .filter(|(_, containers)| !containers.is_empty());
        !remaining.any(|(other, _)| depends(other))
    }
}
