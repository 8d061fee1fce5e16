//! The file of an exercise, ours or a teacher's: its rules and its words, as they are written.

use super::Exercise;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use switchyard_base::clock::Time;
use switchyard_base::hint;
use switchyard_policies::script::Role;
use switchyard_scenario::is_default;
use switchyard_scenario::{Additions, RunConfig, Scenario, from_text};
use switchyard_trace::predicate::Predicate;

/// The inputs that an exercise may allow: those that the page has a control for.
pub const INPUTS: [&str; 12] = [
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
];

/// An exercise as it is written.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct ExerciseFile {
    /// Counts the releases of a built-in exercise, from 1.
    #[serde(skip_serializing_if = "is_default")]
    pub version: Option<u32>,
    /// What runs.
    #[serde(skip_serializing_if = "is_default")]
    pub title: Words,
    /// What is to be done, or the question of a prediction.
    pub task: Words,
    /// Shown one at a time.
    #[serde(skip_serializing_if = "is_default")]
    pub hints: Vec<Words>,
    /// The key of a built-in scenario, or a whole scenario.
    pub scenario: Value,
    /// What of it is replaced: `path=value`.
    #[serde(skip_serializing_if = "is_default")]
    pub set: Vec<String>,
    /// The moment at which it opens.
    #[serde(skip_serializing_if = "is_default")]
    pub at: Time,
    /// What may be done: some of [`INPUTS`].
    #[serde(skip_serializing_if = "is_default")]
    pub may: Vec<String>,
    /// How often, at most.
    #[serde(skip_serializing_if = "is_default")]
    pub inputs_max: usize,
    /// What must become true, one after the other.
    #[serde(skip_serializing_if = "is_default")]
    pub reach: Vec<Goal>,
    /// What must never be true.
    #[serde(skip_serializing_if = "is_default")]
    pub never: Vec<Goal>,
    /// What must be true in the end.
    #[serde(skip_serializing_if = "is_default")]
    pub end: Vec<Goal>,
    /// The answers of a prediction, in place of goals. The right one is the first that becomes true after `at`.
    #[serde(skip_serializing_if = "is_default")]
    pub choices: Vec<Goal>,
    /// What the script of a code exercise decides. Such an exercise has tests in place of inputs and goals.
    #[serde(skip_serializing_if = "is_default")]
    pub write: Option<Role>,
    /// The source that a student begins with.
    #[serde(skip_serializing_if = "is_default")]
    pub start: String,
    /// With how many seeds a script is run; 0 means 5.
    #[serde(skip_serializing_if = "is_default")]
    pub seeds: u32,
    /// Further forms of a code exercise's scenario, each by its `path=value`. Seeds go round the scenario and these, so that a
    /// script cannot rely on what differs.
    #[serde(skip_serializing_if = "is_default")]
    pub variants: Vec<Vec<String>>,
    /// The seeds among which a student's id chooses. The exercise has to be solvable with each.
    #[serde(skip_serializing_if = "is_default")]
    pub student_seeds: Vec<u64>,
    /// What must hold with every seed.
    #[serde(skip_serializing_if = "is_default")]
    pub tests: Vec<Test>,
}

/// A test of a code exercise: bounds on a metric at the end of the run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Test {
    /// A metric, as `expect` names it, or `turns.longest_wait`.
    pub metric: String,
    /// Its lower bound.
    #[serde(skip_serializing_if = "is_default")]
    pub min: Option<f64>,
    /// Its upper bound.
    #[serde(skip_serializing_if = "is_default")]
    pub max: Option<f64>,
    /// A policy, or `as-is` for the scenario's own. The bounds are then factors on its value with the same seed.
    #[serde(skip_serializing_if = "is_default")]
    pub reference: Option<Value>,
    /// True for a test that only keeps a solution from going too far. It earns its point when a test that is no guard passes.
    #[serde(skip_serializing_if = "is_default")]
    pub guard: bool,
    /// The words that the student reads.
    #[serde(skip_serializing_if = "is_default")]
    pub say: Words,
}

impl Test {
    /// Its words in the language with this tag; the metric where it has none.
    pub fn said(&self, tag: &str) -> &str {
        self.say.translate_or(tag, &self.metric)
    }
}

/// A text: one for all readers, or `{en: …, zh: …}`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Value", into = "Value")]
pub struct Words {
    english: String,
    chinese: String,
}

impl Words {
    fn translate_or<'a>(&'a self, tag: &str, fallback: &'a str) -> &'a str {
        Some(self.say(tag)).filter(|words| !words.is_empty()).unwrap_or(fallback)
    }

    /// In the language with this tag, or else in the other.
    pub fn say(&self, tag: &str) -> &str {
        let is_chinese = self.english.is_empty() || tag.starts_with("zh") && !self.chinese.is_empty();
        if is_chinese { &self.chinese } else { &self.english }
    }
}

