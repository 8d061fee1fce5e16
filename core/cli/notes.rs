//! Notes (warnings) about a command's input. They are printed to standard error and included in the
//! JSON output.

use super::output;
use serde::Serialize;
use switchyard_api::race::{LaneNote, Setting, lane_notes};
use switchyard_api::scenario::{Note, Scenario};
use switchyard_text::Message;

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
    lanes: impl Iterator<Item = (&'a Setting, &'a Scenario)>,
) -> Vec<LaneNote> {
    let lanes: Vec<_> = lanes.collect();
    let general = input_notes(input).chain(replaced_override_notes(overrides, &lanes));
    let mut all_notes: Vec<_> = general.map(|note| LaneNote { lane: None, note }).collect();
    all_notes.extend(lane_notes(overrides, &lanes));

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

/// Returns a note for each of the user's `overrides` that sets a part of something which every
/// variant replaces as a whole.
fn replaced_override_notes(
    overrides: &[(&str, &str)],
    lanes: &[(&Setting, &Scenario)],
) -> Vec<Note> {
    let mut notes = Vec::new();
    for (path, _) in overrides {
        let replaces_whole =
            |setting: &Setting| setting.sets.iter().any(|(whole, _)| is_part_of(path, whole));
        if !lanes.is_empty() && lanes.iter().all(|(setting, _)| replaces_whole(setting)) {
            let sentence = output::escape_controls(&format!(
                "--set {path} has no effect, because every run replaces what contains it; set it \
                 in the runs that need it"
            ));
            notes.push(Note::new("", Message::verbatim(sentence)));
        }
    }
    notes
}

/// Returns whether `path` lies inside `whole`. Either may leave out the section `policies`.
fn is_part_of(path: &str, whole: &str) -> bool {
    let path = path.strip_prefix("policies.").unwrap_or(path);
    let whole = whole.strip_prefix("policies.").unwrap_or(whole);
    path.strip_prefix(whole).is_some_and(|rest| rest.starts_with('.'))
}

fn input_notes(input: &[String]) -> impl Iterator<Item = Note> {
    input.iter().map(|sentence| Note::new("", Message::verbatim(sentence)))
}
