//! Expectations: the `expect` section of a scenario, checked against a run.
//!
//! An expectation names a metric by its path into the [`crate::view`], or states a condition ([`switchyard_trace::predicate`]), which
//! is 1 when true and 0 when false, and gives bounds for the value. `scenario/figure.rs` validates the names, and
//! [`METRICS`] has their labels and units.

mod metrics;

pub use metrics::{METRICS, Metric, Unit};

use crate::view::{LayerFigures, View};
use serde::Serialize;
use serde_json::Value;
use std::fmt;
use switchyard_base::failure::Failure;
use switchyard_scenario::{Bounds, Scenario};
use switchyard_trace::predicate::{ExpectationTarget, Facts, Predicate, released_name};

/// A claim and what became of it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Claim {
    /// The figure's name.
    pub name: String,
    /// What it must lie between.
    pub bounds: Bounds,
    /// What it is; `None` when the run has no such figure.
    pub value: Option<f64>,
}

impl Claim {
    /// Returns whether the value lies within its bounds. A missing or infinite value never does.
    pub fn is_met(&self) -> bool {
        let Bounds { min, max } = self.bounds;
        self.value.is_some_and(|value| {
            value.is_finite() && min.is_none_or(|min| min <= value) && max.is_none_or(|max| value <= max)
        })
    }
}

/// `leaders elected: 3, expected 3`.
impl fmt::Display for Claim {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Bounds { min, max } = self.bounds;
        let is_condition = Predicate::parse(&self.name).is_ok();
        let metric = metrics::describe(&released_name(&self.name)).filter(|_| !is_condition);
        let (label, unit) = metric.unwrap_or_else(|| (self.name.clone(), Unit::Number));
        let format = |value: f64, decimals| {
            if is_condition && (value == 0.0 || value == 1.0) {
                (value == 1.0).to_string()
            } else if value.is_infinite() {
                "infinite, as requests failed".to_owned()
            } else {
                unit.format(value, decimals)
            }
        };
        // Rounding must not make a miss look like a hit.
        let decimals = if self.is_met() { 3 } else { 6 };
        let value = self.value.map_or_else(|| "no value".to_owned(), |value| format(value, decimals));
        write!(f, "{label}: {value}, expected ")?;
        match (min.map(|min| format(min, 6)), max.map(|max| format(max, 6))) {
            (Some(min), Some(max)) if min == max => f.write_str(&min),
            (Some(min), Some(max)) => write!(f, "{min} to {max}"),
            (Some(min), None) => write!(f, "at least {min}"),
            (None, Some(max)) => write!(f, "at most {max}"),
            (None, None) => f.write_str("anything"),
        }
    }
}

/// Checks every expectation of `scenario` at the moment of `view` and `facts`, usually the end of the run.
pub fn claims(scenario: &Scenario, view: &View, facts: &dyn Facts) -> Vec<Claim> {
    let claim = |(name, bounds): (&String, &Bounds)| Claim {
        name: name.clone(),
        bounds: *bounds,
        value: measured(view, facts, name),
    };
    scenario.expect.iter().map(claim).collect()
}

/// As [`value`], but `None` for a statistic without samples.
#[doc(hidden)]
pub fn measured(view: &View, facts: &dyn Facts, name: &str) -> Option<f64> {
    value(view, facts, name).filter(|_| !has_no_samples(view, &released_name(name)))
}

/// Returns the [`figure`] with the released name `key`, or `None` for a statistic without samples.
pub(crate) fn sampled_figure(view: &View, key: &str) -> Option<f64> {
    figure(view, key).filter(|_| !has_no_samples(view, key))
}

/// True for a statistic whose population is empty. Views have 0 there, which would meet any upper bound.
fn has_no_samples(view: &View, key: &str) -> bool {
    let beside = |count: &str| Some(format!("{}.{count}", key.rsplit_once('.')?.0));
    let is_statistic = ["mean", "p50", "p90", "p95", "p99", "max"].iter().any(|it| key.ends_with(&format!(".{it}")));
    let has_value = |value: f64| figure(view, key) == Some(value);
    let population = match key {
        "makespan" | "fairness" | "prediction_error" => Some("all.tasks".to_owned()),
        "detector.time_to_detect" => beside("detected"),
        "detector.time_to_suspect" if has_value(0.0) => beside("detected"),
        "probe.messages" | "probe.disk_writes" | "probe.round_trips" if has_value(0.0) => beside("answered"),
        "clients.amplification" => beside("requests"),
        // Unlike the count of answers, the goodput leaves out the warm-up.
        "clients.success" if has_value(1.0) => beside("goodput"),
        _ if key.starts_with("clients.latency.") => Some("clients.goodput".to_owned()),
        // A system that has been asked and has never answered has not shown that it is up.
        "clients.outage" | "clients.calm" => {
            let clients = view.metrics.clients();
            return clients
                .is_some_and(|clients| clients.requests > 0 && clients.answered == 0 && clients.outage == 0.0);
        }
        _ if key.ends_with(".weighted_turnaround") || key.ends_with(".fairness") => beside("tasks"),
        _ if is_statistic => key.rsplitn(3, '.').last().map(|group| format!("{group}.tasks")),
        _ => None,
    };
    population.is_some_and(|count| figure(view, &count) == Some(0.0))
}

