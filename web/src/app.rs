//! The root component. Owns the player (which plays back the simulation) and the UI state, applies
//! commands to them, and renders the result from a single `Frame`, the run's state at the displayed
//! time.

mod builder;
mod brief;
mod builtin;
mod causes;
mod command_handling;
mod opening;
mod breadcrumb;
mod cluster;
mod columns;
mod database;
mod embedding;
mod files;
mod game;
pub mod hand_over;
mod jobs;
mod own_raft;
mod autosave;
mod knob;
mod frame_loop;
mod time_travel;
mod presentation;
mod story;
mod racing;
mod picture;
mod script;
mod view;

use crate::background::{BackgroundWorker, Experiments, SearchPool, WorkerMessage};
use crate::design_check::DesignCheck;
use crate::modes::cluster::allows_shortcut;
use crate::shell::announcer::Announcer;
use crate::shell::host_messages::HostRequest;
use crate::shell::keyboard;
use crate::shell::playback_bar::paint_playhead;
use crate::stage::painter::PicturePainter;
use crate::state::action::ActionContext;
use crate::state::builder::BuildRequest;
use crate::state::column_mapping::ColumnDialog;
use crate::state::knob::KnobComparison;
use crate::state::{Command, Layout, Scene, Ui};
use crate::widgets::animation_frame::AnimationFrame;
use crate::{browser, page_url, panic_report};
use autosave::Autosave;
use embedding::Embedding;
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use hand_over::HandOver;
use std::rc::Rc;
use switchyard_api::program;
use switchyard_api::scenario::RunConfig;
use switchyard_text::{select_language, with_language};
use switchyard_view::actions::Action;
use switchyard_view::frame::Frame;
use switchyard_view::library::OpenResult;
use switchyard_view::pictures::ClickAction;
use switchyard_view::player::Player;
use switchyard_view::text::{Lang, pseudo_locale};
use switchyard_view::theme::Theme;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::{Callback, Component, Context, Html};

