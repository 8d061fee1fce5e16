//! The root component of the laboratory, the page that checks and draws histories and protocol
//! experiments, and searches them for counterexamples. It tracks the requested and the displayed
//! view.
//!
//! A web worker renders the source (the input), and at most one request is in flight. Changes in
//! the meantime, such as window resizes, are merged into one follow-up request. If a source is
//! rejected, the last picture stays.

mod location;
mod files;
mod figure;
mod layout;

use crate::address::Query;
use crate::browser::{self, ResizeWatcher};
use crate::connection::{Source, WorkerConnection};
use crate::controls::worker_lost_message;
use crate::drafts::Drafts;
use crate::editor::EditorRequest;
use crate::host;
use crate::protocol::{Catalogue, DrawOptions, RenderedSource, Reply, Request, SourceInfo};
use files::{dropped_file, open_file};
use gloo_events::{EventListener, EventListenerOptions};
use location::{settings_from_address, student_in_address};
use std::rc::Rc;
use switchyard_browser::{load_all_stored, store_entries};
use switchyard_diagram::{Drawing, Language, Theme};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, File, MessageEvent};
use yew::{Component, Context, Html, NodeRef};

/// The origin of the laboratory's input.
#[derive(Clone, Debug, PartialEq)]
pub enum InputOrigin {
    /// The page's URL, or the return from a search result to its scenario. Neither adds an entry to
    /// the browser's history.
    Address,
    /// The list of built-in examples. Errors in reading or saving a file are also given this
    /// origin.
    Chooser,
    /// A file. For a workbook with several sheets, `note` names the chosen one.
    File { name: String, note: Option<String> },
    /// The editor, which shows its own errors.
    Editor,
    /// A search result. The search panels keep the input that they were started on.
    Search,
}

/// An input with its display options.
#[derive(Clone, PartialEq)]
struct ViewSettings {
    source: Source,
    origin: InputOrigin,
    /// The display options from the URL's query string.
    query: Query,
    /// The start and end of the time range to show.
    window: Option<(i64, i64)>,
}

/// The currently displayed result.
struct Displayed {
    view_settings: ViewSettings,
    /// The worker's result, with its drawing moved to `drawing`.
    rendered: RenderedSource,
    drawing: Option<Rc<Drawing>>,
}

/// The input and the condition that the searches work on.
struct SearchTarget {
    source: Source,
    about: SourceInfo,
    condition: String,
    /// Whether the user typed the condition instead of choosing a suggested one.
    typed: bool,
    /// A counter that increases with each new search target, which resets the search components.
    generation: usize,
}

/// A message to the [`Lab`] component.
pub enum Message {
    Open(Source, InputOrigin),
    OpenFile(File),
    /// A file could not be read, for this reason.
    Unreadable(String),
    Navigated,
    SetQuery(Query),
    SetTimeWindow(Option<(i64, i64)>),
    /// Sets the search condition, and whether the user typed it.
    SetCondition((String, bool)),
    Resized,
    ToggleLanguage,
    ToggleEditor,
    Editor(EditorRequest),
    /// Another tab may have changed the storage.
    StorageChanged,
    SaveFigure,
    SaveText,
    /// The web worker has replied.
    Replied(Reply),
    /// A message from the page that embeds the laboratory.
    FromHost(MessageEvent),
}

/// The root component of the laboratory's page.
pub struct Lab {
    language: Language,
    embedded: bool,
    editing: bool,
    drafts: Drafts,
    /// The built-in examples and consistency models, which the web worker reports when it is ready.
    catalogue: Rc<Catalogue>,
    requested: ViewSettings,
    /// The render request in flight.
    pending: Option<(ViewSettings, DrawOptions)>,
    displayed: Option<Displayed>,
    search_target: Option<SearchTarget>,
    error: Option<(InputOrigin, String)>,
    connection: Option<WorkerConnection>,
    /// The element that determines the picture's width.
    picture_ref: NodeRef,
    width: u32,
    /// The selector of the element to focus after the next render.
    focus: Option<&'static str>,
    _resizes: Option<ResizeWatcher>,
    _listeners: [EventListener; 6],
}

