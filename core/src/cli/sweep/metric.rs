//! The metrics of a plan: those of races, and any that `expect` accepts.

use anyhow::{Result, anyhow};
use switchyard::expect;
use switchyard::predicate::released_name;
use switchyard::race::{Better, FIGURES, Figure, Unit, Work};
use switchyard::scenario::Scenario;
use switchyard::view::View;
use switchyard::world::World;

pub enum Metric {
    Figure(&'static Figure),
    /// By its name in `expect`.
    Expectation(String),
}

impl Metric {
    /// The metric of a stored key. A database may come from a version that has more of them.
    pub fn of(key: &str) -> Self {
        let figure = FIGURES.iter().find(|figure| figure.key == key || figure.plain_key() == key);
        figure.map_or_else(|| Self::Expectation(key.to_owned()), Self::Figure)
    }

    /// The same for a plan, whose scenario must have it.
    pub fn parse(name: &str, scenario: &Scenario) -> Result<Self> {
        let metric = Self::of(name);
        match (&metric, scenario.has_metric(&released_name(name))) {
            (Self::Figure(_), _) | (_, Ok(())) => Ok(metric),
            (_, Err(message)) if name.contains('.') => Err(anyhow!(message)),
            _ => {
                let keys: Vec<_> = FIGURES.iter().map(Figure::plain_key).collect();
                let hint = switchyard::hint::hint(name, &keys);
                Err(anyhow!("there is no metric {name:?}{hint}: expected some of {}", keys.join(", ")))
            }
        }
    }

    /// The key that a design stores. That of a figure is the released one, so that both spellings are the same sweep.
    pub fn key(&self) -> &str {
        match self {
            Self::Figure(figure) => figure.key,
            Self::Expectation(name) => name,
        }
    }

    pub fn plain_key(&self) -> &str {
        if let Self::Figure(figure) = self { figure.plain_key() } else { self.key() }
    }

    /// Of an expectation's metrics, only latencies, waits and failover times are known to be better when less.
    pub fn scale(&self) -> (Unit, Better) {
        let is_statistic = |name: &str| {
            [".latency.", ".turnaround.", ".wait.", ".response.", "control.failover."]
                .iter()
                .any(|it| name.contains(it))
        };
        match self {
            Self::Figure(figure) => (figure.unit, figure.better),
            Self::Expectation(name) if is_statistic(&released_name(name)) => (Unit::Seconds, Better::Less),
            Self::Expectation(name) if expect::unit(name) == Some(expect::Unit::Seconds) => {
                (Unit::Seconds, Better::Neither)
            }
            Self::Expectation(_) => (Unit::Ratio, Better::Neither),
        }
    }

    /// As [`Figure::bars`].
    pub fn bars(&self, shortfall: Option<Work>) -> bool {
        match self {
            Self::Figure(figure) => figure.bars(shortfall),
            Self::Expectation(_) => shortfall.is_some() && self.scale().1 == Better::Less,
        }
    }

    pub fn value(&self, view: &View, world: &World) -> Option<f64> {
        match self {
            Self::Figure(figure) => figure.measure(world, &view.metrics, &view.tally),
            Self::Expectation(name) => expect::measured(view, world, name),
        }
    }
}
