//! The root component. Owns the player (which plays back the simulation) and the UI state, applies
//! commands to them, and renders the result from a single `Frame`, the run's state at the displayed
//! time.

mod builder;
mod builtin;
mod command_handling;
mod breadcrumb;
mod cluster;
mod columns;
mod database;
mod embedding;
mod files;
mod jobs;
mod autosave;
mod knob;
mod frame_loop;
mod time_travel;
mod presentation;
mod racing;
mod protocols;
mod script;
mod view;

use crate::background::{BackgroundWorker, SearchPool, WorkerMessage};
use crate::browser::ResizeWatcher;
use crate::modes::cluster::allows_shortcut;
use crate::shell::announcer::Announcer;
use crate::shell::keyboard;
use crate::stage::paint::Painter;
use crate::stage::picture::PicturePainter;
use crate::state::action::ActionContext;
use crate::state::column_mapping::ColumnDialog;
use crate::state::knob::KnobComparison;
use crate::state::tiles::Tiles;
use crate::state::{Command, Layout, Mode, Overlay, Pane, Scene, SelectedItem, Ui};
use crate::widgets::animation_frame::AnimationFrame;
use crate::{browser, page_url, panic_report};
use autosave::Autosave;
use embedding::Embedding;
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use switchyard_picture::actions::Action;
use switchyard_picture::embed::host_messages::HostCommand;
use switchyard_picture::frame::{Frame, StageSide};
use switchyard_picture::library::OpenResult;
use switchyard_picture::player::Player;
use switchyard_picture::text::{Lang, pseudo_locale};
use switchyard_picture::theme::Theme;
use switchyard_text::{select_language, with_language};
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
    /// The positions of the workers on the tile map changed.
    WorkersMoved,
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
    /// A command from the host page that embeds this one, preceded by its request ID.
    HostCommand(f64, HostCommand),
}

/// The set of stages (animated drawings of the system) to paint.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stages {
    None,
    One,
    /// A topic-specific picture instead of the standard stage.
    Picture,
    /// One stage for each of two compared branches (alternative histories of the run).
    Two,
    /// A ring of replicas for each compared consensus protocol.
    Protocols,
}

/// The stages that were drawn last.
#[derive(Clone, Copy, PartialEq, Eq)]
struct DrawnStages {
    stages: Stages,
    /// Whether the page was in presentation mode.
    is_presented: bool,
    has_editor: bool,
}

