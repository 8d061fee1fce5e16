//! The hand-over from the small program to the playground.
//!
//! The small program is this same component with only the cluster picture, the opening story and the
//! game (see [`switchyard_api::program`]). If it is asked for more, it keeps the request, tells the
//! loader, and goes on. The playground then starts in the same document. It takes the run as it is
//! at that moment, stops the small program, and carries out the requests.

mod giving;
mod taking;

use super::{App, Msg};
use crate::shell::host_messages::HostRequest;
use crate::state::offer::Takeover;
use crate::{browser, page_url};
use gloo_events::EventListener;
use js_sys::{Array, Function, Reflect};
use serde::{Deserialize, Serialize};
use switchyard_api::consensus::ReplicaSet;
use switchyard_api::ids::Seq;
use switchyard_api::program;
use switchyard_api::scenario::{Input, from_text};
use switchyard_view::pictures::ClickAction;
use switchyard_view::player::Playback;
use switchyard_view::story::{Bookmark, OPENING_STORY};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, File, Window};
use yew::{Context, Renderer};

/// The event by which the small program asks the loader for the playground.
const REQUEST_EVENT: &str = "switchyard-needs-playground";
/// The event by which the loader reports that the playground could not be downloaded.
const FAILURE_EVENT: &str = "switchyard-playground-failed";
/// The event by which the loader reports that the user does not want another try.
const DECLINE_EVENT: &str = "switchyard-playground-declined";
/// The property of the window that holds the small program's function for the hand-over.
const FUNCTION_NAME: &str = "switchyardHandOver";
/// The attribute that tells the playground that the keyboard's focus was in the small program.
const FOCUS_ATTRIBUTE: &str = "data-had-focus";

/// The requests and files that the small program keeps for the playground.
#[derive(Default)]
pub(super) struct HandOver {
    requests: Vec<Request>,
    /// The files that the user has picked or dropped last.
    files: Vec<File>,
    /// The text of the story that was opened last.
    story_text: String,
    /// Whether the gateway's card was open after the last message.
    is_gateway_card_open: bool,
}

/// A request that only the playground can carry out.
#[derive(Clone, Serialize, Deserialize)]
pub(super) enum Request {
    /// Performs the action with this key.
    Action {
        key: String,
        /// The part of the picture that was selected when the user acted.
        part: Option<ClickAction>,
        /// Whether the action changes the run, so that no later request replaces it.
        is_input: bool,
    },
    Menu,
    ScenarioChooser,
    /// Starts the built-in scenario at this index.
    Builtin(usize),
    LeaveStory,
    Reset,
    Host(HostRequest),
}

/// The state of the small program. Both programs come from one build, so it is no stored format.
#[derive(Serialize, Deserialize)]
pub(super) struct State {
    /// The link to the run.
    link: String,
    playback: Playback,
    /// Whether playback waits for the tab to be shown again.
    should_resume: bool,
    takeover: Takeover,
    subject: Subject,
    lang: String,
    theme: String,
    card: Option<ClickAction>,
    /// The part on which shortcuts act.
    last_opened: Option<ClickAction>,
    /// The control nodes that are marked for a partition.
    marked: ReplicaSet,
    /// Whether the user has used the picture, which ends the hint about it.
    is_picture_used: bool,
    /// Whether the card has paused playback.
    has_card_paused: bool,
    last_fragment: String,
    /// The first event that the host page has not been sent, once the figure is ready.
    first_unsent: Option<Seq>,
    requests: Vec<Request>,
    #[serde(skip)]
    files: Vec<File>,
}

/// The subject that the small program shows.
#[derive(Serialize, Deserialize)]
enum Subject {
    Run,
    AwaitedStory,
    /// A story, which has no bookmark once the reader of a figure has left it.
    Story {
        text: String,
        bookmark: Option<Bookmark>,
    },
    Level(LevelState),
}

/// The part of a level's state that cannot be derived from its turns.
#[derive(Serialize, Deserialize)]
struct LevelState {
    key: String,
    choices: Vec<Option<Input>>,
    hint_count: usize,
    challenge: Option<usize>,
    shows_rule: bool,
    is_won: bool,
}

