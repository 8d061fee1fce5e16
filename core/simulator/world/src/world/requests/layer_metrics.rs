//! The metrics of each class of requests, which expectations name `layers.CLASS.*`.
//!
//! Requests are measured by source and replicas by tier. A class combines its sources and their
//! tiers, so classes that share a tier report the same use of cores and threads.

use super::Requests;
use super::delivery::CallState;
use super::tier_stats::TierStats;
use crate::expect::{failure_count, number_at_path};
use crate::stats::{Distribution, checked_ratio};
use crate::view::{CacheMetrics, CallCounts, Health, LayerView, ResourceUsage, TierMetrics};
use crate::world::World;
use crate::world::context::{ReadContext, read_context};
use crate::world::extensions::Extensions;
use crate::world::network::link::Network;
use crate::world::network::message::MessageBody;
use crate::world::scheduler::tiers::Routes;
use crate::world::setup::Setup;
use crate::world::statistics::Statistics;
use crate::world::workers::meters::{TierUsage, Usage};
use crate::world::workers::table::Workers;
use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::ClassId;
use switchyard_trace::trace::DropReason;

/// The measurements of one class, gathered from all parts of the world.
#[derive(Clone, Default)]
struct Layer {
    /// The counts of requests, or `None` if the class has no clients.
    counts: Option<TierMetrics>,
    stats: TierStats,
    is_cache: bool,
    tiers: Vec<usize>,
    cpu: Usage,
    threads: Usage,
    /// The capacity of the callers' pools of connections.
    pools: Usage,
    /// The caller's tier and the pool's number, for each kind of pool in `pools`.
    pool_ids: Vec<(usize, u32)>,
    /// The ages of the attempts that have not started.
    backlog_ages: Vec<Duration>,
    /// The ages of the open requests that began after the warm-up, in microseconds.
    request_ages: Vec<u64>,
    /// The time so far of each wait for a connection, in microseconds.
    connection_wait_ages: Vec<u64>,
    calls_in_flight: u64,
}

impl World {
    /// Returns the metrics of each class that has clients, in the order of the classes.
    ///
    /// ```
    /// # mod switchyard { pub use {switchyard_base::clock, switchyard_scenario as scenario, switchyard_world::world}; }
    /// use switchyard::{clock::Time, scenario::RunConfig, world::World};
    ///
    /// let config = RunConfig::parse("
    /// version: 1
    /// nodes: [{name: web}, {name: db}]
    /// workload:
    ///   - {class: web, nodes: [web], tasks: [{work: 1s}], calls: db}
    ///   - {class: db, nodes: [db], service: {fixed: 2s}}
    /// ").unwrap();
    /// let mut world = World::from_config(&config).unwrap();
    /// world.run(Time::NEVER, &mut ());
    /// assert_eq!(world.layers()[0].latency.unwrap().max, 3.0);
    /// ```
    pub fn layers(&self) -> Vec<LayerView> {
        self.extensions
            .gather_layers(None, &self.routes, &self.network, &self.stats, &read_context!(self))
            .iter()
            .filter_map(|layer| layer.view(&self.stats, &self.setup, self.timeline.now))
            .collect()
    }

    /// Returns the metrics of `class`, if it has clients.
    pub fn layer(&self, class: ClassId) -> Option<LayerView> {
        self.extensions
            .gather_layers(
                Some(class),
                &self.routes,
                &self.network,
                &self.stats,
                &read_context!(self),
            )
            .get(class.index())?
            .view(&self.stats, &self.setup, self.timeline.now)
    }

    /// Returns the numbers of ready and of unready replicas in the tiers that serve `class`. A
    /// replica is unready while it fails its readiness probe, or is down, paused, ejected or spare.
    #[doc(hidden)]
    pub fn replica_counts(&self, class: ClassId) -> [usize; 2] {
        // Several tiers of one class may share a replica.
        let mut replicas = BTreeMap::new();
        for source in self.setup.sources.iter().filter(|source| source.class == class) {
            let tier = source.tier;
            for (host, is_ready) in self.routes.tier_members(tier, &self.extensions, &self.workers)
            {
                let (node, container) = host;
                let is_ready = is_ready && self.workers[node].hosts(container);
                let is_up = matches!(self.workers[node].health(), Health::Up | Health::Slow)
                    && !self.workers.is_frozen(self.workers.server_at(host, Some(tier)));
                let is_barred = self.extensions.is_ejected_or_spare(node)
                    || self.extensions.is_ejected_from(tier, host);
                *replicas.entry(host).or_insert(false) |= is_ready && is_up && !is_barred;
            }
        }

        let ready = replicas.values().filter(|is_ready| **is_ready).count();
        [ready, replicas.len() - ready]
    }

