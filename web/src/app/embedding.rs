//! Embedded mode: starts from the URL's parameters, executes the host page's commands, and reports
//! events to it.

use super::builtin::identify_builtin;
use super::hand_over::Request;
use super::{App, Msg};
use crate::shell::host_messages::HostRequest;
use crate::shell::topbar::title;
use crate::shell::{headline, host_messages};
use crate::state::exercise::ActiveExercise;
use crate::state::{Banner, Command, Mode, Scene, Ui, share};
use crate::widgets::knob::parameter_knob;
use crate::{browser, page_url, panic_report};
use gloo_events::EventListener;
use std::mem::discriminant;
use std::rc::Rc;
use switchyard_api::exercise::{Assignment, Design};
use switchyard_api::link::RunLink;
use switchyard_api::program;
use switchyard_api::scenario::{Input, Step};
use switchyard_text::with_language;
use switchyard_view::embed::EmbedOptions;
use switchyard_view::embed::host_messages::{EventFeed, HostCommand};
use switchyard_view::player::Player;
use switchyard_view::share::ViewRequest;
use switchyard_view::text::{Lang, Text};
use switchyard_view::theme::Theme;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, Event, MessageEvent};
use yew::{Context, Html, html};

/// The part of a frame's height that its two borders take, in CSS pixels.
const FRAME_BORDERS: u32 = 2;
/// The element ID of the footer's link to the playground.
const PLAYGROUND_LINK_ID: &str = "playground-link";

/// The state of an embedded player.
#[derive(Default)]
pub struct Embedding {
    /// The options from the URL.
    options: Option<EmbedOptions>,
    /// The link of the last command `vary`. The button "Reset" returns to it.
    variant: Option<String>,
    pub(super) events: EventFeed,
    /// The height last requested from the host page, in CSS pixels.
    height: u32,
    /// Whether the event `ready` has been posted. It is held back until a story has been loaded.
    pub(super) has_posted_ready: bool,
    _brief_watcher: Option<browser::ResizeWatcher>,
}

/// Returns the initial player and embedding state, or `None` if the page is not embedded.
pub fn initial_player(ui: &mut Ui) -> Option<(Player, Embedding)> {
    page_url::is_embedded().then(|| start_player(ui))
}

fn start_player(ui: &mut Ui) -> (Player, Embedding) {
    // An error of a replay or a race has only the selected language, and the host needs English.
    let opened = with_language(Lang::En, || {
        let options =
            EmbedOptions { student: Some(page_url::student_id()), ..page_url::embed_options()? };
        ui.lang = options.lang.unwrap_or(ui.lang);
        options.open().map(|opened| (opened, options))
    });
    let ((mut player, view), options) = match opened {
        Ok(opened) => opened,
        Err(detail) => {
            host_messages::post(&[("event", "error".into()), ("message", detail.english().into())]);
            let title = ui.lang.translate(Text::EmbedFailed).to_owned();
            ui.banner = Some(Banner::error(title, detail.get(ui.lang).to_owned()));
            let defaults = EmbedOptions::read(|_| None).expect("the default options are valid");
            (defaults.open().expect("every built-in scenario is valid"), defaults)
        }
    };
    if !program::is_small()
        && let Some(source) = page_url::solution_parameter()
        && let Some(Ok(mut exercise)) = options.exercise.as_deref().map(ActiveExercise::parse)
    {
        exercise.adopt_solution(&source);
    }
    apply_view(ui, view, &mut player, &options);
    (player, Embedding { options: Some(options), ..Embedding::default() })
}

