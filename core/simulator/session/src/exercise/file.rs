//! The file format of exercises, built-in or written by a teacher: the rules and the texts shown to
//! the student.

use super::allowed_policies::AllowedPolicies;
use super::design::AllowedChange;
use super::level::Ending;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::hint;
use switchyard_policies::script::Role;
use switchyard_scenario::is_default;
use switchyard_scenario::{Bounds, from_text};
use switchyard_text::{Message, message, phrase};

/// The number of seeds for an exercise that does not specify one.
const DEFAULT_SEEDS: u32 = 5;
const SEEDS_MAX: u32 = 20;

/// The inputs (actions that a student applies to the running simulation) that an exercise may
/// allow, which are those that the web page has a control for. `submit` sends one task like those
/// of the first source, and `drop` and `delay` act on a message in flight.
pub const ALLOWED_INPUTS: &[&str] = &[
    "crash",
    "restart",
    "pause",
    "resume",
    "timeout",
    "isolate",
    "partition",
    "heal",
    "remove_node",
    "set_queue",
    "set_balance",
    "set_place",
    "submit",
    "read",
    "drop",
    "delay",
];

/// The contents of an exercise file.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct ExerciseFile {
    /// The released version of a built-in exercise, starting at 1.
    #[serde(skip_serializing_if = "is_default")]
    pub version: Option<u32>,
    /// The title, which describes the simulated system.
    #[serde(skip_serializing_if = "is_default")]
    pub title: LocalisedText,
    /// The task description, or the question of a prediction (a multiple-choice question about the
    /// run).
    pub task: LocalisedText,
    /// Hints, which are revealed one at a time.
    #[serde(skip_serializing_if = "is_default")]
    pub hints: Vec<LocalisedText>,
    /// The key of a built-in scenario, or a whole scenario.
    pub scenario: Value,
    /// Overrides of the scenario's values, each as `path=value`.
    #[serde(skip_serializing_if = "is_default")]
    pub set: Vec<String>,
    /// The simulated time at which the exercise opens.
    #[serde(skip_serializing_if = "is_default")]
    pub at: Time,
    /// The allowed inputs, a subset of [`ALLOWED_INPUTS`].
    #[serde(skip_serializing_if = "is_default")]
    pub may: Vec<String>,
    /// The policies among which `set_queue`, `set_balance` and `set_place` choose.
    #[serde(skip_serializing_if = "is_default")]
    pub policies: AllowedPolicies,
    /// The maximum number of inputs.
    #[serde(skip_serializing_if = "is_default")]
    pub inputs_max: usize,
    /// Goals that must become true in this order.
    #[serde(skip_serializing_if = "is_default")]
    pub reach: Vec<Goal>,
    /// Conditions that must never be true.
    #[serde(skip_serializing_if = "is_default")]
    pub never: Vec<Goal>,
    /// Goals that must be true at the end of the run.
    #[serde(skip_serializing_if = "is_default")]
    pub end: Vec<Goal>,
    /// The possible answers of a prediction, which has no goals. The correct one is the first to
    /// become true after `at`.
    #[serde(skip_serializing_if = "is_default")]
    pub choices: Vec<Goal>,
    /// The kind of policy that the student writes in a code exercise. Such an exercise has tests
    /// instead of inputs and goals.
    #[serde(skip_serializing_if = "is_default")]
    pub write: Option<Role>,
    /// The source of the starter script.
    #[serde(skip_serializing_if = "is_default")]
    pub start: String,
    /// The number of seeds that a script or a design is run with; 0 means 5.
    #[serde(skip_serializing_if = "is_default")]
    pub seeds: u32,
    /// Variants of a code exercise's scenario, each a list of `path=value` overrides. Successive
    /// seeds cycle through the scenario and its variants, so that a script cannot rely on the
    /// values that differ.
    #[serde(skip_serializing_if = "is_default")]
    pub variants: Vec<Vec<String>>,
    /// The seeds from which a student's ID selects one. The exercise must be solvable with each.
    #[serde(skip_serializing_if = "is_default")]
    pub student_seeds: Vec<u64>,
    /// The tests that a script or a design must pass with every seed.
    #[serde(skip_serializing_if = "is_default")]
    pub tests: Vec<Test>,
    /// The settings that the student may change in a design brief. Its goals are the `tests`.
    #[serde(skip_serializing_if = "is_default")]
    pub changes: Vec<AllowedChange>,
    /// The maximum number of cores of a design.
    #[serde(skip_serializing_if = "is_default")]
    pub budget: Option<f64>,
    /// The rule of the protocol that the scenario switches off, in words.
    #[serde(skip_serializing_if = "is_default")]
    pub rule: LocalisedText,
    /// The number of moves of a good solution. An exercise with a par is a level, which is played
    /// in turns.
    #[serde(skip_serializing_if = "is_default")]
    pub par: usize,
    /// The simulated time that plays after each move of a level; 3 s if absent.
    #[serde(skip_serializing_if = "is_default")]
    pub turn: Option<Duration>,
    /// The conditions that end a turn of a level early.
    #[serde(skip_serializing_if = "is_default")]
    pub wait: Vec<String>,
    /// The ending that a level shows once it is solved.
    #[serde(skip_serializing_if = "is_default")]
    pub ending: Ending,
}

