//! Expectations: the `expect` section of a scenario, checked against a run.
//!
//! An expectation names a metric by its path into the [`crate::view`], or states a condition
//! ([`switchyard_trace::predicate`]), which is 1 when true and 0 when false, and gives bounds for
//! the value. `core/simulator/scenario/src/metric.rs` validates the names, and [`METRICS`] has
//! their labels and units.

mod metrics;

pub use metrics::{METRICS, Metric, Unit};

use crate::view::{BatchStatus, FailureCount, TierMetrics, View};
use serde::Serialize;
use serde_json::Value;
use std::fmt;
use switchyard_base::failure::Failure;
use switchyard_scenario::{Bounds, Scenario};
use switchyard_trace::predicate::{ExpectationTarget, Facts, Predicate, canonical_metric_key};

/// An expectation together with the value that the run produced for it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "Claim"))]
pub struct ExpectationResult {
    /// The name of the metric, or the text of the condition.
    pub name: String,
    /// The bounds within which the value must lie.
    pub bounds: Bounds,
    /// The measured value, or `None` if the run has no value for this name.
    pub value: Option<f64>,
}

impl ExpectationResult {
    /// Returns whether the value lies within its bounds. A missing or infinite value never does.
    pub fn is_met(&self) -> bool {
        let Bounds { min, max } = self.bounds;
        self.value.is_some_and(|value| {
            value.is_finite()
                && min.is_none_or(|min| min <= value)
                && max.is_none_or(|max| value <= max)
        })
    }
}

/// The parts of an [`ExpectationResult`] in words.
pub struct ExpectationWording {
    /// The metric or the condition, such as `p99 waiting time (web)`.
    pub label: String,
    /// The measured value with its unit.
    pub value: String,
    /// The bounds, such as `at most 2 s`.
    pub bounds: String,
}

impl ExpectationResult {
    /// Returns the label, the value and the bounds in English.
    #[doc(hidden)]
    pub fn wording(&self) -> ExpectationWording {
        let Bounds { min, max } = self.bounds;
        let is_condition = Predicate::parse(&self.name).is_ok();
        let metric = if is_condition {
            None
        } else {
            metrics::label_and_unit(&canonical_metric_key(&self.name))
        };
        let (label, unit) = metric.unwrap_or_else(|| (self.name.clone(), Unit::Number));

        let format = |value: f64, decimals| {
            if is_condition && (value == 0.0 || value == 1.0) {
                (value == 1.0).to_string()
            } else if value.is_infinite() && self.name.starts_with("requests.") {
                "infinite, as requests failed".to_owned()
            } else if value.is_infinite() {
                "infinite, as work is stuck".to_owned()
            } else {
                unit.format(value, decimals)
            }
        };

        // Rounding must not make a miss look like a hit, so a narrow miss gets more decimals.
        let format_value = |value: f64| {
            let is_distinct = |decimals: &usize| {
                let mut bounds = min.into_iter().chain(max);
                bounds.all(|bound| unit.round(bound, *decimals) != unit.round(value, *decimals))
            };
            format(value, if self.is_met() { 3 } else { (2..6).find(is_distinct).unwrap_or(6) })
        };
        let value = self.value.map_or_else(|| "no value".to_owned(), format_value);

        let bounds = match (min.map(|min| format(min, 6)), max.map(|max| format(max, 6))) {
            (Some(min), Some(max)) if min == max => min,
            (Some(min), Some(max)) => format!("{min} to {max}"),
            (Some(min), None) => format!("at least {min}"),
            (None, Some(max)) => format!("at most {max}"),
            (None, None) => "anything".to_owned(),
        };
        ExpectationWording { label, value, bounds }
    }
}

/// Formats the result as in `leaders elected: 3, expected 3`.
impl fmt::Display for ExpectationResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ExpectationWording { label, value, bounds } = self.wording();
        write!(f, "{label}: {value}, expected {bounds}")
    }
}

/// Checks every expectation of `scenario` against `view` (the source of metrics) and `facts` (the
/// state that conditions query), which usually describe the end of the run.
pub fn check_expectations(
    scenario: &Scenario,
    view: &View,
    facts: &dyn Facts,
) -> Vec<ExpectationResult> {
    let check_expectation = |(name, bounds): (&String, &Bounds)| ExpectationResult {
        name: name.clone(),
        bounds: *bounds,
        value: measured_value(view, facts, name),
    };
    scenario.expect.iter().map(check_expectation).collect()
}

