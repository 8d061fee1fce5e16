//! A server's side of the exchange with the view service: pings, views, and the lease.
//!
//! A lease is measured from when its ping was sent, because the reply may have taken any amount of
//! time. Each ping starts a timer, which becomes the lease's expiry if the reply grants a lease.

use super::{Message, PrimaryBackup, Timer, View, Why};
use crate::group::Acks;
use crate::{Outbox, ReplicaSet, Value};
use switchyard_base::clock::Duration;

/// A server's lease, tracked by ping numbers, which only grow.
#[derive(Clone, Debug, Hash)]
pub struct Lease {
    /// The number of the last ping sent.
    pub sent_ping: u64,
    /// The number of the last ping for which a lease was granted.
    pub granted_ping: u64,
    /// The number of the last ping whose lease period has expired.
    lapsed_ping: u64,
}

impl Lease {
    pub fn expired_at_ping(ping: u64) -> Self {
        Self { sent_ping: ping, granted_ping: ping, lapsed_ping: ping }
    }

    pub fn is_valid(&self) -> bool {
        self.granted_ping > self.lapsed_ping
    }
}

impl<C: Value, S: Value> PrimaryBackup<C, S> {
    /// Counts the start and schedules the first ping. Pings are staggered by server ID, so the
    /// first server becomes the first primary.
    pub(super) fn start_server(&mut self, out: &mut Outbox<Self>) {
        self.durable.start_count += 1;
        // `None`: the log is unchanged.
        out.persist((self.durable, None));
        let wait = Duration(
            self.params.ping_interval().0 * u64::from(self.group.id.0)
                / self.group.others().len() as u64,
        );
        out.set_timer(Timer::Ping, wait, wait);
    }

    pub(super) fn ping(&mut self, out: &mut Outbox<Self>) {
        self.lease.sent_ping += 1;
        // `Hold` fires when a lease granted for this ping lapses.
        out.set_timer(
            Timer::Hold(self.lease.sent_ping),
            self.params.serving_duration(),
            self.params.serving_duration(),
        );
        out.set_timer(Timer::Ping, self.params.ping_interval(), self.params.ping_interval());
        out.send(
            self.service_id(),
            Message::Ping { view: self.durable.synced_view, ping: self.lease.sent_ping },
        );
        if self.is_primary() {
            self.resend(out);
        } else if self.durable.view.backups.contains(self.group.id) {
            self.count_silent_ping(out);
        }
    }

    pub(super) fn on_view(&mut self, view: View, lease: bool, ping: u64, out: &mut Outbox<Self>) {
        if lease && ping <= self.lease.sent_ping {
            self.lease.granted_ping = self.lease.granted_ping.max(ping);
        }
        self.enter_view(view, out);
        self.begin_serving(out);
    }

    /// Adopts `view` if it is newer than the current one.
    pub(super) fn enter_view(&mut self, view: View, out: &mut Outbox<Self>) {
        let Some(primary) = view.primary else { return };
        if view.number <= self.durable.view.number {
            return;
        }

        self.durable.view = view;
        self.serving = false;
        self.synced = ReplicaSet::EMPTY;
        self.acks = Acks::default();
        out.persist((self.durable, None));
        self.commit_waiters.cancel_all(out);

        if self.is_primary() {
            out.record_reason(Why::Syncs { view: view.number });
            self.resend(out);
        } else {
            out.record_reason(Why::Follows { view: view.number, primary });
            self.on_lease_lapsed(self.lease.granted_ping, out);
        }
    }

    pub(super) fn begin_serving(&mut self, out: &mut Outbox<Self>) {
        if !self.serving && self.is_primary() && self.is_view_acked() && self.lease.is_valid() {
            out.record_reason(Why::Serves { view: self.durable.view.number });
            self.serving = true;
            self.commit_waiters
                .announce_leadership_after(self.durable.view.number, self.log.last_index());
            self.count_acks(out);
        }
    }

    pub(super) fn on_lease_lapsed(&mut self, ping: u64, out: &mut Outbox<Self>) {
        self.lease.lapsed_ping = self.lease.lapsed_ping.max(ping);
        if self.serving && !self.lease.is_valid() {
            out.record_reason(Why::LeaseOver { view: self.durable.view.number });
            self.serving = false;
            self.commit_waiters.cancel_all(out);
        }
    }
}
