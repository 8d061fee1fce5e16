//! The part of the maker's form for a code exercise, and what follows from it.
//!
//! The script on the screen is the teacher's solution. It is tried against the tests, and left out of the exercise.

use super::words::bilingual;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use switchyard::exercise::{ExerciseFile, Test};
use switchyard::scenario::Scenario;
use switchyard::script::Role;
use switchyard_picture::script::rivals::{ScheduleAuthor, measures, rival_keys};
use switchyard_picture::text::{Lang, Text};

/// The most seeds that the form takes: every change runs them all.
pub const SEEDS_MAX: u32 = 10;

/// A test as the form has it: an upper bound on one of the role's measures.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Bound {
    /// The place of the measure.
    pub measure: usize,
    /// The place of the rival whose value `max` multiplies; `None` where it is the bound itself.
    pub rival: Option<usize>,
    pub max: f64,
}

/// What the student is to write.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CodeExercise {
    pub role: Role,
    pub start: String,
    pub seeds: u32,
    pub bounds: Vec<Bound>,
}

impl CodeExercise {
    /// The form of a role, with 1 test: as good as the rival that the editor compares with.
    pub fn new(role: Role) -> Self {
        let start = role.examples().next().map_or("", |example| example.source).to_owned();
        let rival = reference_policies(role).len().min(2).checked_sub(1);
        Self { role, start, seeds: 3, bounds: vec![Bound { measure: 0, rival, max: 1.0 }] }
    }

    /// Writes its fields into a file.
    pub fn fill(&self, file: &mut ExerciseFile, scenario: &Scenario) {
        if let Some(policies) = file.scenario.get_mut("policies").and_then(Value::as_object_mut) {
            policies.retain(|key, policy| key != self.role.key() || policy.get("script").is_none());
        }
        file.write = Some(self.role);
        file.start = self.start.clone();
        file.seeds = self.seeds;
        file.tests = self.bounds.iter().filter_map(|bound| self.test(bound, scenario)).collect();
    }

    fn test(&self, bound: &Bound, scenario: &Scenario) -> Option<Test> {
        let measure = measures(self.role).get(bound.measure)?;
        let max = bound.max.to_string();
        let rival = bound.rival.and_then(|place| reference_policies(self.role).get(place).copied());
        let say = |lang: Lang| match rival.map(|key| ScheduleAuthor::Builtin(key).name(self.role, lang)) {
            Some(name) => lang.fill(Text::MakeFactorSaid, &[lang.translate(measure.label), &max, name]),
            None if measure.is_time => {
                lang.fill(Text::MakeBoundSaid, &[lang.translate(measure.label), &format!("{max} s")])
            }
            None => lang.fill(Text::MakeBoundSaid, &[lang.translate(measure.label), &max]),
        };
        let mut test = Test::default();
        test.metric = measure.metric_in(scenario);
        test.max = Some(bound.max);
        test.reference = rival.map(Value::from);
        test.say = bilingual(say);
        Some(test)
    }
}

/// The keys of the built-in policies that a bound can refer to.
pub fn reference_policies(role: Role) -> &'static [&'static str] {
    if role == Role::Autoscaler { &[] } else { rival_keys(role) }
}
