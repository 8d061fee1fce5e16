//! A code exercise: a role to write a script for, a script to begin with, and tests.
//!
//! A test bounds a metric, by numbers or by factors on its value under a reference policy. It passes when it holds with every seed.

use super::file::{ExerciseFile, Test};
use super::judge::{Judge, Judged};
use super::turn_waits;
use serde_json::Value;
use switchyard_policies::script::{Role, Script};
use switchyard_scenario::{Bounds, Note, RunConfig, Scenario};

/// The seeds of an exercise that does not say how many, and the most.
const DEFAULT_SEEDS: u32 = 5;
const SEEDS_MAX: u32 = 20;
/// The reference that means the scenario's own policy.
const AS_IS: &str = "as-is";

macro_rules! table {
    ($($key:literal),+ $(,)?) => {
        /// Every built-in code exercise, in the order of the lessons: its key, which is `write-` and its lesson's, and its text.
        pub const CODE_EXERCISES: &[(&str, &str)] =
            &[$((concat!("write-", $key), switchyard_base::static_text!("learn/exercises/", "write-", $key, ".yaml"))),+];
    };
}

table! {
    "queues",
    "shortest",
    "starvation",
    "turns",
    "shares",
    "choices",
    "packing",
    "graphs",
    "autoscaling",
    "retries",
}

/// The rules of a code exercise.
#[derive(Clone, Debug)]
pub struct Coding {
    role: Role,
    start: String,
    seeds: u32,
    pub(super) tests: Vec<Test>,
    /// Invariant: not empty; the first is the exercise's scenario.
    variants: Vec<Variant>,
}

/// One form of the scenario.
#[derive(Clone, Debug)]
pub(super) struct Variant {
    /// Under its own policy.
    pub baseline: RunConfig,
    /// For each test that has a reference, under that policy.
    pub references: Vec<Option<RunConfig>>,
}

impl Coding {
    /// Checks the rules of a file that asks for a script in `role`. Nothing is run or compiled.
    pub(super) fn new(role: Role, file: &ExerciseFile, config: &RunConfig) -> Result<Self, String> {
        let has_others = file.goals().count() + file.choices.len() + file.may.len() + file.inputs_max > 0;
        if has_others || file.tests.is_empty() || file.start.trim().is_empty() {
            return Err("a code exercise has write, start and tests, and no goals, choices or inputs".to_owned());
        }
        if file.seeds > SEEDS_MAX {
            return Err(format!("an exercise has at most {SEEDS_MAX} seeds"));
        }
        if !config.scenario.suits(role) {
            let role = role.key();
            return Err(format!("the scenario of the exercise never calls a {role} script"));
        }
        if file.tests.iter().all(|test| test.guard) {
            return Err("a code exercise has a test that is no guard".to_owned());
        }
        let variant = |sets: &[String]| {
            let sets = sets.iter().map(|set| set.split_once('=')).collect::<Option<Vec<_>>>();
            let baseline = match sets.ok_or("an exercise ends, and replaces values by path=value")? {
                sets if sets.is_empty() => config.clone(),
                sets => config.clone().changed(&sets).map_err(|error| error.to_string())?,
            };
            let references = file.tests.iter().map(|test| check(test, role, &baseline)).collect::<Result<_, _>>()?;
            Ok(Variant { baseline, references })
        };
        let variants = [&[][..]].into_iter().chain(file.variants.iter().map(Vec::as_slice));
        let variants: Vec<_> = variants.map(variant).collect::<Result<_, String>>()?;
        let seeds = if file.seeds == 0 { DEFAULT_SEEDS } else { file.seeds };
        if variants.len() > seeds as usize {
            return Err("a code exercise has more seeds than variants, so that each is run".to_owned());
        }
        Ok(Self { role, start: file.start.clone(), seeds, tests: file.tests.clone(), variants })
    }

