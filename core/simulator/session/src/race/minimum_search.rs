//! Searches for the smallest replica count, or other integer parameter, with which a scenario meets
//! its expectations.
//!
//! The search is a parameter sweep that runs only the trials it needs. A value passes if the
//! expectations hold with every seed, as in `switchyard sweep`. Bisection with the first seed finds
//! the boundary, assuming that larger values are never worse. The values around the boundary then
//! run with all seeds. A smaller value that passes with some seeds cannot be distinguished from the
//! answer.
//!
//! Trials may run in parallel. The search lists those that it expects to need and consumes their
//! results in a fixed order, so its findings do not depend on how many run at once.

use super::estimate::Estimate;
use super::violation::unexpected_violation;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_text::{Message, message};
use switchyard_world::expect;
use switchyard_world::world::World;

/// The distance above the starting value at which the search gives up.
const DISTANCE_MAX: u32 = 64;
/// The maximum number of simulation steps in one trial.
const STEPS_MAX: u64 = 20_000_000;

/// The parameters of a search for the smallest sufficient value.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct MinimumSearchPlan {
    /// The path of the number, such as `nodes.0.count`.
    pub path: String,
    /// The number's current value, at which the search starts.
    pub start: u32,
    /// The metric that is plotted against the value.
    pub metric: String,
    /// The number of consecutive seeds, starting at the scenario's.
    pub seeds: u32,
}

/// One run of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct MinimumSearchTrial {
    value: u32,
    /// The offset that is added to the scenario's seed.
    seed: u32,
}

/// The result of a [`MinimumSearchTrial`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum MinimumSearchOutcome {
    /// Whether the run met the expectations, and its metric if that is finite.
    Ran(bool, Option<f64>),
    /// The value makes the scenario invalid, for the given reason.
    Invalid(Message),
    /// The run failed, for the given reason.
    Failed(Message),
}

impl MinimumSearchPlan {
    /// Runs one trial. A fault on a replica that the trial lacks strikes another one of its group.
    pub fn run(&self, mut base: Scenario, trial: MinimumSearchTrial) -> MinimumSearchOutcome {
        let value = trial.value.to_string();
        if let Err(reason) = base.retarget_script(&self.path, &value) {
            return MinimumSearchOutcome::Invalid(reason);
        }

        match base.into_overridden(&[(&self.path, &value)]) {
            Ok(mut scenario) => {
                scenario.seed = scenario.seed.wrapping_add(trial.seed.into());
                self.measure(&scenario).unwrap_or_else(MinimumSearchOutcome::Failed)
            }
            Err(error) => MinimumSearchOutcome::Invalid(Message::from_error(error)),
        }
    }

    fn measure(&self, scenario: &Scenario) -> Result<MinimumSearchOutcome, Message> {
        let mut world = World::new(scenario).map_err(Message::from_error)?;
        if !world.run_with_step_limit(Time::NEVER, STEPS_MAX, &mut ()) {
            return Err(message!(
                "a run of the search has at most {STEPS_MAX} steps: let it end earlier",
                "搜索中的每次运行最多 {STEPS_MAX} 步：请让它早些结束"
            ));
        }
        world.check_scripts().map_err(Message::from_error)?;
        let view = world.view();
        let expectations = expect::check_expectations(scenario, &view, &world);
        let is_met = expectations.iter().all(expect::ExpectationResult::is_met)
            && unexpected_violation(&world, &expectations).is_none();
        Ok(MinimumSearchOutcome::Ran(
            is_met,
            expect::measured_value(&view, &world, &self.metric).filter(|value| value.is_finite()),
        ))
    }
}

/// The trials of one value, in the order of their seeds.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ValueTrials {
    /// The number of trials that met the expectations.
    pub met: u32,
    /// The metric in each trial, or `None` if it has no finite value.
    pub values: Vec<Option<f64>>,
}

impl ValueTrials {
    /// Returns the mean of the metric, if every trial has a value.
    pub fn estimate(&self) -> Option<Estimate> {
        Estimate::from_values(&self.values.iter().copied().collect::<Option<Vec<_>>>()?)
    }

    fn runs(&self) -> u32 {
        self.values.len() as u32
    }
}

/// The results of a search so far.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct MinimumSearchResults {
    /// The trials of each value, in ascending order of value.
    pub trials: Vec<(u32, ValueTrials)>,
    /// The smallest value that meets the expectations with every seed. Set once the value below it
    /// has failed them, is invalid or is 0.
    pub fewest: Option<u32>,
}

impl MinimumSearchResults {
    /// Returns the values below the answer that met the expectations with some seeds.
    pub fn partly_passing_values(&self) -> impl Iterator<Item = &(u32, ValueTrials)> {
        self.trials.iter().filter(|(value, trials)| Some(*value) < self.fewest && trials.met > 0)
    }
}

