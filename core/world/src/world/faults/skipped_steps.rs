//! The steps of the scenario's script that could not be taken at their time, such as the restart of
//! a node that is up.

use crate::world::World;
use switchyard_scenario::Note;
use switchyard_text::{message, with_bilingual_error};
use switchyard_trace::trace::AnySink;

/// The maximum number of skipped steps that get a note.
const NOTES_MAX: usize = 20;

#[derive(Clone, Default)]
pub(in crate::world) struct SkippedSteps {
    /// The length of the scenario's script. Random faults and a user's inputs follow it, and get no
    /// note.
    steps: usize,
    notes: Vec<Note>,
}

impl SkippedSteps {
    pub fn new(steps: usize) -> Self {
        Self { steps, notes: Vec::new() }
    }
}

impl World {
    /// Returns a note with the reason for each script step that has been skipped so far, up to 20.
    pub fn skipped_steps(&self) -> &[Note] {
        &self.skipped_steps.notes
    }

    /// Returns all notes of the run: the given `notes` about the input, followed by those about
    /// skipped steps.
    #[doc(hidden)]
    pub fn append_skipped_step_notes(&self, mut notes: Vec<Note>) -> Vec<Note> {
        notes.extend_from_slice(&self.skipped_steps.notes);
        notes
    }

    #[inline(never)]
    pub(in crate::world) fn on_script_step(&mut self, index: usize, sink: &mut AnySink<'_>) {
        let input = self.script[index].input.clone();
        if let Err(cause) = with_bilingual_error(|| self.try_input(&input, None, sink))
            && index < self.skipped_steps.steps
            && self.skipped_steps.notes.len() < NOTES_MAX
        {
            let reason = message!(
                "was skipped at {}, because {cause}",
                "在 {} 被跳过，因为{cause}",
                self.now
            );
            self.skipped_steps.notes.push(Note::new(format!("script.{index}"), reason));
        }
    }
}
