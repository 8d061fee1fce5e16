//! The search for the fewest replicas, or the least of any whole number in a scenario, with which it meets its expectations.
//!
//! It is a sweep that runs only the trials that it needs. A value counts if the expectations hold under every seed, as in
//! `switchyard sweep`. Bisection on the first seed finds the boundary, which takes for granted that more is not worse; then the
//! values around it get all seeds. A smaller value that holds under some of them cannot be told apart from the answer.
//!
//! Trials may run side by side: the search names those that it expects to need, and takes their results in its own order. So
//! its findings do not depend on how many run at once.

use super::estimate::Estimate;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_scenario::RunConfig;
use switchyard_world::expect;
use switchyard_world::world::World;

/// The search gives up this far above its start.
const REACH: u32 = 64;
/// The most steps of one trial.
const STEPS_MAX: u64 = 20_000_000;

/// What is searched.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct FewestPlan {
    /// The path of the number, such as `nodes.0.count`.
    pub path: String,
    /// Its present value, where the search begins.
    pub start: u32,
    /// The metric of the curve.
    pub metric: String,
    /// How many seeds, from the scenario's own on.
    pub seeds: u32,
}

/// One run of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct FewestTrial {
    value: u32,
    /// Added to the scenario's seed.
    seed: u32,
}

/// What a [`FewestTrial`] came to.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum FewestOutcome {
    /// Whether the run met the expectations, and its metric if that is finite.
    Ran(bool, Option<f64>),
    /// Why no scenario has this value.
    Invalid(String),
    /// Why the run has no result.
    Failed(String),
}

impl FewestPlan {
    /// Runs one trial.
    pub fn run(&self, base: RunConfig, trial: FewestTrial) -> FewestOutcome {
        match base.changed(&[(&self.path, &trial.value.to_string())]) {
            Ok(mut config) => {
                config.scenario.seed = config.scenario.seed.wrapping_add(trial.seed.into());
                self.measure(&config).unwrap_or_else(FewestOutcome::Failed)
            }
            Err(error) => FewestOutcome::Invalid(error.to_string()),
        }
    }

    fn measure(&self, config: &RunConfig) -> Result<FewestOutcome, String> {
        let mut world = World::from_config(config).map_err(|problem| problem.to_string())?;
        if !world.run_some(Time::NEVER, STEPS_MAX, &mut ()) {
            return Err(format!("a run of the search has at most {STEPS_MAX} steps: let it end earlier"));
        }
        world.check_scripts().map_err(|problem| problem.to_string())?;
        let view = world.view();
        let is_met = expect::claims(&config.scenario, &view, &world).iter().all(expect::Claim::is_met);
        Ok(FewestOutcome::Ran(is_met, expect::measured(&view, &world, &self.metric).filter(|it| it.is_finite())))
    }
}

/// The trials of one value, in the order of their seeds.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ValueTrials {
    /// How many met the expectations.
    pub met: u32,
    /// The metric in each; `None` where it has no finite value.
    pub values: Vec<Option<f64>>,
}

impl ValueTrials {
    /// The mean of the metric, if every trial has one.
    pub fn estimate(&self) -> Option<Estimate> {
        Estimate::of(&self.values.iter().copied().collect::<Option<Vec<_>>>()?)
    }

    fn runs(&self) -> u32 {
        self.values.len() as u32
    }
}

/// What a search has found so far.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Findings {
    /// By value.
    pub trials: Vec<(u32, ValueTrials)>,
    /// The least value that meets the expectations under every seed, once the value below it has failed them.
    pub fewest: Option<u32>,
}

impl Findings {
    /// The values below the answer that met the expectations under some seeds.
    pub fn doubtful(&self) -> impl Iterator<Item = &(u32, ValueTrials)> {
        self.trials.iter().filter(|(value, trials)| Some(*value) < self.fewest && trials.met > 0)
    }
}

/// A search, which is told the outcomes of its trials.
#[derive(Clone)]
pub struct FewestSearch {
    start: u32,
    seeds: u32,
    trials: BTreeMap<u32, ValueTrials>,
    /// The least value that may make a scenario: a fault may name a replica that a smaller group lacks.
    floor: u32,
    /// Outcomes that came before their turn.
    early: BTreeMap<FewestTrial, FewestOutcome>,
}

