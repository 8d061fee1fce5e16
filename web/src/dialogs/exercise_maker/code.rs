//! The form in which a teacher defines a code exercise, and its conversion to an exercise file. The
//! student writes a script for a role, which is a kind of policy.
//!
//! The current run's script is the teacher's solution. It is run against the tests, and left out of
//! the exercise.

use super::bilingual::bilingual;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use switchyard_api::exercise::{ExerciseFile, Test};
use switchyard_api::scenario::Scenario;
use switchyard_api::script::Role;
use switchyard_view::script::comparison::{
    ComparedPolicy, builtin_policy_keys, comparison_metrics,
};
use switchyard_view::text::{Lang, Text};

/// Maximum number of seeds in the form, which is limited because every change runs them all.
pub const SEEDS_MAX: u32 = 10;

/// A test in the form: an upper bound on one of the role's metrics.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct MetricBound {
    /// Index of the metric in `comparison_metrics(role)`.
    #[serde(rename = "measure")]
    pub metric_index: usize,
    /// Index of the reference policy whose result `max` multiplies, or `None` if `max` is an
    /// absolute bound.
    #[serde(rename = "rival")]
    pub reference_policy_index: Option<usize>,
    pub max: f64,
}

/// The specification of the script that the student must write.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CodeExercise {
    pub role: Role,
    /// The source code that the student starts from.
    #[serde(rename = "start")]
    pub starter_code: String,
    pub seeds: u32,
    pub bounds: Vec<MetricBound>,
}

impl CodeExercise {
    /// Creates the form for `role` with one test: the script must do as well as the role's second
    /// reference policy, or its only one. If the role has none, the bound is absolute.
    pub fn new(role: Role) -> Self {
        let starter_code = role.examples().next().map_or("", |example| example.source).to_owned();
        let reference_policy = reference_policies(role).len().min(2).checked_sub(1);
        Self {
            role,
            starter_code,
            seeds: 3,
            bounds: vec![MetricBound {
                metric_index: 0,
                reference_policy_index: reference_policy,
                max: 1.0,
            }],
        }
    }

    /// Writes the code exercise into `file`, and removes the teacher's script from the file's
    /// scenario.
    pub fn write_into(&self, file: &mut ExerciseFile, scenario: &Scenario) {
        if let Some(policies) = file.scenario.get_mut("policies").and_then(Value::as_object_mut) {
            policies.retain(|key, policy| key != self.role.key() || policy.get("script").is_none());
        }
        // `write` names the kind of policy to write.
        file.write = Some(self.role);
        file.start = self.starter_code.clone();
        file.seeds = self.seeds;
        file.tests = self.bounds.iter().filter_map(|bound| self.test(bound, scenario)).collect();
    }

    fn test(&self, bound: &MetricBound, scenario: &Scenario) -> Option<Test> {
        let metric = comparison_metrics(self.role).get(bound.metric_index)?;
        let max = bound.max.to_string();
        let reference_policy = bound
            .reference_policy_index
            .and_then(|index| reference_policies(self.role).get(index).copied());
        let describe = |lang: Lang| match reference_policy
            .map(|key| ComparedPolicy::Builtin(key).name(self.role, lang))
        {
            Some(name) => lang.translate_with(
                Text::MakeFactorSentence,
                &[lang.translate(metric.label), &max, name],
            ),
            None if metric.is_time => lang.translate_with(
                Text::MakeBoundSentence,
                &[lang.translate(metric.label), &format!("{max} s")],
            ),
            None => {
                lang.translate_with(Text::MakeBoundSentence, &[lang.translate(metric.label), &max])
            }
        };
        let mut test = Test::default();
        test.metric = metric.expectation_key(scenario);
        test.max = Some(bound.max);
        test.reference = reference_policy.map(Value::from);
        // The description that the student sees.
        test.say = bilingual(describe);
        Some(test)
    }
}

/// Returns the keys of the built-in policies that a bound can refer to.
pub fn reference_policies(role: Role) -> &'static [&'static str] {
    if role == Role::Autoscaler { &[] } else { builtin_policy_keys(role) }
}
