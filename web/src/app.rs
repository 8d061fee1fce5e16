//! The page's root: owns the player and the person's choices, turns commands into changes, and changes into one frame.

mod builder;
mod builtin;
mod change;
mod breadcrumb;
mod cluster;
mod columns;
mod database;
mod embedding;
mod files;
mod jobs;
mod autosave;
mod knob;
mod ticking;
mod time_travel;
mod present;
mod racing;
mod protocols;
mod script;

use crate::background::{BackgroundWorker, SearchPool, WorkerMessage};
use crate::browser::ResizeWatcher;
use crate::dialogs::branches::Branches;
use crate::dialogs::breakpoints::BreakpointsDialog;
use crate::dialogs::columns::columns;
use crate::dialogs::database::database;
use crate::dialogs::editor::Editor;
use crate::dialogs::embed::EmbedDialog;
use crate::dialogs::export::Export;
use crate::dialogs::help::help;
use crate::dialogs::maker::ExerciseMaker;
use crate::dialogs::menu::menu;
use crate::dialogs::palette::Palette;
use crate::dialogs::saved::SavedRunsDialog;
use crate::dialogs::templates::templates;
use crate::inspector::inspector;
use crate::modes::builder::{FaultBars, builder, fault_menu};
use crate::modes::cluster::{allows_shortcut, cluster};
use crate::modes::compare::compare;
use crate::modes::exercise;
use crate::modes::jobs::jobs;
use crate::modes::present::present;
use crate::modes::protocols::{Chooser, notice, protocols};
use crate::modes::race::race;
use crate::modes::script::editor;
use crate::panels::panels;
use crate::shell::announcer::Announcer;
use crate::shell::files::{has_files, open_dropped};
use crate::shell::headline::headline;
use crate::shell::keyboard;
use crate::shell::offer::offer;
use crate::shell::tooltip::Tooltip;
use crate::shell::topbar::top_bar;
use crate::shell::transport::transport;
use crate::stage::paint::Painter;
use crate::stage::picture::PicturePainter;
use crate::stage::stage;
use crate::state::action::ActionContext;
use crate::state::columns::{ColumnDialog, Request as ColumnsRequest};
use crate::state::knob::KnobComparison;
use crate::state::tiles::Tiles;
use crate::state::{Banner, Command, Dialog, Layout, Mode, Pane, Scene, Selected, Ui};
use crate::widgets::animation_frame::AnimationFrame;
use crate::widgets::dialog::Modal;
use crate::widgets::field::field_link;
use crate::widgets::notes;
use crate::widgets::script::halt_notice;
use crate::widgets::stylesheet::Stylesheet;
use crate::{address, browser, crash_box};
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
use switchyard_picture::text::{Lang, Text, pseudo};
use switchyard_picture::theme::Theme;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::{Callback, Component, Context, DragEvent, Html, classes, html};

/// What reaches the root.
pub enum Msg {
    /// A command from a component.
    Command(Box<Command>),
    /// A verb from the keyboard.
    Do(&'static Action),
    /// An animation frame, at this time in milliseconds.
    Tick(f64),
    /// The stage has another size.
    Resized,
    /// Workers stand elsewhere on the map.
    WorkersMoved,
    /// The tab was hidden or shown.
    Hidden(bool),
    /// The user changed the fragment of the address.
    HashChanged,
    /// The page is about to be loaded again, for a new version.
    Reloading,
    /// The file of this name was read; with the table whose columns can be chosen, if it is one.
    FileOpened(String, Box<OpenResult>, Option<ColumnDialog>),
    /// The address bar should say where we are.
    WriteAddress,
    /// The browser should keep where we are.
    AutosaveDue,
    /// The background worker told something.
    FromWorker(WorkerMessage),
    /// The worker that searches for the builder told something.
    FromSearch(WorkerMessage),
    /// The page around this one wants something: the number of the order, and what.
    HostCommand(f64, HostCommand),
}

/// What there is to paint.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stages {
    None,
    One,
    /// The picture of a subject.
    Picture,
    /// Of two branches.
    Two,
    /// A ring for each protocol.
    Protocols,
}

