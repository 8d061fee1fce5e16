//! The rules of the verbs in [`switchyard_picture::actions`]: when each is allowed, and which command it gives.
//!
//! An action that would change nothing is not offered: its rule gives the reason in words instead of a command.

mod node;
mod past;
mod service;

pub use node::input_command;

use super::builder::BuildRequest;
use super::cluster::{ClusterDump, Source};
use super::command::Command;
use super::direction::Direction;
use super::jobs::JobsRequest;
use super::offer::SaveCommand;
use super::present::PresentRequest;
use super::script::ScriptRequest;
use super::selection::Selected;
use super::ui::{Dialog, Ui};
use node::{
    UNSYNCED_WRITES, add_control, add_worker, allowed_command, crash_leader, full_speed, impair, isolate, joint_change,
    lying_disk, on_node, on_replica, on_worker, partition_halves, slow,
};
use past::{compare, jump, redo, undo};
use service::{roll_out, scale};
use switchyard::clock::Time;
use switchyard::ids::Seq;
use switchyard::predicate::EventCategory;
use switchyard::scenario::{All, Input, ReadWay};
use switchyard::script::Role;
use switchyard_picture::actions::Action;
use switchyard_picture::actions::Verb;
use switchyard_picture::frame::Frame;
use switchyard_picture::script::{role_of, scripted_role};
use switchyard_picture::text::{Lang, Text};

/// What an action's rule sees.
pub struct ActionContext<'a> {
    /// The moment.
    pub frame: &'a Frame,
    /// What the inspector looks at.
    pub selected: Selected,
    /// The language of reasons.
    pub lang: Lang,
    /// What jumps lead to.
    pub jump_target: EventCategory,
    /// Whether this is a figure in another page.
    pub embedded: bool,
    /// Whether an exercise or a prediction is set.
    pub has_exercise: bool,
    /// Whether the run is presented.
    pub is_presenting: bool,
    /// Whether the stage shows a picture, where it can.
    pub picture: Option<bool>,
}

impl<'a> ActionContext<'a> {
    /// What the page shows.
    pub fn of(frame: &'a Frame, ui: &Ui) -> Self {
        Self {
            frame,
            selected: ui.selected,
            picture: ui.has_picture(frame).then(|| ui.shows_picture(frame)),
            lang: ui.lang,
            jump_target: ui.jump_target,
            embedded: ui.embed.is_some(),
            has_exercise: ui.exercise.is_some(),
            is_presenting: ui.presentation.is_some(),
        }
    }

    /// The command that an action gives now.
    ///
    /// # Errors
    /// Why it would change nothing, in words.
    pub fn command(&self, action: &Action) -> Result<Command, String> {
        rule(self, action.verb)
    }
}