impl FewestSearch {
    /// A search at its start.
    pub fn new(plan: &FewestPlan) -> Self {
        let start = plan.start.max(1);
        let seeds = plan.seeds.max(1);
        Self { start, seeds, trials: BTreeMap::new(), floor: 1, early: BTreeMap::new() }
    }

    /// The trials to run, the most urgent first; none when the search is over. All but the first rest on a guess: that a
    /// value goes on as it began, and that a new one meets the expectations only above the start and all that failed.
    pub fn due(&self) -> Vec<FewestTrial> {
        let failed = self.trials.iter().rfind(|(_, trials)| trials.met < trials.runs());
        let bar = failed.map_or(self.start, |(value, _)| self.start.max(*value));
        let mut guessed = self.clone();
        let mut due = Vec::new();
        while let Some(trial) = guessed.next() {
            due.push(trial);
            let is_met = guessed.trials.get(&trial.value).map_or(trial.value > bar, |trials| trials.met > 0);
            if guessed.record(trial, FewestOutcome::Ran(is_met, None)).is_err() {
                break;
            }
        }
        due
    }

    /// Takes the outcome of a trial.
    ///
    /// # Errors
    /// When the search needs a trial that failed, or a value from the start upward that the scenario cannot have.
    pub fn record(&mut self, trial: FewestTrial, outcome: FewestOutcome) -> Result<(), String> {
        self.early.insert(trial, outcome);
        while let Some((FewestTrial { value, .. }, outcome)) = self.next().and_then(|it| self.early.remove_entry(&it)) {
            match outcome {
                FewestOutcome::Ran(is_met, metric) => {
                    let trials = self.trials.entry(value).or_default();
                    trials.met += u32::from(is_met);
                    trials.values.push(metric);
                }
                FewestOutcome::Invalid(_) if value < self.start => self.floor = value + 1,
                FewestOutcome::Invalid(why) | FewestOutcome::Failed(why) => return Err(why),
            }
        }
        Ok(())
    }

    /// How many trials its findings rest on.
    pub fn done(&self) -> u32 {
        self.trials.values().map(ValueTrials::runs).sum()
    }

    /// What is known so far.
    pub fn findings(&self) -> Findings {
        let is_least = |&(low, high): &(u32, u32)| low + 1 == high && self.runs(high) == self.seeds;
        let fewest = self.bracket().filter(is_least).map(|(_, high)| high);
        Findings { trials: self.trials.clone().into_iter().collect(), fewest }
    }

    fn runs(&self, value: u32) -> u32 {
        self.trials.get(&value).map_or(0, ValueTrials::runs)
    }

    /// The least value that has never failed, after the greatest below it that has failed or cannot be.
    fn bracket(&self) -> Option<(u32, u32)> {
        let (&high, _) = self.trials.iter().find(|(_, trials)| trials.met == trials.runs())?;
        Some((self.trials.range(..high).next_back().map_or(0, |(value, _)| *value).max(self.floor - 1), high))
    }

    fn next(&self) -> Option<FewestTrial> {
        self.next_value().map(|value| FewestTrial { value, seed: self.runs(value) })
    }

    fn next_value(&self) -> Option<u32> {
        let Some((low, high)) = self.bracket() else {
            let Some((&top, _)) = self.trials.last_key_value() else { return Some(self.start) };
            let gap = top.saturating_sub(self.start).max(1);
            return (gap < REACH).then_some(top + gap);
        };
        if low + 1 < high {
            // Steps down from the start double, until they would pass the middle.
            return Some(high.saturating_sub(self.start.saturating_sub(high).max(1)).max(low.midpoint(high)));
        }
        let mut value = high;
        while value >= self.floor {
            match self.trials.get(&value).filter(|trials| trials.runs() == self.seeds) {
                None => return Some(value),
                Some(trials) if trials.met == 0 => break,
                Some(_) => value -= 1,
            }
        }
        // The ends of the curve.
        [high + 1, value.saturating_sub(1)].into_iter().find(|end| *end >= self.floor && self.runs(*end) == 0)
    }
}