/// Replaces the UI state with `view`, keeping the language and using the theme from `options`. In a
/// brief, `player` continues with the student's design.
fn apply_view(ui: &mut Ui, view: ViewRequest, player: &mut Player, options: &EmbedOptions) {
    let requested_ui = share::ui_for(view, player);
    // `scaled_workers` is the worker count of the default scenario, which the user can resize.
    let (builtin_index, scaled_workers) = identify_builtin(player);
    *ui = Ui {
        builtin_index,
        is_sandbox: player.is_unscripted_sandbox(),
        scaled_workers,
        keeps_speed: options.keeps_speed(player),
        lang: ui.lang,
        theme: options.theme.unwrap_or(ui.theme),
        banner: ui.banner.take(),
        exercise: options
            .exercise
            .as_deref()
            .and_then(|text| ActiveExercise::parse(text).ok())
            .map(Rc::new),
        ..requested_ui
    };

    if !program::is_small()
        && let Some(exercise) = &ui.exercise
        && exercise.design().is_some_and(|design| *design != Design::default())
        && let Ok(resumed) = Player::new(exercise.config())
    {
        *player = resumed;
        player.open_exercise_at(options.at.unwrap_or(exercise.assignment.file().at));
        options.apply_playback(player);
    }

    // An embedded player shows only the run of a policy script. The code editor opens only for an
    // exercise.
    if ui.exercise.is_some() {
        ui.choose_mode_for(player.session().borrow().config());
    }
    if let Some(address) = &options.raft {
        ui.mode.open_own_raft(address.clone());
        player.set_playing(false);
    }
    panic_report::remember_seed(player.session().borrow().model().seed());
}

/// Returns the preferred height of a code exercise, in CSS pixels. In the one-column layout, this
/// is the total rendered height of its parts.
fn editor_height(width: f64) -> u32 {
    const SIDE_BY_SIDE_HEIGHT: u32 = 760;
    const SIDE_BY_SIDE_MIN_WIDTH: f64 = 1024.0;
    const GAP: u32 = 16;
    let parts = [
        ".desk-head",
        ".desk-editor",
        ".desk-result",
        ".stage",
        ".desk-names",
        ".transport",
        ".embed-foot",
    ];
    if width >= SIDE_BY_SIDE_MIN_WIDTH {
        SIDE_BY_SIDE_HEIGHT
    } else {
        parts.into_iter().filter_map(browser::height_of).map(|height| height + GAP).sum()
    }
}

/// Returns a listener for commands from the host page.
pub fn host_command_listener(cx: &Context<App>) -> Option<EventListener> {
    let link = cx.link().clone();
    let window = browser::window()?;
    Some(EventListener::new(&window, "message", move |event| {
        let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
        if let Some(request) = host_messages::read_request(event) {
            link.send_message(Msg::FromHost(request));
        }
    }))
}

/// Returns the listeners that point the footer's link to the current run before any way of
/// following or copying it. They bypass Yew's queue, which may deliver a message after the click.
pub fn playground_link_listeners(cx: &Context<App>, document: &Document) -> [EventListener; 4] {
    ["pointerdown", "focusin", "contextmenu", "click"].map(|name| {
        let scope = cx.link().clone();
        EventListener::new(document, name, move |event: &Event| {
            if let Some(link) = event.target().and_then(|target| target.dyn_into::<Element>().ok())
                && link.id() == PLAYGROUND_LINK_ID
                && let Some(app) = scope.get_component()
            {
                // The call fails only for a malformed attribute name.
                let _ = link.set_attribute("href", &app.playground_url());
            }
        })
    })
}

impl App {
    /// Answers a request from the host page, or keeps it for the playground.
    pub(super) fn on_host_request(&mut self, cx: &Context<Self>, request: HostRequest) {
        match request.command() {
            command if self.must_hand_over(&command) => {
                self.ask_for_playground(Some(Request::Host(request)));
            }
            Ok(command) => self.execute_host_command(cx, request.id, command),
            Err(error) => host_messages::post_result(request.id, Err(error)),
        }
    }