/// The value of what an expectation names: a metric or a condition.
pub fn value(view: &View, facts: &dyn Facts, name: &str) -> Option<f64> {
    figure(view, name).or_else(|| ExpectationTarget::parse(name).ok()?.value(facts))
}

/// The unit of a metric; `None` for anything else that an expectation may name.
#[doc(hidden)]
pub fn unit(name: &str) -> Option<Unit> {
    metrics::describe(&released_name(name)).map(|(_, unit)| unit)
}

/// The value of a metric such as `all.turnaround.mean`, `tasks.completed`, `classes.web.wait.p90`,
/// `workers.w1.utilisation` or `services.web.ready`; `None` when there is none.
pub fn figure(view: &View, name: &str) -> Option<f64> {
    let key = released_name(name);
    let name = key.as_str();
    let (first, rest) = name.split_once('.').unwrap_or((name, ""));
    match first {
        "tally" => walk(&view.tally, rest),
        "control" => walk(&view.control_tally, rest),
        "containers" => walk(&view.container_tally, rest),
        "services" => metric_by_name(rest, view.services.iter().map(|service| (service.name.as_str(), service))),
        "classes" => metric_by_name(rest, view.classes.iter().map(|class| (class.name.as_str(), &class.metrics))),
        "workers" => metric_by_name(rest, view.workers.iter().map(|worker| (worker.name.as_str(), worker))),
        "clients" | "detector" | "healing" | "availability" => walk(&view.metrics.resilience, name),
        "bill" | "pools" | "data" => walk(&view.metrics.elastic, name),
        "batch" => walk(&view.metrics.batch, rest),
        "jobs" => metric_by_name(rest, view.metrics.batch.as_ref()?.jobs.iter().map(|job| (job.name.as_str(), job))),
        "queues" => {
            metric_by_name(rest, view.metrics.batch.as_ref()?.queues.iter().map(|queue| (queue.name.as_str(), queue)))
        }
        "autoscalers" => {
            metric_by_name(rest, view.metrics.elastic.as_ref()?.autoscalers.iter().map(|it| (it.name.as_str(), it)))
        }
        "alarms" => metric_by_name(
            rest,
            view.metrics.resilience.as_ref()?.alarms.iter().map(|alarm| (alarm.name.as_str(), alarm)),
        ),
        "layers" => {
            let (name, metric) = rest.rsplit_once('.')?;
            let sources =
                view.metrics.clients()?.layers.iter().filter(|it| view.classes[it.class.index()].name == name);
            walk(&sources.copied().reduce(LayerFigures::merged)?, metric)
        }
        "failures" => {
            let (reason, _) = Failure::ALL.into_iter().find(|known| known.1 == rest)?;
            Some(
                view.metrics
                    .clients()?
                    .failures
                    .iter()
                    .find(|count| count.reason == reason)
                    .map_or(0.0, |count| count.requests as f64),
            )
        }
        _ => walk(&view.metrics, name),
    }
}

/// The metric of the item whose name `path` begins with. Names may have dots in them.
fn metric_by_name<'a, T: Serialize + 'a>(
    path: &str,
    mut things: impl Iterator<Item = (&'a str, &'a T)>,
) -> Option<f64> {
    things.find_map(|(name, thing)| walk(thing, path.strip_prefix(name)?.strip_prefix('.')?))
}

fn walk(data: &impl Serialize, path: &str) -> Option<f64> {
    let mut here = &serde_json::to_value(data).ok()?;
    for segment in path.split('.') {
        here = here.get(segment)?;
    }
    match here {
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
            ("makespan", 1.2501, 1.25, "makespan: 1.2501 s, expected 1.25 s"),
            ("two leaders", 0.0, 1.0, "two leaders: false, expected true"),
            ("all.wait.max above 1", 1.0, 1.0, "all.wait.max above 1: true, expected true"),
            ("queue of w1", 1.0, 0.0, "queue of w1: 1, expected 0"),
        ] {
            let claim = Claim { name: name.to_owned(), bounds: Bounds::exactly(bound), value: Some(value) };
            assert_eq!(claim.to_string(), expected);
        }
    }
}
