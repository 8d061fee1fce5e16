//! Membership changes: one server at a time, or any number through joint consensus (Raft paper,
//! section 6; Ongaro's dissertation, chapter 4).
//!
//! A configuration takes effect when it is appended to the log, committed or not, and is reverted
//! if it is truncated. Consecutive configurations must not have disjoint majorities. Adding or
//! removing a single voter guarantees that, and so does requiring both majorities during joint
//! consensus.

use super::replication::{Peer, Progress};
use super::{FollowReason, Raft, RaftOutbox, Why};
use crate::{
    Change, Entries, Entry, Index, Membership, Payload, Refusal, ReplicaSet, RequestId, Response,
    Role, Value,
};
use switchyard_base::ids::ReplicaId;
use switchyard_base::order::Sort as _;

/// The number of election timeouts for which a learner must keep pace with the log, if it never
/// comes near its end. This adapts the rounds of the dissertation's section 4.2.1.
const CATCH_UP_ROUNDS: u8 = 10;

impl<C: Value, S: Value> Raft<C, S> {
    pub(super) fn on_change(&mut self, id: RequestId, change: Change, out: &mut RaftOutbox<C, S>) {
        if self.role != Role::Leader {
            return out.respond(Response::NotLeader { id, leader: self.leader });
        }
        match self.plan_membership(change) {
            Err(reason) => {
                out.record_reason(Why::RequestRefused { reason });
                out.respond(Response::Refused { id, reason });
            }
            Ok(membership) => {
                let term = self.storage.current_term;
                let index = self.storage.log.last_index().next();
                out.respond(Response::Proposed { id, term, index });
                self.append_membership(membership, out);
            }
        }
    }

    fn append_membership(&mut self, membership: Membership, out: &mut RaftOutbox<C, S>) {
        let term = self.storage.current_term;
        self.append_as_leader(
            Entries::one(Entry { term, payload: Payload::Membership(membership) }),
            out,
        );
    }

    /// Returns the membership that results from `change`, or the reason for refusing it.
    fn plan_membership(&self, change: Change) -> Result<Membership, Refusal> {
        if self.leadership.transfer.is_some() {
            return Err(Refusal::Transferring);
        }
        // Only the quorums of consecutive configurations are sure to overlap.
        if self.membership_index > self.commit_index || self.membership.is_joint() {
            return Err(Refusal::ChangeInProgress);
        }
        // The rule `change_after_commit` makes a leader commit in its own term first. Otherwise
        // this change and one left over by an earlier leader could both commit, with disjoint
        // majorities.
        if !self.committed_in_term() && self.params.rules.change_after_commit {
            return Err(Refusal::NothingCommittedInTerm);
        }

        let Membership { voters, learners, .. } = self.membership;
        let mut next = self.membership;
        match change {
            Change::AddLearner(id) => next.learners = learners.with(id).difference(voters),
            Change::AddVoter(id) => {
                if learners.contains(id) && !self.has_caught_up(id, |peer| peer.match_index) {
                    return Err(Refusal::NotCaughtUp);
                }
                next.voters = voters.with(id);
                next.learners = learners.without(id);
            }
            Change::Remove(id) => {
                next.voters = voters.without(id);
                next.learners = learners.without(id);
            }
            Change::Joint { voters: new_voters, learners } => {
                // Entries in flight do not count as missing, because under a steady load the
                // learners might never all have acknowledged enough at the same time.
                let last_sent = |peer: &Peer| peer.next_index.previous();
                let promoted = new_voters.intersection(self.membership.learners);
                if !promoted.iter().all(|id| self.has_caught_up(id, last_sent)) {
                    return Err(Refusal::NotCaughtUp);
                }
                next.learners = learners.difference(new_voters);
                if new_voters != voters {
                    next.voters = new_voters;
                    // The old voters keep their say until joint consensus ends.
                    next.outgoing = voters;
                }
            }
        }

        if next.voters.is_empty() {
            Err(Refusal::NoVoters)
        } else if next == self.membership {
            Err(Refusal::NoChange)
        } else {
            Ok(next)
        }
    }

