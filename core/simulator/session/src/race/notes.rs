//! The notes (warnings) on the lanes of a race, or on the settings of a parameter sweep.

use super::setting::Setting;
use serde::Serialize;
use switchyard_scenario::{Note, Scenario, override_pairs};

/// A note on one or all of the compared variants (lanes) of a scenario.
#[derive(Serialize)]
pub struct LaneNote {
    /// The name of the variant that the note applies to, or `None` if it applies to all.
    pub lane: Option<String>,
    /// The note.
    #[serde(flatten)]
    pub note: Note,
}

/// Returns the notes that all `lanes` share, and then the remaining notes of each lane. The user
/// has applied `overrides` to all of them.
pub fn lane_notes(overrides: &[(&str, &str)], lanes: &[(&Setting, &Scenario)]) -> Vec<LaneNote> {
    let mut by_lane = Vec::new();
    for (setting, scenario) in lanes {
        let mut overrides = overrides.to_vec();
        overrides.extend(override_pairs(&setting.sets));
        by_lane.push(scenario.notes_after_overrides(&overrides));
    }

    let mut shared = by_lane.first().cloned().unwrap_or_default();
    shared.retain(|note| by_lane.iter().all(|notes| notes.contains(note)));

    let mut all_notes: Vec<_> =
        shared.iter().map(|note| LaneNote { lane: None, note: note.clone() }).collect();
    for ((setting, _), notes) in lanes.iter().zip(by_lane) {
        for note in notes.into_iter().filter(|note| !shared.contains(note)) {
            all_notes.push(LaneNote { lane: Some(setting.name.clone()), note });
        }
    }
    all_notes
}
