//! The notes of a command: told on standard error, and kept for its JSON.

use super::output;
use serde::Serialize;
use switchyard::scenario::{Note, RunConfig};

/// A note of a race or a sweep.
#[derive(Serialize)]
pub struct LaneNote {
    /// The lane or setting; `None` for all of them.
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

/// Tells what of the input is not in the scenario, then what of the scenario has no effect.
pub fn report_run_notes(input: &[String], of_scenario: Vec<Note>) -> Vec<Note> {
    let notes: Vec<_> = of_input(input).chain(of_scenario).collect();
    notes.iter().for_each(output::note);
    notes
}

/// The same for named variants of a scenario. A note that all of them have is told once.
pub fn report_lane_notes<'a>(
    input: &[String],
    lanes: impl Iterator<Item = (&'a String, &'a RunConfig)>,
) -> Vec<LaneNote> {
    let lanes: Vec<_> = lanes.map(|(name, config)| (name, config.notes())).collect();
    let mut common = lanes.first().map(|(_, notes)| notes.clone()).unwrap_or_default();
    common.retain(|note| lanes.iter().all(|(_, notes)| notes.contains(note)));
    let mut all: Vec<_> = of_input(input).chain(common.clone()).map(|note| LaneNote { lane: None, note }).collect();
    for (name, notes) in lanes {
        let own = notes.into_iter().filter(|note| !common.contains(note));
        all.extend(own.map(|note| LaneNote { lane: Some(name.clone()), note }));
    }
    for LaneNote { lane, note } in &all {
        match lane {
            Some(lane) => output::note(output::escape_controls(&format!("under {lane}, {note}"))),
            None => output::note(note),
        }
    }
    all
}

fn of_input(input: &[String]) -> impl Iterator<Item = Note> {
    input.iter().map(|sentence| Note::new("", sentence))
}
