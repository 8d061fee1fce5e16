//! The component of "Write your own Raft", with the state of its tests and runs. The code runs only
//! in background workers.
//!
//! | module | what it is |
//! | --- | --- |
//! | `draft` | the code and its results, in the browser's storage |
//! | `workers`, `searches` | the workers with their watchdogs, and the tests that they share |
//! | `playback` | the run that is shown, and the position in it |
//! | `opening`, `update` | what an address opens; what each button and each answer changes |
//! | `header`, `verdict`, `editor`, `side`, `picture`, `transport` | the parts of the page |
//! | `task`, `divider` | the markup of the task; the handle that sets the width of the code |

mod draft;
mod workers;
mod searches;
mod playback;
mod opening;
mod update;
mod header;
mod verdict;
mod editor;
mod side;
mod divider;
mod task;
mod picture;
mod transport;

#[cfg(test)]
pub use draft::own_draft_id;

use super::RaftState;
use crate::browser;
use crate::shell::keyboard;
use crate::state::storage::Storage;
use crate::state::{Command, Scene};
use crate::widgets::animation_frame::AnimationFrame;
use crate::widgets::stylesheet::Stylesheet;
use draft::Code;
use gloo_events::{EventListener, EventListenerOptions};
use playback::Playback;
use searches::{LateDefeat, Search};
use std::rc::Rc;
use switchyard_own_raft::{FreeAction, Remark, Schedule, Stage};
use switchyard_text::Text as Bilingual;
use switchyard_view::actions::Verb;
use switchyard_view::own_raft::RaftAddress;
use switchyard_view::pictures::ClickAction;
use switchyard_view::speed::Speed;
use switchyard_view::text::{Lang, Text};
use switchyard_view::worker::raft::RaftAnswer;
use wasm_bindgen::JsCast;
use web_sys::{Event, File, KeyboardEvent};
use workers::Workers;
use yew::html::Scope;
use yew::{Callback, Component, Context, DragEvent, Html, MouseEvent, Properties, html};

const STYLESHEET: &str = include_str!("style.css");
/// The index of the speed 1/20×, at which a message is in flight for about a third of a second.
const DEFAULT_SPEED_INDEX: usize = 5;