/// What a verb does now, or why it cannot.
fn rule(s: &ActionContext, verb: Verb) -> Result<Command, String> {
    match verb {
        Verb::Start => to_start(s),
        Verb::StepBack => step_back(s),
        Verb::Play => Ok(play(s)),
        Verb::Step => step(s),
        Verb::End => to_end(s),
        Verb::JumpBack => jump_back(s),
        Verb::JumpForward => jump_forward(s),
        Verb::JumpBefore => jump(s, Direction::Back),
        Verb::JumpAfter => jump(s, Direction::Forward),
        Verb::Stops => Ok(Command::ToggleDialog(Dialog::Breakpoints)),
        Verb::CueOn => when_presenting(s, PresentRequest::Cue(Direction::Forward)),
        Verb::CueBack => when_presenting(s, PresentRequest::Cue(Direction::Back)),
        Verb::Undo => undo(s),
        Verb::Redo => redo(s),
        Verb::Fork => Ok(Command::Fork),
        Verb::BranchList => Ok(Command::ToggleDialog(Dialog::Branches)),
        Verb::Compare => compare(s),
        Verb::Slower => slower(s),
        Verb::Faster => faster(s),
        Verb::Crash => on_node(s, Input::Crash),
        Verb::Restart => on_node(s, Input::Restart),
        Verb::Freeze => on_node(s, Input::Pause),
        Verb::Resume => on_node(s, Input::Resume),
        Verb::Slow => slow(s),
        Verb::FullSpeed => full_speed(s),
        Verb::Remove => on_worker(s, Input::RemoveNode),
        Verb::Drain => on_worker(s, Input::Drain),
        Verb::Uncordon => on_worker(s, Input::Uncordon),
        Verb::ScaleUp => scale(s, 1),
        Verb::ScaleDown => scale(s, -1),
        Verb::Rollout => roll_out(s),
        Verb::ServicesDown => allowed_command(s, Input::Down(All::All)),
        Verb::ServicesUp => allowed_command(s, Input::Up(All::All)),
        Verb::Isolate => isolate(s),
        Verb::Impair => impair(s),
        Verb::TimeOut => on_replica(s, Input::Timeout),
        Verb::Transfer => on_replica(s, Input::Transfer),
        Verb::Snapshot => on_replica(s, Input::Snapshot),
        Verb::FastClock => on_replica(s, |node| Input::Drift { node, rate: 1.25 }),
        Verb::RightClock => on_replica(s, |node| Input::Drift { node, rate: 1.0 }),
        Verb::FillDisk => on_replica(s, Input::FillDisk),
        Verb::FreeDisk => on_replica(s, Input::FreeDisk),
        Verb::LieDisk => lying_disk(s, UNSYNCED_WRITES),
        Verb::HonestDisk => lying_disk(s, 0),
        Verb::CorruptDisk => on_replica(s, |node| Input::CorruptDisk { node, back: 0 }),
        Verb::CorruptResults => on_worker(s, Input::CorruptResults),
        Verb::AddLearner => on_replica(s, Input::AddLearner),
        Verb::Promote => on_replica(s, Input::Promote),
        Verb::RemoveMember => on_replica(s, Input::RemoveMember),
        Verb::PromoteJointly => joint_change(s, |voters, node| voters.with(node.id)),
        Verb::RemoveJointly => joint_change(s, |voters, node| voters.without(node.id)),
        Verb::ReadStale => on_replica(s, |node| Input::ReadAs { node, way: ReadWay::Stale }),
        Verb::ReadIndex => on_replica(s, |node| Input::ReadAs { node, way: ReadWay::ReadIndex }),
        Verb::ReadLease => on_replica(s, |node| Input::ReadAs { node, way: ReadWay::Lease }),
        Verb::AddControl => add_control(s),
        Verb::Halves => partition_halves(s),
        Verb::SplitVote => allowed_command(s, Input::SplitVote(All::All)),
        Verb::AlignTimers => allowed_command(s, Input::AlignTimers(All::All)),
        Verb::SpreadTimers => allowed_command(s, Input::SpreadTimers(All::All)),
        Verb::CrashLeader => crash_leader(s),
        Verb::Heal => allowed_command(s, Input::Heal(All::All)),
        Verb::AddWorker => add_worker(s),
        Verb::Race => race(s),
        Verb::Protocols => Ok(Command::ToggleDialog(Dialog::Protocols)),
        Verb::RaceTruth => race_exact_predictor(s),
        Verb::New | Verb::Build if s.embedded || s.is_presenting => refuse(s, Text::BuildNotHere),
        Verb::Build if s.has_exercise => refuse(s, Text::BuildNotHere),
        Verb::New => Ok(Command::ToggleDialog(Dialog::Templates)),
        Verb::Build => Ok(Command::Build(BuildRequest::Open(None))),
        Verb::Jobs => jobs(s),
        Verb::Write => write_script(s),
        Verb::Cluster => cluster(s),
        Verb::SwitchStage => {
            s.picture.map_or_else(|| refuse(s, Text::NoPicture), |shown| Ok(Command::ShowPicture(!shown)))
        }
        Verb::Present => present(s),
        Verb::Room => when_presenting(s, PresentRequest::ToggleDark),
        Verb::Blank => when_presenting(s, PresentRequest::Blank),
        Verb::Edit => Ok(Command::ToggleDialog(Dialog::Editor)),
        Verb::Open => Ok(Command::BrowseFiles),
        Verb::Save => Ok(Command::Saved(SaveCommand::Save)),
        Verb::Saved => Ok(Command::ToggleDialog(Dialog::SavedRuns)),
        Verb::Share => Ok(Command::Share),
        Verb::Export => Ok(Command::ToggleDialog(Dialog::Export)),
        Verb::Embed => embed(s),
        Verb::Make => make_exercise(s),
        Verb::Find => Ok(Command::FocusFilter),
        Verb::Language => Ok(Command::SwitchLanguage),
        Verb::Palette => Ok(Command::ToggleDialog(Dialog::Palette)),
        Verb::Help => Ok(Command::ToggleDialog(Dialog::Help)),
        Verb::Back => Ok(Command::CloseTopmost),
    }
}

/// The editor for the run's script, else for what its picture is about, else for a queue.
fn write_script(s: &ActionContext) -> Result<Command, String> {
    if s.embedded || s.is_presenting {
        return refuse(s, Text::ScriptNotHere);
    }
    let role = scripted_role(s.frame.session().scenario()).or(role_of(s.frame.picture_kind));
    Ok(Command::Script(role.map_or(ScriptRequest::Sample(Role::Queue), ScriptRequest::Open)))
}

fn refuse(s: &ActionContext, text: Text) -> Result<Command, String> {
    Err(s.lang.translate(text).to_owned())
}

fn play(s: &ActionContext) -> Command {
    if s.frame.at_end() && !s.frame.playing { Command::Replay } else { Command::Play(!s.frame.playing) }
}

