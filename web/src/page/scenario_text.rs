//! Runs a scenario that the user has written. Its text stays with the run, as it was typed.

use super::Common;
use crate::dialogs::editor;
use crate::state::Dialog;
use switchyard_api::session::ScenarioSource;
use switchyard_drafts::draft::DraftEdit;
use switchyard_view::library::OpenError;

impl Common {
    /// Runs the scenario in the editor. Under the same title it is a new version of the same work.
    pub(super) fn apply_scenario_text(&mut self, text: &str) {
        let draft_id = editor::draft_id(&self.player.session().borrow(), &self.ui);
        if let Err(error) = self.run_text(text) {
            return self.show_scenario_error(&error, "");
        }

        self.mark_dirty();
        self.ui_mut().dialog = Dialog::None;
        // The draft goes, so its text must be in the address at once.
        self.write_address_after_event();
        if self.draft(draft_id.clone()).text().is_some_and(|draft| **draft == *text) {
            self.edit_draft(draft_id, DraftEdit::Discard);
        }

        // A control of the page writes the scenario anew, and the text must outlast that.
        if self.player.session().borrow().source().is_some() {
            let draft_id = editor::draft_id(&self.player.session().borrow(), &self.ui);
            self.edit_draft(draft_id.clone(), DraftEdit::Replace(text.into()));
            self.edit_draft(draft_id, DraftEdit::SetAside);
        }
    }

    /// Keeps `source` with the run that has just started from it, unless the page would write the
    /// same text by itself.
    pub(super) fn keep_source(&mut self, source: ScenarioSource) {
        if source.text() != source.scenario().to_yaml() {
            self.player.session().borrow_mut().set_source(source);
        }
    }

    fn run_text(&mut self, text: &str) -> Result<(), OpenError> {
        let source = ScenarioSource::parse(text)?;
        let scenario = source.scenario().clone();
        let is_same_work = scenario.title == self.player.session().borrow().scenario().title;
        if is_same_work {
            // The user's text lacks the actions in the run, which must not be lost with it.
            if editor::lacks_inputs(&self.player.session().borrow()) {
                self.set_work_aside();
            }
            self.reload_run(scenario.into())?;
        } else {
            self.replace_run(scenario.into())?;
        }
        self.keep_source(source);
        Ok(())
    }
}
