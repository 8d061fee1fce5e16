//! The notes on retry scripts that reached the limit on attempts in the runs of a comparison.

use switchyard_scenario::Note;

/// The first note of each lane (compared setting) on a retry script that was cut short. Later runs
/// of the lane would repeat it with another time.
#[derive(Clone, Debug, Default)]
pub struct AttemptLimitNotes {
    /// The note of each lane, up to the last lane that has one.
    by_lane: Vec<Option<Note>>,
}

impl AttemptLimitNotes {
    /// Records the `note` of a run of `lane`, unless an earlier run of that lane had one.
    pub fn record(&mut self, lane: usize, note: Option<Note>) {
        let Some(note) = note else { return };
        if self.by_lane.len() <= lane {
            self.by_lane.resize(lane + 1, None);
        }
        self.by_lane[lane].get_or_insert(note);
    }

    /// Returns the note of `lane`, if it has one.
    pub fn get(&self, lane: usize) -> Option<&Note> {
        self.by_lane.get(lane)?.as_ref()
    }
}
