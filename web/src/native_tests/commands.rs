//! Random commands of every kind, whether or not a control offers them at the time.

use super::browser::Browser;
use crate::modes::beat::BeatRequest;
use crate::modes::brief::BriefRequest;
use crate::modes::builder::{BuildRequest, SystemPart};
use crate::modes::game::GameRequest;
use crate::modes::jobs::{JobsRequest, PracticeRequest, SettingField};
use crate::modes::script::ScriptRequest;
use crate::overlays::game_frame::FrameRequest;
use crate::state::cluster::{ClusterDump, DumpSource};
use crate::state::offer::SaveCommand;
use crate::state::picture::PictureRequest;
use crate::state::present::PresentRequest;
use crate::state::race::{LaneRequest, RaceRequest, RaceTab, SweepRequest};
use crate::state::recorder::{RecorderRequest, StoryEdit};
use crate::state::{Command, Dialog, Direction, Layout, Pane, SelectedItem};
use crate::state::{column_mapping, database};
use std::collections::HashSet;
use std::mem::discriminant;
use switchyard_api::clock::Time;
use switchyard_api::ids::{NodeId, ReplicaId, Seq};
use switchyard_api::policy::Policy;
use switchyard_api::predicate::EventCategory;
use switchyard_api::rng::Rng;
use switchyard_api::scenario::Input;
use switchyard_api::script::Role;
use switchyard_api::session::BranchId;
use switchyard_browser::workbook::Sheet;
use switchyard_drafts::draft::{DraftEdit, DraftId};
use switchyard_view::builder::Edit;
use switchyard_view::library;
use switchyard_view::own_raft::RaftAddress;
use switchyard_view::panel::Tab;
use switchyard_view::pictures::ClickAction;
use switchyard_view::speed::Speed;
use switchyard_view::theme::Theme;

/// Short scenarios of each kind of picture.
pub const SCENARIOS: [&str; 7] = [
    "raft-sandbox",
    "scheduling-sandbox",
    "leader-crash",
    "convoy-fcfs",
    "three-nodes-fcfs",
    "metastable",
    "paxos-duel",
];

const TABLE: &str = "arrival,length\n0,3\n1,2\n";
const FILES: [(&str, &str); 6] = [
    ("own.yaml", "version: 1\ntitle: From a file\nuntil: 5s\nnodes: [{count: 3}]\n"),
    ("broken.yaml", "version: 1\nnodes: 3\n"),
    ("tasks.csv", TABLE),
    ("unknown.csv", "a,b\n0,3\n1,2\n"),
    ("policy.rhai", "fn key(task) { task.arrival }"),
    (
        "story.yaml",
        "version: 1\ntitle: T\nscenario: convoy-fcfs\nsteps:\n  - {say: A}\n  - {after: 1s, say: B}\n",
    ),
];

pub fn pick<T: Clone>(rng: &mut Rng, items: &[T]) -> T {
    items[rng.below(items.len() as u64) as usize].clone()
}

/// Returns a command for the page in `browser`. One in three is a request of the open mode.
pub fn random_command(rng: &mut Rng, browser: &Browser) -> Command {
    let requests = mode_requests(rng, browser.ui().mode.key);
    if !requests.is_empty() && rng.below(3) == 0 {
        return pick(rng, &requests);
    }
    let commands = one_of_each_kind(rng, browser);
    pick(rng, &commands)
}

fn one_of_each_kind(rng: &mut Rng, browser: &Browser) -> Vec<Command> {
    let mut commands = playback_commands(rng, browser);
    commands.extend(page_commands(rng));
    commands.extend(opening_commands(rng, browser));
    commands
}

