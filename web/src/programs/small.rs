//! The small program, which has only the opening story, the game and the plain run. This file alone
//! decides what it serves. It hands everything else over to the playground; see
//! [`crate::page::hand_over`]. Its pictures are listed in [`switchyard_view::program`].

use super::mounting::{HAND_OVER_FUNCTION, mount_point, prepare};
use crate::address::Address;
use crate::app::{App, Frontend, Props};
use crate::dialogs::menu::{playback_menu_dialog, share_dialog};
use crate::modes::{game, story};
use crate::page::hand_over::Request;
use crate::page::{Answer, Common, Effect, HostMessage, Opener, Program};
use crate::shell::headline::headline;
use crate::shell::host_messages::HostRequest;
use crate::stage::gateway_controls::offers_policies;
use crate::stage::stage;
use crate::state::action::{ActionContext, needs_optional_part};
use crate::state::cluster::DumpSource;
use crate::state::offer::SaveCommand;
use crate::state::present::PresentRequest;
use crate::state::{Command, Dialog, Extras, Scene};
use crate::{browser, page_url};
use js_sys::{Array, Reflect};
use switchyard_api::clock::Time;
use switchyard_api::scenario::{Input, Step};
use switchyard_view::actions::ACTIONS;
use switchyard_view::embed::host_messages::HostCommand;
use switchyard_view::pictures::ClickAction;
use switchyard_view::story::OPENING_STORY;
use switchyard_view::text::Text;
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use yew::{Html, Renderer, html};

/// The modes.
const MODES: &[Opener] = &[story::open, game::open];
/// The maximum number of requests that wait for the playground. Later ones are refused.
const REQUESTS_MAX: usize = 1_000;

/// The small program.
pub struct Small;

/// Mounts the small program in the document, or asks for the playground if the address needs that.
pub fn start() {
    if !prepare() {
        return;
    }
    let (true, Some(root), Some(window)) =
        (serves_address(&page_url::current()), mount_point(), browser::window())
    else {
        return App::ask_for_playground();
    };

    let app = Renderer::<App>::with_root_and_props(root, Props { frontend: &Small }).render();
    let hand_over = Closure::once_into_js(move || {
        let state = app.get_component().map(|app| app.page().state_for_playground());
        app.destroy();
        let Some(state) = state else { return JsValue::UNDEFINED };
        let parts = Array::of1(&serde_json::to_string(&state).unwrap_or_default().into());
        for file in &state.files {
            parts.push(file);
        }
        parts.into()
    });
    // Setting a property of the window cannot fail.
    let _ = Reflect::set(&window, &HAND_OVER_FUNCTION.into(), &hand_over);
}

/// Returns whether the small program can show what `address` names.
pub fn serves_address(address: &Address) -> bool {
    if address.is_embedded() {
        return address.figure_options().is_ok_and(|options| options.fits_small_program());
    }

    let names_more = address.query_names_run()
        || ["student", "write"].iter().any(|name| address.parameter(name).is_some());
    let is_story_or_level = match (address.in_fragment("story"), address.in_fragment("game")) {
        (Some(key), None) => ["", OPENING_STORY].contains(&&*key),
        (None, Some(_)) => true,
        _ => false,
    };
    is_story_or_level && !names_more
}

impl Program for Small {
    fn modes(&self) -> &'static [Opener] {
        MODES
    }

    /// Keeps `command` for the playground. Every command that nothing has served ends here.
    fn execute(&self, command: Command, common: &mut Common) {
        match &command {
            Command::OpenFiles(files) => common.hand_over.files.clone_from(files),
            Command::Cluster(dump) if let DumpSource::Files(files) = &*dump.0 => {
                common.hand_over.files.clone_from(files);
            }
            _ => match request_for(&command, common) {
                Some(request) => keep(request, common),
                None => common.show_toast(common.translate(Text::TryAgainInPlayground)),
            },
        }
        common.ask(Effect::AskForPlayground);
    }

    fn on_answer(&self, answer: Answer, common: &mut Common) -> bool {
        match answer {
            Answer::PlaygroundFailed => refuse_host_requests(common),
            Answer::PlaygroundDeclined => common.hand_over.forget_user_requests(),
            _ => {}
        }
        false
    }

    fn takes_command(&self, command: &Command, common: &Common) -> bool {
        !serves_command(command, common)
    }

    fn takes_request(&self, request: &HostRequest, common: &mut Common) -> bool {
        // The commands must keep their order.
        let is_queued = common.hand_over.requests.iter().any(|it| matches!(it, Request::Host(_)));
        if !is_queued && serves_request(request, common) {
            return false;
        }
        keep(Request::Host(request.clone()), common);
        common.ask(Effect::AskForPlayground);
        true
    }

    fn takes_address(&self, common: &mut Common) -> bool {
        let is_taken = !serves_address(&common.address);
        if is_taken {
            common.ask(Effect::AskForPlayground);
        }
        is_taken
    }

    fn after_frame(&self, common: &mut Common) {
        // Without its story or level the page would be the whole playground, which tries again.
        if common.ui.embed.is_none()
            && common.ui.mode.is_plain_run()
            && common.hand_over.shown_fragment.is_none()
        {
            common.hand_over.shown_fragment = Some(String::new());
            common.ask(Effect::AskForPlayground);
        }

        // The gateway's card lacks its policies here.
        let is_open = common.ui.picture.card == Some(ClickAction::Gateway);
        let was_open = std::mem::replace(&mut common.hand_over.is_gateway_card_open, is_open);
        if is_open && !was_open && offers_policies(&common.scene()) {
            common.ask(Effect::AskForPlayground);
        }
    }
}

