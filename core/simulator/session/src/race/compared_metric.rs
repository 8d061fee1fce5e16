//! The metrics that races and parameter sweeps can compare: the standard ones, and any that a
//! scenario's `expect` section accepts.

use super::metric::{BetterDirection, NINES_KEY, RACE_METRICS, RaceMetric, Unit};
use super::work::WorkCounts;
use switchyard_base::hint::spelling_hint;
use switchyard_scenario::Scenario;
use switchyard_text::{Message, message};
use switchyard_trace::predicate::canonical_metric_key;
use switchyard_world::expect;
use switchyard_world::view::View;
use switchyard_world::world::World;

/// The groups of statistics in `expect` that are better when lower.
const DELAYS: [&str; 7] =
    ["latency", "turnaround", "wait", "response", "failover", "connection_wait", "backlog"];
/// The statistics in those groups. Before any other ending, a word of [`DELAYS`] is part of a name.
const STATISTICS: [&str; 12] = [
    "mean", "p50", "p90", "p95", "p99", "p999", "max", "length", "peak", "age", "mean_age",
    "peak_age",
];

/// A metric by which settings are compared.
#[derive(Clone)]
pub enum ComparedMetric {
    /// One of the standard metrics of `switchyard race`.
    Standard(&'static RaceMetric),
    /// A metric identified by its name in `expect`.
    Expectation(String),
}

impl PartialEq for ComparedMetric {
    fn eq(&self, other: &Self) -> bool {
        self.key() == other.key()
    }
}

impl std::fmt::Debug for ComparedMetric {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.key())
    }
}

impl ComparedMetric {
    /// Returns the metric for a stored key. Unknown keys are accepted, because the database may
    /// come from a version with more metrics.
    pub fn from_key(key: &str) -> Self {
        let definition = RACE_METRICS
            .iter()
            .find(|definition| definition.key == key || definition.display_key() == key);
        definition.map_or_else(|| Self::Expectation(key.to_owned()), Self::Standard)
    }

    /// Parses a metric name.
    ///
    /// # Errors
    /// Returns an error unless it is a standard metric or one that `scenario` provides.
    pub fn parse(name: &str, scenario: &Scenario) -> Result<Self, Message> {
        let metric = Self::from_key(name);
        match (&metric, scenario.check_metric_name(&canonical_metric_key(name))) {
            (Self::Standard(_), _) | (_, Ok(())) => Ok(metric),
            (_, Err(message)) if name.contains('.') => Err(message),
            _ => {
                let keys: Vec<_> = RACE_METRICS.iter().map(RaceMetric::display_key).collect();
                let hint = spelling_hint(name, &keys);
                Err(message!(
                    "there is no metric {name:?}{hint}: expected some of {}, or one that \
                     `switchyard list metric` shows",
                    "没有指标“{name}”{hint}：应从 {} 中选择，或查看 `switchyard list metric`",
                    keys.join(", ")
                ))
            }
        }
    }

    /// Returns the key that is stored with a sweep in the database. A standard metric uses its
    /// stored name, so that both of its spellings identify the same sweep.
    pub fn key(&self) -> &str {
        match self {
            Self::Standard(definition) => definition.key,
            Self::Expectation(name) => name,
        }
    }

    /// Returns the key to show to the user, which is the clearer alias if the metric has one.
    pub fn preferred_key(&self) -> &str {
        if let Self::Standard(definition) = self { definition.display_key() } else { self.key() }
    }

    /// Returns the metric's label in the table of a race.
    pub(crate) fn label(&self) -> &str {
        if let Self::Standard(definition) = self { definition.name } else { self.key() }
    }

    /// Returns the metric's unit and which direction is better.
    pub fn unit_and_direction(&self) -> (Unit, BetterDirection) {
        let name = match self {
            Self::Standard(definition) => return (definition.unit, definition.better),
            Self::Expectation(name) => canonical_metric_key(name),
        };
        let unit = match expect::metric_unit(&name) {
            Some(expect::Unit::Seconds) => Unit::Seconds,
            Some(expect::Unit::Share) => Unit::Share,
            Some(expect::Unit::Count) => Unit::Count,
            _ => Unit::Ratio,
        };
        let better = match name.split('.').collect::<Vec<_>>()[..] {
            ["layers", .., "goodput"] | [.., "hit_ratio"] => BetterDirection::More,
            [.., "error_rate" | "degraded" | "degraded_share"] => BetterDirection::Less,
            ["autoscalers", ..] => BetterDirection::Neither,
            [.., group, statistic]
                if DELAYS.contains(&group) && STATISTICS.contains(&statistic) =>
            {
                BetterDirection::Less
            }
            _ => BetterDirection::Neither,
        };
        (unit, better)
    }

    /// Returns whether the undone work in `shortfall` disqualifies a setting (one of the compared
    /// configurations) from winning on this metric.
    pub fn disqualifies(&self, shortfall: Option<WorkCounts>) -> bool {
        match self {
            Self::Standard(definition) => definition.disqualifies(shortfall),
            Self::Expectation(_) => shortfall.is_some_and(|work| {
                work.has_violation()
                    || matches!(self.unit_and_direction(), (_, BetterDirection::Less))
            }),
        }
    }

    /// Returns whether a setting with `values` by seed only seems better than one with `other`. A
    /// run without an outage has no nines, so their mean leaves out the best runs.
    pub fn is_false_lead(&self, values: &[Option<f64>], other: &[Option<f64>]) -> bool {
        let unavailability = |runs: &[Option<f64>]| {
            runs.iter().flatten().map(|nines| libm::pow(10.0, -*nines)).sum::<f64>()
        };
        self.key() == NINES_KEY
            && other.iter().flatten().count() < values.iter().flatten().count()
            && unavailability(other) < unavailability(values)
    }

    /// Returns the metric's value in `world`, whose view is `view`.
    pub fn value(&self, view: &View, world: &World) -> Option<f64> {
        match self {
            // Only the view tells whether pending work can still be done.
            Self::Standard(_) if self.key() == "work_stuck" => {
                Some(WorkCounts::from_view(view).stuck)
            }
            Self::Standard(_) if self.key() == "work_in_flight" => {
                Some(WorkCounts::from_view(view).in_flight)
            }
            Self::Standard(definition) => definition.measure(world, &view.metrics, &view.tally),
            Self::Expectation(name) => expect::measured_value(view, world, name),
        }
    }
}
