//! Commands: every request that a component can send to the root.

use super::cluster::ClusterDump;
use super::column_mapping;
use super::database;
use super::direction::Direction;
use super::layout::Layout;
use super::mode::ModeRequest;
use super::offer::SaveCommand;
use super::picture::PictureRequest;
use super::present::PresentRequest;
use super::race::RaceRequest;
use super::recorder::RecorderRequest;
use super::selection::SelectedItem;
use super::ui::{Dialog, Pane};
use std::any::Any;
use std::rc::Rc;
use switchyard_api::clock::Time;
use switchyard_api::ids::Seq;
use switchyard_api::predicate::EventCategory;
use switchyard_api::scenario::{Input, Scenario};
use switchyard_api::script::Role;
use switchyard_api::session::BranchId;
use switchyard_drafts::draft::{DraftEdit, DraftId};
use switchyard_view::own_raft::RaftAddress;
use switchyard_view::panel::Tab;
use switchyard_view::speed::Speed;
use switchyard_view::theme::Theme;

/// A request from a component to the root of the application.
#[derive(Clone, PartialEq)]
pub enum Command {
    /// Starts (`true`) or pauses playback.
    Play(bool),
    /// Starts a scenario, either playing or paused at the given time.
    StartScenario(Box<Scenario>, Option<Time>),
    /// Steps forward by one event.
    Step,
    /// Steps back by one event.
    StepBack,
    /// Seeks to the given time.
    Seek(Time),
    /// Goes to the end of the run.
    SeekEnd,
    /// Plays from the start.
    Replay,
    /// Seeks to the event with this sequence number and selects its subject, such as its task or
    /// node.
    ExplainEvent(Seq),
    /// Seeks to a cause of the explained event and selects its subject, keeping the original
    /// explanation open.
    VisitCause(Seq),
    /// Changes the speed.
    SetSpeed(Speed),
    /// Leaves the choice of speed to the player.
    AutoSpeed,
    /// Shows another branch (alternative history) of the run.
    SwitchBranch(BranchId),
    /// Applies a manual input, such as a fault, to the run.
    ApplyInput(Input),
    /// Applies several inputs that change no policy, as one action that one undo takes back.
    ApplyInputs(Vec<Input>),
    /// Sends one task, or one write in a run without tasks, and plays to follow it.
    SendTask,
    /// Declines the offer to cancel the script's faults.
    KeepScript,
    /// Undoes the last change.
    Undo,
    /// Redoes the last undone change.
    Redo,
    /// Creates a branch at the current time.
    Fork,
    /// Renames a branch.
    RenameBranch(BranchId, String),
    /// Deletes a branch.
    DeleteBranch(BranchId),
    /// Compares with the given branch, or ends the comparison for `None`.
    Compare(Option<BranchId>),
    /// Seeks to the next or previous event of a category.
    Jump(EventCategory, Direction),
    /// Sets the event category that the jump shortcuts seek to.
    SetJumpTarget(EventCategory),
    /// Adds a breakpoint that stops the run when the given condition becomes true.
    AddBreakpoint(String),
    /// Removes the breakpoint at the given index.
    RemoveBreakpoint(usize),
    /// Applies a policy in an exercise, first restarting the exercise if
    /// `ActiveExercise::starts_over_for_policy` requires it.
    TryPolicy(Input),
    /// Selects an item for the inspector.
    Select(SelectedItem),
    /// Opens or closes a card on the picture, or targets or marks one of its parts.
    Picture(PictureRequest),
    /// Shows the diagram of the scenario's topic (its picture) on the stage for `true`, or else the
    /// whole cluster.
    ShowPicture(bool),
    /// Sets the picture's knob (its adjustable parameter) to the value at the given index.
    SetKnob(usize),
    /// Shows a panel.
    ShowPanel(Tab),
    /// Pins a panel next to the selected one, or unpins it for `None`.
    PinPanel(Option<Tab>),
    /// Sets whether the panel in the drawer, which holds the panels in a short window, covers the
    /// whole stage.
    WidenPanel(bool),
    /// Changes the page layout.
    SetLayout(Layout),
    /// Shows or hides the panels and the inspector. A replicated cluster starts with its messages.
    ShowDetails(bool),
    /// Switches panes on a screen that fits only one.
    ShowPane(Pane),
    /// Opens a dialog, or closes it if it is open.
    ToggleDialog(Dialog),
    /// Closes whichever dialog is open.
    CloseDialog,
    /// Starts the built-in scenario at the given index.
    OpenBuiltin(usize),
    /// Starts the default scenario with the given number of workers.
    OpenDefaultWithWorkers(u16),
    /// Parses and starts a scenario.
    OpenText(String),
    /// Reads the files that the user has picked or dropped, and opens them.
    OpenFiles(Vec<web_sys::File>),
    /// Opens a file, given its name and bytes.
    OpenFile(String, Vec<u8>),
    /// Runs the table on a worksheet, given the workbook's name and the sheet.
    OpenSheet(String, switchyard_browser::workbook::Sheet),
    /// Maps the headings of an imported table to columns.
    Columns(column_mapping::Request),
    /// Reports that a file could not be read, given its name and the error message.
    ReadFailed(String, String),
    /// Copies a link to the current run.
    Share,
    /// Resets an embedded figure or an exercise to its initial state.
    Reset,
    /// Gives the exercise to the student with the given ID.
    SetStudent(String),
    /// Answers a prediction with the choice at the given index, and plays to the answer.
    Guess(usize),
    /// Takes (`true`) or declines the other version of the work on an embedded exercise.
    OtherWork(bool),
    /// Switches to the next language.
    SwitchLanguage,
    /// Changes the colour theme.
    SetTheme(Theme),
    /// Opens the file picker.
    BrowseFiles,
    /// Dismisses the banner.
    DismissBanner,
    /// Shows a toast message for a short while.
    ShowToast(&'static str),
    /// Reports whether a file is being dragged over the page.
    DragFile(bool),
    /// Puts the cursor into the event filter.
    FocusFilter,
    /// Closes the topmost overlay or, if none is open, selects the whole system.
    CloseTopmost,
    /// Opens, changes or closes the race, a side-by-side comparison of policies.
    Race(RaceRequest),
    /// Presents the run to a classroom.
    Present(PresentRequest),
    /// Opens the recorder of stories, or changes its story.
    Record(RecorderRequest),
    /// Opens the built-in story with this key.
    OpenStory(&'static str),
    /// Shows the table of jobs: with the jobs that run, or with an example.
    OpenJobs,
    /// Opens the script editor on this run, or on a sample scenario if the role has no effect in it.
    OpenScript(Role),
    /// Opens the script editor on the role's sample scenario.
    OpenSampleScript(Role),
    /// Opens the system builder on the template at the given index, or on the current run for `None`.
    OpenBuilder(Option<usize>),
    /// Opens the level of the game at the given index, or else the first unsolved one.
    OpenLevel(Option<usize>),
    /// Shows "Write your own Raft" at this address.
    OwnRaft(RaftAddress),
    /// Shows a Kubernetes cluster.
    Cluster(ClusterDump),
    /// Passes a request of the open mode's view to that mode; see [`Command::to_mode`].
    Mode(ModeRequest),
    /// Closes the open mode, and keeps its run.
    CloseMode,
    /// Changes a draft.
    Draft(DraftId, DraftEdit),
    /// Dismisses the notice that the browser does not save the user's work.
    DismissStorageNotice,
    /// Shows a database of runs and sweeps, or begins one of its runs.
    Database(database::Request),
    /// Saves a run or opens a saved one.
    Saved(SaveCommand),
}

impl Command {
    /// Returns the command that passes `request` to the open mode.
    pub fn to_mode(request: impl Any) -> Self {
        Self::Mode(ModeRequest(Rc::new(request)))
    }

    /// Returns whether the command is about the run, so that a mode which hides the run gives way to
    /// it. A command that opens a file closes such a mode later, on success.
    pub fn concerns_run(&self) -> bool {
        !matches!(
            self,
            Self::CloseDialog
                | Self::ToggleDialog(
                    Dialog::Menu
                        | Dialog::Share
                        | Dialog::Scenarios
                        | Dialog::Help
                        | Dialog::Palette
                        | Dialog::SavedRuns
                )
                | Self::Share
                | Self::SwitchLanguage
                | Self::SetTheme(_)
                | Self::SetLayout(_)
                | Self::BrowseFiles
                | Self::DragFile(_)
                | Self::OpenFiles(_)
                | Self::OpenFile(..)
                | Self::OpenSheet(..)
                | Self::Columns(_)
                | Self::ReadFailed(..)
                | Self::Saved(_)
                | Self::ShowToast(_)
                | Self::DismissBanner
                | Self::DismissStorageNotice
                | Self::CloseTopmost
        )
    }

    /// Returns whether the command would move time outside a turn, or show something that a level has no
    /// room for.
    pub fn is_unavailable_in_level(&self) -> bool {
        matches!(
            self,
            Self::Step
                | Self::StepBack
                | Self::Seek(_)
                | Self::SeekEnd
                | Self::Jump(..)
                | Self::ExplainEvent(_)
                | Self::Redo
                | Self::Fork
                | Self::SwitchBranch(_)
                | Self::Compare(_)
                | Self::AddBreakpoint(_)
                | Self::SetSpeed(_)
                | Self::AutoSpeed
                | Self::ShowDetails(_)
                | Self::ShowPanel(_)
                | Self::FocusFilter
                | Self::Race(_)
                | Self::OpenScript(_)
                | Self::OpenSampleScript(_)
                | Self::Present(_)
                | Self::Record(RecorderRequest::Open)
                | Self::ToggleDialog(Dialog::Branches | Dialog::Breakpoints)
        )
    }
}
