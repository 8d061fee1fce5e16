//! Command handling: each command changes the run through the player, or the user's choices.

use super::breadcrumb::describe;
use super::builtin::identify_builtin;
use super::{App, Msg, script};
use crate::state::builder::BuildRequest;
use crate::state::cluster::ClusterDump;
use crate::state::exercise::ActiveExercise;
use crate::state::jobs::{JobTable, JobsRequest};
use crate::state::offer::Offer;
use crate::state::present::PresentRequest;
use crate::state::script::EditorState;
use crate::state::share::{self, LoadedLink};
use crate::state::{Banner, Command, Dialog, Layout, Pane, Selected, Ui, about_attribute};
use crate::{address, browser, crash_box};
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use switchyard::clock::Time;
use switchyard::scenario::{Input, RunConfig};
use switchyard::{cost, link};
use switchyard_picture::library::{self, OpenError, describe_error};
use switchyard_picture::panel::{self, Tab};
use switchyard_picture::player::Player;
use switchyard_picture::share::FRAGMENT_MAX;
use switchyard_picture::text::{Text, TranslateError as _};
use switchyard_picture::theme::Theme;
use wasm_bindgen_futures::spawn_local;
use yew::Context;

/// How long a note stays, in milliseconds.
const NOTE_MS: u32 = 2_600;
/// How long the address waits for more changes, in milliseconds.
const ADDRESS_MS: u32 = 400;

/// The run that the page opens on: the one in the address, or the default one.
pub fn first_run(ui: &mut Ui) -> Player {
    let fragment = address::fragment();
    if let Some(jobs) = JobTable::of_fragment(&fragment)
        && let Ok(player) = Player::new(jobs.config())
    {
        ui.jobs = Some(jobs);
        return player;
    }
    if let Some(key) = address::exercise()
        && !link::is_link(&fragment)
        && let Some(player) = exercise(ui, &key)
    {
        return player;
    }
    let named = address::scenario().and_then(|key| index_of(&key));
    if let Some(key) = address::script_role()
        && !link::is_link(&fragment)
        && let Some(player) = script::initial_player(ui, &key, named.and_then(library::builtin))
    {
        return player;
    }
    let fragment = if named.is_some() { String::new() } else { fragment };
    if !fragment.is_empty() {
        ui.cluster = ClusterDump::of_link(&fragment);
    }
    if !fragment.is_empty() && ui.cluster.is_none() {
        match share::open_fragment(&fragment) {
            Ok(shared) => return apply_loaded_link(ui, shared),
            Err(detail) => {
                let detail = ui.lang.translate_error(&detail);
                ui.banner = Some(Banner::error(ui.lang.translate(Text::LinkFailed).to_owned(), detail));
            }
        }
    }
    let player = library::builtin(named.unwrap_or(0)).and_then(|scenario| Player::new(scenario).ok());
    let mut player = player.expect("a test begins every built-in scenario");
    if named.is_some() {
        ui.tab = panel::initial_tab(ui.tab, &player.session().borrow());
    }
    if ui.cluster.is_some() {
        player.set_playing(false);
    }
    (ui.builtin_index, ui.scaled_workers) = identify_builtin(&player);
    crash_box::remember_seed(player.session().borrow().scenario().seed);
    player
}

/// The place of the built-in scenario with this key.
fn index_of(key: &str) -> Option<usize> {
    library::builtins().position(|(known, _)| known == key)
}

/// The run of an exercise, at its start; `None` and a banner when the key or the link names none.
fn exercise(ui: &mut Ui, key: &str) -> Option<Player> {
    let opened = ActiveExercise::parse(key).map_err(|detail| {
        Banner::error(ui.lang.translate(Text::LinkFailed).to_owned(), ui.lang.translate_error(&detail))
    });
    let task = opened.map_err(|banner| ui.banner = Some(banner)).ok()?;
    let mut player = Player::new(task.assignment.config()).ok()?;
    player.open_exercise_at(task.assignment.file().at);
    ui.tab = panel::initial_tab(ui.tab, &player.session().borrow());
    ui.editor = EditorState::of(task.scenario(), Some(&task));
    ui.exercise = Some(Rc::new(task));
    crash_box::remember_seed(player.session().borrow().scenario().seed);
    Some(player)
}

