//! Meters of the CPU and the threads that each tier uses.
//!
//! Several tiers may run on one server, whose tasks all get the same fraction of the CPU that they
//! demand. A server integrates that fraction in its [`CpuClock`], so the CPU time of a run is its
//! demand times the advance of the clock.

use crate::stats::Gauge;
use crate::world::World;
use crate::world::setup::{TierSetup, to_thousandths};
use crate::world::workers::server::{FULL_SPEED, RunningTask, Server, ServerId};
use crate::world::workers::table::Workers;
use crate::world::workers::tier::CORE;
use crate::world::workers::worker::Worker;
use switchyard_base::clock::Time;

/// The resources of a tier, summed over its replicas.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::world) struct TierUsage {
    /// The cores. A container has those of its limit, or else of its request.
    pub cpu: Usage,
    /// The threads of a tier with `threads` or `holds_worker`.
    pub threads: Option<Usage>,
    /// The number of replicas, as a capacity.
    pub replicas: Usage,
}

/// The used and the available amount of a resource, and their integrals in microseconds.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::world) struct Usage {
    pub busy: f64,
    pub capacity: f64,
    pub busy_time: f64,
    pub capacity_time: f64,
}

#[derive(Clone, Copy, Default)]
pub(super) struct TierMeter {
    /// The CPU time of the runs that have ended, in cores times microseconds.
    cpu_time: f64,
    /// The number of requests that run, or hold a thread or cores.
    threads: Gauge,
}

/// The tier of a running request, and the reading of its server's [`CpuClock`] at its start.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct RunMeter {
    tier: usize,
    start: f64,
}

/// The CPU time until `at` of an imaginary task that always demands one core of a server.
#[derive(Clone, Copy, Default)]
pub(super) struct CpuClock {
    reading: f64,
    at: Time,
}

impl World {
    /// Returns the usage of each tier until `at`, assuming no state change before then.
    pub(in crate::world) fn tier_usage(&self, at: Time) -> Vec<TierUsage> {
        let mut usages: Vec<_> =
            (0..self.setup.tiers.len()).map(|tier| self.tier_capacity(tier, at)).collect();
        for (usage, meter) in usages.iter_mut().zip(&self.workers.tier_meters) {
            usage.cpu.busy_time = meter.cpu_time;
            if let Some(threads) = &mut usage.threads {
                threads.busy = meter.threads.count.into();
                threads.busy_time = meter.threads.integral(at);
            }
        }
        for (server, running) in self.workers.iter().flat_map(Worker::running) {
            if let Some((tier, cpu_time)) = server.cpu_time_of(running, at) {
                usages[tier].cpu.busy += cores(running.item.demand.cpu) * server.granted_fraction();
                usages[tier].cpu.busy_time += cpu_time;
            }
        }
        usages
    }

    /// Begins to meter the running task at `index`, a request of `source`.
    #[inline(never)]
    pub(super) fn begin_metered_run(&mut self, id: ServerId, index: usize, source: u16) {
        let tier = self.setup.sources[usize::from(source)].tier;
        let server = &mut self.workers[id];
        let start = server.read_cpu_clock(self.timeline.now);
        server.running[index].meter = Some(RunMeter { tier, start });
        self.workers.count_threads(tier, 1, self.timeline.now);
    }

    /// Returns the capacities of a tier, with nothing in use.
    fn tier_capacity(&self, index: usize, at: Time) -> TierUsage {
        let tier = &self.setup.tiers[index];
        let mut sources =
            tier.sources.iter().map(|source| &self.setup.sources[usize::from(*source)]);
        let holder = sources.find(|source| source.holds_worker);
        let held_cpu = holder.map(|source| source.attributes.demand.cpu).filter(|cpu| *cpu > 0);
        let mut usage = TierUsage::default();
        let mut add_replicas = |cpu: u32, count: u32, time: f64| {
            let add = |usage: &mut Usage, amount: f64| {
                usage.capacity += amount * f64::from(count);
                usage.capacity_time += amount * time;
            };
            add(&mut usage.replicas, 1.0);
            add(&mut usage.cpu, cores(cpu));
            if let Some(threads) = tier.threads.or(held_cpu.map(|held| (cpu / held).max(1))) {
                add(usage.threads.get_or_insert_default(), threads.into());
            }
        };
        if let Some((cpu, ready)) = self.containers_of(tier) {
            add_replicas(cpu, ready.count, ready.integral(at));
        } else {
            for worker in self.tier_nodes(index).map(|node| &self.workers[node]) {
                let time = worker.lifetime(at).0 as f64;
                add_replicas(worker.host_server.capacity.cpu, (!worker.removed).into(), time);
            }
        }
        usage
    }

    /// Returns the CPU of each container that serves `tier`, and the number of ready ones.
    fn containers_of(&self, tier: &TierSetup) -> Option<(u32, Gauge)> {
        let service = &self.setup.services[tier.service?.index()];
        let class = self.setup.sources[usize::from(*tier.sources.first()?)].class;
        let cpu = service.spec.limits.cpu.map_or(service.demand.cpu, to_thousandths);
        Some((cpu, self.extensions.class_endpoints(class)?.ready_count))
    }
}

impl Workers {
    /// Adds the run of the task at `index` to the meters of its tier, before the task stops.
    pub(super) fn end_metered_run(&mut self, id: ServerId, index: usize, now: Time) {
        let server = &self[id];
        if let Some((tier, cpu_time)) = server.cpu_time_of(&server.running[index], now) {
            self.count_threads(tier, -1, now);
            self.tier_meters[tier].cpu_time += cpu_time;
        }
    }

    pub(super) fn count_threads(&mut self, tier: usize, change: i32, now: Time) {
        if self.tier_meters.len() <= tier {
            self.tier_meters.resize(tier + 1, TierMeter::default());
        }
        let threads = &mut self.tier_meters[tier].threads;
        threads.set(now, threads.count.saturating_add_signed(change));
    }
}

impl Server {
    /// Brings the CPU clock up to `now`. Call it before the granted fraction changes.
    pub(super) fn advance_cpu_clock(&mut self, now: Time) {
        self.cpu_clock = CpuClock { reading: self.read_cpu_clock(now), at: now };
    }

    fn read_cpu_clock(&self, now: Time) -> f64 {
        self.cpu_clock.reading + now.since(self.cpu_clock.at).0 as f64 * self.granted_fraction()
    }

    /// Returns the fraction of the CPU that it demands which each running task gets.
    fn granted_fraction(&self) -> f64 {
        let share = if self.is_suspended { 0 } else { self.cpu_share };
        self.speed_fraction() * share as f64 / FULL_SPEED as f64
    }

    /// Returns the tier of a running request, and the CPU time of its run until `now`.
    fn cpu_time_of(&self, running: &RunningTask, now: Time) -> Option<(usize, f64)> {
        let RunMeter { tier, start } = running.meter?;
        Some((tier, cores(running.item.demand.cpu) * (self.read_cpu_clock(now) - start)))
    }
}

fn cores(thousandths: u32) -> f64 {
    f64::from(thousandths) / f64::from(CORE)
}
