//! The metric families sampled from a run, named by Prometheus conventions: base units, and
//! `_total` on counters.
//!
//! The families include the metrics that [`switchyard::export::alert_rules`] refers to.

use super::histogram::{Histogram, Latencies};
use std::collections::BTreeSet;
use switchyard_api::failure::Failure;
use switchyard_api::scenario::model::Model;
use switchyard_api::view::{Health, LayerView, ResourceUsage, Stat, TaskSummary, View, WorkerView};
use switchyard_api::world::World;

/// A group of metrics with one name. Each sample is a suffix to that name (labels, `_bucket`,
/// `_sum` or `_count`) and a value.
pub struct MetricFamily {
    /// The name, without the `switchyard_` prefix or a counter's `_total` suffix.
    pub name: &'static str,
    pub kind: &'static str,
    pub help: &'static str,
    source: Source,
}

/// The function that computes the samples of a family.
enum Source {
    /// A function of the `View`, which is a snapshot of the simulation (the `World`).
    View(fn(&View) -> Samples),
    /// A function that needs more than the view.
    Reading(fn(&Reading) -> Samples),
    /// A function that computes one worker's value from the `World`, for data that the `View`
    /// lacks.
    Worker(fn(&World, &WorkerView) -> f64),
    /// A function that computes the samples of one class of requests.
    Class(fn(&LayerView) -> Samples),
}

/// The state of a run at one time, from which all families are sampled.
pub struct Reading<'a> {
    pub world: &'a World,
    view: View,
    layers: Vec<LayerView>,
    latencies: &'a Latencies,
}

impl<'a> Reading<'a> {
    pub fn new(world: &'a World, latencies: &'a Latencies) -> Self {
        Self { world, view: world.view(), layers: world.layers(), latencies }
    }
}

type Samples = Vec<(String, f64)>;

const fn gauge(
    name: &'static str,
    help: &'static str,
    samples: fn(&View) -> Samples,
) -> MetricFamily {
    MetricFamily { name, kind: "gauge", help, source: Source::View(samples) }
}

const fn counter(
    name: &'static str,
    help: &'static str,
    samples: fn(&View) -> Samples,
) -> MetricFamily {
    MetricFamily { name, kind: "counter", help, source: Source::View(samples) }
}

const fn worker_counter(
    name: &'static str,
    help: &'static str,
    value: fn(&World, &WorkerView) -> f64,
) -> MetricFamily {
    MetricFamily { name, kind: "counter", help, source: Source::Worker(value) }
}

const fn by_class(
    name: &'static str,
    kind: &'static str,
    help: &'static str,
    samples: fn(&LayerView) -> Samples,
) -> MetricFamily {
    MetricFamily { name, kind, help, source: Source::Class(samples) }
}

pub const RUN_INFO_FAMILY: MetricFamily = gauge("run_info", "What made the run.", |_| Vec::new());

