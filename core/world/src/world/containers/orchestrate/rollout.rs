//! Scaling and rolling updates: the number of a service's replicas, and their versions.
//!
//! The numbers of a rolling update are those of the Deployment controller of Kubernetes: with new ones up to `surge` more
//! than there are to be, and old ones taken away as long as no more than `unavailable` are not ready. What is being
//! stopped counts as there until it is gone, so there are never more than that.

use super::census::ContainerCensus;
use crate::ledger::{ContainerCommand, ContainerRecord};
use crate::view::ContainerStatus;
use std::collections::BTreeSet;
use switchyard_base::ids::{ContainerId, ServiceId};
use switchyard_base::order::sort_by_key;
use switchyard_scenario::ServiceKind;
use switchyard_trace::trace::StopReason;

type Listed<'a> = (ContainerId, &'a ContainerRecord);

/// The changes to one service. `next` is the number of the next container.
pub(super) fn changes(census: &ContainerCensus, service: usize, next: &mut u32) -> Vec<ContainerCommand> {
    let mut draft = Draft { census, service, next, changes: Vec::new() };
    match census.setup[service].spec.kind {
        ServiceKind::Job => draft.job(),
        ServiceKind::Daemon => draft.daemon(),
        ServiceKind::Service if census.setup[service].spec.ordered => draft.ordered(),
        ServiceKind::Service => draft.rolling(),
    }
    draft.changes
}

struct Draft<'c, 'a> {
    census: &'c ContainerCensus<'a>,
    service: usize,
    next: &'c mut u32,
    changes: Vec<ContainerCommand>,
}

