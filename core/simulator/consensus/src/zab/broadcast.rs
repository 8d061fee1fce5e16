//! Zab's broadcast phase, with `Propose`, `Ack` and `Commit` (phase 3 of the Zab paper, DSN 2011),
//! and the heartbeats by which leader and followers detect each other's failure.

use super::{Message, Mistake, Phase, Timer, Why, Write, Zab, Zxid};
use crate::request_handling::{CommitWaiters, Serve};
use crate::{Edit, Entries, Index, Outbox, ReplicaSet, Value};
use switchyard_base::ids::ReplicaId;

/// The operations that serve client requests. `C` is a command, and `S` a snapshot of the state
/// machine.
impl<C: Value, S: Value> Serve for Zab<C, S> {
    fn replicate(&mut self, entries: Entries<C>, out: &mut Outbox<Self>) {
        let zxid = self.last_zxid.plus(self.current_epoch, 1);
        out.send_all(self.followers.connected, || Message::Propose {
            zxid,
            entries: entries.clone(),
        });
        self.append(entries, out);
        if self.group.others().is_empty() {
            self.count_acks(out);
        }
    }

    fn campaign(&mut self, out: &mut Outbox<Self>) {
        out.send_all(self.group.others(), || Message::Nominate);
        self.start_discovery(ReplicaSet::EMPTY, out);
    }

    fn compact(&mut self, index: Index, state: S, out: &mut Outbox<Self>) {
        if let Some(edit) = self.history.compact(index, state) {
            out.record_reason(Why::Compacted { index });
            self.persist(Write::History(self.current_epoch, self.last_zxid, edit), out);
        }
    }

    fn commit_waiters(&mut self) -> &mut CommitWaiters {
        &mut self.commit_waiters
    }
}

impl<C: Value, S: Value> Zab<C, S> {
    /// Returns the log index of a transaction of the current epoch, or 0 if the history lacks it.
    pub(super) fn index_of(&self, zxid: Zxid) -> Index {
        let distance_from_end =
            self.last_zxid.plus(zxid.epoch, 0).counter.checked_sub(zxid.counter);
        distance_from_end.map_or(Index::ZERO, |distance_from_end| {
            Index(self.history.last_index().0.saturating_sub(distance_from_end))
        })
    }

    fn append(&mut self, entries: Entries<C>, out: &mut Outbox<Self>) {
        self.last_zxid = self.last_zxid.plus(self.current_epoch, entries.len());
        // Skip the clone if the outbox discards disk writes.
        if out.keeps_all_effects() {
            self.persist(
                Write::History(self.current_epoch, self.last_zxid, Edit::Append(entries.clone())),
                out,
            );
        }
        self.history.append(entries);
    }

    pub(super) fn on_propose(
        &mut self,
        from: ReplicaId,
        zxid: Zxid,
        entries: Entries<C>,
        out: &mut Outbox<Self>,
    ) {
        let follows_sender = self.leader == Some(from)
            && zxid.epoch == self.accepted_epoch
            && self.phase > Phase::Discovery;
        // A mistake is a deliberately injected bug. `TwoEpochs` accepts proposals from a leader
        // that is no longer followed.
        if zxid.epoch != self.current_epoch
            || !(follows_sender || self.params.mistake == Some(Mistake::TwoEpochs))
        {
            return;
        }
        let next = self.last_zxid.plus(zxid.epoch, 1);
        if zxid == next {
            self.append(entries, out);
            out.send(from, Message::Ack { zxid: self.last_zxid });
            if self.phase == Phase::Broadcast {
                self.params.common.set_timeout(Timer::Failure, out);
            }
        } else if zxid > next && follows_sender {
            self.reconnect(from, out);
        }
    }

    fn reconnect(&mut self, leader: ReplicaId, out: &mut Outbox<Self>) {
        out.record_reason(Why::MissedProposal { zxid: self.last_zxid });
        self.follow(leader, out);
    }

    pub(super) fn on_ack(&mut self, from: ReplicaId, index: Index, out: &mut Outbox<Self>) {
        self.followers.heard = self.followers.heard.with(from);
        self.followers.acks.record_ack(from, index);
        if self.phase == Phase::Broadcast && index > self.history.commit_index() {
            self.count_acks(out);
        }
    }

    fn count_acks(&mut self, out: &mut Outbox<Self>) {
        let last = self.history.last_index();
        let commit = self.followers.acks.majority_index(self.group, last);
        if self.history.commit_up_to(commit, out) {
            let zxid = Zxid {
                counter: self.last_zxid.counter.saturating_sub(last.since(commit)),
                ..self.last_zxid
            };
            out.record_reason(Why::Delivered { zxid });
            out.send_all(self.followers.connected, || Message::Commit { zxid });
            self.commit_waiters.advance(commit, out);
        }
    }

    pub(super) fn ping(&self, out: &mut Outbox<Self>) {
        let epoch = self.current_epoch;
        let last = self.history.last_index();
        let commit = self.history.commit_index();
        out.send_all(self.followers.synchronized, || Message::Ping { epoch, last, commit });
        self.params.common.set_heartbeat(Timer::Heartbeat, out);
    }

    pub(super) fn on_ping(
        &mut self,
        leader: ReplicaId,
        last: Index,
        commit: Index,
        out: &mut Outbox<Self>,
    ) {
        if last > self.history.last_index() {
            return self.reconnect(leader, out);
        }
        self.history.commit_up_to(commit, out);
        self.params.common.set_timeout(Timer::Failure, out);
        out.send(
            leader,
            Message::Pong { epoch: self.current_epoch, last: self.history.last_index() },
        );
    }

    pub(super) fn schedule_quorum_check(&mut self, out: &mut Outbox<Self>) {
        self.followers.heard = ReplicaSet::EMPTY;
        let [shortest, _] = self.params.common.timeout;
        out.set_timer(Timer::Quorum, shortest, shortest);
    }

    /// Steps down unless a quorum has been heard from since the last check.
    pub(super) fn check_quorum(&mut self, out: &mut Outbox<Self>) {
        if self.is_quorum(self.followers.heard) {
            return self.schedule_quorum_check(out);
        }
        out.record_reason(Why::LostQuorum { heard: self.followers.heard.with(self.group.id) });
        self.start_election(out);
    }
}