/// Shows what was shared; language, theme and layout stay the reader's own.
fn apply_loaded_link(ui: &mut Ui, mut shared: LoadedLink) -> Player {
    if let Some(turned) = &shared.ui.knob
        && !turned.base_scenario.runs_like(shared.player.session().borrow().scenario())
    {
        shared.player.set_baseline((*turned.base_scenario).clone().into());
    }
    let banner = shared.banner(ui.lang);
    let (builtin_index, scaled_workers) = identify_builtin(&shared.player);
    let exercise =
        ActiveExercise::of_config(shared.player.session().borrow().config(), ui.exercise.as_deref()).map(Rc::new);
    let editor = EditorState::of(shared.player.session().borrow().scenario(), exercise.as_deref());
    shared.ui.builder.take_if(|_| exercise.is_some());
    let editor = editor.filter(|_| shared.ui.builder.is_none());
    let Ui { lang, theme, layout, .. } = *ui;
    *ui = Ui { builtin_index, scaled_workers, lang, theme, layout, banner, exercise, editor, ..shared.ui };
    crash_box::remember_seed(shared.player.session().borrow().scenario().seed);
    shared.player
}

impl App {
    /// Does what `command` asks for. The match has no wildcard, so a command that does nothing does not compile.
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn on_command(&mut self, cx: &Context<Self>, command: Command) {
        crash_box::record_action(describe(&command));
        self.track_command(&command);
        if self.ui.cluster.is_some() {
            self.leave_cluster_for(&command);
        }
        match command {
            Command::Play(playing) => self.player.set_playing(playing),
            Command::Step => _ = self.player.step(),
            Command::StepBack => _ = self.player.step_back(),
            Command::Seek(to) => self.player.seek_gradually(to),
            Command::SeekEnd => self.player.seek_end(),
            Command::Replay => self.player.replay(),
            Command::ExplainEvent(seq) => self.explain_event(seq),
            Command::VisitCause(seq) => self.visit_event(seq),
            Command::SetSpeed(speed) => self.player.set_speed(speed),
            Command::ApplyInput(input) => self.apply_input(cx, input),

            Command::SwitchBranch(branch) => self.switch_branch(branch),
            Command::Undo => self.undo_or_redo(cx, false),
            Command::Redo => self.undo_or_redo(cx, true),
            Command::Fork => self.fork(),
            Command::RenameBranch(branch, name) => self.rename_branch(branch, &name),
            Command::DeleteBranch(branch) => self.delete_branch(branch),
            Command::Compare(branch) => self.compare_branch(branch),
            Command::Jump(kind, direction) => self.jump(cx, kind, direction),
            Command::SetJumpTarget(kind) => self.ui_mut().jump_target = kind,
            Command::AddBreakpoint(sentence) => self.add_breakpoint(sentence),
            Command::RemoveBreakpoint(place) => self.player.remove_stop(place),

            Command::OpenBuiltin(place) => self.begin_builtin(place),
            Command::OpenScaled(workers) => self.begin_scaled(workers),
            Command::Begin(config, at) => self.begin_at(*config, at),
            Command::OpenText(text) => self.apply_scenario_text(&text),
            Command::BrowseFiles => browser::click("open-file"),
            Command::OpenFile(name, bytes) => self.open_file(cx, name, bytes),
            Command::OpenSheet(name, sheet) => self.open_content(cx, name, sheet.text.into_bytes(), sheet.note),
            Command::Columns(request) => self.change_columns(cx, request),
            Command::ReadFailed(name, detail) => self.refuse_file(&name, &detail),
            Command::TryPolicy(input) => self.try_policy(cx, input),
            Command::Reset => self.restart(),
            Command::SetStudent(id) => self.set_student(&id),
            Command::Saved(request) => self.on_save_command(cx, request),
            Command::Database(request) => self.change_database(cx, request),

            Command::Share if self.ui.cluster.is_some() => self.ui_mut().dialog = Dialog::Cluster,
            Command::Share => self.share(),
            Command::LinkCopied(true) => self.show_note(cx, self.ui.lang.translate(Text::Copied).to_owned()),
            Command::LinkCopied(false) => self.show_note(cx, self.ui.lang.translate(Text::CopyFailed).to_owned()),
            // A well-formed name, which is all that the browser objects to.
            Command::LinkToPlayground(link) => _ = link.set_attribute("href", &self.playground_url()),

            Command::Cluster(dump) => self.change_cluster(cx, dump),
            Command::Build(request) => self.change_builder(cx, request),
            Command::Jobs(request) => self.change_jobs(request),
            Command::Script(request) => self.change_script(request),
            Command::Present(request) => self.change_present(cx, request),
            Command::Race(open) => self.open_race(open),
            Command::RaceExactPredictor => self.race_exact_predictor(),
            Command::ShowRaceTab(tab) => self.ui_mut().race.iter_mut().for_each(|race| race.tab = tab),
            Command::Lanes(request) => self.change_lanes(request),
            Command::Sweep(request) => self.change_sweep(cx, request),

            Command::Select(subject) => select(self.ui_mut(), subject),
            Command::ShowPicture(shown) => self.ui_mut().prefers_picture = Some(shown),
            Command::SetKnob(place) => self.turn_knob(place),
            Command::Focus(subject) => self.ui_mut().remember_focus(subject),
            Command::ShowPanel(tab) => self.ui_mut().show_panel(tab),
            Command::PinPanel(pinned_tab) => self.set_layout(Layout { pinned_tab, ..self.ui.layout }),
            Command::WidenPanel(is_wide) => self.ui_mut().has_wide_panel = is_wide,
            Command::SetLayout(layout) => self.set_layout(layout),
            Command::ShowPane(pane) => self.ui_mut().pane = pane,
            Command::ToggleDialog(dialog) => {
                self.ui_mut().dialog = if self.ui.dialog == dialog { Dialog::None } else { dialog }
            }
            Command::CloseDialog => self.ui_mut().dialog = Dialog::None,
            Command::SwitchLanguage => self.switch_language(),
            Command::SetTheme(theme) => self.choose_theme(theme),
            Command::DismissBanner => self.ui_mut().banner = None,
            Command::ShowNote(said) => self.show_note(cx, said.to_owned()),
            Command::HideNote => self.ui_mut().note = None,
            Command::DragFile(dropping) => self.ui_mut().is_dragging_file = dropping,
            Command::FocusFilter => focus_event_filter(self.ui_mut()),
            Command::CloseTopmost => self.close_topmost(cx),
        }
        self.schedule_address(cx);
        self.schedule_autosave(cx);
    }

