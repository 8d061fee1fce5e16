//! "Write your own Raft": a student writes a node in JavaScript, tests it by stages, and is shown a
//! failing run or runs the nodes freely. The page's run stays behind it, paused.
//!
//! The code is a draft of the page. The tests and their runs belong to the component `workspace`.

mod workspace;

use crate::page::{Common, Mode, Opened, Opening, Response};
use crate::state::mode::{ModeFacts, ModeRequest};
use crate::state::{Command, Dialog, Scene};
use switchyard_view::own_raft::RaftAddress;
use switchyard_view::text::Text;
use yew::Html;

#[cfg(test)]
pub use workspace::own_draft_id;

/// The open mode.
#[derive(Clone, Debug, PartialEq, Eq)]
struct RaftState {
    /// The code that is open.
    address: RaftAddress,
    /// The number of times that the user has asked for a link. The view copies one when it rises.
    share_count: u32,
}

/// The request to store the result of a test, or a preference: a key and a value.
#[derive(Clone)]
struct StoreResult(String, String);

/// Shows the code that a command, the address or a figure names.
pub fn open(opening: Opening, common: &mut Common) -> Opened {
    let address = match opening {
        Opening::Command(Command::OwnRaft(address)) => {
            common.flush_address();
            common.begin_history_entry();
            Some(address.clone())
        }
        Opening::Address => {
            let fragment = &common.address.fragment;
            RaftAddress::from_fragment(fragment.split_once("&student=").map_or(fragment, |it| it.0))
        }
        Opening::Figure(options) => options.raft.clone(),
        _ => None,
    };
    let Some(address) = address else { return Opened::No };

    if common.is_shown() && common.ui.embed.is_none() {
        common.next_focus = Some("stage");
    }
    common.ui_mut().presentation = None;
    let ui = common.ui_mut();
    ui.banner = None;
    ui.dialog = Dialog::None;
    Opened::mode(RaftState { address, share_count: 0 })
}

impl Mode for RaftState {
    fn describe(&self, facts: &mut ModeFacts, common: &Common) {
        facts.key = "own-raft";
        facts.title = Some(common.translate(Text::OwnRaftName).to_owned());
        facts.fragment = Some(common.address.keeping_student(&self.address.fragment()));
        facts.hides_run = true;
        facts.hides_notes = true;
        facts.reports_storage = true;
        facts.content_id = Some("own-raft");
    }

    fn view(&self, scene: &Scene) -> Html {
        workspace::own_raft(scene, self)
    }

    fn on_request(&mut self, request: &ModeRequest, common: &mut Common) -> Response {
        if let Some(StoreResult(key, value)) = request.get() {
            common.storage_mut().set(&key, &value);
        }
        Response::Done
    }

    fn on_command(&mut self, command: &Command, common: &mut Common) -> Response {
        match command {
            Command::OwnRaft(address) => {
                self.address = address.clone();
                let ui = common.ui_mut();
                ui.banner = None;
                ui.dialog = Dialog::None;
            }
            // Only the view has the run that belongs in the link.
            Command::Share => self.share_count += 1,
            _ if command.concerns_run() => return Response::GiveWay,
            _ => return Response::Pass,
        }
        Response::Done
    }

    fn before_frame(&mut self, common: &mut Common) {
        common.player.set_playing(false);
    }

    fn suspends_others(&self) -> bool {
        true
    }
}
