//! The view of clients, failure detection, self-healing, alerts and availability. Durations are in seconds.

use super::Stat;
use serde::Serialize;
use switchyard_base::clock::Duration;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{ClassId, NodeId, Seq, TaskId};
use switchyard_policies::guard::Circuit;
use switchyard_scenario::{Errors, Policies};

/// The resilience of a run. A part that the run does not use is absent.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ResilienceView {
    /// What the clients saw.
    pub clients: Option<ClientFigures>,
    /// How the failure detector did.
    pub detector: Option<DetectorFigures>,
    /// What the healing rules did.
    pub healing: Option<HealingFigures>,
    /// The alarms, in the order of the scenario.
    pub alarms: Vec<AlarmView>,
    /// How available the redundant service was.
    pub availability: Option<AvailabilityFigures>,
    /// The workers that are ejected.
    pub ejected: Vec<NodeId>,
    /// The workers that wait as spares.
    pub spares: Vec<NodeId>,
    /// The policies in force.
    #[serde(skip)]
    pub policies: Policies,
    /// The errors in force.
    #[serde(skip)]
    pub errors: Errors,
}

impl super::Metrics {
    /// What the clients saw, where they wait for answers.
    pub fn clients(&self) -> Option<&ClientFigures> {
        self.resilience.as_ref()?.clients.as_ref()
    }

    /// The figures of a detector of the family.
    pub fn detector(&self) -> Option<&DetectorFigures> {
        self.resilience.as_ref()?.detector.as_ref()
    }

    /// Those of a redundant service.
    pub fn availability(&self) -> Option<&AvailabilityFigures> {
        self.resilience.as_ref()?.availability.as_ref()
    }
}

/// Lines over the whole run, in buckets of equal width.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Trend {
    /// The width of a bucket.
    pub width: Duration,
    /// By line, then by bucket.
    pub lines: Vec<Vec<f32>>,
}

/// Figures of the outermost clients, unless said otherwise.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ClientFigures {
    /// Requests that were begun.
    pub requests: u64,
    /// Those answered in time.
    pub answered: u64,
    /// Those given up.
    pub failed: u64,
    /// Attempts at them.
    pub attempts: u64,
    /// Answers in time, per second after the warm-up.
    pub goodput: f64,
    /// The share of answered requests among those that began after the warm-up and have ended, are stalled or are in a
    /// backlog.
    pub success: f64,
    /// Attempts for each request.
    pub amplification: f64,
    /// The share of the work of all layers that led to no answer in time.
    pub wasted: f64,
    /// From the start of a request to its answer.
    pub latency: Stat,
    /// Whole seconds in which more than 10 % of the requests failed or stalled, and those after them until the next answer.
    pub outage: f64,
    /// How long ago the last such second ended; the length of the run if there was none.
    pub calm: f64,
    /// The failed requests by their reason.
    pub failures: Vec<FailureCount>,
    /// By source.
    pub layers: Vec<LayerFigures>,
    /// The first clients of each source.
    pub each: Vec<ClientView>,
    /// Counts of requests, attempts, attempts served to their end, and answers in time.
    pub trend: Trend,
    /// Tasks that no client waits for, in ascending order.
    #[serde(skip)]
    pub abandoned: Vec<TaskId>,
}

impl ClientFigures {
    /// True when none of the last five seconds was one of outage.
    pub fn has_recovered(&self) -> bool {
        self.outage == 0.0 || self.calm >= 5.0
    }
}

/// The requests that failed for one reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct FailureCount {
    /// The reason.
    pub reason: Failure,
    /// How many.
    pub requests: u64,
    /// The event that told of the last one.
    pub last: Option<Seq>,
}

/// The clients of one source.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LayerFigures {
    /// The source's class.
    pub class: ClassId,
    /// Requests that were begun.
    pub requests: u64,
    /// Attempts at them.
    pub attempts: u64,
    /// Requests answered in time.
    pub answered: u64,
    /// Requests given up.
    pub failed: u64,
    /// Open requests that have had a failure or a second attempt.
    pub retrying: u64,
    /// Attempts for each request.
    pub amplification: f64,
}

