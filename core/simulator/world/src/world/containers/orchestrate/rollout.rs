//! Scaling and rolling updates: the number of a service's replicas, and their versions.
//!
//! A rolling update follows the Deployment controller of Kubernetes: new containers are created up
//! to `surge` above the desired count, and old ones are stopped as long as no more than
//! `unavailable` are not ready. The oldest version goes first. A container that is stopping for
//! good does not count against the surge. Only the recreate strategy waits until all old containers
//! are gone. If the service is scaled meanwhile, the ledger divides the change among its versions.
//!
//! With `replace_after_stop`, an update follows Docker Swarm instead: a stopping container counts
//! until it is gone, and scaling adds only the newest version.

use super::census::ContainerCensus;
use crate::ledger::{ContainerCommand, ContainerRecord};
use crate::view::ContainerStatus;
use crate::world::containers::services::ServiceSetup;
use std::collections::BTreeSet;
use switchyard_base::ids::{ContainerId, ServiceId};
use switchyard_base::order::CollectOrdered as _;
use switchyard_base::order::sort_by_key;
use switchyard_scenario::{Portion, ServiceKind};
use switchyard_trace::trace::StopReason;

type ContainerEntry<'a> = (ContainerId, &'a ContainerRecord);

/// Returns the commands that move one service towards its desired state. `census` has each
/// service's configuration and current containers. `next_id` is the next unused container ID.
pub(super) fn changes(
    census: &ContainerCensus,
    service: usize,
    next_id: &mut u32,
) -> Vec<ContainerCommand> {
    let mut planner =
        RolloutPlanner { census, service, next_id, last_replica: 0, changes: Vec::new() };
    match census.setup[service].spec.kind {
        ServiceKind::Job => planner.plan_job(),
        ServiceKind::Daemon => planner.plan_daemon(),
        ServiceKind::Service if census.setup[service].spec.ordered => planner.plan_ordered(),
        ServiceKind::Service => planner.plan_rolling(),
    }
    planner.changes
}

/// Returns the surge of a service that is rolled out as a Deployment is. Returns `None` for a job, a
/// daemon, an ordered service, the recreate strategy and `replace_after_stop`.
pub(in crate::world) fn rolling_surge(setup: &ServiceSetup) -> Option<Portion> {
    let spec = &setup.spec;
    let is_recreate =
        spec.update.surge.is_zero() && spec.update.unavailable == Portion::Percent(100);
    let is_rolling = spec.kind == ServiceKind::Service && !spec.ordered && !is_recreate;
    (is_rolling && !setup.replaces_after_stop).then_some(spec.update.surge)
}

struct RolloutPlanner<'c, 'a> {
    census: &'c ContainerCensus<'a>,
    service: usize,
    next_id: &'c mut u32,
    /// The highest replica number that `create_some` has given out in this plan.
    last_replica: u16,
    changes: Vec<ContainerCommand>,
}

