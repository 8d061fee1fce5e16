//! The web page's UI commands as the breadcrumbs of a crash report.

use crate::state::race::RaceRequest;
use crate::state::{Command, SelectedItem};
use switchyard_api::scenario::Input;

/// Returns a short description of `command` for the crash report. The contents of texts and files
/// are left out.
pub fn describe_command(command: &Command) -> String {
    let description = match command {
        Command::Play(true) => "play",
        Command::Play(false) => "pause",
        Command::Step => "step",
        Command::StepBack => "step back",
        Command::Seek(to) => return format!("seek {to}"),
        Command::SeekEnd => "seek the end",
        Command::Replay => "replay",
        // Both seek to the event with this sequence number.
        Command::ExplainEvent(seq) | Command::VisitCause(seq) => return format!("visit {seq}"),
        Command::SetSpeed(speed) => return format!("speed {}", speed.label()),
        Command::AutoSpeed => "speed auto",
        Command::SwitchBranch(branch) => return format!("branch {}", branch.0),
        Command::ApplyInput(input) | Command::TryPolicy(input) => return describe_input(input),
        Command::ApplyInputs(inputs) => {
            return inputs.iter().map(describe_input).collect::<Vec<_>>().join(", ");
        }
        Command::SendTask => "send a task",
        Command::KeepScript => "keep the script",
        Command::Undo => "undo",
        Command::Redo => "redo",
        Command::Fork
        | Command::RenameBranch(..)
        | Command::DeleteBranch(_)
        | Command::Compare(_) => "change the branches",
        Command::Jump(kind, direction) => return format!("jump {direction:?} to {}", kind.name()),
        Command::AddBreakpoint(_) | Command::RemoveBreakpoint(_) => "change the stops",
        Command::Select(SelectedItem::Replica(node)) => return format!("look at {node}"),
        Command::Select(SelectedItem::Worker(node)) => return format!("look at {node}"),
        Command::Select(SelectedItem::Task(task)) => return format!("look at {task}"),
        Command::Select(SelectedItem::Service(service)) => return format!("look at {service}"),
        Command::Select(SelectedItem::Container(container)) => {
            return format!("look at {container}");
        }
        Command::Select(_) => "look",
        Command::ShowPanel(tab) => tab.key(),
        Command::OpenBuiltin(index) => return format!("built-in scenario {index}"),
        Command::OpenDefaultWithWorkers(workers) => return format!("{workers} workers"),
        Command::OpenText(text) => return format!("apply {} bytes", text.len()),
        Command::OpenSheet(name, sheet) => {
            return format!("open {name}, {} bytes of cells", sheet.text.len());
        }
        Command::OpenFiles(files) => return format!("read {} files", files.len()),
        Command::OpenFile(name, bytes) => return format!("open {name}, {} bytes", bytes.len()),
        // The knob is the adjustable parameter of the scenario's picture.
        Command::SetKnob(index) => return format!("knob {index}"),
        Command::ShowPicture(_) | Command::Picture(_) => "picture",
        Command::Share => "share",
        Command::ToggleDialog(_) | Command::CloseDialog => "dialog",
        Command::Race(RaceRequest::Sweep(_)) => "sweep",
        Command::Race(_) => "race",
        Command::OpenBuilder(_) => "builder",
        Command::Mode(_) => "use the mode",
        Command::CloseMode => "close the mode",
        Command::Draft(..) => "type",
        Command::OpenLevel(_) => "game",
        Command::OwnRaft(_) => "own raft",
        Command::OpenJobs => "jobs",
        Command::Columns(_) => "columns",
        Command::OpenScript(_) | Command::OpenSampleScript(_) => "script",
        Command::Cluster(_) => "cluster",
        // The presentation mode, for teaching.
        Command::Present(_) => "present",
        Command::OpenStory(_) => "story",
        Command::Record(_) => "record",
        Command::Saved(_) => "keep",
        Command::StartScenario(..)
        | Command::SetJumpTarget(_)
        | Command::PinPanel(_)
        | Command::WidenPanel(_)
        | Command::SetLayout(_)
        | Command::ShowDetails(_)
        | Command::ShowPane(_)
        | Command::ReadFailed(..)
        | Command::Reset
        | Command::SetStudent(_)
        | Command::Guess(_)
        | Command::OtherWork(_)
        | Command::SwitchLanguage
        | Command::SetTheme(_)
        | Command::BrowseFiles
        | Command::DismissBanner
        | Command::ShowToast(_)
        | Command::DismissStorageNotice
        | Command::DragFile(_)
        | Command::FocusFilter
        | Command::CloseTopmost
        | Command::Database(_) => "page",
    };
    description.to_owned()
}

fn describe_input(input: &Input) -> String {
    let (verb, target) = match input {
        Input::Crash(node) => ("crash", node.as_str()),
        Input::Restart(node) => ("restart", node.as_str()),
        Input::Pause(node) => ("pause", node.as_str()),
        Input::Resume(node) => ("resume", node.as_str()),
        Input::Slow(slow) => ("slow", slow.node.as_str()),
        Input::Impair(impair) => ("impair", impair.from.as_str()),
        Input::AddNode(_) => ("add a node", ""),
        Input::RemoveNode(node) => ("remove", node.as_str()),
        Input::Submit(submit) => ("submit", submit.class.as_str()),
        Input::SetQueue(policy) => ("queue", policy.key()),
        Input::SetBalance(policy) => ("balance", policy.key()),
        Input::SetPlace(policy) => ("place", policy.key()),
        Input::SetPredict(policy) => ("predict", policy.key()),
        Input::Partition(_) => ("partition", ""),
        Input::Cut(link) => ("cut", link.to.as_str()),
        Input::Heal(_) => ("heal", ""),
        // These two force an election timeout and a leadership transfer.
        Input::Timeout(node) => ("timeout", node.as_str()),
        Input::Transfer(node) => ("transfer", node.as_str()),
        Input::LyingDisk { node, .. } => ("let the disk lie", node.as_str()),
        Input::CorruptDisk { node, .. } | Input::CorruptResults(node) => ("corrupt", node.as_str()),
        Input::AddLearner(node) => ("let learn", node.as_str()),
        Input::Promote(node) => ("promote", node.as_str()),
        Input::RemoveMember(node) => ("leave out", node.as_str()),
        // A client's read in a given read mode.
        Input::ReadAs { node, .. } => ("read", node.as_str()),
        Input::Isolate(node) => ("isolate", node.as_str()),
        Input::Update(rollout) => ("update", rollout.service.as_str()),
        Input::Scale { service, .. } => ("scale", service.as_str()),
        Input::Drain(node) => ("drain", node.as_str()),
        Input::Uncordon(node) => ("uncordon", node.as_str()),
        Input::Down(_) => ("stop services", ""),
        Input::Up(_) => ("start services", ""),
        // Inputs about clients, failure detectors, healing or spares go by their key in a scenario
        // file.
        other => (other.resilience_key().unwrap_or("nudge the control plane"), ""),
    };
    format!("{verb} {target}")
}