/// A message to the root component.
pub enum Msg {
    /// A command from a component.
    Command(Box<Command>),
    /// An action triggered by a keyboard shortcut.
    Shortcut(&'static Action),
    /// An animation frame, at this time in milliseconds.
    Tick(f64),
    /// The stage (the animated drawing of the system) was resized.
    Resized,
    /// The tab was hidden or shown.
    TabHidden(bool),
    /// The user changed the fragment of the address.
    HashChanged,
    /// The page is about to be loaded again, for a new version.
    Reloading,
    /// A file was read. Holds the file name, the result, and the column dialog if the file is a
    /// table whose columns can be chosen.
    FileOpened(String, Box<OpenResult>, Option<ColumnDialog>),
    /// The timer for writing the current run into the address bar expired.
    WriteAddress,
    /// The autosave timer expired.
    AutosaveDue,
    /// A message from the web worker that runs a sweep (a comparison over many seeds).
    FromSweepWorker(WorkerMessage),
    /// A message from a web worker that runs the system builder's capacity search.
    FromSearchWorker(WorkerMessage),
    /// A message from the web worker that runs the experiments on the causes in this scenario.
    FromExperiments(Rc<RunConfig>, WorkerMessage),
    /// The next slice of the check of a design brief is due.
    CheckDue,
    /// A request from the host page that embeds this one.
    FromHost(HostRequest),
    /// The playground, for which the small program has asked, could not be downloaded.
    PlaygroundFailed,
    /// The user does not want another try at downloading the playground.
    PlaygroundDeclined,
    /// An action that the small program has kept, with the part that was selected then.
    HandedOverAction(&'static Action, Option<ClickAction>),
}

/// The root component of the page.
pub struct App {
    player: Player,
    frame: Frame,
    /// Comparison of the results before and after the knob (the scenario's parameter slider) was
    /// moved. Updated with `frame`.
    knob_comparison: KnobComparison,
    ui: Rc<Ui>,
    emit: Callback<Command>,
    picture_painter: PicturePainter,
    /// Earliest time at which the picture may be redrawn, in milliseconds.
    next_picture_ms: f64,
    animation_frame: AnimationFrame,
    /// Whether the pictures have yet to be painted for `frame`.
    is_paint_due: bool,
    _listeners: Vec<EventListener>,
    /// Time of the last animation frame in microseconds, or `None` while playback is stopped.
    last_frame_us: Option<u64>,
    /// Time of the animation frame in which the panels were last rendered, in milliseconds.
    last_panel_render_ms: f64,
    /// Time at which the latest rendering of the panels began, in milliseconds.
    render_start_ms: f64,
    /// Pause between two renderings of the panels, in milliseconds.
    panel_pause_ms: f64,
    /// Whether playback was paused because the tab was hidden.
    should_resume: bool,
    address_timer: Option<Timeout>,
    /// The URL fragment that the page last read or wrote.
    last_fragment: String,
    toast_timer: Option<Timeout>,
    /// The web worker of the sweep in progress, if any.
    sweep_worker: Option<BackgroundWorker>,
    /// The web workers of the builder's capacity search, while one is in progress.
    search_pool: Option<SearchPool>,
    /// The experiments on the causes of the run's missed goals, until their result arrives.
    experiments: Option<Experiments>,
    on_experiments: Callback<(Rc<RunConfig>, WorkerMessage)>,
    /// The check of a design brief, while one is in progress.
    design_check: Option<DesignCheck>,
    /// Name of the file being read. A run that is opened in the meantime supersedes the file.
    loading_file: Option<String>,
    /// The note that names the chosen sheet, if the last file was a workbook with several.
    sheet_note: Option<String>,
    /// The source of announcements for screen readers.
    announcer: Announcer,
    embedding: Embedding,
    /// Whether an input was just applied from the inspector, which may have removed the focused
    /// element.
    should_restore_focus: bool,
    /// The id of the element that takes the focus after the next rendering.
    next_focus: Option<&'static str>,
    autosave: Autosave,
    /// Listener that detects leaving fullscreen during a presentation.
    fullscreen_listener: Option<EventListener>,
    hand_over: HandOver,
    /// Whether the page has been rendered at least once.
    has_rendered: bool,
}

impl Component for App {
    type Message = Msg;
    type Properties = ();

    fn create(cx: &Context<Self>) -> Self {
        let lang = browser::load_stored("lang").unwrap_or_else(browser::preferred_language);
        pseudo_locale::init(&lang);
        let theme = Theme::from_key(&browser::load_stored("theme").unwrap_or_default());
        let mut ui =
            Ui { lang: Lang::from_tag(&lang), theme, layout: Layout::load(), ..Ui::default() };
        select_language(ui.lang);

        let handed_over = hand_over::take_from_small_program();
        let (mut player, embedding) = match embedding::initial_player(&mut ui) {
            Some(embedded) => embedded,
            // The address may already name what the user has asked for.
            None if handed_over.is_some() => {
                (opening::builtin_player(&mut ui, None), Embedding::default())
            }
            None => (opening::initial_playground_player(&mut ui), Embedding::default()),
        };
        // The address of an embedded page may name another language.
        select_language(ui.lang);

        game::restore_player(&mut ui, &mut player);
        if ui.embed.is_none() && browser::prefers_reduced_motion() {
            player.set_playing(false);
        }
        player.set_playback_options(
            ui.has_auto_slowdown(),
            ui.has_growing_timeline(),
            ui.presentation.is_some(),
        );
        knob::set_up_lookahead(&mut player, &ui);

        let frame = player.frame();
        let embedded = ui.embed.is_some();
        let mut knob_comparison = KnobComparison::default();
        knob_comparison.update(&frame, ui.knob.as_ref(), ui.base_builtin_key(), ui.lang);

        let mut app = Self {
            frame,
            knob_comparison,
            player,
            ui: Rc::new(ui),
            emit: cx.link().callback(|command| Msg::Command(Box::new(command))),
            picture_painter: PicturePainter::new(cx.link().callback(|()| Msg::Resized)),
            next_picture_ms: 0.0,
            animation_frame: AnimationFrame::new(cx.link().callback(Msg::Tick)),
            is_paint_due: false,
            _listeners: listeners(cx, embedded),
            last_frame_us: None,
            last_panel_render_ms: 0.0,
            render_start_ms: 0.0,
            panel_pause_ms: frame_loop::PANEL_INTERVAL_MIN_MS,
            should_resume: false,
            address_timer: None,
            last_fragment: page_url::fragment(),
            toast_timer: None,
            sweep_worker: None,
            search_pool: None,
            experiments: None,
            on_experiments: cx
                .link()
                .callback(|(config, message)| Msg::FromExperiments(config, message)),
            design_check: None,
            loading_file: None,
            sheet_note: None,
            announcer: Announcer::default(),
            embedding,
            should_restore_focus: false,
            next_focus: None,
            autosave: Autosave::default(),
            fullscreen_listener: None,
            hand_over: HandOver::default(),
            has_rendered: false,
        };
        match handed_over {
            Some(state) => app.take_over(cx, state),
            None => _ = app.open_story_from_url(cx),
        }
        app.apply_theme();
        app
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        if panic_report::has_panicked() {
            return false;
        }

        match msg {
            // Yew yields after a long update, and then runs new messages before `rendered`, which
            // paints. A series of long ticks would therefore keep the old pictures on screen.
            Msg::Tick(_) if self.is_paint_due => {
                self.is_paint_due = false;
                self.request_animation_frame();
                return false;
            }
            Msg::Tick(ms) => return self.tick(cx, ms),
            Msg::Resized => {
                self.picture_painter.measure();
                self.ui_mut().layout.fits_two_panels = browser::is_wide();
            }
            Msg::WriteAddress if self.player.is_seeking() => {
                self.schedule_url_update(cx);
                return false;
            }
            Msg::WriteAddress => {
                // Skip the write during playback, because the next pause does it. A changed knob is
                // written at once so that it survives a reload. Never overwrite a fragment that the
                // user has edited since, because it is about to be opened.
                if (!self.player.is_playing() || self.ui.knob.is_some())
                    && page_url::fragment() == self.last_fragment
                {
                    // A run that is too long for a link leaves the fragment empty.
                    let _ = self.write_url_fragment();
                }
                return false;
            }
            Msg::Reloading => {
                // A run that is too long for a link is autosaved and offered after the reload.
                let _ = self.write_url_fragment();
                self.run_autosave(cx);
                return false;
            }
            Msg::Command(command) => {
                // This is no action of the user yet, so nothing is saved or rendered.
                if !program::is_small()
                    && let Command::Build(request @ BuildRequest::Prepare(_)) = *command
                {
                    self.on_builder_request(cx, request);
                    return false;
                }
                self.should_restore_focus = matches!(*command, Command::ApplyInput(_))
                    && browser::focus_matches(".side :focus-visible");
                self.on_command(cx, *command);
            }
            Msg::Shortcut(action) if self.on_story_shortcut(action.verb) => {
                self.schedule_url_update(cx)
            }
            Msg::Shortcut(action) => {
                let command = ActionContext::new(&self.frame, &self.ui).command(action);
                self.on_action_result(cx, command);
            }
            Msg::HandedOverAction(action, part) => self.on_handed_over_action(cx, action, part),
            Msg::TabHidden(true) => {
                self.should_resume = self.player.is_playing();
                self.player.set_playing(false);
                // A hidden tab may never be shown again.
                self.run_autosave(cx);
            }
            Msg::TabHidden(false) => {
                // A page that was loaded in a background tab was never paused, and keeps playing.
                if std::mem::take(&mut self.should_resume) {
                    self.player.set_playing(true);
                }
            }
            Msg::HashChanged if self.ui.embed.is_some() => return false,
            Msg::HashChanged => self.open_current_url(cx),
            // Programs read the answers to the host page, so their errors are always in English.
            Msg::FromHost(request) => with_language(Lang::En, || self.on_host_request(cx, request)),
            Msg::PlaygroundFailed => self.cancel_hand_over(),
            Msg::PlaygroundDeclined => self.hand_over.forget_user_requests(),
            // The small program starts nothing that sends the other messages.
            _ if program::is_small() => return false,
            Msg::FileOpened(name, opened, mapping) => {
                self.on_file_opened(cx, &name, *opened, mapping);
                self.schedule_url_update(cx);
            }
            Msg::AutosaveDue => {
                self.run_autosave(cx);
                return false;
            }
            Msg::FromSearchWorker(message) => self.on_search_message(message),
            Msg::FromExperiments(config, WorkerMessage::Confirmed(confirmations)) => {
                self.player.confirm_causes(&config, confirmations)
            }
            // After a failure of the worker, the first guess stays marked as unconfirmed.
            Msg::FromExperiments(..) => return false,
            Msg::CheckDue => {
                if !self.advance_check() {
                    return false;
                }
            }
            Msg::FromSweepWorker(message) => self.on_sweep_message(message),
        }

        self.settle_picture();
        self.hand_over_gateway_card();
        self.render_start_ms = browser::now_ms();
        let branch = self.frame.branch;
        self.player.set_playback_options(
            self.ui.has_auto_slowdown(),
            self.ui.has_growing_timeline(),
            self.ui.presentation.is_some(),
        );
        knob::set_up_lookahead(&mut self.player, &self.ui);
        self.refresh_frame();
        if self.frame.branch != branch {
            // The selected sequence number may refer to a different event on the new branch.
            self.ui_mut().forget_event();
        }

        self.announcer.update(&self.frame, self.ui.lang, self.render_start_ms);
        self.request_animation_frame();
        true
    }

    fn view(&self, _cx: &Context<Self>) -> Html {
        let frame = self.frame.clone();
        let ui = Rc::clone(&self.ui);
        let emit = self.emit.clone();
        let scene = Scene { frame, ui, knob_comparison: self.knob_comparison.clone(), emit };
        view::page(&scene, &self.announcer.message)
    }

    fn rendered(&mut self, cx: &Context<Self>, is_first_render: bool) {
        self.is_paint_due = false;
        if is_first_render {
            self.has_rendered = true;
            self.offer_autosave_recovery();
            self.post_events_to_host();
            self.watch_embedded_brief(cx);
            if !program::is_small() {
                self.sync_builder_with_run();
            }
            self.request_animation_frame();
        }
        if let Some(document) = browser::document() {
            self.picture_painter.paint(&document, &self.frame, &self.ui, &self.knob_comparison);
            paint_playhead(&document, self.frame.playhead(), self.frame.timeline_end);
        }
        if let Some(id) = self.next_focus.take() {
            browser::focus(id);
        }
        if std::mem::take(&mut self.should_restore_focus) && browser::focused_element().is_none() {
            browser::focus("subject");
        }
        self.update_panel_interval();
    }
}

impl App {
    /// Takes a new frame from the player, and updates what depends on it: the knob comparison, the
    /// builder, the exercise grade and the events for the host page.
    fn refresh_frame(&mut self) {
        self.is_paint_due = true;
        self.sync_game_with_run();
        self.follow_story();
        self.frame = self.player.frame();
        if self.ui.mode.shows_run() {
            self.knob_comparison.update(
                &self.frame,
                self.ui.knob.as_ref(),
                self.ui.base_builtin_key(),
                self.ui.lang,
            );
        }
        if !program::is_small() {
            self.sync_builder_with_run();
            self.sync_brief_with_run();
            self.sync_experiments_with_run();
            self.grade_active_exercise();
        }
        self.post_events_to_host();
    }

    /// Sets the language and theme attributes on the root element, for style sheets and screen
    /// readers.
    fn apply_theme(&self) {
        let Some(root) = browser::root_element() else { return };
        // The browser only rejects malformed attributes, so these calls cannot fail.
        let _ = root.set_attribute("lang", self.ui.lang.tag());
        let _ = match self.ui.shown_theme() {
            Theme::Auto => root.remove_attribute("data-theme"),
            theme => root.set_attribute("data-theme", theme.key()),
        };
        let _ = root.toggle_attribute_with_force("data-present", self.ui.presentation.is_some());
    }
}

fn listeners(cx: &Context<App>, embedded: bool) -> Vec<EventListener> {
    let (Some(window), Some(document)) = (browser::window(), browser::document()) else {
        return Vec::new();
    };

    let link = cx.link().clone();
    let on_keydown = EventListener::new_with_options(
        &document,
        "keydown",
        EventListenerOptions::enable_prevent_default(),
        move |event| {
            let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
            if let Some(action) =
                keyboard::action_for(event).filter(|action| allows_shortcut(action))
            {
                event.prevent_default();
                link.send_message(Msg::Shortcut(action));
            }
        },
    );

    let link = cx.link().clone();
    let watched_document = document.clone();
    let on_visibility_change = EventListener::new(&document, "visibilitychange", move |_| {
        link.send_message(Msg::TabHidden(watched_document.hidden()));
    });

    let link = cx.link().clone();
    let on_hash_change = EventListener::new(&window, "hashchange", move |_| {
        link.send_future(async {
            if !program::is_small() {
                page_url::preload_interpreter().await;
            }
            Msg::HashChanged
        });
    });

    let link = cx.link().clone();
    let on_reload = EventListener::new(&window, "switchyard-reload", move |_| {
        link.send_message(Msg::Reloading)
    });

    let mut listeners = vec![on_keydown, on_visibility_change, on_hash_change, on_reload];
    if program::is_small() {
        listeners.extend(hand_over::failure_listeners(cx, &window));
    }
    if embedded {
        listeners.extend(embedding::host_command_listener(cx));
        listeners.extend(embedding::playground_link_listeners(cx, &document));
    }
    if page_url::is_on_slide() {
        listeners.push(keyboard::forward_slide_keys(&document));
    }
    listeners
}