/// The stages that were drawn last.
#[derive(Clone, Copy, PartialEq, Eq)]
struct DrawnStages {
    stages: Stages,
    is_presented: bool,
    has_editor: bool,
}

/// All that decides where things stand on the stage.
#[derive(PartialEq)]
struct StageGeometry {
    run: u32,
    workers: usize,
    classes: usize,
    pane: Pane,
    lang: Lang,
    theme: Theme,
    is_playing: bool,
    shows_details: bool,
    has_selection: bool,
}

/// The page.
pub struct App {
    player: Player,
    frame: Frame,
    /// Follows the frame.
    knob_comparison: KnobComparison,
    ui: Rc<Ui>,
    emit: Callback<Command>,
    painter: Painter,
    /// Paints the stage of the branch that is compared.
    branch_painter: Painter,
    /// Paint the rings of the protocols that are compared.
    lane_painters: Vec<Painter>,
    picture_painter: PicturePainter,
    /// When the picture may be drawn again, in milliseconds.
    picture_ms: f64,
    animation_frame: AnimationFrame,
    resize_watcher: Option<ResizeWatcher>,
    drawn: DrawnStages,
    _listeners: Vec<EventListener>,
    /// The time of the last animation frame in microseconds; `None` while time stands still.
    last_us: Option<u64>,
    panels_ms: f64,
    /// When the drawing of the panels began, and how long they rest after it; in milliseconds.
    drawing_ms: f64,
    resting_ms: f64,
    /// Where many workers stand on the stage.
    tiles: Tiles,
    /// What the stage was last measured for; `None` when it must be measured again.
    geometry: Option<StageGeometry>,
    /// True when time was stopped because the tab was hidden.
    should_resume: bool,
    address_timer: Option<Timeout>,
    /// What the page last knew to stand in the address bar.
    last_fragment: String,
    note_timer: Option<Timeout>,
    /// The worker that sweeps, while one does.
    sweep_worker: Option<BackgroundWorker>,
    /// The worker that searches for the builder, while one does.
    search_pool: Option<SearchPool>,
    /// The name of the file that is being read. Whatever begins meanwhile goes before it.
    loading_file: Option<String>,
    /// The note that names the chosen sheet, if the last file was a workbook with several.
    sheet_note: Option<String>,
    announcer: Announcer,
    embedding: Embedding,
    /// True when something was done to the run from the inspector: what had the focus there may be gone.
    refocus: bool,
    autosave: Autosave,
    /// Hears when the whole screen is taken back, while the run is presented.
    fullscreen_listener: Option<EventListener>,
}

impl Component for App {
    type Message = Msg;
    type Properties = ();

