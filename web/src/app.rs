//! The root component. It turns what happens in the browser into events for the [`Page`], performs
//! the page's effects, and renders it.

mod device;
mod effects;
mod figure;
mod frontend;
pub mod jobs;
mod listeners;
pub mod view;

pub use frontend::Frontend;

use crate::page::{self, Event, PANEL_INTERVAL_MIN_MS, Page, Timer};
use crate::shell::playback_bar::paint_playhead;
use crate::stage::painter::PicturePainter;
use crate::state::Command;
use crate::widgets::animation_frame::AnimationFrame;
use crate::{browser, page_url, panic_report};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use jobs::Jobs;
use yew::{Callback, Component, Context, Html, Properties};

/// Ratio of the interval between panel renderings to the duration of one, so that slow panels are
/// rendered less often.
const PANEL_INTERVAL_FACTOR: f64 = 6.0;
/// Maximum interval between renderings of the panels during playback, in milliseconds.
const PANEL_INTERVAL_MAX_MS: f64 = 500.0;

/// A message to the root component.
pub enum Msg {
    /// An event for the page.
    Event(Event),
    /// An animation frame, at this time in milliseconds.
    Tick(f64),
    /// The user has changed the fragment of the address.
    HashChanged,
    /// Another tab may have written to the browser's storage.
    StorageChanged,
}

/// The properties of the root component.
#[derive(Properties)]
pub struct Props {
    /// The program that runs.
    pub frontend: &'static dyn Frontend,
}

/// The root component of the page.
pub struct App {
    page: Page,
    emit: Callback<Command>,
    /// The fragment in the address bar when the page last read or wrote it.
    last_fragment: String,
    timers: Vec<(Timer, Timeout)>,
    jobs: Jobs,
    _listeners: Vec<EventListener>,

    picture_painter: PicturePainter,
    animation_frame: AnimationFrame,
    /// Whether the pictures have yet to be painted for the page's frame.
    is_paint_due: bool,
    /// Earliest time at which the picture may be redrawn, in milliseconds.
    next_picture_ms: f64,
    /// Time at which the latest rendering of the panels began, in milliseconds.
    render_start_ms: f64,
    /// Pause between two renderings of the panels, in milliseconds.
    panel_pause_ms: f64,

    /// The ID of the element that takes the focus after the next rendering.
    next_focus: Option<&'static str>,
    /// The ID of the element that takes the focus if the next rendering leaves it nowhere.
    fallback_focus: Option<&'static str>,
    /// The height last requested from the host page, in CSS pixels.
    figure_height: u32,
    /// The height last requested by the SPLICE protocol, in CSS pixels.
    splice_height: u32,
    _figure_watcher: Option<browser::ResizeWatcher>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::addr_eq(self.frontend, other.frontend)
    }
}

impl From<page::Answer> for Msg {
    fn from(answer: page::Answer) -> Self {
        Self::Event(Event::Answer(answer))
    }
}

impl From<Command> for Msg {
    fn from(command: Command) -> Self {
        Self::Event(Event::Command(Box::new(command)))
    }
}

impl Component for App {
    type Message = Msg;
    type Properties = Props;

    fn create(cx: &Context<Self>) -> Self {
        let frontend = cx.props().frontend;
        let address = page_url::current();
        let last_fragment = address.fragment.clone();
        let _listeners = listeners::listeners(cx, &address);
        let language = browser::preferred_language();
        let mut page =
            Page::new(frontend, address, browser::load_all_stored(), &language, device::read());
        let effects = frontend.start(&mut page);

        let mut app = Self {
            page,
            emit: cx.link().callback(Msg::from),
            last_fragment,
            timers: Vec::new(),
            jobs: Jobs::default(),
            _listeners,
            picture_painter: PicturePainter::new(
                cx.link().callback(|()| Msg::Event(Event::Resized)),
            ),
            animation_frame: AnimationFrame::new(cx.link().callback(Msg::Tick)),
            is_paint_due: false,
            next_picture_ms: 0.0,
            render_start_ms: 0.0,
            panel_pause_ms: PANEL_INTERVAL_MIN_MS,
            next_focus: None,
            fallback_focus: None,
            figure_height: 0,
            splice_height: 0,
            _figure_watcher: None,
        };
        app.perform_all(cx, effects);
        app
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        if panic_report::has_panicked() {
            return false;
        }

        let event = match msg {
            // Yew yields after a long update, and then runs new messages before `rendered`, which
            // paints. A series of long ticks would therefore keep the old pictures on screen.
            Msg::Tick(_) if self.is_paint_due => {
                self.is_paint_due = false;
                self.animation_frame.request();
                return false;
            }
            Msg::Tick(ms) => Event::Tick { ms, panel_pause_ms: self.panel_pause_ms },
            Msg::HashChanged => {
                let address = page_url::current();
                if address.fragment == self.last_fragment {
                    return false;
                }
                self.last_fragment.clone_from(&address.fragment);
                Event::Navigated(address)
            }
            Msg::StorageChanged => Event::StorageRead(browser::load_all_stored()),
            Msg::Event(Event::Resized) => {
                self.picture_painter.measure();
                Event::Resized
            }
            Msg::Event(event) => event,
        };
        self.handle(cx, event)
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        view::page(&self.page.scene(self.emit.clone()), self.page.mode(), cx.props().frontend)
    }

    fn rendered(&mut self, cx: &Context<Self>, is_first_render: bool) {
        if is_first_render {
            self.handle(cx, Event::Shown);
            self.watch_figure_content(cx);
        }

        self.is_paint_due = false;
        if let Some(document) = browser::document() {
            let scene = self.page.common().scene();
            self.picture_painter.paint(&document, &scene);
            paint_playhead(&document, scene.frame.playhead(), scene.frame.timeline_end);
        }
        if let Some(id) = self.next_focus.take() {
            browser::focus(id);
        }
        if let Some(id) = self.fallback_focus.take()
            && browser::focused_element().is_none()
        {
            browser::focus(id);
        }

        let render_ms = browser::now_ms() - self.render_start_ms;
        self.panel_pause_ms =
            (render_ms * PANEL_INTERVAL_FACTOR).clamp(PANEL_INTERVAL_MIN_MS, PANEL_INTERVAL_MAX_MS);
    }
}

impl App {
    /// Returns the page's state.
    pub fn page(&self) -> &Page {
        &self.page
    }

    /// Passes `event` to the page, and returns whether the page must be rendered.
    fn handle(&mut self, cx: &Context<Self>, event: Event) -> bool {
        // Measuring the window at every animation frame would cost a layout each time.
        let is_tick = matches!(event, Event::Tick { .. });
        let device = if is_tick { self.page.common().device } else { device::read() };
        let effects = self.page.handle(event, device);
        self.perform_all(cx, effects)
    }
}
