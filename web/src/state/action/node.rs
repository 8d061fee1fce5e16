//! UI commands for actions on sites (workers, control nodes and the clients' gateway) and network
//! links. Each wraps an `Input`, an intervention in the running simulation. A control node is a
//! replica of the consensus protocol.

use super::picture::partition_input;
use super::{ActionContext, unavailable};
use crate::state::command::Command;
use crate::state::selection::SelectedItem;
use switchyard_api::clock::Duration;
use switchyard_api::consensus::ReplicaSet;
use switchyard_api::program;
use switchyard_api::scenario::{ALL_PEERS, GATEWAY, Impair, Input, LEADER, MembershipMethod, Slow};
use switchyard_api::view::{ControlView, Health, WorkerView};
use switchyard_api::world::Parts;
use switchyard_view::balance_controls::like_first_worker;
use switchyard_view::frame::Frame;
use switchyard_view::text::{Lang, Text};

/// Returns the command that applies `input` to the selected worker, if the session allows it.
pub(super) fn apply_to_selected_worker(
    context: &ActionContext,
    input: impl Fn(String) -> Input,
) -> Result<Command, String> {
    let worker = selected_worker(context)?;
    command_if_allowed(context, input(worker.name.clone()))
}

/// Returns the command that applies `input` to the selected worker or control node, if the session
/// allows it.
pub(super) fn apply_to_selected_node(
    context: &ActionContext,
    input: impl Fn(String) -> Input,
) -> Result<Command, String> {
    match context.selected {
        SelectedItem::Replica(_) => apply_to_selected_replica(context, input),
        _ => apply_to_selected_worker(context, input),
    }
}

/// Returns the command that applies `input` to the selected control node, if the session allows it.
pub(super) fn apply_to_selected_replica(
    context: &ActionContext,
    input: impl Fn(String) -> Input,
) -> Result<Command, String> {
    command_if_allowed(context, input(selected_replica(context)?.name.clone()))
}

/// Number of writes that a lying disk may acknowledge without having persisted them.
pub(super) const UNSYNCED_WRITES: u32 = 16;

pub(super) fn lying_disk(context: &ActionContext, writes: u32) -> Result<Command, String> {
    apply_to_selected_replica(context, |node| Input::LyingDisk { node, writes })
}

/// Isolates the selected site. A control node is cut off only from its peers, so workers and the
/// gateway still reach it. Any other site is cut off from all sites, and so is a control node in an
/// exercise, which would count the former as a partition.
pub(super) fn isolate(context: &ActionContext) -> Result<Command, String> {
    let input = match context.selected {
        SelectedItem::Replica(id) if !context.has_exercise => {
            partition_input(context.frame, ReplicaSet::default().with(id))
        }
        _ => Input::Isolate(selected_site(context)?),
    };
    command_if_allowed(context, input)
}

/// Adds loss, duplication and delay to the messages that the selected site sends from now on.
pub(super) fn impair(context: &ActionContext) -> Result<Command, String> {
    let from = selected_site(context)?;
    let to = ALL_PEERS.to_owned();
    command_if_allowed(
        context,
        Input::Impair(Impair {
            from,
            to,
            loss: 0.25,
            duplicate: 0.25,
            delay: Duration::from_millis(80),
        }),
    )
}

/// Returns the name by which an `Input` refers to the selected worker, control node or gateway.
pub(super) fn selected_site(context: &ActionContext) -> Result<String, String> {
    match context.selected {
        SelectedItem::Gateway => Ok(GATEWAY.to_owned()),
        SelectedItem::Replica(_) => selected_replica(context).map(|node| node.name.clone()),
        _ => selected_worker(context).map(|worker| worker.name.clone()),
    }
}

/// Partitions the control nodes into two halves, with the leader in the smaller one.
pub(super) fn partition_halves(context: &ActionContext) -> Result<Command, String> {
    let mut names: Vec<_> =
        context.frame.view.control.iter().map(|node| node.name.clone()).collect();
    if let Some(leader) = context.frame.leader() {
        names.rotate_left(leader.id.index());
    }
    let others = names.split_off(names.len() / 2);
    command_if_allowed(context, Input::Partition(vec![names, others]))
}

