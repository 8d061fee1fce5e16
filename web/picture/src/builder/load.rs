//! The utilisation of a system's tiers (such as web servers or a database), both measured in a run
//! and predicted by the utilisation law.

use super::goal::{LatencyGoal, format_load};
use super::system::{Tier, TieredSystem};
use crate::frame::Frame;
use crate::numbers::{format_percent, format_seconds, format_trimmed};
use crate::text::{Lang, Text};
use switchyard::expect;
use switchyard::scenario::ResolvedCall;
use switchyard::view::{LayerView, View, WorkerView};
use switchyard::world::World;

/// The utilisation at or above which a tier is saturated.
const SATURATED_UTILISATION: f64 = 0.95;
/// The minimum utilisation at which a tier is reported as a bottleneck.
const BOTTLENECK_UTILISATION: f64 = 0.6;
/// The ratio of a worker's utilisation to its tier's at which the load is reported as uneven.
const UNEVEN_RATIO: f64 = 1.3;

/// The measured utilisation of the tiers and their workers.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TierLoad {
    /// The utilisation of each tier: that of its CPU or of its threads, whichever is higher.
    pub utilisations: Vec<f64>,
    /// The CPU utilisation of each tier, which leaves out the time spent waiting for calls.
    cpu_utilisations: Vec<f64>,
    /// The CPU utilisation of each worker, or `None` if its tier is served by containers.
    pub workers: Vec<Option<f64>>,
    /// The index of the busiest tier, or `None` if all are idle. Among saturated tiers the deepest
    /// is chosen, because the others hold their workers while waiting for it.
    pub busiest: Option<usize>,
}

/// The result of the whole run.
#[derive(Clone, Debug, PartialEq)]
pub struct RunOutcome {
    pub load: TierLoad,
    /// The value of the statistic that the system's latency goal bounds, or the p99 latency if
    /// there is no goal.
    pub latency: Option<f64>,
    pub median: Option<f64>,
    /// The fraction of requests that failed, if the scenario has clients.
    pub failed_fraction: Option<f64>,
}

impl Tier {
    /// Returns the workers in `view` that belong to this tier.
    pub fn replicas<'a>(&'a self, view: &'a View) -> impl Iterator<Item = &'a WorkerView> + Clone {
        view.workers.iter().filter(|worker| {
            self.runs_on_every_node || self.workers.binary_search(&worker.id.index()).is_ok()
        })
    }
}

impl TieredSystem {
    /// Returns the number of requests that wait for a worker of `tier`.
    pub fn waiting_count(&self, tier: &Tier, frame: &Frame) -> usize {
        let view = &frame.view;
        if tier.has_shared_queue {
            let workload = &self.scenario().workload;
            let is_served = |name: &str| tier.sources.iter().any(|it| workload[*it].class == name);
            let world = frame.world();
            let classes = view.classes.iter().filter(|class| is_served(&class.name));
            let layers = classes.filter_map(|class| world.layer(class.id));
            return layers.map(|layer| layer.backlog.length as usize).sum();
        }
        let central = if tier.runs_on_every_node { view.central.length } else { 0 };
        central + tier.replicas(view).map(|worker| worker.queue.length).sum::<usize>()
    }

    /// Returns the first workload source of `tier` if its tasks run in containers.
    fn containerised_source(&self, tier: &Tier) -> Option<usize> {
        // The `additions` are the scenario keys added after the first release.
        let has_service = |source: usize| self.config.additions.source(source).served_by.is_some();
        tier.sources
            .first()
            .copied()
            .filter(|source| tier.autoscaler.is_some() || has_service(*source))
    }
}

/// Returns the mean number of CPUs that the finished tasks of `source` have held since the warm-up.
fn busy_cpus(system: &TieredSystem, source: usize, view: &View) -> f64 {
    let source = &system.scenario().workload[source];
    let Some(class) = view.classes.iter().find(|class| class.name == source.class) else {
        return 0.0;
    };
    let held_seconds =
        class.metrics.tasks as f64 * (class.metrics.turnaround.mean - class.metrics.wait.mean);
    let seconds = view.now.as_secs_f64() - system.config.additions.warm_up.as_secs_f64();
    held_seconds * source.cpu.unwrap_or(1.0) / seconds.max(f64::MIN_POSITIVE)
}

