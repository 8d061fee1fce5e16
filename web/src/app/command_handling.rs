//! Command handling. Each command changes either the run, through the player, or the UI state.

use super::breadcrumb::describe_command;
use super::builtin::identify_builtin;
use super::{App, Msg};
use crate::shell::files;
use crate::stage::focus::focus_part_soon;
use crate::state::builder::BuildRequest;
use crate::state::exercise::ActiveExercise;
use crate::state::jobs::JobsRequest;
use crate::state::offer::{Offer, Takeover};
use crate::state::picture::PictureRequest;
use crate::state::present::PresentRequest;
use crate::state::share;
use crate::state::{Banner, Command, Dialog, Layout, Mode, Pane, SelectedItem, Ui};
use crate::{browser, page_url, panic_report};
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use switchyard_api::clock::Time;
use switchyard_api::cost;
use switchyard_api::program;
use switchyard_api::scenario::{Input, RunConfig};
use switchyard_text::select_language;
use switchyard_view::effective;
use switchyard_view::library::{self, OpenError, describe_error};
use switchyard_view::panel::{self, Tab};
use switchyard_view::share::FRAGMENT_LENGTH_MAX;
use switchyard_view::text::Text;
use switchyard_view::theme::Theme;
use wasm_bindgen_futures::spawn_local;
use yew::Context;

/// Time for which a toast is shown, in milliseconds.
const TOAST_DURATION_MS: u32 = 2_600;
/// Debounce delay before the address bar is updated, in milliseconds.
const ADDRESS_DEBOUNCE_MS: u32 = 400;

impl App {
    /// Executes the command of an action, or shows the reason why the action has none.
    pub(super) fn on_action_result(&mut self, cx: &Context<Self>, result: Result<Command, String>) {
        match result {
            Ok(command) => self.on_command(cx, command),
            Err(reason) => self.show_toast(cx, reason),
        }
    }