    pub(super) fn apply_input(&mut self, cx: &Context<Self>, input: Input) {
        // Where nothing is left to happen, another policy would change nothing: the run begins again under it.
        if self.frame.at_end() && input.sets_policy() && self.ui.exercise.is_none() {
            self.player.replay();
            self.show_note(cx, self.ui.lang.translate(Text::RunAgain).to_owned());
        }
        match self.player.act(input) {
            Ok(_) => _ = self.restart_race(),
            Err(rejected) => self.report_rejection(Err(rejected)),
        }
    }

    /// Begins a built-in scenario under its own address, to which the back button leads again.
    fn begin_builtin(&mut self, place: usize) {
        let (Some((key, _)), Some(scenario)) = (library::builtins().nth(place), library::builtin(place)) else {
            return;
        };
        if self.begin_scenario(Ok(scenario), "") && self.ui.embed.is_none() {
            address::push_fragment(key);
            self.last_fragment = address::fragment();
        }
    }

    fn begin_scaled(&mut self, workers: u16) {
        let Some(scenario) = library::builtin(0) else { return };
        let own = cost::worker_count(&scenario) == u32::from(workers);
        self.begin_scenario(Ok(if own { scenario } else { cost::scaled(&scenario, workers) }), "");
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
        let ui = self.ui_mut();
        if ui.layout.shows_details && !layout.shows_details {
            // Either would keep the details open.
            ui.pane = Pane::Stage;
            ui.forget_event();
        }
        ui.layout = layout;
        layout.save();
    }

    fn switch_language(&mut self) {
        self.ui_mut().lang = self.ui.lang.other();
        browser::store("lang", self.ui.lang.tag());
        self.apply_theme();
    }

    fn choose_theme(&mut self, theme: Theme) {
        self.ui_mut().theme = theme;
        browser::store("theme", theme.key());
        self.apply_theme();
    }

