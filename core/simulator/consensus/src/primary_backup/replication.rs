//! Replication from a primary to its backups: the full state once per view, then each write.

use super::{Message, Mistake, PrimaryBackup, Silence, View, Why};
use crate::request_handling::{CommitWaiters, Serve};
use crate::{Edit, Entries, Index, Outbox, ReplicaSet, Suffix, Value};
use switchyard_base::ids::ReplicaId;

impl<C: Value, S: Value> Serve for PrimaryBackup<C, S> {
    fn replicate(&mut self, entries: Entries<C>, out: &mut Outbox<Self>) {
        let View { number: view, backups, .. } = self.durable.view;
        let first = self.log.last_index().next();
        let commit = self.log.commit_index();
        out.send_all(backups, || Message::Replicate {
            view,
            first,
            entries: entries.clone(),
            commit,
        });
        self.announced_commit = commit;
        self.append(entries, out);
        self.count_acks(out);
    }

    /// Pings the view service. A server can do no more, because the service alone chooses the
    /// primary.
    fn campaign(&mut self, out: &mut Outbox<Self>) {
        if !self.is_service() {
            self.ping(out);
        }
    }

    fn compact(&mut self, index: Index, state: S, out: &mut Outbox<Self>) {
        if let Some(edit) = self.log.compact(index, state) {
            out.record_reason(Why::Compacted { index });
            out.persist((self.durable, Some(edit)));
        }
    }

    fn commit_waiters(&mut self) -> &mut CommitWaiters {
        &mut self.commit_waiters
    }
}

impl<C: Value, S: Value> PrimaryBackup<C, S> {
    fn append(&mut self, entries: Entries<C>, out: &mut Outbox<Self>) {
        out.persist_with(|| (self.durable, Some(Edit::Append(entries.clone()))));
        self.log.append(entries);
    }

    /// Sends each backup what it is not known to have.
    pub(super) fn resend(&mut self, out: &mut Outbox<Self>) {
        let view = self.durable.view;
        let commit = self.log.commit_index();
        let last = self.log.last_index();
        if !self.is_view_acked() {
            self.send_state(view.backups.difference(self.synced), out);
            return self.count_synced(out);
        }

        // `resend_up_to` is where the log ended at the previous resend. Later entries may still be
        // in flight.
        let is_idle = self.resend_up_to == last;
        for backup in view.backups.iter() {
            if self.acks.get(backup) < self.resend_up_to
                || is_idle && self.announced_commit < commit
            {
                let Suffix { previous, entries, .. } =
                    *self.log.suffix_after(self.acks.get(backup));
                out.send(
                    backup,
                    Message::Replicate {
                        view: view.number,
                        first: previous.next(),
                        entries,
                        commit,
                    },
                );
            }
        }

        self.resend_up_to = last;
        if is_idle {
            self.announced_commit = commit;
        }
    }

    pub(super) fn send_state(&self, receivers: ReplicaSet, out: &mut Outbox<Self>) {
        let view = self.durable.view;
        let sync = || Message::Sync {
            view,
            log: self.log.suffix_after(Index::ZERO),
            commit: self.log.commit_index(),
        };
        out.send_all(receivers.intersection(view.backups), sync);
    }

    /// Adopts the primary's state. Within a view only a longer log is adopted, so a repeated `Sync`
    /// undoes no write.
    pub(super) fn on_sync(
        &mut self,
        view: View,
        log: Box<Suffix<C, S>>,
        commit: Index,
        out: &mut Outbox<Self>,
    ) {
        self.enter_view(view, out);
        self.silence = Silence::JUST_HEARD;
        if !self.is_view_acked() || log.last_index() > self.log.last_index() {
            out.record_reason(Why::TookState { index: log.last_index() });
            self.durable.synced_view = view.number;
            let edit = self.log.replace(log, out);
            out.persist((self.durable, Some(edit)));
        }
        self.log.commit_up_to(commit, out);
        out.send_all(view.primary.into_iter().collect(), || Message::Synced { view: view.number });
    }

    pub(super) fn on_synced(&mut self, from: ReplicaId, out: &mut Outbox<Self>) {
        if !self.is_view_acked() {
            self.synced = self.synced.with(from);
            self.acks.record_ack(from, self.log.last_index());
            self.count_synced(out);
        }
    }

    /// Starts serving once every backup has confirmed that it has the primary's state.
    fn count_synced(&mut self, out: &mut Outbox<Self>) {
        if self.durable.view.backups.difference(self.synced).is_empty() {
            self.durable.synced_view = self.durable.view.number;
            self.resend_up_to = self.log.last_index();
            out.persist((self.durable, None));
            self.count_acks(out);
            self.begin_serving(out);
        }
    }

    pub(super) fn on_replicate(
        &mut self,
        from: ReplicaId,
        first: Index,
        mut entries: Entries<C>,
        commit: Index,
        out: &mut Outbox<Self>,
    ) {
        if first > self.log.last_index().next() {
            // The primary resends what is not acknowledged. A committed entry was acknowledged, so
            // the disk has lost it.
            if commit > self.log.last_index() {
                self.ask_for_state(out);
            }
            return;
        }
        self.silence = Silence::JUST_HEARD;
        entries.advance(self.log.last_index().next().since(first) as usize);
        if !entries.is_empty() {
            self.append(entries, out);
        }
        self.log.commit_up_to(commit, out);
        out.send(
            from,
            Message::Replicated { view: self.durable.view.number, index: self.log.last_index() },
        );
    }

    pub(super) fn on_replicated(&mut self, from: ReplicaId, index: Index, out: &mut Outbox<Self>) {
        self.acks.record_ack(from, index);
        self.count_acks(out);
    }

    /// Commits the entries that every backup has acknowledged.
    pub(super) fn count_acks(&mut self, out: &mut Outbox<Self>) {
        // With the injected bug `AnswerFirst`, the primary commits without waiting for any backup.
        let mut index = self.log.last_index();
        if self.params.mistake != Some(Mistake::AnswerFirst) {
            // Any backup may become the next primary, so a majority of them is not enough.
            for backup in self.durable.view.backups.iter() {
                index = index.min(self.acks.get(backup));
            }
        }

        if self.log.commit_up_to(index, out) {
            out.record_reason(Why::Replicated { index });
        }
        self.commit_waiters.advance(self.log.commit_index(), out);
    }
}