impl<'a> RolloutPlanner<'_, 'a> {
    fn containers(&self) -> &[ContainerEntry<'a>] {
        &self.census.by_service[self.service]
    }

    /// Returns the service's containers that are not being stopped permanently.
    fn wanted_containers(&self) -> Vec<ContainerEntry<'a>> {
        self.containers().iter().copied().filter(|(_, record)| record.is_wanted()).collect()
    }

    fn create(&mut self, replica: u16, version: u16) {
        let container = ContainerId(*self.next_id);
        let service = ServiceId(self.service as u16);
        *self.next_id += 1;
        self.changes.push(ContainerCommand::Create { container, service, replica, version });
    }

    /// Creates `count` containers with the lowest unused replica numbers.
    fn create_some(&mut self, count: u16, version: u16) {
        let taken: Vec<u16> = self.containers().iter().map(|(_, record)| record.replica).collect();
        let mut replica = self.last_replica;
        for _ in 0..count {
            replica += 1;
            while taken.contains(&replica) {
                replica += 1;
            }
            self.create(replica, version);
        }
        self.last_replica = replica;
    }

    fn stop(&mut self, container: ContainerId, reason: StopReason) {
        self.changes.push(ContainerCommand::Stop { container, reason });
    }

    /// Stops up to `count` of the `candidates`: pending ones first, then unready ones, and within
    /// each group the newest first.
    fn stop_some(
        &mut self,
        mut candidates: Vec<ContainerEntry<'a>>,
        count: usize,
        reason: StopReason,
    ) {
        if count == 0 {
            return;
        }
        let stop_order = |(container, record): &ContainerEntry| {
            let rank = if record.node.is_none() {
                0
            } else if !record.is_ready() {
                1
            } else {
                2
            };
            (rank, u32::MAX - container.0)
        };
        sort_by_key(&mut candidates, stop_order);
        for (container, _) in candidates.into_iter().take(count) {
            self.stop(container, reason);
        }
    }

    /// Stops up to `count` of the outdated `candidates`, beginning with the oldest version.
    fn stop_outdated(&mut self, mut candidates: Vec<ContainerEntry<'a>>, mut count: usize) {
        while let Some(version) = candidates.iter().map(|(_, record)| record.version).min() {
            let (oldest, others) = split_by_version(candidates, version);
            let stopped = count.min(oldest.len());
            self.stop_some(oldest, stopped, StopReason::Updated);
            count -= stopped;
            candidates = others;
        }
    }

    /// Plans each version's share of a scaling that was requested during a rollout.
    fn plan_resizes(&mut self) {
        for resize in self.census.containers.resizes.for_service(ServiceId(self.service as u16)) {
            let count = resize.change.unsigned_abs() as u16;
            if resize.change > 0 {
                self.create_some(count, resize.version);
            } else {
                let (candidates, _) = split_by_version(self.wanted_containers(), resize.version);
                self.stop_some(candidates, usize::from(count), StopReason::Scaled);
            }
        }
    }

    fn plan_rolling(&mut self) {
        self.plan_resizes();
        if !self.changes.is_empty() {
            return;
        }

        let desired = self.census.desired(self.service);
        let version = self.census.containers.services()[self.service].version;
        let (new, old) = split_by_version(self.wanted_containers(), version);
        let surplus = new.len().saturating_sub(usize::from(desired));
        let missing = desired.saturating_sub(new.len() as u16);
        let outdated = self.census.count(self.service, |record| record.version != version);
        if outdated == 0 {
            self.create_some(missing, version);
            self.stop_some(new, surplus, StopReason::Scaled);
            return;
        }

        let setup = &self.census.setup[self.service];
        let (surge, unavailable) = setup.spec.update.bounds(desired);
        let max_containers = desired.saturating_add(surge);
        let surge_left = if setup.replaces_after_stop {
            max_containers.saturating_sub(self.containers().len() as u16)
        } else if rolling_surge(setup).is_some() {
            max_containers.saturating_sub((new.len() + old.len()) as u16)
        } else {
            // The recreate strategy waits until all old containers are gone.
            0
        };
        self.create_some(missing.min(surge_left), version);

        let is_ready = |(_, record): &ContainerEntry| record.is_ready();
        let min_available = usize::from(desired.saturating_sub(unavailable));
        let ready = new.iter().chain(&old).filter(|entry| is_ready(entry)).count();
        let unready_new = new.iter().filter(|entry| !is_ready(entry)).count();
        let max_scale_down = (new.len() + old.len()).saturating_sub(min_available + unready_new);
        let (ready_old, unready_old): (Vec<_>, Vec<_>) = old.into_iter().partition(is_ready);
        self.stop_some(new, surplus, StopReason::Scaled);
        self.stop_outdated(unready_old, max_scale_down);
        if max_scale_down > 0 {
            self.stop_outdated(ready_old, ready.saturating_sub(min_available));
        }
    }

    /// Plans an ordered service, which starts one container at a time in replica order and stops
    /// them in reverse order.
    fn plan_ordered(&mut self) {
        let desired = self.census.desired(self.service);
        let version = self.census.containers.services()[self.service].version;
        let all = self.containers();
        let find_replica = |replica: u16| all.iter().find(|(_, record)| record.replica == replica);
        if all.iter().any(|(_, record)| !record.is_wanted()) {
            return; // wait until the stopping container is gone
        }

        for replica in 1..=desired {
            match find_replica(replica) {
                None => return self.create(replica, version),
                Some((container, record)) if !record.is_ready() => {
                    // An outdated container that never becomes ready must not block the update.
                    if record.version != version {
                        self.stop(*container, StopReason::Updated);
                    }
                    return;
                }
                Some(_) => {}
            }
        }

        let last = all.iter().max_by_key(|(_, record)| record.replica);
        if let Some((container, _)) = last.filter(|(_, record)| record.replica > desired) {
            return self.stop(*container, StopReason::Scaled);
        }
        let outdated = all.iter().filter(|(_, record)| record.version != version);
        if let Some((container, _)) = outdated.max_by_key(|(_, record)| record.replica) {
            self.stop(*container, StopReason::Updated);
        }
    }

    /// Plans a daemon, which has one container on each eligible node, numbered after that node. An
    /// update stops old containers before replacing them, a few at a time.
    fn plan_daemon(&mut self) {
        let nodes = self.census.daemons.get(&self.service).map_or(&[][..], Vec::as_slice);
        let desired = nodes.len() as u16;
        let service = ServiceId(self.service as u16);
        if self.census.desired(self.service) != desired {
            // Fit the recorded replica count to the number of eligible nodes.
            self.changes.push(ContainerCommand::Fit { service, replicas: desired });
        }

        let version = self.census.containers.services()[self.service].version;
        let wanted: BTreeSet<u16> = nodes.iter().map(|node| node.0 + 1).collect_ordered();
        let existing: BTreeSet<u16> =
            self.containers().iter().map(|(_, record)| record.replica).collect_ordered();
        for replica in wanted.difference(&existing) {
            self.create(*replica, version);
        }
        let (retained, surplus): (Vec<_>, Vec<_>) = self
            .wanted_containers()
            .into_iter()
            .partition(|(_, record)| wanted.contains(&record.replica));
        self.stop_some(surplus, usize::MAX, StopReason::Scaled);

        let (_, unavailable) = self.census.setup[self.service].spec.update.bounds(desired);
        let max_unavailable = unavailable.max(1);
        let ready = retained.iter().filter(|(_, record)| record.is_ready()).count();
        let old = retained.into_iter().filter(|(_, record)| record.version != version);
        let (old, unready_old): (Vec<_>, Vec<_>) = old.partition(|(_, record)| record.is_ready());
        self.stop_some(unready_old, usize::MAX, StopReason::Updated);
        let stoppable = (usize::from(max_unavailable) + ready).saturating_sub(usize::from(desired));
        self.stop_some(old, stoppable, StopReason::Updated);
    }

    /// Returns the number of container failures of a job, according to the latest reports.
    fn failures(&self) -> u32 {
        let failed = |record: &ContainerRecord| {
            record.restarts
                + u32::from(matches!(
                    record.status,
                    ContainerStatus::BackingOff | ContainerStatus::Failed
                ))
        };
        self.containers().iter().map(|(_, record)| failed(record)).sum()
    }

    fn plan_job(&mut self) {
        let limit = self.census.setup[self.service].spec.backoff_limit;
        if self.census.containers.services()[self.service].failed {
            let runs =
                |(_, record): &ContainerEntry| record.is_wanted() && !record.status.is_terminal();
            let running = self.containers().iter().copied().filter(runs).collect();
            return self.stop_some(running, usize::MAX, StopReason::JobFailed);
        }

        let failures = self.failures();
        if limit.is_some_and(|limit| failures >= limit.max(1)) {
            return self.changes.push(ContainerCommand::Fail {
                service: ServiceId(self.service as u16),
                failures,
            });
        }

        let desired = self.census.desired(self.service);
        let parallelism = self.census.setup[self.service].spec.parallelism.unwrap_or(u16::MAX);
        let active = self.census.count(self.service, |record| !record.status.is_terminal());
        let all = self.containers();
        let missing = (1..=desired)
            .filter(|replica| all.iter().all(|(_, record)| record.replica != *replica));
        let missing: Vec<_> =
            missing.take(usize::from(parallelism.saturating_sub(active))).collect();
        let surplus =
            all.iter().filter(|(_, record)| record.replica > desired && record.is_wanted());
        let surplus: Vec<_> = surplus.map(|(container, _)| *container).collect();

        let version = self.census.containers.services()[self.service].version;
        for replica in missing {
            self.create(replica, version);
        }
        for container in surplus {
            self.stop(container, StopReason::Scaled);
        }
    }
}

/// Splits `containers` into those of `version` and the others.
fn split_by_version(
    containers: Vec<ContainerEntry>,
    version: u16,
) -> (Vec<ContainerEntry>, Vec<ContainerEntry>) {
    containers.into_iter().partition(|(_, record)| record.version == version)
}
