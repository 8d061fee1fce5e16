//! The metrics by which parameter sweeps and races are compared. A race runs one workload under
//! several settings, called lanes. The command line, the web page and the tests share this table.

use super::estimate::Estimate;
use super::work::WorkCounts;
use serde::Serialize;
use switchyard_trace::predicate::{Facts, canonical_metric_key};
use switchyard_world::view::{Metrics, TaskCounts};

/// A metric of a whole run.
pub struct RaceMetric {
    /// The metric's stable key in files, JSON and CSV.
    pub key: &'static str,
    /// The metric's label in the table of a race, at most 17 characters.
    pub name: &'static str,
    /// The unit of measurement.
    pub unit: Unit,
    /// The direction in which values are better.
    pub better: BetterDirection,
    source: Source,
}

/// The source of a metric's value.
enum Source {
    /// A function of the run's metrics and task counts.
    View(fn(&Metrics, &TaskCounts) -> Option<f64>),
    /// A lookup by key through `Facts`, the query interface of a run, for values that [`Metrics`]
    /// does not hold. The key is an alias of a metric in a scenario's `expect` section.
    Facts,
}

/// The unit of a metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Unit {
    /// A count.
    Count,
    /// Seconds.
    Seconds,
    /// A number without a unit.
    Ratio,
    /// A fraction from 0 to 1.
    Share,
    /// An amount in the scenario's currency.
    Money,
}

/// The direction in which a metric's values are better.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum BetterDirection {
    /// Larger values are better.
    More,
    /// Smaller values are better.
    Less,
    /// Neither direction is better in itself.
    Neither,
}

/// The key of the nines of availability, which the best runs lack: those without an outage.
pub(super) const NINES_KEY: &str = "availability_nines";

/// Obscure keys that stored plans and databases have, each with a clearer alias that a sweep's plan also
/// accepts.
const ALIASES: [(&str, &str); 4] = [
    ("missed", "missed_deadlines"),
    ("probe_broken", "probe_safety_violations"),
    ("batch_starved", "batch_longest_starvation"),
    ("disks_broken", "disks_safety_violations"),
];