/// Returns the CPU utilisation of `tier`, whose requests have the metrics `layer` if the run has
/// clients.
fn cpu_utilisation(
    system: &TieredSystem,
    tier: &Tier,
    view: &View,
    layer: Option<&LayerView>,
) -> f64 {
    let sum = |weight: fn(&WorkerView) -> f64| {
        // Resource 0 is the CPU.
        tier.replicas(view).map(|worker| worker.capacity[0] * weight(worker)).sum::<f64>()
    };
    let used = sum(|worker| worker.utilisation);
    // A node counts the CPU requests of its containers as used, so the actual work comes from the
    // metrics of the task class.
    match (system.containerised_source(tier), layer.and_then(|layer| layer.cpu.as_ref())) {
        (None, _) => used / sum(|_| 1.0).max(f64::MIN_POSITIVE),
        (Some(_), Some(cpu)) => cpu.utilisation.min(1.0),
        (Some(source), None) => {
            (busy_cpus(system, source, view) / used.max(f64::MIN_POSITIVE)).min(1.0)
        }
    }
}

impl TierLoad {
    /// Measures the load in `world`, whose current view is `view`.
    pub fn measure(system: &TieredSystem, view: &View, world: &World) -> Self {
        let layers = world.layers();
        let mut utilisations = Vec::new();
        let mut cpu_utilisations = Vec::new();
        for tier in &system.tiers {
            let class =
                tier.sources.first().map(|source| &system.scenario().workload[*source].class);
            let layer = layers.iter().find(|layer| Some(&layer.name) == class);
            let cpu = cpu_utilisation(system, tier, view, layer);
            let threads = layer.and_then(|layer| layer.threads.as_ref());
            utilisations.push(threads.map_or(cpu, |threads| threads.utilisation.max(cpu)));
            cpu_utilisations.push(cpu);
        }
        let rank = |tier: &usize| {
            utilisations[*tier]
                + if utilisations[*tier] >= SATURATED_UTILISATION {
                    system.tiers[*tier].depth as f64
                } else {
                    0.0
                }
        };
        let busiest = (0..utilisations.len()).max_by(|a, b| rank(a).total_cmp(&rank(b)));
        let mut workers =
            vec![None; view.workers.iter().map(|it| it.id.index() + 1).max().unwrap_or(0)];
        let tiers_without_containers =
            system.tiers.iter().filter(|tier| system.containerised_source(tier).is_none());
        tiers_without_containers
            .flat_map(|tier| tier.replicas(view))
            .for_each(|worker| workers[worker.id.index()] = Some(worker.utilisation));
        Self {
            busiest: busiest.filter(|tier| utilisations[*tier] > 0.0),
            utilisations,
            cpu_utilisations,
            workers,
        }
    }

    pub fn bottleneck(&self) -> Option<usize> {
        self.busiest.filter(|tier| self.utilisations[*tier] >= BOTTLENECK_UTILISATION)
    }
}

impl RunOutcome {
    /// Measures the outcome from `end`, the last frame of the run.
    pub fn measure(system: &TieredSystem, end: &Frame) -> Self {
        let session = end.session();
        let measure = |metric: &str| expect::measured_value(&end.view, session.world(), metric);
        let latency = |statistic| measure(&LatencyGoal::metric_key(system.scenario(), statistic));
        let failed = measure("clients.failed")
            .zip(measure("clients.requests"))
            .map(|(failed, total)| failed / total.max(1.0));
        Self {
            load: TierLoad::measure(system, &end.view, session.world()),
            latency: system
                .goal
                .as_ref()
                .map_or_else(|| latency("p99"), |goal| measure(&goal.metric)),
            median: latency("p50"),
            failed_fraction: failed,
        }
    }
}

/// Returns the sentence above the diagram, which describes the load of the busiest tier.
pub fn headline(system: &TieredSystem, load: &TierLoad, lang: Lang) -> String {
    let Some(index) = load.busiest else { return lang.translate(Text::BuildIdle).to_owned() };
    let tier = &system.tiers[index];
    let utilisation = load.utilisations[index];
    let cpu_utilisation = load.cpu_utilisations[index];
    let replicas = tier.workers.len() as f64;
    let worker_loads =
        tier.workers.iter().filter_map(|worker| Some((*worker, (*load.workers.get(*worker)?)?)));
    if let Some((worker, worker_load)) =
        worker_loads.max_by(|(_, a), (_, b)| a.total_cmp(b)).filter(|&(_, worker_load)| {
            worker_load >= BOTTLENECK_UTILISATION.max(UNEVEN_RATIO * cpu_utilisation)
        })
    {
        let [worker_percent, tier_percent] = [worker_load, cpu_utilisation].map(format_percent);
        return lang.translate_with(
            Text::BuildUneven,
            &[&system.scenario().node_names()[worker], &worker_percent, &tier_percent],
        );
    }
    let text = if utilisation >= SATURATED_UTILISATION {
        Text::BuildSaturated
    } else if utilisation < BOTTLENECK_UTILISATION {
        Text::BuildHasHeadroom
    } else if tier.autoscaler.is_none() && utilisation * replicas >= replicas - 1.0 {
        Text::BuildNoRoomForCrash
    } else {
        Text::BuildBottleneckAt
    };
    lang.translate_with(text, &[&tier.name, &format_percent(utilisation)])
}

