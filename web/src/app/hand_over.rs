//! The hand-over from the small program to the playground.
//!
//! The small program is this same component with only the cluster picture, the opening story and the
//! game (see [`switchyard_api::program`]). If it is asked for more, it keeps the request, tells the
//! loader, and goes on. The playground then starts in the same document. It takes the run as it is
//! at that moment, stops the small program, and carries out the requests.

use super::{App, Msg};
use crate::shell::host_messages::{self, HostRequest};
use crate::stage::gateway_controls::offers_policies;
use crate::state::action::ActionContext;
use crate::state::offer::Takeover;
use crate::state::present::PresentRequest;
use crate::state::story::StoryRequest;
use crate::state::{Banner, Command, Dialog, Mode, Scene, share};
use crate::{browser, page_url};
use gloo_events::EventListener;
use js_sys::{Array, Function, Reflect};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use switchyard_api::ids::Seq;
use switchyard_api::program;
use switchyard_api::scenario::{Input, from_text};
use switchyard_api::world::Parts;
use switchyard_text::select_language;
use switchyard_view::actions::{ACTIONS, find_action};
use switchyard_view::embed::host_messages::{EventFeed, HostCommand};
use switchyard_view::pictures::ClickAction;
use switchyard_view::player::Playback;
use switchyard_view::story::{Bookmark, OPENING_STORY};
use switchyard_view::text::{Lang, Text};
use switchyard_view::theme::Theme;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, File, Window};
use yew::{Context, Renderer};

/// The event by which the small program asks the loader for the playground.
const REQUEST_EVENT: &str = "switchyard-needs-playground";
/// The event by which the loader reports that the playground could not be downloaded.
const FAILURE_EVENT: &str = "switchyard-playground-failed";
/// The property of the window that holds the small program's function for the hand-over.
const FUNCTION_NAME: &str = "switchyardHandOver";
/// The attribute that tells the playground that the keyboard's focus was in the small program.
const FOCUS_ATTRIBUTE: &str = "data-had-focus";
/// The maximum number of requests that wait for the playground. Later ones are refused.
const REQUESTS_MAX: usize = 1_000;

/// What the small program keeps for the playground.
#[derive(Default)]
pub(super) struct HandOver {
    requests: Vec<Request>,
    /// The files that the user has picked or dropped last.
    files: Vec<File>,
    /// The text of the story that was opened last.
    story_text: String,
    /// Whether the gateway's card was open at the last look.
    is_gateway_card_open: bool,
}

/// A request that only the playground can carry out.
#[derive(Clone, Serialize, Deserialize)]
pub(super) enum Request {
    /// Performs the action with this key.
    Action(String),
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
    /// The fields `is_used` and `has_paused` of the picture's state.
    picture_flags: [bool; 2],
    last_fragment: String,
    /// The first event that the host page has not been sent, once the figure is ready.
    first_unsent: Option<Seq>,
    requests: Vec<Request>,
    #[serde(skip)]
    files: Vec<File>,
}

