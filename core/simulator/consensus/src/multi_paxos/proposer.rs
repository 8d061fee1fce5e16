//! The proposer: phase 1 once, the recovery of open (not yet chosen) instances, and phase 2 for
//! each command.

use super::instances::Instance;
use super::{Message, Mistake, MultiPaxos, Report, Timer, Why, Write};
use crate::request_handling::{CommitWaiters, Serve};
use crate::{
    Ballot, Checkpoint, Entries, Entry, Index, Outbox, Payload, Protocol as _, Role, Value,
};
use switchyard_base::ids::ReplicaId;

impl<C: Value, S: Value> Serve for MultiPaxos<C, S> {
    #[inline]
    fn replicate(&mut self, entries: Entries<C>, out: &mut Outbox<Self>) {
        let ballot = self.state.promised;
        let first = self.state.last_index().next();
        let commit = self.commit;
        let last = self.state.last_index().plus(entries.len());
        if self.last_sent.next() == first && last <= self.window_end() {
            out.send_all(self.group.others(), || Message::Accept {
                ballot,
                first,
                entries: entries.clone(),
                commit,
            });
            self.last_sent = last;
        }
        self.accept(ballot, first, entries, out);
        self.propose_accepted(out);
    }

    fn campaign(&mut self, out: &mut Outbox<Self>) {
        let ballot = self.state.promised.max(self.outbid_by).next_round_for(self.group.id);
        let first = self.commit.next();
        out.record_reason(Why::Prepared { ballot, first });
        self.persist(Write::Promise(ballot), out);

        self.role = Role::Candidate;
        self.leader = None;
        self.promises = self.group.only_self();
        self.reported_values.clear();

        // `Timer::Failure` is the election timeout.
        self.params.common.set_timeout(Timer::Failure, out);
        out.send_all(self.group.others(), || Message::Prepare { ballot, first });
        self.count_promises(out);
    }

    fn compact(&mut self, index: Index, state: S, out: &mut Outbox<Self>) {
        if index <= self.commit
            && let Some(&Entry { term, .. }) = self.entry(index)
        {
            out.record_reason(Why::Compacted { instance: index });
            self.persist(Write::Compact(Checkpoint { index, term, state }), out);
        }
    }

    /// Returns the actions that wait for the commit index to advance.
    fn commit_waiters(&mut self) -> &mut CommitWaiters {
        &mut self.commit_waiters
    }
}

impl<C: Value, S: Value> MultiPaxos<C, S> {
    pub(super) fn on_promise(
        &mut self,
        from: ReplicaId,
        ballot: Ballot,
        report: Report<C, S>,
        out: &mut Outbox<Self>,
    ) {
        if self.role == Role::Candidate
            && ballot == self.state.promised
            && !self.promises.contains(from)
        {
            self.promises = self.promises.with(from);
            self.install_checkpoint(report.checkpoint, out);
            self.reported_values.extend(report.accepted);
            self.count_promises(out);
        }
    }

    fn count_promises(&mut self, out: &mut Outbox<Self>) {
        if !self.group.is_majority(self.promises) {
            return;
        }

        let ballot = self.state.promised;
        out.record_reason(Why::Leads { ballot, promises: self.promises });
        self.role = Role::Leader;
        self.leader = Some(self.group.id);
        self.last_sent = self.commit;
        out.cancel_timer(Timer::Failure);
        self.on_heartbeat(out);

        self.recover(out);
        self.commit_waiters.announce_leadership_after(ballot.0, self.state.last_index());
        self.commit_waiters.advance(self.commit, out);
        self.propose_accepted(out);
    }