    /// Executes `command`. The match has no wildcard, so an unhandled command is a compile error.
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn on_command(&mut self, cx: &Context<Self>, command: Command) {
        panic_report::record_action(describe_command(&command));
        if self.on_level_command(cx, &command) {
            return;
        }
        if program::is_small() && !self.fits_small_program(&command) {
            return self.hand_over_command(command);
        }
        if self.is_taken_by_story(&command) {
            return self.schedule_url_update(cx);
        }
        self.track_command(&command);
        if !program::is_small() && self.ui.mode.suspends_run() {
            self.return_to_run_if_needed(&command);
        }
        match command {
            Command::Play(playing) => self.player.set_playing(playing),
            Command::Step => _ = self.player.step(),
            Command::StepBack => _ = self.player.step_back(),
            Command::Seek(to) => self.player.seek_gradually(to),
            Command::SeekEnd => self.player.seek_end(),
            Command::Replay => self.player.replay(),
            Command::SetSpeed(speed) => self.player.set_speed(speed),
            Command::AutoSpeed => self.player.set_auto_speed(),
            Command::ApplyInput(input) => self.apply_input(cx, input),
            Command::SendTask => self.send_task(cx),
            Command::KeepScript => self.ui_mut().takeover = Takeover::Declined,

            Command::SwitchBranch(branch) => self.switch_branch(branch),
            Command::Undo => self.undo_or_redo(cx, false),
            Command::Redo => self.undo_or_redo(cx, true),

            Command::BrowseFiles => browser::click("open-file"),
            Command::Reset if self.ui.embed.is_some() && self.open_story_from_url(cx) => {}
            Command::Reset => self.reset_embed_or_exercise(),
            Command::Share if self.ui.mode.cluster().is_some() => {
                self.ui_mut().dialog = Dialog::Cluster
            }
            Command::Share if self.ui.mode.own_raft().is_some() => self.share_own_raft(),
            Command::Share => self.share(),
            Command::LinkCopied(true) => {
                self.show_toast(cx, self.ui.lang.translate(Text::Copied).to_owned())
            }
            Command::LinkCopied(false) => {
                self.show_toast(cx, self.ui.lang.translate(Text::CopyFailed).to_owned())
            }

            Command::Game(request) => self.on_game_request(cx, request),
            Command::Story(request) => self.on_story_request(cx, request),
            Command::Select(subject) => {
                self.pass_focus_to("subject");
                self.close_card();
                select(self.ui_mut(), subject);
            }
            Command::Picture(request) => self.on_picture_request(request),
            Command::ToggleDialog(dialog) => {
                self.ui_mut().dialog = if self.ui.dialog == dialog { Dialog::None } else { dialog }
            }
            Command::CloseDialog => self.ui_mut().dialog = Dialog::None,
            Command::SwitchLanguage => self.switch_language(),
            Command::SetTheme(theme) => self.choose_theme(theme),
            Command::DismissBanner => self.ui_mut().banner = None,
            Command::ShowToast(message) => self.show_toast(cx, message.to_owned()),
            Command::HideNote => self.ui_mut().toast = None,
            Command::DragFile(is_dragging) => self.ui_mut().is_dragging_file = is_dragging,
            Command::CloseTopmost => self.close_topmost(cx),

            // `fits_small_program` keeps the other commands away from the small program.
            _ if program::is_small() => {}

            Command::ExplainEvent(seq) => self.explain_event(seq),
            Command::VisitCause(seq) => self.seek_to_event(seq),
            Command::Fork => self.fork(),
            Command::RenameBranch(branch, name) => self.rename_branch(branch, &name),
            Command::DeleteBranch(branch) => self.delete_branch(branch),
            Command::Compare(branch) => self.compare_branch(branch),
            Command::Jump(kind, direction) => self.jump_to_event(cx, kind, direction),
            Command::SetJumpTarget(kind) => self.ui_mut().jump_target = kind,
            Command::AddBreakpoint(condition) => self.add_breakpoint(condition),
            Command::RemoveBreakpoint(index) => self.player.remove_stop_condition(index),

            Command::OpenBuiltin(index) => self.begin_builtin(index),
            Command::OpenDefaultWithWorkers(workers) => self.begin_scaled(workers),
            Command::StartScenario(config, at) => self.begin_at(*config, at),
            Command::OpenText(text) => self.apply_scenario_text(&text),
            Command::OpenFiles(files) => files::open(files, self.emit.clone()),
            Command::OpenFile(name, bytes) => self.open_file(cx, name, bytes),
            Command::OpenSheet(name, sheet) => {
                self.open_scenario_file(cx, name, sheet.text.into_bytes(), sheet.note)
            }
            Command::Columns(request) => self.on_columns_request(cx, request),
            Command::ReadFailed(name, detail) => self.show_file_error(&name, &detail),
            Command::TryPolicy(input) => self.try_policy(cx, input),
            Command::SetStudent(id) => self.set_student(&id),
            Command::Saved(request) => self.on_save_command(cx, request),
            Command::Database(request) => self.on_database_request(cx, request),

            Command::Cluster(dump) => self.set_cluster_view(cx, dump),
            Command::OwnRaft(address) => self.open_own_raft(cx, address),
            Command::Build(request) => self.on_builder_request(cx, request),
            Command::Brief(request) => self.on_brief_request(cx, request),
            Command::Jobs(request) => self.on_jobs_request(request),
            Command::Script(request) => self.on_script_request(request),
            Command::Present(request) => self.on_presentation_request(cx, request),
            // A race compares sets of policies, called lanes, side by side.
            Command::Race(open) => self.set_race_open(open),
            Command::RaceExactPredictor => self.race_exact_predictor(),
            Command::ShowRaceTab(tab) => {
                if let Some(race) = &mut self.ui_mut().race {
                    race.tab = tab;
                }
            }
            Command::Lanes(request) => self.on_lane_request(request),
            // A sweep repeats the run over a range of parameter values.
            Command::Sweep(request) => self.on_sweep_request(cx, request),

            Command::ShowPicture(shown) => self.ui_mut().prefers_picture = Some(shown),
            Command::SetKnob(index) => self.select_knob_value(index),
            Command::ShowPanel(tab) => self.ui_mut().show_panel(tab),
            Command::PinPanel(pinned_tab) => {
                self.set_layout(Layout { pinned_tab, ..self.ui.layout })
            }
            Command::WidenPanel(is_wide) => self.ui_mut().has_wide_panel = is_wide,
            Command::SetLayout(layout) => self.set_layout(layout),
            Command::ShowDetails(is_shown) => self.show_details(is_shown),
            Command::ShowPane(pane) => self.ui_mut().pane = pane,
            Command::FocusFilter => focus_event_filter(self.ui_mut()),
        }
        self.schedule_url_update(cx);
        self.schedule_autosave(cx);
    }

