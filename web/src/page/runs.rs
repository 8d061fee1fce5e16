//! The three ways in which the scenario changes. Only [`Common::replace_run`] leaves the user's
//! work, so it alone sets that work aside and begins an entry in the browser's history.

use super::Common;
use super::builtin::identify_builtin;
use crate::panic_report;
use crate::state::exercise::ActiveExercise;
use crate::state::offer::Takeover;
use crate::state::share::LinkParams;
use crate::state::{Banner, Pane, Ui};
use std::rc::Rc;
use switchyard_api::scenario::Scenario;
use switchyard_view::library::{OpenError, describe_error};
use switchyard_view::panel;
use switchyard_view::player::Player;
use switchyard_view::text::Text;

/// A run that takes the place of the present one.
pub enum NewRun {
    /// This scenario plays from its start. Undo returns to the present run.
    Scenario(Box<Scenario>),
    /// This attempt at an exercise waits at its start. Undo returns to the present run.
    Exercise(Box<ActiveExercise>),
    /// This player goes on, with its own history.
    Player(Box<Player>),
}

/// A change of the scenario, as the modes learn of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunChange {
    /// A setting or a script has changed. The page stays as it is.
    Revised,
    /// The present work has been loaded anew, as after Undo or at the restart of an exercise.
    Reloaded,
    /// Another scenario has been started.
    Replaced,
    /// An address or a link with these parameters has been opened. No mode outlasts that.
    Opened(LinkParams),
}

impl From<Scenario> for NewRun {
    fn from(scenario: Scenario) -> Self {
        Self::Scenario(Box::new(scenario))
    }
}

impl From<ActiveExercise> for NewRun {
    fn from(exercise: ActiveExercise) -> Self {
        Self::Exercise(Box::new(exercise))
    }
}

impl From<Player> for NewRun {
    fn from(player: Player) -> Self {
        Self::Player(Box::new(player))
    }
}

impl Common {
    /// Starts another run. The user's unsaved changes go to the saved runs, and Back returns to
    /// them.
    ///
    /// # Errors
    /// Returns the first problem of an invalid scenario. The run is then unchanged.
    pub fn replace_run(&mut self, run: NewRun) -> Result<(), String> {
        self.set_work_aside();
        self.flush_address();
        self.reload_run(run)?;
        self.begin_history_entry();
        if self.ui.builtin_index.is_some() && !self.ui.layout.prefers_details {
            // The details were opened for the previous scenario, and would cover this one's buttons.
            let ui = self.ui_mut();
            ui.layout.shows_details = false;
            ui.pane = Pane::Stage;
        }
        self.run_change = Some(RunChange::Replaced);
        Ok(())
    }

    /// Loads the same work anew, and resets what the page showed of its previous run.
    ///
    /// # Errors
    /// Returns the first problem of an invalid scenario. The run is then unchanged.
    pub fn reload_run(&mut self, run: NewRun) -> Result<(), String> {
        match run {
            NewRun::Scenario(scenario) => self.load(*scenario)?,
            NewRun::Player(player) => self.player.replace(*player),
            NewRun::Exercise(exercise) => {
                self.load(exercise.initial_scenario())?;
                self.player.open_exercise_at(exercise.assignment.file().at);
                self.reset_for_scenario(Some(*exercise));
                return Ok(());
            }
        }
        self.note_reload();
        Ok(())
    }

    /// Updates the page after the player has loaded a variant of the scenario.
    pub fn note_revision(&mut self) {
        let (builtin_index, scaled_workers) = identify_builtin(&self.player);
        let is_sandbox = self.player.is_unscripted_sandbox();
        let is_scheduling_sandbox = self.player.is_scheduling_sandbox();
        let ui = self.ui_mut();
        ui.is_sandbox = is_sandbox;
        ui.is_scheduling_sandbox = is_scheduling_sandbox;
        ui.builtin_index = builtin_index;
        ui.scaled_workers = scaled_workers;
        ui.knob = None;
        ui.takeover = Takeover::NotOffered;
        ui.forget_event();

        panic_report::remember_seed(self.player.session().borrow().model().seed);
        self.note_stale_address();
        self.run_change.get_or_insert(RunChange::Revised);
    }

    /// Lists the user's unsaved changes under the saved runs, and begins a new autosave.
    pub fn set_work_aside(&mut self) {
        self.program.set_work_aside(self);
    }

    /// Replaces the run with `scenario`, or shows why that cannot start. Returns whether it has
    /// started. `name` is the scenario's file name, or empty.
    pub fn begin_scenario(&mut self, scenario: Result<Scenario, OpenError>, name: &str) -> bool {
        let result = scenario.and_then(|scenario| Ok(self.replace_run(scenario.into())?));
        result.map_err(|error| self.show_scenario_error(&error, name)).is_ok()
    }

    /// Shows a banner that explains why a scenario cannot start. `name` is the scenario's file
    /// name, or empty.
    pub(super) fn show_scenario_error(&mut self, error: &OpenError, name: &str) {
        let lang = self.ui.lang;
        let title = lang.translate_with(
            Text::FileFailed,
            &[if name.is_empty() { lang.translate(Text::Scenario) } else { name }],
        );
        let field = if error.is_scenario_field { error.path.clone() } else { String::new() };
        self.ui_mut().banner =
            Some(Banner { field, ..Banner::error(title, describe_error(lang, error)) });
    }

    /// Updates the page after the player has loaded a scenario.
    pub(super) fn note_reload(&mut self) {
        let exercise = self.program.find_exercise(self);
        self.reset_for_scenario(exercise);
    }

    /// Shows the run as a link or a figure asks. The user's preferences and drafts are kept.
    pub(super) fn adopt_view(&mut self, requested: Ui, params: LinkParams) {
        let old = Ui::clone(&self.ui);
        self.ui = Rc::new(Ui {
            lang: old.lang,
            theme: old.theme,
            layout: old.layout,
            mode: old.mode,
            storage: old.storage,
            student: old.student,
            asks_for_student_id: old.asks_for_student_id,
            lasting_student: old.lasting_student,
            is_storage_notice_dismissed: old.is_storage_notice_dismissed,
            has_unsaved_run: old.has_unsaved_run,
            recorder: old.recorder,
            builtin_index: old.builtin_index,
            is_sandbox: old.is_sandbox,
            is_scheduling_sandbox: old.is_scheduling_sandbox,
            scaled_workers: old.scaled_workers,
            exercise: old.exercise,
            ..requested
        });
        self.run_change = Some(RunChange::Opened(params));
    }

    fn load(&mut self, scenario: Scenario) -> Result<(), String> {
        if self.is_shown {
            return self.player.load(scenario);
        }
        // Undo must not lead to a run that was never shown.
        self.player.replace(Player::new(scenario)?);
        Ok(())
    }

    fn reset_for_scenario(&mut self, exercise: Option<ActiveExercise>) {
        self.cancel_file_load();
        self.note_revision();
        let tab = panel::initial_tab(self.ui.tab, &self.player.session().borrow());
        let ui = self.ui_mut();
        ui.exercise = exercise.map(Rc::new);
        ui.tab = tab;
        ui.forget_selection();
        ui.prefers_picture = None;
        ui.banner = None;

        self.run_change = Some(RunChange::Reloaded);
    }
}
