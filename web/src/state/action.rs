//! Maps each action in [`switchyard_view::actions`] to a command, and decides when the action is
//! available.
//!
//! An action that would have no effect is disabled: it yields a localised reason instead of a
//! command.

mod node;
mod history;
mod picture;
mod service;

pub use node::{input_command, needs_optional_part};
pub use picture::{part_command, partition_input, picture_offers};

use super::cluster::{ClusterDump, DumpSource};
use super::command::Command;
use super::direction::Direction;
use super::offer::SaveCommand;
use super::present::PresentRequest;
use super::race::RaceRequest;
use super::recorder::RecorderRequest;
use super::selection::SelectedItem;
use super::ui::{Dialog, Ui};
use history::{compare, jump, redo, undo};
use node::{
    UNSYNCED_WRITES, add_control_node, add_worker, apply_to_selected_node,
    apply_to_selected_replica, apply_to_selected_worker, command_if_allowed, crash_leader, impair,
    isolate, joint_change, lying_disk, partition_halves, restore_full_speed, slow_down_selected,
};
use service::{roll_out, scale};
use switchyard_api::clock::Time;
use switchyard_api::ids::Seq;
use switchyard_api::predicate::EventCategory;
use switchyard_api::scenario::{All, ControlReadMode, Input};
use switchyard_api::script::Role;
use switchyard_view::actions::Action;
use switchyard_view::actions::Verb;
use switchyard_view::frame::Frame;
use switchyard_view::own_raft::RaftAddress;
use switchyard_view::script::{role_for_picture, scripted_role};
use switchyard_view::speed::Speed;
use switchyard_view::text::{Lang, Text};

/// The page state that determines an action's availability and effect.
pub struct ActionContext<'a> {
    /// The simulation state being displayed.
    pub frame: &'a Frame,
    /// The item selected in the inspector or on the picture.
    pub selected: SelectedItem,
    /// The language in which to explain why an action is unavailable.
    pub lang: Lang,
    /// The category of events that the jump actions seek to.
    pub jump_target: EventCategory,
    /// Whether the page is embedded as a figure in another page.
    pub embedded: bool,
    /// Whether the user is working on an exercise or a prediction question.
    pub has_exercise: bool,
    /// Whether the open level has a turn to undo, or `None` outside a level.
    pub has_level_begun: Option<bool>,
    /// Whether presentation mode is on.
    pub is_presenting: bool,
    /// The key of the built-in story about the run.
    pub story_key: Option<&'static str>,
    /// The speed that "Slower" and "Faster" change. In a story it is the tempo.
    pub speed: Speed,
    /// Whether the stage (the page's animated area) shows the scenario's own picture, or `None` if
    /// no picture is available.
    pub shows_picture: Option<bool>,
}

impl<'a> ActionContext<'a> {
    /// Creates the context from the displayed frame and the UI state.
    pub fn new(frame: &'a Frame, ui: &Ui) -> Self {
        Self {
            frame,
            selected: ui.action_subject(),
            shows_picture: ui.has_picture(frame).then(|| ui.shows_picture(frame)),
            lang: ui.lang,
            jump_target: ui.jump_target,
            embedded: ui.embed.is_some(),
            has_exercise: ui.exercise.is_some(),
            has_level_begun: ui.mode.has_level_begun,
            is_presenting: ui.presentation.is_some(),
            story_key: ui.story_key(frame),
            speed: ui.mode.story.as_ref().map_or(frame.chosen_speed, |facts| facts.tempo),
        }
    }

    /// Returns the command that `action` triggers in this context.
    ///
    /// # Errors
    /// Returns an error with a localised reason if the action is unavailable or would have no
    /// effect.
    pub fn command(&self, action: &Action) -> Result<Command, String> {
        let command = command_for(self, action.verb)?;
        if self.has_level_begun.is_some() && command.is_unavailable_in_level() {
            return unavailable(self, Text::GameUnavailable);
        }
        Ok(command)
    }
}