impl LayerFigures {
    /// Two sources of one class together.
    pub(crate) fn merged(self, other: Self) -> Self {
        let requests = self.requests + other.requests;
        let attempts = self.attempts + other.attempts;
        Self {
            class: self.class,
            requests,
            attempts,
            answered: self.answered + other.answered,
            failed: self.failed + other.failed,
            retrying: self.retrying + other.retrying,
            amplification: attempts as f64 / requests.max(1) as f64,
        }
    }
}

/// One client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ClientView {
    /// Its source's class.
    pub class: ClassId,
    /// Its number in its source, from 0.
    pub number: u32,
    /// Its open requests.
    pub open: u32,
    /// Those of them that have had a failure or a second attempt.
    pub retrying: u32,
    /// Whether it gave up the last request that ended.
    pub gave_up: bool,
    /// The state of its breaker, the most open of several.
    pub circuit: Option<Circuit>,
    /// The most attempts that it allows itself in flight.
    pub limit: Option<u32>,
}

/// The quality of a failure detector.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DetectorFigures {
    /// Crashed or paused workers that were declared dead.
    pub detected: u64,
    /// Working ones that were.
    pub false_alarms: u64,
    /// The mean time from a failure until its worker was declared dead.
    pub time_to_detect: f64,
    /// The same until any member suspected it.
    pub time_to_suspect: f64,
    /// Messages per second for each node that takes part.
    pub messages: f64,
    /// The highest suspicion of each of the first workers: it is declared dead at 1.
    pub trend: Trend,
}

/// How often each remedy was applied.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[allow(missing_docs)]
pub struct HealingFigures {
    pub restarts: u64,
    pub replacements: u64,
    /// Tasks that were called back to be moved.
    pub migrations: u64,
    pub ejections: u64,
    pub quarantines: u64,
    pub drains: u64,
    pub promotions: u64,
    pub rollbacks: u64,
    /// Remedies that a budget held back.
    pub withheld: u64,
}

impl HealingFigures {
    /// Each with its name.
    pub fn named(&self) -> [(&'static str, u64); 9] {
        [
            ("restarts", self.restarts),
            ("replacements", self.replacements),
            ("migrations", self.migrations),
            ("ejections", self.ejections),
            ("quarantines", self.quarantines),
            ("drains", self.drains),
            ("promotions", self.promotions),
            ("rollbacks", self.rollbacks),
            ("withheld", self.withheld),
        ]
    }
}

/// An alarm.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct AlarmView {
    /// Its name.
    pub name: String,
    /// Its metric at the last evaluation; a ratio of nothing has no value.
    pub value: Option<f64>,
    /// Whether its rule holds.
    pub holds: bool,
    /// Whether it has held for long enough.
    pub firing: bool,
    /// How often it has fired.
    pub fired: u64,
}

/// The availability of a redundant service.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct AvailabilityFigures {
    /// Whether enough units serve.
    pub up: bool,
    /// The share of the run in which they did.
    pub measured: f64,
    /// What the formula expects. Takeovers and common causes enter it to the first order.
    pub formula: f64,
    /// The measured figure in nines; none without an outage.
    pub nines: Option<f64>,
    /// The same in minutes down a year.
    pub downtime: f64,
    /// How many outages began.
    pub outages: u64,
    /// Their mean length.
    pub mttr: f64,
    /// How often a spare took over.
    pub failovers: u64,
    /// The longest span of writes that a spare lacked.
    pub rpo: f64,
    /// The price of an hour.
    pub price: f64,
    /// The formula for fewer and more spares.
    pub options: Vec<SpareOption>,
}

/// What a number of spares buys.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SpareOption {
    /// The number of spares.
    pub spares: u32,
    /// The availability in nines.
    pub nines: f64,
    /// Minutes down a year.
    pub downtime: f64,
    /// The price of an hour.
    pub price: f64,
}
