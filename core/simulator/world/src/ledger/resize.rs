//! Proportional scaling: how a service that is scaled during a rollout divides the change among its
//! versions, so that scaling does not advance the rollout.
//!
//! The rule is that of the Deployment controller of Kubernetes (`scale` in
//! `pkg/controller/deployment/sync.go`). It depends on the sizes at the moment of the request. The
//! ledger therefore applies it together with the request, and keeps what remains to be done. A new
//! leader can then complete a change of which only a part was committed.

use super::{ContainerRecord, ServiceRecord};
use switchyard_base::ids::ServiceId;
use switchyard_base::order::{sort_by_key, unsigned_key};
use switchyard_scenario::SCENARIO_CONTAINERS_MAX;

/// The outstanding change to the number of containers of one version of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Resize {
    pub service: ServiceId,
    pub version: u16,
    /// The number of containers to create or, if negative, to stop. Invariant: not 0.
    pub change: i64,
}

/// The outstanding changes of all services.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Resizes(Vec<Resize>);

impl Resizes {
    /// Returns the outstanding changes of `service`.
    pub fn for_service(&self, service: ServiceId) -> impl Iterator<Item = &Resize> {
        self.0.iter().filter(move |resize| resize.service == service)
    }

    /// Divides the scaling of `service` to `replicas` among its versions, if a rolling update is
    /// under way. `record` is the service's state before the request.
    pub(super) fn begin<'a>(
        &mut self,
        service: ServiceId,
        record: &ServiceRecord,
        replicas: u16,
        containers: impl Iterator<Item = &'a ContainerRecord>,
    ) {
        let Some(surge) = record.surge else { return };
        if replicas == record.replicas {
            return;
        }

        let mut sets = Vec::new();
        for container in containers {
            if container.service == service && container.is_wanted() {
                let set = find_or_add(&mut sets, container.version);
                set.present += 1;
                set.size += 1;
            }
        }
        for resize in self.for_service(service) {
            find_or_add(&mut sets, resize.version).size += resize.change;
        }
        self.0.retain(|resize| resize.service != service);
        if sets.iter().all(|set| set.version == record.version) {
            return;
        }

        // The rule fills the whole surge, which a scenario may set to any number.
        let limit = |replicas: u16| {
            let surge = surge.resolve_ceil(replicas).min(SCENARIO_CONTAINERS_MAX as u16);
            i64::from(replicas) + i64::from(surge)
        };
        let active = sets.iter().filter(|set| set.size > 0).count();
        if active > 1 && replicas > 0 {
            scale_proportionally(&mut sets, limit(record.replicas).max(1), limit(replicas));
        } else {
            for set in sets.iter_mut().filter(|set| set.size > 0) {
                set.size = i64::from(replicas);
            }
        }

        for ReplicaSet { version, present, size } in sets {
            if size != present {
                self.0.push(Resize { service, version, change: size - present });
            }
        }
    }

    /// Records that `container` was created (`step` is 1) or stopped for good (`step` is -1).
    pub(super) fn advance(&mut self, container: &ContainerRecord, step: i64) {
        for resize in &mut self.0 {
            if (resize.service, resize.version) == (container.service, container.version)
                && resize.change.signum() == step
            {
                resize.change -= step;
            }
        }
        self.0.retain(|resize| resize.change != 0);
    }
}

/// The containers of one version.
#[derive(Clone, Copy)]
struct ReplicaSet {
    version: u16,
    /// The number of containers that exist and are not being stopped for good.
    present: i64,
    /// The number of containers that should exist.
    size: i64,
}

fn find_or_add(sets: &mut Vec<ReplicaSet>, version: u16) -> &mut ReplicaSet {
    let index = sets.iter().position(|set| set.version == version).unwrap_or(sets.len());
    if index == sets.len() {
        sets.push(ReplicaSet { version, present: 0, size: 0 });
    }
    &mut sets[index]
}

/// Scales each size by `new_limit / old_limit`, largest first, until they add up to `new_limit`. A
/// limit is the desired number of replicas plus the surge.
fn scale_proportionally(sets: &mut [ReplicaSet], old_limit: i64, new_limit: i64) {
    let mut remaining = new_limit - sets.iter().map(|set| set.size).sum::<i64>();
    let is_growing = remaining > 0;

    // Among sets of equal size, the newest grows first and the oldest shrinks first.
    sort_by_key(sets, |set| {
        let rank = if is_growing { u16::MAX - set.version } else { set.version };
        (unsigned_key(-set.size), u32::from(rank))
    });
    for set in sets.iter_mut() {
        if remaining == 0 {
            break;
        }
        let rounded = (2 * set.size * new_limit + old_limit) / (2 * old_limit);
        let share = rounded - set.size;
        let change = if is_growing { share.min(remaining) } else { share.max(remaining) };
        set.size += change;
        remaining -= change;
    }

    // The largest set takes the leftover.
    sets[0].size = (sets[0].size + remaining).max(0);
}
