//! Quorum checks: whether control nodes can form a majority, read from a view.

use switchyard::consensus::{Invariant, ReplicaSet, profile};
use switchyard::trace::Site;
use switchyard::view::{ControlView, Health, View};

/// True while a node takes part: it is neither down nor paused.
pub fn is_awake(node: &ControlView) -> bool {
    matches!(node.health, Health::Up | Health::Slow)
}

/// True when a node can exchange messages with a majority of the voters, itself among them.
pub fn reaches_majority(view: &View, node: &ControlView) -> bool {
    let is_cut =
        |from: &ControlView, to: &ControlView| view.cuts.contains(&(Site::Control(from.id), Site::Control(to.id)));
    let reached =
        || view.control.iter().filter(|other| is_awake(other) && !is_cut(node, other) && !is_cut(other, node));
    let is_won = |voters: ReplicaSet| reached().filter(|other| voters.contains(other.id)).count() > voters.len() / 2;
    let members = &node.replica.membership;
    is_awake(node) && is_won(members.voters) && (!members.is_joint() || is_won(members.outgoing))
}

/// True when the leader is named by a lease, which does not rest on a majority.
pub fn is_leased(view: &View) -> bool {
    view.protocol
        .and_then(|protocol| profile(protocol.key))
        .is_some_and(|profile| profile.promises.contains(&Invariant::OneLease))
}

/// True when a node could win an election.
pub fn can_elect(view: &View) -> bool {
    view.control.iter().any(|node| reaches_majority(view, node)) || is_leased(view)
}
