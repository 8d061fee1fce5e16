//! A trial placement of containers on generated machines. Machines that hold the mean load can
//! still be too small, because a container cannot be divided.
//!
//! The scheduler of a run weighs free resources against an even spread of each service, so the
//! trial is made once for each of the two.

use super::machines::{Machine, eligible_machines};
use super::rivals::Rivals;
use super::{Amounts, amounts};
use switchyard_scenario::{SCENARIO_CONTAINERS_MAX, ServiceKind, ServiceSpec};

/// The amount by which a sum of requests may exceed a capacity through rounding.
const TOLERANCE: f64 = 1e-6;

/// Returns the resources for lack of which a container gets no machine of the given `sizes`.
pub fn lacking_resources(
    services: &[ServiceSpec],
    machines: &[Machine],
    rivals: &Rivals,
    sizes: &Amounts,
) -> Vec<String> {
    // Pods of a live cluster have their nodes, and a scenario with too many containers is refused.
    let container_count: usize = services.iter().map(|service| usize::from(service.replicas)).sum();
    if container_count > SCENARIO_CONTAINERS_MAX
        || services.iter().any(|service| !service.placed_on.is_empty())
    {
        return Vec::new();
    }

    for spreads_first in [false, true] {
        let empty = Load { amounts: vec![0.0; sizes.len()], services: Vec::new() };
        let mut trial = Trial {
            rivals,
            machines,
            sizes: sizes.values().copied().collect(),
            loads: vec![empty; machines.len()],
            spreads_first,
        };
        for index in rivals.placement_order() {
            let service = &services[index];
            let requests = amounts(service);
            let requests: Vec<f64> =
                sizes.keys().map(|name| requests.get(name).copied().unwrap_or(0.0)).collect();
            let eligible = eligible_machines(service, machines);
            if let Err(lacking) = trial.add_service(index, service, &requests, eligible) {
                let resources = sizes.keys().zip(lacking);
                return resources
                    .filter(|(_, lacks)| *lacks)
                    .map(|(name, _)| name.clone())
                    .collect();
            }
        }
    }
    Vec::new()
}

/// The containers on one machine.
#[derive(Clone)]
struct Load {
    /// The sum of the requests, by resource.
    amounts: Vec<f64>,
    /// The indices of the services that have a container on the machine.
    services: Vec<usize>,
}

struct Trial<'a> {
    rivals: &'a Rivals<'a>,
    machines: &'a [Machine],
    /// The capacity of each machine, by resource.
    sizes: Vec<f64>,
    loads: Vec<Load>,
    /// Whether a container goes where its service has the fewest, rather than where most is free.
    spreads_first: bool,
}

impl Trial<'_> {
    /// Places the containers of the service at `index` on the `eligible` machines. If one finds no
    /// space, the error says for each resource whether a machine lacks it.
    fn add_service(
        &mut self,
        index: usize,
        service: &ServiceSpec,
        requests: &[f64],
        mut eligible: Vec<usize>,
    ) -> Result<(), Vec<bool>> {
        let rivals = self.rivals;
        let machines = self.machines;
        eligible.retain(|machine| {
            !self.loads[*machine]
                .services
                .iter()
                .any(|other| rivals.avoid_each_other(index, *other))
        });
        let has_partner = |machine: &usize| {
            self.loads[*machine].services.iter().any(|other| rivals.seeks(index, *other, machines))
        };
        if eligible.iter().any(has_partner) {
            eligible.retain(has_partner);
        }

        let is_daemon = service.kind == ServiceKind::Daemon;
        let is_one_per_machine = is_daemon || rivals.avoid_each_other(index, index);
        let container_count = if is_daemon {
            eligible.len()
        } else {
            service.replicas.min(service.parallelism.unwrap_or(u16::MAX)).into()
        };
        let max_skew = rivals.max_skew(index, machines);
        let mut counts = vec![0_u32; self.loads.len()];
        for _ in 0..container_count {
            let Some(min_count) = eligible.iter().map(|machine| counts[*machine]).min() else {
                break;
            };
            let mut allowed = eligible.clone();
            allowed.retain(|machine| counts[*machine] < min_count + max_skew);
            let machine = self.choose(requests, &allowed, &counts)?;
            let load = &mut self.loads[machine];
            for (amount, request) in load.amounts.iter_mut().zip(requests) {
                *amount += request;
            }
            if counts[machine] == 0 {
                load.services.push(index);
            }
            counts[machine] += 1;

            if is_one_per_machine {
                eligible.retain(|other| *other != machine);
            } else if rivals.seeks(index, index, machines) {
                eligible = vec![machine];
            }
        }
        Ok(())
    }

    /// Chooses the machine for a container whose service has `counts` containers on each.
    fn choose(
        &self,
        requests: &[f64],
        eligible: &[usize],
        counts: &[u32],
    ) -> Result<usize, Vec<bool>> {
        let lacks = |machine: usize, resource: usize| {
            self.loads[machine].amounts[resource] + requests[resource]
                > self.sizes[resource] + TOLERANCE
        };
        let rank = |machine: &usize| {
            let shares = self.loads[*machine].amounts.iter().zip(&self.sizes);
            let usage: f64 = shares.map(|(amount, size)| amount / size.max(1.0)).sum();
            // The bits of positive numbers have the numbers' order.
            (if self.spreads_first { counts[*machine] } else { 0 }, usage.to_bits())
        };

        let resources = 0..self.sizes.len();
        let fitting = eligible
            .iter()
            .copied()
            .filter(|machine| !resources.clone().any(|resource| lacks(*machine, resource)));
        fitting.min_by_key(rank).ok_or_else(|| {
            resources
                .map(|resource| eligible.iter().any(|machine| lacks(*machine, resource)))
                .collect()
        })
    }
}
