//! Runs a scenario with some of its changes left out or with another setting, within a budget.

use crate::goal::{Goal, GoalKind};
use crate::setting::Setting;
use crate::suspect::{Suspect, scenario_with};
use std::rc::Rc;
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_world::expect::{ExpectationResult, check_expectations};
use switchyard_world::system::SystemHistory;
use switchyard_world::world::World;

/// The steps that one experiment may take, as a multiple of those of the original run. A scenario
/// without an end time may never end once a step is missing.
const STEPS_FACTOR_MAX: u64 = 10;
/// The steps that one experiment may take however short the original run is.
const STEPS_ALLOWED: u64 = 1_000_000;
/// The most runs with another value of a setting. They count towards the [`Budget`].
const VARIANT_RUNS_MAX: usize = 16;

/// The limits on all experiments for one scenario. They count no wall time, so that the result is
/// the same on every machine.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Budget {
    /// The maximum number of runs besides the original one.
    pub runs: usize,
    /// The maximum number of simulation steps in those runs.
    pub steps: u64,
}

impl Default for Budget {
    fn default() -> Self {
        Self { runs: 48, steps: 40_000_000 }
    }
}

/// A finished run.
pub struct Trial {
    /// Whether the run has each of the suspects.
    kept: Vec<bool>,
    pub history: SystemHistory,
    /// The result for each of [`Experiments::goals`].
    pub results: Vec<GoalResult>,
    steps: u64,
}

/// The result of a whole run for one goal.
#[derive(Clone, Copy)]
pub struct GoalResult {
    pub is_met: bool,
    /// The share of requests that count against the goal if `is_share`, or else the metric.
    pub harm: f64,
    pub is_share: bool,
}

/// The indices of a setting and of its variant, with their run unless that has failed.
type VariantTrial = ((usize, usize), Option<Rc<Trial>>);

/// The runs of one scenario, which all of its goals share.
pub struct Experiments<'a> {
    scenario: &'a Scenario,
    pub goals: Vec<Goal>,
    pub suspects: Vec<Suspect>,
    pub settings: Vec<Setting>,
    /// The run with all changes.
    pub original: Rc<Trial>,
    trials: Vec<Rc<Trial>>,
    variant_trials: Vec<VariantTrial>,
    remaining: Budget,
}

impl<'a> Experiments<'a> {
    /// Runs `scenario` as it is. Returns `None` if it cannot be run.
    pub fn new(scenario: &'a Scenario, budget: Budget) -> Option<Self> {
        let goals = Goal::all(scenario);
        let mut original = Trial::run(World::new(scenario).ok()?, scenario, &goals, u64::MAX)?;
        let suspects = Suspect::all(scenario, &original.history);
        original.kept = vec![true; suspects.len()];

        let has_run = !original.history.windows.is_empty();
        let settings = if has_run { Setting::all(scenario, &original.history) } else { Vec::new() };

        let original = Rc::new(original);
        let trials = vec![Rc::clone(&original)];
        Some(Self {
            scenario,
            goals,
            suspects,
            settings,
            original,
            trials,
            variant_trials: Vec::new(),
            remaining: budget,
        })
    }

    /// Returns the run with only the suspects at the indices in `kept`. Returns `None` if that
    /// scenario is invalid or exceeds the budget.
    pub fn with(&mut self, kept: &[usize]) -> Option<Rc<Trial>> {
        let mut is_kept = vec![false; self.suspects.len()];
        for &index in kept {
            is_kept[index] = true;
        }
        if let Some(trial) = self.trials.iter().find(|trial| trial.kept == is_kept) {
            return Some(Rc::clone(trial));
        }

        let trial = self.run(&scenario_with(self.scenario, &self.suspects, &is_kept))?;
        let trial = Rc::new(Trial { kept: is_kept, ..trial });
        self.trials.push(Rc::clone(&trial));
        Some(trial)
    }

    /// Returns the run with all changes and with the given variant of a setting. Returns `None` if
    /// that scenario is invalid or exceeds the budget.
    pub fn with_variant(&mut self, setting: usize, variant: usize) -> Option<Rc<Trial>> {
        let key = (setting, variant);
        if let Some((_, trial)) = self.variant_trials.iter().find(|(other, _)| *other == key) {
            return trial.clone();
        }
        if self.variant_trials.len() >= VARIANT_RUNS_MAX {
            return None;
        }

        let trial = self.run(&self.settings[setting].variants[variant].apply(self.scenario));
        let trial = trial.filter(|trial| !trial.history.windows.is_empty()).map(Rc::new);
        self.variant_trials.push((key, trial.clone()));
        trial
    }

    /// Returns the number of finished runs besides the original one.
    pub fn run_count(&self) -> usize {
        let variants = self.variant_trials.iter().filter(|(_, trial)| trial.is_some());
        self.trials.len() - 1 + variants.count()
    }

    /// Runs `scenario` at the expense of the budget.
    fn run(&mut self, scenario: &Scenario) -> Option<Trial> {
        if self.remaining.runs == 0 || self.remaining.steps < self.original.steps {
            return None;
        }

        let world = World::new(scenario).ok()?;
        let steps_max = self.original.steps.saturating_mul(STEPS_FACTOR_MAX).max(STEPS_ALLOWED);
        let steps_max = steps_max.min(self.remaining.steps);
        let trial = Trial::run(world, scenario, &self.goals, steps_max);
        self.remaining.runs -= 1;
        self.remaining.steps -= trial.as_ref().map_or(steps_max, |trial| trial.steps);
        trial
    }
}

impl Trial {
    /// Runs `world`, which is new, to its end. Returns `None` if that takes over `steps_max` steps.
    fn run(mut world: World, scenario: &Scenario, goals: &[Goal], steps_max: u64) -> Option<Self> {
        world.record_system();
        if !world.run_with_step_limit(Time::NEVER, steps_max, &mut ()) {
            return None;
        }

        let checked = check_expectations(scenario, &world.view(), &world);
        let mut results = Vec::new();
        for goal in goals {
            let result = checked.iter().find(|result| result.name == goal.metric)?;
            results.push(GoalResult::new(goal, result, &world));
        }
        let steps = world.steps().min(steps_max);
        Some(Self { kept: Vec::new(), history: world.system_history()?, results, steps })
    }
}

impl GoalResult {
    fn new(goal: &Goal, result: &ExpectationResult, world: &World) -> Self {
        let share = match goal.kind {
            // Only the goal for the rate of success has a lower bound above 0.
            GoalKind::ErrorRate if result.bounds.min > Some(0.0) => {
                result.value.map(|success| 1.0 - success)
            }
            GoalKind::ErrorRate | GoalKind::DegradedShare => result.value,
            _ => world.share_within(&goal.metric, goal.max).map(|within| 1.0 - within),
        };
        let harm = share.or(result.value).unwrap_or(f64::INFINITY);
        Self { is_met: result.is_met(), harm, is_share: share.is_some() }
    }
}
