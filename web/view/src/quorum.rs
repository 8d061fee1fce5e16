//! Quorum checks: whether control nodes can form a majority, read from a `View` (a snapshot of the
//! simulation).

use switchyard_api::consensus::{Invariant, ReplicaSet, profile};
use switchyard_api::trace::Site;
use switchyard_api::view::{ControlView, Health, View};

/// Returns whether `node` is participating, that is, neither down nor paused.
pub fn is_participating(node: &ControlView) -> bool {
    matches!(node.health, Health::Up | Health::Slow)
}

/// Returns whether the link is cut in the direction from one site to another.
pub fn is_cut(view: &View, from: Site, to: Site) -> bool {
    view.cuts.binary_search(&(from, to)).is_ok()
}

/// Returns whether two nodes are participating and can exchange messages in both directions.
pub fn are_connected(view: &View, node: &ControlView, other: &ControlView) -> bool {
    let can_send = |from: &ControlView, to: &ControlView| {
        is_participating(from) && !is_cut(view, Site::Control(from.id), Site::Control(to.id))
    };
    can_send(node, other) && can_send(other, node)
}

/// Returns whether `node` can exchange messages with a majority of the voters, counting itself.
pub fn reaches_majority(view: &View, node: &ControlView) -> bool {
    let reachable = || view.control.iter().filter(|other| are_connected(view, node, other));
    let has_majority = |voters: ReplicaSet| {
        reachable().filter(|other| voters.contains(other.id)).count() > voters.len() / 2
    };
    let members = &node.replica.membership;
    has_majority(members.voters) && (!members.is_joint() || has_majority(members.outgoing))
}

/// Returns whether the protocol chooses its leader by a lease, which does not need a majority.
pub fn uses_lease_election(view: &View) -> bool {
    // A protocol's profile lists the invariants that it promises. `OneLease` says that at most one
    // replica serves under a lease.
    view.protocol
        .and_then(|protocol| profile(protocol.key))
        .is_some_and(|profile| profile.promises.contains(&Invariant::OneLease))
}

/// Returns whether the protocol is single-decree Paxos, whose leader is the holder of a lock.
pub fn is_single_decree_paxos(view: &View) -> bool {
    view.protocol.is_some_and(|protocol| protocol.key == "paxos")
}

/// Returns whether any node could win an election.
pub fn can_elect(view: &View) -> bool {
    view.control.iter().any(|node| reaches_majority(view, node)) || uses_lease_election(view)
}
