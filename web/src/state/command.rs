//! Commands: every request that a component can send to the root.

use super::cluster::Dump;
use super::columns;
use super::database;
use super::direction::Direction;
use super::jobs::JobsRequest;
use super::layout::Layout;
use super::offer::Keep;
use super::present::PresentRequest;
use super::race::{LaneRequest, RaceTab, SweepRequest};
use super::script::ScriptRequest;
use super::selection::Subject;
use super::ui::{Pane, Sheet};
use switchyard::clock::Time;
use switchyard::ids::Seq;
use switchyard::predicate::Happening;
use switchyard::scenario::{Input, Scenario};
use switchyard::session::BranchId;
use switchyard_picture::panel::Tab;
use switchyard_picture::speed::Speed;
use switchyard_picture::theme::Theme;
use web_sys::Element;

/// Something the page can be asked to do.
#[derive(Clone, PartialEq)]
pub enum Command {
    /// Starts or stops time.
    Play(bool),
    /// Begins this scenario: playing, or paused at a moment.
    Begin(Box<Scenario>, Option<Time>),
    /// One event on.
    Step,
    /// One event back.
    StepBack,
    /// Goes to a moment.
    Seek(Time),
    /// Goes to the moment of an event and looks at what it is about.
    Visit(Seq),
    /// The same for one of the causes of what is asked about: the question stays.
    Walk(Seq),
    /// Changes the speed.
    Pace(Speed),
    /// Shows another branch.
    Switch(BranchId),
    /// Changes the run.
    Act(Input),
    /// Undoes what was done last.
    Undo,
    /// Does again what was undone last.
    Redo,
    /// Opens a branch here.
    Fork,
    /// Calls a branch something.
    Rename(BranchId, String),
    /// Deletes a branch.
    Delete(BranchId),
    /// Compares with another branch, or no longer.
    Compare(Option<BranchId>),
    /// Goes to the next of a kind of event, or to the one before.
    Jump(Happening, Direction),
    /// Chooses what the keys jump to.
    Aim(Happening),
    /// Stops the run when a sentence becomes true.
    StopWhen(String),
    /// Waits for the sentence at this place no longer.
    Unstop(usize),
    /// Looks at something.
    Look(Subject),
    /// This thing on the stage has the focus: the tab key leads back to it.
    Hold(Subject),
    /// Shows the scenario's picture on the stage, or the whole cluster.
    Picture(bool),
    /// Turns the picture's knob to the value at this place.
    Knob(usize),
    /// Shows a panel.
    Show(Tab),
    /// Puts a panel beside the chosen one, or takes it away.
    Pin(Option<Tab>),
    /// Divides the page in another way.
    Divide(Layout),
    /// Shows a part of the page where there is room for one only.
    Turn(Pane),
    /// Lays something over the page, or takes it away.
    Lay(Sheet),
    /// Begins a built-in scenario.
    Builtin(usize),
    /// Begins the default scenario with so many workers.
    Scale(u16),
    /// Begins the scenario that this text describes.
    Apply(String),
    /// Begins what the bytes of a file describe.
    Open(String, Vec<u8>),
    /// Says which heading of a table is which column.
    Columns(columns::Request),
    /// A file could not be read.
    Unread(String, String),
    /// Copies the link.
    Share,
    /// Goes back to what a figure or an exercise began with.
    Reset,
    /// Lets this link lead to the run on the playground.
    Outside(Element),
    /// The clipboard said whether it took the link.
    Shared(bool),
    /// The next language.
    Translate,
    /// Another theme.
    Dress(Theme),
    /// Asks for a file to open.
    Browse,
    /// Takes the banner away.
    Dismiss,
    /// Shows a note for a short while.
    Tell(&'static str),
    /// Takes the note away.
    Forget,
    /// A file is dragged over the page, or no longer.
    Hover(bool),
    /// Puts the cursor into the event filter.
    Find,
    /// Closes what lies on top; at last, looks at the whole system.
    Back,
    /// Opens the race, or closes it.
    Race(bool),
    /// Opens the race of the predictor in force against the truth.
    RaceTruth,
    /// Shows a part of the race.
    Watch(RaceTab),
    /// Changes the lanes.
    Lanes(LaneRequest),
    /// Changes, starts or ends the sweep.
    Sweep(SweepRequest),
    /// Presents the run to a class.
    Present(PresentRequest),
    /// Shows or changes the table of jobs.
    Jobs(JobsRequest),
    /// Opens the script editor, or changes the script.
    Script(ScriptRequest),
    /// Shows a Kubernetes cluster, or the run again.
    Cluster(Option<Dump>),
    /// Shows a database of runs and sweeps, or begins one of its runs.
    Database(database::Request),
    /// Saves runs, and opens those that are kept.
    Keep(Keep),
}
