//! The judge of a code exercise: it runs a script with each seed, and holds the metrics against the tests' bounds.
//!
//! A script fails every test when it stops a run, takes too many steps, or leaves tasks undone. The last rule is needed because
//! times are measured over completed tasks: a script that ran only the first task would have no waiting time at all.

use super::Coding;
use super::turn_waits::{self, TurnWaits};
use switchyard_base::clock::Time;
use switchyard_policies::script::{self, Fault, Script};
use switchyard_scenario::{Bounds, RunConfig, Scenario};
use switchyard_world::expect::{self, Claim};
use switchyard_world::world::World;

/// The most steps of one run. The operations of a script count as steps.
const STEPS_MAX: u64 = 1_000_000;
/// A script must complete this many percent of the tasks that the scenario's own policy completes.
const DONE_MIN: f64 = 90.0;

/// The result of one test, with the seed that came closest to a bound or went furthest beyond it.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Judged {
    /// Whether the test holds with every seed.
    pub passed: bool,
    /// The worst seed.
    pub seed: u64,
    /// The metric with that seed; `None` when the run has none.
    pub value: Option<f64>,
    /// The lower bound with that seed, in the metric's unit.
    pub min: Option<f64>,
    /// The upper bound with that seed, in the metric's unit.
    pub max: Option<f64>,
    /// Why the run does not count.
    pub fault: Option<Fault>,
}

impl Judged {
    /// The value and its bounds as an expectation about `metric`, which prints them with their label and unit.
    pub fn claim(&self, metric: &str) -> Claim {
        Claim { name: metric.to_owned(), bounds: Bounds { min: self.min, max: self.max }, value: self.value }
    }

    /// The distance to the nearer bound: negative beyond it.
    fn slack(&self) -> f64 {
        let Some(value) = self.value else { return f64::NEG_INFINITY };
        self.min.map_or(f64::INFINITY, |min| value - min).min(self.max.map_or(f64::INFINITY, |max| max - value))
    }
}

/// The tests of an exercise with their bounds for some seeds.
#[derive(Clone, Debug)]
pub struct Judge {
    coding: Coding,
    trials: Vec<Trial>,
}

/// What is asked of a script with one seed.
#[derive(Clone, Debug)]
struct Trial {
    seed: u64,
    /// The tasks that the scenario's own policy completes.
    done: f64,
    /// For each test; `None` when the run of its reference has no such metric.
    bounds: Vec<Option<Bounds>>,
}

/// A simulation with the measurements that are taken from its events.
struct Run {
    world: World,
    turn_waits: TurnWaits,
}

impl Run {
    fn new(world: World) -> Self {
        Self { world, turn_waits: TurnWaits::default() }
    }
}

/// What a run ended with.
struct Measurement {
    done: f64,
    /// The metric of each test.
    values: Vec<Option<f64>>,
}

impl Judge {
    /// Runs the references with these seeds; with the exercise's own when none is given.
    pub fn new(coding: &Coding, seeds: &[u64]) -> Self {
        let seeds = if seeds.is_empty() { coding.seeds() } else { seeds.to_vec() };
        Self { coding: coding.clone(), trials: seeds.into_iter().map(|seed| Trial::new(coding, seed)).collect() }
    }

    /// The first test whose reference gives no value with some seed, by its place: no script can pass it.
    pub fn unbounded(&self) -> Option<usize> {
        self.trials.iter().find_map(|trial| trial.bounds.iter().position(Option::is_none))
    }

    /// The result of each test.
    pub fn judge(&self, script: &Script) -> Vec<Judged> {
        let mut judging = Judging::new(script.clone());
        loop {
            if let Some(judged) = self.advance(&mut judging, STEPS_MAX) {
                return judged;
            }
        }
    }

    /// Goes on for at most so many steps. It has a result after the last seed, or after the first run that does not count.
    pub fn advance(&self, judging: &mut Judging, steps: u64) -> Option<Vec<Judged>> {
        let Some(trial) = self.trials.get(judging.trial) else { return Some(judging.worst.clone()) };
        let values = match trial.advance(&self.coding, judging, steps).transpose()? {
            Ok(values) => values,
            Err(fault) => {
                let failed = |place| Judged { fault: Some(fault.clone()), ..trial.judge_value(place, None) };
                return Some((0..trial.bounds.len()).map(failed).collect());
            }
        };
        for (place, value) in values.into_iter().enumerate() {
            let judged = trial.judge_value(place, value);
            match judging.worst.get_mut(place) {
                Some(known) if judged.slack() < known.slack() => *known = judged,
                Some(_) => {}
                None => judging.worst.push(judged),
            }
        }
        judging.trial += 1;
        None
    }
}