    /// Executes a command from the host page and replies to request `id`.
    fn execute_host_command(&mut self, cx: &Context<Self>, id: f64, command: HostCommand) {
        // The previous command may not have been rendered yet, and this one may replace its events.
        self.post_events_to_host();

        let mut result = Ok(());
        match command {
            // The run behind a student's Raft is not the one that the host means.
            _ if self.ui.mode.own_raft().is_some()
                && !matches!(command, HostCommand::Theme(_) | HostCommand::State) =>
            {
                result = Err("a figure with `raft` has no playback to control".to_owned())
            }
            HostCommand::Play => self.on_command(cx, Command::Play(true)),
            HostCommand::Pause => self.on_command(cx, Command::Play(false)),
            HostCommand::Seek(to) => {
                // Pause and seek synchronously, so that the reply contains the state at the
                // requested time.
                self.player.set_playing(false);
                self.player.seek(to);
                self.player.finish_seek();
            }
            HostCommand::Reset => {
                self.embedding.variant = None;
                self.on_command(cx, Command::Reset);
                self.player.finish_seek();
            }
            HostCommand::State => {}
            HostCommand::LoadVariant(_) if program::is_small() => {}
            HostCommand::LoadVariant(link) => result = self.replace_run(link),
            HostCommand::Theme(theme) => self.follow_host_theme(theme),
            HostCommand::ApplyInput(input) if self.ui.mode.game().is_some() => {
                result = self.try_turn(Some(*input))
            }
            HostCommand::ApplyInput(input) => {
                // A scripted run may still be on its way to the time at which the figure opens.
                self.player.finish_seek();
                result = self.player.apply_input(*input).map(drop).map_err(|rejected| rejected.0)
            }
        }

        let state = switchyard_view::embed::host_messages::state_json(
            &self.player.session().borrow(),
            self.player.is_playing(),
        );
        host_messages::post_result(id, result.map(|()| state));
    }

    /// Shows the figure in `theme`, also after a reset.
    pub(super) fn follow_host_theme(&mut self, theme: Theme) {
        if let Some(options) = &mut self.embedding.options {
            options.theme = Some(theme);
        }
        self.ui_mut().theme = theme;
        self.apply_theme();
    }

    /// Replaces the current run with the run in `link`, and continues from the same simulated time.
    /// If `link` has the current configuration and inputs, seeks to the link's time and pauses instead.
    fn replace_run(&mut self, link: String) -> Result<(), String> {
        let (config, at) = RunLink::decode(&link)
            .map(|decoded| (decoded.to_config(), decoded.link.at))
            .map_err(|error| error.to_string())?;
        if self.ui.exercise.is_some() {
            return Err("vary: an exercise keeps its scenario".to_owned());
        }
        let mut target_time = self.player.target_time();
        let mut is_playing = self.player.is_playing();
        if self.player.session().borrow().to_config() == config {
            target_time = at;
            is_playing = false;
        } else {
            self.rerun_from_start(config, None)?;
        }
        self.player.seek(target_time);
        self.player.finish_seek();
        self.player.set_playing(is_playing);
        self.embedding.variant = Some(link);
        Ok(())
    }

    /// Resets an embedded player to the state that its URL specifies. In the playground (the full,
    /// standalone page), restarts the exercise.
    pub(super) fn reset_embed_or_exercise(&mut self) {
        self.hand_over.forget_user_requests();
        let Some(mut options) = self.embedding.options.clone() else {
            if let Some(exercise) = self.ui.exercise.as_deref().cloned() {
                self.begin_exercise(exercise);
            }
            return;
        };
        if let Some(link) = &self.embedding.variant {
            options.scenario.clone_from(link);
            options.at = None;
        }
        if let Ok((mut player, view)) = options.open() {
            apply_view(self.ui_mut(), view, &mut player, &options);
            self.player.replace(player);
        }
    }

    /// Applies the policy change `input` in an exercise and starts playback. If the exercise
    /// restarts for this attempt, the speed and the other inputs made at its start are kept.
    pub(super) fn try_policy(&mut self, cx: &Context<Self>, input: Input) {
        if let Some(exercise) = self
            .ui
            .exercise
            .clone()
            .filter(|exercise| exercise.starts_over_for_policy(self.frame.at_end()))
        {
            let at = exercise.assignment.file().at;
            let is_kept =
                |step: &&Step| step.at == at && discriminant(&step.input) != discriminant(&input);
            let retained_steps = exercise
                .inputs
                .iter()
                .filter(is_kept)
                .take(exercise.assignment.exercise().inputs_max.saturating_sub(1));

            let speed = self.player.speed_override();
            self.reset_embed_or_exercise();
            if speed != self.player.speed_override()
                && let Some(speed) = speed
            {
                self.player.set_speed(speed);
            }
            for step in retained_steps {
                self.apply_input(cx, step.input.clone());
            }
        }

        self.apply_input(cx, input);
        self.player.set_playing(true);
    }

