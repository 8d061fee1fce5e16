//! The scenario builder's latency goal: the entry of a scenario's `expect` (its expected metric
//! values) that puts an upper bound on a latency statistic.

use crate::numbers::format_seconds;
use crate::text::{Lang, Text};
use switchyard_api::scenario::{Bounds, Scenario};

/// The statistics that a goal can bound, as pairs of metric key suffix and display name. The name
/// of the mean is empty here, because it is translated.
pub const STATISTICS: [(&str, &str); 6] = [
    ("mean", ""),
    ("p50", "p50"),
    ("p90", "p90"),
    ("p95", "p95"),
    ("p99", "p99"),
    ("p999", "p99.9"),
];
/// The metric key prefixes for scenarios with and without clients. With clients, a failed request
/// counts as too slow; without them, only finished tasks count.
const LATENCY_PREFIXES: [&str; 2] = ["requests.latency.", "all.turnaround."];

#[derive(Clone, Debug, PartialEq)]
pub struct LatencyGoal {
    pub metric: String,
    /// The upper bound, in seconds.
    pub max: f64,
}

impl LatencyGoal {
    pub fn from_scenario(scenario: &Scenario) -> Option<Self> {
        scenario.expect.iter().find_map(|(metric, bounds)| {
            let (None, Some(max)) = (bounds.min, bounds.max) else { return None };
            let goal = Self { metric: metric.clone(), max };
            STATISTICS.iter().any(|(key, _)| *key == goal.statistic()).then_some(goal)
        })
    }

    /// Returns the metric key for a latency `statistic` in `scenario`.
    pub fn metric_key(scenario: &Scenario, statistic: &str) -> String {
        format!("{}{statistic}", LATENCY_PREFIXES[usize::from(!scenario.has_clients())])
    }

    /// Returns the bounded statistic, such as `p99`, or an empty string if the metric is not a
    /// latency.
    pub fn statistic(&self) -> &str {
        LATENCY_PREFIXES
            .iter()
            .find_map(|prefix| self.metric.strip_prefix(prefix))
            .unwrap_or_default()
    }

    /// Returns the display name of `statistic`.
    pub fn statistic_name(lang: Lang, statistic: &str) -> &'static str {
        let entry = STATISTICS.iter().find(|(key, name)| *key == statistic && !name.is_empty());
        entry.map_or(lang.translate(Text::BuildMean), |(_, name)| name)
    }

    pub fn bounds(&self) -> Bounds {
        Bounds { min: None, max: Some(self.max) }
    }
}

/// Formats a latency statistic. An infinite value means that too many requests failed.
pub fn format_latency(lang: Lang, seconds: f64) -> String {
    if seconds.is_finite() {
        format_seconds(seconds)
    } else {
        lang.translate(Text::BuildTooManyRequestsFail).to_owned()
    }
}
