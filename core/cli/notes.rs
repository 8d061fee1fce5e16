//! Notes (warnings) about a command's input. They are printed to standard error and included in the
//! JSON output.

use super::output;
use serde::Serialize;
use switchyard::race::Setting;
use switchyard::scenario::{Note, RunConfig};
use switchyard_api::scenario::override_pairs;
use switchyard_text::Message;

/// A note from a command that compares several variants ("lanes") of a scenario: `race` or `sweep`.
#[derive(Serialize)]
pub struct LaneNote {
    /// The name of the variant that the note applies to, or `None` if it applies to all.
    lane: Option<String>,
    #[serde(flatten)]
    note: Note,
}

/// A result with its notes, as one JSON object.
#[derive(Serialize)]
pub struct WithNotes<'a, T> {
    #[serde(flatten)]
    pub result: T,
    pub notes: &'a [LaneNote],
}

/// Prints and returns the notes on input that the scenario omits, followed by the notes on scenario
/// settings that have no effect.
pub fn report_run_notes(input: &[String], scenario_notes: Vec<Note>) -> Vec<Note> {
    let notes: Vec<_> = input_notes(input).chain(scenario_notes).collect();
    for note in &notes {
        output::print_note(note);
    }
    notes
}

/// Prints and returns the notes on the input and on each named variant of a scenario. A note that
/// all variants share is reported once. The user has applied `overrides` to all variants.
pub fn report_lane_notes<'a>(
    input: &[String],
    overrides: &[(&str, &str)],
    lanes: impl Iterator<Item = (&'a Setting, &'a RunConfig)>,
) -> Vec<LaneNote> {
    let lanes: Vec<_> = lanes
        .map(|(setting, config)| {
            let mut overrides = overrides.to_vec();
            overrides.extend(override_pairs(&setting.sets));
            (&setting.name, config.notes_after_overrides(&overrides))
        })
        .collect();

    let mut common = lanes.first().map(|(_, notes)| notes.clone()).unwrap_or_default();
    common.retain(|note| lanes.iter().all(|(_, notes)| notes.contains(note)));
    let mut all_notes: Vec<_> = input_notes(input)
        .chain(common.clone())
        .map(|note| LaneNote { lane: None, note })
        .collect();
    for (name, notes) in lanes {
        let specific_notes = notes.into_iter().filter(|note| !common.contains(note));
        all_notes.extend(specific_notes.map(|note| LaneNote { lane: Some(name.clone()), note }));
    }
    for LaneNote { lane, note } in &all_notes {
        match lane {
            Some(lane) => {
                output::print_note(output::escape_controls(&format!("under {lane}, {note}")))
            }
            None => output::print_note(note),
        }
    }
    all_notes
}

fn input_notes(input: &[String]) -> impl Iterator<Item = Note> {
    input.iter().map(|sentence| Note::new("", Message::verbatim(sentence)))
}
