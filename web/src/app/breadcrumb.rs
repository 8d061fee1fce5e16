//! Commands as the breadcrumbs of a crash report.

use crate::state::{Command, Subject};
use switchyard::scenario::Input;

/// What the crash box says was done, in a few words: no texts, no files.
pub fn describe(command: &Command) -> String {
    let word = match command {
        Command::Play(true) => "play",
        Command::Play(false) => "pause",
        Command::Step => "step",
        Command::StepBack => "step back",
        Command::Seek(to) => return format!("seek {to}"),
        Command::Visit(seq) | Command::Walk(seq) => return format!("visit {seq}"),
        Command::Pace(speed) => return format!("speed {}", speed.label()),
        Command::Switch(branch) => return format!("branch {}", branch.0),
        Command::Act(input) => return describe_input(input),
        Command::Undo => "undo",
        Command::Redo => "redo",
        Command::Fork | Command::Rename(..) | Command::Delete(_) | Command::Compare(_) => "change the branches",
        Command::Jump(kind, way) => return format!("jump {way:?} to {}", kind.name()),
        Command::StopWhen(_) | Command::Unstop(_) => "change the stops",
        Command::Look(Subject::Replica(node)) => return format!("look at {node}"),
        Command::Look(Subject::Worker(node)) => return format!("look at {node}"),
        Command::Look(Subject::Task(task)) => return format!("look at {task}"),
        Command::Look(Subject::Service(service)) => return format!("look at {service}"),
        Command::Look(Subject::Container(container)) => return format!("look at {container}"),
        Command::Look(_) => "look",
        Command::Show(tab) => tab.key(),
        Command::Builtin(place) => return format!("built-in scenario {place}"),
        Command::Scale(workers) => return format!("{workers} workers"),
        Command::Apply(text) => return format!("apply {} bytes", text.len()),
        Command::Open(name, bytes) => return format!("open {name}, {} bytes", bytes.len()),
        Command::Knob(place) => return format!("knob {place}"),
        Command::Picture(_) => "picture",
        Command::Share => "share",
        Command::Lay(_) => "sheet",
        Command::Race(_) | Command::RaceTruth | Command::Watch(_) | Command::Lanes(_) => "race",
        Command::Sweep(_) => "sweep",
        Command::Jobs(_) => "jobs",
        Command::Columns(_) => "columns",
        Command::Script(_) => "script",
        Command::Cluster(_) => "cluster",
        Command::Present(_) => "present",
        Command::Keep(_) => "keep",
        Command::Begin(..)
        | Command::Aim(_)
        | Command::Hold(_)
        | Command::Pin(_)
        | Command::Divide(_)
        | Command::Turn(_)
        | Command::Unread(..)
        | Command::Reset
        | Command::Outside(_)
        | Command::Shared(_)
        | Command::Translate
        | Command::Dress(_)
        | Command::Browse
        | Command::Dismiss
        | Command::Tell(_)
        | Command::Forget
        | Command::Hover(_)
        | Command::Find
        | Command::Back
        | Command::Database(_) => "page",
    };
    word.to_owned()
}

fn describe_input(input: &Input) -> String {
    let (verb, what) = match input {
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
        Input::Cut(way) => ("cut", way.to.as_str()),
        Input::Heal(_) => ("heal", ""),
        Input::Timeout(node) => ("timeout", node.as_str()),
        Input::Transfer(node) => ("transfer", node.as_str()),
        Input::LyingDisk { node, .. } => ("let the disk lie", node.as_str()),
        Input::CorruptDisk { node, .. } | Input::CorruptResults(node) => ("corrupt", node.as_str()),
        Input::AddLearner(node) => ("let learn", node.as_str()),
        Input::Promote(node) => ("promote", node.as_str()),
        Input::RemoveMember(node) => ("leave out", node.as_str()),
        Input::ReadAs { node, .. } => ("read", node.as_str()),
        Input::Isolate(node) => ("isolate", node.as_str()),
        Input::Update(rollout) => ("update", rollout.service.as_str()),
        Input::Scale { service, .. } => ("scale", service.as_str()),
        Input::Drain(node) => ("drain", node.as_str()),
        Input::Uncordon(node) => ("uncordon", node.as_str()),
        Input::Down(_) => ("stop services", ""),
        Input::Up(_) => ("start services", ""),
        other => (other.resilience_key().unwrap_or("nudge the control plane"), ""),
    };
    format!("{verb} {what}")
}
