//! The names of the metrics that a scenario's expectations may use.
//!
//! They are paths into what a reader sees at the end of a run (`view`); which number stands behind a name
//! is read there. Here are only the names, so that a scenario can be checked without running it.

use super::{NodeSpec, Scenario};
use switchyard_base::failure::Failure;
use switchyard_base::hint::hint;
use switchyard_trace::predicate::plain_name;

/// Figures of the whole run.
pub const FIGURES: &[&str] = &[
    "makespan",
    "throughput",
    "utilisation",
    "mean_in_system",
    "mean_waiting",
    "balance",
    "fairness",
    "missed",
    "cost",
    "cost_used",
    "prediction_error",
    "tally.arrived",
    "tally.completed",
    "tally.rejected",
    "tally.requeued",
    "tally.fenced",
    "tally.moved",
    "tally.preempted",
    "containers.desired",
    "containers.present",
    "containers.ready",
    "containers.completed",
    "containers.failed",
    "containers.pending",
    "containers.restarts",
    "containers.displaced",
    "containers.evicted",
    "containers.blocked",
    "control.term",
    "control.offices",
    "control.refused",
    "control.stale_reads",
    "control.entries",
    "control.broken",
];

/// Figures of completed tasks: after `all.`, or after `classes.NAME.`.
const SUMMARY: &[&str] = &["tasks", "due", "late", "max_lateness", "mean_tardiness", "weighted_turnaround", "fairness"];
/// Figures over many tasks, each followed by one of [`STAT`].
const STATS: &[&str] = &["response", "wait", "turnaround", "slowdown"];
const STAT: &[&str] = &["mean", "p50", "p90", "p95", "p99", "p999", "max"];
/// Figures of the probe: after `probe.`.
const PROBE: &[&str] =
    &["answered", "longest_outage", "total_outage", "messages", "disk_writes", "round_trips", "lost"];