impl RaceMetric {
    /// Returns the key to display, which is the clearer alias if the metric has one.
    pub fn display_key(&self) -> &'static str {
        ALIASES.iter().find(|(key, _)| *key == self.key).map_or(self.key, |(_, alias)| alias)
    }

    /// Returns whether only some scenarios have this metric: those with a probe (a client that
    /// measures the control plane), clients, a failure detector, redundancy, autoscalers or sharded
    /// data (both `elastic`), batch jobs, disks or a replicated control plane.
    pub fn is_optional(&self) -> bool {
        [
            "probe_",
            "failover",
            "stale_reads",
            "clients_",
            "detector_",
            "availability_",
            "elastic_",
            "batch_",
            "disks_",
        ]
        .iter()
        .any(|prefix| self.key.starts_with(prefix))
    }

    /// Returns whether a run can improve this metric by leaving work undone. Times cover
    /// unfinished work only so far, undone work costs and wastes nothing, a hanging request has not failed,
    /// and a task counts as completed even if its client has given up.
    pub fn favours_undone_work(&self) -> bool {
        let task_metrics =
            ["makespan", "turnaround_", "wait_", "response_", "slowdown_", "fairness", "cost"];
        let clients = ["clients_outage", "clients_failed", "clients_wasted", "clients_p99"];
        let others = [
            "completed",
            "rejected",
            "elastic_moved",
            "batch_turnaround",
            "batch_wasted",
            "batch_locality",
            "probe_latency",
            "probe_round_trips",
        ];
        task_metrics
            .iter()
            .chain(&clients)
            .chain(&others)
            .any(|prefix| self.key.starts_with(prefix))
    }

    /// Returns whether a lane with `shortfall` (work left undone), as computed by
    /// [`super::shortfalls`], is disqualified from winning this metric. A violation of safety or
    /// liveness disqualifies it from every metric.
    pub fn disqualifies(&self, shortfall: Option<WorkCounts>) -> bool {
        shortfall.is_some_and(|work| work.has_violation() || self.favours_undone_work())
    }

    /// Returns whether each lane is best in this metric; none is if all are equally good. If two
    /// confidence intervals overlap, neither mean beats the other. A lane that is disqualified by
    /// its shortfall is never best and beats no other.
    pub fn mark_best_lanes(
        &self,
        estimates: &[Option<Estimate>],
        shortfalls: &[Option<WorkCounts>],
    ) -> Vec<bool> {
        if self.key == NINES_KEY && estimates.contains(&None) {
            return vec![false; estimates.len()];
        }
        best_among(
            self.better,
            estimates,
            estimates.iter().flatten().any(|estimate| estimate.interval.is_some()),
            shortfalls.iter().map(|shortfall| !self.disqualifies(*shortfall)),
        )
    }

    /// Returns the metric's value in a run with `metrics` and `tally`, or `None` if it has none, as
    /// when no task was completed. Write latencies, failovers and stale reads are not available
    /// this way, and need [`RaceMetric::measure`].
    pub fn value(&self, metrics: &Metrics, tally: &TaskCounts) -> Option<f64> {
        match self.source {
            Source::View(read) => read(metrics, tally),
            Source::Facts => None,
        }
    }

    /// Returns the metric's value in `world`, which has `metrics` and `tally`, or `None` if the run
    /// has no value.
    pub fn measure(&self, world: &dyn Facts, metrics: &Metrics, tally: &TaskCounts) -> Option<f64> {
        match self.source {
            Source::View(read) => read(metrics, tally),
            // A run without reads gives no evidence about stale reads.
            Source::Facts if self.key == "stale_reads" && world.metric("control.reads")? == 0.0 => {
                None
            }
            Source::Facts => world.metric(&canonical_metric_key(self.key)),
        }
    }
}

impl BetterDirection {
    /// Returns whether `a` is better than `b` by more than a rounding error.
    pub fn is_better(self, a: f64, b: f64) -> bool {
        let difference = Estimate::difference(a, b);
        match self {
            Self::More => difference > 0.0,
            Self::Less => difference < 0.0,
            Self::Neither => false,
        }
    }
}

/// Returns whether each of `values` is best; none is if all are equally good.
pub fn mark_best(better: BetterDirection, values: &[Option<f64>]) -> Vec<bool> {
    let is_beaten =
        |value: f64| values.iter().flatten().any(|other| better.is_better(*other, value));
    let all_equal = !values.iter().flatten().any(|value| is_beaten(*value));
    values.iter().map(|value| !all_equal && value.is_some_and(|value| !is_beaten(value))).collect()
}

/// Marks the best of the lanes for which `may_win` yields `true`.
pub(super) fn best_among(
    better: BetterDirection,
    estimates: &[Option<Estimate>],
    has_several_seeds: bool,
    may_win: impl Iterator<Item = bool>,
) -> Vec<bool> {
    let mut estimates = estimates.to_vec();
    for estimate in estimates.iter_mut().flatten() {
        // A value that only one of several seeds has is of unknown variance, so it ties with all.
        if has_several_seeds && estimate.mean.is_finite() {
            estimate.interval.get_or_insert([f64::NEG_INFINITY, f64::INFINITY]);
        }
    }

    let lanes = estimates.iter().zip(may_win);
    let eligible: Vec<_> =
        lanes.map(|(estimate, may_win)| if may_win { *estimate } else { None }).collect();
    mark_best_estimates(better, &estimates, &eligible)
}