fn playback_commands(rng: &mut Rng, browser: &Browser) -> Vec<Command> {
    let view = &browser.common().frame.view;
    let mut nodes: Vec<_> = view.control.iter().map(|node| node.name.clone()).collect();
    nodes.extend(view.workers.iter().map(|worker| worker.name.clone()));
    nodes.push("nobody".to_owned());
    let fault = pick(rng, &[Input::Crash as fn(_) -> _, Input::Restart, Input::Timeout]);
    let policy = Input::SetQueue(Policy::new(pick(rng, &["sjf", "fcfs"])).unwrap());
    let inputs = [fault(pick(rng, &nodes)), Input::Crash(pick(rng, &nodes)), policy.clone()];
    let branch = BranchId(rng.below(3) as _);
    let event = Seq(rng.below(40));
    let direction = pick(rng, &[Direction::Back, Direction::Forward]);
    let lane_requests =
        [LaneRequest::Add, LaneRequest::Remove(0), LaneRequest::Set(1, Box::new(policy.clone()))];

    vec![
        Command::Play(rng.below(2) == 0),
        Command::Step,
        Command::StepBack,
        Command::Seek(Time(rng.below(3) * 1_500_000)),
        Command::SeekEnd,
        Command::Replay,
        Command::ExplainEvent(event),
        Command::VisitCause(event),
        Command::SetSpeed(Speed::from_index(rng.below(8) as usize)),
        Command::AutoSpeed,
        Command::SwitchBranch(branch),
        Command::ApplyInput(pick(rng, &inputs)),
        Command::ApplyInputs(vec![pick(rng, &inputs), pick(rng, &inputs)]),
        Command::SendTask,
        Command::KeepScript,
        Command::Undo,
        Command::Redo,
        Command::Fork,
        Command::RenameBranch(branch, "Other".to_owned()),
        Command::DeleteBranch(branch),
        Command::Compare(pick(rng, &[None, Some(branch)])),
        Command::Jump(EventCategory::Crash, direction),
        Command::SetJumpTarget(pick(rng, &EventCategory::LANDMARKS)),
        Command::AddBreakpoint(pick(rng, &["workers down >= 1", "nonsense"]).to_owned()),
        Command::RemoveBreakpoint(0),
        Command::TryPolicy(policy),
        Command::SetKnob(rng.below(4) as usize),
        Command::Race(if rng.below(3) > 0 { RaceRequest::Open } else { RaceRequest::Close }),
        Command::Race(RaceRequest::OpenAgainstExactLengths),
        Command::Race(RaceRequest::ShowTab(pick(rng, &RaceTab::ALL))),
        Command::Race(RaceRequest::Lanes(pick(rng, &lane_requests))),
        Command::Race(RaceRequest::Sweep(pick(rng, &[SweepRequest::Start, SweepRequest::Cancel]))),
        Command::Present(pick(
            rng,
            &[PresentRequest::Begin, PresentRequest::End, PresentRequest::Cue(direction)],
        )),
    ]
}

fn page_commands(rng: &mut Rng) -> Vec<Command> {
    let items = [
        SelectedItem::System,
        SelectedItem::Worker(NodeId(0)),
        SelectedItem::Replica(ReplicaId(1)),
    ];
    let card = PictureRequest::Open(ClickAction::Replica(ReplicaId(0)));
    let tab = pick(rng, &[Tab::Events, Tab::Gantt]);
    let recorder_requests = [
        RecorderRequest::Open,
        RecorderRequest::Close,
        RecorderRequest::StartOver,
        RecorderRequest::RestoreEarlier,
        RecorderRequest::ReturnToRun,
        RecorderRequest::Edit(StoryEdit::Add),
        RecorderRequest::Edit(StoryEdit::Save),
    ];
    let columns = [column_mapping::Request::Show, column_mapping::Request::Apply];

    vec![
        Command::Select(pick(rng, &items)),
        Command::Picture(pick(rng, &[card, PictureRequest::Dismiss])),
        Command::ShowPicture(rng.below(2) == 0),
        Command::ShowPanel(tab),
        Command::PinPanel(pick(rng, &[None, Some(tab)])),
        Command::WidenPanel(rng.below(2) == 0),
        Command::SetLayout(Layout { auto_slowdown: rng.below(2) == 0, ..Layout::default() }),
        Command::ShowDetails(rng.below(2) == 0),
        Command::ShowPane(pick(rng, &[Pane::Stage, Pane::Details, Pane::Panel])),
        Command::ToggleDialog(pick(rng, &[Dialog::Menu, Dialog::Editor, Dialog::SavedRuns])),
        Command::CloseDialog,
        Command::Columns(pick(rng, &columns)),
        Command::ReadFailed("file".to_owned(), "reason".to_owned()),
        Command::Share,
        Command::SwitchLanguage,
        Command::SetTheme(Theme::Dark),
        Command::BrowseFiles,
        Command::DismissBanner,
        Command::DismissStorageNotice,
        Command::ShowToast("toast"),
        Command::DragFile(rng.below(2) == 0),
        Command::FocusFilter,
        Command::CloseTopmost,
        Command::CloseMode,
        Command::Record(pick(rng, &recorder_requests)),
        Command::Draft(DraftId::new("other", ""), DraftEdit::Type("text".into())),
        // The request of a mode that has closed.
        Command::to_mode(FrameRequest::Hint),
    ]
}

