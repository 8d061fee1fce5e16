//! Leadership transfer (Ongaro's dissertation, section 3.10).
//!
//! The leader stops accepting proposals, brings the target up to date, and asks it to campaign at
//! once. Voters consider the target's request even if they still hear from the leader.

use super::{Campaign, Message, Raft, RaftOutbox, Timer, TransferStep, Why};
use crate::{Refusal, RequestId, Response, Role, Term, Value};
use switchyard_base::ids::ReplicaId;

/// A transfer under way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Transfer {
    pub(super) to: ReplicaId,
    sent_timeout_now: bool,
}

impl<C: Value, S: Value> Raft<C, S> {
    /// Handles a request to transfer leadership to `to`. Each decision is recorded for the trace as
    /// a [`Why`].
    pub(super) fn on_transfer(&mut self, id: RequestId, to: ReplicaId, out: &mut RaftOutbox<C, S>) {
        if self.role != Role::Leader {
            return out.respond(Response::NotLeader { id, leader: self.leader });
        }
        let peer_index = self.leadership.peers.iter().position(|peer| peer.id == to);
        let peer_index = match peer_index {
            Some(index) if self.membership.voters.contains(to) => index,
            _ => {
                out.record_reason(Why::Transfer { to, step: TransferStep::Refused });
                return out.respond(Response::Refused { id, reason: Refusal::NotAVoter });
            }
        };

        out.respond(Response::Transferring { id });
        if self.leadership.transfer.is_some_and(|transfer| transfer.to == to) {
            return;
        }

        self.leadership.transfer = Some(Transfer { to, sent_timeout_now: false });
        out.set_timer(Timer::Transfer, self.params.transfer_timeout, self.params.transfer_timeout);
        out.record_reason(Why::Transfer { to, step: TransferStep::CatchingUp });
        self.advance_transfer(peer_index, out);
        self.send_entries(peer_index, out);
    }

    /// Sends `TimeoutNow` to the transfer's target once it has the whole log.
    pub(super) fn advance_transfer(&mut self, peer_index: usize, out: &mut RaftOutbox<C, S>) {
        let peer = &self.leadership.peers[peer_index];
        let Some(transfer) = &mut self.leadership.transfer else { return };
        if transfer.to != peer.id
            || transfer.sent_timeout_now
            || peer.match_index < self.storage.log.last_index()
        {
            return;
        }
        transfer.sent_timeout_now = true;
        // The target may now be elected before this leader's read lease expires.
        self.leadership.gave_up_lease = true;
        out.record_reason(Why::Transfer { to: peer.id, step: TransferStep::TimeoutNowSent });
        out.send(peer.id, Message::TimeoutNow { term: self.storage.current_term });
    }

    pub(super) fn on_transfer_timeout(&mut self, out: &mut RaftOutbox<C, S>) {
        if let Some(Transfer { to, .. }) = self.leadership.transfer.take() {
            out.record_reason(Why::Transfer { to, step: TransferStep::TimedOut });
        }
    }

    /// Handles `TimeoutNow` by starting an election at once, as the leader requests.
    pub(super) fn on_timeout_now(
        &mut self,
        from: ReplicaId,
        term: Term,
        out: &mut RaftOutbox<C, S>,
    ) {
        let is_candidate_or_leader = matches!(self.role, Role::Candidate | Role::Leader);
        if is_candidate_or_leader || !self.may_campaign() {
            return out.record_reason(Why::Ignored { from: Some(from), term, timer: None });
        }
        out.record_reason(Why::Transfer { to: self.id, step: TransferStep::TimeoutNowTaken });
        self.leader_heard = false;
        self.become_candidate(Campaign::Transfer, out);
    }
}