impl Component for Lab {
    type Message = Message;
    type Properties = ();

    fn create(cx: &Context<Self>) -> Self {
        let on = |name: &'static str, message: fn(&Event) -> Option<Message>| {
            let link = cx.link().clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&browser::window(), name, options, move |event| {
                link.send_message_batch(message(event).into_iter().collect());
            })
        };
        let listeners = [
            on("popstate", |_| Some(Message::Navigated)),
            on("message", |event| Some(Message::FromHost(event.clone().unchecked_into()))),
            on("dragover", |event| dropped_file(event).and(None)),
            on("drop", |event| dropped_file(event).map(Message::OpenFile)),
            on("storage", |_| Some(Message::StorageChanged)),
            // A page that the browser has frozen, as for Back, misses the events of the storage.
            on("pageshow", |_| Some(Message::StorageChanged)),
        ];

        let mut lab = Self {
            language: browser::language(),
            embedded: browser::is_embedded(),
            editing: false,
            drafts: Drafts::new(load_all_stored(), student_in_address().as_deref(), store_entries),
            catalogue: Rc::default(),
            requested: settings_from_address(),
            pending: None,
            displayed: None,
            search_target: None,
            error: None,
            connection: None,
            picture_ref: NodeRef::default(),
            width: 0,
            focus: None,
            _resizes: None,
            _listeners: listeners,
        };
        lab.open_entry_text();
        lab
    }

    fn update(&mut self, cx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Open(source, InputOrigin::Search) if source == self.requested.source => {
                self.focus = Some("#headline")
            }
            Message::Open(source, origin) => {
                // An edited history is checked against the same model.
                let consistency = if origin == InputOrigin::Editor {
                    self.requested.query.consistency.clone()
                } else {
                    None
                };
                let query = Query { consistency, ..Query::default() };
                self.request_view(cx, ViewSettings { source, origin, query, window: None });
            }
            Message::OpenFile(file) => {
                cx.link().send_future_batch(open_file(file, self.language, self.embedded))
            }
            Message::Unreadable(error) => self.error = Some((InputOrigin::Chooser, error)),
            Message::Navigated => {
                self.open_entry_text();
                self.request_view(cx, settings_from_address());
            }
            Message::SetQuery(query) => self
                .request_view(cx, ViewSettings { query, window: None, ..self.requested.clone() }),
            Message::SetTimeWindow(window) => {
                self.request_view(cx, ViewSettings { window, ..self.requested.clone() })
            }
            Message::SetCondition((condition, typed)) => self.set_condition(condition, typed),
            Message::Resized => return self.on_resize(cx),
            Message::ToggleLanguage => {
                self.language = self.language.other();
                browser::set_language(self.language);
                self.send_request(cx);
            }
            Message::ToggleEditor => {
                self.editing = !self.editing;
                self.focus = self.editing.then_some("#editor");
            }
            Message::Editor(request) => self.on_editor_request(cx, request),
            Message::StorageChanged if self.embedded => return false,
            Message::StorageChanged => {
                self.drafts.follow(load_all_stored());
                if let Some(target) = self.search_target.as_mut().filter(|it| it.typed) {
                    target.condition = self.drafts.condition();
                }
            }
            Message::SaveFigure => self.request_figure(cx),
            Message::SaveText => self.save_text(),
            Message::Replied(reply) => self.on_reply(cx, reply),
            Message::FromHost(event) => {
                if self.embedded {
                    host::answer_command(
                        &event,
                        self.displayed
                            .as_ref()
                            .and_then(|displayed| displayed.rendered.caption.as_ref()),
                    );
                }
                return false;
            }
        }
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        if self.embedded { self.embedded_page(cx) } else { self.page(cx) }
    }

    fn rendered(&mut self, cx: &Context<Self>, first: bool) {
        if first && let Some(container) = self.picture_ref.cast::<Element>() {
            let link = cx.link().clone();
            self._resizes =
                ResizeWatcher::new(&container, move || link.send_message(Message::Resized));
            // Measure once now, because browsers report no resizes in a hidden or off-screen
            // iframe.
            cx.link().send_message(Message::Resized);
        }
        if let Some(selector) = self.focus.take() {
            browser::focus_first(selector);
        }
        if self.embedded {
            host::report_height();
        }
    }
}