/// A test of a code exercise or a design brief: bounds on a metric at the end of the run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Test {
    /// The name of a metric, as in a scenario's `expect` section, or `turns.longest_wait`.
    pub metric: String,
    /// The metric's lower bound.
    #[serde(skip_serializing_if = "is_default")]
    pub min: Option<f64>,
    /// The metric's upper bound.
    #[serde(skip_serializing_if = "is_default")]
    pub max: Option<f64>,
    /// A reference policy, or `as-is` for the scenario's own. If set, the bounds are multiplied by
    /// the metric's value under that policy with the same seed.
    #[serde(skip_serializing_if = "is_default")]
    pub reference: Option<Value>,
    /// Whether the test only guards against a solution that overshoots. A guard earns its point
    /// only if a test that is not a guard also passes.
    #[serde(skip_serializing_if = "is_default")]
    pub guard: bool,
    /// The description shown to the student.
    #[serde(skip_serializing_if = "is_default")]
    pub say: LocalisedText,
}

impl Test {
    /// Returns the test's description for the tag `language`, or the metric's name if there is no
    /// description.
    pub fn description(&self, language: &str) -> &str {
        self.say.translate_or(language, &self.metric)
    }

    /// Returns the test's bounds, unless they are missing, infinite or in the wrong order.
    pub(super) fn checked_bounds(&self) -> Result<Bounds, Message> {
        let Self { metric, min, max, .. } = self;
        let is_finite = min.iter().chain(max).all(|bound| bound.is_finite());
        if min.or(*max).is_none() || !is_finite || min.zip(*max).is_some_and(|(min, max)| min > max)
        {
            let metric = hint::truncate_for_message(metric);
            return Err(message!(
                "the test of {metric:?} needs min or max, and min may not exceed max",
                "对“{metric}”的测试需要 min 或 max，且 min 不能大于 max"
            ));
        }
        Ok(Bounds { min: *min, max: *max })
    }
}

/// A localised text: either one string for all languages, or `{en: …, zh: …}`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Value", into = "Value")]
pub struct LocalisedText {
    english: String,
    chinese: String,
}

impl LocalisedText {
    fn translate_or<'a>(&'a self, language: &str, fallback: &'a str) -> &'a str {
        let text = self.translate(language);
        if text.is_empty() { fallback } else { text }
    }

    /// Returns the text for the tag `language`, falling back to the other language if it is
    /// missing.
    pub fn translate(&self, language: &str) -> &str {
        let is_chinese =
            self.english.is_empty() || language.starts_with("zh") && !self.chinese.is_empty();
        if is_chinese { &self.chinese } else { &self.english }
    }
}

impl From<&str> for LocalisedText {
    fn from(text: &str) -> Self {
        Self { english: text.to_owned(), chinese: String::new() }
    }
}

