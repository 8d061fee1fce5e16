//! Quorum arithmetic for simple and joint majorities: the log index that a quorum has reached, and
//! the outcome of a vote.
//!
//! A joint configuration needs both of its halves: it has reached the lower of their two indices,
//! and a vote is won if won in both and lost if lost in either. A half without voters is ignored.

use super::{Index, Membership, REPLICAS_MAX, ReplicaSet};
use switchyard_base::ids::ReplicaId;

/// The current outcome of a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VoteResult {
    /// A quorum has granted its votes.
    Won,
    /// Too many voters have refused for a quorum to be possible.
    Lost,
    /// Not decided yet.
    Pending,
}

/// Returns the smallest number that is more than half of `voters`.
pub const fn majority(voters: usize) -> usize {
    voters / 2 + 1
}

/// Returns the highest index that a majority of `voters` has reached, or `None`, meaning no limit,
/// if there are no voters.
pub fn majority_index(voters: ReplicaSet, reached: impl Fn(ReplicaId) -> Index) -> Option<Index> {
    if voters.is_empty() {
        return None;
    }
    let mut sorted = [Index::ZERO; REPLICAS_MAX];
    let mut count = 0;
    // Insertion sort in descending order, which is fastest for the at most nine voters of a typical
    // cluster.
    for voter in voters.iter() {
        let index = reached(voter);
        let mut slot = count;
        while slot > 0 && sorted[slot - 1] < index {
            sorted[slot] = sorted[slot - 1];
            slot -= 1;
        }
        sorted[slot] = index;
        count += 1;
    }
    Some(sorted[majority(count) - 1])
}

/// Returns the highest index that a quorum of `membership` has reached, or `None`, meaning no
/// limit, if there are no voters.
pub fn quorum_index(
    membership: &Membership,
    reached: impl Fn(ReplicaId) -> Index,
) -> Option<Index> {
    let incoming = majority_index(membership.voters, &reached);
    if membership.is_joint() {
        match (incoming, majority_index(membership.outgoing, &reached)) {
            (Some(incoming), Some(outgoing)) => Some(incoming.min(outgoing)),
            (incoming, outgoing) => incoming.or(outgoing),
        }
    } else {
        incoming
    }
}

/// Returns the current outcome of a majority vote among `voters`.
pub fn majority_vote_result(
    voters: ReplicaSet,
    granted: ReplicaSet,
    refused: ReplicaSet,
) -> VoteResult {
    let needed = majority(voters.len());
    let granted = voters.intersection(granted).len();
    let refused = voters.intersection(refused).len();
    if voters.is_empty() || granted >= needed {
        VoteResult::Won
    } else if voters.len() - refused < needed {
        VoteResult::Lost
    } else {
        VoteResult::Pending
    }
}

/// Returns the current outcome of a vote in `membership`, which may be joint.
pub fn vote_result(
    membership: &Membership,
    granted: ReplicaSet,
    refused: ReplicaSet,
) -> VoteResult {
    let incoming = majority_vote_result(membership.voters, granted, refused);
    let outgoing = majority_vote_result(membership.outgoing, granted, refused);
    match (incoming, outgoing) {
        (VoteResult::Lost, _) | (_, VoteResult::Lost) => VoteResult::Lost,
        (VoteResult::Won, VoteResult::Won) => VoteResult::Won,
        _ => VoteResult::Pending,
    }
}

/// Returns whether `present` contains a quorum of `membership`.
pub fn is_quorum(membership: &Membership, present: ReplicaSet) -> bool {
    vote_result(membership, present, ReplicaSet::EMPTY) == VoteResult::Won
}
