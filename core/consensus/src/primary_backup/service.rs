//! The view service: it hears pings, gives leases and changes the view.

use super::{Message, Mistake, PING_BITS, PrimaryBackup, Timer, View, Why};
use crate::{Outbox, REPLICAS_MAX, ReplicaSet, Term, Value};
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;

/// What the service holds in memory.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Service {
    /// True while a lease may be running.
    pub leased: bool,
    /// The servers that pinged within the length of a lease.
    pub alive: ReplicaSet,
    /// The backups that have not yet reported any state. Their pings may be older than the primary's acknowledgement.
    joining: ReplicaSet,
    /// The number of each joining backup's last ping, or 0 before its first. A number that does not follow it shows a restart.
    last_pings: [u64; REPLICAS_MAX],
}

impl Service {
    /// Records a ping, and returns whether its sender may still have been waiting for its first state.
    fn is_joining(&mut self, server: ReplicaId, synced_view: Term, ping: u64) -> bool {
        let last = std::mem::take(&mut self.last_pings[server.index()]);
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
    /// A service that restarts has forgotten its leases and pings. It changes nothing for the length of a lease.
    pub(super) fn start_service(&mut self, out: &mut Outbox<Self>) {
        if self.durable.view.primary.is_some() {
            self.grant_lease(out);
        }
        let wait = if self.service.leased { self.params.lease } else { self.params.interval() };
        out.set_timer(Timer::Tick, wait, wait);
    }

    fn grant_lease(&mut self, out: &mut Outbox<Self>) {
        self.service.leased = true;
        out.set_timer(Timer::Lease, self.params.lease, self.params.lease);
    }

    pub(super) fn on_ping(&mut self, from: ReplicaId, has: Term, ping: u64, out: &mut Outbox<Self>) {
        let is_first = self.durable.view.primary.is_none();
        if is_first {
            self.change_view(from, ReplicaSet::EMPTY, out);
        }
        let view = self.durable.view;
        let is_joining = self.service.is_joining(from, has, ping);
        // In an acknowledged view every member had the state, so one without has lost it.
        if has == Term(0) && !is_joining && self.is_view_acked() && view.members().contains(from) {
            self.service.alive = self.service.alive.without(from);
        } else {
            self.service.alive = self.service.alive.with(from);
            out.set_timer(Timer::Silent(from), self.params.lease, self.params.lease);
        }
        let lease = view.primary == Some(from) && (is_first || has > Term(0));
        if lease {
            self.grant_lease(out);
            if has == view.number && !self.is_view_acked() {
                self.durable.synced_view = has;
                out.persist((self.durable, None));
            }
        }
        out.send(from, Message::View { view, lease, ping });
    }

    pub(super) fn on_lease_over(&mut self, out: &mut Outbox<Self>) {
        self.service.leased = false;
        if !self.can_change_view() {
            out.note(Why::Unacknowledged { view: self.durable.view.number });
        }
        out.set_timer(Timer::Tick, Duration::ZERO, Duration::ZERO);
    }

    fn can_change_view(&self) -> bool {
        self.is_view_acked() || self.params.mistake == Some(Mistake::ViewUnacked)
    }

    pub(super) fn on_tick(&mut self, out: &mut Outbox<Self>) {
        out.set_timer(Timer::Tick, self.params.interval(), self.params.interval());
        let view = self.durable.view;
        let alive = self.service.alive;
        let living = view.backups.intersection(alive);
        // A spare has no state, and never becomes primary.
        let primary = if self.service.leased { view.primary } else { living.iter().next() };
        // A primary cannot acknowledge a view with a dead backup. It has the state, so it can safely get other backups.
        let drops_backup = self.service.leased && living != view.backups;
        let Some(primary) = primary.filter(|_| self.can_change_view() || drops_backup) else { return };
        let kept = living.without(primary);
        let wanted = usize::from(self.params.backups).saturating_sub(kept.len());
        let backups = kept.union(alive.difference(view.members()).iter().take(wanted).collect());
        if (Some(primary), backups) != (view.primary, view.backups) {
            self.change_view(primary, backups, out);
        }
    }

    fn change_view(&mut self, primary: ReplicaId, backups: ReplicaSet, out: &mut Outbox<Self>) {
        let view = self.durable.view.number.next();
        out.note(if self.durable.view.primary == Some(primary) {
            Why::NamedBackups { view, backups }
        } else {
            Why::NamedPrimary { view, primary }
        });
        self.service.joining = self.service.joining.union(backups.difference(self.durable.view.members()));
        self.durable.view = View { number: view, primary: Some(primary), backups };
        out.persist((self.durable, None));
        // The acknowledgement is what gives a new primary time to learn of its view. Without that rule a lease has to.
        if self.params.mistake == Some(Mistake::ViewUnacked) {
            self.grant_lease(out);
        }
    }
}
