//! The knob of a picture: one setting with a few values, each of which runs the same seed again.

use switchyard::scenario::{Scenario, ScenarioError};

/// What fits a segment in 2 lines: so many letters, or a third as many Chinese characters.
const SEGMENT_BYTES: usize = 26;

/// A setting, and its values in their order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Knob {
    /// The name of the setting.
    pub label: String,
    /// From 2 to 9 values.
    pub choices: Vec<Choice>,
    /// The place of the scenario's own value.
    pub chosen: usize,
    /// True for a quantity, and false for named alternatives.
    pub is_numeric: bool,
}

/// A value of a knob.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The value as it is shown, with its unit.
    pub label: String,
    /// Paths and values, as `--set` takes them; none for the scenario's own value.
    pub sets: Vec<(String, String)>,
}

impl Choice {
    pub(super) fn new(label: impl Into<String>, path: &str, value: impl Into<String>) -> Self {
        Self { label: label.into(), sets: vec![(path.to_owned(), value.into())] }
    }

    /// The label of a segment: a long one loses its explanation in parentheses.
    pub fn short_label(&self) -> &str {
        let name = self.label.split(['(', '（']).next().unwrap_or_default().trim_end();
        if self.label.len() > SEGMENT_BYTES { name } else { &self.label }
    }

    /// The scenario with this value. Its expectations and lanes were about the other value, and are left out.
    ///
    /// # Errors
    /// When the scenario cannot have the value.
    pub fn applied(&self, scenario: &Scenario) -> Result<Scenario, ScenarioError> {
        if self.sets.is_empty() {
            return Ok(scenario.clone());
        }
        let sets: Vec<_> = self.sets.iter().map(|(path, value)| (path.as_str(), value.as_str())).collect();
        let mut scenario = scenario.clone();
        scenario.expect.clear();
        scenario.lanes.clear();
        scenario.changed(&sets)
    }
}

impl Knob {
    /// A knob for a quantity: the `usual` values, ascending, and the scenario's `own` among them.
    pub(super) fn numeric(label: &str, own: f64, usual: &[f64], choice: impl Fn(f64) -> Choice) -> Self {
        let others = || usual.iter().filter(|value| (**value - own).abs() > 1e-6 * own.abs());
        let chosen = others().filter(|value| **value < own).count();
        let mut choices: Vec<_> = others().map(|value| choice(*value)).collect();
        choices.insert(chosen, Choice { sets: Vec::new(), ..choice(own) });
        Self { label: label.to_owned(), choices, chosen, is_numeric: true }
    }

    /// A knob for alternatives, such as policies: the `usual` ones, and the scenario's `own` first if it is none of them.
    pub(super) fn among(label: &str, own: &str, usual: &[&str], choice: impl Fn(&str) -> Choice) -> Self {
        let mut choices: Vec<_> = usual.iter().filter(|key| **key != own).map(|key| choice(key)).collect();
        let chosen = usual.iter().position(|key| *key == own).unwrap_or(0);
        choices.insert(chosen, Choice { sets: Vec::new(), ..choice(own) });
        Self { label: label.to_owned(), choices, chosen, is_numeric: false }
    }
}
