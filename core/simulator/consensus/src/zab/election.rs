//! Zab's fast leader election, which ranks candidates by epoch and by last transaction ID (zxid).
//! It only picks a prospective leader: safety rests on the phases after it.
//!
//! ZooKeeper's connections break in both directions at once. Here a replica may be able to send
//! while it hears nothing, so two rules are added: a candidate that did not answer is passed over,
//! and new rounds cannot keep a vote from settling (becoming final).

use super::{Followers, Message, Mistake, Phase, Timer, Vote, Why, Zab};
use crate::{Outbox, ReplicaSet, Term, Value};
use switchyard_base::ids::ReplicaId;

/// A replica's vote in a round.
#[derive(Clone, Debug, Hash)]
pub(super) struct Election {
    round: u64,
    pub vote: Vote,
    /// The other replicas with the same vote.
    pub agreeing: ReplicaSet,
    /// Whether the vote has a majority and is waiting for `Timer::Settle`, in case a better vote
    /// arrives.
    settling: bool,
}

impl Election {
    pub fn new(round: u64, vote: Vote) -> Self {
        Self { round, vote, agreeing: ReplicaSet::EMPTY, settling: false }
    }
}

impl<C: Value, S: Value> Zab<C, S> {
    /// Returns the epoch by which a history is ranked: `current_epoch`, unless the deliberate bug
    /// `ZxidOnly` ignores it.
    pub(super) fn effective_epoch(&self, current_epoch: Term) -> Term {
        if self.params.mistake == Some(Mistake::ZxidOnly) { Term(0) } else { current_epoch }
    }

    fn vote_for_self(&self) -> Vote {
        Vote {
            epoch: self.effective_epoch(self.current_epoch),
            zxid: self.last_zxid,
            id: self.group.id,
        }
    }

    /// Leaves the current role and enters discovery under `leader`, or the election if `leader` is
    /// `None`.
    pub(super) fn switch_leader(&mut self, leader: Option<ReplicaId>, out: &mut Outbox<Self>) {
        self.phase = if leader.is_some() { Phase::Discovery } else { Phase::Election };
        self.leader = leader;
        self.followers = Followers::default();
        self.best_history = None;
        self.was_interrupted = false;
        self.commit_waiters.cancel_all(out);
        for timer in [Timer::Settle, Timer::Heartbeat, Timer::Quorum] {
            out.cancel_timer(timer);
        }
        self.params.common.set_timeout(Timer::Failure, out);
    }

    /// Starts a new election, because the present phase has made no progress.
    pub(super) fn on_timeout(&mut self, out: &mut Outbox<Self>) {
        self.unresponsive = match self.leader {
            Some(leader) if self.phase == Phase::Discovery && !self.is_leading() => {
                self.unresponsive.with(leader)
            }
            // A majority may need the candidates that were passed over.
            _ => ReplicaSet::EMPTY,
        };
        self.start_election(out);
    }

    pub(super) fn start_election(&mut self, out: &mut Outbox<Self>) {
        // The replica looks for a leader, as in ZooKeeper's LOOKING state.
        out.record_reason(Why::Looks { epoch: self.accepted_epoch, zxid: self.last_zxid });
        self.switch_leader(None, out);
        self.election = Election::new(self.election.round + 1, self.vote_for_self());
        self.broadcast_vote(out);
        self.count_votes(out);
    }

    pub(super) fn broadcast_vote(&self, out: &mut Outbox<Self>) {
        let Election { round, vote, .. } = self.election;
        out.send_all(self.group.others(), || Message::Vote { round, vote });
        self.params.common.set_heartbeat(Timer::Heartbeat, out);
    }

    pub(super) fn on_vote(
        &mut self,
        from: ReplicaId,
        round: u64,
        vote: Vote,
        out: &mut Outbox<Self>,
    ) {
        if self.is_leading() {
            return out.send(from, Message::Leading);
        }
        if self.phase != Phase::Election || self.unresponsive.contains(vote.id) {
            return;
        }

        let current = (self.election.round, self.election.vote);
        if (round, vote) < current {
            let (current_round, current_vote) = current;
            return out.send(from, Message::Vote { round: current_round, vote: current_vote });
        }

        if (round, vote) > current {
            // A new round without a better vote may interrupt the settling only once.
            let interrupts = self.election.settling && vote <= self.election.vote;
            if interrupts && self.was_interrupted {
                return;
            }
            self.was_interrupted |= interrupts;
            self.election = Election::new(round, vote.max(self.vote_for_self()));
            if self.election.vote == vote {
                out.record_reason(Why::ChangedVote { candidate: vote.id, zxid: vote.zxid });
            }
            out.cancel_timer(Timer::Settle);
            self.params.common.set_timeout(Timer::Failure, out);
            self.broadcast_vote(out);
        }

        if self.election.vote == vote {
            self.election.agreeing = self.election.agreeing.with(from);
            self.count_votes(out);
        }
    }

    fn count_votes(&mut self, out: &mut Outbox<Self>) {
        if !self.election.settling && self.is_quorum(self.election.agreeing) {
            self.election.settling = true;
            out.cancel_timer(Timer::Failure);
            out.set_timer(Timer::Settle, self.params.settle, self.params.settle);
        }
    }

    pub(super) fn on_vote_final(&mut self, out: &mut Outbox<Self>) {
        match self.election.vote.id {
            // Followers whose votes settled sooner have joined already.
            id if id == self.group.id => self.start_discovery(self.followers.joined, out),
            leader => self.follow(leader, out),
        }
    }
}