pub const METRIC_FAMILIES: &[MetricFamily] = &[
    gauge("simulated_seconds", "Simulated time.", |view| single_sample(view.now.as_secs_f64())),
    counter("tasks_arrived", "Tasks that clients sent.", |view| {
        single_sample(view.tally.arrived as f64)
    }),
    counter("tasks_completed", "Tasks recorded as done.", |view| {
        single_sample(view.tally.completed as f64)
    }),
    counter("tasks_rejected", "Tasks that were rejected.", |view| {
        single_sample(view.tally.rejected as f64)
    }),
    counter("tasks_requeued", "Tasks requeued because their node was lost.", |view| {
        single_sample(view.tally.requeued as f64)
    }),
    gauge("tasks_waiting", "Tasks that wait.", |view| single_sample(view.tally.waiting as f64)),
    gauge("tasks_running", "Tasks that run.", |view| single_sample(view.tally.running as f64)),
    MetricFamily {
        name: "task_turnaround_seconds",
        kind: "summary",
        help: "From arrival to completion, since the warm-up.",
        source: Source::Reading(|reading| task_summary(reading, |tasks| tasks.turnaround)),
    },
    MetricFamily {
        name: "task_wait_seconds",
        kind: "summary",
        help: "Turnaround time minus running time, since the warm-up.",
        source: Source::Reading(|reading| task_summary(reading, |tasks| tasks.wait)),
    },
    MetricFamily {
        name: "task_duration_seconds",
        kind: "histogram",
        help: "From arrival to completion, including the warm-up.",
        source: Source::Reading(|reading| histogram_samples(&reading.latencies.tasks, &[])),
    },
    gauge("workers_down", "Workers that the detector believes to be down.", |view| {
        single_sample(in_service(view).filter(|worker| worker.suspected).count() as f64)
    }),
    gauge("worker_up", "1 unless the worker is crashed or paused.", |view| {
        by_worker(view, |worker| matches!(worker.health, Health::Up | Health::Slow).into())
    }),
    gauge("worker_tasks_waiting", "Tasks in the worker's own queue.", |view| {
        by_worker(view, |worker| worker.queue.length as f64)
    }),
    gauge(
        "worker_cpu_usage_ratio",
        "The share of the worker's processors that tasks use or containers request.",
        // Resource 0 is the CPU.
        |view| by_worker(view, |worker| (worker.used[0] / worker.capacity[0]).min(1.0)),
    ),
    worker_counter(
        "worker_cpu_busy_seconds",
        "Processor time that the worker's tasks have used or its containers have requested.",
        |world, worker| {
            let [busy, _] = world.cpu_seconds(worker.id);
            busy
        },
    ),
    worker_counter(
        "worker_cpu_capacity_seconds",
        "Processor time of the worker while it was up, used or not.",
        |world, worker| {
            let [_, capacity] = world.cpu_seconds(worker.id);
            capacity
        },
    ),
    gauge("control_leading", "1 while the control node is the serving leader.", |view| {
        view.control
            .iter()
            .map(|node| (labels(&[("node", &node.name)]), node.serving.into()))
            .collect()
    }),
    counter("control_leader_changes", "Leaders elected.", |view| {
        let leaders_elected = view.control_tally.offices;
        if_replicated(view, leaders_elected)
    }),
    counter("control_entries_applied", "Entries of the log that were applied.", |view| {
        if_replicated(view, view.control_tally.entries)
    }),
    counter("requests_started", "Requests that clients began.", |view| {
        view.metrics
            .clients()
            .map_or_else(Vec::new, |clients| single_sample(clients.requests as f64))
    }),
    counter("requests", "Requests that ended.", |view| {
        let outcomes = view
            .metrics
            .clients()
            .into_iter()
            .flat_map(|clients| [("answered", clients.answered), ("failed", clients.failed)]);
        outcomes.map(|(outcome, count)| (labels(&[("outcome", outcome)]), count as f64)).collect()
    }),
    counter("attempts", "Attempts at requests.", |view| {
        view.metrics
            .clients()
            .map_or_else(Vec::new, |clients| single_sample(clients.attempts as f64))
    }),
    MetricFamily {
        name: "request_duration_seconds",
        kind: "summary",
        help: "From a request to its answer; only the quantiles leave out the warm-up.",
        source: Source::Reading(|Reading { world, view, .. }| {
            let Some(clients) = view.metrics.clients() else { return Vec::new() };
            // Alert rules divide this sum by the counter of answers, which includes the warm-up.
            let sum = world.total_request_latency().as_secs_f64();
            summary_samples(clients.measured_latency(), sum, clients.answered)
        }),
    },
    by_class("class_requests", "counter", "Requests of the class that ended.", |layer| {
        let outcomes = [("answered", layer.answered), ("failed", layer.failed)];
        class_counts(layer, "outcome", outcomes)
    }),
    by_class("class_failures", "counter", "Failed requests of the class.", |layer| {
        let reasons = layer.failures.iter();
        let reasons = reasons.map(|count| (Failure::ALL[count.reason as usize].1, count.requests));
        class_counts(layer, "reason", reasons)
    }),
    by_class("class_degraded", "counter", "Answers that lack an optional call.", |layer| {
        class_sample(layer, layer.degraded as f64)
    }),
    by_class("class_latency_seconds", "gauge", "Latency with calls, since the warm-up.", |layer| {
        let named = |stat: Stat| [("mean", stat.mean), ("p50", stat.p50), ("p99", stat.p99)];
        class_samples(layer, "statistic", layer.latency.into_iter().flat_map(named))
    }),
    MetricFamily {
        name: "class_request_duration_seconds",
        kind: "histogram",
        help: "From a request of the class to its answer, including the warm-up.",
        source: Source::Reading(class_histograms),
    },
    MetricFamily {
        name: "class_replicas",
        kind: "gauge",
        help: "Nodes or containers that serve the class.",
        source: Source::Reading(class_replicas),
    },
    by_class("class_cache_lookups", "counter", "Lookups of keys, since the warm-up.", |layer| {
        let results =
            layer.cache.iter().flat_map(|cache| [("hit", cache.hits), ("miss", cache.misses)]);
        class_counts(layer, "result", results)
    }),
    by_class("class_backlog", "gauge", "Attempts that have not started.", |layer| {
        class_sample(layer, layer.backlog.length as f64)
    }),
    by_class(
        "class_backlog_age_seconds",
        "gauge",
        "The age of the oldest attempt that has not started.",
        |layer| class_sample(layer, layer.backlog.age),
    ),
    by_class("class_busy", "gauge", "Cores, threads or connections in use.", |layer| {
        by_resource(layer, |usage| Some(usage.busy))
    }),
    by_class("class_capacity", "gauge", "Cores, threads or connections, used or not.", |layer| {
        by_resource(layer, |usage| Some(usage.capacity))
    }),
    MetricFamily {
        name: "class_utilisation_ratio",
        kind: "gauge",
        help: "The mean share in use, since the warm-up.",
        source: Source::Reading(|Reading { world, layers, .. }| {
            if world.is_warming_up() {
                return Vec::new();
            }
            layers
                .iter()
                .flat_map(|layer| by_resource(layer, ResourceUsage::measured_utilisation))
                .collect()
        }),
    },
    by_class("class_calls", "counter", "Calls to the class.", |layer| {
        let calls = layer.calls;
        let stages = [("sent", calls.sent), ("received", calls.received), ("lost", calls.lost)];
        class_counts(layer, "stage", stages)
    }),
];

