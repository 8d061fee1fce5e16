//! The grader for code exercises, in which a student writes a policy as a script. Runs the script
//! with each seed and compares the metrics with the tests' bounds.
//!
//! A script fails every test when it stops a run, takes too many steps, or leaves tasks undone. The
//! last rule is needed because times are measured over completed tasks: a script that ran only the
//! first task would have no waiting time at all.

use super::CodeExerciseRules;
use super::turn_waits::{self, TurnWaits};
use switchyard_base::clock::Time;
use switchyard_base::interpreter::script_error;
use switchyard_policies::script::{self, Script, ScriptError};
use switchyard_scenario::{Bounds, Scenario};
use switchyard_text::{Message, message};
use switchyard_world::expect::{self, ExpectationResult};
use switchyard_world::world::World;

/// The maximum number of steps in one run. The operations of a script count as steps.
const STEPS_MAX: u64 = 1_000_000;
/// The minimum number of tasks that a script must complete, in percent of those that the scenario's
/// own policy completes.
const COMPLETED_PERCENT_MIN: f64 = 90.0;

/// The result of one test, with the seed that came closest to a bound or went furthest beyond it.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct TestVerdict {
    /// Whether the test holds with every seed.
    pub passed: bool,
    /// The worst seed.
    pub seed: u64,
    /// The metric's value with the worst seed, or `None` if the run has no such value.
    pub value: Option<f64>,
    /// The lower bound with the worst seed, in the metric's unit.
    pub min: Option<f64>,
    /// The upper bound with the worst seed, in the metric's unit.
    pub max: Option<f64>,
    /// The error that invalidated the run, if any.
    pub fault: Option<ScriptError>,
}

impl TestVerdict {
    pub(super) fn new(seed: u64, value: Option<f64>, Bounds { min, max }: Bounds) -> Self {
        let verdict = Self { passed: false, seed, value, min, max, fault: None };
        Self { passed: verdict.slack() >= 0.0, ..verdict }
    }

    /// Converts the value and its bounds to an expectation about `metric`, which displays them with
    /// a label and unit.
    pub fn claim(&self, metric: &str) -> ExpectationResult {
        ExpectationResult {
            name: metric.to_owned(),
            bounds: Bounds { min: self.min, max: self.max },
            value: self.value,
        }
    }

    /// Returns the distance from the value to the nearer bound, which is negative if the value is
    /// out of bounds.
    pub(super) fn slack(&self) -> f64 {
        let Some(value) = self.value.filter(|value| value.is_finite()) else {
            return f64::NEG_INFINITY;
        };
        self.min
            .map_or(f64::INFINITY, |min| value - min)
            .min(self.max.map_or(f64::INFINITY, |max| max - value))
    }
}

/// A grader that holds an exercise's tests and their bounds for a set of seeds.
#[derive(Clone, Debug)]
pub struct Judge {
    rules: CodeExerciseRules,
    trials: Vec<Trial>,
}

/// The requirements that a script must meet with one seed.
#[derive(Clone, Debug)]
struct Trial {
    seed: u64,
    /// The number of tasks that the scenario's own policy completes.
    baseline_completed: f64,
    /// The bounds of each test, or `None` if the test's reference run lacks the metric.
    bounds: Vec<Option<Bounds>>,
}

/// A simulation with the measurements that are taken from its events.
struct Run {
    world: World,
    /// The gaps between a task's preemption and its next start.
    turn_waits: TurnWaits,
}

impl Run {
    fn new(world: World) -> Self {
        Self { world, turn_waits: TurnWaits::default() }
    }
}

/// The results of a finished run.
struct Measurement {
    /// The number of completed tasks, or of answered requests in a scenario with clients.
    done: f64,
    /// The metric of each test.
    values: Vec<Option<f64>>,
}

impl Judge {
    /// Creates a judge by running the reference policies with `seeds`, or with the exercise's seeds
    /// if `seeds` is empty.
    pub fn new(rules: &CodeExerciseRules, seeds: &[u64]) -> Self {
        let seeds = if seeds.is_empty() { rules.seeds() } else { seeds.to_vec() };
        Self {
            rules: rules.clone(),
            trials: seeds.into_iter().map(|seed| Trial::new(rules, seed)).collect(),
        }
    }

    /// Returns the index of the first test whose reference policy yields no value with some seed.
    /// No script can pass that test.
    pub fn first_test_without_bounds(&self) -> Option<usize> {
        self.trials.iter().find_map(|trial| trial.bounds.iter().position(Option::is_none))
    }

    /// Returns the result of each test for `script`.
    pub fn judge(&self, script: &Script) -> Vec<TestVerdict> {
        let mut grading = GradingState::new(script.clone());
        loop {
            if let Some(judged) = self.advance(&mut grading, STEPS_MAX) {
                return judged;
            }
        }
    }

    /// Continues grading for at most `steps` steps. Returns the results after the last seed or the
    /// first invalid run, and `None` until then.
    pub fn advance(&self, grading: &mut GradingState, steps: u64) -> Option<Vec<TestVerdict>> {
        let Some(trial) = self.trials.get(grading.trial_index) else {
            return Some(grading.worst.clone());
        };
        let values = match trial.advance(&self.rules, grading, steps).transpose()? {
            Ok(values) => values,
            Err(fault) => {
                let failed = |test_index| TestVerdict {
                    fault: Some(fault.clone()),
                    ..trial.judge_value(test_index, None)
                };
                return Some((0..trial.bounds.len()).map(failed).collect());
            }
        };
        for (test_index, value) in values.into_iter().enumerate() {
            let judged = trial.judge_value(test_index, value);
            match grading.worst.get_mut(test_index) {
                Some(worst) if judged.slack() < worst.slack() => *worst = judged,
                Some(_) => {}
                None => grading.worst.push(judged),
            }
        }
        grading.trial_index += 1;
        None
    }
}

