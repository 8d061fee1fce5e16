//! The scheduled inputs (outside actions on a run, such as faults), and the steps of the scenario's
//! script that could not be taken at their time, such as the restart of a node that is up.

use crate::world::World;
use switchyard_scenario::{Note, Step};
use switchyard_text::message;
use switchyard_trace::trace::AnySink;

/// The maximum number of skipped steps that get a note (a warning to the user).
const NOTES_MAX: usize = 20;

/// The inputs that are scheduled for a run.
#[derive(Clone, Default)]
pub(in crate::world) struct Inputs {
    /// All scheduled inputs, each with its time.
    pub script: Vec<Step>,
    /// Whether the caller may still schedule inputs beyond the script. If so, the run does not stop
    /// when it becomes idle.
    pub expects_input: bool,
    /// Whether the run would have stopped as idle if `expects_input` had not been set.
    pub skipped_quiescence: bool,
    /// The length of the scenario's script. Random faults and a user's inputs follow it, and get no
    /// note.
    pub scenario_steps: usize,
    /// The index of the last step in `script` that has cancelled the faults before it.
    pub cancelling_step: Option<usize>,
    /// The notes about skipped steps.
    notes: Vec<Note>,
}

impl Inputs {
    pub fn new(scenario_steps: usize) -> Self {
        Self { scenario_steps, ..Self::default() }
    }
}

impl World {
    /// Returns a note with the reason for each script step that has been skipped so far, up to 20.
    pub fn skipped_steps(&self) -> &[Note] {
        &self.inputs.notes
    }

    /// Returns all notes of the run: the given `notes` about the scenario, followed by those about
    /// skipped steps.
    #[doc(hidden)]
    pub fn append_run_notes(&self, mut notes: Vec<Note>) -> Vec<Note> {
        notes.extend_from_slice(&self.inputs.notes);
        notes
    }

    #[inline(never)]
    pub(in crate::world) fn on_script_step(&mut self, index: usize, sink: &mut AnySink<'_>) {
        let input = self.inputs.script[index].input.clone();
        let can_have_note =
            index < self.inputs.scenario_steps && self.inputs.notes.len() < NOTES_MAX;
        if !can_have_note {
            self.on_input(&input, None, sink);
            return;
        }

        let outcome = self
            .try_input(&input, None, sink)
            .and_then(|()| self.sites().check_transfer_target(&input));
        if let Err(cause) = outcome {
            let reason = message!(
                "was skipped at {}, because {cause}",
                "在 {} 被跳过，因为{cause}",
                self.timeline.now
            );
            self.inputs.notes.push(Note::new(format!("script.{index}"), reason));
        }
    }
}
