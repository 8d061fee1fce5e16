//! A run as a list of single events, in a form that survives the removal of some of them.
//!
//! A [`Step`] names a message by its position among those in flight, which changes when an earlier
//! step is removed. A move names it by the event that sent it.

use super::call::{Call, Input, Packet};
use super::cluster::{Cluster, replica_id, timer_step};
use crate::replicas::network::Envelope;
use crate::replicas::{Host as _, Step};
use std::collections::BTreeMap;
use switchyard_base::ids::ReplicaId;
use switchyard_own_raft::MessageKind;

/// The number of messages in flight above which those that never arrive must make space.
const CROWDED_NETWORK: usize = 200;

/// One event.
#[derive(Clone)]
pub(super) struct Move {
    /// The position of the event's call in the run from which the move was taken.
    call: usize,
    action: Action,
}

#[derive(Clone, PartialEq)]
enum Action {
    /// A timeout, a command or a restart.
    OnNode(Step),
    Deliver(MessageName),
}

#[derive(Clone, Copy, PartialEq)]
struct MessageName {
    from: ReplicaId,
    to: ReplicaId,
    kind: MessageKind,
    /// The [`Move::call`] of the event that sent the message.
    origin: usize,
    /// The position of the message among those of that event.
    position: usize,
}

/// Returns the moves of `calls`, which are the first calls of a run.
pub(super) fn to_moves(calls: &[Call]) -> Vec<Move> {
    let mut moves = Vec::new();
    for (position, call) in calls.iter().enumerate() {
        let action = match &call.input {
            Input::Start => continue,
            Input::Restart => Action::OnNode(Step::Restart(replica_id(call.node))),
            Input::Timer(timer) => Action::OnNode(timer_step(call.node, *timer)),
            Input::Command(_) => Action::OnNode(Step::Write(replica_id(call.node))),
            Input::Message(Envelope { from, to, message, .. }) => Action::Deliver(MessageName {
                from: *from,
                to: *to,
                kind: message.content.kind,
                origin: message.origin,
                position: message.position,
            }),
        };
        moves.push(Move { call: position, action });
    }
    moves
}

/// Takes those of `moves` that are possible in `cluster`, until it has a finding.
pub(super) fn play(cluster: &mut Cluster, moves: &[Move]) {
    // The starts keep their positions, and each other call gets a new one.
    let mut new_positions: BTreeMap<_, _> = (0..cluster.calls.len()).map(|it| (it, it)).collect();

    for (done, Move { call, action }) in moves.iter().enumerate() {
        if cluster.network().in_flight.len() > CROWDED_NETWORK {
            drop_unused_links(cluster, &moves[done..]);
        }

        let step = match action {
            Action::OnNode(step) => step.clone(),
            Action::Deliver(name) => {
                let origin = new_positions.get(&name.origin).copied();
                let Some(index) = find_message(cluster, *name, origin) else { continue };
                let reference = cluster.network().reference(index);
                if moves[done + 1..].iter().any(|later| later.action == *action) {
                    cluster.take_step(&Step::Duplicate(reference.clone()));
                }
                Step::Deliver(reference)
            }
        };

        if cluster.take_step(&step) {
            new_positions.insert(*call, cluster.calls.len() - 1);
        }
        if cluster.finding.is_some() {
            return;
        }
    }
}

/// Loses the messages of every link on which none of the `remaining` moves delivers one.
fn drop_unused_links(cluster: &mut Cluster, remaining: &[Move]) {
    let all = cluster.replica_set();
    for from in all.iter() {
        for to in all.iter() {
            let is_on_link = |next: &Move| matches!(next.action, Action::Deliver(name) if (name.from, name.to) == (from, to));
            if !remaining.iter().any(is_on_link) {
                cluster.take_step(&Step::Drop(from, to));
            }
        }
    }
}

/// Returns the index of the message that the call at `origin` sent under this `name`. If that call
/// has been removed, the newest message of the same link and kind stands in for it.
fn find_message(cluster: &Cluster, name: MessageName, origin: Option<usize>) -> Option<usize> {
    let is_alike = |envelope: &Envelope<Packet>| {
        (envelope.from, envelope.to, envelope.message.content.kind)
            == (name.from, name.to, name.kind)
    };
    let in_flight = &cluster.network().in_flight;
    let Some(origin) = origin else { return in_flight.iter().rposition(is_alike) };

    let has_origin =
        |envelope: &Envelope<Packet>| is_alike(envelope) && envelope.message.origin == origin;
    let exact = in_flight
        .iter()
        .position(|envelope| has_origin(envelope) && envelope.message.position == name.position);
    exact
        .or_else(|| in_flight.iter().position(has_origin))
        .or_else(|| in_flight.iter().rposition(is_alike))
}