/// Returns the value by which a goal on a metric or condition is judged, or `None` if the run has
/// none. Unlike the view of a run that goes on, it always covers the open work.
pub fn measured_value(view: &View, facts: &dyn Facts, name: &str) -> Option<f64> {
    let key = canonical_metric_key(name);
    let value = expectation_value(view, facts, name)?;
    if lacks_evidence(view, &key) {
        None
    } else if depends_on_open_work(&key) && metric_value(view, &key).is_some() {
        facts.metric(&key)
    } else {
        Some(value)
    }
}

/// Returns the value by which a goal on the metric whose released (serialised) name is `key` is
/// judged, given a `view` that covers the open work.
pub(crate) fn sampled_metric(view: &View, key: &str) -> Option<f64> {
    if lacks_evidence(view, key) { None } else { metric_value(view, key) }
}

/// Returns whether a view's value of the metric `key` may lack open work, or its endless wait.
pub(crate) fn depends_on_open_work(key: &str) -> bool {
    matches!(key, "makespan" | "fairness" | "batch.turnaround")
        || ["all.", "classes.", "clients.latency.", "jobs."]
            .iter()
            .any(|prefix| key.starts_with(prefix))
}

/// Returns whether the value of `key` looks good only because the work was never done.
fn lacks_evidence(view: &View, key: &str) -> bool {
    // A system that has received requests and never answered one has not shown that it is up.
    // `clients.calm` is the time since the last outage.
    if matches!(key, "clients.outage" | "clients.calm") {
        return view.metrics.clients().is_some_and(|clients| {
            clients.requests > 0 && clients.answered == 0 && clients.outage == 0.0
        });
    }

    // A job that failed early has not kept a bound on the time to its end.
    let name = key.strip_prefix("jobs.").and_then(|path| path.strip_suffix(".turnaround"));
    let mut jobs = view.metrics.batch.iter().flat_map(|batch| &batch.jobs);
    jobs.any(|job| name == Some(&job.name) && job.status == BatchStatus::Failed)
}

/// Returns the value of the metric or condition that an expectation names.
pub fn expectation_value(view: &View, facts: &dyn Facts, name: &str) -> Option<f64> {
    metric_value(view, name).or_else(|| match ExpectationTarget::parse(name) {
        Ok(target) => target.value(facts),
        // The name of a class may contain characters that end a word in a condition.
        Err(_) => facts.metric(&canonical_metric_key(name)),
    })
}

/// Returns the unit of a metric, or `None` for anything else that an expectation may name.
pub fn metric_unit(name: &str) -> Option<Unit> {
    metrics::label_and_unit(&canonical_metric_key(name)).map(|(_, unit)| unit)
}

/// Returns the value of a metric such as `all.turnaround.mean`, `tasks.completed`,
/// `classes.web.wait.p90`, `workers.w1.utilisation` or `services.web.ready`, or `None` if there is
/// no such metric or it has no samples.
pub fn metric_value(view: &View, name: &str) -> Option<f64> {
    let key = canonical_metric_key(name);
    let name = key.as_str();
    let (first, rest) = name.split_once('.').unwrap_or((name, ""));

    match first {
        // A tally is a set of counters, here those of tasks.
        "tally" => number_at_path(&view.tally, rest),
        "control" => number_at_path(&view.control_tally, rest),
        "containers" => number_at_path(&view.container_tally, rest),
        "services" => metric_by_name(
            rest,
            view.services.iter().map(|service| (service.name.as_str(), service)),
        ),
        // The metrics of one task class.
        "classes" => metric_by_name(
            rest,
            view.classes.iter().map(|class| (class.name.as_str(), &class.metrics)),
        ),
        "workers" => {
            metric_by_name(rest, view.workers.iter().map(|worker| (worker.name.as_str(), worker)))
        }
        "clients" | "detector" | "healing" | "availability" => {
            number_at_path(&view.metrics.resilience, name)
        }
        // `elastic` holds the metrics of autoscaling and of sharded data.
        "bill" | "pools" | "data" => number_at_path(&view.metrics.elastic, name),
        "batch" => number_at_path(&view.metrics.batch, rest),
        "jobs" => metric_by_name(
            rest,
            view.metrics.batch.as_ref()?.jobs.iter().map(|job| (job.name.as_str(), job)),
        ),
        "queues" => metric_by_name(
            rest,
            view.metrics.batch.as_ref()?.queues.iter().map(|queue| (queue.name.as_str(), queue)),
        ),
        "autoscalers" => metric_by_name(
            rest,
            view.metrics
                .elastic
                .as_ref()?
                .autoscalers
                .iter()
                .map(|autoscaler| (autoscaler.name.as_str(), autoscaler)),
        ),
        "alarms" => metric_by_name(
            rest,
            view.metrics
                .resilience
                .as_ref()?
                .alarms
                .iter()
                .map(|alarm| (alarm.name.as_str(), alarm)),
        ),
        "layers" => {
            // A layer is a tier of a call chain, named by its task class. Each of its workload
            // sources has its own metrics.
            let (name, metric) = rest.rsplit_once('.')?;
            let sources = view
                .metrics
                .clients()?
                .layers
                .iter()
                .filter(|layer| view.classes[layer.class.index()].name == name);
            number_at_path(&sources.copied().reduce(TierMetrics::merged)?, metric)
        }
        "failures" => failure_count(&view.metrics.clients()?.failures, rest),
        _ => number_at_path(&view.metrics, name),
    }
}