/// Mounts the small program, or asks for the playground if the address needs that.
pub fn mount_small_program() {
    let (true, Some(root), Some(window)) =
        (address_fits_small_program(), mount_point(), browser::window())
    else {
        return notify_loader();
    };

    let app = Renderer::<App>::with_root(root).render();
    let hand_over = Closure::once_into_js(move || {
        let state = app.get_component().map(|app| app.state_for_playground());
        app.destroy();
        state.unwrap_or_default()
    });
    // Setting a property of the window cannot fail.
    let _ = Reflect::set(&window, &FUNCTION_NAME.into(), &hand_over);
}

/// Mounts the playground, which takes over from the small program if that runs.
pub fn mount_playground() {
    let Some(mut root) = mount_point() else {
        Renderer::<App>::new().render();
        return;
    };

    // The small program removes its nodes and listeners later, so it keeps its own element.
    if hand_over_function().is_some()
        && let Ok(copy) = root.clone_node()
    {
        let _ = copy.unchecked_ref::<Element>().toggle_attribute_with_force(
            FOCUS_ATTRIBUTE,
            browser::focus_matches("#playground :focus-visible"),
        );
        if root.replace_with_with_node_1(&copy).is_ok() {
            root = copy.unchecked_into();
        }
    }
    Renderer::<App>::with_root(root).render();
}

/// Returns whether the small program can show what the address names.
pub(super) fn address_fits_small_program() -> bool {
    if page_url::is_embedded() {
        return page_url::embed_options().is_ok_and(|options| options.fits_small_program());
    }

    let is_for_student = page_url::prompts_for_student_id() || !page_url::student_id().is_empty();
    let names_more = page_url::query_names_run() || page_url::script_role().is_some();
    let is_story_or_level = match page_url::story_parameter() {
        Some(key) => ["", OPENING_STORY].contains(&&*key) && page_url::game_parameter().is_none(),
        None => page_url::game_parameter().is_some(),
    };
    is_story_or_level && !is_for_student && !names_more
}

/// Stops the small program and returns its state, if it runs beside this one.
pub(super) fn take_from_small_program() -> Option<State> {
    if program::is_small() {
        return None;
    }

    let parts = Array::from(&hand_over_function()?.call0(&JsValue::NULL).ok()?);
    let state: State = from_text(&parts.get(0).as_string()?).ok()?;
    let files = parts.iter().skip(1).map(JsCast::unchecked_into).collect();
    Some(State { files, ..state })
}

/// Returns the listeners for a failed download of the playground, and for the user's answer to it.
pub(super) fn failure_listeners(cx: &Context<App>, window: &Window) -> [EventListener; 2] {
    let listen = |event: &'static str, message: fn() -> Msg| {
        let link = cx.link().clone();
        EventListener::new(window, event, move |_| link.send_message(message()))
    };
    [
        listen(FAILURE_EVENT, || Msg::PlaygroundFailed),
        listen(DECLINE_EVENT, || Msg::PlaygroundDeclined),
    ]
}

impl HandOver {
    /// Drops what the user has asked for, because they have gone on to something else.
    pub(super) fn forget_user_requests(&mut self) {
        self.requests.retain(|request| matches!(request, Request::Host(_)));
        self.files.clear();
    }

    /// Keeps the text of the story that has just been opened.
    pub(super) fn remember_story(&mut self, text: &Result<String, String>) {
        if let (true, Ok(text)) = (program::is_small(), text) {
            self.story_text.clone_from(text);
        }
    }
}

fn mount_point() -> Option<Element> {
    browser::document()?.get_element_by_id("playground")
}

fn hand_over_function() -> Option<Function> {
    Reflect::get(browser::window()?.as_ref(), &FUNCTION_NAME.into()).ok()?.dyn_into().ok()
}

fn notify_loader() {
    if let (Some(window), Ok(event)) = (browser::window(), Event::new(REQUEST_EVENT)) {
        // The call fails only for an event that is already being dispatched.
        let _ = window.dispatch_event(&event);
    }
}
