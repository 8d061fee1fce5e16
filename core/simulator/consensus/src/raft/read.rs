//! Linearizable reads that need no log entry (Raft paper, section 8; Ongaro's dissertation, section
//! 6.4).
//!
//! A leader does not know by itself that it still leads. It notes its commit index, sends a round
//! of heartbeats, and answers when a quorum has answered the round: no other leader can have been
//! elected before the read was asked. It also must have committed an entry of its own term, or its
//! commit index may be behind that of the leader before.
//!
//! A lease saves the round: a replica that answered a round grants no vote for the shortest
//! election timeout after, so the leader may answer alone for a shorter time than that, counted
//! from when it sent the round. This is an assumption about clocks, and the only place where safety
//! rests on one: the leader's `lease` must be over before `election_timeout_min` is over on any
//! follower's clock.

use super::{Message, Raft, RaftOutbox, ReadRule, Reads, Timer, Why};
use crate::request_handling::PENDING_READS_MAX;
use crate::{Index, Refusal, RequestId, Response, Role, Value, quorum};
use std::collections::VecDeque;
use switchyard_base::ids::ReplicaId;

/// A read that waits for a quorum to answer its heartbeat round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct PendingRead {
    origin: ReadOrigin,
    index: Index,
    round: u64,
}

/// The origin of a read: a local client, or another replica on behalf of its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct ReadOrigin {
    id: RequestId,
    replica: Option<ReplicaId>,
    /// The read mode that the client asked for.
    reads: Reads,
}

/// The reads of a leader.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct ReadQueue {
    /// The reads that wait for their heartbeat round, ordered by round.
    pending: VecDeque<PendingRead>,
    /// The reads that wait until an entry of the current term is committed.
    deferred: Vec<ReadOrigin>,
}

impl ReadQueue {
    pub(super) fn len(&self) -> usize {
        self.pending.len() + self.deferred.len()
    }
}

impl<C: Value, S: Value> Raft<C, S> {
    /// Returns whether an entry of the current term is committed, and with it everything that
    /// earlier leaders committed.
    pub(super) fn committed_in_term(&self) -> bool {
        self.storage.log.term_at(self.commit_index) == Some(self.storage.current_term)
    }

    /// Returns whether this replica holds a lease, so that no other leader can have been elected if
    /// clock drift is within its bound.
    pub(super) fn holds_lease(&self) -> bool {
        let leadership = &self.leadership;
        self.role == Role::Leader
            && self.params.reads == Reads::Lease
            && self.params.leader_stickiness
            && !leadership.gave_up_lease
            && leadership.confirmed_round > leadership.lapsed_round
    }

    pub(super) fn on_read(&mut self, id: RequestId, read_mode: Reads, out: &mut RaftOutbox<C, S>) {
        if read_mode == Reads::Local {
            let index = self.last_applied;
            out.record_reason(Why::ReadConfirmed {
                index,
                rule: ReadRule::Local,
                round: self.leadership.heartbeat_round,
            });
            return out.respond(Response::ReadAt { id, index });
        }
        match (self.role, self.leader) {
            (Role::Leader, _) => {
                self.read_as_leader(ReadOrigin { id, replica: None, reads: read_mode }, out)
            }
            (_, Some(leader)) => {
                out.send(
                    leader,
                    Message::ReadIndex { term: self.storage.current_term, id, reads: read_mode },
                );
            }
            (_, None) => out.respond(Response::NotLeader { id, leader: None }),
        }
    }

    pub(super) fn on_read_index(
        &mut self,
        from: ReplicaId,
        id: RequestId,
        read_mode: Reads,
        out: &mut RaftOutbox<C, S>,
    ) {
        match self.role {
            Role::Leader => {
                self.read_as_leader(ReadOrigin { id, replica: Some(from), reads: read_mode }, out)
            }
            _ => out.send(
                from,
                Message::ReadIndexReply { term: self.storage.current_term, id, index: None },
            ),
        }
    }

    pub(super) fn on_read_index_reply(
        &mut self,
        id: RequestId,
        index: Option<Index>,
        out: &mut RaftOutbox<C, S>,
    ) {
        match index {
            None => out.respond(Response::NotLeader { id, leader: self.leader }),
            Some(_) if self.waiting_reads.len() == PENDING_READS_MAX => {
                out.respond(Response::Refused { id, reason: Refusal::Busy });
            }
            Some(index) => {
                self.waiting_reads.push((id, index));
                self.answer_waiting_reads(out);
            }
        }
    }