/// What the small program shows.
#[derive(Serialize, Deserialize)]
enum Subject {
    Run,
    AwaitedStory,
    Story { text: String, bookmark: Bookmark },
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
    let (true, Some(root), Some(window)) = (fits_small_program(), mount_point(), browser::window())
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
pub(super) fn fits_small_program() -> bool {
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

/// Returns the listener for a failed download of the playground.
pub(super) fn failure_listener(cx: &Context<App>, window: &Window) -> EventListener {
    let link = cx.link().clone();
    EventListener::new(window, FAILURE_EVENT, move |_| link.send_message(Msg::PlaygroundFailed))
}

impl HandOver {
    /// Keeps the text of the story that has just been opened.
    pub(super) fn remember_story(&mut self, text: &Result<String, String>) {
        if let (true, Ok(text)) = (program::is_small(), text) {
            self.story_text.clone_from(text);
        }
    }
}

// The side of the small program.
impl App {
    /// Returns whether the small program can execute `command`.
    pub(super) fn fits_small_program(&self, command: &Command) -> bool {
        // Without its story or level, the page would be the whole playground.
        let is_figure = self.ui.embed.is_some();
        match command {
            Command::ApplyInput(input) => !needs_playground(input),
            Command::ToggleDialog(dialog) => is_figure && *dialog == Dialog::Menu,
            Command::Reset => is_figure && fits_small_program(),
            Command::Story(StoryRequest::Open(key)) => *key == OPENING_STORY,
            Command::Story(StoryRequest::Leave)
            | Command::Replay
            | Command::Redo
            | Command::KeepScript
            | Command::SwitchBranch(_) => is_figure,
            Command::Story(StoryRequest::Loaded(..) | StoryRequest::Move(_))
            | Command::Play(_)
            | Command::Step
            | Command::StepBack
            | Command::Seek(_)
            | Command::SeekEnd
            | Command::SetSpeed(_)
            | Command::AutoSpeed
            | Command::SendTask
            | Command::Undo
            | Command::BrowseFiles
            | Command::Share
            | Command::LinkCopied(_)
            | Command::Game(_)
            | Command::Select(_)
            | Command::Picture(_)
            | Command::CloseDialog
            | Command::SwitchLanguage
            | Command::SetTheme(_)
            | Command::DismissBanner
            | Command::ShowToast(_)
            | Command::HideNote
            | Command::DragFile(_)
            | Command::CloseTopmost => true,
            // There is no presentation to end.
            Command::Present(PresentRequest::End) => true,
            _ => false,
        }
    }

    /// Returns whether this is the small program, and the host's `command` has to wait for the
    /// playground.
    pub(super) fn must_hand_over(&self, command: &Result<HostCommand, String>) -> bool {
        if !program::is_small() {
            return false;
        }

        // The commands must keep their order.
        let is_queued = self.hand_over.requests.iter().any(|it| matches!(it, Request::Host(_)));
        is_queued
            || match command {
                // The command may name a policy that only the playground knows.
                Err(_) | Ok(HostCommand::LoadVariant(_)) => true,
                Ok(HostCommand::ApplyInput(input)) => !is_safe_without_checks(input),
                // The host may have changed the address, which a reset reads again.
                Ok(HostCommand::Reset) => !fits_small_program(),
                Ok(_) => false,
            }
    }

    /// Keeps `command` for the playground.
    pub(super) fn hand_over_command(&mut self, command: Command) {
        let request = match command {
            Command::ToggleDialog(Dialog::Menu) => Some(Request::Menu),
            Command::ToggleDialog(Dialog::Scenarios) => Some(Request::ScenarioChooser),
            Command::Reset => Some(Request::Reset),
            Command::OpenBuiltin(index) => Some(Request::Builtin(index)),
            Command::Story(StoryRequest::Leave) => Some(Request::LeaveStory),
            Command::OpenFiles(files) => {
                self.hand_over.files = files;
                None
            }
            _ => {
                let context = ActionContext::new(&self.frame, &self.ui);
                let action = ACTIONS.iter().find(|it| context.command(it).as_ref() == Ok(&command));
                action.map(|action| Request::Action(action.key.to_owned()))
            }
        };
        self.ask_for_playground(request);
    }

    /// Asks for the playground if this is the small program, and the open card lacks its policies.
    pub(super) fn hand_over_gateway_card(&mut self) {
        let is_open = self.ui.picture.card == Some(ClickAction::Gateway);
        if !program::is_small() || is_open == self.hand_over.is_gateway_card_open {
            return;
        }

        self.hand_over.is_gateway_card_open = is_open;
        let scene = Scene {
            frame: self.frame.clone(),
            ui: Rc::clone(&self.ui),
            knob_comparison: self.knob_comparison.clone(),
            emit: self.emit.clone(),
        };
        if is_open && offers_policies(&scene) {
            self.ask_for_playground(None);
        }
    }

    /// Has the playground downloaded, and keeps `request` for it.
    pub(super) fn ask_for_playground(&mut self, request: Option<Request>) {
        let requests = &mut self.hand_over.requests;
        match request {
            Some(Request::Host(request)) if requests.len() >= REQUESTS_MAX => {
                host_messages::post_result(request.id, Err("too many commands wait".to_owned()));
            }
            Some(request @ Request::Host(_)) => requests.push(request),
            // An impatient second click must not close the dialog that the first one opens.
            Some(request) => {
                requests.retain(|earlier| matches!(earlier, Request::Host(_)));
                requests.push(request);
            }
            None => {}
        }
        notify_loader();
    }

    /// Refuses the host's requests, because the playground could not be downloaded. The user's
    /// request waits for another try.
    pub(super) fn cancel_hand_over(&mut self) {
        self.hand_over.requests.retain(|request| {
            let Request::Host(request) = request else { return true };
            let error = "this command needs the playground, which could not be loaded";
            host_messages::post_result(request.id, Err(error.to_owned()));
            false
        });
    }

    /// Returns an array of the [`State`] as JSON, followed by its files.
    fn state_for_playground(&self) -> JsValue {
        let subject = match (&self.ui.story, self.ui.mode.game()) {
            _ if self.ui.awaited_story.is_some() => Subject::AwaitedStory,
            (Some(reading), _) => Subject::Story {
                text: self.hand_over.story_text.clone(),
                bookmark: reading.bookmark(),
            },
            (None, Some(state)) => Subject::Level(LevelState {
                key: state.game.assignment().exercise().key.to_owned(),
                choices: state.game.choices(),
                hint_count: state.hint_count,
                challenge: state.challenge,
                shows_rule: state.shows_rule,
                is_won: state.win.is_some(),
            }),
            (None, None) => Subject::Run,
        };
        let picture = self.ui.picture;
        let is_ready = self.embedding.has_posted_ready;
        let state = State {
            link: share::fragment_of(&self.player, &self.ui),
            playback: self.player.playback(),
            should_resume: self.should_resume,
            takeover: self.ui.takeover,
            subject,
            lang: self.ui.lang.tag().to_owned(),
            theme: self.ui.theme.key().to_owned(),
            card: picture.card,
            picture_flags: [picture.is_used, picture.has_paused],
            last_fragment: self.last_fragment.clone(),
            first_unsent: is_ready.then(|| self.embedding.events.first_unsent()),
            requests: self.hand_over.requests.clone(),
            files: Vec::new(),
        };

        let parts = Array::of1(&serde_json::to_string(&state).unwrap_or_default().into());
        for file in &self.hand_over.files {
            parts.push(file);
        }
        parts.into()
    }
}

// The side of the playground.
impl App {
    /// Continues from the small program's `state`, and queues its requests.
    pub(super) fn take_over(&mut self, cx: &Context<Self>, state: State) {
        self.ui_mut().lang = Lang::from_tag(&state.lang);
        select_language(self.ui.lang);
        self.follow_host_theme(Theme::from_key(&state.theme));
        self.last_fragment = state.last_fragment;

        match state.subject {
            Subject::Run => self.adopt_run(&state.link, state.playback),
            Subject::AwaitedStory => _ = self.open_story_from_url(cx),
            Subject::Story { text, bookmark } => {
                self.begin_story(OPENING_STORY, Ok(text));
                self.adopt_run(&state.link, state.playback);
                if let Some(reading) = &mut Rc::make_mut(&mut self.ui).story {
                    reading.resume(bookmark, &self.player);
                }
            }
            Subject::Level(level) => self.adopt_level(level),
        }

        self.should_resume = state.should_resume;
        self.ui_mut().takeover = state.takeover;
        let picture = &mut self.ui_mut().picture;
        picture.card = state.card;
        [picture.is_used, picture.has_paused] = state.picture_flags;
        let had_focus = mount_point().is_some_and(|root| root.has_attribute(FOCUS_ATTRIBUTE));
        self.next_focus = had_focus.then_some(if state.card.is_some() { "card" } else { "stage" });
        if let Some(first_unsent) = state.first_unsent {
            self.embedding.has_posted_ready = true;
            self.embedding.events = EventFeed::resume(&self.player, first_unsent);
        }
        self.refresh_frame();

        if page_url::fragment() != self.last_fragment {
            cx.link().send_message(Msg::HashChanged);
        }
        cx.link().send_message_batch(state.requests.into_iter().filter_map(message_for).collect());
        if !state.files.is_empty() {
            self.emit.emit(Command::OpenFiles(state.files));
        }
    }

    /// Opens the level, and takes its turns again.
    fn adopt_level(&mut self, level: LevelState) {
        self.open_level(&level.key);
        let Mode::Game(state) = &mut self.ui_mut().mode else { return };
        let state = Rc::make_mut(state);
        state.hint_count = level.hint_count;
        state.challenge = level.challenge;
        state.shows_rule = level.shows_rule;
        for choice in level.choices {
            // The small program has taken the same turn.
            _ = state.game.take_turn(choice);
        }

        if level.is_won {
            // This begins the ending, which the player has seen already.
            self.sync_game_with_run();
            self.player.finish_turn();
        }
    }

    /// Replaces the run with that of `link`, which has the same scenario.
    fn adopt_run(&mut self, link: &str, playback: Playback) {
        match switchyard_view::share::open_link(link) {
            Ok(opened) => {
                self.player.replace(opened.player);
                self.player.resume(playback);
            }
            Err(detail) => {
                let lang = self.ui.lang;
                let title = lang.translate(Text::LinkFailedHere).to_owned();
                self.ui_mut().banner = Some(Banner::error(title, detail.get(lang).to_owned()));
            }
        }
    }
}

/// Returns whether the run itself refuses every wrong form of `input`. The small program lacks the
/// checks of a scenario's script, on which the other inputs of a host rely.
fn is_safe_without_checks(input: &Input) -> bool {
    matches!(
        input,
        Input::Crash(_)
            | Input::Restart(_)
            | Input::Pause(_)
            | Input::Resume(_)
            | Input::Timeout(_)
            | Input::Isolate(_)
            | Input::Heal(_)
    )
}

fn needs_playground(input: &Input) -> bool {
    input.sets_policy() || Parts::NONE.check_input(input).is_err()
}

fn message_for(request: Request) -> Option<Msg> {
    let command = match request {
        Request::Action(key) => return find_action(&key).map(Msg::Shortcut),
        Request::Host(request) => return Some(Msg::FromHost(request)),
        Request::Menu => Command::ToggleDialog(Dialog::Menu),
        Request::ScenarioChooser => Command::ToggleDialog(Dialog::Scenarios),
        Request::Reset => Command::Reset,
        Request::Builtin(index) => Command::OpenBuiltin(index),
        Request::LeaveStory => Command::Story(StoryRequest::Leave),
    };
    Some(Msg::Command(Box::new(command)))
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
