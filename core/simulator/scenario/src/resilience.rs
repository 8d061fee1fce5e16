//! Clients, error injection, alerts and redundancy in a scenario.

use super::{Scenario, Source, Step};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use switchyard_base::clock::Duration;

/// Client settings: timeouts, deadlines and cancellation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Client {
    /// Timeout of one attempt; an answer at exactly that moment still counts. Default: no timeout.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timeout: Option<Duration>,
    /// Deadline of a request across all its attempts. Default: no deadline.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub deadline: Option<Duration>,
    /// Deadline propagation: whether each attempt carries its remaining time, so that every layer
    /// stops or skips the work when it is over.
    pub propagate: bool,
    /// Cancellation: whether the client sends a message to cancel each attempt that it stops
    /// waiting for.
    pub cancel: bool,
}

/// Error injection: the attempts that workers answer with an error.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Errors {
    /// Error rate: the share of attempts that fail, from 0 to 1. In a call chain it applies to the
    /// last layer.
    pub rate: f64,
    /// Error rates from 0 to 1 by worker, group, label or region. They apply to the workers that
    /// exist when they are set. A rate under the name of a worker comes first, and otherwise the
    /// highest applies. Default: `rate` on every worker.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub nodes: BTreeMap<String, f64>,
    /// Overload threshold: an attempt fails if at least this many tasks are waiting behind it when
    /// it starts. Default: no threshold.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub overload: Option<u32>,
    /// Fail fast: whether an attempt fails before doing its work instead of after it.
    pub fast: bool,
}

/// Temporary condition of a worker, for the steps `stall` and `warn`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Spell"))]
#[serde(deny_unknown_fields)]
pub struct TimedCondition {
    /// Name of the worker, or a label such as `zone=a`.
    pub node: String,
    /// Duration of the condition.
    #[serde(rename = "for")]
    pub length: Duration,
}

/// Alert rule over a metric, as in Prometheus. It needs exactly one of `above` and `below`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct AlarmRule {
    /// Alert name, used in events and exported rules.
    pub name: String,
    /// Metric to watch.
    pub metric: AlarmMetric,
    /// Upper threshold, in the metric's unit: the condition holds while the metric is above it.
    /// Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub above: Option<f64>,
    /// Lower threshold, in the metric's unit: the condition holds while the metric is below it.
    /// Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub below: Option<f64>,
    /// Window of rates and ratios; the rule is evaluated 60 times per window. Default 1 minute.
    #[serde(default = "minute")]
    pub over: Duration,
    /// Time for which the condition must hold before the alert fires.
    #[serde(default, rename = "for")]
    pub lasting: Duration,
    /// Service level objective: the share of requests that should succeed, such as 0.999. Required
    /// for `burn_rate`, and allowed for no other metric. Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub objective: Option<f64>,
    /// Script steps to run each time the alert fires; their `at` counts from the firing. Default:
    /// none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub then: Vec<Step>,
}

/// Metric of an alert rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum AlarmMetric {
    /// Number of waiting tasks.
    Waiting,
    /// Number of workers that the failure detector has declared dead.
    WorkersDown,
    /// Goodput, in successful requests per second.
    Goodput,
    /// Share of requests that failed, from 0 to 1.
    ErrorRatio,
    /// Retry amplification, in attempts per request.
    Amplification,
    /// Mean response time, in seconds.
    Latency,
    /// Burn rate: the error ratio divided by the error budget, 1 - `objective`. It is the smaller
    /// of the values over the window and over its last twelfth.
    BurnRate,
}

/// Redundancy model: the workers are units of one service, with exponentially distributed times to
/// failure and repair. Units beyond `needed` are spares.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Redundancy {
    /// Number of units that must be serving for the service to be up.
    pub needed: u32,
    /// Mean time to failure (MTTF) of a working unit.
    pub mttf: Duration,
    /// Mean time to repair (MTTR).
    pub repair: Duration,
    /// Number of repair crews, each of which repairs 1 unit at a time. Default 1.
    #[serde(default = "super::one_u32")]
    pub crews: u32,
    /// Share of a unit's failures that have a common cause, from 0 to 1: they take down all units
    /// until one repair is done. Default 0.
    #[serde(default, skip_serializing_if = "super::is_zero")]
    pub common_cause: f64,
    /// Mean time to failure of each zone, the workers with the same label `zone`; one repair
    /// restores it. Default: zones never fail.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zone_mttf: Option<Duration>,
    /// Mean time to failure of each region; one repair restores it. Default: regions never fail.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region_mttf: Option<Duration>,
    /// Whether units keep failing while the service is down. Default true.
    #[serde(default = "super::default_true")]
    pub fails_while_down: bool,
}

impl AlarmRule {
    pub(super) fn counts_requests(&self) -> bool {
        !matches!(self.metric, AlarmMetric::Waiting | AlarmMetric::WorkersDown)
    }
}

impl Source {
    /// Returns whether this workload source has any setting that requires simulated clients, such
    /// as a think time or poison requests (which crash their worker).
    pub fn has_clients(&self) -> bool {
        self.has_client_keys() || self.has_tier_clients()
    }

    /// Returns whether the source sets a key that describes its clients or their requests.
    pub(crate) fn has_client_keys(&self) -> bool {
        self.clients.is_some()
            || self.think.is_some()
            || self.timeout.is_some()
            || self.retry.is_some()
            || self.poison > 0.0
            || !self.listed_calls().is_empty()
            || !self.listed_nodes().is_empty()
    }

    /// Returns whether the source has clients because of the way in which it is served.
    pub(crate) fn has_tier_clients(&self) -> bool {
        self.patience.is_some() || self.has_tier_keys()
    }
}

impl Scenario {
    /// Returns whether the run has clients from the start. Each task is then one attempt by a
    /// client that waits for a response.
    pub fn has_clients(&self) -> bool {
        self.policies.has_clients()
            || self.errors.is_some()
            || self.workload.iter().any(Source::has_clients)
            || self.alarms.iter().any(AlarmRule::counts_requests)
    }

    /// Returns whether the scenario has a detector policy, healing rules, alarms or redundancy, all
    /// of which schedule events until the run ends.
    pub fn is_supervised(&self) -> bool {
        self.policies.detector.is_some()
            || self.redundancy.is_some()
            || !(self.policies.heal.is_empty() && self.alarms.is_empty())
    }
}

fn minute() -> Duration {
    Duration::from_secs(60)
}