    /// Sets the student ID and restarts the exercise, because the ID determines its seed.
    pub(super) fn set_student(&mut self, id: &str) {
        page_url::store_student_id(id);
        if let Some(options) = &mut self.embedding.options {
            options.student = Some(id.to_owned());
        }
        self.ui_mut().exercise =
            self.ui.exercise.as_ref().map(|exercise| Rc::new(exercise.for_next_student()));
        self.reset_embed_or_exercise();
    }

    /// Opens `exercise`, paused at its start time.
    pub(super) fn begin_exercise(&mut self, exercise: ActiveExercise) {
        if self.player.load(exercise.config()).is_ok() {
            self.player.open_exercise_at(exercise.assignment.file().at);
            self.ui_mut().exercise = Some(Rc::new(exercise));
            self.on_scenario_loaded();
        }
    }

    /// Follows the size of an embedded brief, level or Raft, whose content decides its frame's height.
    pub(super) fn watch_embedded_brief(&mut self, cx: &Context<Self>) {
        if self.ui.embed.is_some() {
            let id = match self.ui.mode {
                Mode::Game(_) => "level",
                Mode::OwnRaft { .. } => "own-raft",
                _ => "brief",
            };
            self.embedding._brief_watcher =
                browser::watch_size(id, cx.link().callback(|()| Msg::Resized));
        }
    }

    /// Posts the new events and the preferred height to the host page, if this page is embedded.
    pub(super) fn post_events_to_host(&mut self) {
        if self.ui.embed.is_some() && self.has_rendered {
            self.post_all();
        }
    }

    fn post_all(&mut self) {
        let (Some(_), Some(options)) = (self.ui.embed, &self.embedding.options) else { return };
        // The run behind a story that is loading is not the one that the host asked for.
        if self.ui.awaited_story.is_some() {
            return;
        }

        let height = match self.ui.mode {
            Mode::Script(_) => editor_height(browser::window_width()),
            Mode::Brief(_) | Mode::Game(_) | Mode::OwnRaft { .. } => {
                browser::height_of(".page").unwrap_or_default() + FRAME_BORDERS
            }
            _ => options.height(
                browser::window_width(),
                browser::height_of(".task"),
                Some(self.frame.picture_kind),
            ),
        };
        if height != self.embedding.height {
            self.embedding.height = height;
            host_messages::post(&[("event", "height".into()), ("height", height.into())]);
        }

        let session = self.player.session().borrow();
        if !self.embedding.has_posted_ready {
            self.embedding.has_posted_ready = true;
            host_messages::post(&[
                ("event", "ready".into()),
                (
                    "state",
                    switchyard_view::embed::host_messages::state_json(
                        &session,
                        self.player.is_playing(),
                    )
                    .into(),
                ),
            ]);
        }

        let lines = self.embedding.events.take_lines(&self.player);
        if !lines.is_empty() {
            host_messages::post(&[("event", "event".into()), ("lines", lines.into())]);
        }
    }

    /// Grades the active exercise, and passes any completion code to the host page or stores it for
    /// the lessons.
    pub(super) fn grade_active_exercise(&mut self) {
        if self.ui.exercise.is_some() {
            self.grade_exercise();
        }
    }

    /// Grades the active exercise by the user's inputs, unless it asks for a script or a design.
    /// A level grades itself.
    fn grade_exercise(&mut self) {
        let Some(exercise) = self.ui.exercise.clone().filter(|exercise| {
            exercise.assignment.coding().is_none()
                && exercise.design().is_none()
                && exercise.assignment.level().is_none()
        }) else {
            return;
        };
        let session = self.player.session().borrow();
        let graded =
            (!exercise.is_graded_for(session.inputs())).then(|| exercise.graded(session.inputs()));
        drop(session);
        // An exercise shows as solved only once playback has reached its last goal.
        let revealed = graded
            .as_ref()
            .unwrap_or(&exercise)
            .reveal_solved(self.frame.view.now, self.frame.at_end());
        let Some(graded) = revealed.or(graded) else { return };
        if let Some(code) = graded.completion_code() {
            self.publish_completion_code(code);
        }
        self.ui_mut().exercise = Some(Rc::new(graded));
    }

