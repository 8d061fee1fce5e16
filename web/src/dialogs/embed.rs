//! The embed dialog: options, a live preview, the snippet, and download sizes.

mod view;

use crate::background::{BackgroundWorker, Job, WorkerMessage};
use crate::browser::save;
use crate::state::Scene;
use crate::widgets::dialog::Modal;
use crate::widgets::stylesheet::Stylesheet;
use crate::{address, browser, panels};
use gloo_events::EventListener;
use js_sys::Reflect;
use std::rc::Rc;
use switchyard::builtin;
use switchyard::clock::Time;
use switchyard::link::RunLink;
use switchyard::scenario::from_text;
use switchyard_picture::embed::offline::{OfflinePage, TEMPLATE};
use switchyard_picture::embed::snippet::{PICTURE_LIMIT, Snippet, SnippetForm, data_url};
use switchyard_picture::embed::{EmbedOptions, VALUE_BYTES_MAX};
use switchyard_picture::numbers::format_time;
use switchyard_picture::panel::Tab;
use switchyard_picture::share;
use switchyard_picture::still::{self, ColourScheme, ExportRequest};
use switchyard_picture::text::{Lang, Text};
use switchyard_picture::theme::Theme;
use switchyard_picture::views::EmbedLayout;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::MessageEvent;
use yew::{Component, Context, Html, html};

/// The widths of the preview, in CSS pixels; the last is all there is.
const WIDTHS: [Option<u32>; 3] = [Some(360), Some(720), None];
/// The heights that the user may choose, in CSS pixels: what the element takes.
const HEIGHTS: std::ops::RangeInclusive<u32> = 120..=4_000;
/// What the files are called that lie beside a page.
const PICTURE_FILE: &str = "switchyard-figure.svg";
const RUN_FILE: &str = "switchyard-figure.txt";

/// Where the still picture is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PictureLocation {
    /// On our site, which has one of each built-in scenario. Many course systems take no other.
    Site,
    /// In the snippet.
    Inline,
    /// In a file beside the page.
    File,
}

impl PictureLocation {
    fn key(self) -> &'static str {
        match self {
            Self::Site => "site",
            Self::Inline => "inline",
            Self::File => "file",
        }
    }
}

/// What a visitor of the page fetches, in bytes as a static host sends them. The build knows.
#[derive(Clone, Copy, Debug, PartialEq, serde::Deserialize)]
pub struct Sizes {
    /// Before the figure is started: the element's script.
    element: u32,
    /// When it is started.
    figure: u32,
    /// The page of a figure with everything in it, as a file.
    offline: u32,
}

/// What the dialog is told.
pub enum Msg {
    /// Another way to put it in.
    Form(SnippetForm),
    /// With the stage, or without.
    Stage(bool),
    /// Another panel below it.
    Panel(Option<Tab>),
    /// From this moment, or from the start.
    Now(bool),
    /// Plays at once, or not.
    Autoplay(bool),
    /// With the transport, or without.
    Controls(bool),
    /// Another theme, or the reader's own.
    Theme(Option<Theme>),
    /// Another language, or the reader's own.
    Lang(Option<Lang>),
    /// Another height, or as high as it needs to be.
    Height(Option<u32>),
    /// The picture is there.
    Location(PictureLocation),
    /// The preview is so wide.
    Width(Option<u32>),
    /// The preview runs, or shows the still picture.
    Run(bool),
    /// The previewed figure says how high it wants to be.
    PreviewHeight(u32),
    /// The worker says something.
    FromWorker(WorkerMessage),
    /// The build's sizes are here.
    Sizes(Sizes),
    /// The snippet is to be copied.
    Copy,
    /// The clipboard took it, or did not.
    Copied(bool),
    /// The picture is to be saved.
    SavePicture,
    /// The run is to be saved.
    SaveRun,
    /// All of it is to be saved as one file.
    SaveAll,
    /// The file came, or why not.
    Loaded(Result<Rc<str>, String>),
}