    /// Returns the value of the metric `layers.PATH`.
    pub(in crate::world) fn layer_metric(&self, path: &str) -> Option<f64> {
        // A class's name may contain dots, and a metric has one or two segments.
        path.rmatch_indices('.').take(2).find_map(|(dot, _)| {
            let class = self.setup.class_by_name(&path[..dot])?;
            let layers = self.extensions.gather_layers(
                Some(class),
                &self.routes,
                &self.network,
                &self.stats,
                &read_context!(self),
            );
            layers.get(class.index())?.metric(
                &path[dot + 1..],
                &self.stats,
                &self.setup,
                self.timeline.now,
                self.is_stuck(),
            )
        })
    }
}

impl Requests {
    /// Adds the ages of the open requests, and of the calls that wait for a connection.
    fn add_open_work(&self, layers: &mut [Layer], setup: &Setup, now: Time) {
        let layer_index = |source: u16| setup.sources[usize::from(source)].class.index();
        for request in self.open.values().filter(|request| request.began >= setup.warm_up_end) {
            let layer = &mut layers[layer_index(request.spec.client.source)];
            layer.request_ages.push(now.since(request.began).0);
        }

        for attempt in self.attempts.values().filter(|attempt| attempt.awaited) {
            if let Some(call) = attempt.call
                && call.state == CallState::Connecting
                && call.connection.is_none()
            {
                let layer = &mut layers[layer_index(attempt.client.source)];
                layer.connection_wait_ages.push(now.since(attempt.sent).0);
            }
        }
    }

    /// Adds the cores and threads of each class's tiers, and the pools of its callers.
    fn add_resources(&self, usage: &[TierUsage], layers: &mut [Layer], setup: &Setup) {
        for (group, source) in self.groups.iter().zip(&setup.sources) {
            let tier = &usage[source.tier];
            let layer = &mut layers[source.class.index()];
            if !layer.tiers.contains(&source.tier) {
                if setup.tiers[source.tier].service.is_some() {
                    // Each tier of a service reports the capacity of all its containers.
                    for usage in [&mut layer.cpu, &mut layer.threads] {
                        *usage = Usage { capacity: 0.0, capacity_time: 0.0, ..*usage };
                    }
                }
                layer.tiers.push(source.tier);
                add_scaled(&mut layer.cpu, tier.cpu, 1.0);
                add_scaled(&mut layer.threads, tier.threads.unwrap_or_default(), 1.0);
            }

            for planned in &group.spec.calls {
                let callee = &mut layers[setup.sources[planned.call.callee].class.index()];
                if let Some(pool) = planned.pool
                    && !callee.pool_ids.contains(&(source.tier, pool.number))
                {
                    callee.pool_ids.push((source.tier, pool.number));
                    add_scaled(&mut callee.pools, tier.replicas, pool.size.get().into());
                }
            }
        }
    }
}

impl Layer {
    fn latencies(&self) -> Distribution {
        self.stats.outcomes.latencies.clone().with_open(self.request_ages.iter().copied())
    }

    fn connection_waits(&self) -> Distribution {
        self.stats.connection_waits.clone().with_open(self.connection_wait_ages.iter().copied())
    }

    fn metric(
        &self,
        metric: &str,
        statistics: &Statistics,
        setup: &Setup,
        now: Time,
        is_stuck: bool,
    ) -> Option<f64> {
        match metric.split_once('.') {
            Some(("latency", statistic)) => {
                self.latencies().endless_if(is_stuck).statistic(statistic, 0)
            }
            Some(("connection_wait", statistic)) => {
                self.connection_waits().endless_if(is_stuck).statistic(statistic, 0)
            }
            Some(("failures", reason)) => failure_count(&self.stats.outcomes.failures, reason),
            _ => number_at_path(&self.view(statistics, setup, now)?, metric),
        }
    }

    fn view(&self, statistics: &Statistics, setup: &Setup, now: Time) -> Option<LayerView> {
        let TierMetrics { class, requests, attempts, answered, failed, .. } = self.counts?;
        let TierStats { ref outcomes, hits, misses, connections, calls, .. } = self.stats;
        let from = setup.warm_up_end;
        let pools = Usage {
            busy: connections.count.into(),
            busy_time: connections.integral(now),
            ..self.pools
        };
        let hit_ratio = checked_ratio(hits, hits + misses);

        Some(LayerView {
            class,
            name: setup.classes[class.index()].clone(),
            requests,
            attempts,
            answered,
            failed,
            amplification: self.stats.warm_up.amplification(requests, attempts),
            degraded: outcomes.degraded,
            goodput: outcomes.goodput(now, setup),
            error_rate: outcomes.error_rate(),
            degraded_share: outcomes.degraded_share(),
            latency: self.latencies().stat(),
            failures: outcomes.failures.clone(),
            cache: self.is_cache.then_some(CacheMetrics { hits, misses, hit_ratio }),
            backlog: statistics.backlogs[class.index()].metrics(&self.backlog_ages, now),
            cpu: resource_usage(self.cpu, now.since(from)),
            threads: resource_usage(self.threads, now.since(from)),
            connections: resource_usage(pools, now.since(from)),
            connection_wait: self.connection_waits().stat(),
            calls: CallCounts { in_flight: self.calls_in_flight, ..calls },
        })
    }
}

