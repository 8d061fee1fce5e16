//! The system builder, a visual editor of service tiers. An edit reruns the edited scenario, and is
//! undone like any other scenario change.

mod search_pool;
mod state;
mod view;

pub use state::{BuildRequest, SystemPart};

use crate::background::WorkerMessage;
use crate::page::{Answer, Common, Mode, Opened, Opening, Response, RunChange};
use crate::state::mode::{ModeFacts, ModeRequest};
use crate::state::{Banner, Command, Dialog, Scene};
use search_pool::SearchPool;
use state::{BuilderState, CapacitySearch, SEARCH_SEED_COUNT};
use std::rc::Rc;
use switchyard_api::race::MinimumSearchPlan;
use switchyard_navigation::Place;
use switchyard_view::builder::{
    Edit, Fault, Refusal, RunOutcome, TEMPLATES, TieredSystem, late_fault_starts,
};
use switchyard_view::library::OpenError;
use switchyard_view::text::Text;
use yew::Html;

/// The parameter of a link that opens the builder.
const LINK_PARAM: &str = "build";

/// The open builder.
struct Builder {
    state: BuilderState,
    /// The workers of the capacity search, while one is in progress.
    pool: Option<SearchPool>,
}

/// Opens the builder on a template, on the current run, or on the run of a link that asks for it.
pub fn open(opening: Opening, common: &mut Common) -> Opened {
    let token = match opening {
        Opening::Command(Command::OpenBuilder(template)) => {
            if let Some(template) = template.and_then(|index| TEMPLATES.get(index)) {
                common.begin_scenario(Ok(template.scenario(common.translate(template.title))), "");
                common.player.set_playing(!common.device.prefers_reduced_motion);
            }
            common.end_comparisons();
            common.ui_mut().dialog = Dialog::None;
            Some("")
        }
        Opening::Run(params) if common.ui.embed.is_none() => {
            params.get(LINK_PARAM).map(String::as_str)
        }
        _ => None,
    };

    // An exercise is graded on its own scenario, which must stay as it is.
    if common.ui.exercise.is_some() {
        return Opened::No;
    }
    let Some(token) = token else { return Opened::No };
    let player = &common.player;
    let state = BuilderState::from_link_token(token, &player.session().borrow(), player.run_id());
    Opened::mode(Builder { state, pool: None })
}

impl Mode for Builder {
    fn describe(&self, facts: &mut ModeFacts, _: &Common) {
        facts.key = "builder";
        facts.place = Some(Place::Build);
        facts.link_params = vec![(LINK_PARAM, self.state.link_token())];
        facts.is_designing = true;
    }

    fn view(&self, scene: &Scene) -> Html {
        view::builder(scene, &self.state)
    }

    fn timeline_parts(&self, scene: &Scene) -> [Html; 2] {
        view::timeline_parts(scene, &self.state)
    }

    fn on_request(&mut self, request: &ModeRequest, common: &mut Common) -> Response {
        let Some(request) = request.get() else { return Response::Unchanged };
        let state = &mut self.state;
        match request {
            BuildRequest::Select(part) => {
                state.selected = part;
                state.refusal = None;
                state.shows_controls_on_narrow_screen = true;
            }
            // The sheet is the panel that holds the controls on a narrow screen.
            BuildRequest::CloseSheet => state.shows_controls_on_narrow_screen = false,
            BuildRequest::ShowYaml(shows_yaml) => state.shows_yaml = shows_yaml,
            BuildRequest::Edit(edit) => self.edit_system(&edit, common),
            BuildRequest::Prepare(edit) => {
                let scenario = common.player.session().borrow().to_scenario();
                if let Ok(scenario) = edit.apply(scenario, &state.system) {
                    common.player.prepare_design(scenario);
                }
                // This is no action of the user yet.
                return Response::Unchanged;
            }
            BuildRequest::Revert => revert_design(common),
            BuildRequest::Refuse(refusal) => self.show_refusal(refusal, common),
            BuildRequest::SetSearchVariable(path) => {
                state.search_variable_path = Some(path);
                self.start_search(common);
            }
            BuildRequest::StartSearch => self.start_search(common),
            BuildRequest::Cancel => state.search = None,
            BuildRequest::ApplySearchResult => self.apply_search_result(common),
        }
        Response::Done
    }

    fn on_command(&mut self, command: &Command, common: &mut Common) -> Response {
        match command {
            Command::ShowPanel(_) | Command::FocusFilter => Response::GiveWay,
            Command::CloseTopmost if !common.covers_mode() => {
                self.state.shows_controls_on_narrow_screen = false;
                Response::Done
            }
            _ => Response::Pass,
        }
    }