/// The dialog.
pub struct EmbedDialog {
    /// The run at this moment as a link's text, and from the start on.
    run_links: [String; 2],
    /// The key of the scenario, when it is a built-in one with which nothing was done.
    key: Option<&'static str>,
    at: Time,
    title: String,
    starts_now: bool,
    form: SnippetForm,
    embed: EmbedLayout,
    autoplay: bool,
    theme: Option<Theme>,
    lang: Option<Lang>,
    height: Option<u32>,
    /// Where the picture is, when that was chosen.
    location: Option<PictureLocation>,
    width: Option<u32>,
    is_preview_running: bool,
    preview_height: u32,
    svg: Option<Rc<str>>,
    /// How many pictures were ordered that have not come.
    pending_count: usize,
    background: Option<BackgroundWorker>,
    sizes: Option<Sizes>,
    copied: Option<bool>,
    /// A file is on its way.
    packing: bool,
    problem: Option<String>,
    _listener: Option<EventListener>,
}

impl Component for EmbedDialog {
    type Message = Msg;
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        let scene = cx.props();
        let session = scene.frame.session();
        let now = session.now();
        let hash = session.fingerprint().value();
        let run_links =
            [(now, Some(hash)), (Time::ZERO, None)].map(|(at, hash)| RunLink::of_branch(&session, at, hash).encode());
        let mut dialog = Self {
            run_links,
            key: session.config().as_scenario().and_then(builtin::key_of).filter(|_| session.inputs().is_empty()),
            at: now,
            title: still::title(&scene.frame, scene.ui.lang),
            starts_now: true,
            form: SnippetForm::Element,
            embed: EmbedLayout { starts_with_picture: scene.ui.shows_picture(&scene.frame), ..EmbedLayout::STAGE },
            autoplay: false,
            theme: None,
            lang: None,
            height: None,
            location: None,
            width: None,
            is_preview_running: false,
            preview_height: 0,
            svg: None,
            pending_count: 0,
            background: None,
            sizes: None,
            copied: None,
            packing: false,
            problem: None,
            _listener: listener(cx),
        };
        dialog.draw(cx);
        let link = cx.link().clone();
        spawn_local(async move {
            // Without them the dialog tells no sizes.
            let text = browser::fetch_text(&format!("{}embed/sizes.json", address::site())).await;
            if let Ok(sizes) = text.and_then(|text| from_text(&text).map_err(|error| error.to_string())) {
                link.send_message(Msg::Sizes(sizes));
            }
        });
        dialog
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        if !matches!(msg, Msg::FromWorker(_) | Msg::Sizes(_) | Msg::PreviewHeight(_)) {
            self.copied = None;
            self.problem = None;
        }
        match msg {
            Msg::Form(form) => self.form = form,
            Msg::Stage(stage) => {
                self.embed.stage = stage;
                // Something has to be there.
                if !stage && self.embed.panel.is_none() {
                    self.embed.panel = panels::available_tabs(cx.props()).first().copied();
                }
                self.draw(cx);
            }
            Msg::Panel(panel) => {
                self.embed.panel = panel;
                self.embed.stage |= panel.is_none();
                self.draw(cx);
            }
            Msg::Now(now) => {
                self.starts_now = now;
                self.draw(cx);
            }
            Msg::Autoplay(autoplay) => self.autoplay = autoplay,
            Msg::Controls(controls) => self.embed.controls = controls,
            Msg::Theme(theme) => {
                self.theme = theme;
                self.draw(cx);
            }
            Msg::Lang(lang) => {
                self.lang = lang;
                self.draw(cx);
            }
            Msg::Height(height) => self.height = height,
            Msg::Location(place) => self.location = Some(place),
            Msg::Width(width) => self.width = width,
            Msg::Run(running) => self.is_preview_running = running,
            Msg::PreviewHeight(height) => self.preview_height = height,
            Msg::FromWorker(message) => self.on_worker_message(message),
            Msg::Sizes(sizes) => self.sizes = Some(sizes),
            Msg::Copy => self.copy(cx),
            Msg::Copied(copied) => self.copied = Some(copied),
            Msg::SavePicture => {
                self.problem = self.svg.as_ref().and_then(|drawn| save::text(drawn, PICTURE_FILE).err());
            }
            Msg::SaveRun => self.problem = save::text(self.run(), RUN_FILE).err(),
            Msg::SaveAll => self.fetch(cx),
            Msg::Loaded(template) => {
                self.packing = false;
                let saved = template.and_then(|template| self.pack(cx.props(), &template));
                self.problem = saved.err();
            }
        }
        true
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        // It is about the moment when it was opened: passing time changes nothing.
        cx.props().ui != old.ui
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        html! {
            <Modal scene={scene.clone()} title={Text::QuoteTitle} name="embed-sheet">
                <Stylesheet text={include_str!("embed/style.css")} />
                <div class="export quote">
                    <div class="export-choices">{ self.choices(cx) }</div>
                    { self.preview(cx) }
                    { self.result(cx) }
                    { self.offline(cx) }
                </div>
            </Modal>
        }
    }
}