    /// Returns whether the learner `id` accepts entries, still answers, and has a `position` near
    /// the end of the log or keeps pace with it. Any other could stall the cluster as a voter.
    fn has_caught_up(&self, id: ReplicaId, position: fn(&Peer) -> Index) -> bool {
        let last = self.storage.log.last_index();
        let peer = self.leadership.peers.iter().find(|peer| peer.id == id);
        peer.is_some_and(|peer| {
            peer.progress == Progress::Replicate
                && peer.is_responsive()
                && (last.since(position(peer)) <= self.params.catch_up_entries
                    || peer.catch_up_rounds == CATCH_UP_ROUNDS)
        })
    }

    /// Records which learners have all the entries that the leader had an election timeout ago.
    /// Under a steady load, even a healthy learner always lacks those of the last round trip.
    pub(super) fn end_catch_up_round(&mut self) {
        for peer in &mut self.leadership.peers {
            if !self.membership.learners.contains(peer.id) {
                continue;
            }
            let keeps_pace = peer.match_index >= peer.catch_up_target;
            peer.catch_up_rounds =
                if keeps_pace { CATCH_UP_ROUNDS.min(peer.catch_up_rounds + 1) } else { 0 };
            peer.catch_up_target = self.storage.log.last_index();
        }
    }

    /// Reloads the membership after the log has changed.
    pub(super) fn refresh_membership(&mut self, out: &mut RaftOutbox<C, S>) {
        let (index, membership) = self.storage.membership(self.initial_membership);
        if (index, membership) == (self.membership_index, self.membership) {
            return;
        }
        let reverted = index < self.membership_index;
        self.membership_index = index;
        self.membership = membership;
        out.record_reason(if reverted {
            Why::MembershipReverted { index, membership }
        } else {
            Why::MembershipTaken { index, membership }
        });
        match self.role {
            // Replication to a new member starts with the entry that added it.
            Role::Leader => self.sync_peers(Peer::added, index.previous()),
            _ => self.set_election_timer(out),
        }
    }

    /// Makes the list of peers match the current configuration. Existing peers keep their progress;
    /// new ones come from `create`, and are assumed to have everything up to `last`.
    pub(super) fn sync_peers(&mut self, create: fn(ReplicaId, Index) -> Peer, last: Index) {
        let others = self.membership.all_members().without(self.id);
        self.leadership.peers.retain(|peer| others.contains(peer.id));
        let existing: ReplicaSet = self.leadership.peers.iter().map(|peer| peer.id).collect();
        self.leadership.peers.extend(others.difference(existing).iter().map(|id| create(id, last)));
        self.leadership.peers.order_by_key(|peer| peer.id);
    }

    /// Continues a membership change after the commit index has advanced. The leader moves from a
    /// committed joint configuration to the new one, even if an earlier leader committed it. A
    /// leader that is no voter in the final configuration steps down.
    pub(super) fn advance_membership(
        &mut self,
        committed_before: Index,
        out: &mut RaftOutbox<C, S>,
    ) {
        let index = self.membership_index;
        let membership = self.membership;
        let settled = index <= committed_before && !membership.is_joint();
        if settled || index > self.commit_index {
            return;
        }
        let newly_committed = index > committed_before;
        if newly_committed {
            out.record_reason(Why::MembershipCommitted { index, membership });
        }
        if self.role != Role::Leader {
            return;
        }
        if membership.is_joint() {
            self.append_membership(membership.without_outgoing(), out);
        } else if newly_committed && !membership.voters.contains(self.id) {
            // Send a last heartbeat, so that the others learn the commit index.
            self.send_heartbeats(out);
            self.become_follower(self.storage.current_term, None, FollowReason::Removed, out);
        }
    }
}
