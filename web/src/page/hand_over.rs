//! The hand-over from one program to the playground.
//!
//! A program that is asked for more than it has keeps the request, tells the loader, and goes on.
//! The playground then starts in the same document. It takes the run as it is at that moment, stops
//! the other program, and carries out the requests.

mod taking;

use super::Page;
use crate::shell::host_messages::HostRequest;
use crate::state::Dialog;
use crate::state::offer::Takeover;
use serde::{Deserialize, Serialize};
use switchyard_api::consensus::ReplicaSet;
use switchyard_api::ids::Seq;
use switchyard_api::scenario::Step;
use switchyard_view::pictures::ClickAction;
use switchyard_view::player::Playback;
use web_sys::File;

/// The requests and files that wait for the playground.
#[derive(Default)]
pub struct HandOver {
    /// The requests, in their order.
    pub requests: Vec<Request>,
    /// The files that the user has picked or dropped last.
    pub files: Vec<File>,
    /// The fragment of what the page shows, while its address names something else.
    pub shown_fragment: Option<String>,
    /// Whether the gateway's card was open in the last frame.
    pub is_gateway_card_open: bool,
}

/// A request that only the playground can carry out.
#[derive(Clone, Serialize, Deserialize)]
pub enum Request {
    /// Performs an action.
    Action {
        /// The key of the action.
        key: String,
        /// The part of the picture that was selected when the user acted.
        part: Option<ClickAction>,
        /// Whether the action changes the run, so that no later request replaces it.
        is_input: bool,
    },
    /// Applies the input of this step.
    Input(Box<Step>),
    /// Opens a dialog.
    Dialog(Dialog),
    /// Starts the built-in scenario at this index.
    Builtin(usize),
    /// Opens the level at this index, or else the first unsolved one.
    Level(Option<usize>),
    /// Opens the built-in story with this key.
    Story(String),
    /// Closes the mode.
    CloseMode,
    /// Resets the figure.
    Reset,
    /// Saves the run as a file.
    SaveAsFile,
    /// Answers the host page.
    Host(HostRequest),
}

/// The state of a page that is handed over. Both programs come from one build, so it is no stored
/// format.
#[derive(Serialize, Deserialize)]
pub struct State {
    /// The link to the run.
    link: String,
    playback: Playback,
    /// Whether playback waits for the tab to be shown again.
    should_resume: bool,
    takeover: Takeover,
    dialog: Dialog,
    /// The key of the mode.
    mode_key: String,
    mode_state: String,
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
    /// The fragment of what the page shows.
    fragment: String,
    /// The first event that the host page has not been sent, once the figure is ready.
    first_unsent: Option<Seq>,
    requests: Vec<Request>,
    /// The files to open, which travel beside the rest.
    #[serde(skip)]
    pub files: Vec<File>,
    /// Whether the keyboard's focus was in the page.
    #[serde(skip)]
    pub had_focus: bool,
}

impl HandOver {
    /// Drops what the user has asked for, because they have gone on to something else.
    pub fn forget_user_requests(&mut self) {
        self.requests.retain(|request| matches!(request, Request::Host(_)));
        self.files.clear();
    }
}

impl Page {
    /// Returns the state from which the playground continues.
    pub fn state_for_playground(&self) -> State {
        let common = &self.common;
        let (ui, hand_over) = (&common.ui, &common.hand_over);
        let is_ready = common.embedding.has_posted_ready;
        State {
            link: common.program.link(common).encode(),
            playback: common.player.playback(),
            should_resume: common.should_resume,
            takeover: ui.takeover,
            dialog: ui.dialog,
            mode_key: ui.mode.key.to_owned(),
            mode_state: self.mode().map(|mode| mode.hand_over()).unwrap_or_default(),
            lang: ui.lang.tag().to_owned(),
            theme: ui.theme.key().to_owned(),
            card: ui.picture.card,
            last_opened: ui.picture.last_opened,
            marked: ui.picture.marked,
            is_picture_used: ui.picture.is_used,
            has_card_paused: ui.picture.has_paused,
            fragment: hand_over.shown_fragment.as_ref().unwrap_or(&common.address.fragment).clone(),
            first_unsent: is_ready.then(|| common.embedding.events.first_unsent()),
            requests: hand_over.requests.clone(),
            files: hand_over.files.clone(),
            had_focus: false,
        }
    }
}