/// Hears the previewed figure say how high it wants to be.
fn listener(cx: &Context<EmbedDialog>) -> Option<EventListener> {
    let link = cx.link().clone();
    let window = browser::window()?;
    let own = window.location().origin().ok()?;
    Some(EventListener::new(&window, "message", move |event| {
        let Some(event) = event.dyn_ref::<MessageEvent>().filter(|event| event.origin() == own) else { return };
        let field = |name: &str| Reflect::get(&event.data(), &name.into()).ok();
        let height = field("height").and_then(|height| height.as_f64());
        if let Some(height) = height.filter(|_| field("switchyard").is_some_and(|version| version == 1.0)) {
            link.send_message(Msg::PreviewHeight((height as u32).clamp(*HEIGHTS.start(), *HEIGHTS.end())));
        }
    }))
}

impl EmbedDialog {
    /// What is asked for. Where no text is short enough to stand in a page, the name of a file beside it.
    fn options(&self) -> EmbedOptions {
        let (scenario, at) = match self.key {
            Some(key) => (key.to_owned(), (self.starts_now && self.at > Time::ZERO).then_some(self.at)),
            None if self.is_sibling_file() => (format!("./{RUN_FILE}"), None),
            None => (self.run().to_owned(), None),
        };
        let Self { embed, autoplay, theme, lang, .. } = *self;
        EmbedOptions { embed, scenario, exercise: None, student: None, at, autoplay, theme, lang }
    }

    /// The same where everything has to be inside.
    fn inline_options(&self) -> EmbedOptions {
        let wanted = self.options();
        if self.key.is_some() { wanted } else { EmbedOptions { scenario: self.run().to_owned(), ..wanted } }
    }

    /// The run as a link's text.
    fn run(&self) -> &str {
        &self.run_links[usize::from(!self.starts_now)]
    }

    /// Whether the run is a file beside the page, which the element fetches; a frame cannot.
    fn is_sibling_file(&self) -> bool {
        self.form == SnippetForm::Element && self.key.is_none() && self.run().len() > share::FRAGMENT_MAX
    }

    /// The run in the playground.
    fn playground_url(&self) -> String {
        if self.run().len() > share::FRAGMENT_MAX { String::new() } else { address::playground(self.run()) }
    }

    /// Where the picture may be.
    fn locations(&self) -> Vec<PictureLocation> {
        let known = self.key.is_some().then_some(PictureLocation::Site);
        known.into_iter().chain([PictureLocation::Inline, PictureLocation::File]).collect()
    }

    fn location(&self) -> PictureLocation {
        let short = || self.svg.as_ref().is_some_and(|drawn| drawn.len() < PICTURE_LIMIT * 3 / 4);
        let usual = || match self.key {
            Some(_) => PictureLocation::Site,
            None if short() => PictureLocation::Inline,
            None => PictureLocation::File,
        };
        self.location.unwrap_or_else(usual)
    }