impl MetricFamily {
    pub fn samples(&self, reading: &Reading) -> Samples {
        let Reading { world, view, layers, .. } = reading;
        match self.source {
            Source::Class(samples) => layers.iter().flat_map(samples).collect(),
            Source::View(samples) => samples(view),
            Source::Reading(samples) => samples(reading),
            Source::Worker(value) => by_worker(view, |worker| value(world, worker)),
        }
    }

    /// Returns the full metric name used in sample lines.
    pub fn sample_name(&self) -> String {
        format!("switchyard_{}{}", self.name, if self.kind == "counter" { "_total" } else { "" })
    }

    pub fn help_and_type(&self, name: &str) -> String {
        format!("# HELP {name} {}\n# TYPE {name} {}\n", self.help, self.kind)
    }
}

/// Returns the response to a scrape, in Prometheus's text format 0.0.4.
pub fn scrape_text(info_labels: &str, reading: &Reading) -> String {
    let families = METRIC_FAMILIES.iter().map(|family| (family, family.samples(reading)));
    let mut text = String::new();
    for (family, samples) in families
        .chain([(&RUN_INFO_FAMILY, vec![(info_labels.to_owned(), 1.0)])])
        .filter(|(_, samples)| !samples.is_empty())
    {
        let name = family.sample_name();
        text += &family.help_and_type(&name);
        text.extend(samples.iter().map(|(suffix, value)| format!("{name}{suffix} {value}\n")));
    }
    text
}

/// Returns the labels of `switchyard_run_info`.
pub fn info_labels(model: &Model, source: &str) -> String {
    let queues = model.sources().map(|source| source.queue().value.key());
    let balancers = model.sources().map(|source| source.balance().value.key());
    let source = switchyard_api::hint::truncate_for_message(source);
    labels(&[
        ("version", env!("CARGO_PKG_VERSION")),
        ("scenario", if model.title.is_empty() { &source } else { &model.title }),
        ("seed", &model.seed.to_string()),
        ("queue", &join_distinct(model.queue().value.key(), queues)),
        ("balance", &join_distinct(model.balance().value.key(), balancers)),
        ("place", model.policies.place.key()),
    ])
}

/// Joins the keys of the `main` policy and the sources' policies by commas, each once.
fn join_distinct<'a>(main: &'a str, of_sources: impl Iterator<Item = &'a str>) -> String {
    let keys: BTreeSet<_> = of_sources.chain([main]).collect();
    Vec::from_iter(keys).join(",")
}

fn labels(pairs: &[(&str, &str)]) -> String {
    let escaped = |value: &str| {
        value.replace('\\', r"\\").replace('"', "\\\"").replace(char::is_control, " ")
    };
    let pairs: Vec<_> =
        pairs.iter().map(|(name, value)| format!("{name}=\"{}\"", escaped(value))).collect();
    format!("{{{}}}", pairs.join(","))
}

