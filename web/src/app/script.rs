//! Request handling for the user's policy script, whose role is the kind of policy that it
//! implements. Each working version reruns the scenario up to the same simulated time.

use super::App;
use crate::shell::host_messages;
use crate::state::draft::Draft;
use crate::state::script::{EditorState, ScriptRequest, ScriptStatus};
use crate::state::{Banner, Mode, SelectedItem, Ui};
use crate::{browser, page_url};
use std::rc::Rc;
use switchyard_api::clock::Time;
use switchyard_api::interpreter::script_error;
use switchyard_api::scenario::RunConfig;
use switchyard_api::scenario::model::Model;
use switchyard_api::script::{Role, Script, ScriptError};
use switchyard_text::Message;
use switchyard_view::effective;
use switchyard_view::player::Player;
use switchyard_view::script::{compile, infer_role, sample_scenario, trial_run_error};
use switchyard_view::text::Text;

/// Returns the player for a URL with a `write` parameter, running `requested` or else the role's
/// sample scenario. Returns `None` if `key` is not a role or the role has no effect in the
/// scenario.
pub fn initial_player(ui: &mut Ui, key: &str, requested: Option<RunConfig>) -> Option<Player> {
    let role = parse_role(key)?;
    let sample = || {
        let (scenario, at) = sample_scenario(role);
        (scenario.into(), at)
    };
    let (config, at) = requested.map_or_else(sample, |requested| (requested, Time::ZERO));
    if !config.scenario.has_decisions_for(role) {
        return None;
    }
    ui.mode = Mode::Script(EditorState::for_role(&Model::new(&config), role));
    let mut player = Player::new(config).ok()?;
    player.seek(at);
    player.set_playing(false);
    Some(player)
}

/// Parses the value of the `write` parameter. An empty value means the queue role.
fn parse_role(key: &str) -> Option<Role> {
    if key.is_empty() { Some(Role::Queue) } else { Role::from_key(key) }
}

impl App {
    pub(super) fn on_script_request(&mut self, request: ScriptRequest) {
        match request {
            ScriptRequest::Open(role) => self.open_editor(role),
            ScriptRequest::OpenSample(role) => self.open_sample(role),
            ScriptRequest::Close => {
                self.ui_mut().mode = Mode::Run;
                // The stage is the animated picture of the run.
                browser::focus_soon("stage".to_owned());
            }
            ScriptRequest::TrySource(source) => self.try_source(source),
            ScriptRequest::SetParam(name, value) => {
                let Some((role, script)) = self.active_script() else { return };
                // If the script fails with this value, the failure is shown as a halted run.
                let outcome = self.rerun_to_current_time(
                    self.config_with_script(role, script.with(&name, value)),
                );
                self.report_error(outcome);
            }
            ScriptRequest::ShowSeed(seed) => self.show_seed(seed),
            ScriptRequest::Solved => self.post_solved(),
        }
    }

    /// Opens the editor for the URL's `write` parameter. Returns `false` if the URL names no role.
    pub(super) fn open_editor_from_url(&mut self) -> bool {
        page_url::script_role()
            .and_then(|key| parse_role(&key))
            .map(|role| self.open_sample(role))
            .is_some()
    }

    /// Opens a `.rhai` file in the editor of the role whose function it defines, or else in the
    /// editor that is already open.
    pub(super) fn open_script(&mut self, name: &str, bytes: &[u8]) {
        let source =
            String::from_utf8_lossy(bytes).trim_start_matches('\u{feff}').replace("\r\n", "\n");
        let lang = self.ui.lang;
        let open_role = self.ui.mode.editor().map(|editor| editor.role);
        let error_banner = |reason| {
            Some(Banner::error(
                lang.translate_with(Text::FileFailed, &[name]),
                lang.translate(reason).to_owned(),
            ))
        };
        let Some(role) = infer_role(&source).or(open_role) else {
            return self.ui_mut().banner = error_banner(Text::ScriptNoRole);
        };
        if open_role != Some(role) {
            if open_role.is_some() && self.ui.exercise.is_some() {
                return self.ui_mut().banner = error_banner(Text::ScriptOtherRole);
            }
            self.open_editor(role);
        }
        self.ui_mut().mode = Mode::Script(EditorState::untried(role, &source));
    }

    fn open_editor(&mut self, role: Role) {
        // Close the comparisons of policies (the race) and of alternative histories.
        self.set_race_open(false);
        self.player.compare_branch(None);
        let model = Rc::clone(self.player.session().borrow().model());
        let exercise_has_role = self.ui.exercise.as_ref().map(|exercise| {
            exercise.assignment.coding().is_some_and(|code_rules| code_rules.role() == role)
        });
        if exercise_has_role == Some(true) {
            return;
        }
        if exercise_has_role.is_some()
            || !model.written_scenario().has_decisions_for(role)
            || !self.frame.protocol_frames.is_empty()
        {
            return self.open_sample(role);
        }
        let ui = self.ui_mut();
        // Reset the scenario's parameter slider.
        ui.knob = None;
        ui.selected = SelectedItem::System;
        ui.mode = Mode::Script(EditorState::for_role(&model, role));
        browser::focus_soon("script".to_owned());
    }

