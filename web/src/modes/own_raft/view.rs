//! The markup of the mode. Only its handlers and components call the browser, so that native tests
//! can read it.
//!
//! | module | what it is |
//! | --- | --- |
//! | `header`, `verdict`, `editor`, `side`, `picture`, `transport` | the parts of the page |
//! | `task`, `divider`, `keys` | the markup of the task; the handle that sets the width of the code; the keys |

mod header;
mod verdict;
mod editor;
mod side;
mod divider;
mod task;
mod picture;
mod transport;
mod keys;

use super::draft::Code;
use super::playback::Playback;
use super::{OwnRaft, RaftRequest};
use crate::browser;
use crate::state::{Command, Scene};
use crate::widgets::stylesheet::Stylesheet;
use keys::Keys;
use std::rc::Rc;
use switchyard_own_raft::limits;
use switchyard_view::text::{Lang, Text};
use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::{Callback, DragEvent, Html, MouseEvent, html};

const STYLESHEET: &str = include_str!("style.css");

/// Everything from which the parts are rendered.
struct View<'a> {
    scene: &'a Scene,
    state: &'a OwnRaft,
    lang: Lang,
    /// Whether the window has two columns.
    is_wide: bool,
    draft: Option<Code>,
    /// The code that the editor shows.
    source: Option<Rc<str>>,
    /// The receiver of the requests.
    send: Callback<RaftRequest>,
}

/// Renders the mode.
pub(super) fn own_raft(scene: &Scene, state: &OwnRaft) -> Html {
    let draft = state.code(&scene.ui);
    let source = draft.as_ref().map(Code::text).or(state.original.as_ref()).cloned();
    let (lang, is_wide) = (scene.ui.lang, state.device.has_two_columns);
    let send = scene.emit.reform(Command::to_mode);
    let view = View { scene, state, lang, is_wide, draft, source, send };

    let emit = scene.emit.clone();
    let ondrop = move |event: DragEvent| {
        // The page would open the file as a scenario.
        event.prevent_default();
        event.stop_propagation();
        emit.emit(Command::DragFile(false));
        open_file(event.data_transfer().and_then(|data| data.files()?.get(0)), emit.clone());
    };
    let step = state.playback().filter(|it| it.free.is_none()).map(Playback::step);
    let parts = [view.header(), view.verdict(), view.side(), view.editor(), view.transport()];
    html! {
        <div class="raft" id="own-raft" data-run={state.playback().map(|_| "")} {ondrop}>
            <Stylesheet text={STYLESHEET} />
            <Keys {step} emit={scene.emit.clone()} />
            { for parts }
        </div>
    }
}

impl View<'_> {
    fn is_edited(&self) -> bool {
        self.state.is_edited(self.source.as_ref())
    }

    fn translate(&self, text: Text) -> &'static str {
        self.lang.translate(text)
    }

    /// Translates `text`, whose only placeholder is `number`.
    fn numbered(&self, text: Text, number: usize) -> String {
        self.lang.translate_with(text, &[&number.to_string()])
    }

    /// Renders a button that sends `request`, if there is one.
    fn button(&self, button: Button, content: Html, request: Option<RaftRequest>) -> Html {
        button.render(content, request.map(|it| self.send.reform(move |_| it.clone())))
    }

    /// Renders a button that looks like a link.
    fn link_button(&self, name: &str, label: Text, request: RaftRequest) -> Html {
        self.button(Button::new(name, "link"), self.translate(label).into(), Some(request))
    }
}

/// The attributes of a button.
struct Button {
    id: String,
    class: &'static str,
    /// The name of a button whose content does not say enough.
    label: Option<String>,
    is_pressed: Option<bool>,
}

impl Button {
    fn new(name: &str, class: &'static str) -> Self {
        Self { id: format!("raft-{name}"), class, label: None, is_pressed: None }
    }

    fn labelled(self, label: &str) -> Self {
        Self { label: Some(label.to_owned()), ..self }
    }

    fn pressed(self, is_pressed: bool) -> Self {
        Self { is_pressed: Some(is_pressed), ..self }
    }

    /// Renders the button. It keeps its focus while it has no `onclick`.
    fn render(self, content: Html, onclick: Option<Callback<MouseEvent>>) -> Html {
        let Self { id, class, label, is_pressed } = self;
        let is_disabled = onclick.is_none();
        html! {
            <button id={id.clone()} data-testid={id} {class} title={label.clone()} aria-label={label} aria-pressed={is_pressed.map(|it| it.to_string())}
                aria-disabled={is_disabled.then_some("true")} onclick={onclick.unwrap_or_default()}>{ content }</button>
        }
    }
}

/// Reads the `file` that is to replace the code, if the student has chosen one.
fn open_file(file: Option<File>, emit: Callback<Command>) {
    let Some(file) = file else { return };
    spawn_local(async move {
        let fits = file.size() <= limits::SOURCE_BYTES as f64;
        let bytes = if fits { browser::read::utf8_bytes(file).await.ok() } else { None };
        emit.emit(Command::to_mode(RaftRequest::OpenFile(bytes)));
    });
}