fn single_sample(value: f64) -> Samples {
    vec![(String::new(), value)]
}

fn if_replicated(view: &View, count: u64) -> Samples {
    view.protocol.map_or_else(Vec::new, |_| single_sample(count as f64))
}

fn in_service(view: &View) -> impl Iterator<Item = &WorkerView> {
    view.workers.iter().filter(|worker| worker.health != Health::Removed)
}

fn by_worker(view: &View, value: impl Fn(&WorkerView) -> f64) -> Samples {
    in_service(view).map(|worker| (labels(&[("worker", &worker.name)]), value(worker))).collect()
}

fn class_sample(layer: &LayerView, value: f64) -> Samples {
    vec![(labels(&[("class", &layer.name)]), value)]
}

/// Returns samples of one class that differ in the value of `label`.
fn class_samples(
    layer: &LayerView,
    label: &str,
    values: impl Iterator<Item = (&'static str, f64)>,
) -> Samples {
    values.map(|(name, value)| (labels(&[("class", &layer.name), (label, name)]), value)).collect()
}

fn class_counts(
    layer: &LayerView,
    label: &str,
    counts: impl IntoIterator<Item = (&'static str, u64)>,
) -> Samples {
    class_samples(layer, label, counts.into_iter().map(|(name, count)| (name, count as f64)))
}

fn by_resource(layer: &LayerView, value: fn(ResourceUsage) -> Option<f64>) -> Samples {
    let resources =
        [("cpu", layer.cpu), ("threads", layer.threads), ("connections", layer.connections)];
    let values = resources.into_iter().filter_map(|(name, usage)| Some((name, value(usage?)?)));
    class_samples(layer, "resource", values)
}

fn class_replicas(reading: &Reading) -> Samples {
    let mut samples = Vec::new();
    for layer in &reading.layers {
        let [ready, unready] = reading.world.replica_counts(layer.class).map(|count| count as u64);
        samples.extend(class_counts(layer, "state", [("ready", ready), ("unready", unready)]));
    }
    samples
}

fn class_histograms(Reading { world, layers, latencies, .. }: &Reading) -> Samples {
    // A histogram must exist before its first answer, or `rate` would miss that one.
    let mut classes: BTreeSet<_> = layers.iter().map(|layer| layer.class).collect();
    classes.extend(latencies.classes.keys());

    let empty = Histogram::default();
    let mut samples = Vec::new();
    for class in classes {
        let histogram = latencies.classes.get(&class).unwrap_or(&empty);
        samples.extend(histogram_samples(histogram, &[("class", &world.class_name(class))]));
    }
    samples
}

/// Returns the buckets in ascending order, the count and the sum, each with the labels `pairs`.
fn histogram_samples(histogram: &Histogram, pairs: &[(&str, &str)]) -> Samples {
    let mut samples = Vec::new();
    for (bound, count) in histogram.cumulative_buckets() {
        let labels = labels(&[pairs, &[("le", &bound)]].concat());
        samples.push((format!("_bucket{labels}"), count as f64));
    }

    let labels = if pairs.is_empty() { String::new() } else { labels(pairs) };
    samples.push((format!("_count{labels}"), histogram.count() as f64));
    samples.push((format!("_sum{labels}"), histogram.sum_seconds()));
    samples
}

fn task_summary(reading: &Reading, time: fn(&TaskSummary) -> Stat) -> Samples {
    // A summary's sum and count are counters, so they cover only the completed tasks.
    let completed = reading.world.completed_summary();
    let stat = time(&completed);
    let count = completed.tasks;

    // Round to whole microseconds, because a sum that decreased through a rounding error would look
    // like a counter reset.
    let sum = (stat.mean * count as f64 * 1e6).round() / 1e6;
    summary_samples((count > 0).then_some(stat), sum, count)
}

/// Returns the samples of a summary. Its quantiles are NaN without a `stat`.
fn summary_samples(stat: Option<Stat>, sum: f64, count: u64) -> Samples {
    let [p50, p90, p99] = stat.map_or([f64::NAN; 3], |stat| [stat.p50, stat.p90, stat.p99]);
    let totals = [("_sum".to_owned(), sum), ("_count".to_owned(), count as f64)];
    [("0.5", p50), ("0.9", p90), ("0.99", p99)]
        .map(|(share, value)| (labels(&[("quantile", share)]), value))
        .into_iter()
        .chain(totals)
        .collect()
}