    fn open_sample(&mut self, role: Role) {
        let (scenario, at) = sample_scenario(role);
        let editor = EditorState::for_role(&Model::from_scenario(&scenario), role);
        self.set_race_open(false);
        if self.begin_scenario(Ok(scenario), "") {
            self.player.seek(at);
            self.player.set_playing(false);
            self.ui_mut().mode = Mode::Script(editor);
            self.ui_mut().exercise = None;
        }
    }

    /// Returns the editor's role and the run's script for that role.
    fn active_script(&self) -> Option<(Role, Script)> {
        let role = self.ui.mode.editor()?.role;
        Some((role, effective::script(self.player.session().borrow().model(), role)?.clone()))
    }

    fn try_source(&mut self, source: Rc<str>) {
        let Some(role) = self.ui.mode.editor().map(|editor| editor.role) else { return };
        let old = self.active_script().map(|(_, script)| script);
        let outcome = compile(role, &source, old.as_ref()).and_then(|script| {
            if old.as_ref() == Some(&script) {
                return Ok(());
            }
            if old.is_some() {
                self.mark_dirty();
            }
            let scenario = self.config_with_script(role, script);
            trial_run_error(&scenario).map_or_else(|| self.rerun_to_current_time(scenario), Err)
        });
        if self.ui.exercise.is_some() || role.examples().all(|example| *example.source != *source) {
            let key = self
                .ui
                .exercise
                .as_ref()
                .map_or_else(|| role.key().to_owned(), |exercise| exercise.draft_key());
            // The stored draft is tied to the running script, so move it to the new version.
            let scripts = [old, self.active_script().map(|(_, script)| script)];
            let [old_base, base] =
                scripts.each_ref().map(|script| script.as_ref().map_or("", Script::source));
            Draft::rebase(&key, old_base, base, &source);
        }
        let status = outcome.map_or_else(ScriptStatus::Faulty, |()| ScriptStatus::Running);
        self.ui_mut().mode = Mode::Script(EditorState { role, source, status });
    }

    /// Returns the current run's configuration, including manual inputs, with `script` as the
    /// policy for `role`. A code exercise uses its own configuration instead.
    fn config_with_script(&self, role: Role, script: Script) -> RunConfig {
        let session = self.player.session().borrow();
        if let Some(code_rules) =
            self.ui.exercise.as_ref().and_then(|exercise| exercise.assignment.coding())
        {
            return code_rules.config(&script, session.model().seed());
        }
        let current = session.to_config();
        let scripted = current.scenario.with_script(role, script);
        let mut config = effective::with_policy_from(&current, scripted, role);
        // The summary and the lanes (the settings that a race compares) describe the previous
        // policy.
        config.scenario.summary.clear();
        config.scenario.lanes.clear();
        config
    }

    /// Replaces the run and seeks to the same simulated time, so that two versions can be compared.
    /// A finished run is shown at its end.
    fn rerun_to_current_time(&mut self, scenario: impl Into<RunConfig>) -> Result<(), ScriptError> {
        let was_playing = self.player.is_playing();
        let speed = self.player.speed_override();
        let at = self.player.target_time();
        let config: RunConfig = scenario.into();
        self.player
            .load(config)
            .map_err(|error| script_error(0, Message::verbatim(error.to_string())))?;
        if let Some(speed) = speed {
            self.player.set_speed(speed);
        }
        self.player.seek(at);
        self.player.set_playing(was_playing);
        self.on_run_replaced();
        Ok(())
    }

    fn report_error(&mut self, outcome: Result<(), ScriptError>) {
        if let (Err(fault), Mode::Script(editor)) = (outcome, &mut self.ui_mut().mode) {
            editor.status = ScriptStatus::Faulty(fault);
        }
    }

    /// Runs the exercise's script with `seed` and seeks to the end, which is the state that the
    /// exercise's tests measure.
    fn show_seed(&mut self, seed: u64) {
        let (Some(exercise), Some((_, script))) = (self.ui.exercise.clone(), self.active_script())
        else {
            return;
        };
        let Some(code_rules) = exercise.assignment.coding() else { return };
        let outcome = self.rerun_to_current_time(code_rules.config(&script, seed));
        self.report_error(outcome);
        self.player.seek(Time::NEVER);
        self.player.set_playing(false);
        browser::focus_soon("stage".to_owned());
    }

    /// Reports a code exercise as solved. There is no completion code, because the script itself is
    /// submitted.
    fn post_solved(&self) {
        let (Some(exercise), Some((_, script))) = (&self.ui.exercise, self.active_script()) else {
            return;
        };
        if self.ui.embed.is_some() {
            exercise.remember_solution(script.source());
            host_messages::post(&[
                ("event", "solved".into()),
                ("code", "".into()),
                ("script", script.source().into()),
            ]);
        } else {
            exercise.store_for_lessons("");
        }
    }
}
