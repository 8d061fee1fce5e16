//! The metrics that a parameter sweep can compare: the standard ones of `switchyard race` (the
//! command that compares policies), and any that a scenario's `expect` section accepts.

use anyhow::{Result, anyhow};
use switchyard::expect;
use switchyard::predicate::canonical_metric_key;
use switchyard::race::{BetterDirection, RACE_METRICS, RaceMetric, Unit, WorkCounts};
use switchyard::scenario::Scenario;
use switchyard::view::View;
use switchyard::world::World;

pub enum Metric {
    /// One of the standard metrics of `switchyard race`.
    Standard(&'static RaceMetric),
    /// A metric identified by its name in `expect`.
    Expectation(String),
}

impl Metric {
    /// Returns the metric for a stored key. Unknown keys are accepted, because the database may
    /// come from a version with more metrics.
    pub fn from_key(key: &str) -> Self {
        let definition = RACE_METRICS
            .iter()
            .find(|definition| definition.key == key || definition.display_key() == key);
        definition.map_or_else(|| Self::Expectation(key.to_owned()), Self::Standard)
    }

    /// Parses a metric name from a sweep's plan file. Returns an error unless it is a standard
    /// metric or one that `scenario` provides.
    pub fn parse(name: &str, scenario: &Scenario) -> Result<Self> {
        let metric = Self::from_key(name);
        match (&metric, scenario.check_metric_name(&canonical_metric_key(name))) {
            (Self::Standard(_), _) | (_, Ok(())) => Ok(metric),
            (_, Err(message)) if name.contains('.') => Err(anyhow!(message)),
            _ => {
                let keys: Vec<_> = RACE_METRICS.iter().map(RaceMetric::display_key).collect();
                let hint = switchyard::hint::spelling_hint(name, &keys);
                Err(anyhow!(
                    "there is no metric {name:?}{hint}: expected some of {}",
                    keys.join(", ")
                ))
            }
        }
    }

    /// Returns the key that is stored with a sweep in the database. A standard metric uses its
    /// originally released name, so that both of its spellings identify the same sweep.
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

    /// Returns the metric's unit and which direction is better. Among the `expect` metrics, only
    /// latency, turnaround, wait, response and failover times are known to be better when lower.
    pub fn unit_and_direction(&self) -> (Unit, BetterDirection) {
        let is_statistic = |name: &str| {
            [".latency.", ".turnaround.", ".wait.", ".response.", "control.failover."]
                .iter()
                .any(|fragment| name.contains(fragment))
        };
        match self {
            Self::Standard(definition) => (definition.unit, definition.better),
            Self::Expectation(name) if is_statistic(&canonical_metric_key(name)) => {
                (Unit::Seconds, BetterDirection::Less)
            }
            Self::Expectation(name) if expect::metric_unit(name) == Some(expect::Unit::Seconds) => {
                (Unit::Seconds, BetterDirection::Neither)
            }
            Self::Expectation(_) => (Unit::Ratio, BetterDirection::Neither),
        }
    }

    /// Returns whether the undone work in `shortfall` disqualifies a setting (one of the compared
    /// configurations) from winning on this metric.
    pub fn disqualifies(&self, shortfall: Option<WorkCounts>) -> bool {
        match self {
            Self::Standard(definition) => definition.disqualifies(shortfall),
            Self::Expectation(_) => {
                shortfall.is_some()
                    && matches!(self.unit_and_direction(), (_, BetterDirection::Less))
            }
        }
    }

    pub fn value(&self, view: &View, world: &World) -> Option<f64> {
        match self {
            Self::Standard(definition) => definition.measure(world, &view.metrics, &view.tally),
            Self::Expectation(name) => expect::measured_value(view, world, name),
        }
    }
}
