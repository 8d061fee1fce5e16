//! The view service, which receives pings, grants leases and changes the view.

use super::{Message, Mistake, PING_BITS, PrimaryBackup, Timer, View, Why};
use crate::{Outbox, REPLICAS_MAX, ReplicaSet, Term, Value};
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;

/// The volatile state of the view service.
#[derive(Clone, Debug, Default, Hash)]
pub struct ViewService {
    /// Whether a granted lease may still be valid.
    pub leased: bool,
    /// The servers that pinged within the length of a lease, except members of the view that have
    /// lost their state.
    pub alive: ReplicaSet,
    /// The backups that have not yet reported any state. Their pings may be older than the
    /// primary's acknowledgement.
    joining: ReplicaSet,
    /// The number of each joining backup's last ping, or 0 before its first. A ping number out of
    /// sequence reveals a restart.
    last_pings: [u64; REPLICAS_MAX],
}

impl ViewService {
    /// Records a ping, and returns whether its sender may still have been waiting for its first
    /// state. `synced_view` is the latest view whose state the sender has, or 0 if it has none.
    fn is_joining(&mut self, server: ReplicaId, synced_view: Term, ping: u64) -> bool {
        let last = std::mem::take(&mut self.last_pings[server.index()]);
        // The bits above `PING_BITS` count the server's earlier starts.
        let has_restarted = last > 0 && (ping <= last || ping >> PING_BITS != last >> PING_BITS);
        if synced_view > Term(0) || has_restarted || !self.joining.contains(server) {
            self.joining = self.joining.without(server);
            return false;
        }
        self.last_pings[server.index()] = ping;
        true
    }
}

impl<C: Value, S: Value> PrimaryBackup<C, S> {
    /// Starts the view service. After a restart it has forgotten its leases and pings, so it
    /// changes nothing for the length of a lease.
    pub(super) fn start_service(&mut self, out: &mut Outbox<Self>) {
        if self.durable.view.primary.is_some() {
            self.grant_lease(out);
        }
        let wait =
            if self.service.leased { self.params.lease } else { self.params.ping_interval() };
        out.set_timer(Timer::Tick, wait, wait);
    }

    fn grant_lease(&mut self, out: &mut Outbox<Self>) {
        self.service.leased = true;
        out.set_timer(Timer::Lease, self.params.lease, self.params.lease);
    }

    pub(super) fn on_ping(
        &mut self,
        from: ReplicaId,
        synced_view: Term,
        ping: u64,
        out: &mut Outbox<Self>,
    ) {
        let is_first = self.durable.view.primary.is_none();
        if is_first {
            self.change_view(from, ReplicaSet::EMPTY, out);
        }

        let view = self.durable.view;
        let is_joining = self.service.is_joining(from, synced_view, ping);
        // In an acknowledged view every member had the state, so a member that reports none has
        // lost it.
        if synced_view == Term(0)
            && !is_joining
            && self.is_view_acked()
            && view.members().contains(from)
        {
            self.service.alive = self.service.alive.without(from);
        } else {
            self.service.alive = self.service.alive.with(from);
            out.set_timer(Timer::Silent(from), self.params.lease, self.params.lease);
        }

        // A primary that has lost its state gets no lease, so that it cannot serve from an empty
        // log.
        let lease = view.primary == Some(from) && (is_first || synced_view > Term(0));
        if lease {
            self.grant_lease(out);
            if synced_view == view.number && !self.is_view_acked() {
                self.durable.synced_view = synced_view;
                out.persist((self.durable, None));
            }
        }
        out.send(from, Message::View { view, lease, ping });
    }

    pub(super) fn on_lease_over(&mut self, out: &mut Outbox<Self>) {
        self.service.leased = false;
        if !self.can_change_view() {
            out.record_reason(Why::Unacknowledged { view: self.durable.view.number });
        }
        out.set_timer(Timer::Tick, Duration::ZERO, Duration::ZERO);
    }

    /// Returns whether the view is acknowledged, or a deliberate bug (a `Mistake`) skips that
    /// check.
    fn can_change_view(&self) -> bool {
        self.is_view_acked() || self.params.mistake == Some(Mistake::ViewUnacked)
    }

    pub(super) fn on_tick(&mut self, out: &mut Outbox<Self>) {
        out.set_timer(Timer::Tick, self.params.ping_interval(), self.params.ping_interval());

        let view = self.durable.view;
        let alive = self.service.alive;
        let live_backups = view.backups.intersection(alive);
        // A spare has no state, and never becomes primary.
        let primary = if self.service.leased { view.primary } else { live_backups.iter().next() };
        // A primary cannot acknowledge a view with a dead backup. It has the state, so it can
        // safely get other backups.
        let drops_backup = self.service.leased && live_backups != view.backups;
        let Some(primary) = primary else { return };
        if !self.can_change_view() && !drops_backup {
            return;
        }

        let remaining_backups = live_backups.without(primary);
        let vacancies = usize::from(self.params.backups).saturating_sub(remaining_backups.len());
        let backups = remaining_backups
            .union(alive.difference(view.members()).iter().take(vacancies).collect());
        if (Some(primary), backups) != (view.primary, view.backups) {
            self.change_view(primary, backups, out);
        }
    }

    fn change_view(&mut self, primary: ReplicaId, backups: ReplicaSet, out: &mut Outbox<Self>) {
        let view = self.durable.view.number.next();
        out.record_reason(if self.durable.view.primary == Some(primary) {
            Why::NamedBackups { view, backups }
        } else {
            Why::NamedPrimary { view, primary }
        });
        self.service.joining =
            self.service.joining.union(backups.difference(self.durable.view.members()));
        self.durable.view = View { number: view, primary: Some(primary), backups };
        out.persist((self.durable, None));
        // Waiting for the acknowledgement normally gives a new primary time to learn of its view.
        // This deliberate bug skips the wait, so a lease has to provide that time.
        if self.params.mistake == Some(Mistake::ViewUnacked) {
            self.grant_lease(out);
        }
    }
}