/// Returns the command for `verb`, which identifies an action, or the reason why it is unavailable.
fn command_for(context: &ActionContext, verb: Verb) -> Result<Command, String> {
    match verb {
        Verb::Start => to_start(context),
        Verb::StepBack => step_back(context),
        Verb::Play => Ok(play(context)),
        Verb::Step => step(context),
        Verb::End => to_end(context),
        Verb::JumpBack => jump_back(context),
        Verb::JumpForward => jump_forward(context),
        // These two seek to the previous or next event of the category `jump_target`.
        Verb::JumpBefore => jump(context, Direction::Back),
        Verb::JumpAfter => jump(context, Direction::Forward),
        Verb::Breakpoints => Ok(Command::ToggleDialog(Dialog::Breakpoints)),
        // A cue is a point at which a presentation pauses.
        Verb::NextCue => when_presenting(context, PresentRequest::Cue(Direction::Forward)),
        Verb::PreviousCue => when_presenting(context, PresentRequest::Cue(Direction::Back)),
        Verb::Undo => undo(context),
        Verb::Redo => redo(context),
        // Forking starts a branch: an alternative timeline of the run.
        Verb::Fork => Ok(Command::Fork),
        Verb::BranchList => Ok(Command::ToggleDialog(Dialog::Branches)),
        Verb::Compare => compare(context),
        Verb::Slower => slower(context),
        Verb::Faster => faster(context),
        Verb::Crash => apply_to_selected_node(context, Input::Crash),
        Verb::Restart => apply_to_selected_node(context, Input::Restart),
        Verb::Freeze => apply_to_selected_node(context, Input::Pause),
        Verb::Resume => apply_to_selected_node(context, Input::Resume),
        Verb::Slow => slow_down_selected(context),
        Verb::FullSpeed => restore_full_speed(context),
        Verb::Remove => apply_to_selected_worker(context, Input::RemoveNode),
        Verb::Drain => apply_to_selected_worker(context, Input::Drain),
        Verb::Uncordon => apply_to_selected_worker(context, Input::Uncordon),
        Verb::ScaleUp => scale(context, 1),
        Verb::ScaleDown => scale(context, -1),
        Verb::Rollout => roll_out(context),
        // `All::All` is the placeholder for an input without an argument.
        Verb::ServicesDown => command_if_allowed(context, Input::Down(All::All)),
        Verb::ServicesUp => command_if_allowed(context, Input::Up(All::All)),
        Verb::Isolate => isolate(context),
        Verb::Impair => impair(context),
        Verb::TimeOut => apply_to_selected_replica(context, Input::Timeout),
        Verb::Transfer => apply_to_selected_replica(context, Input::Transfer),
        Verb::Snapshot => apply_to_selected_replica(context, Input::Snapshot),
        Verb::FastClock => {
            apply_to_selected_replica(context, |node| Input::Drift { node, rate: 1.25 })
        }
        Verb::CorrectClock => {
            apply_to_selected_replica(context, |node| Input::Drift { node, rate: 1.0 })
        }
        Verb::FillDisk => apply_to_selected_replica(context, Input::FillDisk),
        Verb::FreeDisk => apply_to_selected_replica(context, Input::FreeDisk),
        Verb::MakeDiskLie => lying_disk(context, UNSYNCED_WRITES),
        Verb::MakeDiskHonest => lying_disk(context, 0),
        Verb::CorruptDisk => {
            // Corrupt the last log entry: `back` counts from the end.
            apply_to_selected_replica(context, |node| Input::CorruptDisk { node, back: 0 })
        }
        Verb::CorruptResults => apply_to_selected_worker(context, Input::CorruptResults),
        Verb::AddLearner => apply_to_selected_replica(context, Input::AddLearner),
        Verb::Promote => apply_to_selected_replica(context, Input::Promote),
        Verb::RemoveMember => apply_to_selected_replica(context, Input::RemoveMember),
        Verb::PromoteJointly => joint_change(context, |voters, node| voters.with(node.id)),
        Verb::RemoveJointly => joint_change(context, |voters, node| voters.without(node.id)),
        Verb::ReadStale => apply_to_selected_replica(context, |node| Input::ReadAs {
            node,
            mode: ControlReadMode::Stale,
        }),
        Verb::ReadIndex => apply_to_selected_replica(context, |node| Input::ReadAs {
            node,
            mode: ControlReadMode::ReadIndex,
        }),
        Verb::ReadLease => apply_to_selected_replica(context, |node| Input::ReadAs {
            node,
            mode: ControlReadMode::Lease,
        }),
        Verb::AddControl => add_control_node(context),
        Verb::PartitionInHalf => partition_halves(context),
        Verb::SplitVote => command_if_allowed(context, Input::SplitVote(All::All)),
        Verb::AlignTimers => command_if_allowed(context, Input::AlignTimers(All::All)),
        Verb::SpreadTimers => command_if_allowed(context, Input::SpreadTimers(All::All)),
        Verb::CrashLeader => crash_leader(context),
        Verb::Heal => command_if_allowed(context, Input::Heal(All::All)),
        Verb::AddWorker => add_worker(context),
        Verb::Race => race(context),
        Verb::Protocols => Ok(Command::ToggleDialog(Dialog::Protocols)),
        Verb::RaceAgainstExactLengths => race_exact_predictor(context),
        Verb::New | Verb::Build if context.embedded || context.is_presenting => {
            unavailable(context, Text::BuildUnavailable)
        }
        Verb::Build if context.has_exercise => unavailable(context, Text::BuildUnavailable),
        Verb::New => Ok(Command::ToggleDialog(Dialog::Templates)),
        Verb::Build => Ok(Command::OpenBuilder(None)),
        Verb::Jobs => jobs(context),
        Verb::Write => write_script(context),
        Verb::OwnRaft => own_raft(context),
        Verb::Cluster => cluster(context),
        Verb::SwitchStage => context.shows_picture.map_or_else(
            || unavailable(context, Text::NoPicture),
            |shown| Ok(Command::ShowPicture(!shown)),
        ),
        Verb::Story => context.story_key.map_or_else(
            || unavailable(context, Text::StoryNone),
            |key| Ok(Command::OpenStory(key)),
        ),
        Verb::Record if context.embedded => unavailable(context, Text::AlreadyEmbedded),
        Verb::Record => Ok(Command::Record(RecorderRequest::Open)),
        Verb::Present => present(context),
        Verb::PresentToggleTheme => when_presenting(context, PresentRequest::ToggleDark),
        Verb::Blank => when_presenting(context, PresentRequest::Blank),
        Verb::Edit => Ok(Command::ToggleDialog(Dialog::Editor)),
        Verb::Open => Ok(Command::BrowseFiles),
        Verb::Save => Ok(Command::Saved(SaveCommand::Save)),
        Verb::Saved => Ok(Command::ToggleDialog(Dialog::SavedRuns)),
        Verb::Share => Ok(Command::Share),
        Verb::Export => Ok(Command::ToggleDialog(Dialog::Export)),
        Verb::Embed => embed(context),
        Verb::Make => make_exercise(context),
        Verb::Find => Ok(Command::FocusFilter),
        Verb::Language => Ok(Command::SwitchLanguage),
        Verb::Palette => Ok(Command::ToggleDialog(Dialog::Palette)),
        Verb::Help => Ok(Command::ToggleDialog(Dialog::Help)),
        Verb::Back => Ok(Command::CloseTopmost),
    }
}