    /// Closes what lies on top; at last, looks at the whole system.
    fn close_topmost(&mut self, cx: &Context<Self>) {
        if self.ui.dialog != Dialog::None {
            self.ui_mut().dialog = Dialog::None;
        } else if self.ui.banner.is_some() {
            self.ui_mut().banner = None;
        } else if self.ui.presentation.is_some() {
            self.change_present(cx, PresentRequest::End)
        } else if self.frame.compared.is_some() {
            self.player.compare_branch(None)
        } else if self.ui.race.is_some() {
            self.open_race(false)
        } else if self.ui.jobs.is_some() {
            self.change_jobs(JobsRequest::Close)
        } else if self.ui.builder.is_some() {
            self.change_builder(cx, BuildRequest::CloseSheet)
        } else {
            let ui = self.ui_mut();
            select(ui, Selected::System);
            ui.pane = Pane::Stage;
        }
    }

    /// The choices, to be changed; a component that holds a frame keeps the old ones.
    pub(super) fn ui_mut(&mut self) -> &mut Ui {
        Rc::make_mut(&mut self.ui)
    }

    /// Shows a note for a short while.
    pub(super) fn show_note(&mut self, cx: &Context<Self>, note: String) {
        self.ui_mut().note = Some(note);
        let link = cx.link().clone();
        self.note_timer =
            Some(Timeout::new(NOTE_MS, move || link.send_message(Msg::Command(Box::new(Command::HideNote)))));
    }

    /// Begins another scenario, or says why not. True when it began.
    pub(super) fn begin_scenario(&mut self, scenario: Result<impl Into<RunConfig>, OpenError>, name: &str) -> bool {
        let begun = scenario.and_then(|scenario| self.player.load(scenario).map_err(OpenError::from));
        match begun {
            Ok(()) => {
                self.discard_autosave();
                self.on_scenario_loaded();
                true
            }
            Err(refusal) => {
                self.refuse_scenario(&refusal, name);
                false
            }
        }
    }

    /// Says why a scenario does not begin; `name` is that of its file, or empty.
    pub(super) fn refuse_scenario(&mut self, refusal: &OpenError, name: &str) {
        let lang = self.ui.lang;
        let title = lang.fill(Text::FileFailed, &[if name.is_empty() { lang.translate(Text::Scenario) } else { name }]);
        let field = if refusal.is_field { refusal.path.clone() } else { String::new() };
        self.ui_mut().banner = Some(Banner { field, ..Banner::error(title, describe_error(lang, refusal)) });
    }

    /// Forgets what was known of the run before this one, which may be a variant of it.
    pub(super) fn on_run_replaced(&mut self) {
        let known = identify_builtin(&self.player);
        let ui = self.ui_mut();
        (ui.builtin_index, ui.scaled_workers) = known;
        ui.knob = None;
        ui.forget_event();
    }

    /// After another scenario has taken the place of the one that ran: shows what there is to see in it.
    pub(super) fn on_scenario_loaded(&mut self) {
        self.stop_reading();
        self.on_run_replaced();
        let tab = panel::initial_tab(self.ui.tab, &self.player.session().borrow());
        let task = ActiveExercise::of_config(self.player.session().borrow().config(), self.ui.exercise.as_deref())
            .map(Rc::new);
        let writing = EditorState::of(self.player.session().borrow().scenario(), task.as_deref());
        let ui = self.ui_mut();
        ui.builder.take_if(|_| task.is_some());
        ui.exercise = task;
        ui.editor = writing.filter(|_| ui.builder.is_none());
        ui.tab = tab;
        ui.forget_selection();
        ui.prefers_picture = None;
        ui.jobs = None;
        ui.cluster = None;
        ui.banner = None;
        crash_box::remember_seed(self.player.session().borrow().scenario().seed);
        self.carry_over_race();
    }

    fn share(&mut self) {
        let fragment = match self.write_address() {
            Ok(fragment) => fragment,
            Err(length) => {
                let why = self.ui.lang.fill(Text::LinkTooLong, &[&length.to_string(), &FRAGMENT_MAX.to_string()]);
                self.ui_mut().offer = Some(Offer::File(why));
                return;
            }
        };
        let emit = self.emit.clone();
        let is_copied = browser::copy(&address::link(&fragment));
        spawn_local(async move { emit.emit(Command::LinkCopied(is_copied.await)) });
    }