    fn create(cx: &Context<Self>) -> Self {
        let lang = browser::load("lang").unwrap_or_else(browser::preferred_language);
        pseudo::init(&lang);
        let theme = Theme::of_key(&browser::load("theme").unwrap_or_default());
        let mut ui = Ui { lang: Lang::of_tag(&lang), theme, layout: Layout::load(), ..Ui::default() };
        let (mut player, embedding) =
            embedding::initial_player(&mut ui).unwrap_or_else(|| (change::first_run(&mut ui), Embedding::default()));
        if ui.embed.is_none() && browser::prefers_reduced_motion() {
            player.set_playing(false);
        }
        player.set_easing(ui.has_auto_slowdown(), ui.has_growing_timeline(), ui.presentation.is_some());
        player.look_ahead(ui.looks_ahead());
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
            painter: Painter::new(StageSide::Shown),
            branch_painter: Painter::new(StageSide::Compared),
            lane_painters: Vec::new(),
            picture_painter: PicturePainter::default(),
            picture_ms: 0.0,
            animation_frame: AnimationFrame::new(cx.link().callback(Msg::Tick)),
            resize_watcher: None,
            drawn: DrawnStages { stages: Stages::None, is_presented: false, has_editor: false },
            _listeners: listeners(cx, embedded),
            last_us: None,
            panels_ms: 0.0,
            drawing_ms: 0.0,
            resting_ms: ticking::PANELS_EVERY_MS,
            tiles: Tiles::new(cx.link().callback(|()| Msg::WorkersMoved)),
            geometry: None,
            should_resume: false,
            address_timer: None,
            last_fragment: address::fragment(),
            note_timer: None,
            sweep_worker: None,
            search_pool: None,
            loading_file: None,
            sheet_note: None,
            announcer: Announcer::default(),
            embedding,
            refocus: false,
            autosave: Autosave::default(),
            fullscreen_listener: None,
        };
        app.apply_theme();
        app
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        if crash_box::has_panicked() {
            return false;
        }
        match msg {
            Msg::Tick(ms) => return self.tick(cx, ms),
            Msg::Resized => {
                self.geometry = None;
                self.ui_mut().layout.wide = browser::is_wide();
            }
            Msg::WorkersMoved => {
                self.paint();
                return false;
            }
            Msg::WriteAddress => {
                // Not while time passes: the next stop writes it. A knob is kept over a reload at once.
                // Nor over what the user wrote there since: that is about to be followed.
                if (!self.player.playing() || self.ui.knob.is_some()) && address::fragment() == self.last_fragment {
                    // A run too long for a link leaves the bar empty.
                    let _ = self.write_address();
                }
                return false;
            }
            Msg::Reloading => {
                // A run too long for a link is kept, and offered afterwards.
                let _ = self.write_address();
                self.run_autosave(cx);
                return false;
            }
            Msg::FileOpened(name, opened, mapping) => {
                self.begin_file(cx, &name, *opened, mapping);
                self.schedule_address(cx);
            }
            Msg::AutosaveDue => {
                self.run_autosave(cx);
                return false;
            }
            Msg::Command(command) => {
                self.refocus = matches!(*command, Command::ApplyInput(_))
                    && browser::focused()
                        .is_some_and(|focused| focused.matches(".side :focus-visible").unwrap_or(false));
                self.on_command(cx, *command);
            }
            Msg::Do(action) => {
                let situation = ActionContext::of(&self.frame, &self.ui);
                match situation.command(action) {
                    Ok(command) => self.on_command(cx, command),
                    Err(reason) => self.show_note(cx, reason),
                }
            }
            Msg::Hidden(hidden) => {
                self.should_resume = hidden && self.player.playing() || !hidden && self.should_resume;
                self.player.set_playing(!hidden && self.should_resume);
                if hidden {
                    // It may not come back.
                    self.run_autosave(cx);
                }
            }
            Msg::HashChanged if self.ui.embed.is_some() => return false,
            Msg::HashChanged => self.follow_address(cx),
            Msg::HostCommand(id, order) => self.execute_host_command(cx, id, order),
            Msg::FromSearch(message) => self.on_search_message(message),
            Msg::FromWorker(message) => self.on_worker_message(message),
        }
        self.drawing_ms = browser::now_ms();
        let branch = self.frame.branch;
        self.player.set_easing(
            self.ui.has_auto_slowdown(),
            self.ui.has_growing_timeline(),
            self.ui.presentation.is_some(),
        );
        self.player.look_ahead(self.ui.looks_ahead());
        self.refresh_frame();
        if self.frame.branch != branch {
            // Another history: what was picked may be another event there.
            self.ui_mut().forget_event();
        }
        self.announcer.update(&self.frame, self.ui.lang, self.drawing_ms);
        self.request_frame();
        true
    }

    fn view(&self, _cx: &Context<Self>) -> Html {
        let frame = self.frame.clone();
        let ui = Rc::clone(&self.ui);
        let emit = self.emit.clone();
        let tiles = self.tiles.clone();
        let scene = Scene { frame, ui, knob_comparison: self.knob_comparison.clone(), emit, tiles };
        let dialog = match self.ui.dialog {
            // The view of a cluster lays its own.
            Dialog::None | Dialog::Cluster => html! {},
            Dialog::Help => help(&scene),
            Dialog::Templates => templates(&scene),
            Dialog::Menu => menu(&scene),
            Dialog::Editor => {
                html! { <Modal scene={scene.clone()} title={Text::EditorTitle} name="editor"><Editor ..scene.clone() /></Modal> }
            }
            Dialog::Branches => html! { <Branches ..scene.clone() /> },
            Dialog::Breakpoints => html! { <BreakpointsDialog ..scene.clone() /> },
            Dialog::Export => html! { <Export ..scene.clone() /> },
            Dialog::Embed => html! { <EmbedDialog ..scene.clone() /> },
            Dialog::ExerciseMaker => html! { <ExerciseMaker ..scene.clone() /> },
            Dialog::Palette => html! { <Palette ..scene.clone() /> },
            Dialog::Protocols => html! { <Chooser ..scene.clone() /> },
            Dialog::Database => database(&scene),
            Dialog::Columns => columns(&scene),
            Dialog::SavedRuns => html! { <SavedRunsDialog ..scene.clone() /> },
        };
        let is_covered = self.ui.race.is_some() || self.frame.compared.is_some() || self.ui.editor.is_some();
        let embed = self.ui.embed;
        let task = self.ui.exercise.as_ref().filter(|_| !is_covered);
        if let Some(room) = self.ui.presentation {
            return html! {
                <div class="page" data-closer="true" data-playing={self.frame.playing.to_string()}>
                    <Stylesheet text={self.ui.selection().style()} />
                    { notice(&scene) }{ halt_notice(&scene) }
                    { present(&scene, room) }
                    { dialog }
                    { banner(&scene) }
                    { note(&scene) }
                </div>
            };
        }
        // Panels and inspector wait until they are asked for; what is selected is always told.
        let shows_details = self.ui.shows_details() && !self.ui.shows_protocols(&self.frame);
        // A figure in another page keeps its sizes, whatever is picked in it.
        let dense = shows_details && embed.is_none() || task.is_some();
        let mode = Mode::of(&self.frame, &self.ui);
        let shown = match mode {
            Mode::Cluster(dump) => html! { <>{ cluster(&scene, dump) }</> },
            Mode::Jobs(table) => html! { <>{ jobs(&scene, table) }</> },
            Mode::Race(contest) => html! { <>{ race(&scene, contest) }</> },
            Mode::Compare(beside) => html! { <>{ compare(&scene, beside) }</> },
            Mode::Script(writing) => html! {
                <>
                    { editor(&scene, writing) }
                    if embed.is_none() && self.ui.selected != Selected::System { { inspector(&scene) } }
                </>
            },
            Mode::Builder(state) => html! { <>{ builder(&scene, state) }</> },
            Mode::Protocols => html! {
                <>
                    { protocols(&scene) }
                    if embed.is_some_and(|embed| embed.panel.is_some()) { { panels(&scene) } }
                </>
            },
            Mode::Run => html! {
                <>
                    if embed.is_none() && task.is_none() { { headline(&scene) } }
                    if embed.is_none_or(|embed| embed.stage) { { stage(&scene) } }
                    if let Some(task) = task { { exercise::sidebar(&scene, task) } }
                    if embed.is_none() && (shows_details || task.is_none() && self.ui.selected != Selected::System) { { inspector(&scene) } }
                    if embed.map_or(shows_details, |embed| embed.panel.is_some()) { { panels(&scene) } }
                </>
            },
        };
        let faults = match mode {
            Mode::Builder(state) => [html! { <FaultBars ..scene.clone() /> }, fault_menu(&scene, state)],
            _ => Default::default(),
        };
        html! {
            <div class="page" data-closer={dense.to_string()} data-embed={embed.map(|embed| embed.embed_attribute())} data-task={task.map(|_| "")} ~style={self.ui.layout.style()} data-pane={self.ui.pane.key()} data-wide={self.ui.has_wide_panel.then_some("")} data-playing={self.frame.playing.to_string()}
                ondragover={on_drag(&scene, true)} ondragleave={on_drag(&scene, false)} ondrop={drop_file(&scene)}>
                <Stylesheet text={self.ui.selection().style()} />
                { notice(&scene) }{ halt_notice(&scene) }{ notes::bar(&scene) }
                if embed.is_none() { { top_bar(&scene) } }
                <main class="parts">
                    if embed.is_some() { { embedding::heading(&scene) } }
                    { shown }
                </main>
                if mode.shows_run() && embed.is_none_or(|embed| embed.controls) { { transport(&scene, faults) } }
                if embed.is_some() { { embedding::footer(&scene) } }
                <p class="unseen" role="status" data-testid="aloud">{ &self.announcer.message }</p>
                <Tooltip ..scene.clone() />
                { dialog }
                { banner(&scene) }
                { offer(&scene) }
                { note(&scene) }
                if self.ui.is_dragging_file {
                    <p class="drop">{ scene.translate(Text::DropHere) }</p>
                }
            </div>
        }
    }

    fn rendered(&mut self, cx: &Context<Self>, first: bool) {
        if first {
            self.offer_closed_tab();
            self.post_events(true);
            self.follow_run_in_builder();
            self.request_frame();
        }
        // The stage goes when a race comes, and is another one when it is back, or when another stands beside it.
        let presents = self.ui.presentation.is_some();
        let one = if self.ui.shows_picture(&self.frame) { Stages::Picture } else { Stages::One };
        let stages = match Mode::of(&self.frame, &self.ui) {
            _ if presents && self.frame.protocol_frames.is_empty() => one,
            _ if presents => Stages::Protocols,
            Mode::Cluster(_) | Mode::Jobs(_) | Mode::Race(_) | Mode::Builder(_) => Stages::None,
            Mode::Compare(_) => Stages::Two,
            Mode::Protocols => Stages::Protocols,
            Mode::Script(_) | Mode::Run => one,
        };
        let shown = DrawnStages { stages, is_presented: presents, has_editor: self.ui.editor.is_some() };
        if shown != self.drawn {
            self.drawn = shown;
            let resized = || cx.link().callback(|()| Msg::Resized);
            self.resize_watcher = (stages != Stages::None).then(|| browser::watch_size("yard", resized())).flatten();
            self.geometry = None;
        }
        if let Some(document) = browser::document() {
            // The lanes of protocols stand in the yard, and have painters of their own.
            if stages == Stages::Protocols {
                self.collect_lanes(&document)
            } else {
                self.painter.collect_elements(&document)
            }
            if stages == Stages::Two {
                self.branch_painter.collect_elements(&document);
            }
        }
        self.paint();
        if std::mem::take(&mut self.refocus) && browser::focused().is_none() {
            browser::focus("subject");
        }
        self.pace_panels();
    }
}