impl<'a> Draft<'_, 'a> {
    fn all(&self) -> &[Listed<'a>] {
        &self.census.by_service[self.service]
    }

    /// Those that are not to end.
    fn wanted(&self) -> Vec<Listed<'a>> {
        self.all().iter().copied().filter(|(_, record)| record.is_wanted()).collect()
    }

    fn create(&mut self, replica: u16) {
        let version = self.census.containers.services()[self.service].version;
        let container = ContainerId(*self.next);
        let service = ServiceId(self.service as u16);
        *self.next += 1;
        self.changes.push(ContainerCommand::Create { container, service, replica, version });
    }

    /// The lowest numbers that no container has.
    fn create_some(&mut self, count: u16) {
        let mut taken: Vec<u16> = self.all().iter().map(|(_, record)| record.replica).collect();
        let mut replica = 0;
        for _ in 0..count {
            replica += 1;
            while taken.contains(&replica) {
                replica += 1;
            }
            taken.push(replica);
            self.create(replica);
        }
    }

    fn stop(&mut self, container: ContainerId, reason: StopReason) {
        self.changes.push(ContainerCommand::Stop { container, reason });
    }

    /// So many of them, those first that are missed least: that wait, that are not ready, that came last.
    fn stop_some(&mut self, mut among: Vec<Listed<'a>>, count: usize, reason: StopReason) {
        let missed = |(container, record): &Listed| {
            let class = if record.node.is_none() {
                0
            } else if !record.is_ready() {
                1
            } else {
                2
            };
            (class, u32::MAX - container.0)
        };
        sort_by_key(&mut among, missed);
        for (container, _) in among.into_iter().take(count) {
            self.stop(container, reason);
        }
    }

    fn rolling(&mut self) {
        let desired = self.census.desired(self.service);
        let version = self.census.containers.services()[self.service].version;
        let (new, old): (Vec<_>, Vec<_>) = self.wanted().into_iter().partition(|(_, record)| record.version == version);
        let surplus = new.len().saturating_sub(usize::from(desired));
        let missing = desired.saturating_sub(new.len() as u16);
        let others = self.census.count(self.service, |record| record.version != version);
        if others == 0 {
            self.create_some(missing);
            self.stop_some(new, surplus, StopReason::Scaled);
            return;
        }
        let (surge, unavailable) = self.census.setup[self.service].spec.update.bounds(desired);
        let present = self.all().len();
        let room = usize::from(desired.saturating_add(surge)).saturating_sub(present);
        self.create_some(missing.min(room as u16));
        let is_ready = |(_, record): &Listed| record.is_ready();
        let must_stay = usize::from(desired.saturating_sub(unavailable));
        let ready = new.iter().chain(&old).filter(|listed| is_ready(listed)).count();
        let unready_new = new.iter().filter(|listed| !is_ready(listed)).count();
        let to_spare = (new.len() + old.len()).saturating_sub(must_stay + unready_new);
        let (ready_old, unready_old): (Vec<_>, Vec<_>) = old.into_iter().partition(is_ready);
        self.stop_some(new, surplus, StopReason::Scaled);
        self.stop_some(unready_old, to_spare, StopReason::Updated);
        if to_spare > 0 {
            self.stop_some(ready_old, ready.saturating_sub(must_stay), StopReason::Updated);
        }
    }

    /// One at a time, in the order of their numbers; away with them in the order turned round.
    fn ordered(&mut self) {
        let desired = self.census.desired(self.service);
        let version = self.census.containers.services()[self.service].version;
        let all = self.all();
        let of = |replica: u16| all.iter().find(|(_, record)| record.replica == replica);
        if all.iter().any(|(_, record)| !record.is_wanted()) {
            return; // one is on its way out
        }
        for replica in 1..=desired {
            match of(replica) {
                None => return self.create(replica),
                Some((container, record)) if !record.is_ready() => {
                    // One of an old version that does not become ready must not stand in the way of the new one.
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

    /// One on each node that takes it, called after the number of the node. Old ones go first, a few at a time.
    fn daemon(&mut self) {
        let nodes = self.census.daemons.get(&self.service).map_or(&[][..], Vec::as_slice);
        let desired = nodes.len() as u16;
        let service = ServiceId(self.service as u16);
        if self.census.desired(self.service) != desired {
            self.changes.push(ContainerCommand::Fit { service, replicas: desired });
        }
        let version = self.census.containers.services()[self.service].version;
        let wanted: BTreeSet<u16> = nodes.iter().map(|node| node.0 + 1).collect();
        let there: BTreeSet<u16> = self.all().iter().map(|(_, record)| record.replica).collect();
        wanted.difference(&there).for_each(|replica| self.create(*replica));
        let (there, surplus): (Vec<_>, Vec<_>) =
            self.wanted().into_iter().partition(|(_, record)| wanted.contains(&record.replica));
        self.stop_some(surplus, usize::MAX, StopReason::Scaled);
        let at_once = self.census.setup[self.service].spec.update.bounds(desired).1.max(1);
        let ready = there.iter().filter(|(_, record)| record.is_ready()).count();
        let old = there.into_iter().filter(|(_, record)| record.version != version);
        let (old, broken): (Vec<_>, Vec<_>) = old.partition(|(_, record)| record.is_ready());
        self.stop_some(broken, usize::MAX, StopReason::Updated);
        let may_go = (usize::from(at_once) + ready).saturating_sub(usize::from(desired));
        self.stop_some(old, may_go, StopReason::Updated);
    }

    /// How often containers of a job failed, as last told.
    fn failures(&self) -> u32 {
        let failed = |record: &ContainerRecord| {
            record.restarts + u32::from(matches!(record.status, ContainerStatus::BackingOff | ContainerStatus::Failed))
        };
        self.all().iter().map(|(_, record)| failed(record)).sum()
    }

    fn job(&mut self) {
        let limit = self.census.setup[self.service].spec.backoff_limit;
        if self.census.containers.services()[self.service].failed {
            let runs = |(_, record): &Listed| record.is_wanted() && !record.status.is_over();
            let rest = self.all().iter().copied().filter(runs).collect();
            return self.stop_some(rest, usize::MAX, StopReason::JobFailed);
        }
        let failures = self.failures();
        if limit.is_some_and(|limit| failures >= limit.max(1)) {
            return self.changes.push(ContainerCommand::Fail { service: ServiceId(self.service as u16), failures });
        }
        let desired = self.census.desired(self.service);
        let at_once = self.census.setup[self.service].spec.parallelism.unwrap_or(u16::MAX);
        let open = self.census.count(self.service, |record| !record.status.is_over());
        let all = self.all();
        let missing = (1..=desired).filter(|replica| all.iter().all(|(_, record)| record.replica != *replica));
        let missing: Vec<_> = missing.take(usize::from(at_once.saturating_sub(open))).collect();
        let surplus = all.iter().filter(|(_, record)| record.replica > desired && record.is_wanted());
        let surplus: Vec<_> = surplus.map(|(container, _)| *container).collect();
        missing.into_iter().for_each(|replica| self.create(replica));
        surplus.into_iter().for_each(|container| self.stop(container, StopReason::Scaled));
    }
}