    pub(super) fn apply_input(&mut self, cx: &Context<Self>, input: Input) {
        // The arrow keys choose each policy on their way through a list, so its card stays open.
        if !input.sets_policy() {
            self.close_card();
        }
        let edited = effective::config_for_input(&self.player.session().borrow(), &input);
        // An exercise is graded on its own scenario, which must stay as it is.
        if let Some(config) = edited
            && self.ui.exercise.is_none()
        {
            if self.begin_scenario(config.map_err(OpenError::from), "") {
                self.mark_dirty();
                self.show_toast(cx, self.ui.lang.translate(Text::RunAgain).to_owned());
            }
            return;
        }

        // A policy change has no effect on a finished run, so replay the run under the new policy.
        if self.frame.at_end() && input.sets_policy() && self.ui.exercise.is_none() {
            self.player.replay();
            self.show_toast(cx, self.ui.lang.translate(Text::RunAgain).to_owned());
        }
        // A change of policy is meant to be compared under the same faults.
        if self.ui.takeover == Takeover::NotOffered && !input.sets_policy() {
            self.ui_mut().takeover = Takeover::Offered;
        }
        match self.player.apply_input(input) {
            Ok(_) => _ = self.restart_race(),
            Err(rejected) => self.report_rejection(Err(rejected)),
        }
    }

    fn send_task(&mut self, cx: &Context<Self>) {
        self.player.rewind_if_over();
        let Some(input) = self.player.session().borrow().task_input() else { return };
        self.apply_input(cx, input);
        self.player.set_playing(true);
    }

    /// Starts the built-in scenario at `index` and adds a history entry, so that the back button
    /// returns to it.
    fn begin_builtin(&mut self, index: usize) {
        let (Some((key, _)), Some(scenario)) =
            (library::builtins().nth(index), library::builtin_config(index))
        else {
            return;
        };
        if self.begin_scenario(Ok(scenario), "") && self.ui.embed.is_none() {
            page_url::push_fragment(key);
            self.last_fragment = page_url::fragment();
        }
    }

    /// Starts the default scenario, resized to this number of workers.
    fn begin_scaled(&mut self, workers: u16) {
        let config = RunConfig::from(switchyard_api::builtin::default_scenario());
        let has_same_size = cost::worker_count(&config.scenario) == u32::from(workers);
        self.begin_scenario(
            Ok(if has_same_size { config } else { cost::scale_config(config, workers) }),
            "",
        );
    }

    fn begin_at(&mut self, scenario: RunConfig, at: Option<Time>) {
        self.ui_mut().dialog = Dialog::None;
        if self.begin_scenario(Ok(scenario), "")
            && let Some(at) = at
        {
            self.player.seek(at);
            self.player.set_playing(false);
        }
    }

    fn apply_scenario_text(&mut self, text: &str) {
        if self.begin_scenario(library::parse(text), "") {
            self.mark_dirty();
            self.ui_mut().dialog = Dialog::None;
        }
    }

    fn set_layout(&mut self, layout: Layout) {
        self.ui_mut().layout = layout;
        layout.save();
    }

    fn show_details(&mut self, shows_details: bool) {
        let has_log = Tab::Log.applies(&self.frame);
        let ui = self.ui_mut();
        let has_other_focus =
            ![Tab::default(), Tab::Log].contains(&ui.tab) || ui.selected != SelectedItem::System;
        if !shows_details {
            // An open panel or a selected event would keep the details open.
            ui.pane = Pane::Stage;
            ui.forget_event();
        } else if has_log && !has_other_focus {
            ui.tab = Tab::Log;
            ui.pane = Pane::Panel;
        }
        self.set_layout(Layout { shows_details, ..self.ui.layout });
    }