impl App {
    /// Takes the player's present state, with all that follows from it: the comparison, the grade and the host's events.
    fn refresh_frame(&mut self) {
        self.frame = self.player.frame();
        if Mode::of(&self.frame, &self.ui).shows_run() {
            self.knob_comparison.update(&self.frame, self.ui.knob.as_ref(), self.ui.lang);
        }
        self.follow_run_in_builder();
        self.grade();
        self.post_events(false);
    }

    /// Paints the moment of the frame, and measures first where the layout may be another.
    fn paint(&mut self) {
        let Some(document) = browser::document() else { return };
        let view = &self.frame.view;
        let geometry = Some(StageGeometry {
            run: self.frame.run_id,
            workers: view.workers.len(),
            classes: view.classes.len(),
            pane: self.ui.pane,
            lang: self.ui.lang,
            theme: self.ui.shown_theme(),
            is_playing: self.frame.playing,
            shows_details: self.ui.shows_details(),
            has_selection: self.ui.selected != Selected::System,
        });
        let is_new = geometry != self.geometry;
        if self.drawn.stages == Stages::Protocols {
            self.paint_lanes(&document, is_new);
        }
        if self.drawn.stages == Stages::Picture {
            self.picture_painter.paint(&document, &self.frame, &self.ui, is_new);
        }
        if is_new {
            self.geometry = geometry;
            self.painter.measure(&document);
            self.branch_painter.measure(&document);
        }
        let session = self.frame.session();
        self.painter.paint(&document, session.world(), self.frame.timeline_end, &self.tiles);
        if let Some(world) = session.beside_world() {
            self.branch_painter.paint(&document, world, self.frame.timeline_end, &self.tiles);
        }
    }

