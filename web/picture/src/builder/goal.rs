//! The goal: the one expectation of a scenario that bounds a statistic of its latency from above.

use crate::numbers::{format_rate, format_seconds};
use crate::text::{Lang, Text};
use switchyard::scenario::{Bounds, Scenario};

/// The statistics that a goal can bound: the end of the metric's key, and the name.
pub const STATISTICS: [(&str, &str); 6] =
    [("mean", ""), ("p50", "p50"), ("p90", "p90"), ("p95", "p95"), ("p99", "p99"), ("p999", "p99.9")];
/// With clients a failed request counts as too slow; without them there are only tasks that finished.
const LATENCIES: [&str; 2] = ["requests.latency.", "all.turnaround."];

#[derive(Clone, Debug, PartialEq)]
pub struct Goal {
    pub metric: String,
    /// In seconds.
    pub max: f64,
}

impl Goal {
    pub fn of(scenario: &Scenario) -> Option<Self> {
        scenario.expect.iter().find_map(|(metric, bounds)| {
            let goal = Self { metric: metric.clone(), max: bounds.max.filter(|_| bounds.min.is_none())? };
            STATISTICS.iter().any(|(key, _)| *key == goal.statistic()).then_some(goal)
        })
    }

    /// The key of a statistic of the latency in this scenario.
    pub fn metric(scenario: &Scenario, statistic: &str) -> String {
        format!("{}{statistic}", LATENCIES[usize::from(!scenario.has_clients())])
    }

    /// Empty for a metric that is no latency.
    pub fn statistic(&self) -> &str {
        LATENCIES.iter().find_map(|prefix| self.metric.strip_prefix(prefix)).unwrap_or_default()
    }

    /// The name of a statistic.
    pub fn name(lang: Lang, statistic: &str) -> &'static str {
        let known = STATISTICS.iter().find(|(key, name)| *key == statistic && !name.is_empty());
        known.map_or(lang.translate(Text::BuildMean), |(_, name)| name)
    }

    pub fn bounds(&self) -> Bounds {
        Bounds { min: None, max: Some(self.max) }
    }
}

/// A statistic of the latency, which is infinite if too many requests failed.
pub fn format_latency(lang: Lang, seconds: f64) -> String {
    if seconds.is_finite() { format_seconds(seconds) } else { lang.translate(Text::BuildTooManyFail).to_owned() }
}

/// A rate as it was typed: "400 /s", not "400.0 /s".
pub fn format_load(per_second: f64) -> String {
    format_rate(per_second).replace(".0 ", " ")
}