    fn switch_language(&mut self) {
        self.ui_mut().lang = self.ui.lang.other();
        select_language(self.ui.lang);
        browser::store("lang", self.ui.lang.tag());
        self.apply_theme();
    }

    fn choose_theme(&mut self, theme: Theme) {
        self.ui_mut().theme = theme;
        browser::store("theme", theme.key());
        self.apply_theme();
    }

    /// Closes the topmost dialog, card, banner or mode. In the scenario builder, closes only the
    /// sheet of controls that covers the diagram on narrow screens. If none of these is open,
    /// selects the whole system.
    fn close_topmost(&mut self, cx: &Context<Self>) {
        if self.ui.dialog != Dialog::None {
            self.ui_mut().dialog = Dialog::None;
        } else if self.ui.picture.is_dismissible() {
            self.on_picture_request(PictureRequest::Dismiss);
        } else if self.ui.banner.is_some() {
            self.ui_mut().banner = None;
        } else if program::is_small() {
            select(self.ui_mut(), SelectedItem::System);
        } else if self.ui.presentation.is_some() {
            self.on_presentation_request(cx, PresentRequest::End)
        } else if self.frame.compared.is_some() {
            self.player.compare_branch(None)
        } else if self.ui.race.is_some() {
            self.set_race_open(false)
        } else if self.ui.mode.jobs().is_some() {
            self.on_jobs_request(JobsRequest::Close)
        } else if self.ui.mode.builder().is_some() {
            self.on_builder_request(cx, BuildRequest::CloseSheet)
        } else {
            let ui = self.ui_mut();
            select(ui, SelectedItem::System);
            ui.pane = Pane::Stage;
        }
    }

    /// Returns the UI state for modification. The state is copied on write, so components that hold
    /// the old state are unaffected.
    pub(super) fn ui_mut(&mut self) -> &mut Ui {
        Rc::make_mut(&mut self.ui)
    }

    /// Shows `message` for a short while.
    pub(super) fn show_toast(&mut self, cx: &Context<Self>, message: String) {
        self.ui_mut().toast = Some(message);
        let link = cx.link().clone();
        self.toast_timer = Some(Timeout::new(TOAST_DURATION_MS, move || {
            link.send_message(Msg::Command(Box::new(Command::HideNote)))
        }));
    }

