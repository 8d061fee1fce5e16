//! The Multi-Paxos learner, which finds out which instances (log positions) are chosen and applies
//! them in order. Instances are stored in runs: consecutive ones that differ only in their values.

use super::{Message, Mistake, MultiPaxos, Why, Write};
use crate::{Ballot, Checkpoint, Entry, Index, Outbox, Payload, Role, Suffix, Term, Value};
use switchyard_base::ids::ReplicaId;

impl<C: Value, S: Value> MultiPaxos<C, S> {
    /// Marks the run of instances at `index` as chosen, after the leader of `ballot` has announced
    /// that all instances up to `commit` are. A value accepted in another ballot is not marked,
    /// because it may differ from the leader's. Returns the run's last index if the run is now
    /// chosen.
    #[inline]
    pub(super) fn mark_chosen(
        &mut self,
        index: Index,
        commit: Index,
        ballot: Ballot,
    ) -> Option<Index> {
        let Some(run) = self.state.run_mut(index, commit) else {
            let skips_holes = self.params.mistake == Some(Mistake::HolesIgnored);
            return (skips_holes && self.skip_hole(index)).then_some(index);
        };
        // A `Mistake` is a deliberate bug.
        run.chosen |= run.ballot == ballot || self.params.mistake == Some(Mistake::CommitAnyBallot);
        run.chosen.then_some(run.last)
    }

    /// Implements the deliberate bug `holes_ignored`: treats a missing instance as a no-op instead
    /// of asking for its value. Returns `false` at the end of the log, which is not a hole.
    #[cold]
    fn skip_hole(&mut self, index: Index) -> bool {
        let is_hole = index < self.state.last_index();
        if is_hole {
            self.state.learn(index, Entry { term: Term(0), payload: Payload::Noop });
        }
        is_hole
    }

    pub(super) fn on_commit(
        &mut self,
        from: ReplicaId,
        ballot: Ballot,
        commit: Index,
        out: &mut Outbox<Self>,
    ) {
        // Refuse a ballot below the promised one.
        if !self.admit_ballot(from, ballot, out) {
            return;
        }
        self.leader = Some(from);
        let mut index = self.commit.next();
        while index <= commit.min(self.state.last_index()) {
            index = self.mark_chosen(index, commit, ballot).unwrap_or(index).next();
        }
        self.apply_chosen(out);
        if self.commit < commit {
            out.send(from, Message::Learn { first: self.commit.next() });
        }
    }

    pub(super) fn on_learn(&self, from: ReplicaId, first: Index, out: &mut Outbox<Self>) {
        if first <= self.commit {
            let checkpoint =
                self.state.checkpoint.clone().filter(|checkpoint| first <= checkpoint.index);
            let previous = first.previous().max(self.state.base_index());
            let entries = self.state.values(previous.next(), self.commit);
            out.send(from, Message::Values(Box::new(Suffix { checkpoint, previous, entries })));
        }
    }

    pub(super) fn on_values(
        &mut self,
        from: ReplicaId,
        values: Suffix<C, S>,
        out: &mut Outbox<Self>,
    ) {
        // A leader must not learn values: its `Commit` confirms the values of its own ballot, and
        // those of a later ballot may differ.
        if self.role == Role::Leader || values.last_index() <= self.commit {
            return;
        }
        out.record_reason(Why::Learned { instance: values.last_index(), from });
        self.install_checkpoint(values.checkpoint, out);
        for (offset, entry) in
            values.entries.iter().enumerate().skip(self.commit.since(values.previous) as usize)
        {
            self.state.learn(values.previous.plus(offset + 1), entry.clone());
        }
        self.apply_chosen(out);
    }

    pub(super) fn install_checkpoint(
        &mut self,
        checkpoint: Option<Checkpoint<S>>,
        out: &mut Outbox<Self>,
    ) {
        if let Some(checkpoint) = checkpoint.filter(|checkpoint| checkpoint.index > self.commit) {
            out.record_reason(Why::Restored { instance: checkpoint.index });
            out.restore(checkpoint.index, checkpoint.state.clone());
            self.commit = checkpoint.index;
            self.persist(Write::Compact(checkpoint), out);
            self.apply_chosen(out);
        }
    }

    /// Applies instances up to the first that is not known to be chosen. Returns whether any were
    /// applied.
    #[inline]
    pub(super) fn apply_chosen(&mut self, out: &mut Outbox<Self>) -> bool {
        let first = self.commit.next();
        while let Some(run) = self.state.run_at(self.commit.next()).filter(|run| run.chosen) {
            self.commit = run.last;
        }
        // Some outboxes keep only messages and responses, so the other effects need not be built.
        if out.keeps_all_effects() && first <= self.commit {
            out.apply(first, self.state.values(first, self.commit));
            if (1..=self.commit.since(self.state.base_index()))
                .contains(&self.params.common.snapshot_entries)
            {
                out.request_snapshot(self.commit);
            }
        }
        first <= self.commit
    }
}