    fn on_answer(&mut self, answer: &Answer, common: &mut Common) -> Response {
        let (Answer::Worker(worker, message), Some(pool)) = (answer, &mut self.pool) else {
            return Response::Pass;
        };
        let result = match message {
            _ if !pool.has_worker(*worker) => return Response::Pass,
            WorkerMessage::Tried(trial, outcome) => {
                pool.on_trial_finished(*trial, outcome.clone(), common)
            }
            WorkerMessage::Failed(error) => Err(error.clone()),
            _ => return Response::Unchanged,
        };

        match result {
            Ok(progress) => {
                let findings = Rc::new(pool.search.findings());
                self.state.search = Some(CapacitySearch { findings, progress });
            }
            Err(error) => {
                let title = common.ui.lang.translate_with(Text::SweepFailed, &[&error]);
                common.ui_mut().banner = Some(Banner::error(title, String::new()));
                self.state.search = None;
            }
        }
        self.stop_idle_workers(common);
        Response::Done
    }

    /// Synchronises the builder with the run, regardless of how the run was changed.
    fn after_frame(&mut self, common: &mut Common) {
        let (state, frame) = (&mut self.state, &common.frame);
        let is_search_due = state.is_search_due;
        if state.run_id != frame.run_id || state.inputs != frame.session().inputs() {
            *state = state.for_new_run(frame);
        }
        if state.outcome.is_none()
            && !frame.is_looking_ahead
            && let Some(run) = frame.system()
        {
            state.outcome = RunOutcome::measure(&state.system, run);
        }

        if is_search_due {
            self.start_search(common);
        }
        self.stop_idle_workers(common);
    }

    /// Keeps the builder open, except in an exercise. For another scenario it starts afresh.
    fn survives(&mut self, change: &RunChange, common: &mut Common) -> bool {
        if *change == RunChange::Replaced {
            let fresh =
                BuilderState::new(&common.player.session().borrow(), common.player.run_id());
            self.state = BuilderState { shows_yaml: self.state.shows_yaml, ..fresh };
        }
        common.ui.exercise.is_none()
    }

    fn leave(&mut self, common: &mut Common) {
        if let Some(pool) = self.pool.take() {
            pool.stop(common);
        }
    }
}

impl Builder {
    /// Shows a refusal at its control, or in a banner if it belongs to none.
    fn show_refusal(&mut self, refusal: Refusal, common: &mut Common) {
        if refusal.path.is_empty() {
            common.show_error(Text::BuildEditRefused, refusal.message);
        } else {
            self.state.refusal = Some(refusal);
        }
    }

    fn edit_system(&mut self, edit: &Edit, common: &mut Common) {
        let system = Rc::clone(&self.state.system);
        let scenario = common.player.session().borrow().to_scenario();
        let rerun = edit
            .apply(scenario, &system)
            .and_then(|scenario| common.rerun_design(scenario).map_err(OpenError::from));
        if let Err(error) = rerun {
            return self.show_refusal(edit.refusal(&error, &system, common.ui.lang), common);
        }

        common.mark_dirty();
        self.state = self.state.for_new_run(&common.player.frame());
        if let Some(part) = part_affected_by(edit, &self.state.system) {
            self.state.selected = part;
        }
    }

    /// Starts a search, in web workers, for the smallest value of the chosen capacity setting that
    /// meets the latency goal.
    fn start_search(&mut self, common: &mut Common) {
        self.state.is_search_due = false;
        let state = &self.state;
        let Some((variable, goal)) = state.search_variable().zip(state.system.goal.clone()) else {
            return;
        };
        let mut scenario = common.player.session().borrow().to_scenario();
        if !late_fault_starts(&scenario).is_empty() {
            return;
        }
        scenario.expect = [(goal.metric.clone(), goal.bounds())].into();
        let plan = MinimumSearchPlan {
            path: variable.path.clone(),
            start: variable.value,
            metric: goal.metric,
            seeds: SEARCH_SEED_COUNT,
        };

        self.state.search_variable_path = Some(plan.path.clone());
        self.state.search = Some(CapacitySearch { findings: Rc::default(), progress: Some(0.0) });
        if let Some(earlier) = self.pool.replace(SearchPool::start(scenario, plan, common)) {
            earlier.stop(common);
        }
    }

    /// Ends the workers unless a search is in progress.
    fn stop_idle_workers(&mut self, common: &mut Common) {
        let is_searching = self.state.search.as_ref().is_some_and(|it| it.progress.is_some());
        if let Some(pool) = self.pool.take_if(|_| !is_searching) {
            pool.stop(common);
        }
    }

    /// Sets the varied parameter to the minimum that the search found. The findings are kept
    /// because they hold for every value of that parameter.
    fn apply_search_result(&mut self, common: &mut Common) {
        let (Some(search), Some(path)) =
            (self.state.search.clone(), self.state.search_variable_path.clone())
        else {
            return;
        };
        let Some(fewest) = search.findings.fewest else { return };
        self.edit_system(&Edit::set_from_text(&path, &fewest.to_string()), common);
        self.state.search = Some(CapacitySearch { progress: None, ..search });
    }
}

/// Runs the previous design again. After an undo, that is not the one that another undo gives.
fn revert_design(common: &mut Common) {
    let previous = common.frame.system().and_then(|system| system.previous.clone());
    if previous.is_some_and(|run| common.rerun_design((*run.scenario).clone()).is_ok()) {
        common.mark_dirty();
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