/// Renders the mode.
pub(super) fn own_raft(scene: &Scene, state: &RaftState) -> Html {
    let (lang, is_embedded) = (scene.ui.lang, scene.ui.embed.is_some());
    let (student, storage) = (scene.ui.student.clone(), Rc::clone(&scene.ui.storage));
    html! { <Workspace state={state.clone()} {lang} {is_embedded} {student} {storage} emit={scene.emit.clone()} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    state: RaftState,
    lang: Lang,
    is_embedded: bool,
    student: String,
    storage: Rc<Storage>,
    emit: Callback<Command>,
}

/// A request of the student.
#[derive(Clone, Copy)]
enum Action {
    ChooseStage(Stage),
    NextStage(Stage),
    OpenExercise(usize),
    OpenDraft,
    Test,
    Cancel,
    /// Shows a failure that a test has found in the background.
    ShowLateDefeat,
    RunFreely,
    ShowTab(Tab),
    ShowHint,
    Download,
    Browse,
    StartOver,
    RestoreEarlier,
    AdoptLink,
    /// Switches between a failing run and the one that violates a safety property.
    SwitchRun,
    ToggleAllFields,
    /// Plays, pauses or steps, as the playground's action with this verb does.
    Playback(Verb),
    GoToStep(usize),
    Seek(u64),
    SetSpeed(Speed),
    SetNodeCount(usize),
    SelectNode(usize),
    Point(Option<ClickAction>),
    Act(FreeAction),
}

enum Msg {
    Action(Action),
    Edited(Rc<str>),
    Picked(Option<File>),
    /// A picked file was read, or is no text of a permitted size.
    Read(Option<String>),
    /// A file of `static/own-raft` was fetched, or could not be.
    Fetched(String, Result<String, String>),
    /// The worker with this id has answered.
    Answer((u32, RaftAnswer)),
    /// An animation frame, at this time in milliseconds.
    Tick(f64),
    /// The window has another size.
    Resized,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Tab {
    /// The code. A wide window always shows the code, and then this tab adds the picture.
    Code,
    Task,
    Rules,
}

/// The state of the last test or run.
enum Status {
    Idle,
    /// The watched test has no verdict yet.
    Testing,
    /// The first walks of the watched test have passed.
    Provisional,
    Cancelled,
    /// A test has passed with this number of events, and these remarks.
    Passed(u64, Vec<Remark>),
    Problem(Problem),
    Shown(Box<Playback>),
}

/// The reason why there is no verdict.
#[derive(Clone)]
struct Problem {
    headline: Text,
    reason: Bilingual,
    /// The line of code that it is about.
    line: Option<u32>,
}

/// The texts of a "find the bug" exercise.
struct Exercise {
    title: Bilingual,
    hint: Bilingual,
    explanation: Bilingual,
}

/// The component that owns the mode's state.
struct Workspace {
    link: Scope<Self>,
    emit: Callback<Command>,
    lang: Lang,
    is_embedded: bool,
    student: String,
    storage: Rc<Storage>,
    address: RaftAddress,
    stage: Stage,
    /// The editable code, or `None` for a link and while an exercise loads.
    draft: Option<Code>,
    link_source: Option<Rc<str>>,
    exercise: Option<Exercise>,
    /// The text of the task, or the reason why it is missing. It is `None` while it loads.
    task: Option<Result<String, String>>,

    workers: Workers,
    /// The tests that are under way, at most one for each stage, and the newest last.
    searches: Vec<Search>,
    /// The number of tests so far, which is the id of the last one.
    search_count: u32,
    late_defeats: Vec<LateDefeat>,
    /// Whether the failure that is shown has overturned a provisional pass.
    is_failure_late: bool,
    status: Status,
    /// The source that `status` is about.
    status_source: Option<Rc<str>>,
    /// The source and the schedule of the last failed test of this stage.
    last_failure: Option<(Rc<str>, Schedule)>,

    tab: Tab,
    /// Whether the window has two columns.
    is_wide: bool,
    shows_hint: bool,
    shows_all_fields: bool,
    /// Whether the editor offers to undo a replacement of the code.
    was_replaced: bool,
    selected_node: usize,
    pointed: Option<ClickAction>,
    node_count: usize,
    /// The seed of the last free run.
    seed: u64,
    speed: Speed,
    /// The step that the list was last scrolled to.
    revealed_step: Option<usize>,

    animation_frame: AnimationFrame,
    _listeners: Vec<EventListener>,
}

impl Component for Workspace {
    type Message = Msg;
    type Properties = Props;

    fn create(cx: &Context<Self>) -> Self {
        let Props { state, lang, is_embedded, student, storage, emit } = cx.props();
        let link = cx.link().clone();
        let mut workspace = Self {
            emit: emit.clone(),
            lang: *lang,
            is_embedded: *is_embedded,
            student: student.clone(),
            storage: Rc::clone(storage),
            address: state.address.clone(),
            stage: Stage::Election,
            draft: None,
            link_source: None,
            exercise: None,
            task: None,
            workers: Workers::new(link.callback(Msg::Answer)),
            searches: Vec::new(),
            search_count: 0,
            late_defeats: Vec::new(),
            is_failure_late: false,
            status: Status::Idle,
            status_source: None,
            last_failure: None,
            tab: Tab::Code,
            is_wide: browser::has_two_columns(),
            shows_hint: false,
            shows_all_fields: false,
            was_replaced: false,
            selected_node: 0,
            pointed: None,
            node_count: 3,
            seed: 0,
            speed: Speed::from_index(DEFAULT_SPEED_INDEX),
            revealed_step: None,
            animation_frame: AnimationFrame::new(link.callback(Msg::Tick)),
            _listeners: listeners(&link),
            link,
        };
        workspace.open(state.address.clone());
        workspace.fetch_task();
        workspace
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Props) -> bool {
        let Props { state, lang, student, storage, .. } = cx.props();
        self.storage = Rc::clone(storage);
        if *student != self.student {
            self.student.clone_from(student);
            self.forget_searches();
            self.open(state.address.clone());
        } else if let Some(draft) = &mut self.draft {
            draft.reread(student, storage);
        }
        if *lang != self.lang {
            self.lang = *lang;
            self.fetch_task();
        }
        if state.address != old.state.address && state.address != self.address {
            self.open(state.address.clone());
        }
        if state.share_count > old.state.share_count {
            self.share();
        }
        true
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        let has_changed = self.on_message(msg);
        self.continue_playback();
        self.hand_out_batches();
        has_changed
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let ondrop = self.link.callback(|event: DragEvent| {
            // The page would open the file as a scenario.
            event.prevent_default();
            event.stop_propagation();
            Msg::Picked(event.data_transfer().and_then(|data| data.files()?.get(0)))
        });
        let parts = [self.header(), self.verdict(), self.side(), self.editor(), self.transport()];
        html! {
            <div class="raft" id="own-raft" data-run={self.playback().map(|_| "")} {ondrop}>
                <Stylesheet text={STYLESHEET} />
                { for parts }
            </div>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.reveal_step();
    }
}

impl Workspace {
    /// Returns the code that the editor shows.
    fn source(&self) -> Option<&Rc<str>> {
        self.draft.as_ref().map(Code::text).or(self.link_source.as_ref())
    }

    /// Returns whether there is code to run, and its stage is known.
    fn can_run(&self) -> bool {
        let is_exercise = matches!(self.address, RaftAddress::Exercise(_));
        self.source().is_some() && (!is_exercise || self.exercise.is_some())
    }

    /// Returns whether the code has changed since the last test or run began.
    fn is_edited(&self) -> bool {
        self.status_source.is_some() && self.status_source.as_ref() != self.source()
    }

    fn playback(&self) -> Option<&Playback> {
        if let Status::Shown(playback) = &self.status { Some(playback) } else { None }
    }

    fn translate(&self, text: Text) -> &'static str {
        self.lang.translate(text)
    }

    /// Translates `text`, whose only placeholder is `number`.
    fn numbered(&self, text: Text, number: usize) -> String {
        self.lang.translate_with(text, &[&number.to_string()])
    }

    /// Renders a button. It keeps its focus while it has no `action`.
    fn button(&self, button: Button, content: Html, action: Option<Action>) -> Html {
        let Button { id, class, label, is_pressed } = button;
        let onclick = self.link.batch_callback(move |_: MouseEvent| action.map(Msg::Action));
        html! {
            <button id={id.clone()} data-testid={id} {class} title={label.clone()} aria-label={label} aria-pressed={is_pressed.map(|it| it.to_string())}
                aria-disabled={action.is_none().then_some("true")} {onclick}>{ content }</button>
        }
    }

    /// Renders a button that has only a text.
    fn text_button(
        &self,
        name: &str,
        class: &'static str,
        text: &str,
        action: Option<Action>,
    ) -> Html {
        self.button(Button::new(name, class), Html::from(text), action)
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
}

fn listeners(link: &Scope<Workspace>) -> Vec<EventListener> {
    let Some(window) = browser::window() else { return Vec::new() };
    let listen = |name: &'static str, read: fn(&Event) -> Option<Msg>| {
        let link = link.clone();
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(&window, name, options, move |event| {
            if let Some(msg) = read(event) {
                link.send_message(msg);
            }
        })
    };
    let keys = listen("keydown", |event| {
        let action = shortcut(event.dyn_ref()?)?;
        event.prevent_default();
        Some(Msg::Action(action))
    });
    vec![keys, listen("resize", |_| Some(Msg::Resized))]
}

fn shortcut(event: &KeyboardEvent) -> Option<Action> {
    if (event.ctrl_key() || event.meta_key()) && event.key() == "Enter" {
        return (!browser::focus_matches("dialog *")).then_some(Action::Test);
    }

    // Without a run, and in a text that scrolls, the keys keep their usual meaning.
    let verb = keyboard::action_for(event)?.verb;
    let is_playback =
        matches!(verb, Verb::Start | Verb::StepBack | Verb::Play | Verb::Step | Verb::End);
    (is_playback && browser::element_exists("raft-play") && !browser::focus_matches(".raft-text"))
        .then_some(Action::Playback(verb))
}
