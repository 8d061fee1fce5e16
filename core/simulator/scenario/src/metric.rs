//! The names of the metrics that a scenario's expectations may use.
//!
//! The names are paths into the results at the end of a run, and the `view` module looks up their
//! values. This module holds only the names, so that a scenario can be checked without running it.

mod similar;

use super::{NodeSpec, Scenario};
use crate::check::LISTED_NAMES_MAX;
use similar::similar_metrics;
use switchyard_base::failure::Failure;
use switchyard_base::hint::{nearest_word, spelling_hint};
use switchyard_text::{Message, Phrase, message, phrase};
use switchyard_trace::predicate::metric_display_name;

/// Names of the metrics of the whole run.
pub const RUN_METRICS: &[&str] = &[
    "makespan",
    "throughput",
    "utilisation",
    "mean_in_system",
    "mean_waiting",
    "balance", // Jain's index of the nodes' utilisation.
    "fairness",
    "missed", // Missed deadlines.
    "cost",
    "cost_used", // The part of the cost that went into busy processors.
    "prediction_error",
    // Counts of tasks.
    "tally.arrived",
    "tally.completed",
    "tally.rejected",
    "tally.requeued",
    "tally.fenced", // Messages refused for an outdated attempt number.
    "tally.moved",  // Sent to another node than the last task with that key.
    "tally.preempted",
    "containers.desired",
    "containers.present",
    "containers.ready",
    "containers.completed",
    "containers.failed",
    "containers.pending",
    "containers.restarts",
    "containers.displaced", // Taken away from a lost node.
    "containers.evicted",
    "containers.blocked", // Keeping a node from being drained.
    "control.term",
    "control.offices", // Leaders elected.
    "control.refused", // Orders of deposed leaders that workers refused.
    "control.stale_reads",
    "control.entries",
    "control.broken", // Safety violations.
];

/// Metrics of completed tasks, with the prefix `all.`, or `classes.NAME.` for one task class. `due`
/// counts those that had a deadline.
const TASK_METRICS: &[&str] =
    &["tasks", "due", "late", "max_lateness", "mean_tardiness", "weighted_turnaround", "fairness"];
/// Task metrics that are distributions. Each must be followed by one of `STATISTICS`.
const DISTRIBUTIONS: &[&str] = &["response", "wait", "turnaround", "slowdown"];
const STATISTICS: &[&str] = &["mean", "p50", "p90", "p95", "p99", "p999", "max"];
// The `messages` metric counts messages between control nodes per committed command.
/// Metrics of the probe client, whose periodic writes measure a consensus protocol, with the prefix
/// `probe.`.
const PROBE_METRICS: &[&str] = &[
    "answered",
    "longest_outage",
    "total_outage",
    "messages",
    "disk_writes",
    "round_trips",
    "lost",
];
// `detector.messages` counts messages per second for each node that takes part.
/// Metrics of runs with clients, a detector, healing rules or redundancy, grouped by prefix. A full
/// name is `prefix.metric`.
pub const RESILIENCE_METRICS: [(&str, &[&str]); 4] = [
    (
        "clients",
        &[
            "requests",
            "answered",
            "failed",
            "attempts",
            "goodput",
            "success",
            "amplification",
            "wasted",
            "outage",
            "calm", // The time since the last outage.
        ],
    ),
    ("detector", &["detected", "false_alarms", "time_to_detect", "time_to_suspect", "messages"]),
    (
        "healing",
        &[
            "restarts",
            "replacements",
            "migrations",
            "ejections",
            "quarantines",
            "drains",
            "promotions",
            "rollbacks",
            "withheld", // Remedies that a budget held back.
        ],
    ),
    (
        "availability",
        &[
            "measured",
            "formula", // The analytic prediction.
            "nines",
            "downtime",
            "outages",
            "mttr",
            "failovers",
            "rpo",
            "price",
        ],
    ),
];

/// Metrics of runs with autoscalers or sharded data, grouped by prefix. A full name is
/// `prefix.metric`.
pub const ELASTIC_METRICS: [(&str, &[&str]); 3] = [
    ("bill", &["total", "node_hours"]),
    ("pools", &["nodes", "peak", "added", "removed", "replaced", "reclaimed"]),
    (
        "data",
        &[
            "moved",
            "moved_share",
            "pending",
            "aborted",
            "under_replicated",
            "lost",
            "failed_reads",
            "misdirected",
            "imbalance",
        ],
    ),
];