/// Returns whether each estimate is best, treating overlapping confidence intervals as a tie.
/// `eligible` is `all` with `None` for the lanes that may not win.
fn mark_best_estimates(
    better: BetterDirection,
    all: &[Option<Estimate>],
    eligible: &[Option<Estimate>],
) -> Vec<bool> {
    let beats = |a: &Estimate, b: &Estimate| {
        let are_disjoint = match (a.interval, b.interval) {
            (Some([low, high]), Some([other_low, other_high])) => {
                high < other_low || low > other_high
            }
            _ => true,
        };
        are_disjoint && better.is_better(a.mean, b.mean)
    };
    let is_beaten = |estimate: &Estimate, competitors: &[Option<Estimate>]| {
        competitors.iter().flatten().any(|other| beats(other, estimate))
    };
    let all_equal = !all.iter().flatten().any(|estimate| is_beaten(estimate, all));
    eligible
        .iter()
        .map(|estimate| {
            !all_equal && estimate.as_ref().is_some_and(|estimate| !is_beaten(estimate, eligible))
        })
        .collect()
}

/// Returns `value` if any task was completed.
fn if_completed(metrics: &Metrics, value: f64) -> Option<f64> {
    (metrics.all.tasks > 0).then_some(value)
}

/// Returns a `cost` per command, unless it is zero only because the control plane has acknowledged
/// nothing.
fn if_committed(metrics: &Metrics, cost: f64) -> Option<f64> {
    (cost > 0.0 || metrics.probe?.has_measured_commands()).then_some(cost)
}

/// Returns the number of rejected tasks, excluding those cancelled by speculative execution: one
/// for each copy that is no longer running.
fn rejected_count(metrics: &Metrics, tally: &TaskCounts) -> u64 {
    let Some(batch) = &metrics.batch else { return tally.rejected };
    let running: u32 =
        batch.jobs.iter().flat_map(|job| &job.stages).map(|stage| stage.copies).sum();
    tally.rejected.saturating_sub(batch.copies.saturating_sub(running).into())
}

const fn metric(
    key: &'static str,
    name: &'static str,
    unit: Unit,
    better: BetterDirection,
    read: fn(&Metrics, &TaskCounts) -> Option<f64>,
) -> RaceMetric {
    RaceMetric { key, name, unit, better, source: Source::View(read) }
}

const fn metric_from_facts(
    key: &'static str,
    name: &'static str,
    unit: Unit,
    better: BetterDirection,
) -> RaceMetric {
    RaceMetric { key, name, unit, better, source: Source::Facts }
}

