//! Normal operation and state transfer ("Viewstamped Replication Revisited", sections 4.1 and 5.2).

use super::{Message, State, Timer, Vr, Why};
use crate::request_handling::{CommitWaiters, Serve};
use crate::{Edit, Entries, Index, Outbox, Value};
use switchyard_base::ids::ReplicaId;

impl<C: Value, S: Value> Serve for Vr<C, S> {
    fn replicate(&mut self, entries: Entries<C>, out: &mut Outbox<Self>) {
        // `numbers` holds the replica's durable counters, such as its view number.
        let view = self.numbers.view;
        let first = self.log.last_index().next();
        let commit = self.log.commit_index();
        out.send_all(self.group.others(), || Message::Prepare {
            view,
            first,
            entries: entries.clone(),
            commit,
        });
        self.params.common.set_heartbeat(Timer::Heartbeat, out);
        self.append(entries, out);
        if self.group.others().is_empty() {
            self.count_acks(out);
        }
    }

    /// Starts a change to the next view in which this replica is the primary.
    fn campaign(&mut self, out: &mut Outbox<Self>) {
        let next_turn =
            (self.numbers.view + 1..).find(|view| self.primary_of(*view) == self.group.id);
        if self.mode != super::Mode::Recovering
            && let Some(view) = next_turn
        {
            self.change_view(view, out);
        }
    }

    fn compact(&mut self, index: Index, state: S, out: &mut Outbox<Self>) {
        if let Some(edit) = self.log.compact(index, state) {
            // `Why` is the reason for a decision, recorded to explain the run.
            out.record_reason(Why::Compacted { op: index });
            self.persist_log(edit, out);
        }
    }

    fn commit_waiters(&mut self) -> &mut CommitWaiters {
        &mut self.commit_waiters
    }
}

impl<C: Value, S: Value> Vr<C, S> {
    fn append(&mut self, entries: Entries<C>, out: &mut Outbox<Self>) {
        let keeps_log_on_disk = self.params.disk;
        if keeps_log_on_disk {
            self.persist_log(Edit::Append(entries.clone()), out);
        }
        self.log.append(entries);
    }

    /// Does the checks common to a `Prepare` and a `Commit` from the primary of `view`. Returns
    /// whether this replica is already a backup in that view.
    fn on_primary_message(
        &mut self,
        primary: ReplicaId,
        view: u64,
        out: &mut Outbox<Self>,
    ) -> bool {
        if view < self.numbers.view {
            return false;
        }
        // The primary is alive, so restart the timer that detects its failure.
        self.params.common.set_timeout(Timer::Failure, out);
        if !self.is_normal_in(view) {
            // The view change may have replaced what is not committed. The old log stays until the
            // new one is here, because the next view change may need it.
            out.record_reason(Why::MissedView { view, op: self.log.commit_index() });
            self.advance_view(view, out);
            out.send(primary, Message::GetState { view, op: self.log.commit_index() });
        }
        self.is_normal_in(view)
    }

    fn catch_up(&self, primary: ReplicaId, out: &mut Outbox<Self>) {
        out.record_reason(Why::MissedOperations { op: self.log.last_index() });
        out.send(primary, Message::GetState { view: self.numbers.view, op: self.log.last_index() });
    }

    pub(super) fn on_prepare(
        &mut self,
        from: ReplicaId,
        view: u64,
        first: Index,
        mut entries: Entries<C>,
        commit: Index,
        out: &mut Outbox<Self>,
    ) {
        if !self.on_primary_message(from, view, out) {
            return;
        }
        if first > self.log.last_index().next() {
            self.catch_up(from, out);
        } else {
            entries.advance(self.log.last_index().next().since(first) as usize);
            if !entries.is_empty() {
                self.append(entries, out);
            }
            out.send(from, Message::PrepareOk { view, op: self.log.last_index() });
        }
        self.log.commit_up_to(commit, out);
    }

    pub(super) fn on_commit(
        &mut self,
        from: ReplicaId,
        view: u64,
        commit: Index,
        out: &mut Outbox<Self>,
    ) {
        if self.on_primary_message(from, view, out) {
            self.log.commit_up_to(commit, out);
            if commit > self.log.last_index() {
                self.catch_up(from, out);
            }
        }
    }

    pub(super) fn on_prepare_ok(
        &mut self,
        from: ReplicaId,
        view: u64,
        op: Index,
        out: &mut Outbox<Self>,
    ) {
        if self.is_normal_in(view) {
            self.acks.record_ack(from, op);
            if op > self.log.commit_index() && self.is_primary() {
                self.count_acks(out);
            }
        }
    }

    pub(super) fn count_acks(&mut self, out: &mut Outbox<Self>) {
        let op = self.acks.majority_index(self.group, self.log.last_index());
        if self.log.commit_up_to(op, out) {
            out.record_reason(Why::Executed { op });
        }
        self.commit_waiters.advance(self.log.commit_index(), out);
    }

    /// Sends heartbeats. A backup that lacks an uncommitted operation is sent the last operation
    /// again, and then asks for any earlier ones.
    pub(super) fn on_heartbeat(&self, out: &mut Outbox<Self>) {
        let view = self.numbers.view;
        let last = self.log.last_index();
        let commit = self.log.commit_index();
        for backup in self.group.others().iter() {
            out.send_with(backup, || {
                if self.acks.get(backup).max(commit) < last {
                    Message::Prepare {
                        view,
                        first: last,
                        entries: self.log.log().entries(last, 1),
                        commit,
                    }
                } else {
                    Message::Commit { view, commit }
                }
            });
        }
        self.params.common.set_heartbeat(Timer::Heartbeat, out);
    }

    pub(super) fn on_get_state(
        &self,
        from: ReplicaId,
        view: u64,
        op: Index,
        out: &mut Outbox<Self>,
    ) {
        if self.is_normal_in(view) {
            out.send(from, Message::NewState { view, state: self.state_after(op) });
        }
    }

    pub(super) fn on_new_state(&mut self, view: u64, state: State<C, S>, out: &mut Outbox<Self>) {
        // The new entries must continue a prefix that is known to be right. After a missed view
        // change, that is only the committed prefix.
        let trusted =
            if self.is_normal_in(view) { self.log.last_index() } else { self.log.commit_index() };
        if state.log.checkpoint.is_none() && state.log.previous > trusted {
            return;
        }

        if !self.is_normal_in(view) {
            self.on_start_view(view, state, out);
        } else if state.log.last_index() > self.log.last_index() {
            self.adopt_state(state, out);
        }
    }

    /// Adopts the log of `state`. A backup then acknowledges its uncommitted operations to the
    /// primary.
    pub(super) fn adopt_state(&mut self, state: State<C, S>, out: &mut Outbox<Self>) {
        let edit = self.log.replace(state.log, out);
        self.persist_log(edit, out);
        self.log.commit_up_to(state.commit, out);
        if !self.is_primary() && self.log.last_index() > state.commit {
            out.send(
                self.primary(),
                Message::PrepareOk { view: self.numbers.view, op: self.log.last_index() },
            );
        }
    }
}
