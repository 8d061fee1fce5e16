//! Events: everything that the page learns from the user and the browser.

use super::effect::{Timer, WorkerId};
use crate::address::Address;
use crate::background::WorkerMessage;
use crate::shell::host_messages::HostRequest;
use crate::state::Command;
use crate::state::column_mapping::ColumnDialog;
use crate::state::saved::SavedRun;
use crate::state::splice::StateReply;
use std::collections::BTreeSet;
use std::rc::Rc;
use switchyard_drafts::storage::Write;
use switchyard_view::actions::Action;
use switchyard_view::library::OpenResult;

/// Something that has happened.
pub enum Event {
    /// The page has been rendered for the first time.
    Shown,
    /// A component has sent a command.
    Command(Box<Command>),
    /// The user has pressed the key of an action.
    Shortcut(&'static Action),
    /// An animation frame has begun.
    Tick {
        /// The frame's time, in milliseconds.
        ms: f64,
        /// The pause that the panels need between two renderings, in milliseconds.
        panel_pause_ms: f64,
    },
    /// The window or the picture has changed its size.
    Resized,
    /// The tab was hidden or shown.
    TabHidden(bool),
    /// The user has followed a link in the page, gone back or forward, or edited the fragment.
    Navigated(Address),
    /// The user is about to leave or to reload the page.
    Leaving,
    /// The page is about to be loaded again, for a new version.
    Reloading,
    /// The browser's storage now has these values, because another tab has written to it.
    StorageRead(Vec<(String, Rc<str>)>),
    /// The browser has refused to store these entries.
    NotStored(Write),
    /// The page that embeds this one has sent a request.
    FromHost(HostRequest),
    /// The page that embeds this one has answered a request for an exercise's state.
    StateFromHost(StateReply),
    /// An effect has a result.
    Answer(Answer),
}

/// The result of an effect.
pub enum Answer {
    /// A timer has expired.
    Timer(Timer),
    /// The text at this URL has been fetched, or could not be.
    Fetched(String, Result<String, String>),
    /// A background worker has sent a message.
    Worker(WorkerId, WorkerMessage),
    /// The file with this name has been converted. The dialog is that of the request.
    Parsed(String, Box<OpenResult>, Option<ColumnDialog>),
    /// The file with this name has been offered as a download, or could not be.
    Downloaded(String, Result<(), String>),
    /// The stored runs, and the IDs of the autosaves that belong to open tabs.
    RunsListed(Vec<SavedRun>, BTreeSet<String>),
    /// The browser has refused to store this unsaved run.
    RunNotStored(Box<SavedRun>),
    /// The playground could not be downloaded.
    PlaygroundFailed,
    /// The user does not want another try at downloading the playground.
    PlaygroundDeclined,
}

/// The user's device, at the time of an event.
#[derive(Clone, Copy, Debug)]
pub struct Device {
    /// Returns milliseconds since any fixed time. Long computations read it to end in time.
    pub stopwatch: fn() -> f64,
    /// The date, in milliseconds since the Unix epoch.
    pub date_ms: u64,
    /// A random number from 0 to 1.
    pub random: f64,
    /// Whether the user has asked for less motion.
    pub prefers_reduced_motion: bool,
    /// Whether the user's system has a dark theme.
    pub prefers_dark: bool,
    /// Whether the window fits only one pane at a time.
    pub is_narrow: bool,
    /// Whether the window has two columns.
    pub has_two_columns: bool,
    /// Whether two panels fit side by side.
    pub is_wide: bool,
    /// Whether the inspector and the panels share a drawer.
    pub uses_drawer_layout: bool,
    /// The number of background workers that can run at once. A single file has none.
    pub worker_count: usize,
    /// The place of the focus.
    pub focus: Focus,
}

/// The part of the page that has the focus.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    /// Whether the keyboard's focus is in the inspector.
    pub is_in_inspector: bool,
    /// Whether the keyboard's focus is in the card on the picture.
    pub is_in_card: bool,
    /// Whether the focus is on the picture, also after a click.
    pub is_in_picture: bool,
}

impl Device {
    /// Returns a function that reports whether `limit_ms` have passed since this call.
    pub fn deadline(&self, limit_ms: f64) -> impl Fn() -> bool + Copy + use<> {
        let stopwatch = self.stopwatch;
        let start_ms = stopwatch();
        move || stopwatch() - start_ms > limit_ms
    }
}
