//! What a scenario says of clients, errors, alarms and redundancy.

use super::{Scenario, Source, Step};
use crate::clock::Duration;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// How long clients wait, and what the server learns of that.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Client {
    /// How long it waits for one attempt. An answer at that very moment counts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timeout: Option<Duration>,
    /// How long it waits for a request, over all attempts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub deadline: Option<Duration>,
    /// The time left travels with each attempt: no layer begins work after it, and each stops at it.
    pub propagate: bool,
    /// A message withdraws each attempt that the client stops waiting for.
    pub cancel: bool,
}

/// Which attempts the workers answer with an error.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Errors {
    /// The share of attempts that fail. In a chain, those of the last layer.
    pub rate: f64,
    /// Other shares on some workers, by their names.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub nodes: BTreeMap<String, f64>,
    /// An attempt fails if it begins with so many tasks waiting behind it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub overload: Option<u32>,
    /// An attempt fails before its work, not after it.
    pub fast: bool,
}

/// A worker and a length of time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Spell {
    /// The worker's name.
    pub node: String,
    /// How long it lasts.
    #[serde(rename = "for")]
    pub length: Duration,
}

/// A rule over a metric, as Prometheus has them.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct AlarmRule {
    /// What events and exported rules call it.
    pub name: String,
    /// What it looks at.
    pub metric: AlarmMetric,
    /// It holds while the metric is above this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub above: Option<f64>,
    /// It holds while the metric is below this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub below: Option<f64>,
    /// The window of rates and ratios. Default 1 minute. The rule is evaluated 60 times in a window.
    #[serde(default = "minute")]
    pub over: Duration,
    /// How long it has to hold before it fires.
    #[serde(default, rename = "for")]
    pub lasting: Duration,
    /// For `burn_rate`: the share of requests that are to be answered, such as 0.999.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub objective: Option<f64>,
    /// What is done each time it fires. `at` counts from the firing: 0 for automation, minutes for an operator.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub then: Vec<Step>,
}

/// What an alarm looks at.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum AlarmMetric {
    /// Tasks that wait.
    Waiting,
    /// Workers that the detector has given up.
    WorkersDown,
    /// Requests answered in a second.
    Goodput,
    /// The share of requests that failed.
    ErrorRatio,
    /// Attempts for each request.
    Amplification,
    /// The mean seconds to an answer.
    Latency,
    /// The error ratio over what the objective allows: the smaller of its values in the window and in the last twelfth of it.
    BurnRate,
}

/// The workers as units of one service that fail and are repaired, after exponential times. Those beyond `needed` are spares.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Redundancy {
    /// How many have to serve for the service to be up.
    pub needed: u32,
    /// The mean time to failure of a working unit.
    pub mttf: Duration,
    /// The mean time of one repair.
    pub repair: Duration,
    /// How many units are repaired at once. Default 1.
    #[serde(default = "super::one_u32")]
    pub crews: u32,
    /// The share of a unit's failures that hit all units, until one repair mends the cause.
    #[serde(default, skip_serializing_if = "super::is_zero")]
    pub common_cause: f64,
    /// The mean time to failure of each zone: the workers with one value of the label `zone`. One repair mends it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zone_mttf: Option<Duration>,
    /// The same for each region.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region_mttf: Option<Duration>,
    /// Whether units go on failing while too few are up. Default true.
    #[serde(default = "super::yes")]
    pub fails_while_down: bool,
}

impl Source {
    /// True when it says anything about its clients.
    #[must_use]
    pub fn has_clients(&self) -> bool {
        let said = [
            self.clients.is_some(),
            self.think.is_some(),
            self.calls.is_some(),
            self.timeout.is_some(),
            self.retry.is_some(),
        ];
        said.contains(&true) || !self.nodes.is_empty() || self.poison > 0.0
    }
}

impl Scenario {
    /// True when its tasks are, from the start, attempts of clients that wait for answers.
    #[must_use]
    pub fn has_clients(&self) -> bool {
        let policies = &self.policies;
        let counts_requests =
            |alarm: &AlarmRule| !matches!(alarm.metric, AlarmMetric::Waiting | AlarmMetric::WorkersDown);
        (policies.client.is_some() || policies.retry.is_some() || self.errors.is_some())
            || !(policies.guard.is_empty() && policies.admit.is_empty())
            || self.workload.iter().any(Source::has_clients)
            || self.alarms.iter().any(counts_requests)
    }

    /// True when a detector, a healing rule, an alarm or a failure of units is due for as long as the run lasts.
    #[must_use]
    pub fn is_supervised(&self) -> bool {
        self.policies.detector.is_some()
            || self.redundancy.is_some()
            || !(self.policies.heal.is_empty() && self.alarms.is_empty())
    }

    /// The place of the source that this one calls.
    #[must_use]
    pub fn callee(&self, source: &Source) -> Option<usize> {
        let class = source.calls.as_ref()?;
        self.workload.iter().position(|other| other.class == *class)
    }
}

fn minute() -> Duration {
    Duration::from_secs(60)
}
