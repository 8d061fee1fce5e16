//! Request handling for design briefs: changes of the design, its check, and the way from a failed
//! goal to its cause.

use super::{App, Msg};
use crate::browser;
use crate::design_check::DesignCheck;
use crate::state::Banner;
use crate::state::brief::{BriefRequest, BriefState, CheckReport, ShownFailure};
use serde_json::Value;
use std::rc::Rc;
use switchyard_api::diagnosis::Diagnosis;
use switchyard_api::exercise::Design;
use switchyard_api::scenario::from_text;
use switchyard_view::builder::brief::{diagnosed_goal, range_ends};
use switchyard_view::builder::{Change, Refusal};
use switchyard_view::text::{Lang, Text};
use yew::Context;

impl App {
    pub(super) fn on_brief_request(&mut self, cx: &Context<Self>, request: BriefRequest) {
        let Some(state) = self.ui.mode.brief().cloned() else { return };
        match request {
            BriefRequest::Change(change) => {
                let refusal = change.and_then(|change| self.change_design(&state, change)).err();
                self.with_brief(|state| state.refusal = refusal);
            }
            BriefRequest::StartOver => {
                if let Err(error) = self.show_design(&state, Design::default()) {
                    self.show_brief_error(error);
                }
            }
            BriefRequest::Check => self.start_check(cx, &state),
            BriefRequest::ShowSeed(seed) => self.show_brief_seed(&state, seed, None),
            BriefRequest::ShowFailure { goal, seed } => {
                self.show_brief_seed(&state, seed, Some(goal))
            }
            BriefRequest::Select(part) => self.with_brief(|state| state.selected = Some(part)),
            BriefRequest::ShowHint(hint) => self.with_brief(|state| state.hint = hint),
        }
    }

    /// Continues the check, and returns whether the page has something new to show.
    pub(super) fn advance_check(&mut self) -> bool {
        let Some(check) = &mut self.design_check else { return false };
        match check.advance() {
            Ok(false) => return false,
            Ok(true) => {
                let results = check.results().to_vec();
                let is_running = !check.is_complete();
                self.with_brief(|state| {
                    let design = state.design.clone();
                    let code = state.assignment.design_code(&design, &results).ok();
                    state.report = Some(CheckReport { design, results, is_running, code });
                });
                if !is_running {
                    self.finish_check();
                }
            }
            Err(error) => {
                self.with_brief(|state| state.report = None);
                self.show_brief_error(error.message);
            }
        }
        true
    }

    /// Cancels a check that nobody waits for, and seeks to the cause of the opened failure once its
    /// run has been simulated.
    pub(super) fn sync_brief_with_run(&mut self) {
        if !self.ui.mode.brief().is_some_and(|state| state.is_checking()) {
            self.design_check = None;
        }
        if let Some((goal, diagnosis)) = self.diagnose_opened_failure() {
            self.player.seek_gradually(diagnosis.at);
            self.player.set_playing(false);
            self.frame = self.player.frame();
            let diagnosis = Some(Rc::new(diagnosis));
            self.with_brief(|state| state.failure = Some(ShownFailure { goal, diagnosis }));
        }
    }

    /// Returns the goal and the explanation of a failure that has none yet. A goal that cannot be
    /// explained leads to the end of the run, where it is measured.
    fn diagnose_opened_failure(&self) -> Option<(usize, Diagnosis)> {
        let state = self.ui.mode.brief()?;
        let index = state.failure.as_ref().filter(|failure| failure.diagnosis.is_none())?.goal;
        let run = &self.frame.system().filter(|system| system.run.end.is_some())?.run;
        let diagnosis = diagnosed_goal(&state.rules().goals()[index])
            .and_then(|goal| run.miss(&goal.metric).cloned())
            .unwrap_or_else(|| {
                let mut unexplained = Diagnosis::default();
                unexplained.at = run.history.end();
                unexplained
            });
        Some((index, diagnosis))
    }

