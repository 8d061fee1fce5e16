//! Commands: every request that a component can send to the root.

use super::builder::BuildRequest;
use super::cluster::ClusterDump;
use super::columns;
use super::database;
use super::direction::Direction;
use super::jobs::JobsRequest;
use super::layout::Layout;
use super::offer::SaveCommand;
use super::present::PresentRequest;
use super::race::{LaneRequest, RaceTab, SweepRequest};
use super::script::ScriptRequest;
use super::selection::Selected;
use super::ui::{Dialog, Pane};
use switchyard::clock::Time;
use switchyard::ids::Seq;
use switchyard::predicate::EventCategory;
use switchyard::scenario::{Input, RunConfig};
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
    Begin(Box<RunConfig>, Option<Time>),
    /// One event on.
    Step,
    /// One event back.
    StepBack,
    /// Goes to a moment.
    Seek(Time),
    /// Goes to the end of the run.
    SeekEnd,
    /// Plays from the start.
    Replay,
    /// Goes to the moment of an event and looks at what it is about.
    ExplainEvent(Seq),
    /// The same for one of the causes of what is asked about: the question stays.
    VisitCause(Seq),
    /// Changes the speed.
    SetSpeed(Speed),
    /// Shows another branch.
    SwitchBranch(BranchId),
    /// Changes the run.
    ApplyInput(Input),
    /// Undoes what was done last.
    Undo,
    /// Does again what was undone last.
    Redo,
    /// Opens a branch here.
    Fork,
    /// Calls a branch something.
    RenameBranch(BranchId, String),
    /// Deletes a branch.
    DeleteBranch(BranchId),
    /// Compares with another branch, or no longer.
    Compare(Option<BranchId>),
    /// Goes to the next of a kind of event, or to the one before.
    Jump(EventCategory, Direction),
    /// Chooses what the keys jump to.
    SetJumpTarget(EventCategory),
    /// Stops the run when a sentence becomes true.
    AddBreakpoint(String),
    /// Waits for the sentence at this index no longer.
    RemoveBreakpoint(usize),
    /// Puts a policy in force in an exercise, from its start if no action is left.
    TryPolicy(Input),
    /// Looks at something.
    Select(Selected),
    /// This thing on the stage has the focus: the tab key leads back to it.
    Focus(Selected),
    /// Shows the scenario's picture on the stage, or the whole cluster.
    ShowPicture(bool),
    /// Turns the picture's knob to the value at this index.
    SetKnob(usize),
    /// Shows a panel.
    ShowPanel(Tab),
    /// Puts a panel beside the chosen one, or takes it away.
    PinPanel(Option<Tab>),
    /// Lets the panel in the drawer take the whole stage, or no longer.
    WidenPanel(bool),
    /// Divides the page in another way.
    SetLayout(Layout),
    /// Shows a part of the page where there is room for one only.
    ShowPane(Pane),
    /// Opens a dialog, or closes it if it is open.
    ToggleDialog(Dialog),
    /// Closes whichever dialog is open.
    CloseDialog,
    /// Begins a built-in scenario.
    OpenBuiltin(usize),
    /// Begins the default scenario with so many workers.
    OpenScaled(u16),
    /// Begins the scenario that this text describes.
    OpenText(String),
    /// Begins what the bytes of a file describe.
    OpenFile(String, Vec<u8>),
    /// Begins the table on a sheet of the workbook that has this name.
    OpenSheet(String, switchyard_browser::workbook::Sheet),
    /// Says which heading of a table is which column.
    Columns(columns::Request),
    /// A file could not be read.
    ReadFailed(String, String),
    /// Copies the link.
    Share,
    /// Goes back to what a figure or an exercise began with.
    Reset,
    /// Begins the exercise anew for the student with this id.
    SetStudent(String),
    /// Lets this link lead to the run on the playground.
    LinkToPlayground(Element),
    /// The clipboard said whether it took the link.
    LinkCopied(bool),
    /// The next language.
    SwitchLanguage,
    /// Another theme.
    SetTheme(Theme),
    /// Asks for a file to open.
    BrowseFiles,
    /// Takes the banner away.
    DismissBanner,
    /// Shows a note for a short while.
    ShowNote(&'static str),
    /// Takes the note away.
    HideNote,
    /// A file is dragged over the page, or no longer.
    DragFile(bool),
    /// Puts the cursor into the event filter.
    FocusFilter,
    /// Closes what lies on top; at last, looks at the whole system.
    CloseTopmost,
    /// Opens the race, or closes it.
    Race(bool),
    /// Opens the race of the predictor in force against the truth.
    RaceExactPredictor,
    /// Shows a part of the race.
    ShowRaceTab(RaceTab),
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
    /// Opens the builder, or changes the system in it.
    Build(BuildRequest),
    /// Shows a Kubernetes cluster, or the run again.
    Cluster(Option<ClusterDump>),
    /// Shows a database of runs and sweeps, or begins one of its runs.
    Database(database::Request),
    /// Saves runs, and opens those that are kept.
    Saved(SaveCommand),
}