/// Figures of runs with clients, a detector, healing rules or redundancy: each after its prefix and a dot.
pub const RESILIENCE_FIGURES: [(&str, &[&str]); 4] = [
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
            "calm",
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
            "withheld",
        ],
    ),
    ("availability", &["measured", "formula", "nines", "downtime", "outages", "mttr", "failovers", "rpo", "price"]),
];
/// Figures of runs with autoscalers or data: each after its prefix and a dot.
pub const ELASTIC_FIGURES: [(&str, &[&str]); 3] = [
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
/// Figures of runs with batch jobs: each after its prefix and a dot.
pub const BATCH_FIGURES: [(&str, &[&str]); 1] =
    [("batch", &["done", "turnaround", "preempted", "wasted", "copies", "copies_won", "locality"])];
/// Figures of runs with `disks`: each after its prefix and a dot.
pub const DISK_FIGURES: [(&str, &[&str]); 1] =
    [("disks", &["corrupted", "repaired", "truncated", "down", "discarded_results", "wrong_results", "broken"])];
/// Figures of one batch job: after `jobs.NAME.`.
const JOB: &[&str] = &["wait", "turnaround", "held"];
/// Figures of one queue of jobs: after `queues.NAME.`.
const QUEUE: &[&str] = &["guaranteed", "share", "starved"];
/// Figures of one horizontal autoscaler: after `autoscalers.SERVICE.`.
const AUTOSCALER: &[&str] =
    &["replicas", "peak", "mean_replicas", "changes", "reversals", "cpu.target", "cpu.lower", "cpu.upper"];
/// Figures of the clients of one class: after `layers.NAME.`.
const LAYER: &[&str] = &["requests", "attempts", "answered", "failed", "amplification"];
/// Figures of one node: after `workers.NAME.`.
const WORKER: &[&str] = &["utilisation", "finished"];
/// Figures of one service: after `services.NAME.`.
const SERVICE: &[&str] = &[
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

impl Scenario {
    /// Whether a run of this scenario has a figure called `name`.
    #[doc(hidden)]
    pub fn has_metric(&self, name: &str) -> Result<(), String> {
        let parts: Vec<_> = name.split('.').collect();
        match parts[..] {
            ["all", ref rest @ ..] => check_summary(rest),
            ["classes", class, ref rest @ ..] => {
                check_one_of("class", class, self.classes())?;
                check_summary(rest)
            }
            ["probe", figure] if self.compare.is_some() => check_one_of("metric", figure, PROBE.to_vec()),
            ["probe", "latency", which] if self.compare.is_some() => check_one_of("statistic", which, STAT.to_vec()),
            ["clients" | "requests", "latency", which] => check_one_of("statistic", which, STAT.to_vec()),
            ["control", "failover", which] => check_one_of("statistic", which, STAT.to_vec()),
            ["failures", reason] => check_one_of("metric", reason, Failure::ALL.map(|known| known.1).to_vec()),
            ["layers", class, figure] => {
                check_one_of("class", class, self.classes()).and(check_one_of("metric", figure, LAYER.to_vec()))
            }
            ["alarms", alarm, "fired"] => {
                check_one_of("alarm", alarm, self.alarms.iter().map(|alarm| alarm.name.as_str()).collect())
            }
            [prefix, figure]
                if let Some((_, known)) = RESILIENCE_FIGURES
                    .iter()
                    .chain(&ELASTIC_FIGURES)
                    .chain(&BATCH_FIGURES)
                    .chain(&DISK_FIGURES)
                    .find(|it| it.0 == prefix) =>
            {
                check_metric(&format!("{prefix}."), figure, known)
            }
            ["autoscalers", service, ref rest @ ..] => {
                let scalers = self.autoscale.iter().flat_map(|autoscale| &autoscale.services);
                check_one_of("service", service, scalers.map(|scaler| scaler.service.as_str()).collect())?;
                check_one_of("metric", &rest.join("."), AUTOSCALER.to_vec())
            }
            ["jobs", job, figure] if let Some(batch) = &self.batch => {
                check_one_of("job", job, batch.jobs.iter().map(|job| job.name.as_str()).collect())?;
                check_metric("jobs.", figure, JOB)
            }
            ["queues", queue, figure] if let Some(batch) = &self.batch => {
                check_one_of("queue", queue, batch.queues.iter().map(|queue| queue.name.as_str()).collect())?;
                check_metric("queues.", figure, QUEUE)
            }
            ["workers", worker, figure] => {
                let names = self.node_names();
                check_one_of("node", worker, names.iter().map(String::as_str).collect())?;
                check_one_of("metric of a node", figure, WORKER.to_vec())
            }
            ["services", service, figure] => {
                check_one_of("service", service, self.services.iter().map(|service| service.name.as_str()).collect())?;
                check_one_of("metric of a service", figure, SERVICE.to_vec())
            }
            _ => {
                let others =
                    ["all.turnaround.mean", "classes.NAME.wait.p90", "workers.NAME.utilisation", "services.NAME.ready"];
                // `FIGURES` has what a view can tell, and these take the world.
                let from_world = ["tally.interrupted", "control.failovers", "control.failover.max", "control.reads"];
                check_metric("", name, &[FIGURES, &from_world, &others].concat())
            }
        }
    }

    /// The names of the nodes that the run begins with, in the order of their ids.
    pub fn node_names(&self) -> Vec<String> {
        let mut names = Vec::new();
        for spec in &self.nodes {
            spec.name_into(&mut names);
        }
        names
    }
}

impl NodeSpec {
    /// Appends the names of these nodes to those of the nodes that came before them: the given one, with a number
    /// counted from 1 when there are several, or `w` and the node's own number in the run.
    pub fn name_into(&self, names: &mut Vec<String>) {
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

fn check_summary(rest: &[&str]) -> Result<(), String> {
    match rest {
        [figure] if SUMMARY.contains(figure) => Ok(()),
        [stat, which] if STATS.contains(stat) => check_one_of("statistic", which, STAT.to_vec()),
        [figure, ..] => check_one_of("metric of tasks", figure, [STATS, SUMMARY].concat()).and_then(|()| {
            Err(format!("{figure} has several statistics: write {figure}.mean, or another of {}", STAT.join(", ")))
        }),
        [] => Err("expected a metric after the dot, such as turnaround.mean".to_owned()),
    }
}

fn check_one_of(what: &str, word: &str, known: Vec<&str>) -> Result<(), String> {
    if known.contains(&word) {
        return Ok(());
    }
    Err(describe_unknown(what, word, known.clone(), &known))
}

/// Like [`check_one_of`] for the metrics after `group`, which the error lists by their plain names.
fn check_metric(group: &str, word: &str, known: &[&str]) -> Result<(), String> {
    if known.contains(&word) {
        return Ok(());
    }
    let plain: Vec<_> = known.iter().map(|key| plain_name(&[group, key].concat())).collect();
    let plain: Vec<_> = plain.iter().map(|name| name.strip_prefix(group).unwrap_or(name)).collect();
    Err(describe_unknown("metric", word, plain.clone(), &[&plain, known].concat()))
}

fn describe_unknown(what: &str, word: &str, mut listed: Vec<&str>, known: &[&str]) -> String {
    listed.dedup();
    listed.truncate(24);
    format!("there is no {what} {word:?}: expected one of {}{}", listed.join(", "), hint(word, known))
}