impl TryFrom<Value> for LocalisedText {
    type Error = &'static str;

    fn try_from(value: Value) -> Result<Self, Self::Error> {
        let text = |key| value[key].as_str().unwrap_or_default().to_owned();
        match &value {
            Value::String(text) => Ok(text.as_str().into()),
            Value::Object(translations)
                if translations.iter().all(|(language, text)| {
                    ["en", "zh"].contains(&&**language) && text.is_string()
                }) =>
            {
                Ok(Self { english: text("en"), chinese: text("zh") })
            }
            _ => Err(phrase!(
                "expected a text, or texts under en and zh",
                "应为一段文字，或分别写在 en 和 zh 下的文字"
            )
            .localised()),
        }
    }
}

impl From<LocalisedText> for Value {
    fn from(LocalisedText { english, chinese }: LocalisedText) -> Self {
        if chinese.is_empty() {
            english.into()
        } else {
            serde_json::json!({ "en": english, "zh": chinese })
        }
    }
}

/// A predicate about the run, written alone or as `{when: …, say: …}` with a description for the
/// student.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Value")]
#[non_exhaustive]
pub struct Goal {
    /// The source text of the predicate.
    pub when: String,
    /// The description shown to the student.
    #[serde(skip_serializing_if = "is_default")]
    pub say: LocalisedText,
}

impl Goal {
    /// Creates a goal from a predicate's source text and a description, which may be empty.
    pub fn new(predicate: &str, description: &str) -> Self {
        Self { when: predicate.to_owned(), say: description.into() }
    }

    /// Returns the goal's description for the tag `language`, or the predicate's text if there is
    /// no description.
    pub fn description(&self, language: &str) -> &str {
        self.say.translate_or(language, &self.when)
    }
}

impl TryFrom<Value> for Goal {
    type Error = &'static str;

    fn try_from(value: Value) -> Result<Self, Self::Error> {
        let has_valid_keys = value
            .as_object()
            .is_none_or(|fields| fields.keys().all(|key| key == "when" || key == "say"));
        let when = if has_valid_keys { value.as_str().or(value["when"].as_str()) } else { None };
        let when = when
            .ok_or(
                phrase!(
                    "expected a sentence, or one under when with its words under say",
                    "应为一个条件，或写在 when 下的条件和写在 say 下的说明"
                )
                .localised(),
            )?
            .to_owned();

        Ok(Self {
            when,
            say: value
                .get("say")
                .cloned()
                .map_or(Ok(LocalisedText::default()), LocalisedText::try_from)?,
        })
    }
}

impl ExerciseFile {
    /// Reads YAML or JSON.
    ///
    /// # Errors
    /// Returns an error if `text` cannot be parsed as an exercise file. The message includes the
    /// line.
    pub fn parse(text: &str) -> Result<Self, Message> {
        from_text(text).map_err(Message::from_error)
    }

    /// Returns the goals in the order in which they are shown and graded.
    pub fn goals(&self) -> impl Iterator<Item = &Goal> {
        self.reach.iter().chain(&self.never).chain(&self.end)
    }

    /// Returns whether the file has a key of a prediction, or of an exercise that inputs solve.
    pub(super) fn has_input_fields(&self) -> bool {
        self.goals().count() + self.choices.len() + self.may.len() + self.inputs_max > 0
            || !is_default(&self.policies)
    }

    /// Returns whether the file is meant as a design brief, valid or not.
    pub(super) fn is_brief(&self) -> bool {
        !self.changes.is_empty() || self.budget.is_some()
    }

    /// Returns the number of seeds that a script or a design is run with.
    pub(super) fn seed_count(&self) -> Result<u32, Message> {
        match self.seeds {
            0 => Ok(DEFAULT_SEEDS),
            1..=SEEDS_MAX => Ok(self.seeds),
            _ => Err(message!(
                "an exercise has at most {SEEDS_MAX} seeds",
                "一个练习最多有 {SEEDS_MAX} 个随机种子"
            )),
        }
    }
}