/// Metrics of runs with batch jobs, grouped by prefix. A full name is `prefix.metric`.
pub const BATCH_METRICS: [(&str, &[&str]); 1] =
    [("batch", &["done", "turnaround", "preempted", "wasted", "copies", "copies_won", "locality"])];

/// Metrics of runs with `disks`, grouped by prefix. A full name is `prefix.metric`.
pub const DISK_METRICS: [(&str, &[&str]); 1] = [(
    "disks",
    &["corrupted", "repaired", "truncated", "down", "discarded_results", "wrong_results", "broken"],
)];

/// Metrics of one batch job, with the prefix `jobs.NAME.`. `held` counts the gang members for which
/// it holds unused capacity.
const JOB_METRICS: &[&str] = &["wait", "turnaround", "held"];
/// Metrics of one batch queue, with the prefix `queues.NAME.`.
const QUEUE_METRICS: &[&str] = &["guaranteed", "share", "starved"];
/// Metrics of one horizontal autoscaler, with the prefix `autoscalers.SERVICE.`.
const AUTOSCALER_METRICS: &[&str] = &[
    "replicas",
    "peak",
    "mean_replicas",
    "changes",
    "reversals",
    "cpu.target",
    "cpu.lower",
    "cpu.upper",
];
/// Metrics of the clients of one class, with the prefix `layers.NAME.`.
const LAYER_METRICS: &[&str] = &[
    "requests",
    "attempts",
    "answered",
    "failed",
    "amplification",
    "goodput",
    "error_rate",
    "degraded",
    "degraded_share",
];
/// Further metrics of one class, grouped by prefix. A full name is `layers.NAME.prefix.metric`.
const LAYER_METRIC_GROUPS: [(&str, &[&str]); 8] = [
    ("latency", STATISTICS),
    ("cache", &["hit_ratio", "hits", "misses"]),
    ("backlog", &["length", "mean", "peak", "age", "mean_age", "peak_age"]),
    ("cpu", USAGE_METRICS),
    ("threads", USAGE_METRICS),
    ("connections", USAGE_METRICS),
    ("connection_wait", STATISTICS),
    ("calls", &["sent", "received", "lost", "in_flight"]),
];
const USAGE_METRICS: &[&str] = &["utilisation", "busy", "mean_busy", "capacity"];
/// Metrics of one worker, with the prefix `workers.NAME.`.
const WORKER_METRICS: &[&str] = &["utilisation", "finished"];
/// Metrics of one service, with the prefix `services.NAME.`.
const SERVICE_METRICS: &[&str] = &[
    "desired",
    "containers",
    "started",
    "ready",
    "completed",
    "failed",
    "updated",
    "version",
    "restarts",
    "time_to_ready",
];

/// Metrics of the whole run that are read from the simulation itself, and not from a view of it.
const WORLD_METRICS: &[&str] =
    &["tally.interrupted", "control.failovers", "control.failover.max", "control.reads"];
/// The length in bytes above which an unknown name gets no suggestions.
const SUGGESTED_LENGTH_MAX: usize = 64;

// The kinds of names that an error can report as unknown.
const METRIC_NOUN: Phrase = phrase!("metric", "指标");
const STATISTIC_NOUN: Phrase = phrase!("statistic", "统计量");
const CLASS_NOUN: Phrase = phrase!("class", "类别");
const SERVICE_NOUN: Phrase = phrase!("service", "服务");