impl Lab {
    /// Returns the text of the displayed input, which is empty if it is too long for the editor.
    fn input_text(&self) -> &str {
        let text = self.displayed.as_ref().and_then(|it| it.rendered.info.text.as_deref());
        text.unwrap_or_default()
    }

    fn on_editor_request(&mut self, cx: &Context<Self>, request: EditorRequest) {
        let input = self.input_text().to_owned();
        match request {
            EditorRequest::Type(text) => {
                // Browsers limit how often the history may change.
                if self.drafts.type_text(text.into(), &input) {
                    return;
                }
            }
            EditorRequest::EndTyping => {}
            EditorRequest::Run => {
                let text = self.drafts.typed().unwrap_or(&input);
                cx.link().send_message(Message::Open(text.into(), InputOrigin::Editor));
            }
            EditorRequest::Discard => {
                self.drafts.discard(&input);
                self.error = None;
                self.focus = Some("#editor");
            }
            EditorRequest::RestoreEarlier => {
                self.drafts.restore_earlier(&input);
                self.error = None;
                self.focus = (!self.drafts.has_earlier(&input)).then_some("#editor");
            }
        }
        self.write_entry_text();
    }

    fn set_condition(&mut self, condition: String, typed: bool) {
        let Some(target) = &mut self.search_target else { return };
        if typed && target.typed {
            self.drafts.type_condition(&condition);
        }
        // A field that has just appeared starts with the last condition.
        target.condition = if typed { self.drafts.condition() } else { condition };
        target.typed = typed;
    }

    fn request_view(&mut self, cx: &Context<Self>, view_settings: ViewSettings) {
        self.requested = view_settings;
        self.error = None;
        self.send_request(cx);
    }

    fn draw_options(&self, view_settings: &ViewSettings) -> DrawOptions {
        let Query { view, consistency, key } = view_settings.query.clone();
        let window = view_settings.window;
        let width = self.width;
        let language = self.language;
        DrawOptions { consistency, view, key, window, width, language, theme: Theme::Page }
    }

    fn connection(&mut self, cx: &Context<Self>) -> &WorkerConnection {
        self.connection
            .get_or_insert_with(|| WorkerConnection::open(cx.link().callback(Message::Replied)))
    }

    fn send_request(&mut self, cx: &Context<Self>) {
        if self.pending.is_none() {
            let view_settings = self.requested.clone();
            let options = self.draw_options(&self.requested);
            self.connection(cx).send(&Request::Show(options.clone()), &view_settings.source);
            self.pending = Some((view_settings, options));
        }
    }

    fn on_resize(&mut self, cx: &Context<Self>) -> bool {
        const MIN_PICTURE_WIDTH: i32 = 240;
        if self.embedded {
            host::report_height();
        }
        let width = self
            .picture_ref
            .cast::<Element>()
            .map_or(0, |container| container.client_width())
            .max(MIN_PICTURE_WIDTH)
            .unsigned_abs();
        let changed = std::mem::replace(&mut self.width, width) != width;
        if changed && (self.displayed.is_some() || self.error.is_none()) {
            self.send_request(cx);
        }
        changed
    }