/// Explains the load of tier `index` with the utilisation law, as a title and three lines. Returns
/// `None` if the load is not a simple product, such as with several classes, speeds other than 1,
/// threads, or a rate that depends on the responses.
pub fn explain_load(
    system: &TieredSystem,
    index: usize,
    lang: Lang,
) -> Option<(String, [String; 3])> {
    let scenario = system.scenario();
    let tier = &system.tiers[index];
    let [source] = tier.sources[..] else { return None };
    // Tiers can share node groups.
    let is_shared = |other: &Tier| {
        other != tier && other.groups.iter().any(|group| tier.groups.contains(group))
    };
    let has_default_resources = scenario.nodes.iter().all(|spec| spec.speed == 1.0)
        && scenario.workload[source].cpu.is_none()
        && system.config.additions.source(source).threads.is_none();
    let has_cache = system.config.additions.workload.iter().any(|added| added.cache.is_some());
    let rate = system.rates[source].filter(|_| {
        has_default_resources
            && !(has_cache && system.holds_worker(source))
            && tier.groups.len() == 1
            && system.containerised_source(tier).is_none()
            && !system.tiers.iter().any(is_shared)
    })?;
    let service_seconds =
        |source: usize| Some(scenario.workload[source].service.as_ref()?.mean_micros()? / 1e6);
    // Compute the duration of each call without queueing, callees first. The calls of one stage are
    // parallel, and take at least as long as the longest one.
    let mut times = vec![0.0; scenario.workload.len()];
    let longest = |stage: &[ResolvedCall], times: &[f64]| {
        let expected_time = |&(callee, probability): &(usize, f64)| probability * times[callee];
        let awaited = stage.iter().filter(|call| !call.is_async);
        awaited
            .map(|call| (call.callee, call.probability))
            .max_by(|a, b| expected_time(a).total_cmp(&expected_time(b)))
    };
    for &caller in system.graph.order.iter().rev() {
        // `graph.stages` holds each source's downstream calls, as successive steps.
        let calls = system.graph.stages[caller].iter().filter_map(|stage| longest(stage, &times));
        times[caller] = service_seconds(caller).unwrap_or_default()
            + calls.map(|(callee, p)| p * times[callee]).sum::<f64>();
    }
    let holds_worker_during_calls = system.holds_worker(source);
    let held_seconds =
        if holds_worker_during_calls { times[source] } else { service_seconds(source)? };
    let term = |(callee, probability): (usize, f64)| {
        let call_text =
            format!("{} {}", format_seconds(times[callee]), scenario.workload[callee].class);
        if probability < 1.0 {
            format!("{} % × {call_text}", format_percent(probability))
        } else {
            call_text
        }
    };
    let calls = system.graph.stages[source]
        .iter()
        .filter_map(|stage| longest(stage, &times))
        .filter(|_| holds_worker_during_calls);
    let terms: Vec<_> =
        [lang.translate_with(Text::BuildTimeInTier, &[&format_seconds(service_seconds(source)?)])]
            .into_iter()
            .chain(calls.map(term))
            .collect();
    let workers: f64 =
        tier.workers.len() as f64 * scenario.nodes[*tier.groups.first()?].cpu.floor();
    let product = [
        format_load(rate),
        format_seconds(held_seconds),
        format_trimmed(rate * held_seconds, 2),
        format_trimmed(workers, 0),
    ];
    let lines = [
        lang.translate_with(Text::BuildWorkerHoldTime, &[&format_seconds(held_seconds)]),
        if terms.len() > 1 { terms.join(" + ") } else { String::new() },
        lang.translate_with(Text::BuildLoadFormula, &product.each_ref().map(String::as_str)),
    ];
    Some((
        lang.translate_with(
            Text::BuildOfferedLoad,
            &[&format_percent(rate * held_seconds / workers.max(1.0))],
        ),
        lines,
    ))
}