impl Scenario {
    /// Checks that `name` is a valid metric name, and that the class, node or other item in it
    /// exists in this scenario. A metric of a feature that the scenario does not use may still be
    /// accepted.
    ///
    /// # Errors
    /// Returns an error that says which part of `name` is unknown.
    pub fn check_metric_name(&self, name: &str) -> Result<(), Message> {
        let parts: Vec<_> = name.split('.').collect();
        let (_, path) = name.split_once('.').unwrap_or_default();
        match parts[..] {
            ["all", ref rest @ ..] => check_summary(rest),
            ["classes", _, ..] => check_item(CLASS_NOUN, path, self.classes(), |metric| {
                check_summary(&metric.split('.').collect::<Vec<_>>())
            }),
            ["probe", metric] if self.compare.is_some() => {
                check_one_of(METRIC_NOUN, metric, PROBE_METRICS.to_vec())
            }
            ["probe", "latency", statistic] if self.compare.is_some() => {
                check_one_of(STATISTIC_NOUN, statistic, STATISTICS.to_vec())
            }
            ["clients" | "requests", "latency", statistic] => {
                check_one_of(STATISTIC_NOUN, statistic, STATISTICS.to_vec())
            }
            ["control", "failover", statistic] => {
                check_one_of(STATISTIC_NOUN, statistic, STATISTICS.to_vec())
            }
            ["failures", reason] => {
                check_one_of(METRIC_NOUN, reason, Failure::ALL.map(|(_, key)| key).to_vec())
            }
            ["layers", _, ..] => check_item(CLASS_NOUN, path, self.classes(), check_layer_metric),
            // `RESILIENCE_METRICS` and `ELASTIC_METRICS` list only the metrics that a view holds.
            ["clients", "degraded" | "degraded_share"] => Ok(()),
            ["data", "replicated_at"] => Ok(()),
            ["alarms", _, _, ..] => check_item(
                phrase!("alarm", "告警"),
                path,
                self.alarms.iter().map(|alarm| alarm.name.as_str()).collect(),
                |metric| check_one_of(METRIC_NOUN, metric, vec!["fired"]),
            ),
            [prefix, metric]
                if let Some((_, candidates)) = RESILIENCE_METRICS
                    .iter()
                    .chain(&ELASTIC_METRICS)
                    .chain(&BATCH_METRICS)
                    .chain(&DISK_METRICS)
                    .find(|(group, _)| *group == prefix) =>
            {
                self.check_metric(&format!("{prefix}."), metric, candidates)
            }
            ["autoscalers", _, ..] => {
                let scalers = self.autoscale.iter().flat_map(|autoscale| &autoscale.services);
                check_item(
                    SERVICE_NOUN,
                    path,
                    scalers.map(|scaler| scaler.service.as_str()).collect(),
                    |metric| check_one_of(METRIC_NOUN, metric, AUTOSCALER_METRICS.to_vec()),
                )
            }
            ["jobs", _, _, ..] if let Some(batch) = &self.batch => check_item(
                phrase!("job", "作业"),
                path,
                batch.jobs.iter().map(|job| job.name.as_str()).collect(),
                |metric| check_in_group("jobs.", metric, JOB_METRICS),
            ),
            ["queues", _, _, ..] if let Some(batch) = &self.batch => check_item(
                phrase!("queue", "队列"),
                path,
                batch.queues.iter().map(|queue| queue.name.as_str()).collect(),
                |metric| check_in_group("queues.", metric, QUEUE_METRICS),
            ),
            ["workers", _, _, ..] => check_item(
                phrase!("node", "节点"),
                path,
                self.node_names().iter().map(String::as_str).collect(),
                |metric| {
                    let kind = phrase!("metric of a node", "节点的指标");
                    check_one_of(kind, metric, WORKER_METRICS.to_vec())
                },
            ),
            ["services", _, _, ..] => check_item(
                SERVICE_NOUN,
                path,
                self.services.iter().map(|service| service.name.as_str()).collect(),
                |metric| {
                    let kind = phrase!("metric of a service", "服务的指标");
                    check_one_of(kind, metric, SERVICE_METRICS.to_vec())
                },
            ),
            _ => {
                let examples = [
                    "all.turnaround.mean",
                    "classes.NAME.wait.p90",
                    "workers.NAME.utilisation",
                    "services.NAME.ready",
                ];
                self.check_metric("", name, &[RUN_METRICS, WORLD_METRICS, &examples].concat())
            }
        }
    }