    pub(super) fn variant(&self, seed: u64) -> &Variant {
        &self.variants
            [(seed.wrapping_sub(self.variants[0].baseline.scenario.seed) % self.variants.len() as u64) as usize]
    }

    /// What the script decides.
    pub fn role(&self) -> Role {
        self.role
    }

    /// The script that a student begins with.
    pub fn start(&self) -> Script {
        Script::new(&self.start)
    }

    /// The seeds that a student sees: the scenario's own, and those after it.
    pub fn seeds(&self) -> Vec<u64> {
        self.seeds_from(self.variants[0].baseline.scenario.seed)
    }

    /// As many seeds, from another first one.
    pub fn seeds_from(&self, first: u64) -> Vec<u64> {
        (0..self.seeds).map(|place| first.wrapping_add(place.into())).collect()
    }

    /// The run of a script with one seed.
    pub fn scenario(&self, script: &Script, seed: u64) -> Scenario {
        Scenario { seed, ..self.variant(seed).baseline.scenario.clone() }.scripted(self.role, script.clone())
    }

    /// The same with all keys.
    pub fn config(&self, script: &Script, seed: u64) -> RunConfig {
        self.variant(seed).baseline.with_scenario(self.scenario(script, seed))
    }

    /// Returns the notes about likely mistakes in `script`, such as a misspelt function.
    #[doc(hidden)]
    pub fn notes(&self, script: &Script) -> Vec<Note> {
        let path = format!("policies.{}", self.role.key());
        let baseline = &self.variants[0].baseline;
        let baseline_notes = baseline.notes();
        let mut notes = self.config(script, baseline.scenario.seed).notes();
        notes.retain(|note| (note.path == path || note.path.is_empty()) && !baseline_notes.contains(note));
        notes
    }

    /// Scripts that have no idea in them: the start, and rules that look at nothing or only at the clock. A test of an exercise
    /// should be missed by each.
    pub fn trivial_scripts(&self) -> Vec<Script> {
        let (head, bodies): (_, &[_]) = match self.role {
            Role::Queue => ("key(task, now)", &["0", "-task.turn"]),
            Role::Balance => ("pick(task, nodes)", &["nodes[0]", "nodes[random(nodes.len())]"]),
            Role::Place => ("score(task, node)", &["0", "random()"]),
            Role::Retry => ("delay(attempt)", &["()", "1"]),
            _ => ("replicas(metrics)", &["metrics.replicas", "1000", "if metrics.now < 60 { 1000 } else { 1 }"]),
        };
        let others = bodies.iter().map(|body| Script::new(&format!("fn {head} {{ {body} }}")));
        [self.start()].into_iter().chain(others).collect()
    }

    /// The result of each test. For many scripts, one [`Judge`] saves the runs of the references.
    pub fn judge(&self, script: &Script, seeds: &[u64]) -> Vec<Judged> {
        Judge::new(self, seeds).judge(script)
    }
}

/// Checks a test, and returns the scenario under its reference policy if it has one.
fn check(test: &Test, role: Role, config: &RunConfig) -> Result<Option<RunConfig>, String> {
    let Test { metric, min, max, reference, .. } = test;
    let is_finite = min.iter().chain(max).all(|bound| bound.is_finite());
    if min.or(*max).is_none() || !is_finite || min.zip(*max).is_some_and(|(min, max)| min > max) {
        let metric = switchyard_base::hint::short(metric);
        return Err(format!("the test of {metric:?} needs min or max, and min may not exceed max"));
    }
    if metric != turn_waits::METRIC {
        let expect = [(metric.clone(), Bounds::exactly(1.0))].into();
        Scenario { expect, ..config.scenario.clone() }.check().map_err(|problem| problem.message)?;
    }
    let under = |policy: &Value| match policy.as_str() {
        Some(AS_IS) => Ok(config.clone()),
        _ => config.clone().changed(&[(&format!("policies.{}", role.key()), &policy.to_string())]),
    };
    reference.as_ref().map(under).transpose().map_err(|error| error.to_string())
}