    /// Stores the active exercise's completion code, and passes it to the host page or the lessons.
    pub(super) fn publish_completion_code(&self, code: &str) {
        let Some(exercise) = &self.ui.exercise else { return };
        exercise.store_code(code);
        if self.ui.embed.is_some() {
            host_messages::post(&[("event", "solved".into()), ("code", JsValue::from(code))]);
        } else {
            exercise.store_for_lessons(code);
        }
    }

    /// Returns the URL that opens the current run in the full playground.
    fn playground_url(&self) -> String {
        // A figure of the small program is a plain run.
        if program::is_small() {
            return page_url::playground_url(&share::fragment_of(&self.player, &self.ui));
        }
        if let Some(state) = self.ui.mode.own_raft() {
            return page_url::playground_url(&state.address.fragment());
        }
        let run = share::fragment_of(&self.player, &self.ui);
        // The playground recognises a built-in exercise by its scenario. Any other exercise, and
        // the student ID, must be in the URL.
        let needs_url_parameter = |assignment: &&Assignment| {
            assignment.is_custom()
                || assignment.coding().is_some()
                || assignment.brief().is_some()
                || assignment.level().is_some()
                || assignment.student().is_some()
        };
        let Some(assignment) = self
            .ui
            .exercise
            .as_ref()
            .map(|exercise| &*exercise.assignment)
            .filter(needs_url_parameter)
        else {
            return page_url::playground_url(&run);
        };
        match page_url::exercise_url_for(&assignment.link(), assignment.student()) {
            url if url.contains('#')
                || assignment.brief().is_some()
                || assignment.level().is_some() =>
            {
                url
            }
            url => format!("{url}#{run}"),
        }
    }
}

/// Renders the footer of an embedded player, with a reset button and a link to the playground.
pub fn footer(scene: &Scene) -> Html {
    let lang: Lang = scene.ui.lang;
    let label = if scene.ui.is_system_figure(scene.frame.picture_kind) {
        Text::BuildAction
    } else {
        Text::OpenInSwitchyard
    };
    html! {
        <nav class="embed-foot" aria-label="Switchyard">
            if !scene.ui.embed.is_some_and(|embed| embed.headline) && scene.ui.mode.brief().is_none() && scene.ui.mode.game().is_none() && scene.ui.mode.own_raft().is_none() {
                <button class="plain" data-testid="reset" onclick={scene.command_callback(Command::Reset)}>{ lang.translate(Text::Reset) }</button>
                { picture_controls(scene) }
            }
            if !page_url::site_root_url().is_empty() {
                <a id={PLAYGROUND_LINK_ID} href={page_url::playground_url("")} target="_blank" rel="noopener" data-testid="outside">{ lang.translate(label) }</a>
            }
            if let Some(guide) = page_url::embed_guide_url(lang) {
                <a href={guide} data-testid="guide">{ lang.translate(Text::EmbedGuide) }</a>
            }
        </nav>
    }
}

/// Renders the controls that the playground has beside its headline: the buttons that act on the
/// control nodes, or the knob of a topic's picture.
fn picture_controls(scene: &Scene) -> Html {
    let Scene { ui, frame, .. } = scene;
    let are_wanted = ui
        .embed
        .is_some_and(|embed| embed.stage && embed.controls && embed.knob && !embed.main_only);
    if !are_wanted
        || ui.mode.editor().is_some()
        || ui.exercise.is_some()
        || ui.shows_protocols(frame)
        || ui.shows_system(frame)
    {
        html! {}
    } else if frame.view.control.len() > 1 && !ui.shows_picture(frame) {
        headline::actions(scene)
    } else {
        parameter_knob(scene)
    }
}

/// Renders the embedded player's title as a hidden heading for screen readers.
pub fn heading(scene: &Scene) -> Html {
    html! { <h1 class="unseen">{ title(scene) }</h1> }
}
