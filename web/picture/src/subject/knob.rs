//! The knob of a picture: one setting with its values, each of which runs the same seed again.

use crate::parts::strip_parenthetical;
use crate::ticks;
use switchyard::scenario::{Scenario, ScenarioError};

/// What fits a segment in 2 lines: so many letters, or a third as many Chinese characters.
const SEGMENT_BYTES: usize = 26;

/// The steps of a quantity from one usual value to the next.
const STEPS: u32 = 8;

/// A setting, and its values in their order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Knob {
    /// The name of the setting.
    pub label: String,
    /// From 2 to 9 alternatives, or the steps of a quantity.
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
    pub overrides: Vec<(String, String)>,
}

impl Choice {
    pub(super) fn new(label: impl Into<String>, path: &str, value: impl Into<String>) -> Self {
        Self { label: label.into(), overrides: vec![(path.to_owned(), value.into())] }
    }

    /// The label of a segment: a long one loses its explanation in parentheses.
    pub fn short_label(&self) -> &str {
        if self.label.len() > SEGMENT_BYTES { strip_parenthetical(&self.label) } else { &self.label }
    }

    /// The scenario with this value. Its expectations and lanes were about the other value, and are left out.
    ///
    /// # Errors
    /// When the scenario cannot have the value.
    pub fn apply_to(&self, scenario: &Scenario) -> Result<Scenario, ScenarioError> {
        if self.overrides.is_empty() {
            return Ok(scenario.clone());
        }
        let sets: Vec<_> = self.overrides.iter().map(|(path, value)| (path.as_str(), value.as_str())).collect();
        let mut scenario = scenario.clone();
        scenario.expect.clear();
        scenario.lanes.clear();
        scenario.changed(&sets)
    }
}

impl Knob {
    /// A value as a sentence names it: a number with what it measures.
    pub fn setting_label(&self, index: usize) -> String {
        let choice = &self.choices[index];
        if self.is_numeric { format!("{} = {}", self.label, choice.label) } else { choice.short_label().to_owned() }
    }

    /// A knob for a quantity: the `usual` values, ascending, with the scenario's `own` and fine steps among them.
    pub(super) fn numeric(label: &str, own: f64, usual: &[f64], choice: impl Fn(f64) -> Choice) -> Self {
        let (below, above) = usual.split_at(usual.partition_point(|value| *value < own));
        let anchors = [below, &[own], above].concat();
        let is_whole = anchors.iter().all(|value| value.fract() == 0.0);
        let steps = anchors.windows(2).flat_map(|pair| between(pair[0], pair[1], is_whole).chain([pair[1]]));
        let own_choice = Choice { overrides: Vec::new(), ..choice(own) };
        let step = |value| Some(choice(value)).filter(|it| it.label != own_choice.label).unwrap_or(own_choice.clone());
        let mut choices: Vec<_> = [anchors[0]].into_iter().chain(steps).map(step).collect();
        choices.dedup_by(|one, other| one.label == other.label);
        let chosen = choices.iter().position(|it| it.overrides.is_empty()).unwrap_or_default();
        Self { label: label.to_owned(), choices, chosen, is_numeric: true }
    }

    /// A knob for alternatives, such as policies: the `usual` ones, and the scenario's `own` first if it is none of them.
    pub(super) fn categorical(label: &str, own: &str, usual: &[&str], choice: impl Fn(&str) -> Choice) -> Self {
        let mut choices: Vec<_> = usual.iter().filter(|key| **key != own).map(|key| choice(key)).collect();
        let chosen = usual.iter().position(|key| *key == own).unwrap_or(0);
        choices.insert(chosen, Choice { overrides: Vec::new(), ..choice(own) });
        Self { label: label.to_owned(), choices, chosen, is_numeric: false }
    }
}

/// Round values that lie strictly between two.
fn between(low: f64, high: f64, is_whole: bool) -> impl Iterator<Item = f64> {
    let step = ticks::axis_max((high - low).max(1e-9) / f64::from(STEPS)).max(if is_whole { 1.0 } else { 0.0 });
    let first = (low / step + 1e-6).floor();
    let multiples = (1..=STEPS).map(move |count| ((first + f64::from(count)) * step * 1e9).round() / 1e9);
    multiples.filter(move |value| *value < high - 1e-6 * step)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quantity_has_round_steps_between_its_usual_values() {
        let labels = |own, usual: &[f64]| {
            let knob = Knob::numeric("", own, usual, |value| Choice::new(value.to_string(), "path", "value"));
            assert_eq!(knob.choices[knob.chosen].label, own.to_string());
            knob.choices.iter().map(|choice| choice.label.as_str()).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(labels(2.0, &[1.0, 2.0, 4.0, 30.0]), "1 2 3 4 5 10 15 20 25 30");
        assert_eq!(labels(0.25, &[0.1]), "0.1 0.12 0.14 0.16 0.18 0.2 0.22 0.24 0.25");
    }
}