    /// Language and theme, where style sheets and screen readers look for them.
    fn apply_theme(&self) {
        let Some(root) = browser::root() else { return };
        // Well-formed names and values, which is all that the browser objects to.
        let _ = root.set_attribute("lang", self.ui.lang.tag());
        let _ = match self.ui.shown_theme() {
            Theme::Auto => root.remove_attribute("data-theme"),
            theme => root.set_attribute("data-theme", theme.key()),
        };
        let _ = root.toggle_attribute_with_force("data-present", self.ui.presentation.is_some());
    }
}

fn listeners(cx: &Context<App>, embedded: bool) -> Vec<EventListener> {
    let (Some(window), Some(document)) = (browser::window(), browser::document()) else { return Vec::new() };
    let link = cx.link().clone();
    let keys = EventListener::new_with_options(
        &document,
        "keydown",
        EventListenerOptions::enable_prevent_default(),
        move |event| {
            let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
            if let Some(action) = keyboard::action_for(event).filter(|action| allows_shortcut(action)) {
                event.prevent_default();
                link.send_message(Msg::Do(action));
            }
        },
    );
    let link = cx.link().clone();
    let shown = document.clone();
    let hiding = EventListener::new(&document, "visibilitychange", move |_| {
        link.send_message(Msg::Hidden(shown.hidden()));
    });
    let link = cx.link().clone();
    let address = EventListener::new(&window, "hashchange", move |_| {
        link.send_future(async {
            address::preload_interpreter().await;
            Msg::HashChanged
        });
    });
    let link = cx.link().clone();
    let leaving = EventListener::new(&window, "switchyard-reload", move |_| link.send_message(Msg::Reloading));
    let mut all = vec![keys, hiding, address, leaving];
    all.extend(embedded.then(|| embedding::listener(cx)).flatten());
    all.extend(address::is_on_slide().then(|| keyboard::forward_slide_keys(&document)));
    all
}

