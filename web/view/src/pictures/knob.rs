//! The knob of a picture: one setting that the user can adjust. Each value reruns the scenario with
//! the same seed.

use super::Picture;
use crate::drawing::strip_parenthetical;
use crate::effective;
use crate::text::Lang;
use crate::ticks;
use switchyard_api::diagnosis::Goal;
use switchyard_api::scenario::model::Model;
use switchyard_api::scenario::{Scenario, ScenarioError, override_pairs};
use switchyard_api::subject::PictureKind;

/// The label length that fits in two lines of a segmented button, in bytes. A Chinese character
/// takes three.
const SEGMENT_BYTES: usize = 26;

/// The maximum number of steps between two preset values of a numeric knob.
const STEPS: u32 = 8;

/// An adjustable setting and its possible values, in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Knob {
    /// The name of the setting.
    pub label: String,
    /// The values: 2 to 9 alternatives, or the steps of a numeric setting.
    pub choices: Vec<KnobChoice>,
    /// The index of the scenario's current value in `choices`.
    pub chosen: usize,
    /// Whether the setting is a number rather than a set of named alternatives.
    pub is_numeric: bool,
}

/// A value of a knob.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnobChoice {
    /// The value as it is shown, with its unit.
    pub label: String,
    /// The paths and values to set, as for `--set`. Empty for the scenario's current value. A path
    /// under `policies` means the main policy, which [`Self::apply_to`] changes wherever it is set.
    pub overrides: Vec<(String, String)>,
}

impl KnobChoice {
    pub(super) fn new(label: impl Into<String>, path: &str, value: impl Into<String>) -> Self {
        Self { label: label.into(), overrides: vec![(path.to_owned(), value.into())] }
    }

    /// Returns the label for a segmented button. A long label loses its trailing parenthetical.
    pub fn short_label(&self) -> &str {
        if self.label.len() > SEGMENT_BYTES {
            strip_parenthetical(&self.label)
        } else {
            &self.label
        }
    }

    /// Returns `scenario` with this value applied. Its expected results (`expect`) and policies to
    /// compare (`lanes`) referred to the old value, so they are removed. A design keeps its goals.
    ///
    /// # Errors
    /// Returns an error if the value is invalid for `scenario`.
    pub fn apply_to(&self, scenario: &Scenario) -> Result<Scenario, ScenarioError> {
        if self.overrides.is_empty() {
            return Ok(scenario.clone());
        }

        let model = Model::new(scenario);
        let mut overrides = Vec::new();
        for (path, value) in &self.overrides {
            for path in effective::paths(&model, path) {
                overrides.push((path, value.clone()));
            }
        }

        let mut scenario = scenario.clone();
        if !is_design(&model) {
            scenario.expect.clear();
        }
        scenario.lanes.clear();
        scenario.into_overridden(&override_pairs(&overrides))
    }
}

impl Knob {
    /// Returns the knob of the picture for `scenario`, if it has one.
    pub fn for_scenario(scenario: &Scenario, lang: Lang) -> Option<Self> {
        (Picture::for_scenario(scenario).knob)(&Model::new(scenario), lang)
    }

    /// Returns the choice at `index` as it appears in a sentence. A number is prefixed with the
    /// setting's name.
    pub fn setting_label(&self, index: usize) -> String {
        let choice = &self.choices[index];
        if self.is_numeric {
            format!("{} = {}", self.label, choice.label)
        } else {
            choice.short_label().to_owned()
        }
    }

    /// Creates a numeric knob from the ascending `presets`, the scenario's `current` value, and
    /// finer steps between them.
    pub(super) fn numeric(
        label: &str,
        current: f64,
        presets: &[f64],
        choice: impl Fn(f64) -> KnobChoice,
    ) -> Self {
        let (below, above) = presets.split_at(presets.partition_point(|value| *value < current));
        let anchors = [below, &[current], above].concat();
        let integers_only = anchors.iter().all(|value| value.fract() == 0.0);
        let steps = anchors.windows(2).flat_map(|pair| {
            round_values_between(pair[0], pair[1], integers_only).chain([pair[1]])
        });
        let current_choice = KnobChoice { overrides: Vec::new(), ..choice(current) };
        let step = |value| {
            Some(choice(value))
                .filter(|it| it.label != current_choice.label)
                .unwrap_or(current_choice.clone())
        };
        let mut choices: Vec<_> = [anchors[0]].into_iter().chain(steps).map(step).collect();
        choices.dedup_by(|a, b| a.label == b.label);
        let chosen = choices.iter().position(|it| it.overrides.is_empty()).unwrap_or_default();
        Self { label: label.to_owned(), choices, chosen, is_numeric: true }
    }

    /// Creates a knob for named alternatives, such as policies. If `current` is not among the
    /// `presets`, it comes first.
    pub(super) fn categorical(
        label: &str,
        current: &str,
        presets: &[&str],
        choice: impl Fn(&str) -> KnobChoice,
    ) -> Self {
        let mut choices: Vec<_> =
            presets.iter().filter(|key| **key != current).map(|key| choice(key)).collect();
        let chosen = presets.iter().position(|key| *key == current).unwrap_or(0);
        choices.insert(chosen, KnobChoice { overrides: Vec::new(), ..choice(current) });
        Self { label: label.to_owned(), choices, chosen, is_numeric: false }
    }
}

/// Returns whether `model` is a system whose expectations are all goals, as in the builder, and
/// not a record of what one setting does.
pub(super) fn is_design(model: &Model) -> bool {
    PictureKind::from_model(model) == PictureKind::System
        && Goal::all(model).len() == model.expect.len()
}

/// Returns round values strictly between `low` and `high`.
fn round_values_between(low: f64, high: f64, integers_only: bool) -> impl Iterator<Item = f64> {
    // Round the step up to a round number, as for the top of a chart's axis.
    let step = ticks::axis_max((high - low).max(1e-9) / f64::from(STEPS)).max(if integers_only {
        1.0
    } else {
        0.0
    });
    let first = (low / step + 1e-6).floor();
    let multiples =
        (1..=STEPS).map(move |count| ((first + f64::from(count)) * step * 1e9).round() / 1e9);
    multiples.filter(move |value| *value < high - 1e-6 * step)
}

#[cfg(test)]
mod scope_tests;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numeric_knob_has_round_steps_between_its_presets() {
        let labels = |current, presets: &[f64]| {
            let knob = Knob::numeric("", current, presets, |value| {
                KnobChoice::new(value.to_string(), "path", "value")
            });
            assert_eq!(knob.choices[knob.chosen].label, current.to_string());
            knob.choices.iter().map(|choice| choice.label.as_str()).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(labels(2.0, &[1.0, 2.0, 4.0, 30.0]), "1 2 3 4 5 10 15 20 25 30");
        assert_eq!(labels(0.25, &[0.1]), "0.1 0.12 0.14 0.16 0.18 0.2 0.22 0.24 0.25");
    }
}
