//! The small program's side of the hand-over: what it cannot do, and the state that it gives away.

use super::{LevelState, Request, State, Subject, address_fits_small_program, notify_loader};
use crate::app::App;
use crate::shell::host_messages;
use crate::stage::gateway_controls::offers_policies;
use crate::state::action::{ActionContext, needs_optional_part};
use crate::state::game::GameRequest;
use crate::state::present::PresentRequest;
use crate::state::story::StoryRequest;
use crate::state::{Command, Dialog, Scene, share};
use js_sys::Array;
use std::rc::Rc;
use switchyard_api::program;
use switchyard_api::scenario::Input;
use switchyard_view::actions::ACTIONS;
use switchyard_view::embed::host_messages::HostCommand;
use switchyard_view::pictures::ClickAction;
use switchyard_view::story::OPENING_STORY;
use wasm_bindgen::JsValue;

/// The maximum number of requests that wait for the playground. Later ones are refused.
const REQUESTS_MAX: usize = 1_000;

impl App {
    /// Returns whether the small program can execute `command`.
    pub(in crate::app) fn fits_small_program(&self, command: &Command) -> bool {
        // Without its story or level, the page would be the whole playground.
        let is_figure = self.ui.embed.is_some();
        match command {
            Command::ApplyInput(input) => !needs_playground(input),
            Command::ToggleDialog(dialog) => is_figure && *dialog == Dialog::Menu,
            Command::Reset => is_figure && address_fits_small_program(),
            // The address may have come to name a student.
            Command::Game(GameRequest::Open(_)) => address_fits_small_program(),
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
    pub(in crate::app) fn must_hand_over(&self, command: &Result<HostCommand, String>) -> bool {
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
                Ok(HostCommand::Reset) => !address_fits_small_program(),
                Ok(_) => false,
            }
    }

    /// Keeps `command` for the playground.
    pub(in crate::app) fn hand_over_command(&mut self, command: Command) {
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
                action.map(|action| Request::Action {
                    key: action.key.to_owned(),
                    part: self.ui.action_part(),
                    is_input: matches!(command, Command::ApplyInput(_)),
                })
            }
        };
        self.ask_for_playground(request);
    }

    /// Asks for the playground if this is the small program, and the open card lacks its policies.
    pub(in crate::app) fn hand_over_gateway_card(&mut self) {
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
    pub(in crate::app) fn ask_for_playground(&mut self, request: Option<Request>) {
        let requests = &mut self.hand_over.requests;
        match request {
            Some(Request::Host(request)) if requests.len() >= REQUESTS_MAX => {
                host_messages::post_result(request.id, Err("too many commands wait".to_owned()));
            }
            Some(request @ Request::Host(_)) => requests.push(request),
            Some(request) => {
                // An impatient second click must not close the dialog that the first one opens, and
                // an input is meant for the run that is shown, not for one that was asked for.
                requests.retain(Request::is_cumulative);
                if requests.len() < REQUESTS_MAX {
                    requests.push(request);
                }
            }
            None => {}
        }
        notify_loader();
    }

    /// Refuses the host's requests, because the playground could not be downloaded. The user's
    /// requests wait for another try.
    pub(in crate::app) fn cancel_hand_over(&mut self) {
        self.hand_over.requests.retain(|request| {
            let Request::Host(request) = request else { return true };
            let error = "this command needs the playground, which could not be loaded";
            host_messages::post_result(request.id, Err(error.to_owned()));
            false
        });
    }

    /// Returns an array of the [`State`] as JSON, followed by its files.
    pub(super) fn state_for_playground(&self) -> JsValue {
        let subject = match (&self.ui.story, self.ui.mode.game()) {
            _ if self.ui.awaited_story.is_some() => Subject::AwaitedStory,
            (Some(reading), _) => Subject::Story {
                text: self.hand_over.story_text.clone(),
                bookmark: Some(reading.bookmark()),
            },
            (None, Some(state)) => Subject::Level(LevelState {
                key: state.game.assignment().exercise().key.to_owned(),
                choices: state.game.choices(),
                hint_count: state.hint_count,
                challenge: state.challenge,
                shows_rule: state.shows_rule,
                is_won: state.win.is_some(),
            }),
            (None, None) if self.hand_over.story_text.is_empty() => Subject::Run,
            (None, None) => {
                Subject::Story { text: self.hand_over.story_text.clone(), bookmark: None }
            }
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
            last_opened: picture.last_opened,
            marked: picture.marked,
            is_picture_used: picture.is_used,
            has_card_paused: picture.has_paused,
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

impl Request {
    /// Returns whether the request takes effect beside later ones, which replace any other.
    fn is_cumulative(&self) -> bool {
        matches!(self, Self::Host(_) | Self::Action { is_input: true, .. })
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
    input.sets_policy() || needs_optional_part(input)
}
