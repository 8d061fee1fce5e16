//! View changes ("Viewstamped Replication Revisited", section 4.2).

use super::{Message, Mistake, Mode, State, Timer, Vr, Why, view_to_term};
use crate::group::Acks;
use crate::{Index, Outbox, ReplicaSet, Value};
use switchyard_base::ids::ReplicaId;

/// The messages collected during a view change or a recovery.
#[derive(Clone, Debug, Hash)]
pub(super) struct Responses<C, S> {
    /// The other replicas that sent `StartViewChange`.
    pub start_change_senders: ReplicaSet,
    /// The replicas that sent `DoViewChange` or `RecoveryResponse`.
    pub answered: ReplicaSet,
    /// The highest view in a `RecoveryResponse`.
    pub highest_view: u64,
    /// The most up-to-date log received, with its view and the highest commit number of any
    /// response.
    pub best_log: Option<(u64, State<C, S>)>,
}

impl<C, S> Default for Responses<C, S> {
    fn default() -> Self {
        Self {
            start_change_senders: ReplicaSet::EMPTY,
            answered: ReplicaSet::EMPTY,
            highest_view: 0,
            best_log: None,
        }
    }
}

impl<C, S> Responses<C, S> {
    /// Keeps the log of `state` if it is the best so far: the later view wins, then the longer log.
    pub fn keep_best_log(&mut self, view: u64, state: State<C, S>) {
        match &mut self.best_log {
            None => self.best_log = Some((view, state)),
            Some((best_view, best)) => {
                best.commit = best.commit.max(state.commit);
                if (view, state.log.last_index()) > (*best_view, best.log.last_index()) {
                    *best_view = view;
                    best.log = state.log;
                }
            }
        }
    }
}

impl<C: Value, S: Value> Vr<C, S> {
    /// Moves to `view`, so that no operation of an earlier view is prepared any more, even after a
    /// crash.
    pub(super) fn advance_view(&mut self, view: u64, out: &mut Outbox<Self>) {
        self.mode = Mode::ViewChange;
        self.commit_waiters.cancel_all(out);
        if view > self.numbers.view {
            // `numbers` is the durable state: the view numbers and the start count.
            self.numbers.view = view;
            self.responses = Responses::default();
            // A mistake is a deliberately injected bug. This one keeps the view number off the
            // disk.
            if self.params.mistake != Some(Mistake::DisklessView) {
                out.persist((self.numbers, None));
            }
        }
    }

    pub(super) fn change_view(&mut self, view: u64, out: &mut Outbox<Self>) {
        self.advance_view(view, out);
        // The role of primary rotates, so it may be this replica's turn.
        out.record_reason(if self.is_primary() {
            Why::TakesTurn { view }
        } else {
            Why::ChangesView { view, primary: self.primary() }
        });
        self.params.common.set_timeout(Timer::Failure, out);
        self.request_view_change(out);
    }

    pub(super) fn request_view_change(&mut self, out: &mut Outbox<Self>) {
        out.send_all(self.group.others(), || Message::StartViewChange { view: self.numbers.view });
        self.params.common.set_heartbeat(Timer::Heartbeat, out);
        self.send_log(out);
    }

    /// Joins the change to `view` if that is a later view. Returns whether the replica is now
    /// changing to `view`.
    fn join_change(&mut self, view: u64, out: &mut Outbox<Self>) -> bool {
        if view > self.numbers.view {
            self.change_view(view, out);
        }
        view == self.numbers.view && self.mode == Mode::ViewChange
    }

    fn has_change_quorum(&self) -> bool {
        self.group.is_majority(self.responses.start_change_senders.with(self.group.id))
    }

    pub(super) fn on_start_view_change(
        &mut self,
        from: ReplicaId,
        view: u64,
        out: &mut Outbox<Self>,
    ) {
        if self.join_change(view, out) && !self.has_change_quorum() {
            self.responses.start_change_senders = self.responses.start_change_senders.with(from);
            self.send_log(out);
        }
    }

    fn send_log(&mut self, out: &mut Outbox<Self>) {
        if !self.has_change_quorum() {
            return;
        }

        let view = self.numbers.view;
        let last_normal_view = self.numbers.last_normal_view;
        let state = self.state_after(Index::ZERO);
        if self.is_primary() {
            return self.on_do_view_change(self.group.id, view, last_normal_view, state, out);
        }
        out.record_reason(Why::SentLog { primary: self.primary(), op: self.log.last_index() });
        out.send(self.primary(), Message::DoViewChange { view, last_normal_view, state });
    }

    pub(super) fn on_do_view_change(
        &mut self,
        from: ReplicaId,
        view: u64,
        last_normal_view: u64,
        state: State<C, S>,
        out: &mut Outbox<Self>,
    ) {
        if !self.join_change(view, out) || !self.is_primary() {
            return;
        }

        // The last normal view counts before the length: a longer log of an older view may hold
        // operations that a later view has replaced.
        let by_length = self.params.mistake == Some(Mistake::LongestLog);
        self.responses.keep_best_log(if by_length { 0 } else { last_normal_view }, state);
        self.responses.answered = self.responses.answered.with(from);

        // Every committed operation is on a majority, so the best log of a majority has them all.
        let quorum = self.responses.answered;
        let has_quorum = quorum.contains(self.group.id) && self.group.is_majority(quorum);
        if has_quorum && let Some((_, best)) = self.responses.best_log.take() {
            self.install_view(view, best, out);
            let state = self.state_after(Index::ZERO);
            out.send_all(self.group.others(), || Message::StartView { view, state: state.clone() });
            self.begin_view(quorum, out);
        }
    }

    pub(super) fn on_start_view(&mut self, view: u64, state: State<C, S>, out: &mut Outbox<Self>) {
        if view >= self.numbers.view && !self.is_normal_in(view) {
            self.install_view(view, state, out);
            self.begin_view(ReplicaSet::EMPTY, out);
        }
    }

    fn install_view(&mut self, view: u64, state: State<C, S>, out: &mut Outbox<Self>) {
        self.advance_view(view, out);
        self.mode = Mode::Normal;
        self.numbers.last_normal_view = view;
        self.acks = Acks::default();
        self.responses = Responses::default();
        self.adopt_state(state, out);
    }

    /// Starts acting as primary or backup in a view whose log is installed. For a primary, `quorum`
    /// holds the replicas among whose logs it chose.
    pub(super) fn begin_view(&mut self, quorum: ReplicaSet, out: &mut Outbox<Self>) {
        let view = self.numbers.view;
        if !self.is_primary() {
            out.record_reason(Why::Follows { view, primary: self.primary() });
            out.cancel_timer(Timer::Heartbeat);
            return self.params.common.set_timeout(Timer::Failure, out);
        }

        out.record_reason(Why::Leads { view, quorum });
        out.cancel_timer(Timer::Failure);
        self.params.common.set_heartbeat(Timer::Heartbeat, out);
        self.commit_waiters.announce_leadership_after(view_to_term(view), self.log.last_index());
        self.count_acks(out);
    }
}
