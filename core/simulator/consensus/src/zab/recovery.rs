//! Discovery and synchronization, in which a majority agrees on a new epoch and one history (phases
//! 1 and 2 of the Zab paper, DSN 2011).

use super::{History, Message, Mistake, Phase, Timer, Why, Write, Zab};
use crate::{Index, Outbox, ReplicaSet, Term, Value};
use switchyard_base::ids::ReplicaId;

/// The follower's side.
impl<C: Value, S: Value> Zab<C, S> {
    pub(super) fn follow(&mut self, leader: ReplicaId, out: &mut Outbox<Self>) {
        out.record_reason(Why::Joins { epoch: self.accepted_epoch, leader });
        self.switch_leader(Some(leader), out);
        out.send(leader, Message::FollowerInfo { accepted_epoch: self.accepted_epoch });
    }

    /// Handles `NewEpoch`. Each epoch is promised only once, so that it has at most one leader.
    pub(super) fn on_new_epoch(&mut self, leader: ReplicaId, epoch: Term, out: &mut Outbox<Self>) {
        if epoch < self.accepted_epoch {
            self.give_up(epoch, self.accepted_epoch, out);
        } else if epoch > self.accepted_epoch {
            out.record_reason(Why::PromisedEpoch { epoch, leader });
            self.promise(epoch, out);
            self.phase = Phase::Synchronization;
            out.send(
                leader,
                Message::AckEpoch {
                    epoch,
                    current_epoch: self.current_epoch,
                    history: self.full_history(),
                },
            );
        }
    }

    pub(super) fn on_new_leader(
        &mut self,
        leader: ReplicaId,
        epoch: Term,
        history: History<C, S>,
        out: &mut Outbox<Self>,
    ) {
        if epoch != self.accepted_epoch {
            return self.give_up(epoch, self.accepted_epoch, out);
        }

        // Within an epoch a history only grows: a late `NewLeader` must not remove acknowledged
        // proposals.
        if (epoch, history.last) > (self.current_epoch, self.last_zxid) {
            out.record_reason(Why::TookHistory { epoch, zxid: history.last });
            // A `Mistake` is a deliberate bug that a scenario can enable.
            let history = if self.params.mistake == Some(Mistake::NoTruncation) {
                self.extended_history(history)
            } else {
                history
            };
            let write = self.adopt_history(history, out);
            if self.params.mistake != Some(Mistake::AckBeforeDisk) {
                self.persist(write, out);
            } else if let Some(earlier) = self.deferred_write.replace(write) {
                out.persist(earlier);
            }
        }

        self.phase = self.phase.max(Phase::Synchronization);
        self.params.common.set_timeout(Timer::Failure, out);
        out.send(leader, Message::AckNewLeader { epoch, last: self.history.last_index() });
    }

    pub(super) fn on_commit_leader(&mut self, epoch: Term, commit: Index, out: &mut Outbox<Self>) {
        if self.phase >= Phase::Synchronization
            && epoch == self.current_epoch
            && epoch == self.accepted_epoch
        {
            self.unresponsive = ReplicaSet::EMPTY;
            self.phase = Phase::Broadcast;
            self.params.common.set_timeout(Timer::Failure, out);
            self.history.commit_up_to(commit, out);
        }
    }

    fn give_up(&mut self, epoch: Term, promised: Term, out: &mut Outbox<Self>) {
        out.record_reason(Why::EpochOver { epoch, promised });
        self.start_election(out);
    }

    fn promise(&mut self, epoch: Term, out: &mut Outbox<Self>) {
        self.accepted_epoch = epoch;
        if self.params.mistake != Some(Mistake::EpochForgotten) {
            self.persist(Write::Promise(epoch), out);
        }
        self.params.common.set_timeout(Timer::Failure, out);
    }

    fn full_history(&self) -> History<C, S> {
        History { log: self.history.suffix_after(Index::ZERO), last: self.last_zxid }
    }

    /// Returns this replica's history extended by the entries of `leader_history` that have later
    /// zxids. This reproduces the bug ZOOKEEPER-1154: a DIFF without its TRUNC.
    fn extended_history(&self, leader_history: History<C, S>) -> History<C, S> {
        let mut log = self.full_history().log;
        let epoch = self.history.log().last_term();
        let last = log.last_index();
        if leader_history.log.previous > last {
            return leader_history;
        }
        let indexed_entries = (leader_history.log.previous.next().0..)
            .map(Index)
            .zip(leader_history.log.entries.iter());
        let later = indexed_entries
            .filter(|(index, entry)| (entry.term, *index) > (epoch, last))
            .map(|(_, entry)| entry);
        log.entries = log.entries.iter().chain(later).cloned().collect();
        History { log, last: leader_history.last }
    }

    /// Adopts `history` for the promised epoch, and returns the write to persist.
    fn adopt_history(&mut self, history: History<C, S>, out: &mut Outbox<Self>) -> Write<C, S> {
        self.current_epoch = self.accepted_epoch;
        self.last_zxid = history.last;
        Write::History(self.current_epoch, self.last_zxid, self.history.replace(history.log, out))
    }
}