/// Opens the editor for the run's script, or else for the policy that its picture illustrates, or
/// else for a sample queue policy.
fn write_script(context: &ActionContext) -> Result<Command, String> {
    if context.embedded || context.is_presenting {
        return unavailable(context, Text::ScriptEditorUnavailable);
    }
    let policy_role = scripted_role(context.frame.session().model())
        .or(role_for_picture(context.frame.picture_kind));
    Ok(policy_role.map_or(Command::OpenSampleScript(Role::Queue), Command::OpenScript))
}

fn unavailable(context: &ActionContext, text: Text) -> Result<Command, String> {
    Err(context.lang.translate(text).to_owned())
}

fn play(context: &ActionContext) -> Command {
    if context.frame.at_end() && !context.frame.playing {
        Command::Replay
    } else {
        Command::Play(!context.frame.playing)
    }
}

fn to_start(context: &ActionContext) -> Result<Command, String> {
    let next_event = context.frame.view.next;
    if next_event == Seq(0) {
        unavailable(context, Text::AtStart)
    } else {
        Ok(Command::Seek(Time::ZERO))
    }
}

/// Seeks to the furthest simulated time after a rewind, and otherwise to the end of the run.
/// Embedded figures and exercises cannot skip to the end, since they may be asking for the result.
fn to_end(context: &ActionContext) -> Result<Command, String> {
    let may_skip = !context.embedded && !context.has_exercise;
    // Playback stops when nothing is left to do, but the result covers the time up to `until`.
    let view = &context.frame.view;
    let has_time_left = view.until != Time::NEVER && view.now < view.until;
    match context.frame.simulated_until {
        end if context.frame.view.now < end => Ok(Command::Seek(end)),
        _ if may_skip && (has_time_left || !context.frame.at_end()) => Ok(Command::SeekEnd),
        _ => unavailable(context, Text::AtEnd),
    }
}

fn step(context: &ActionContext) -> Result<Command, String> {
    if context.frame.at_end() {
        unavailable(context, Text::NoMoreEvents)
    } else {
        Ok(Command::Step)
    }
}

fn step_back(context: &ActionContext) -> Result<Command, String> {
    if context.frame.view.next == Seq(0) {
        unavailable(context, Text::AtStart)
    } else {
        Ok(Command::StepBack)
    }
}

/// Returns a twentieth of the timeline in microseconds: a visible jump that does not disorient the
/// user.
fn jump_distance(frame: &Frame) -> u64 {
    (frame.timeline_end.0 / 20).max(1)
}

fn jump_back(context: &ActionContext) -> Result<Command, String> {
    let now = context.frame.view.now.0;
    if now == 0 {
        unavailable(context, Text::AtStart)
    } else {
        Ok(Command::Seek(Time(now.saturating_sub(jump_distance(context.frame)))))
    }
}

