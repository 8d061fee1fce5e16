//! Liveness of containers: each worker must host what the ledger (the control plane's replicated
//! state) says, and the orchestrator must have nothing left to do.
//!
//! A container that pulls its image, starts, works, backs off or shuts down agrees with its record,
//! however long that takes. The orchestrator has no step for a container that fits nowhere or waits
//! for a dependency or a disruption budget. So none of these is stuck.

use super::Deadline;
use crate::ledger::{ContainerRecord, ReportOrder};
use crate::progress::{Cause, ChangeKind, StuckChange};
use crate::world::World;
use crate::world::workers::agent::Phase;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ContainerId, NodeId};

/// A difference between a worker and the ledger.
struct Difference {
    container: ContainerId,
    node: NodeId,
    kind: ChangeKind,
    since: Time,
    /// The fault of the worker that explains the difference.
    cause: Option<Cause>,
}

impl World {
    /// Returns the oldest overdue step of a container, preferring one that no worker's fault
    /// explains.
    pub(in crate::world) fn stuck_containers(&self, deadline: &Deadline) -> Option<StuckChange> {
        if self.containers.is_empty() {
            return None;
        }
        let differences = self.differences();
        let overdue = differences.iter().filter(|difference| deadline.is_overdue(difference.since));
        let worst = overdue.min_by_key(|difference| (difference.cause.is_some(), difference.since));

        // A task that leaves its worker may make room for a container.
        let changed_at = self.stats.counts.last_change_at.max(self.stats.last_report());
        if worst.is_none_or(|difference| difference.cause.is_some())
            && deadline.is_overdue(changed_at)
            && self
                .control_plane
                .serving_control()
                .is_some_and(|leader| self.needs_orchestration(leader))
        {
            return deadline.check(ChangeKind::Orchestrate, changed_at, None);
        }

        let &Difference { container, node, kind, since, cause } = worst?;
        let mut change = deadline.check(kind, since, cause)?;
        change.container = self.container_name(container).unwrap_or_default();
        change.node = self.workers.name_of(node);
        Some(change)
    }

    fn differences(&self) -> Vec<Difference> {
        let ledger = self.control_plane.ledger();
        let containers = ledger.containers();
        let mut differences = Vec::new();
        for (container, record) in containers.iter() {
            if let Some(difference) = self.compare_with_worker(container, record) {
                differences.push(difference);
            }
        }

        // A worker in service must not keep a container that was taken from it.
        for node in self.workers.ids() {
            if !self.workers[node].is_healthy() || !ledger.node(node).is_in_service() {
                continue;
            }
            for hosted in self.workers[node].agent.hosted.iter() {
                let container = hosted.id;
                let order = containers.classify_report(container, node, hosted.attempt, 0);
                if order == ReportOrder::Stale && !hosted.is_ending() {
                    let since = self.status_recorded_at(container);
                    let kind = ChangeKind::Stop;
                    differences.push(Difference { container, node, kind, since, cause: None });
                }
            }
        }
        differences
    }

    fn compare_with_worker(
        &self,
        container: ContainerId,
        record: &ContainerRecord,
    ) -> Option<Difference> {
        let node = record.occupied_node()?;
        let worker = &self.workers[node];
        let policies = &self.active_policies.policies;
        let order = if record.stop.is_some() { ChangeKind::Stop } else { ChangeKind::Run };
        let recorded_at = self.status_recorded_at(container);

        let mut cause = None;
        let (kind, since) = if worker.removed {
            (ChangeKind::Evict, worker.left_at?)
        } else if self.control_plane.ledger().node(node).down {
            let dead_at = self.containers.declared_dead_at.get(&node).copied();
            let dead_at = dead_at.unwrap_or(self.containers.disturbed_at);
            (ChangeKind::Evict, self.setup.eviction_time(record.service, dead_at)?)
        } else if !worker.is_healthy() {
            if policies.detector.is_some() {
                // Such a detector promises no time, and may need other workers to notice a failure.
                return None;
            }
            if policies.detect.is_none() {
                cause = Some(Cause::Undetected);
            }
            (order, recorded_at.max(worker.agent.halted_at))
        } else if let Some(hosted) = worker.agent.hosted.by_attempt(container, record.attempt) {
            if record.stop.is_some() && !hosted.is_ending() {
                (order, recorded_at)
            } else if hosted.phase == Phase::Terminated
                || (record.stop.is_none() && hosted.reported.status != record.status)
            {
                (ChangeKind::Report, hosted.reported_at)
            } else {
                return None;
            }
        } else if let Some(ended_at) = worker.agent.latest_end_of(container, record.attempt) {
            (ChangeKind::Report, ended_at.max(recorded_at))
        } else {
            (order, recorded_at.max(worker.agent.halted_at))
        };
        Some(Difference { container, node, kind, since, cause })
    }

    fn status_recorded_at(&self, container: ContainerId) -> Time {
        self.containers.container_info.get(container.index()).map_or(Time::ZERO, |info| info.since)
    }
}

#[cfg(test)]
mod tests;