    /// Starts `scenario`, or shows an error banner. Returns whether the scenario started.
    pub(super) fn begin_scenario(
        &mut self,
        scenario: Result<impl Into<RunConfig>, OpenError>,
        name: &str,
    ) -> bool {
        let result =
            scenario.and_then(|scenario| self.player.load(scenario).map_err(OpenError::from));
        match result {
            Ok(()) => {
                self.discard_autosave();
                self.on_scenario_loaded();
                true
            }
            Err(error) => {
                self.show_scenario_error(&error, name);
                false
            }
        }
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

    /// Resets the UI state that belongs to the previous run. The new run may be a variant of that
    /// run.
    pub(super) fn on_run_replaced(&mut self) {
        let (builtin_index, scaled_workers) = identify_builtin(&self.player);
        let is_sandbox = self.player.is_unscripted_sandbox();
        let ui = self.ui_mut();
        ui.is_sandbox = is_sandbox;
        ui.builtin_index = builtin_index;
        ui.scaled_workers = scaled_workers;
        ui.knob = None;
        ui.story = None;
        ui.awaited_story = None;
        ui.takeover = Takeover::NotOffered;
        ui.forget_event();
    }

    /// Resets the UI for a newly loaded scenario, and opens the panel, exercise and editor that
    /// belong to it.
    pub(super) fn on_scenario_loaded(&mut self) {
        self.cancel_file_load();
        self.on_run_replaced();
        let tab = panel::initial_tab(self.ui.tab, &self.player.session().borrow());
        let exercise = ActiveExercise::from_config(
            self.player.session().borrow().config(),
            self.ui.exercise.as_deref(),
        )
        .map(Rc::new);
        let ui = Rc::make_mut(&mut self.ui);
        ui.exercise = exercise;
        ui.mode.return_to_run();
        ui.choose_mode_for(self.player.session().borrow().config());
        ui.tab = tab;
        ui.forget_selection();
        ui.prefers_picture = None;
        ui.banner = None;
        panic_report::remember_seed(self.player.session().borrow().model().seed());
        self.carry_over_race();
    }

    fn share(&mut self) {
        let fragment = match self.write_url_fragment() {
            Ok(fragment) => fragment,
            Err(length) => {
                let message = self.ui.lang.translate_with(
                    Text::LinkTooLong,
                    &[&length.to_string(), &FRAGMENT_LENGTH_MAX.to_string()],
                );
                // Offer to download the run as a file instead.
                self.ui_mut().offer = Some(Offer::File(message));
                return;
            }
        };

        // The address bar keeps the plain link, so that a reload returns to the current time.
        let fragment = share::replay_fragment_of(&self.player, &self.ui).unwrap_or(fragment);
        let emit = self.emit.clone();
        let is_copied = browser::copy_to_clipboard(&page_url::url_with_fragment(&fragment));
        spawn_local(async move { emit.emit(Command::LinkCopied(is_copied.await)) });
    }

    /// Schedules an update of the address bar, replacing any pending update.
    pub(super) fn schedule_url_update(&mut self, cx: &Context<Self>) {
        let link = cx.link().clone();
        self.address_timer =
            Some(Timeout::new(ADDRESS_DEBOUNCE_MS, move || link.send_message(Msg::WriteAddress)));
    }

    /// Writes the current state into the URL fragment and returns the fragment. If the run is too
    /// long for a link, clears the fragment and returns its length as the error.
    pub(super) fn write_url_fragment(&mut self) -> Result<String, usize> {
        self.player.reach_playhead();
        let fragment = match &self.ui.mode {
            _ if let Some(fragment) = self.story_fragment() => fragment,
            Mode::Game(state) => state.fragment(),
            _ if program::is_small() => share::fragment_of(&self.player, &self.ui),
            Mode::Cluster { dump, .. } => dump.fragment(),
            // The design stays in the browser, so a link to a brief does not give it away.
            Mode::Brief(state) => page_url::exercise_fragment(&state.assignment.link()),
            Mode::OwnRaft { state, .. } => state.address.fragment(),
            Mode::Jobs(jobs) if let Some(address) = &jobs.periodic => address.clone(),
            _ => share::fragment_of(&self.player, &self.ui),
        };
        // A link from the command line may be longer, and has already reached the address bar.
        let is_too_long = fragment.len() > FRAGMENT_LENGTH_MAX && self.ui.mode.own_raft().is_none();
        let fragment = if is_too_long { Err(fragment.len()) } else { Ok(fragment) };
        // An embedded player keeps the URL that the host page's author gave it.
        if self.ui.embed.is_none() {
            page_url::replace_fragment(fragment.as_deref().unwrap_or_default());
        }
        // Read the fragment back, because a browser may refuse the write or escape some characters
        // differently.
        self.last_fragment = page_url::fragment();
        fragment
    }
}

fn select(ui: &mut Ui, subject: SelectedItem) {
    if subject == SelectedItem::System && browser::focus_matches(".side :focus-visible") {
        focus_part_soon(ui.selected.part());
    }
    ui.selected = subject;
    ui.forget_event();
    // An exercise shows its allowed inputs next to the stage, so do not switch panes during one.
    if ui.exercise.is_none() && (ui.pane != Pane::Panel || subject != SelectedItem::System) {
        ui.pane = if subject == SelectedItem::System { Pane::Stage } else { Pane::Details };
    }
}

fn focus_event_filter(ui: &mut Ui) {
    ui.show_panel(if ui.layout.visible_pinned_tab(ui.tab) == Some(Tab::Events) {
        ui.tab
    } else {
        Tab::Events
    });
    // The filter field only exists after the next render.
    browser::focus_soon("event-filter".to_owned());
}