    fn with_brief(&mut self, change: impl FnOnce(&mut BriefState)) {
        if let Some(state) = self.ui_mut().mode.brief_mut() {
            change(state);
        }
    }

    fn change_design(&mut self, state: &BriefState, change: Change) -> Result<(), Refusal> {
        let Change { path, yaml } = change;
        let mut design = state.design.clone();
        // A text that is not YAML is refused like any other value that the brief does not allow.
        let value = from_text(&yaml).unwrap_or_else(|_| Value::from(yaml));
        if let Some(message) = range_message(state, &path, &value, self.ui.lang) {
            return Err(Refusal { path, message });
        }
        design.set(&path, value);
        self.show_design(state, design).map_err(|message| Refusal { path, message })
    }

    fn show_design(&mut self, state: &BriefState, design: Design) -> Result<(), String> {
        let config =
            state.rules().config(&design, state.seed()).map_err(|problem| problem.message)?;
        self.rerun_design(config.clone())?;
        let ui = self.ui_mut();
        if let Some(exercise) = &mut ui.exercise {
            Rc::make_mut(exercise).set_design(design);
        }
        ui.choose_mode_for(&config);
        Ok(())
    }

    /// Shows the run with `seed`, at the same time or at the cause of the goal that it misses.
    fn show_brief_seed(&mut self, state: &BriefState, seed: u64, missed_goal: Option<usize>) {
        // A check ignores manual inputs, so a run that has any does not explain its result.
        if seed != state.seed() || !self.player.session().borrow().inputs().is_empty() {
            let at = self.player.target_time();
            let mut config = self.player.session().borrow().config().clone();
            config.scenario.seed = seed;
            if let Err(error) = self.rerun_from_start(config.clone(), None) {
                return self.show_brief_error(error);
            }
            self.player.seek_gradually(at);
            self.player.set_playing(false);
            self.ui_mut().choose_mode_for(&config);
        }
        let failure = missed_goal.map(|goal| ShownFailure { goal, diagnosis: None });
        self.with_brief(|state| state.failure = failure);
    }

    fn start_check(&mut self, cx: &Context<Self>, state: &BriefState) {
        if !state.can_check() {
            return;
        }
        let config = self.player.session().borrow().config().clone();
        let callback = cx.link().callback(|()| Msg::CheckDue);
        self.design_check = Some(DesignCheck::start(config, state.rules().seeds(), callback));
        self.with_brief(|state| {
            let design = state.design.clone();
            state.report = Some(CheckReport { design, is_running: true, ..CheckReport::default() });
            state.failure = None;
        });
    }

    /// Publishes the completion code of a design that has passed, or opens its first failed goal.
    fn finish_check(&mut self) {
        let Some(state) = self.ui.mode.brief().cloned() else { return };
        if let Some(code) = state.completion_code() {
            self.publish_completion_code(code);
        }
        // A phone has the outcome out of sight, and the focus scrolls to it.
        if browser::is_narrow() {
            self.next_focus = Some(state.completion_code().map_or("brief-goals", |_| "brief-help"));
        }
        let mut goals = 0..state.rules().goals().len();
        if let Some((goal, seed)) =
            goals.find_map(|goal| Some((goal, state.worst_failed_seed(goal)?)))
        {
            self.show_brief_seed(&state, seed, Some(goal));
        }
    }

    fn show_brief_error(&mut self, detail: String) {
        let title = self.ui.lang.translate(Text::BriefCannotRun).to_owned();
        self.ui_mut().banner = Some(Banner::error(title, detail));
    }
}

/// Returns the allowed range of the setting at `path` in its field's unit, if `value` is outside.
fn range_message(state: &BriefState, path: &str, value: &Value, lang: Lang) -> Option<String> {
    let change = state
        .rules()
        .changes()
        .iter()
        .find(|change| change.path == path && !change.allows(value))?;
    let [min, max] = range_ends(&state.system.setting(path, lang)?, change)?;
    let text = if change.whole { Text::BriefWholeRange } else { Text::BriefRange };
    Some(lang.translate_with(text, &[&min.value, &max.value]))
}