fn jump_forward(context: &ActionContext) -> Result<Command, String> {
    if context.frame.at_end() {
        return unavailable(context, Text::NoMoreEvents);
    }
    Ok(Command::Seek(
        Time(context.frame.view.now.0 + jump_distance(context.frame)).min(context.frame.view.until),
    ))
}

fn slower(context: &ActionContext) -> Result<Command, String> {
    context
        .speed
        .slower()
        .map(Command::SetSpeed)
        .map_or_else(|| unavailable(context, Text::SlowestAlready), Ok)
}

fn faster(context: &ActionContext) -> Result<Command, String> {
    context
        .speed
        .faster()
        .map(Command::SetSpeed)
        .map_or_else(|| unavailable(context, Text::FastestAlready), Ok)
}

/// Opens the editable job table, unless the page is embedded.
fn jobs(context: &ActionContext) -> Result<Command, String> {
    if context.embedded {
        unavailable(context, Text::AlreadyEmbedded)
    } else {
        Ok(Command::OpenJobs)
    }
}

/// Opens the student's draft of a Raft node, unless the page is embedded.
fn own_raft(context: &ActionContext) -> Result<Command, String> {
    if context.embedded {
        unavailable(context, Text::AlreadyEmbedded)
    } else {
        Ok(Command::OwnRaft(RaftAddress::Draft(None)))
    }
}

/// Shows the example Kubernetes cluster, which explains how to open one's own.
fn cluster(context: &ActionContext) -> Result<Command, String> {
    if context.embedded {
        unavailable(context, Text::AlreadyEmbedded)
    } else {
        Ok(Command::Cluster(ClusterDump::new(DumpSource::Example)))
    }
}

/// Toggles the dialog that turns the run into an exercise, unless the page is embedded.
fn make_exercise(context: &ActionContext) -> Result<Command, String> {
    if context.embedded {
        unavailable(context, Text::AlreadyEmbedded)
    } else {
        Ok(Command::ToggleDialog(Dialog::ExerciseMaker))
    }
}

/// Toggles the dialog with the embed code, unless the page is already embedded.
fn embed(context: &ActionContext) -> Result<Command, String> {
    if context.embedded {
        unavailable(context, Text::AlreadyEmbedded)
    } else {
        Ok(Command::ToggleDialog(Dialog::Embed))
    }
}

fn present(context: &ActionContext) -> Result<Command, String> {
    if context.embedded {
        unavailable(context, Text::AlreadyEmbedded)
    } else {
        Ok(Command::Present(if context.is_presenting {
            PresentRequest::End
        } else {
            PresentRequest::Begin
        }))
    }
}

fn when_presenting(context: &ActionContext, request: PresentRequest) -> Result<Command, String> {
    if context.is_presenting {
        Ok(Command::Present(request))
    } else {
        unavailable(context, Text::PresentOnlyHint)
    }
}

/// Toggles the race (a side-by-side comparison of policies), if the scenario has something to
/// compare.
fn race(context: &ActionContext) -> Result<Command, String> {
    let is_racing = context.frame.race_lanes.is_some();
    let task_classes = &context.frame.view.classes;
    if is_racing {
        Ok(Command::Race(RaceRequest::Close))
    } else if context.frame.view.metrics.resilience.is_some() {
        Ok(Command::Race(RaceRequest::Open))
    } else if task_classes.is_empty() || context.frame.view.workers.is_empty() {
        unavailable(context, Text::RaceNothing)
    } else {
        Ok(Command::Race(RaceRequest::Open))
    }
}

/// Opens a race between the current work predictor and the exact one, unless the predictor is
/// already exact. If a race is already open, closes it instead.
fn race_exact_predictor(context: &ActionContext) -> Result<Command, String> {
    match race(context)? {
        Command::Race(RaceRequest::Open) if context.frame.view.predict_policy.key == "exact" => {
            unavailable(context, Text::NothingPredicted)
        }
        Command::Race(RaceRequest::Open) => Ok(Command::Race(RaceRequest::OpenAgainstExactLengths)),
        other => Ok(other),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::builtin;
    use switchyard_view::player::Player;

    #[test]
    fn the_end_key_reaches_the_result_after_the_last_task() {
        let mut player = Player::new(builtin::scenario("convoy-fcfs").unwrap()).unwrap();
        let press_end =
            |player: &mut Player| to_end(&ActionContext::new(&player.frame(), &Ui::default()));
        player.seek(Time(30_000_000));
        assert!(matches!(press_end(&mut player), Ok(Command::SeekEnd)));

        player.seek_end();
        assert_eq!(player.view().now, Time(40_000_000));
        assert!(press_end(&mut player).is_err());
    }
}
