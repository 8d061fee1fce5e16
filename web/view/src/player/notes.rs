//! A cache for the notes (warnings to the user) about settings that currently have no effect.
//! Computing them reads every task, so they are reused until the policies may have changed.

use crate::program::Program;
use std::rc::Rc;
use switchyard_api::scenario::{Note, Scenario};
use switchyard_api::session::Session;

/// The entry points of the notes, which a [`Program`] may lack.
pub(crate) struct NotesTable {
    of_scenario: fn(&Scenario) -> Vec<Note>,
    update: fn(&mut NotesCache, u32, &Session),
}

pub(crate) static NOTES: NotesTable =
    NotesTable { of_scenario: Scenario::notes, update: NotesCache::update };

/// Returns the notes about `scenario` before it runs.
pub(super) fn notes_of_scenario(scenario: &Scenario) -> Rc<[Note]> {
    Program::current().notes.map_or_else(Rc::default, |table| (table.of_scenario)(scenario).into())
}

#[derive(Default)]
pub(super) struct NotesCache {
    /// The cache key: the run ID, the revision of its history, and the numbers of the scenario's
    /// script steps that were due and skipped.
    key: Option<(u32, u64, usize, usize)>,
    notes: Rc<[Note]>,
}

impl NotesCache {
    pub fn get(&mut self, run: u32, session: &Session) -> Rc<[Note]> {
        if let Some(table) = Program::current().notes {
            (table.update)(self, run, session);
        }
        Rc::clone(&self.notes)
    }

    fn update(&mut self, run: u32, session: &Session) {
        let scenario = session.model();
        let inputs = session.inputs();
        let now = session.now();
        let due = scenario.script.iter().chain(inputs).filter(|step| step.at <= now).count();
        let skipped = session.world().skipped_steps().len();
        let key = Some((run, session.revision(), due, skipped));
        if self.key != key {
            let mut notes = session.scenario().notes_at(now, inputs);
            // After the user has acted, a skipped step is no mistake of the scenario.
            if inputs.is_empty() {
                notes = session.world().append_run_notes(notes);
            }
            *self = Self { key, notes: notes.into() };
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::library;
    use crate::player::Player;
    use switchyard_api::clock::Time;

    #[test]
    fn a_note_is_shown_while_its_cause_is_in_force() {
        let scenario = "{version: 1, until: 9s, nodes: [{}], workload: [{tasks: [{work: 1}]}],
            policies: {binding: late, place: best_fit}, script: [{at: 2s, set_queue: easy}, {at: 4s, set_queue: sjf}]}";
        let mut player = Player::new(library::parse(scenario).unwrap()).unwrap();
        for (seconds, paths) in
            [(1, &[][..]), (3, &["policies.place"]), (5, &[]), (3, &["policies.place"])]
        {
            player.session.borrow_mut().seek(Time(seconds * 1_000_000));
            assert_eq!(
                player
                    .frame()
                    .unused_setting_notes
                    .iter()
                    .map(|note| &*note.path)
                    .collect::<Vec<_>>(),
                paths,
                "{seconds} s"
            );
        }
    }

    #[test]
    fn no_built_in_scenario_has_a_note() {
        for (index, (key, _)) in library::builtins().enumerate() {
            assert_eq!(library::builtin_scenario(index).unwrap().notes(), [], "{key}");
        }
    }
}