fn on_drag(scene: &Scene, over: bool) -> Callback<DragEvent> {
    let emit = scene.emit.clone();
    let dropping = scene.ui.is_dragging_file;
    Callback::from(move |event: DragEvent| {
        event.prevent_default();
        // Leaving a part of the page for another part of it is not leaving.
        let over = over && has_files(&event) || !over && event.related_target().is_some() && dropping;
        if over != dropping {
            emit.emit(Command::DragFile(over));
        }
    })
}

fn drop_file(scene: &Scene) -> Callback<DragEvent> {
    let emit = scene.emit.clone();
    Callback::from(move |event: DragEvent| {
        event.prevent_default();
        emit.emit(Command::DragFile(false));
        open_dropped(&event, emit.clone());
    })
}

fn note(scene: &Scene) -> Html {
    let note = |note| html! { <p class="note" role="status" data-testid="note">{ note }</p> };
    scene.ui.note.as_ref().map(note).unwrap_or_default()
}

fn banner(scene: &Scene) -> Html {
    scene.ui.banner.as_ref().map(|banner| banner_view(scene, banner)).unwrap_or_default()
}

fn banner_view(scene: &Scene, banner: &Banner) -> Html {
    html! {
        <div class={classes!("banner", banner.is_notice.then_some("calm"))} role={if banner.is_notice { "status" } else { "alert" }} data-testid="banner">
            <p><strong>{ &banner.title }</strong><span>{ &banner.detail }</span>
                if !banner.field.is_empty() { { field_link(scene, &banner.field, "error-field") } }
                if banner.offers_columns {
                    <button class="plain boxed" data-testid="choose-columns" onclick={scene.on(Command::Columns(ColumnsRequest::Show))}>{ scene.translate(Text::ColumnsTitle) }</button>
                }
            </p>
            <button class="plain boxed" data-testid="dismiss" onclick={scene.on(Command::DismissBanner)}>{ scene.translate(Text::Dismiss) }</button>
        </div>
    }
}