/// The state that determines the stage's layout. The stage is measured again whenever this state
/// changes.
#[derive(PartialEq)]
struct StageGeometry {
    run_id: u32,
    workers: usize,
    task_classes: usize,
    pane: Pane,
    lang: Lang,
    theme: Theme,
    is_playing: bool,
    shows_details: bool,
    has_selection: bool,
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
    painter: Painter,
    /// Paints the stage of the branch that is compared.
    branch_painter: Painter,
    /// One painter for each compared protocol's ring of replicas.
    protocol_painters: Vec<Painter>,
    picture_painter: PicturePainter,
    /// Earliest time at which the picture may be redrawn, in milliseconds.
    next_picture_ms: f64,
    animation_frame: AnimationFrame,
    resize_watcher: Option<ResizeWatcher>,
    drawn_stages: DrawnStages,
    _listeners: Vec<EventListener>,
    /// Time of the last animation frame in microseconds, or `None` while playback is stopped.
    last_frame_us: Option<u64>,
    /// Time of the animation frame in which the panels were last rendered, in milliseconds.
    last_panel_render_ms: f64,
    /// Time at which the latest rendering of the panels began, in milliseconds.
    render_start_ms: f64,
    /// Pause between two renderings of the panels, in milliseconds.
    panel_pause_ms: f64,
    /// Positions of the worker tiles on the stage, used when there are many workers.
    tiles: Tiles,
    /// The state for which the stage was last measured, or `None` if it must be measured again.
    geometry: Option<StageGeometry>,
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
    autosave: Autosave,
    /// Listener that detects leaving fullscreen during a presentation.
    fullscreen_listener: Option<EventListener>,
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
        let (mut player, embedding) = embedding::initial_player(&mut ui).unwrap_or_else(|| {
            (command_handling::initial_playground_player(&mut ui), Embedding::default())
        });
        // The address of an embedded page may name another language.
        select_language(ui.lang);
        if ui.embed.is_none() && browser::prefers_reduced_motion() {
            player.set_playing(false);
        }
        player.set_playback_options(
            ui.has_auto_slowdown(),
            ui.has_growing_timeline(),
            ui.presentation.is_some(),
        );
        player.set_lookahead_enabled(ui.precomputes_run());
        let frame = player.frame();
        let embedded = ui.embed.is_some();
        let mut knob_comparison = KnobComparison::default();
        knob_comparison.update(&frame, ui.knob.as_ref(), ui.lang);
        let app = Self {
            frame,
            knob_comparison,
            player,
            ui: Rc::new(ui),
            emit: cx.link().callback(|command| Msg::Command(Box::new(command))),
            painter: Painter::new(StageSide::Current),
            branch_painter: Painter::new(StageSide::Compared),
            protocol_painters: Vec::new(),
            picture_painter: PicturePainter::default(),
            next_picture_ms: 0.0,
            animation_frame: AnimationFrame::new(cx.link().callback(Msg::Tick)),
            resize_watcher: None,
            drawn_stages: DrawnStages {
                stages: Stages::None,
                is_presented: false,
                has_editor: false,
            },
            _listeners: listeners(cx, embedded),
            last_frame_us: None,
            last_panel_render_ms: 0.0,
            render_start_ms: 0.0,
            panel_pause_ms: frame_loop::PANEL_INTERVAL_MIN_MS,
            tiles: Tiles::new(cx.link().callback(|()| Msg::WorkersMoved)),
            geometry: None,
            should_resume: false,
            address_timer: None,
            last_fragment: page_url::fragment(),
            toast_timer: None,
            sweep_worker: None,
            search_pool: None,
            loading_file: None,
            sheet_note: None,
            announcer: Announcer::default(),
            embedding,
            should_restore_focus: false,
            autosave: Autosave::default(),
            fullscreen_listener: None,
        };
        app.apply_theme();
        app
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        if panic_report::has_panicked() {
            return false;
        }
        match msg {
            Msg::Tick(ms) => return self.tick(cx, ms),
            Msg::Resized => {
                self.geometry = None;
                self.ui_mut().layout.fits_two_panels = browser::is_wide();
            }
            Msg::WorkersMoved => {
                self.paint();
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
            Msg::FileOpened(name, opened, mapping) => {
                self.on_file_opened(cx, &name, *opened, mapping);
                self.schedule_url_update(cx);
            }
            Msg::AutosaveDue => {
                self.run_autosave(cx);
                return false;
            }
            Msg::Command(command) => {
                self.should_restore_focus = matches!(*command, Command::ApplyInput(_))
                    && browser::focused_element().is_some_and(|focused| {
                        focused.matches(".side :focus-visible").unwrap_or(false)
                    });
                self.on_command(cx, *command);
            }
            Msg::Shortcut(action) => {
                let action_context = ActionContext::new(&self.frame, &self.ui);
                match action_context.command(action) {
                    Ok(command) => self.on_command(cx, command),
                    Err(reason) => self.show_toast(cx, reason),
                }
            }
            Msg::TabHidden(hidden) => {
                self.should_resume =
                    hidden && self.player.is_playing() || !hidden && self.should_resume;
                self.player.set_playing(!hidden && self.should_resume);
                if hidden {
                    // A hidden tab may never be shown again.
                    self.run_autosave(cx);
                }
            }
            Msg::HashChanged if self.ui.embed.is_some() => return false,
            Msg::HashChanged => self.open_current_url(cx),
            // Programs read the answers to the host page, so their errors are always in English.
            Msg::HostCommand(id, command) => {
                with_language(Lang::En, || self.execute_host_command(cx, id, command))
            }
            Msg::FromSearchWorker(message) => self.on_search_message(message),
            Msg::FromSweepWorker(message) => self.on_sweep_message(message),
        }
        self.render_start_ms = browser::now_ms();
        let branch = self.frame.branch;
        self.player.set_playback_options(
            self.ui.has_auto_slowdown(),
            self.ui.has_growing_timeline(),
            self.ui.presentation.is_some(),
        );
        self.player.set_lookahead_enabled(self.ui.precomputes_run());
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
        let tiles = self.tiles.clone();
        let scene = Scene { frame, ui, knob_comparison: self.knob_comparison.clone(), emit, tiles };
        view::page(&scene, &self.announcer.message)
    }

