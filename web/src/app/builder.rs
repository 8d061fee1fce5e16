//! Request handling for the system builder, a visual editor of service tiers. An edit reruns the
//! edited scenario, and is undone like any other scenario change.

use super::{App, Msg};
use crate::background::{SearchPool, WorkerMessage};
use crate::browser;
use crate::state::builder::{
    BuildRequest, BuilderState, CapacitySearch, SEARCH_SEED_COUNT, SystemPart,
};
use crate::state::{Banner, Command, Dialog, Mode};
use std::rc::Rc;
use switchyard_api::race::MinimumSearchPlan;
use switchyard_api::scenario::RunConfig;
use switchyard_view::builder::{Edit, Fault, Refusal, RunOutcome, TEMPLATES, TieredSystem};
use switchyard_view::library::OpenError;
use switchyard_view::text::Text;
use yew::Context;

impl App {
    pub(super) fn on_builder_request(&mut self, cx: &Context<Self>, request: BuildRequest) {
        match request {
            BuildRequest::Open(template) => self.open_builder(template),
            BuildRequest::Close => self.ui_mut().mode = Mode::Run,
            BuildRequest::Select(part) => self.with_builder(|builder| {
                builder.selected = part;
                builder.refusal = None;
                builder.shows_controls_on_narrow_screen = true;
            }),
            // The sheet is the panel that holds the controls on a narrow screen.
            BuildRequest::CloseSheet => {
                self.with_builder(|builder| builder.shows_controls_on_narrow_screen = false)
            }
            BuildRequest::ShowYaml(shows_yaml) => {
                self.with_builder(|builder| builder.shows_yaml = shows_yaml)
            }
            BuildRequest::Edit(edit) => self.edit_system(&edit),
            BuildRequest::Prepare(edit) => self.prepare_edit(&edit),
            BuildRequest::Revert => self.revert_design(),
            BuildRequest::Refuse(refusal) => self.show_refusal(refusal),
            BuildRequest::SetSearchVariable(path) => {
                self.with_builder(|builder| builder.search_variable_path = Some(path));
                self.start_search(cx);
            }
            BuildRequest::StartSearch => self.start_search(cx),
            BuildRequest::Cancel => self.with_builder(|builder| builder.search = None),
            BuildRequest::ApplySearchResult => self.apply_search_result(),
        }
    }

    fn with_builder(&mut self, change: impl FnOnce(&mut BuilderState)) {
        if let Some(builder) = self.ui_mut().mode.builder_mut() {
            change(builder);
        }
    }

    fn open_builder(&mut self, template: Option<usize>) {
        // End the comparisons with other policies (the race) and with another history (a branch).
        self.set_race_open(false);
        self.player.compare_branch(None);
        if let Some(template) = template.and_then(|index| TEMPLATES.get(index)) {
            self.begin_scenario(Ok(template.config(self.ui.lang.translate(template.title))), "");
            self.player.set_playing(!browser::prefers_reduced_motion());
        }
        let builder = BuilderState::new(&self.player.session().borrow(), self.player.run_id());
        let ui = self.ui_mut();
        ui.mode = Mode::Builder(builder);
        ui.dialog = Dialog::None;
    }

    /// Synchronises the builder with the run, regardless of how the run was changed.
    pub(super) fn sync_builder_with_run(&mut self) {
        if let Some(old) = self.ui.mode.builder() {
            let frame = &self.frame;
            let is_stale = old.run_id != frame.run_id || old.inputs != frame.session().inputs();
            let mut new = is_stale.then(|| old.for_new_run(frame));

            let current = new.as_ref().unwrap_or(old);
            if current.outcome.is_none()
                && !frame.is_looking_ahead
                && let Some(run) = frame.system()
                && let Some(outcome) = RunOutcome::measure(&current.system, run)
            {
                new = Some(BuilderState { outcome: Some(outcome), ..current.clone() });
            }

            if old.is_search_due {
                self.emit.emit(Command::Build(BuildRequest::StartSearch));
            }
            if let Some(new) = new {
                self.with_builder(|builder| *builder = new);
            }
        }

        if self.ui.mode.builder().is_none_or(|builder| builder.search.is_none()) {
            self.search_pool = None;
        }
    }

    /// Runs `config` with the playhead where it is. The current design becomes the ghost.
    pub(super) fn rerun_design(&mut self, config: RunConfig) -> Result<(), String> {
        let speed = self.player.speed_override();
        self.player.load_design(config)?;
        self.finish_rerun(None, speed);
        Ok(())
    }

    /// Shows a refusal at its control, or in a banner if it belongs to none.
    fn show_refusal(&mut self, refusal: Refusal) {
        if refusal.path.is_empty() {
            let title = self.ui.lang.translate(Text::BuildEditRefused).to_owned();
            self.ui_mut().banner = Some(Banner::error(title, refusal.message));
        } else {
            self.with_builder(|builder| builder.refusal = Some(refusal));
        }
    }