impl Extras for Small {}

impl Frontend for Small {
    fn run_view(&self, scene: &Scene) -> Html {
        html! {
            <>if scene.ui.embed.is_some_and(|embed| embed.headline) { { headline(scene) } }{ stage(scene) }</>
        }
    }

    fn dialog(&self, scene: &Scene) -> Html {
        match scene.ui.dialog {
            Dialog::Menu => playback_menu_dialog(scene),
            Dialog::Share => share_dialog(scene),
            _ => Html::default(),
        }
    }
}

/// Returns whether a mode or the page may see `command`. They would close the story for any other.
fn serves_command(command: &Command, common: &Common) -> bool {
    // Without its story or level, the page would be the whole playground.
    let is_figure = common.ui.embed.is_some();
    let is_level = common.ui.mode.turns.is_some();
    match command {
        Command::ApplyInput(_) | Command::Reset | Command::Replay if is_level => true,
        _ if is_level && command.is_unavailable_in_level() => true,
        Command::ApplyInput(input) => !input.sets_policy() && !needs_optional_part(input),
        Command::ToggleDialog(Dialog::Share) => true,
        Command::ToggleDialog(dialog) => is_figure && *dialog == Dialog::Menu,
        Command::Reset => is_figure && serves_address(&common.address),
        // The address may have come to name a student.
        Command::OpenLevel(_) => serves_address(&common.address),
        Command::OpenStory(key) => *key == OPENING_STORY,
        Command::CloseMode
        | Command::Replay
        | Command::Redo
        | Command::KeepScript
        | Command::SwitchBranch(_) => is_figure,
        Command::Mode(_)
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
        | Command::Select(_)
        | Command::Picture(_)
        | Command::Present(PresentRequest::End)
        | Command::Saved(SaveCommand::Decline)
        | Command::CloseDialog
        | Command::SwitchLanguage
        | Command::SetTheme(_)
        | Command::DismissBanner
        | Command::DismissStorageNotice
        | Command::ShowToast(_)
        | Command::DragFile(_)
        | Command::CloseTopmost => true,
        _ => false,
    }
}

fn serves_request(request: &HostRequest, common: &Common) -> bool {
    match request.command() {
        // The command may name a policy that only the playground knows.
        Err(_) | Ok(HostCommand::LoadVariant(_)) => false,
        Ok(HostCommand::ApplyInput(input)) => is_safe_without_checks(&input),
        // The host may have changed the address, which a reset reads again.
        Ok(HostCommand::Reset) => serves_address(&common.address),
        Ok(_) => true,
    }
}

/// Returns the request from which the playground makes `command` again. There is one for every
/// command that a control or a key of this program sends.
fn request_for(command: &Command, common: &Common) -> Option<Request> {
    // The playground checks an action against the run as it is then.
    let context = ActionContext::new(&common.frame, &common.ui);
    let action = ACTIONS.iter().find(|action| context.command(action).as_ref() == Ok(command));
    Some(match (command, action) {
        (Command::ToggleDialog(dialog), _) => Request::Dialog(*dialog),
        (_, Some(action)) => Request::Action {
            key: action.key.to_owned(),
            part: common.ui.action_part(),
            is_input: matches!(command, Command::ApplyInput(_)),
        },
        (Command::ApplyInput(input), _) => {
            Request::Input(Box::new(Step { at: Time::ZERO, input: input.clone() }))
        }
        (Command::OpenBuiltin(index), _) => Request::Builtin(*index),
        (Command::OpenLevel(index), _) => Request::Level(*index),
        (Command::OpenStory(key), _) => Request::Story((*key).to_owned()),
        // No two commands for a cluster are equal, so its action has not been found.
        (Command::Cluster(_), _) => {
            Request::Action { key: "cluster".to_owned(), part: None, is_input: false }
        }
        (Command::CloseMode, _) => Request::CloseMode,
        (Command::Reset, _) => Request::Reset,
        (Command::Saved(SaveCommand::SaveAsFile), _) => Request::SaveAsFile,
        _ => return None,
    })
}

fn keep(request: Request, common: &mut Common) {
    let requests = &mut common.hand_over.requests;
    if !matches!(request, Request::Host(_)) {
        // An impatient second click must not close the dialog that the first one opens, and an
        // input is meant for the run that is shown, not for one that was asked for.
        requests.retain(is_cumulative);
    }

    match request {
        _ if requests.len() < REQUESTS_MAX => requests.push(request),
        Request::Host(request) => refuse(&request, "too many commands wait", common),
        _ => common.show_toast(common.translate(Text::TryAgainInPlayground)),
    }
}

/// Returns whether `request` takes effect beside later ones, which replace any other.
fn is_cumulative(request: &Request) -> bool {
    matches!(request, Request::Host(_) | Request::Input(_) | Request::Action { is_input: true, .. })
}

/// Refuses the host's requests, because the playground could not be downloaded. The user's requests
/// wait for another try.
fn refuse_host_requests(common: &mut Common) {
    for request in std::mem::take(&mut common.hand_over.requests) {
        if let Request::Host(request) = &request {
            refuse(request, "this command needs the playground, which could not be loaded", common);
        } else {
            common.hand_over.requests.push(request);
        }
    }
}

fn refuse(request: &HostRequest, reason: &str, common: &mut Common) {
    common.ask(Effect::Post(HostMessage::Result(request.id, Err(reason.to_owned()))));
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
