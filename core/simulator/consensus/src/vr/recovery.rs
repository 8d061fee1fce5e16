//! Start-up and crash recovery ("Viewstamped Replication Revisited", section 4.3).

use super::{Message, Mistake, Mode, State, Timer, Vr, Why};
use crate::{Index, Outbox, ReplicaSet, Value};
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;

impl<C: Value, S: Value> Vr<C, S> {
    /// Resumes operation after a start or restart. The durable `numbers` hold the view numbers and
    /// the count of starts, which is the recovery nonce.
    pub(super) fn resume(&mut self, out: &mut Outbox<Self>) {
        self.numbers.starts += 1;
        out.persist((self.numbers, None));
        let view = self.numbers.view;
        if self.numbers.starts == 1 {
            out.set_timer(Timer::Start, Duration::ZERO, Duration::ZERO);
        } else if !self.params.disk && self.params.mistake != Some(Mistake::Amnesia) {
            // Without a disk the log is lost. The injected bug `Amnesia` skips this recovery.
            out.record_reason(Why::Recovers { view });
            self.mode = Mode::Recovering;
            self.ask_for_recovery(out);
        } else if self.is_primary() {
            // A restarted primary has lost the replies that it had collected for its view.
            self.change_view(view + 1, out);
        } else if self.numbers.last_normal_view < view {
            self.change_view(view, out);
        } else {
            self.begin_view(ReplicaSet::EMPTY, out);
        }
    }

    pub(super) fn ask_for_recovery(&self, out: &mut Outbox<Self>) {
        out.send_all(self.group.others(), || Message::Recovery {
            view: self.numbers.view,
            nonce: self.numbers.starts,
        });
        self.params.common.set_heartbeat(Timer::Heartbeat, out);
    }

    pub(super) fn on_recovery(
        &mut self,
        from: ReplicaId,
        view: u64,
        nonce: u64,
        out: &mut Outbox<Self>,
    ) {
        if view > self.numbers.view {
            // The sender has permanently left this replica's view, and can only recover into `view`
            // or a later one.
            self.change_view(view, out);
        } else if self.mode == Mode::Normal {
            let state = self.is_primary().then(|| self.state_after(Index::ZERO));
            out.send(from, Message::RecoveryResponse { view: self.numbers.view, nonce, state });
        }
    }

    pub(super) fn on_recovery_response(
        &mut self,
        from: ReplicaId,
        view: u64,
        nonce: u64,
        state: Option<State<C, S>>,
        out: &mut Outbox<Self>,
    ) {
        // A response to an earlier recovery may lack operations that this replica has acknowledged
        // since, so the nonce has to match.
        if self.mode != Mode::Recovering || nonce != self.numbers.starts {
            return;
        }

        let quorum = self.responses.answered.with(from);
        let latest = self.responses.highest_view.max(view);
        self.responses.answered = quorum;
        self.responses.highest_view = latest;
        if let Some(state) = state {
            self.responses.keep_best_log(view, state);
        }

        // The responders must intersect every majority that this replica may have been part of: f +
        // 1 of 2f + 1.
        let has_quorum = !self.group.is_majority(self.group.all.difference(quorum))
            && latest >= self.numbers.view;

        // Only the primary of the latest view is sure to have every committed operation.
        if let Some((view, state)) =
            self.responses.best_log.take_if(|(view, _)| has_quorum && *view == latest)
        {
            out.record_reason(Why::Recovered { quorum });
            self.on_start_view(view, state, out);
        }
    }
}