    /// Accepts in each open instance the value of the highest ballot that was reported, or else a
    /// no-op.
    fn recover(&mut self, out: &mut Outbox<Self>) {
        // If a value was chosen, some acceptor of every majority has accepted it, and every higher
        // ballot proposes it again. So only the highest ballot's value is safe.
        let adopts_reported_values = self.params.mistake != Some(Mistake::NoAdoption);
        for (index, ballot, entry) in std::mem::take(&mut self.reported_values) {
            if self.state.get(index).is_none_or(|local| {
                adopts_reported_values && !local.chosen && local.ballot < ballot
            }) {
                self.state.accept(ballot, index, Entries::one(entry));
            }
        }

        // Nothing was chosen in an instance without a report. A no-op fills that hole, which would
        // otherwise keep all later commands from being applied.
        let ballot = self.state.promised;
        let mut values = 0;
        let mut holes = 0;
        for index in (self.commit.next().0..=self.state.last_index().0).map(Index) {
            let (count, entry) = match self.state.get(index) {
                Some(instance) if instance.chosen => continue,
                Some(instance) => (&mut values, instance.entry.clone()),
                None => (&mut holes, Entry { term: ballot.0, payload: Payload::Noop }),
            };
            *count += 1;
            self.accept(ballot, index, Entries::one(entry), out);
        }

        if values > 0 {
            out.record_reason(Why::Adopted { values });
        }
        if holes > 0 {
            out.record_reason(Why::FilledHoles { holes });
        }
    }

    fn window_end(&self) -> Index {
        self.commit.plus(self.params.window as usize)
    }

    /// Proposes the instances that the leader has accepted itself. In a cluster of one replica,
    /// they are chosen at once.
    #[inline]
    fn propose_accepted(&mut self, out: &mut Outbox<Self>) {
        if self.group.others().is_empty() {
            self.on_accepted(
                self.group.id,
                self.state.promised,
                self.commit.next(),
                self.state.last_index(),
                out,
            )
        } else {
            self.fill_window(out)
        }
    }

    #[inline]
    fn fill_window(&mut self, out: &mut Outbox<Self>) {
        let end = self.window_end().min(self.state.last_index());
        if self.last_sent < end {
            self.send_open(self.last_sent.next(), end, out);
            self.last_sent = end;
        }
    }

    /// Sends each acceptor the open instances that it has not accepted, consecutive ones in one
    /// message.
    fn send_open(&self, from: Index, end: Index, out: &mut Outbox<Self>) {
        let ballot = self.state.promised;
        let commit = self.commit;
        for to in self.group.others().iter() {
            let is_open = |instance: Instance<C>| {
                instance.ballot == ballot && !instance.chosen && !instance.acceptors.contains(to)
            };
            let mut first = from;
            for index in (from.0..=end.next().0).map(Index) {
                if index > end || !self.state.get(index).is_some_and(is_open) {
                    if first < index {
                        let entries = self.state.values(first, index.previous());
                        out.send(to, Message::Accept { ballot, first, entries, commit });
                    }
                    first = index.next();
                }
            }
        }
    }

    #[inline]
    pub(super) fn on_accepted(
        &mut self,
        from: ReplicaId,
        ballot: Ballot,
        first: Index,
        last: Index,
        out: &mut Outbox<Self>,
    ) {
        if self.role != Role::Leader || ballot != self.state.promised || last <= self.commit {
            return;
        }

        let mut index = first;
        let mut chosen = None;
        while index <= last {
            // A run is a range of consecutive instances that differ only in their values.
            if let Some(run) = self.state.run_mut(index, last) {
                index = run.last;
                if run.ballot == ballot && !run.chosen {
                    run.acceptors = run.acceptors.with(from);
                    run.chosen = self.group.is_majority(run.acceptors.with(self.group.id));
                    if run.chosen {
                        chosen = Some(index);
                    }
                }
            }
            index = index.next();
        }

        let Some(instance) = chosen else { return };
        if !self.apply_chosen(out) {
            return out.record_reason(Why::ChosenAhead { instance, open: self.commit.next() });
        }
        out.record_reason(Why::Chosen { instance: self.commit });
        self.commit_waiters.advance(self.commit, out);
        self.fill_window(out);
    }

    pub(super) fn on_heartbeat(&mut self, out: &mut Outbox<Self>) {
        out.send_all(self.group.others(), || Message::Commit {
            ballot: self.state.promised,
            commit: self.commit,
        });
        self.send_open(self.commit.next(), self.last_sent, out);
        self.params.common.set_heartbeat(Timer::Heartbeat, out);
    }

    pub(super) fn on_nack(&mut self, promised: Ballot, out: &mut Outbox<Self>) {
        self.outbid_by = self.outbid_by.max(promised);
        if self.role != Role::Follower && promised > self.state.promised {
            out.record_reason(Why::Outbid { ballot: self.state.promised, by: promised });
            self.step_down(out);
        }
    }
}