/// Returns a metric of the item whose name is a prefix of `path`. Names may contain dots.
fn metric_by_name<'a, T: Serialize + 'a>(
    path: &str,
    mut items: impl Iterator<Item = (&'a str, &'a T)>,
) -> Option<f64> {
    items.find_map(|(name, item)| number_at_path(item, path.strip_prefix(name)?.strip_prefix('.')?))
}

/// Returns the number of requests that failed for the reason named `key`, if that exists.
pub(crate) fn failure_count(failures: &[FailureCount], key: &str) -> Option<f64> {
    let (reason, _) = Failure::ALL.into_iter().find(|(_, label)| *label == key)?;
    Some(
        failures
            .iter()
            .find(|count| count.reason == reason)
            .map_or(0.0, |count| count.requests as f64),
    )
}

/// Returns the number at the dotted `path` in the JSON form of `data`.
pub(crate) fn number_at_path(data: &impl Serialize, path: &str) -> Option<f64> {
    let mut current = &serde_json::to_value(data).ok()?;
    for segment in path.split('.') {
        current = current.get(segment)?;
    }
    match current {
        Value::Number(number) => number.as_f64(),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_expectation_is_printed_with_its_label_and_unit() {
        for (name, value, bound, expected) in [
            ("control.offices", 3.0, 3.0, "leaders elected: 3, expected 3"),
            ("control.leaders_elected", 0.0, 10.0, "leaders elected: 0, expected 10"),
            ("classes.web.wait.p99", 0.25, 2.0, "p99 waiting time (web): 250 ms, expected 2 s"),
            ("workers.w1.utilisation", 0.5, 0.5, "utilisation (w1): 50 %, expected 50 %"),
            ("failures.timeout", 2.0, 2.0, "requests failed (timeout): 2, expected 2"),
            ("layers.db.failures.shed", 2.0, 2.0, "requests failed (db, shed): 2, expected 2"),
            ("layers.db.backlog.mean", 2.0, 2.0, "mean backlog (db): 2, expected 2"),
            ("makespan", 1.2501, 1.25, "makespan: 1.2501 s, expected 1.25 s"),
            ("makespan", 2063.597567, 60.0, "makespan: 2063.6 s, expected 60 s"),
            ("makespan", 2063.00412, 60.0, "makespan: 2063.004 s, expected 60 s"),
            ("clients.success", 0.45169799, 0.99, "success rate: 45.17 %, expected 99 %"),
            ("clients.success", 0.98999, 0.99, "success rate: 98.999 %, expected 99 %"),
            ("two leaders", 0.0, 1.0, "two leaders: false, expected true"),
            ("all.wait.max above 1", 1.0, 1.0, "all.wait.max above 1: true, expected true"),
            ("queue of w1", 1.0, 0.0, "queue of w1: 1, expected 0"),
        ] {
            let result = ExpectationResult {
                name: name.to_owned(),
                bounds: Bounds::exactly(bound),
                value: Some(value),
            };
            assert_eq!(result.to_string(), expected);
        }
    }
}