fn to_start(s: &ActionContext) -> Result<Command, String> {
    if s.frame.view.next == Seq(0) { refuse(s, Text::AtStart) } else { Ok(Command::Seek(Time::ZERO)) }
}

/// After a rewind, back to where the run had come. From there to its result, which a figure or an exercise may be asking for.
fn to_end(s: &ActionContext) -> Result<Command, String> {
    let may_skip = !s.embedded && !s.has_exercise;
    match s.frame.known_until {
        end if s.frame.view.now < end => Ok(Command::Seek(end)),
        _ if may_skip && !s.frame.at_end() => Ok(Command::SeekEnd),
        _ => refuse(s, Text::AtEnd),
    }
}

fn step(s: &ActionContext) -> Result<Command, String> {
    if s.frame.at_end() { refuse(s, Text::NothingLeft) } else { Ok(Command::Step) }
}

fn step_back(s: &ActionContext) -> Result<Command, String> {
    if s.frame.view.next == Seq(0) { refuse(s, Text::AtStart) } else { Ok(Command::StepBack) }
}

/// A twentieth of the timeline: far enough to see, near enough to find back.
fn jump_distance(frame: &Frame) -> u64 {
    (frame.timeline_end.0 / 20).max(1)
}

fn jump_back(s: &ActionContext) -> Result<Command, String> {
    let now = s.frame.view.now.0;
    if now == 0 {
        refuse(s, Text::AtStart)
    } else {
        Ok(Command::Seek(Time(now.saturating_sub(jump_distance(s.frame)))))
    }
}

fn jump_forward(s: &ActionContext) -> Result<Command, String> {
    if s.frame.at_end() {
        return refuse(s, Text::NothingLeft);
    }
    Ok(Command::Seek(Time(s.frame.view.now.0 + jump_distance(s.frame)).min(s.frame.view.until)))
}

fn slower(s: &ActionContext) -> Result<Command, String> {
    s.frame.chosen_speed.slower().map(Command::SetSpeed).map_or_else(|| refuse(s, Text::SlowestAlready), Ok)
}

fn faster(s: &ActionContext) -> Result<Command, String> {
    s.frame.chosen_speed.faster().map(Command::SetSpeed).map_or_else(|| refuse(s, Text::FastestAlready), Ok)
}

/// Shows the table in which jobs are typed, where the page is not a figure.
fn jobs(s: &ActionContext) -> Result<Command, String> {
    if s.embedded { refuse(s, Text::QuotedAlready) } else { Ok(Command::Jobs(JobsRequest::Open)) }
}

/// Shows the example, which says how to open a cluster of one's own.
fn cluster(s: &ActionContext) -> Result<Command, String> {
    if s.embedded {
        refuse(s, Text::QuotedAlready)
    } else {
        Ok(Command::Cluster(Some(ClusterDump::new(Source::Example))))
    }
}

/// Makes an exercise of the run, where it is not in another page.
fn make_exercise(s: &ActionContext) -> Result<Command, String> {
    if s.embedded { refuse(s, Text::QuotedAlready) } else { Ok(Command::ToggleDialog(Dialog::ExerciseMaker)) }
}

/// Writes what puts the run into another page, where it is not in one.
fn embed(s: &ActionContext) -> Result<Command, String> {
    if s.embedded { refuse(s, Text::QuotedAlready) } else { Ok(Command::ToggleDialog(Dialog::Embed)) }
}

fn present(s: &ActionContext) -> Result<Command, String> {
    if s.embedded {
        refuse(s, Text::QuotedAlready)
    } else {
        Ok(Command::Present(if s.is_presenting { PresentRequest::End } else { PresentRequest::Begin }))
    }
}

fn when_presenting(s: &ActionContext, request: PresentRequest) -> Result<Command, String> {
    if s.is_presenting { Ok(Command::Present(request)) } else { refuse(s, Text::PresentFirst) }
}

/// Opens the race where there is something to race with, and closes it.
fn race(s: &ActionContext) -> Result<Command, String> {
    if s.frame.race_lanes.is_some() {
        Ok(Command::Race(false))
    } else if s.frame.view.metrics.resilience.is_some() {
        Ok(Command::Race(true))
    } else if s.frame.view.classes.is_empty() || s.frame.view.workers.is_empty() {
        refuse(s, Text::RaceNothing)
    } else {
        Ok(Command::Race(true))
    }
}

/// Opens the race against the truth, where work is predicted at all.
fn race_exact_predictor(s: &ActionContext) -> Result<Command, String> {
    match race(s)? {
        Command::Race(true) if s.frame.view.predict_policy.key == "exact" => refuse(s, Text::NothingPredicted),
        Command::Race(true) => Ok(Command::RaceExactPredictor),
        other => Ok(other),
    }
}