/// All metrics, in the order of the results table.
pub const RACE_METRICS: &[RaceMetric] = &[
    metric("completed", "completed", Unit::Count, BetterDirection::More, |_, tally| {
        Some(tally.completed as f64)
    }),
    metric("makespan", "makespan", Unit::Seconds, BetterDirection::Less, |m, tally| {
        (tally.completed > 0).then_some(m.makespan)
    }),
    metric("turnaround_mean", "turnaround mean", Unit::Seconds, BetterDirection::Less, |m, _| {
        if_completed(m, m.all.turnaround.mean)
    }),
    metric("turnaround_p50", "turnaround p50", Unit::Seconds, BetterDirection::Less, |m, _| {
        if_completed(m, m.all.turnaround.p50)
    }),
    metric("turnaround_p95", "turnaround p95", Unit::Seconds, BetterDirection::Less, |m, _| {
        if_completed(m, m.all.turnaround.p95)
    }),
    metric("turnaround_p99", "turnaround p99", Unit::Seconds, BetterDirection::Less, |m, _| {
        if_completed(m, m.all.turnaround.p99)
    }),
    metric("wait_mean", "wait mean", Unit::Seconds, BetterDirection::Less, |m, _| {
        if_completed(m, m.all.wait.mean)
    }),
    metric("response_mean", "response mean", Unit::Seconds, BetterDirection::Less, |m, _| {
        if_completed(m, m.all.response.mean)
    }),
    metric("response_p99", "response p99", Unit::Seconds, BetterDirection::Less, |m, _| {
        if_completed(m, m.all.response.p99)
    }),
    metric("slowdown_mean", "slowdown mean", Unit::Ratio, BetterDirection::Less, |m, _| {
        if_completed(m, m.all.slowdown.mean)
    }),
    metric("slowdown_p99", "slowdown p99", Unit::Ratio, BetterDirection::Less, |m, _| {
        if_completed(m, m.all.slowdown.p99)
    }),
    metric("fairness", "fairness", Unit::Ratio, BetterDirection::More, |m, _| {
        if_completed(m, m.fairness)
    }),
    metric("utilisation", "utilisation", Unit::Share, BetterDirection::Neither, |m, _| {
        Some(m.utilisation)
    }),
    metric("missed", "missed deadlines", Unit::Count, BetterDirection::Less, |m, _| {
        Some(m.missed as f64)
    }),
    metric("rejected", "rejected", Unit::Count, BetterDirection::Less, |m, tally| {
        Some(rejected_count(m, tally) as f64)
    }),
    metric("cost", "cost", Unit::Money, BetterDirection::Less, |m, _| m.cost),
    metric("cost_used", "cost of busy CPUs", Unit::Money, BetterDirection::Neither, |m, _| {
        m.cost_used
    }),
    metric(
        "probe_longest_outage",
        "longest outage",
        Unit::Seconds,
        BetterDirection::Less,
        |m, _| Some(m.probe?.longest_outage),
    ),
    metric("probe_total_outage", "total outage", Unit::Seconds, BetterDirection::Less, |m, _| {
        Some(m.probe?.total_outage)
    }),
    metric("probe_messages", "messages/command", Unit::Ratio, BetterDirection::Less, |m, _| {
        if_committed(m, m.probe?.messages)
    }),
    metric("probe_disk_writes", "writes/command", Unit::Ratio, BetterDirection::Less, |m, _| {
        if_committed(m, m.probe?.disk_writes)
    }),
    metric("probe_round_trips", "round trips", Unit::Ratio, BetterDirection::Less, |m, _| {
        if_committed(m, m.probe?.round_trips)
    }),
    metric("probe_lost", "acked writes lost", Unit::Count, BetterDirection::Less, |m, _| {
        Some(m.probe?.lost as f64)
    }),
    metric("probe_broken", "safety violations", Unit::Count, BetterDirection::Less, |m, _| {
        Some(m.probe?.broken.into())
    }),
    metric("clients_recovered", "recovered", Unit::Share, BetterDirection::More, |m, _| {
        Some(m.clients()?.has_recovered().into())
    }),
    metric("clients_outage", "outage", Unit::Seconds, BetterDirection::Less, |m, _| {
        Some(m.clients()?.outage)
    }),
    metric("clients_goodput", "goodput", Unit::Ratio, BetterDirection::More, |m, _| {
        Some(m.clients()?.goodput)
    }),
    metric("clients_failed", "requests failed", Unit::Count, BetterDirection::Less, |m, _| {
        Some(m.clients()?.failed as f64)
    }),
    metric(
        "clients_amplification",
        "attempts/request",
        Unit::Ratio,
        BetterDirection::Neither,
        |m, _| Some(m.clients()?.amplification),
    ),
    metric("clients_wasted", "work wasted", Unit::Share, BetterDirection::Less, |m, _| {
        Some(m.clients()?.wasted)
    }),
    metric("clients_p99", "latency p99", Unit::Seconds, BetterDirection::Less, |m, _| {
        Some(m.clients()?.measured_latency()?.p99)
    }),
    metric("detector_time", "time to detect", Unit::Seconds, BetterDirection::Less, |m, _| {
        m.detector()?.measured_time_to_detect()
    }),
    metric("detector_false_alarms", "false alarms", Unit::Count, BetterDirection::Less, |m, _| {
        Some(m.detector()?.false_alarms as f64)
    }),
    metric("detector_messages", "messages/node/s", Unit::Ratio, BetterDirection::Less, |m, _| {
        Some(m.detector()?.messages)
    }),
    metric(
        "availability_downtime",
        "minutes down/year",
        Unit::Count,
        BetterDirection::Less,
        |m, _| Some(m.availability()?.downtime),
    ),
    metric("availability_nines", "nines", Unit::Ratio, BetterDirection::More, |m, _| {
        m.availability()?.nines
    }),
    metric(
        "availability_mttr",
        "time to recover",
        Unit::Seconds,
        BetterDirection::Neither,
        |m, _| Some(m.availability()?.mttr).filter(|mttr| *mttr > 0.0),
    ),
    metric("availability_rpo", "data lost", Unit::Seconds, BetterDirection::Less, |m, _| {
        Some(m.availability()?.rpo)
    }),
    metric("availability_price", "price/hour", Unit::Money, BetterDirection::Less, |m, _| {
        m.availability()?.price
    }),
    metric("elastic_reversals", "scaling reversals", Unit::Count, BetterDirection::Less, |m, _| {
        m.elastic
            .as_ref()?
            .autoscalers
            .iter()
            .map(|autoscaler| f64::from(autoscaler.reversals))
            .reduce(|a, b| a + b)
    }),
    metric("elastic_moved", "data moved", Unit::Share, BetterDirection::Less, |m, _| {
        Some(m.elastic.as_ref()?.data?.moved_share)
    }),
    metric("elastic_imbalance", "shard imbalance", Unit::Ratio, BetterDirection::Less, |m, _| {
        Some(m.elastic.as_ref()?.data?.imbalance)
    }),
    metric("batch_done", "jobs done", Unit::Count, BetterDirection::More, |m, _| {
        Some(m.batch.as_ref()?.done.into())
    }),
    metric("batch_turnaround", "job turnaround", Unit::Seconds, BetterDirection::Less, |m, _| {
        m.batch.as_ref()?.turnaround
    }),
    metric("batch_starved", "max starvation", Unit::Seconds, BetterDirection::Less, |m, _| {
        m.batch.as_ref()?.queues.iter().map(|queue| queue.starved).reduce(f64::max)
    }),
    metric("batch_preempted", "tasks preempted", Unit::Count, BetterDirection::Neither, |m, _| {
        m.batch
            .as_ref()
            .filter(|batch| !batch.queues.is_empty())
            .map(|batch| batch.preempted as f64)
    }),
    metric("batch_wasted", "CPU time wasted", Unit::Seconds, BetterDirection::Less, |m, _| {
        Some(m.batch.as_ref()?.wasted)
    }),
    metric("batch_locality", "data-local starts", Unit::Share, BetterDirection::More, |m, _| {
        m.batch.as_ref()?.locality
    }),
    metric("disks_broken", "safety violations", Unit::Count, BetterDirection::Less, |m, _| {
        Some(m.disks?.violations as f64)
    }),
    metric("disks_down", "nodes down", Unit::Count, BetterDirection::Less, |m, _| {
        Some(m.disks?.down as f64)
    }),
    metric("disks_truncated", "entries truncated", Unit::Count, BetterDirection::Less, |m, _| {
        Some(m.disks?.truncated as f64)
    }),
    metric("disks_wrong_results", "wrong results", Unit::Count, BetterDirection::Less, |m, _| {
        Some(m.disks?.wrong_results as f64)
    }),
    metric_from_facts(
        "probe_latency_p50",
        "write latency p50",
        Unit::Seconds,
        BetterDirection::Less,
    ),
    metric_from_facts(
        "probe_latency_p99",
        "write latency p99",
        Unit::Seconds,
        BetterDirection::Less,
    ),
    metric_from_facts("failovers", "failovers", Unit::Count, BetterDirection::Neither),
    metric_from_facts("failover_mean", "mean failover", Unit::Seconds, BetterDirection::Less),
    metric_from_facts("failover_max", "longest failover", Unit::Seconds, BetterDirection::Less),
    metric_from_facts("stale_reads", "stale reads", Unit::Count, BetterDirection::Less),
    metric("work_offered", "work offered", Unit::Count, BetterDirection::Neither, |m, t| {
        Some(WorkCounts::so_far(m, t).offered)
    }),
    metric("work_undone", "work undone", Unit::Count, BetterDirection::Less, |m, t| {
        Some(WorkCounts::so_far(m, t).undone)
    }),
    metric("work_in_flight", "work in flight", Unit::Count, BetterDirection::Neither, |m, t| {
        Some(WorkCounts::so_far(m, t).in_flight)
    }),
    metric("work_stuck", "work stuck", Unit::Count, BetterDirection::Neither, |m, t| {
        Some(WorkCounts::so_far(m, t).stuck)
    }),
    metric_from_facts("work_starved", "tasks starved", Unit::Count, BetterDirection::Less),
    metric_from_facts("work_unserved", "work unserved", Unit::Share, BetterDirection::Less),
    metric_from_facts("safety_violated", "safety violated", Unit::Share, BetterDirection::Less),
    metric_from_facts("liveness_violated", "liveness violated", Unit::Share, BetterDirection::Less),
];

