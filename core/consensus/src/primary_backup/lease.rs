//! A server and the view service: pings, views, and the lease.
//!
//! A lease counts from when its ping left, because the answer may have taken any time. Each ping starts a timer; the answer
//! makes that timer count.

use super::{Message, PrimaryBackup, Timer, View, Why};
use crate::group::Acks;
use crate::{Outbox, ReplicaSet, Value};
use switchyard_base::clock::Duration;

/// Pings by their numbers, which only grow.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Lease {
    /// The last that was sent.
    pub sent_ping: u64,
    /// The last that earned a lease.
    pub granted_ping: u64,
    /// The last whose time is over.
    lapsed_ping: u64,
}

impl Lease {
    pub fn after(ping: u64) -> Self {
        Self { sent_ping: ping, granted_ping: ping, lapsed_ping: ping }
    }

    pub fn is_running(&self) -> bool {
        self.granted_ping > self.lapsed_ping
    }
}

impl<C: Value, S: Value> PrimaryBackup<C, S> {
    /// Servers ping one after the other, so the first of them is the first primary.
    pub(super) fn start_server(&mut self, out: &mut Outbox<Self>) {
        self.durable.start_count += 1;
        out.persist((self.durable, None));
        let wait = Duration(self.params.interval().0 * u64::from(self.group.id.0) / self.group.others().len() as u64);
        out.set_timer(Timer::Ping, wait, wait);
    }

    pub(super) fn ping(&mut self, out: &mut Outbox<Self>) {
        self.lease.sent_ping += 1;
        out.set_timer(Timer::Hold(self.lease.sent_ping), self.params.hold(), self.params.hold());
        out.set_timer(Timer::Ping, self.params.interval(), self.params.interval());
        out.send(self.service_id(), Message::Ping { view: self.durable.synced_view, ping: self.lease.sent_ping });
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
        self.enter(view, out);
        self.begin_serving(out);
    }

    /// Takes a view, if it is a later one.
    pub(super) fn enter(&mut self, view: View, out: &mut Outbox<Self>) {
        let Some(primary) = view.primary.filter(|_| view.number > self.durable.view.number) else { return };
        self.durable.view = view;
        self.serving = false;
        self.synced = ReplicaSet::EMPTY;
        self.acks = Acks::default();
        out.persist((self.durable, None));
        self.waiting.abandon(out);
        if self.is_primary() {
            out.note(Why::Syncs { view: view.number });
            self.resend(out);
        } else {
            out.note(Why::Follows { view: view.number, primary });
            self.on_lapsed(self.lease.granted_ping, out);
        }
    }

    pub(super) fn begin_serving(&mut self, out: &mut Outbox<Self>) {
        if !self.serving && self.is_primary() && self.is_view_acked() && self.lease.is_running() {
            out.note(Why::Serves { view: self.durable.view.number });
            self.serving = true;
            self.waiting.lead_after(self.durable.view.number, self.log.last());
            self.count_acks(out);
        }
    }

    pub(super) fn on_lapsed(&mut self, ping: u64, out: &mut Outbox<Self>) {
        self.lease.lapsed_ping = self.lease.lapsed_ping.max(ping);
        if self.serving && !self.lease.is_running() {
            out.note(Why::LeaseOver { view: self.durable.view.number });
            self.serving = false;
            self.waiting.abandon(out);
        }
    }
}