pub(super) fn crash_leader(context: &ActionContext) -> Result<Command, String> {
    let leader =
        context.frame.leader().ok_or_else(|| context.lang.translate(Text::NoLeader).to_owned())?;
    // Protocols that run side by side each have their own leader, so use the `LEADER` alias.
    command_if_allowed(
        context,
        Input::Crash(
            if context.frame.protocol_frames.is_empty() { &leader.name } else { LEADER }.to_owned(),
        ),
    )
}

pub(super) fn selected_replica<'a>(context: &ActionContext<'a>) -> Result<&'a ControlView, String> {
    let node = match context.selected {
        SelectedItem::Replica(id) => context.frame.replica(id),
        _ => None,
    };
    node.ok_or_else(|| context.lang.translate(Text::SelectReplicaFirst).to_owned())
}

/// Slows the selected node: a worker runs at half speed, and a control node gets a processing
/// delay.
pub(super) fn slow_down_selected(context: &ActionContext) -> Result<Command, String> {
    let slow = match context.selected {
        SelectedItem::Replica(_) => {
            Slow::control(selected_replica(context)?.name.clone(), Duration::from_millis(20))
        }
        _ => Slow::worker(selected_worker(context)?.name.clone(), 0.5),
    };
    command_if_allowed(context, Input::Slow(slow))
}

pub(super) fn restore_full_speed(context: &ActionContext) -> Result<Command, String> {
    if let SelectedItem::Replica(_) = context.selected {
        return apply_to_selected_replica(context, |node| {
            Input::Slow(Slow::control(node, Duration::ZERO))
        });
    }
    let worker = selected_worker(context)?;
    if worker.health != Health::Slow {
        return unavailable(context, Text::FastestAlready);
    }
    command_if_allowed(context, Input::Slow(Slow::worker(worker.name.clone(), 1.0)))
}

pub(super) fn selected_worker<'a>(context: &ActionContext<'a>) -> Result<&'a WorkerView, String> {
    let worker = match context.selected {
        SelectedItem::Worker(id) => context.frame.worker(id),
        _ => None,
    };
    worker.ok_or_else(|| context.lang.translate(Text::SelectWorkerFirst).to_owned())
}

pub(super) fn command_if_allowed(context: &ActionContext, input: Input) -> Result<Command, String> {
    input_command(context.frame, context.lang, input)
}

/// Returns the command that applies `input`.
///
/// # Errors
/// Returns an error with a localised reason if the session would reject `input` now.
pub fn input_command(frame: &Frame, lang: Lang, input: Input) -> Result<Command, String> {
    // The small program cannot judge this input, and hands it over to the playground.
    if program::is_small() && needs_optional_part(&input) {
        return Ok(Command::ApplyInput(input));
    }

    match frame.session().check_input(&input) {
        Ok(()) => Ok(Command::ApplyInput(input)),
        Err(rejected) => Err(rejected.0.get(lang).to_owned()),
    }
}

/// Returns whether `input` concerns a part of the simulation that the small program lacks.
pub fn needs_optional_part(input: &Input) -> bool {
    Parts::NONE.check_input(input).is_err()
}

/// Adds a worker modelled on the first one that has not been removed.
pub(super) fn add_worker(context: &ActionContext) -> Result<Command, String> {
    command_if_allowed(context, Input::AddNode(like_first_worker(context.frame)))
}

/// Starts a joint-consensus membership change. `change` derives the new voters from the leader's
/// voters and the selected control node.
pub(super) fn joint_change(
    context: &ActionContext,
    change: fn(ReplicaSet, &ControlView) -> ReplicaSet,
) -> Result<Command, String> {
    let node = selected_replica(context)?;
    let leader =
        context.frame.leader().ok_or_else(|| context.lang.translate(Text::NoLeader).to_owned())?;
    let before = leader.replica.membership.voters;
    let after = change(before, node);
    if before == after {
        return unavailable(context, Text::ChangesNothing);
    }
    let voters = after.iter().map(|id| context.frame.replica_name(id)).collect();
    command_if_allowed(context, Input::SetReplicas { voters, mode: MembershipMethod::Joint })
}

/// Adds a new control node as a learner.
pub(super) fn add_control_node(context: &ActionContext) -> Result<Command, String> {
    command_if_allowed(
        context,
        Input::AddLearner(format!("n{}", context.frame.view.control.len() + 1)),
    )
}
