//! The run of a design with one seed, and its result.

use switchyard_base::clock::Time;
use switchyard_scenario::{Problem, Scenario};
use switchyard_text::message;
use switchyard_world::expect::{self, ExpectationResult};
use switchyard_world::world::World;
use xxhash_rust::xxh64::xxh64;

/// The maximum number of simulation steps in the run of one seed.
const STEPS_MAX: u64 = 3_000_000;

/// A run that advances in portions, so that a page stays responsive.
pub struct SeedRun {
    scenario: Scenario,
    world: World,
}

/// The metrics of one run of a design. [`super::DesignBrief::verdict`] compares them with the goals.
#[derive(Clone, Debug, PartialEq)]
pub struct SeedResult {
    /// The seed of the run.
    pub seed: u64,
    measurements: Vec<Measurement>,
}

#[derive(Clone, Debug, PartialEq)]
struct Measurement {
    metric: String,
    value: Option<f64>,
    share_within: Option<f64>,
}

impl SeedRun {
    /// Starts a scenario from [`super::DesignBrief::scenario`].
    ///
    /// # Errors
    /// Returns an error if `scenario` is invalid.
    pub fn new(scenario: &Scenario) -> Result<Self, Problem> {
        Ok(Self { scenario: scenario.clone(), world: crate::start::create_world(scenario)? })
    }

    /// Runs at most `steps` further steps, and returns the result once the run has ended.
    ///
    /// # Errors
    /// Returns an error if the run takes too many steps in all, or is stopped by a script.
    pub fn advance(&mut self, steps: u64) -> Result<Option<SeedResult>, Problem> {
        let steps = steps.min(STEPS_MAX.saturating_sub(self.world.steps()));
        let has_ended = self.world.run_with_step_limit(Time::NEVER, steps, &mut ());
        self.world.check_scripts()?;
        if self.world.steps() >= STEPS_MAX {
            let message = message!(
                "the run takes more than {STEPS_MAX} steps: it has too many requests or retries",
                "运行超过了 {STEPS_MAX} 步：请求或重试太多"
            );
            return Err(Problem { path: String::new(), message });
        }
        Ok(has_ended.then(|| self.result()))
    }

    pub(super) fn finish(mut self) -> Result<SeedResult, Problem> {
        loop {
            if let Some(result) = self.advance(STEPS_MAX)? {
                return Ok(result);
            }
        }
    }

    fn result(&self) -> SeedResult {
        let Self { scenario, world } = self;
        let measure = |ExpectationResult { name, bounds, value }| Measurement {
            share_within: bounds.max.and_then(|max| world.share_within(&name, max)),
            metric: name,
            value,
        };
        let results = expect::check_expectations(scenario, &world.view(), world);
        SeedResult { seed: scenario.seed, measurements: results.into_iter().map(measure).collect() }
    }
}

impl SeedResult {
    /// Returns the share of the requests that met the bound of the goal `metric`, if that is a
    /// percentile such as `requests.latency.p99`.
    pub fn share_within(&self, metric: &str) -> Option<f64> {
        self.find(metric)?.share_within
    }

    pub(super) fn value(&self, metric: &str) -> Option<f64> {
        self.find(metric)?.value
    }

    /// Returns a hash of the metrics of all `results`.
    pub(super) fn fingerprint(results: &[Self]) -> u64 {
        let measurements = results.iter().flat_map(|result| &result.measurements);
        let values = measurements.filter_map(|measurement| measurement.value);
        values.fold(0, |hash, value| xxh64(&value.to_le_bytes(), hash))
    }

    fn find(&self, metric: &str) -> Option<&Measurement> {
        self.measurements.iter().find(|measurement| measurement.metric == metric)
    }
}