/// The state of a partly graded script, which lets the web page grade between animation frames.
pub struct GradingState {
    script: Script,
    /// The index of the current seed.
    trial_index: usize,
    /// The run with the current seed, once it has started.
    run: Option<Run>,
    /// The worst result so far for each test.
    worst: Vec<TestVerdict>,
}

impl GradingState {
    /// Creates the state for grading `script`, starting with the first seed.
    pub fn new(script: Script) -> Self {
        Self { script, trial_index: 0, run: None, worst: Vec::new() }
    }
}

impl Trial {
    fn new(rules: &CodeExerciseRules, seed: u64) -> Self {
        // The scenarios for this seed: the scenario's own policy (the baseline), and each
        // test's reference policy, whose result scales the test's bounds.
        let variant = rules.variant(seed);
        let mut runs = Vec::<(&Scenario, Option<Measurement>)>::new();
        for scenario in [&variant.baseline].into_iter().chain(variant.references.iter().flatten()) {
            if runs.iter().all(|(run_scenario, _)| *run_scenario != scenario) {
                let world = World::new(&Scenario { seed, ..(*scenario).clone() }).ok();
                runs.push((
                    scenario,
                    world.and_then(|world| measure(rules, &mut Run::new(world), STEPS_MAX).ok()?),
                ));
            }
        }

        let measured = |scenario: &Scenario| {
            let (_, measurement) =
                runs.iter().find(|(run_scenario, _)| *run_scenario == scenario)?;
            measurement.as_ref()
        };
        let bounds = rules.tests.iter().zip(&variant.references).enumerate().map(
            |(test_index, (test, reference))| {
                let scale = reference
                    .as_ref()
                    .map_or(Some(1.0), |scenario| measured(scenario)?.values[test_index])?;
                Some(Bounds {
                    min: test.min.map(|min| min * scale),
                    max: test.max.map(|max| max * scale),
                })
            },
        );

        Self {
            seed,
            baseline_completed: measured(&variant.baseline).map_or(0.0, |baseline| baseline.done),
            bounds: bounds.collect(),
        }
    }

    /// Runs the script for at most `steps` steps. Returns the metric of each test once the run has
    /// ended.
    fn advance(
        &self,
        rules: &CodeExerciseRules,
        grading: &mut GradingState,
        steps: u64,
    ) -> Result<Option<Vec<Option<f64>>>, ScriptError> {
        let start_run = || {
            script::compile_and_list_params(rules.role(), &grading.script)?;
            let scenario = rules.scenario(&grading.script, self.seed);
            World::new(&scenario)
                .map(Run::new)
                .map_err(|problem| script_error(0, Message::from_error(problem)))
        };
        let mut run = grading.run.take().map_or_else(start_run, Ok)?;
        let Some(Measurement { done, values }) = measure(rules, &mut run, steps)? else {
            grading.run = Some(run);
            return Ok(None);
        };

        let needed = libm::ceil(self.baseline_completed * COMPLETED_PERCENT_MIN / 100.0);
        if done < needed {
            return Err(script_error(
                0,
                message!(
                    "only {done} tasks were completed: expected at least {needed}",
                    "只完成了 {done} 个任务：至少应完成 {needed} 个"
                ),
            ));
        }
        Ok(Some(values))
    }

    fn judge_value(&self, test_index: usize, value: Option<f64>) -> TestVerdict {
        let bounds = self.bounds[test_index].unwrap_or(Bounds { min: None, max: None });
        let value = value.filter(|value| value.is_finite() && self.bounds[test_index].is_some());
        TestVerdict::new(self.seed, value, bounds)
    }
}

/// Advances `run` by at most `steps` steps and returns its results, or `None` if it has not ended
/// yet.
fn measure(
    rules: &CodeExerciseRules,
    run: &mut Run,
    steps: u64,
) -> Result<Option<Measurement>, ScriptError> {
    let Run { world, turn_waits } = run;
    let steps = steps.min(STEPS_MAX - world.steps());
    // A run without a sink creates no events, which is faster.
    let has_ended = if rules.tests.iter().any(|test| test.metric == turn_waits::METRIC) {
        world.run_with_step_limit(Time::NEVER, steps, turn_waits)
    } else {
        world.run_with_step_limit(Time::NEVER, steps, &mut ())
    };

    if let Some(halt) = world.script_fault() {
        return Err(halt.fault.clone());
    }
    if world.steps() >= STEPS_MAX {
        return Err(script_error(
            0,
            message!(
                "the run took more than {STEPS_MAX} steps: the script is too slow",
                "运行超过了 {STEPS_MAX} 步：脚本太慢"
            ),
        ));
    }
    if !has_ended {
        return Ok(None);
    }

    let view = world.view();
    // In a scenario with clients, each task is one attempt at a request, so count answered requests
    // instead.
    let done =
        expect::metric_value(&view, "clients.answered").unwrap_or(view.tally.completed as f64);
    let value = |metric: &str| match metric {
        turn_waits::METRIC => {
            let max_response = expect::measured_value(&view, world, "all.response.max")?;
            Some(turn_waits.longest(max_response, view.now))
        }
        _ => expect::measured_value(&view, world, metric),
    };
    let values = rules.tests.iter().map(|test| value(&test.metric)).collect();
    Ok(Some(Measurement { done, values }))
}