/// A script part of the way through its tests, so that a page can judge it between frames.
pub struct Judging {
    script: Script,
    /// The place of the seed that runs, and its run once that has begun.
    trial: usize,
    run: Option<Run>,
    worst: Vec<Judged>,
}

impl Judging {
    /// Before the first seed.
    pub fn new(script: Script) -> Self {
        Self { script, trial: 0, run: None, worst: Vec::new() }
    }
}

impl Trial {
    fn new(coding: &Coding, seed: u64) -> Self {
        let variant = coding.variant(seed);
        let mut runs = Vec::<(&RunConfig, Option<Measurement>)>::new();
        for config in [&variant.baseline].into_iter().chain(variant.references.iter().flatten()) {
            if runs.iter().all(|(known, _)| *known != config) {
                let world =
                    World::from_config(&config.with_scenario(Scenario { seed, ..config.scenario.clone() })).ok();
                runs.push((config, world.and_then(|world| measure(coding, &mut Run::new(world), STEPS_MAX).ok()?)));
            }
        }
        let measured = |config: &RunConfig| runs.iter().find(|(known, _)| *known == config)?.1.as_ref();
        let bounds = coding.tests.iter().zip(&variant.references).enumerate().map(|(place, (test, reference))| {
            let unit = reference.as_ref().map_or(Some(1.0), |config| measured(config)?.values[place])?;
            Some(Bounds { min: test.min.map(|min| min * unit), max: test.max.map(|max| max * unit) })
        });
        Self { seed, done: measured(&variant.baseline).map_or(0.0, |plain| plain.done), bounds: bounds.collect() }
    }

    /// The metric of each test under a script, once its run has ended.
    fn advance(&self, coding: &Coding, judging: &mut Judging, steps: u64) -> Result<Option<Vec<Option<f64>>>, Fault> {
        let begun = || {
            script::sliders(coding.role(), &judging.script)?;
            World::from_config(&coding.config(&judging.script, self.seed))
                .map(Run::new)
                .map_err(|problem| Fault::new(0, problem.to_string()))
        };
        let mut run = judging.run.take().map_or_else(begun, Ok)?;
        let Some(Measurement { done, values }) = measure(coding, &mut run, steps)? else {
            judging.run = Some(run);
            return Ok(None);
        };
        let needed = libm::ceil(self.done * DONE_MIN / 100.0);
        if done < needed {
            return Err(Fault::new(0, format!("only {done} tasks were completed: expected at least {needed}")));
        }
        Ok(Some(values))
    }

    fn judge_value(&self, place: usize, value: Option<f64>) -> Judged {
        let Bounds { min, max } = self.bounds[place].unwrap_or(Bounds { min: None, max: None });
        let value = value.filter(|value| value.is_finite() && self.bounds[place].is_some());
        let judged = Judged { passed: false, seed: self.seed, value, min, max, fault: None };
        Judged { passed: judged.slack() >= 0.0, ..judged }
    }
}

/// `None` while the run goes on.
fn measure(coding: &Coding, run: &mut Run, steps: u64) -> Result<Option<Measurement>, Fault> {
    let Run { world, turn_waits } = run;
    let steps = steps.min(STEPS_MAX - world.steps());
    // A run without a sink creates no events, which is faster.
    let has_ended = if coding.tests.iter().any(|test| test.metric == turn_waits::METRIC) {
        world.run_some(Time::NEVER, steps, turn_waits)
    } else {
        world.run_some(Time::NEVER, steps, &mut ())
    };
    if let Some(halt) = world.script_fault() {
        return Err(halt.fault.clone());
    }
    if world.steps() >= STEPS_MAX {
        return Err(Fault::new(0, format!("the run took more than {STEPS_MAX} steps: the script is too slow")));
    }
    if !has_ended {
        return Ok(None);
    }
    let view = world.view();
    // With clients a task is an attempt, and a request is done when it is answered.
    let done = expect::figure(&view, "clients.answered").unwrap_or(view.tally.completed as f64);
    let value = |metric: &str| match metric {
        turn_waits::METRIC => Some(turn_waits.longest(expect::measured(&view, world, "all.response.max")?)),
        _ => expect::measured(&view, world, metric),
    };
    let values = coding.tests.iter().map(|test| value(&test.metric)).collect();
    Ok(Some(Measurement { done, values }))
}