fn opening_commands(rng: &mut Rng, browser: &Browser) -> Vec<Command> {
    let builtin = library::builtin_index(pick(rng, &SCENARIOS)).unwrap();
    let (file_name, file_text) = pick(rng, &FILES);
    let role = pick(rng, &[Role::Queue, Role::Balance]);
    let sheet = Sheet { text: TABLE.to_owned(), note: None, is_history: false };
    let mut saves = vec![SaveCommand::Save, SaveCommand::SaveAsFile, SaveCommand::Decline];
    for (entry, _) in browser.unsaved_runs() {
        saves.push(SaveCommand::Fetch(Box::new(entry.clone())));
    }

    vec![
        Command::OpenBuiltin(builtin),
        Command::StartScenario(
            Box::new(library::builtin_scenario(builtin).unwrap()),
            Some(Time(1_000)),
        ),
        Command::OpenDefaultWithWorkers(3),
        Command::OpenText(pick(rng, &FILES[..2]).1.to_owned()),
        Command::OpenFiles(Vec::new()),
        Command::OpenFile(file_name.to_owned(), file_text.into()),
        Command::OpenSheet("book.xlsx".to_owned(), sheet),
        Command::Reset,
        Command::Guess(0),
        Command::OtherWork(true),
        Command::SetStudent(browser.ui().student.clone()),
        Command::OpenStory(pick(rng, &["raft", "convoy-fcfs"])),
        Command::OpenJobs,
        Command::OpenScript(role),
        Command::OpenSampleScript(role),
        Command::OpenBuilder(pick(rng, &[None, Some(0), Some(1)])),
        Command::OpenLevel(pick(rng, &[None, Some(1)])),
        Command::OwnRaft(pick(rng, &[RaftAddress::Draft(None), RaftAddress::Exercise(1)])),
        Command::Cluster(ClusterDump::new(DumpSource::Example)),
        Command::Database(database::Request::Run(1)),
        Command::Saved(pick(rng, &saves)),
    ]
}

fn mode_requests(rng: &mut Rng, mode: &str) -> Vec<Command> {
    fn all<T: 'static, const N: usize>(requests: [T; N]) -> Vec<Command> {
        requests.into_iter().map(Command::to_mode).collect()
    }
    let edit = Box::new(Edit::set_from_text("until", &format!("{}s", 20 + rng.below(9))));
    let frame_requests = [
        FrameRequest::Hint,
        FrameRequest::ShowList(rng.below(2) == 0),
        FrameRequest::CopyScores(String::new()),
        FrameRequest::Challenge,
    ];
    match mode {
        "game" => [all([GameRequest::GoOn, GameRequest::ToggleRule]), all(frame_requests)].concat(),
        "beat" => {
            let option = BeatRequest::Move(rng.below(6) as usize);
            let others = all([BeatRequest::Open(rng.below(11) as usize), BeatRequest::Reveal]);
            [all([option; 8]), others, all(frame_requests)].concat()
        }
        "builder" => all([
            BuildRequest::Select(SystemPart::Clients),
            BuildRequest::CloseSheet,
            BuildRequest::ShowYaml(true),
            BuildRequest::Edit(edit.clone()),
            BuildRequest::Edit(Box::new(Edit::set_from_text("seed", "invalid"))),
            BuildRequest::Prepare(edit),
            BuildRequest::StartSearch,
            BuildRequest::Cancel,
            BuildRequest::ApplySearchResult,
        ]),
        "brief" => all([
            BriefRequest::ShowSeed(2),
            BriefRequest::ShowFailure { goal: 0, seed: 1 },
            BriefRequest::ShowHint(Some(0)),
        ]),
        "jobs" => all([
            JobsRequest::Close,
            JobsRequest::Set(SettingField::Quantum, "4".to_owned()),
            JobsRequest::Practice(PracticeRequest::Begin(3, false)),
            JobsRequest::Practice(PracticeRequest::Fill(Some(0))),
            JobsRequest::Practice(PracticeRequest::End),
            JobsRequest::Restore,
            JobsRequest::RestoreEarlier,
            JobsRequest::Copy,
            JobsRequest::SetPeriodic(Some("periodic".to_owned())),
            JobsRequest::SetPeriodic(None),
        ]),
        "script" => all([
            ScriptRequest::Close,
            ScriptRequest::Replace(Role::Queue.examples().next().unwrap().source.into()),
            ScriptRequest::RestoreEarlier,
            ScriptRequest::SetParam("weight".to_owned(), 2.0),
            ScriptRequest::ShowSeed(1),
            ScriptRequest::Solved,
        ]),
        _ => Vec::new(),
    }
}

#[test]
fn every_kind_of_command_is_generated() {
    let (_, source) = include_str!("../state/command.rs").split_once("pub enum Command {").unwrap();
    let lines = source.lines().take_while(|line| *line != "}").map(str::trim);
    let variant_count = lines.filter(|line| line.starts_with(char::is_uppercase)).count();

    let commands = one_of_each_kind(&mut Rng::stream(1, "commands"), &Browser::open("play/"));
    assert_eq!(commands.iter().map(discriminant).collect::<HashSet<_>>().len(), variant_count);
}
