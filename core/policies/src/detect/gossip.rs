//! Gossip heartbeats, by van Renesse, Minsky and Hayden (1998): each period a member increments its
//! counter and sends its table to one other member.
//!
//! The receiver keeps the higher counter of each member. A member whose counter has not risen for
//! `fail` has failed. It is forgotten only after twice that time, or stale gossip would bring it
//! back.

use super::swim::Status;
use super::{
    Context, DetectionMethod, Detector, MemberView, Membership, Message, OBSERVER, PERIOD,
    PeerMessageKind, StatusLog,
};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::{Entry, Param, ScoreUnit};

/// This failure detector's entry in the table of policies.
pub(super) const ENTRY: Entry<Detector> = Entry {
    key: "gossip",
    name: "Gossip heartbeats",
    summary: "Spreads heartbeat counters from worker to worker: 1 message per period and no critical link, but each message holds the whole table.",
    source: "van Renesse, Minsky, Hayden: A Gossip-Style Failure Detection Service (1998)",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[
        PERIOD,
        // Key, minimum, default and help text.
        Param::millis(
            "fail",
            1,
            15_000,
            "How long a counter may stay unchanged: updates take about log n periods to spread.",
        ),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        let gossip = Gossip {
            fail_timeout: values.duration("fail"),
            tables: Vec::new(),
            status_logs: Vec::new(),
        };
        Box::new(Detector {
            period: values.duration("period"),
            method: DetectionMethod::Peers(Box::new(gossip)),
        })
    },
};

/// A member's heartbeat counter, and the time of its last increase on the table owner's clock.
#[derive(Clone, Copy)]
pub struct HeartbeatEntry {
    /// The member's heartbeat counter.
    pub counter: u64,
    /// The time at which the counter was last adopted.
    pub renewed_at: Time,
}

impl HeartbeatEntry {
    /// Adopts a gossiped `counter` if it is higher, or if the row is old enough to be forgotten.
    pub fn merge(&mut self, counter: u64, now: Time, cleanup_timeout: Duration) {
        if counter > self.counter || now.since(self.renewed_at) >= cleanup_timeout {
            *self = Self { counter, renewed_at: now };
        }
    }

    /// Returns whether the row was renewed within the last `fail_timeout`.
    pub fn is_alive(self, now: Time, fail_timeout: Duration) -> bool {
        now.since(self.renewed_at) < fail_timeout
    }
}

#[derive(Clone)]
struct Gossip {
    fail_timeout: Duration,
    /// Each member's table, which has a row for every member.
    tables: Vec<Vec<HeartbeatEntry>>,
    /// Each member's log of the failure verdicts that it later retracted.
    status_logs: Vec<StatusLog>,
}

impl Gossip {
    fn table(&mut self, cx: &Context) -> &mut Vec<HeartbeatEntry> {
        self.tables.resize_with(cx.members, Vec::new);
        self.tables[cx.me].resize(cx.members, HeartbeatEntry { counter: 0, renewed_at: cx.now });
        &mut self.tables[cx.me]
    }
}

impl Membership for Gossip {
    fn on_period(&mut self, cx: &mut Context) {
        let fail_timeout = self.fail_timeout;
        let target = cx.random_peer();
        let table = self.table(cx);
        table[cx.me] = HeartbeatEntry { counter: table[cx.me].counter + 1, renewed_at: cx.now };
        let alive = table.iter().enumerate().filter(|(_, row)| row.is_alive(cx.now, fail_timeout));
        let updates = alive.map(|(member, row)| (member, row.counter)).collect();
        cx.sends.push((
            target,
            Message { kind: PeerMessageKind::Gossip, origin: cx.me, target, news: updates },
        ));
    }

    fn on_message(&mut self, cx: &mut Context, _from: usize, message: &Message) {
        let cleanup_timeout = self.fail_timeout + self.fail_timeout;
        self.table(cx);
        self.status_logs.resize_with(cx.members, StatusLog::default);
        let table = &mut self.tables[cx.me];
        let status_log = &mut self.status_logs[cx.me];
        for &(member, counter) in message.news.iter().filter(|(member, _)| *member != cx.me) {
            let old = table[member];
            table[member].merge(counter, cx.now, cleanup_timeout);
            if !old.is_alive(cx.now, self.fail_timeout) && table[member].renewed_at > old.renewed_at
            {
                status_log.record(member, old.renewed_at, Status::Suspect);
                // `Confirm` is SWIM's name for a member confirmed dead.
                status_log.record(member, old.renewed_at + self.fail_timeout, Status::Confirm);
                status_log.record(member, cx.now, Status::Alive);
            }
        }
    }

    fn suspicion(&self, member: usize, now: Time) -> f64 {
        // `OBSERVER` is the member index of the control plane.
        let row = self.tables.get(OBSERVER).and_then(|table| table.get(member));
        row.map_or(0.0, |row| now.since(row.renewed_at).0 as f64 / self.fail_timeout.0 as f64)
    }

    /// Returns the view that `viewer` has of `member`. Gossip has no suspect state, so `Suspect`
    /// marks the time since the counter last rose.
    fn opinion(&self, viewer: usize, member: usize, now: Time) -> MemberView {
        let Some(row) = self.tables.get(viewer).and_then(|table| table.get(member)) else {
            return MemberView::default();
        };
        let mut changes = self
            .status_logs
            .get(viewer)
            .map_or_else(Vec::new, |status_log| status_log.changes_of(member));
        changes.push((row.renewed_at, Status::Suspect));
        if !row.is_alive(now, self.fail_timeout) {
            changes.push((row.renewed_at + self.fail_timeout, Status::Confirm));
        }
        MemberView {
            changes,
            timeout_fraction: now.since(row.renewed_at).0 as f64 / self.fail_timeout.0 as f64,
            counter: Some(row.counter),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stale_counter_revives_only_a_forgotten_member() {
        let mut row = HeartbeatEntry { counter: 7, renewed_at: Time::ZERO };
        let alive = [19, 20].map(|now| {
            row.merge(7, Time(now), Duration(20));
            row.is_alive(Time(now), Duration(10))
        });
        assert_eq!(alive, [false, true]);
    }
}
