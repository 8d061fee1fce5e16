//! The acceptor: it promises and accepts every ballot that is not below its promise.

use super::{Message, Mistake, MultiPaxos, Report, Timer, Why, Write};
use crate::{Ballot, Entries, Index, Outbox, Role, Value};
use switchyard_base::ids::ReplicaId;

impl<C: Value, S: Value> MultiPaxos<C, S> {
    /// Checks a proposer's `ballot` against the promise, and raises the promise if `ballot` is
    /// higher. Returns `false` if the ballot is refused, and otherwise restarts the timeout for the
    /// leader's failure.
    #[inline]
    pub(super) fn admit_ballot(
        &mut self,
        from: ReplicaId,
        ballot: Ballot,
        out: &mut Outbox<Self>,
    ) -> bool {
        if ballot != self.state.promised {
            return self.admit_new_ballot(from, ballot, out);
        }
        self.params.common.set_timeout(Timer::Failure, out);
        true
    }

    #[cold]
    fn admit_new_ballot(
        &mut self,
        from: ReplicaId,
        ballot: Ballot,
        out: &mut Outbox<Self>,
    ) -> bool {
        let promised = self.state.promised;
        if ballot < promised {
            out.record_reason(Why::Refused { ballot, promised });
            out.send(from, Message::Nack { ballot, promised });
            return false;
        }

        // The promise has to survive a crash, since the proposer relies on this acceptor refusing
        // every lower ballot.
        out.record_reason(Why::Promised { ballot, proposer: from });
        self.persist(Write::Promise(ballot), out);
        self.step_down(out);
        true
    }

    pub(super) fn step_down(&mut self, out: &mut Outbox<Self>) {
        self.role = Role::Follower;
        self.leader = None;
        self.commit_waiters.cancel_all(out);
        out.cancel_timer(Timer::Heartbeat);
        self.params.common.set_timeout(Timer::Failure, out);
    }

    pub(super) fn on_prepare(
        &mut self,
        from: ReplicaId,
        ballot: Ballot,
        first: Index,
        out: &mut Outbox<Self>,
    ) {
        if !self.admit_ballot(from, ballot, out) {
            return;
        }

        // Compacted instances cannot be reported, so the checkpoint stands for them. Without it,
        // the proposer would take them for holes.
        let accepted = self
            .state
            .instances_from(first)
            .filter(|(_, instance)| instance.ballot != Ballot::NONE);
        let report = Report {
            checkpoint: self
                .state
                .checkpoint
                .clone()
                .filter(|checkpoint| first <= checkpoint.index),
            accepted: accepted
                .map(|(index, instance)| (index, instance.ballot, instance.entry.clone()))
                .collect(),
        };
        out.send(from, Message::Promise { ballot, report: Box::new(report) });
    }

    #[inline]
    pub(super) fn on_accept(
        &mut self,
        from: ReplicaId,
        ballot: Ballot,
        first: Index,
        entries: Entries<C>,
        commit: Index,
        out: &mut Outbox<Self>,
    ) {
        // A deliberate bug that can be enabled: the promise does not cover new instances.
        let ignores_promise = self.params.mistake == Some(Mistake::PromisePerInstance)
            && ballot < self.state.promised
            && self.role == Role::Follower
            && first > self.state.last_index();
        if !ignores_promise && !self.admit_ballot(from, ballot, out) {
            return;
        }

        self.leader = Some(from);
        let last = first.plus(entries.len()).previous();
        self.accept(ballot, first, entries, out);
        out.send_with(from, || Message::Accepted { ballot, first, last });

        // The leader's commit index vouches only for the values of its own ballot. A value accepted
        // in an older ballot may differ from the chosen one.
        let mut index = self.commit.next();
        while index <= commit
            && let Some(last) = self.mark_chosen(index, commit, ballot)
        {
            index = last.next();
        }
        self.apply_chosen(out);
    }

    #[inline]
    pub(super) fn accept(
        &mut self,
        ballot: Ballot,
        first: Index,
        entries: Entries<C>,
        out: &mut Outbox<Self>,
    ) {
        // A ballot has only one value per instance, so a repeated `Accept` needs no write. Nor does
        // an outbox that keeps only messages and responses.
        let is_accepted = |offset| {
            self.state.get(first.plus(offset)).is_some_and(|instance| instance.ballot == ballot)
        };
        if out.keeps_all_effects() && !(0..entries.len()).all(is_accepted) {
            out.persist(Write::Accept(ballot, first, entries.clone()));
        }
        self.state.accept(ballot, first, entries);
    }
}