    /// Checks `word` like [`check_in_group`]. Unless it is a typing error, the error suggests
    /// similar metrics from all groups.
    fn check_metric(&self, group: &str, word: &str, candidates: &[&str]) -> Result<(), Message> {
        let Err(message) = check_in_group(group, word, candidates) else { return Ok(()) };
        let names = display_names(group, candidates);
        let spellings: Vec<_> =
            names.iter().map(String::as_str).chain(candidates.to_vec()).collect();
        if nearest_word(word, &spellings).is_some() {
            return Err(message);
        }
        Err(self.suggest_metrics(&[group, word].concat()).unwrap_or(message))
    }

    /// Returns an error that names the metrics whose words resemble those of the unknown `name`.
    fn suggest_metrics(&self, name: &str) -> Option<Message> {
        // A name with a space is a condition, whose own parser reports the error.
        if name.contains(' ') || name.len() > SUGGESTED_LENGTH_MAX {
            return None;
        }
        let similar = similar_metrics(name, &self.common_metrics(name));
        if similar.is_empty() {
            return None;
        }
        Some(message!(
            "there is no metric {name:?}: try {}, or see `switchyard list metric`",
            "没有指标“{name}”：可以试试 {}，或查看 `switchyard list metric`",
            similar.join(", ")
        ))
    }

    /// Returns the keys of the metrics that may be suggested for `name`, with the most common ones
    /// first. A distribution has the statistic that `name` mentions, or else its p99.
    fn common_metrics(&self, name: &str) -> Vec<String> {
        let mentioned = STATISTICS.iter().rfind(|statistic| name.contains(**statistic));
        let statistic = mentioned.unwrap_or(&"p99");
        let mut keys = vec![format!("requests.latency.{statistic}")];
        let [(_, client_metrics), others @ ..] = &RESILIENCE_METRICS;
        keys.extend(client_metrics.iter().map(|metric| format!("clients.{metric}")));
        keys.extend(DISTRIBUTIONS.iter().map(|metric| format!("all.{metric}.{statistic}")));
        keys.extend(RUN_METRICS.iter().chain(WORLD_METRICS).map(|key| (*key).to_owned()));

        for source in self.workload.iter().take(LISTED_NAMES_MAX) {
            let class = &source.class;
            keys.extend(LAYER_METRICS.iter().map(|metric| format!("layers.{class}.{metric}")));
            for (group, metrics) in LAYER_METRIC_GROUPS {
                let metric = if metrics == STATISTICS { statistic } else { metrics[0] };
                keys.push(format!("layers.{class}.{group}.{metric}"));
            }
        }

        for (group, metrics) in others.iter().chain(&ELASTIC_METRICS).chain(&BATCH_METRICS) {
            keys.extend(metrics.iter().map(|metric| format!("{group}.{metric}")));
        }
        keys
    }

    /// Returns the names of the initial workers, in ID order.
    pub fn node_names(&self) -> Vec<String> {
        let mut names = Vec::new();
        for spec in &self.nodes {
            spec.append_names(&mut names);
        }
        names
    }
}

impl NodeSpec {
    /// Appends the names of these nodes to `names`, which lists all earlier nodes. A named group of
    /// several nodes gets suffixes from 1. An unnamed node is called `w` followed by its number in
    /// the run.
    pub fn append_names(&self, names: &mut Vec<String>) {
        for copy in 1..=self.count {
            let name = match (&self.name, self.count) {
                (None, _) => format!("w{}", names.len() + 1),
                (Some(name), 1) => name.clone(),
                (Some(name), _) => format!("{name}{copy}"),
            };
            names.push(name);
        }
    }
}

/// Checks a `path` of the form `NAME.METRIC`, where `NAME` is one of `names`. Both parts may contain
/// dots, so every name is tried. An error is about the longest name that matches.
fn check_item(
    kind: Phrase,
    path: &str,
    names: Vec<&str>,
    check_suffix: fn(&str) -> Result<(), Message>,
) -> Result<(), Message> {
    let mut error = None;
    let mut longest = 0;
    for name in &names {
        let Some(rest) = path.strip_prefix(name) else { continue };
        let Some(metric) = rest.strip_prefix('.').or(rest.is_empty().then_some("")) else {
            continue;
        };
        let Err(message) = check_suffix(metric) else { return Ok(()) };
        if name.len() >= longest {
            longest = name.len();
            error = Some(message);
        }
    }
    if let Some(message) = error {
        return Err(message);
    }

    // The unknown name is what precedes a valid metric, which has one or two segments.
    let mut dots = path.rmatch_indices('.').map(|(index, _)| index).take(2);
    let end = dots.find(|dot| check_suffix(&path[dot + 1..]).is_ok()).or(path.find('.'));
    Err(describe_unknown(kind, &path[..end.unwrap_or(path.len())], names.clone(), &names))
}