    /// The address of the picture, as the snippet has it.
    fn picture_url(&self) -> String {
        match (self.location(), self.key, &self.svg) {
            (PictureLocation::Site, Some(key), _) if self.embed.starts_with_picture => {
                format!("{}embed/stills/{key}.subject.svg", address::site())
            }
            (PictureLocation::Site, Some(key), _) => format!("{}embed/stills/{key}.svg", address::site()),
            (PictureLocation::Inline, _, Some(drawn)) => data_url(drawn),
            _ => PICTURE_FILE.to_owned(),
        }
    }

    fn markup(&self, lang: Lang) -> String {
        let snippet = Snippet {
            form: self.form,
            options: &self.options(),
            height: self.height,
            site: &address::site(),
            title: &self.title,
            picture: &self.picture_url(),
            playground_url: &self.playground_url(),
            start_label: self.lang.unwrap_or(lang).translate(Text::QuoteWithoutScript),
        };
        snippet.markup()
    }

    /// Orders the still picture of what is chosen; the worker is fetched when it is first asked.
    fn draw(&mut self, cx: &Context<Self>) {
        let colour_scheme = if self.theme == Some(Theme::Dark) { ColourScheme::Dark } else { ColourScheme::Light };
        let job = Job::Write(ExportRequest {
            run: self.run().to_owned(),
            what: self.embed.figure_kind().key().to_owned(),
            lang: self.lang.unwrap_or(cx.props().ui.lang).tag().to_owned(),
            colour_scheme: colour_scheme.class_name().to_owned(),
            width: 960,
            caption: true,
            link: None,
        });
        match BackgroundWorker::start_or_send(&mut self.background, &job, &cx.link().callback(Msg::FromWorker)) {
            Ok(()) => self.pending_count += 1,
            Err(why) => self.problem = Some(why),
        }
    }

    fn on_worker_message(&mut self, message: WorkerMessage) {
        match message {
            WorkerMessage::Written(svg) => {
                self.pending_count = self.pending_count.saturating_sub(1);
                // Of several that were ordered, the last is the one that is meant.
                if self.pending_count == 0 {
                    self.svg = Some(svg.into());
                }
            }
            WorkerMessage::Failed(why) => {
                // A worker that failed may be gone: the next order has a new one.
                self.pending_count = 0;
                self.background = None;
                self.problem = Some(why);
            }
            WorkerMessage::Ready | WorkerMessage::Progress(..) | WorkerMessage::Tried(..) | WorkerMessage::Done(_) => {}
        }
    }

    fn copy(&self, cx: &Context<Self>) {
        let is_copied = browser::copy(&self.markup(cx.props().ui.lang));
        cx.link().send_future(async { Msg::Copied(is_copied.await) });
    }

    fn fetch(&mut self, cx: &Context<Self>) {
        self.packing = true;
        let link = cx.link().clone();
        spawn_local(async move {
            let template = browser::fetch_text(&format!("{}{TEMPLATE}", address::site())).await;
            link.send_message(Msg::Loaded(template.map(Rc::from)));
        });
    }

    /// Saves the figure as one file.
    fn pack(&self, scene: &Scene, template: &str) -> Result<(), String> {
        let svg = self.svg.as_deref().ok_or_else(|| scene.translate(Text::ExportDrawing).to_owned())?;
        let lang = self.lang.unwrap_or(scene.ui.lang);
        let wanted = self.inline_options();
        let site = address::site();
        if wanted.scenario.len() > VALUE_BYTES_MAX {
            return Err(format!("scenario has more than {VALUE_BYTES_MAX} bytes"));
        }
        let offline = OfflinePage { options: &wanted, lang, title: &self.title, svg, site: &site };
        let moment = format_time(if self.starts_now { self.at } else { Time::ZERO }).replace(':', "-");
        save::text(&offline.fill(template)?, &format!("switchyard-figure-{moment}.html"))
    }
}