    fn on_reply(&mut self, cx: &Context<Self>, reply: Reply) {
        let outcome = match reply {
            Reply::Ready(catalogue) => return self.catalogue = Rc::new(catalogue),
            Reply::Figure(svg) => return self.save(&svg.into(), "svg"),
            Reply::Shown(rendered) => Ok(*rendered),
            Reply::Refused(error) => Err(error),
            Reply::Lost(reason) => {
                self.connection = None;
                Err(worker_lost_message(self.language, &reason))
            }
            _ => return,
        };
        let (view_settings, options) = self
            .pending
            .take()
            .unwrap_or_else(|| (self.requested.clone(), self.draw_options(&self.requested)));
        let outdated = view_settings != self.requested;
        let redraw = outcome.is_ok() && options != self.draw_options(&self.requested);
        match outcome {
            _ if outdated => {}
            Ok(rendered) => self.show(view_settings, rendered),
            Err(error) => self.show_error(view_settings.origin, error),
        }
        if outdated || redraw {
            self.send_request(cx);
        }
    }

    fn show(&mut self, view_settings: ViewSettings, mut rendered: RenderedSource) {
        let is_new = self
            .displayed
            .as_ref()
            .is_none_or(|displayed| displayed.view_settings.source != view_settings.source);
        if is_new && view_settings.origin == InputOrigin::Search {
            self.focus = Some("#headline");
        } else if is_new
            && self
                .search_target
                .as_ref()
                .is_none_or(|target| target.source != view_settings.source)
        {
            let condition = rendered
                .info
                .conditions
                .first()
                .map(|condition| condition.en.clone())
                .unwrap_or_default();
            let generation = self.search_target.as_ref().map_or(0, |target| target.generation + 1);
            self.search_target = Some(SearchTarget {
                source: view_settings.source.clone(),
                about: rendered.info.clone(),
                condition,
                typed: false,
                generation,
            });
        }

        if self.embedded && self.displayed.is_none() {
            host::report_ready(rendered.caption.as_ref());
        }

        let replaces_typed_text = match view_settings.origin {
            InputOrigin::Address => false,
            // A typed link or name gives way to the text that it stands for.
            InputOrigin::Editor => {
                let typed = self.drafts.typed();
                rendered.info.text.as_deref().is_some_and(|text| Some(text) != typed)
                    && view_settings.source.as_string().as_deref() == typed
            }
            _ => true,
        };
        if is_new && replaces_typed_text {
            self.drafts.show_input();
        }

        let adds_history_entry = is_new && view_settings.origin != InputOrigin::Address;
        let drawing = rendered.drawing.take().map(Rc::new);
        self.displayed = Some(Displayed { view_settings, rendered, drawing });
        if let Some(document) = browser::document() {
            document.set_title(&format!("{} · Switchyard", self.title()));
        }
        if !self.embedded {
            self.write_address(adds_history_entry);
            if is_new {
                // A new input may have the same URL, as do all that are too long for a link.
                self.write_entry_text();
            }
        }
    }

    fn show_error(&mut self, origin: InputOrigin, error: String) {
        let error = match &origin {
            InputOrigin::File { name, note: Some(note) } => format!("{name}: {error} ({note})"),
            InputOrigin::File { name, note: None } => format!("{name}: {error}"),
            _ => error,
        };
        match &self.displayed {
            Some(displayed) => self.requested = displayed.view_settings.clone(),
            None if self.embedded => host::report_failure(&error),
            None => {}
        }
        self.error = Some((origin, error));
    }

    fn title(&self) -> &str {
        match &self.displayed {
            Some(Displayed {
                view_settings: ViewSettings { origin: InputOrigin::File { name, .. }, .. },
                ..
            }) => name,
            Some(displayed) if !displayed.rendered.info.title.en.is_empty() => {
                displayed.rendered.info.title.get(self.language)
            }
            Some(_) if self.language == Language::Zh => "未命名",
            Some(_) => "Untitled",
            None => "",
        }
    }
}