/// The index of the first [`WorkCounts`] count in [`RACE_METRICS`]. These counts come last, and
/// reports show them as a shortfall instead of as metrics.
pub(super) const FIRST_WORK_METRIC: usize = RACE_METRICS.len() - 8;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_best_is_marked_unless_all_are_alike() {
        let marks = |better, values: &[Option<f64>]| mark_best(better, values);
        assert_eq!(
            marks(BetterDirection::Less, &[Some(2.0), Some(1.0), Some(1.0)]),
            [false, true, true]
        );
        assert_eq!(
            marks(BetterDirection::More, &[Some(2.0), Some(1.0), None]),
            [true, false, false]
        );
        assert_eq!(marks(BetterDirection::Less, &[Some(1.0), Some(1.0)]), [false, false]);
        assert_eq!(marks(BetterDirection::Less, &[Some(1.0), None]), [false, false]);
        assert_eq!(marks(BetterDirection::Neither, &[Some(2.0), Some(1.0)]), [false, false]);
    }

    #[test]
    fn a_mean_within_the_interval_of_another_is_not_beaten() {
        let mean = |mean: f64, half_width: f64| {
            Some(Estimate { mean, interval: Some([mean - half_width, mean + half_width]) })
        };
        let marks = |estimates: &[Option<Estimate>]| {
            mark_best_estimates(BetterDirection::Less, estimates, estimates)
        };
        assert_eq!(marks(&[mean(1.0, 0.3), mean(1.5, 0.3), mean(4.0, 0.3)]), [true, true, false]);
        assert_eq!(marks(&[mean(1.0, 0.2), mean(1.5, 0.2), None]), [true, false, false]);
        assert_eq!(marks(&[mean(1.0, 0.3), mean(1.5, 0.3)]), [false, false]);
    }

    #[test]
    fn a_single_value_among_several_seeds_beats_nothing_and_is_not_beaten() {
        let marks = |lanes: [&[f64]; 2], has_several_seeds| {
            let estimates = lanes.map(Estimate::from_values);
            best_among(BetterDirection::Less, &estimates, has_several_seeds, [true; 2].into_iter())
        };
        assert_eq!(marks([&[8.0], &[2.0, 2.1]], true), [false, false]);
        assert_eq!(marks([&[8.0], &[2.0]], true), [false, false]);
        assert_eq!(marks([&[8.0], &[2.0]], false), [false, true]);
        assert_eq!(marks([&[f64::INFINITY, 1.0], &[2.0, 2.1]], true), [false, true]);
    }

    #[test]
    fn keys_are_different() {
        let mut keys: Vec<_> = RACE_METRICS.iter().map(|metric| metric.key).collect();
        keys.sort_unstable();
        keys.dedup();
        assert_eq!(keys.len(), RACE_METRICS.len());
    }
}