    fn rendered(&mut self, cx: &Context<Self>, is_first_render: bool) {
        if is_first_render {
            self.offer_autosave_recovery();
            self.post_events_to_host(true);
            self.sync_builder_with_run();
            self.request_animation_frame();
        }
        // The stage element is removed during a race (a side-by-side run of several policies), and
        // is recreated afterwards or when a second stage is added, so the resize watcher must be
        // reattached.
        let is_presented = self.ui.presentation.is_some();
        let single_stage =
            if self.ui.shows_picture(&self.frame) { Stages::Picture } else { Stages::One };
        let stages = match (self.ui.overlay(&self.frame), &self.ui.mode) {
            _ if is_presented && self.frame.protocol_frames.is_empty() => single_stage,
            _ if is_presented => Stages::Protocols,
            (Some(Overlay::Race(_)), _) => Stages::None,
            (Some(Overlay::Compare(_)), _) => Stages::Two,
            (None, Mode::Cluster { .. } | Mode::Jobs(_) | Mode::Builder(_)) => Stages::None,
            (None, Mode::Run) if self.ui.shows_protocols(&self.frame) => Stages::Protocols,
            (None, Mode::Script(_) | Mode::Run) => single_stage,
        };
        let drawn =
            DrawnStages { stages, is_presented, has_editor: self.ui.mode.editor().is_some() };
        if drawn != self.drawn_stages {
            self.drawn_stages = drawn;
            let resized = || cx.link().callback(|()| Msg::Resized);
            self.resize_watcher =
                (stages != Stages::None).then(|| browser::watch_size("yard", resized())).flatten();
            self.geometry = None;
        }
        if let Some(document) = browser::document() {
            // The lanes, one for each compared protocol, share the stage's container (`#yard`) but
            // have their own painters.
            if stages == Stages::Protocols {
                self.collect_lane_elements(&document)
            } else {
                self.painter.collect_elements(&document)
            }
            if stages == Stages::Two {
                self.branch_painter.collect_elements(&document);
            }
        }
        self.paint();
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
        self.frame = self.player.frame();
        if self.ui.mode.shows_run() {
            self.knob_comparison.update(&self.frame, self.ui.knob.as_ref(), self.ui.lang);
        }
        self.sync_builder_with_run();
        self.grade_active_exercise();
        self.post_events_to_host(false);
    }

    /// Paints the current frame. Measures the stage first if its layout may have changed.
    fn paint(&mut self) {
        let Some(document) = browser::document() else { return };
        let view = &self.frame.view;
        let geometry = Some(StageGeometry {
            run_id: self.frame.run_id,
            workers: view.workers.len(),
            task_classes: view.classes.len(),
            pane: self.ui.pane,
            lang: self.ui.lang,
            theme: self.ui.shown_theme(),
            is_playing: self.frame.playing,
            shows_details: self.ui.shows_details(),
            has_selection: self.ui.selected != SelectedItem::System,
        });
        let geometry_changed = geometry != self.geometry;
        if self.drawn_stages.stages == Stages::Protocols {
            self.paint_lanes(&document, geometry_changed);
        }
        if self.drawn_stages.stages == Stages::Picture {
            self.picture_painter.paint(&document, &self.frame, &self.ui, geometry_changed);
        }
        if geometry_changed {
            self.geometry = geometry;
            self.painter.measure(&document);
            self.branch_painter.measure(&document);
        }
        let session = self.frame.session();
        self.painter.paint(&document, session.world(), self.frame.timeline_end, &self.tiles);
        if let Some(world) = session.compared_world() {
            self.branch_painter.paint(&document, world, self.frame.timeline_end, &self.tiles);
        }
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
            page_url::preload_interpreter().await;
            Msg::HashChanged
        });
    });
    let link = cx.link().clone();
    let on_reload = EventListener::new(&window, "switchyard-reload", move |_| {
        link.send_message(Msg::Reloading)
    });
    let mut listeners = vec![on_keydown, on_visibility_change, on_hash_change, on_reload];
    listeners.extend(embedded.then(|| embedding::host_command_listener(cx)).flatten());
    listeners.extend(page_url::is_on_slide().then(|| keyboard::forward_slide_keys(&document)));
    listeners
}