impl From<&str> for Words {
    fn from(text: &str) -> Self {
        Self { english: text.to_owned(), chinese: String::new() }
    }
}

impl TryFrom<Value> for Words {
    type Error = &'static str;

    fn try_from(value: Value) -> Result<Self, Self::Error> {
        let text = |key| value[key].as_str().unwrap_or_default().to_owned();
        match &value {
            Value::String(text) => Ok(text.as_str().into()),
            Value::Object(each)
                if each.iter().all(|(tag, text)| ["en", "zh"].contains(&&**tag) && text.is_string()) =>
            {
                Ok(Self { english: text("en"), chinese: text("zh") })
            }
            _ => Err("expected a text, or texts under en and zh"),
        }
    }
}

impl From<Words> for Value {
    fn from(Words { english, chinese }: Words) -> Self {
        if chinese.is_empty() { english.into() } else { serde_json::json!({ "en": english, "zh": chinese }) }
    }
}

/// A sentence about the run, alone or as `{when: …, say: …}` with the words that the student reads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Value")]
#[non_exhaustive]
pub struct Goal {
    /// The sentence.
    pub when: String,
    /// Its words.
    #[serde(skip_serializing_if = "is_default")]
    pub say: Words,
}

impl Goal {
    /// A sentence with its words, which may be empty.
    pub fn new(when: &str, say: &str) -> Self {
        Self { when: when.to_owned(), say: say.into() }
    }

    /// Its words in the language with this tag; the sentence where it has none.
    pub fn said(&self, tag: &str) -> &str {
        self.say.translate_or(tag, &self.when)
    }
}

impl TryFrom<Value> for Goal {
    type Error = &'static str;

    fn try_from(value: Value) -> Result<Self, Self::Error> {
        let is_known = value.as_object().is_none_or(|fields| fields.keys().all(|key| key == "when" || key == "say"));
        let when = value.as_str().or(value["when"].as_str()).filter(|_| is_known);
        let when = when.ok_or("expected a sentence, or one under when with its words under say")?.to_owned();
        Ok(Self { when, say: value.get("say").cloned().map_or(Ok(Words::default()), Words::try_from)? })
    }
}

impl ExerciseFile {
    /// Reads YAML or JSON.
    ///
    /// # Errors
    /// What is wrong with it, with its line.
    pub fn parse(text: &str) -> Result<Self, String> {
        from_text(text).map_err(|error| error.to_string())
    }

    /// The goals in the order in which they are shown and graded.
    pub fn goals(&self) -> impl Iterator<Item = &Goal> {
        self.reach.iter().chain(&self.never).chain(&self.end)
    }

    /// Its rules, with the texts of the scenarios that keys name.
    pub(super) fn to_exercise(&self, key: &'static str, scenarios: &[(&str, &str)]) -> Result<Exercise, String> {
        let (exercise, additions) = self.to_rules(key, scenarios)?;
        additions.is_empty().then_some(exercise).ok_or_else(|| "this scenario needs an Assignment".to_owned())
    }

    /// The same with the later keys of its scenario.
    pub(super) fn to_rules(
        &self,
        key: &'static str,
        scenarios: &[(&str, &str)],
    ) -> Result<(Exercise, Additions), String> {
        let text = match self.scenario.as_str() {
            Some(name) => match scenarios.iter().find(|(known, _)| *known == name) {
                Some((_, text)) => (*text).to_owned(),
                None => return Err(format!("there is no built-in scenario {:?}", hint::short(name))),
            },
            None => self.scenario.to_string(),
        };
        let sets: Vec<_> = self.set.iter().filter_map(|set| set.split_once('=')).collect();
        let RunConfig { scenario, additions, .. } =
            RunConfig::parse_with(&text, &sets).map_err(|error| error.to_string())?;
        if scenario.until.is_none() || sets.len() < self.set.len() {
            return Err("an exercise ends, and replaces values by path=value".to_owned());
        }
        let [reach, never, end] = [&self.reach, &self.never, &self.end].map(|goals| parse_goals(goals, &scenario));
        let version = self.version.unwrap_or(1);
        let may = self.may.clone();
        let inputs_max = self.inputs_max;
        Ok((Exercise { key, version, may, inputs_max, reach: reach?, never: never?, end: end?, scenario }, additions))
    }
}

/// The sentences of goals, checked against the names of a scenario.
pub(super) fn parse_goals(goals: &[Goal], scenario: &Scenario) -> Result<Vec<Predicate>, String> {
    let sentence = |Goal { when: text, .. }: &Goal| {
        let read = Predicate::parse(text).and_then(|read| read.check(&scenario.names()).map(|()| read));
        read.map_err(|mistake| format!("{text:?}: {mistake}"))
    };
    goals.iter().map(sentence).collect()
}