    /// Lets the address follow once things are calm.
    pub(super) fn schedule_address(&mut self, cx: &Context<Self>) {
        let link = cx.link().clone();
        self.address_timer = Some(Timeout::new(ADDRESS_MS, move || link.send_message(Msg::WriteAddress)));
    }

    /// Writes where we are into the address bar, and gives it back; a run too long for a link leaves the bar empty, and
    /// tells its length.
    pub(super) fn write_address(&mut self) -> Result<String, usize> {
        let fragment =
            self.ui.cluster.as_ref().map_or_else(|| share::fragment_of(&self.player, &self.ui), ClusterDump::fragment);
        let fragment = if fragment.len() > FRAGMENT_MAX { Err(fragment.len()) } else { Ok(fragment) };
        // The address of a figure is its author's.
        if self.ui.embed.is_none() {
            address::replace_fragment(fragment.as_deref().unwrap_or_default());
        }
        // Read back: a browser may refuse to write, and spells some characters its own way.
        self.last_fragment = address::fragment();
        fragment
    }

    /// Opens what the address now says; a broken link leaves the run alone.
    pub(super) fn follow_address(&mut self, cx: &Context<Self>) {
        let fragment = address::fragment();
        // What was about to be written is older than this.
        self.address_timer = None;
        let was_named = index_of(&std::mem::replace(&mut self.last_fragment, fragment.clone())).is_some();
        // The back button leads from the first scenario that was chosen to the default one.
        let named =
            address::scenario().and_then(|key| index_of(&key)).or((fragment.is_empty() && was_named).then_some(0));
        if let Some(scenario) = named.and_then(library::builtin) {
            self.begin_scenario(Ok(scenario), "");
            return self.player.set_playing(!browser::prefers_reduced_motion());
        }
        if fragment.is_empty() || self.ui.cluster.is_none() && fragment == share::fragment_of(&self.player, &self.ui) {
            return;
        }
        if let Some(jobs) = JobTable::of_fragment(&fragment) {
            if jobs.practice.is_some() { self.apply_jobs(jobs) } else { self.change_jobs(JobsRequest::Open) }
        } else if let Some(Ok(task)) = fragment.strip_prefix("exercise=").map(ActiveExercise::parse) {
            self.begin_exercise(task);
        } else if !(fragment.starts_with("write") && self.open_editor_link() || self.follow_link(&fragment)) {
            self.schedule_address(cx);
        }
    }

    /// Opens a link, or says why not: then the run is left alone. True when it was opened.
    pub(super) fn follow_link(&mut self, fragment: &str) -> bool {
        if let Some(dump) = ClusterDump::of_link(fragment).filter(|_| self.ui.embed.is_none()) {
            self.emit.emit(Command::Cluster(Some(dump)));
            return true;
        }
        match share::open_fragment(fragment) {
            Ok(shared) => {
                let player = apply_loaded_link(self.ui_mut(), shared);
                self.player.replace(player);
                self.sweep_worker = None;
                self.loading_file = None;
                self.discard_autosave();
                true
            }
            Err(detail) => {
                let title = self.ui.lang.translate(Text::LinkFailedHere).to_owned();
                let detail = self.ui.lang.translate_error(&detail);
                self.ui_mut().banner = Some(Banner::error(title, detail));
                false
            }
        }
    }
}

fn select(ui: &mut Ui, subject: Selected) {
    if subject == Selected::System {
        return_focus(ui.selected);
    }
    ui.selected = subject;
    ui.forget_event();
    // What an exercise allows stands beside the stage: the stage stays.
    if ui.exercise.is_none() && (ui.pane != Pane::Panel || subject != Selected::System) {
        ui.pane = if subject == Selected::System { Pane::Stage } else { Pane::Details };
    }
}

fn focus_event_filter(ui: &mut Ui) {
    ui.show_panel(if ui.layout.pinned_beside(ui.tab) == Some(Tab::Events) { ui.tab } else { Tab::Events });
    // The filter is there after the next drawing.
    browser::focus_soon("event-filter".to_owned());
}

/// Keys that were at work in the inspector go back to where its subject stands on the stage.
fn return_focus(subject: Selected) {
    if let Some(word) = about_attribute(subject).filter(|_| browser::focus_is_in(".side")) {
        let place = if browser::element_exists("field") && word.starts_with("worker") {
            "field".to_owned()
        } else {
            format!("at-{word}")
        };
        browser::focus_soon(place);
    }
}