    /// Runs the previous design again. After an undo, that is not the one that another undo gives.
    fn revert_design(&mut self) {
        let previous = self.frame.system().and_then(|system| system.previous.clone());
        if previous.is_some_and(|run| self.rerun_design((*run.config).clone()).is_ok()) {
            self.mark_dirty();
            self.refresh_frame();
        }
    }

    fn prepare_edit(&mut self, edit: &Edit) {
        let Some(builder) = self.ui.mode.builder() else { return };
        let config = self.player.session().borrow().to_config();
        if let Ok(config) = edit.apply(config, &builder.system) {
            self.player.prepare_design(config);
            self.request_animation_frame();
        }
    }

    fn edit_system(&mut self, edit: &Edit) {
        let Some(system) = self.ui.mode.builder().map(|builder| Rc::clone(&builder.system)) else {
            return;
        };
        let config = self.player.session().borrow().to_config();
        let rerun = edit
            .apply(config, &system)
            .and_then(|config| self.rerun_design(config).map_err(OpenError::from));
        if let Err(error) = rerun {
            return self.show_refusal(edit.refusal(&error, &system, self.ui.lang));
        }
        self.mark_dirty();
        self.refresh_frame();
        self.with_builder(|builder| {
            if let Some(part) = part_affected_by(edit, &builder.system) {
                builder.selected = part;
            }
        });
    }

    /// Starts a search, in web workers, for the smallest value of the chosen capacity setting that
    /// meets the latency goal.
    fn start_search(&mut self, cx: &Context<Self>) {
        self.with_builder(|builder| builder.is_search_due = false);
        let Some(builder) = self.ui.mode.builder() else { return };
        let Some((variable, goal)) = builder.search_variable().zip(builder.system.goal.clone())
        else {
            return;
        };
        let mut config = self.player.session().borrow().to_config();
        config.scenario.expect = [(goal.metric.clone(), goal.bounds())].into();
        let plan = MinimumSearchPlan {
            path: variable.path.clone(),
            start: variable.value,
            metric: goal.metric,
            seeds: SEARCH_SEED_COUNT,
        };
        let varied = Some(variable.path.clone());
        let search = CapacitySearch { findings: Rc::default(), progress: Some(0.0) };
        self.with_builder(|builder| {
            builder.search_variable_path = varied;
            builder.search = Some(search);
        });
        match SearchPool::start(config, plan, &cx.link().callback(Msg::FromSearchWorker)) {
            Ok(pool) => self.search_pool = Some(pool),
            Err(error) => self.fail_search(&error),
        }
    }

    pub(super) fn on_search_message(&mut self, message: WorkerMessage) {
        let Some(pool) = &mut self.search_pool else { return };
        let result = match message {
            WorkerMessage::Tried(trial, outcome) => pool.on_trial_finished(trial, outcome),
            WorkerMessage::Failed(error) => Err(error),
            _ => return,
        };
        match result {
            Ok(progress) => {
                let search = CapacitySearch { findings: Rc::new(pool.search.findings()), progress };
                self.search_pool.take_if(|_| progress.is_none());
                self.with_builder(|builder| builder.search = Some(search));
            }
            Err(error) => self.fail_search(&error),
        }
    }

    fn fail_search(&mut self, error: &str) {
        let title = self.ui.lang.translate_with(Text::SweepFailed, &[error]);
        self.ui_mut().banner = Some(Banner::error(title, String::new()));
        self.with_builder(|builder| builder.search = None);
    }

    /// Sets the varied parameter to the minimum that the search found. The findings are kept
    /// because they hold for every value of that parameter.
    fn apply_search_result(&mut self) {
        let Some((search, path)) =
            self.ui.mode.builder().and_then(|builder| {
                builder.search.clone().zip(builder.search_variable_path.clone())
            })
        else {
            return;
        };
        let Some(fewest) = search.findings.fewest else { return };
        self.edit_system(&Edit::set_from_text(&path, &fewest.to_string()));
        self.search_pool = None;
        self.with_builder(|builder| {
            builder.search = Some(CapacitySearch { progress: None, ..search })
        });
    }
}

/// Returns the part of the edited `system` that `edit` added or moved.
fn part_affected_by(edit: &Edit, system: &TieredSystem) -> Option<SystemPart> {
    match edit {
        Edit::AddDownstream(..) | Edit::AddUpstream(_) => {
            Some(SystemPart::Tier(system.tiers.len() - 1))
        }
        Edit::Fault(_, Some(new)) => {
            // The factor of a spike is read back from rates, and may differ by a rounding error.
            let is_new = |fault: &Fault| {
                (fault.kind.key(), &fault.node, fault.from) == (new.kind.key(), &new.node, new.from)
            };
            system.faults.iter().position(is_new).map(SystemPart::Fault)
        }
        _ => None,
    }
}