/// The leader's side.
impl<C: Value, S: Value> Zab<C, S> {
    pub(super) fn start_discovery(&mut self, joined: ReplicaSet, out: &mut Outbox<Self>) {
        out.record_reason(Why::Discovers { epoch: self.accepted_epoch });
        self.switch_leader(Some(self.group.id), out);
        self.followers.joined = joined;
        self.count_joined(out);
    }

    pub(super) fn on_follower_info(
        &mut self,
        from: ReplicaId,
        accepted: Term,
        out: &mut Outbox<Self>,
    ) {
        self.highest_epoch = self.highest_epoch.max(accepted);
        self.followers.joined = self.followers.joined.with(from);
        let epoch = self.accepted_epoch;
        if !self.is_leading() {
            return;
        }
        if !self.followers.has_epoch {
            self.count_joined(out)
        } else if accepted < epoch {
            out.send(from, Message::NewEpoch { epoch })
        } else if accepted == epoch {
            self.connect(from, out)
        } else {
            self.give_up(epoch, accepted, out)
        }
    }

    fn count_joined(&mut self, out: &mut Outbox<Self>) {
        if self.is_quorum(self.followers.joined) {
            // Every established epoch was promised by a quorum, which overlaps this one. So the new
            // epoch is higher than all of them.
            let epoch = self.highest_epoch.max(self.accepted_epoch).next();
            out.record_reason(Why::ProposedEpoch { epoch });
            self.promise(epoch, out);
            self.followers.has_epoch = true;
            out.send_all(self.followers.joined, || Message::NewEpoch { epoch });
            self.count_promises(out);
        }
    }

    /// Registers a follower that has promised this epoch, and sends it the history if that is
    /// already chosen.
    fn connect(&mut self, follower: ReplicaId, out: &mut Outbox<Self>) {
        self.followers.connected = self.followers.connected.with(follower);
        if self.phase > Phase::Discovery {
            out.send(
                follower,
                Message::NewLeader { epoch: self.accepted_epoch, history: self.full_history() },
            );
        }
    }

    pub(super) fn on_ack_epoch(
        &mut self,
        from: ReplicaId,
        current: Term,
        history: History<C, S>,
        out: &mut Outbox<Self>,
    ) {
        self.connect(from, out);
        if self.phase == Phase::Discovery {
            // The epoch in which a history was adopted counts before its last zxid, since a later
            // leader may have discarded proposals that an older history still has.
            let local = (self.current_epoch, self.last_zxid);
            let (epoch, zxid) =
                self.best_history.as_ref().map_or(local, |(_, epoch, best)| (*epoch, best.last));
            if (self.effective_epoch(current), history.last) > (self.effective_epoch(epoch), zxid) {
                self.best_history = Some((from, current, history));
            }
            self.followers.promised = self.followers.promised.with(from);
            self.count_promises(out);
        }
    }

    fn count_promises(&mut self, out: &mut Outbox<Self>) {
        if !self.is_quorum(self.followers.promised) {
            return;
        }

        let (owner, _, history) = self
            .best_history
            .take()
            .unwrap_or_else(|| (self.group.id, self.current_epoch, self.full_history()));
        out.record_reason(Why::ChoseHistory { owner, zxid: history.last });
        let write = self.adopt_history(history, out);
        self.persist(write, out);
        self.phase = Phase::Synchronization;
        self.params.common.set_timeout(Timer::Failure, out);

        let epoch = self.accepted_epoch;
        let history = self.full_history();
        out.send_all(self.followers.connected, || Message::NewLeader {
            epoch,
            history: history.clone(),
        });
        self.count_synchronized(out);
    }

    pub(super) fn on_ack_new_leader(
        &mut self,
        from: ReplicaId,
        last: Index,
        out: &mut Outbox<Self>,
    ) {
        if self.phase == Phase::Discovery {
            return;
        }

        self.followers.connected = self.followers.connected.with(from);
        self.followers.synchronized = self.followers.synchronized.with(from);
        if self.phase == Phase::Synchronization {
            return self.count_synchronized(out);
        }

        self.on_ack(from, last, out);
        let commit = if self.params.mistake == Some(Mistake::CommitAcked) {
            last
        } else {
            self.history.commit_index()
        };
        out.send(from, Message::CommitLeader { epoch: self.accepted_epoch, commit });
    }

    fn count_synchronized(&mut self, out: &mut Outbox<Self>) {
        if !self.is_quorum(self.followers.synchronized) {
            return;
        }

        // A quorum has stored the history under this epoch, so every later leader will find it, and
        // all of it can be committed.
        let epoch = self.accepted_epoch;
        let commit = self.history.last_index();
        out.record_reason(Why::Leads {
            epoch,
            quorum: self.followers.synchronized.with(self.group.id),
        });
        self.phase = Phase::Broadcast;
        self.history.commit_up_to(commit, out);
        out.send_all(self.followers.synchronized, || Message::CommitLeader { epoch, commit });
        out.announce_leadership(epoch);

        out.cancel_timer(Timer::Failure);
        self.params.common.set_heartbeat(Timer::Heartbeat, out);
        self.schedule_quorum_check(out);
        // The first ping is sent one heartbeat interval from now, so its replies may miss the first
        // quorum check. Count the followers that have just answered instead.
        self.followers.heard = self.followers.synchronized;
        self.unresponsive = ReplicaSet::EMPTY;
    }
}