fn add_scaled(sum: &mut Usage, usage: Usage, factor: f64) {
    sum.busy += usage.busy * factor;
    sum.capacity += usage.capacity * factor;
    sum.busy_time += usage.busy_time * factor;
    sum.capacity_time += usage.capacity_time * factor;
    sum.has_existed |= usage.has_existed;
}

/// Returns `usage` without the integrals of an `earlier` reading.
fn since(usage: Usage, earlier: Usage) -> Usage {
    Usage {
        busy_time: usage.busy_time - earlier.busy_time,
        capacity_time: usage.capacity_time - earlier.capacity_time,
        has_existed: earlier.capacity_time > 0.0,
        ..usage
    }
}

/// Returns the means of `usage` over `elapsed`, or `None` if the resource has not existed.
fn resource_usage(usage: Usage, elapsed: Duration) -> Option<ResourceUsage> {
    let Usage { busy, capacity, busy_time, capacity_time, has_existed } = usage;
    (has_existed || capacity + capacity_time > 0.0).then(|| ResourceUsage {
        busy,
        capacity,
        mean_busy: busy_time / elapsed.0.max(1) as f64,
        utilisation: if capacity_time > 0.0 { busy_time / capacity_time } else { 0.0 },
        was_available: capacity + capacity_time > 0.0,
    })
}

impl Statistics {
    /// Keeps the usage of the tiers at the end of the warm-up, once `now` has reached it.
    pub fn record_warm_up_usage(
        &mut self,
        now: Time,
        workers: &Workers,
        routes: &Routes,
        extensions: &Extensions,
        setup: &Setup,
    ) {
        let end = setup.warm_up_end;
        if end > Time::ZERO && now >= end && self.warm_up_usage.is_none() {
            self.warm_up_usage = Some(workers.tier_usage(end, routes, extensions, setup));
        }
    }

    /// Returns the usage of each tier, with integrals that begin at the end of the warm-up.
    fn tier_usage_after_warm_up(
        &self,
        routes: &Routes,
        extensions: &Extensions,
        cx: &ReadContext<'_>,
    ) -> Vec<TierUsage> {
        let mut usage = cx.workers.tier_usage(cx.now, routes, extensions, cx.setup);
        let start = cx.setup.warm_up_end.min(cx.now);
        if start > Time::ZERO {
            // Without a reading, nothing has changed since `start`.
            let before = self
                .warm_up_usage
                .clone()
                .unwrap_or_else(|| cx.workers.tier_usage(start, routes, extensions, cx.setup));
            for (tier, before) in usage.iter_mut().zip(before) {
                tier.cpu = since(tier.cpu, before.cpu);
                tier.threads =
                    tier.threads.map(|all| since(all, before.threads.unwrap_or_default()));
                tier.replicas = since(tier.replicas, before.replicas);
            }
        }
        usage
    }
}

impl Extensions {
    /// Returns the measurements by class. With `only`, those of other classes are incomplete.
    fn gather_layers(
        &self,
        only: Option<ClassId>,
        routes: &Routes,
        network: &Network,
        stats: &Statistics,
        cx: &ReadContext<'_>,
    ) -> Vec<Layer> {
        let Some(requests) = self.requests().filter(|requests| requests.has_clients()) else {
            return Vec::new();
        };

        let mut layers = vec![Layer::default(); cx.setup.classes.len()];
        for (group, source) in requests.groups.iter().zip(&cx.setup.sources) {
            if only.is_none_or(|class| class == source.class) {
                let layer = &mut layers[source.class.index()];
                layer.counts = Some(group.metrics.merged(layer.counts.unwrap_or_default()));
                layer.stats.merge(&group.stats);
                layer.is_cache |= source.cache.is_some();
            }
        }

        requests.add_resources(
            &stats.tier_usage_after_warm_up(routes, self, cx),
            &mut layers,
            cx.setup,
        );
        requests.add_open_work(&mut layers, cx.setup, cx.now);
        for (_, task) in cx.tasks.unfinished().filter(|(_, task)| task.is_in_backlog()) {
            layers[task.class.index()].backlog_ages.push(cx.now.since(task.arrival));
        }
        for message in network.in_flight() {
            if let MessageBody::Call { item } = &message.envelope.body
                && message.drop_reason != Some(DropReason::Duplicate)
            {
                layers[item.class.index()].calls_in_flight += 1;
            }
        }
        layers
    }
}