    fn read_as_leader(&mut self, origin: ReadOrigin, out: &mut RaftOutbox<C, S>) {
        if self.leadership.reads.len() >= PENDING_READS_MAX {
            return self.answer_read(origin, Err(Refusal::Busy), out);
        }
        if !self.committed_in_term() && self.params.rules.read_after_commit {
            out.record_reason(Why::ReadWaits {
                commit_index: self.commit_index,
                term: self.storage.current_term,
            });
            return self.leadership.reads.deferred.push(origin);
        }
        let index = self.commit_index;
        if origin.reads == Reads::Lease && self.holds_lease() {
            out.record_reason(Why::ReadConfirmed {
                index,
                rule: ReadRule::Lease,
                round: self.leadership.confirmed_round,
            });
            return self.answer_read(origin, Ok(index), out);
        }
        self.begin_heartbeat_round(out);
        self.leadership.reads.pending.push_back(PendingRead {
            origin,
            index,
            round: self.leadership.heartbeat_round,
        });
        self.send_heartbeats(out);
        self.confirm_round(out);
    }

    /// Starts the next heartbeat round.
    pub(super) fn begin_heartbeat_round(&mut self, out: &mut RaftOutbox<C, S>) {
        self.leadership.heartbeat_round += 1;
        if self.params.reads == Reads::Lease {
            out.set_timer(
                Timer::Lease(self.leadership.heartbeat_round),
                self.params.lease,
                self.params.lease,
            );
        }
    }

    /// Processes the reads that arrived before any entry of the current term was committed.
    pub(super) fn resume_deferred_reads(&mut self, out: &mut RaftOutbox<C, S>) {
        if !self.leadership.reads.deferred.is_empty() && self.committed_in_term() {
            for origin in std::mem::take(&mut self.leadership.reads.deferred) {
                self.read_as_leader(origin, out);
            }
        }
    }

    /// Updates the latest heartbeat round that a quorum has answered, and answers the reads that it
    /// confirms.
    pub(super) fn confirm_round(&mut self, out: &mut RaftOutbox<C, S>) {
        let current_round = self.leadership.heartbeat_round;
        let peers = &self.leadership.peers;
        let answered = |id| {
            if id == self.id {
                Index(current_round)
            } else {
                peers
                    .iter()
                    .find(|peer| peer.id == id)
                    .map_or(Index::ZERO, |peer| Index(peer.answered_round))
            }
        };
        let Some(Index(round)) = quorum::quorum_index(&self.quorum_membership(), answered) else {
            return;
        };
        if round <= self.leadership.confirmed_round {
            return;
        }

        // A quorum still followed this leader after these reads arrived, so no later leader had
        // committed anything by then (section 8).
        self.leadership.confirmed_round = round;
        while let Some(pending) =
            self.leadership.reads.pending.pop_front_if(|pending| pending.round <= round)
        {
            out.record_reason(Why::ReadConfirmed {
                index: pending.index,
                rule: ReadRule::QuorumAnswered,
                round,
            });
            self.answer_read(pending.origin, Ok(pending.index), out);
        }
    }

    pub(super) fn on_lease_lapsed(&mut self, round: u64, out: &mut RaftOutbox<C, S>) {
        let held = self.holds_lease();
        self.leadership.lapsed_round = self.leadership.lapsed_round.max(round);
        if held && !self.holds_lease() {
            out.record_reason(Why::LeaseEnded { round });
        }
    }

    fn answer_read(
        &self,
        origin: ReadOrigin,
        result: Result<Index, Refusal>,
        out: &mut RaftOutbox<C, S>,
    ) {
        let ReadOrigin { id, replica, .. } = origin;
        match (replica, result) {
            (Some(to), _) => {
                out.send(
                    to,
                    Message::ReadIndexReply {
                        term: self.storage.current_term,
                        id,
                        index: result.ok(),
                    },
                );
            }
            (None, Ok(index)) => out.respond(Response::ReadAt { id, index }),
            (None, Err(reason)) => out.respond(Response::Refused { id, reason }),
        }
    }

    /// Refuses all queued reads, because a leader that steps down can no longer confirm them.
    pub(super) fn fail_reads(&mut self, out: &mut RaftOutbox<C, S>) {
        let ReadQueue { pending, deferred } = std::mem::take(&mut self.leadership.reads);
        for origin in pending.into_iter().map(|pending| pending.origin).chain(deferred) {
            self.answer_read(origin, Err(Refusal::LeadershipLost), out);
        }
    }

    /// Answers the reads whose index has been applied locally.
    pub(super) fn answer_waiting_reads(&mut self, out: &mut RaftOutbox<C, S>) {
        if self.waiting_reads.is_empty() {
            return;
        }
        let applied = self.last_applied;
        self.waiting_reads.retain(|&(id, index)| {
            if index <= applied {
                out.respond(Response::ReadAt { id, index });
            }
            index > applied
        });
    }
}