/// The state of a search. The caller runs the trials and records their outcomes.
#[derive(Clone)]
pub struct MinimumSearch {
    start: u32,
    seeds: u32,
    trials: BTreeMap<u32, ValueTrials>,
    /// The smallest value that may give a valid scenario. For example, a task may need more
    /// processors than a smaller node has.
    floor: u32,
    /// Outcomes that were recorded before the search needed them.
    buffered: BTreeMap<MinimumSearchTrial, MinimumSearchOutcome>,
}

impl MinimumSearch {
    /// Creates a search that has not run any trials.
    pub fn new(plan: &MinimumSearchPlan) -> Self {
        let start = plan.start.max(1);
        let seeds = plan.seeds.max(1);
        Self { start, seeds, trials: BTreeMap::new(), floor: 1, buffered: BTreeMap::new() }
    }

    /// Returns the trials to run, most urgent first, or none if the search is finished. All but the
    /// first are speculative: they assume that a value's later seeds behave like its earlier ones,
    /// and that an untried value passes only if it is above the start and above every failed value.
    pub fn pending_trials(&self) -> Vec<MinimumSearchTrial> {
        let failed = self.trials.iter().rfind(|(_, trials)| trials.met < trials.runs());
        let threshold = failed.map_or(self.start, |(value, _)| self.start.max(*value));
        let mut speculative = self.clone();
        let mut due = Vec::new();
        while let Some(trial) = speculative.next() {
            due.push(trial);
            let is_met = speculative
                .trials
                .get(&trial.value)
                .map_or(trial.value > threshold, |trials| trials.met > 0);
            if speculative.record(trial, MinimumSearchOutcome::Ran(is_met, None)).is_err() {
                break;
            }
        }
        due
    }

    /// Records the outcome of `trial`.
    ///
    /// # Errors
    /// Returns an error if the search needs a trial that failed, or a value at or above the start
    /// that makes the scenario invalid.
    pub fn record(
        &mut self,
        trial: MinimumSearchTrial,
        outcome: MinimumSearchOutcome,
    ) -> Result<(), Message> {
        self.buffered.insert(trial, outcome);
        while let Some((MinimumSearchTrial { value, .. }, outcome)) =
            self.next().and_then(|needed| self.buffered.remove_entry(&needed))
        {
            match outcome {
                MinimumSearchOutcome::Ran(is_met, metric) => {
                    let trials = self.trials.entry(value).or_default();
                    trials.met += u32::from(is_met);
                    trials.values.push(metric);
                }
                MinimumSearchOutcome::Invalid(_) if value < self.start => self.floor = value + 1,
                MinimumSearchOutcome::Invalid(reason) | MinimumSearchOutcome::Failed(reason) => {
                    return Err(reason);
                }
            }
        }
        Ok(())
    }

    /// Returns the number of trials that the findings are based on.
    pub fn finished_trial_count(&self) -> u32 {
        self.trials.values().map(ValueTrials::runs).sum()
    }

    /// Returns the results so far.
    pub fn findings(&self) -> MinimumSearchResults {
        let is_minimal =
            |&(low, high): &(u32, u32)| low + 1 == high && self.runs(high) == self.seeds;
        let fewest = self.bracket().filter(is_minimal).map(|(_, high)| high);
        MinimumSearchResults { trials: self.trials.clone().into_iter().collect(), fewest }
    }

    fn runs(&self, value: u32) -> u32 {
        self.trials.get(&value).map_or(0, ValueTrials::runs)
    }

    /// Returns `(low, high)`, where `high` is the smallest tried value that has never failed, and
    /// `low` is the largest value below it that failed or is invalid.
    fn bracket(&self) -> Option<(u32, u32)> {
        let (&high, _) = self.trials.iter().find(|(_, trials)| trials.met == trials.runs())?;
        Some((
            self.trials
                .range(..high)
                .next_back()
                .map_or(0, |(value, _)| *value)
                .max(self.floor - 1),
            high,
        ))
    }

    fn next(&self) -> Option<MinimumSearchTrial> {
        self.next_value().map(|value| MinimumSearchTrial { value, seed: self.runs(value) })
    }

    fn next_value(&self) -> Option<u32> {
        let Some((low, high)) = self.bracket() else {
            let Some((&largest, _)) = self.trials.last_key_value() else { return Some(self.start) };
            let gap = largest.saturating_sub(self.start).max(1);
            return (gap < DISTANCE_MAX).then_some(largest + gap);
        };
        if low + 1 < high {
            // Double the step down from the start each time, but do not go below the midpoint.
            return Some(
                high.saturating_sub(self.start.saturating_sub(high).max(1)).max(low.midpoint(high)),
            );
        }
        let mut value = high;
        while value >= self.floor {
            match self.trials.get(&value).filter(|trials| trials.runs() == self.seeds) {
                None => return Some(value),
                Some(trials) if trials.met == 0 => break,
                Some(_) => value -= 1,
            }
        }
        // Extend the plotted curve by one value at each end.
        [high + 1, value.saturating_sub(1)]
            .into_iter()
            .find(|end| *end >= self.floor && self.runs(*end) == 0)
    }
}