fn check_summary(rest: &[&str]) -> Result<(), Message> {
    match rest {
        [] | [""] => Err(message!(
            "expected a metric after the dot, such as turnaround.mean",
            "点号后应为指标，如 turnaround.mean"
        )),
        [metric] if TASK_METRICS.contains(metric) => Ok(()),
        [stat, statistic] if DISTRIBUTIONS.contains(stat) => {
            check_one_of(STATISTIC_NOUN, statistic, STATISTICS.to_vec())
        }
        [metric, ..] => check_one_of(
            phrase!("metric of tasks", "任务的指标"),
            metric,
            [DISTRIBUTIONS, TASK_METRICS].concat(),
        )
        .and_then(|()| {
            Err(message!(
                "{metric} has several statistics: write {metric}.mean, or another of {}",
                "{metric} 有多项指标：请写 {metric}.mean，或其他各项：{}",
                STATISTICS.join(", ")
            ))
        }),
    }
}

/// Checks the `path` that follows `layers.NAME.`.
fn check_layer_metric(path: &str) -> Result<(), Message> {
    let reasons = Failure::ALL.map(|(_, key)| key);
    let groups = [&LAYER_METRIC_GROUPS[..], &[("failures", &reasons[..])]].concat();
    let full_name = |group: &str, metric: &str| format!("{group}.{metric}");
    // An error lists the metrics of the group that was named, or else one metric of each group.
    let names: Vec<_> = match groups
        .iter()
        .find(|(group, _)| path.split('.').next() == Some(*group))
    {
        Some((group, metrics)) => metrics.iter().map(|metric| full_name(group, metric)).collect(),
        None => (LAYER_METRICS.iter().map(|metric| (*metric).to_owned()))
            .chain(groups.iter().map(|(group, metrics)| full_name(group, metrics[0])))
            .collect(),
    };
    check_one_of(METRIC_NOUN, path, names.iter().map(String::as_str).collect())
}

fn check_one_of(kind: Phrase, word: &str, candidates: Vec<&str>) -> Result<(), Message> {
    if candidates.contains(&word) {
        return Ok(());
    }
    Err(describe_unknown(kind, word, candidates.clone(), &candidates))
}

/// Checks that `word` is one of the metrics with the prefix `group`. The error lists them by
/// `metric_display_name`.
fn check_in_group(group: &str, word: &str, candidates: &[&str]) -> Result<(), Message> {
    if candidates.contains(&word) {
        return Ok(());
    }
    let names = display_names(group, candidates);
    let names: Vec<_> = names.iter().map(String::as_str).collect();
    Err(describe_unknown(METRIC_NOUN, word, names.clone(), &[&names, candidates].concat()))
}

/// Returns the display names of the metrics `keys` of `group`, without that prefix.
fn display_names(group: &str, keys: &[&str]) -> Vec<String> {
    let names = keys.iter().map(|key| metric_display_name(&[group, key].concat()));
    names.map(|name| name.strip_prefix(group).unwrap_or(&name).to_owned()).collect()
}

fn describe_unknown(
    kind: Phrase,
    word: &str,
    mut listed: Vec<&str>,
    candidates: &[&str],
) -> Message {
    listed.dedup();
    let omitted = match listed.len().saturating_sub(LISTED_NAMES_MAX) {
        0 => Phrase::EMPTY.into(),
        _ if kind == METRIC_NOUN => message!(
            ", and more that `switchyard list metric` shows",
            " 等，完整列表见 `switchyard list metric`"
        ),
        count => message!(", and {count} more", " 等，另有 {count} 个"),
    };
    listed.truncate(LISTED_NAMES_MAX);
    message!(
        "there is no {kind} {word:?}: expected one of {}{omitted}{}",
        "没有{kind}“{word}”：可用的有 {}{omitted}{}",
        listed.join(", "),
        spelling_hint(word, candidates)
    )
}
