//! Gossip heartbeats, by van Renesse, Minsky and Hayden (1998): each period a member increments its
//! counter and sends its table to one other member.
//!
//! The receiver keeps the higher counter of each member. A member whose counter has not risen for
//! `fail` has failed. It is forgotten only after twice that time, or stale gossip would bring it
//! back.
//!
//! A member that draws a forgotten member also draws one that it still knows, so no period is wasted
//! on the dead. The message to the forgotten member takes the place of the paper's broadcasts, and
//! lets a partition heal. The observer measures silences only over the periods in which a leader
//! runs it.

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
            period: values.duration("period"),
            fail_timeout: values.duration("fail"),
            observer_ran_at: None,
            unobserved: Vec::new(),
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
    period: Duration,
    fail_timeout: Duration,
    /// The time of the observer's latest step.
    observer_ran_at: Option<Time>,
    /// The time that the observer has missed since the renewal of each of its rows.
    unobserved: Vec<Duration>,
    /// Each member's table, which has a row for every member.
    tables: Vec<Vec<HeartbeatEntry>>,
    /// Each member's log of the failure verdicts that it later retracted.
    status_logs: Vec<StatusLog>,
}

impl Gossip {
    /// Adds the rows of new members, and accounts for the periods that the observer has missed.
    fn begin_step(&mut self, cx: &Context) {
        self.tables.resize_with(cx.members, Vec::new);
        self.tables[cx.me].resize(cx.members, HeartbeatEntry { counter: 0, renewed_at: cx.now });

        if cx.me == OBSERVER {
            let missed = self.missed_by_observer(cx.now);
            for unobserved in &mut self.unobserved {
                *unobserved += missed;
            }
            self.unobserved.resize(cx.members, Duration::ZERO);
            self.observer_ran_at = Some(cx.now);
        }
    }

    fn cleanup_timeout(&self) -> Duration {
        self.fail_timeout + self.fail_timeout
    }

    /// Returns the time by which the observer's next step is overdue.
    fn missed_by_observer(&self, now: Time) -> Duration {
        now.since(self.observer_ran_at.unwrap_or(now)).saturating_sub(self.period)
    }

    /// Returns the row by which `viewer` judges `member`. The observer's renewal is postponed by
    /// the time that it has missed. Only verdicts use that time, so no stale counter is spread.
    fn judged_row(&self, viewer: usize, member: usize, now: Time) -> Option<HeartbeatEntry> {
        let mut row = *self.tables.get(viewer)?.get(member)?;
        if viewer == OBSERVER {
            row.renewed_at =
                row.renewed_at + self.unobserved[member] + self.missed_by_observer(now);
        }
        Some(row)
    }

    fn timeout_fraction(&self, row: HeartbeatEntry, now: Time) -> f64 {
        now.since(row.renewed_at).0 as f64 / self.fail_timeout.0 as f64
    }

    /// Draws a member, and a second one if the first is forgotten and another is not.
    fn draw_targets(&self, cx: &mut Context) -> Vec<usize> {
        let (table, now) = (&self.tables[cx.me], cx.now);
        let is_known = |member: usize| table[member].is_alive(now, self.cleanup_timeout());
        let mut targets = vec![cx.random_peer()];
        if is_known(targets[0]) {
            return targets;
        }

        let known: Vec<_> =
            (0..cx.members).filter(|member| *member != cx.me && is_known(*member)).collect();
        if !known.is_empty() {
            targets.push(known[cx.rng.below(known.len() as u64) as usize]);
        }
        targets
    }
}

impl Membership for Gossip {
    fn on_period(&mut self, cx: &mut Context) {
        self.begin_step(cx);
        let table = &mut self.tables[cx.me];
        table[cx.me] = HeartbeatEntry { counter: table[cx.me].counter + 1, renewed_at: cx.now };

        for target in self.draw_targets(cx) {
            let rows = self.tables[cx.me].iter().enumerate();
            // A new table has a fresh row for every member, which is no news until it has a count.
            let alive =
                rows.filter(|(_, row)| row.counter > 0 && row.is_alive(cx.now, self.fail_timeout));
            let news = alive.map(|(member, row)| (member, row.counter)).collect();
            let message = Message { kind: PeerMessageKind::Gossip, origin: cx.me, target, news };
            cx.sends.push((target, message));
        }
    }

    fn on_message(&mut self, cx: &mut Context, _from: usize, message: &Message) {
        self.begin_step(cx);
        self.status_logs.resize_with(cx.members, StatusLog::default);
        let cleanup_timeout = self.cleanup_timeout();

        for &(member, counter) in message.news.iter().filter(|(member, _)| *member != cx.me) {
            let Some(old) = self.judged_row(cx.me, member, cx.now) else { continue };
            let row = &mut self.tables[cx.me][member];
            let renewed_before = row.renewed_at;
            row.merge(counter, cx.now, cleanup_timeout);
            if row.renewed_at == renewed_before {
                continue;
            }

            if cx.me == OBSERVER {
                self.unobserved[member] = Duration::ZERO;
            }
            if !old.is_alive(cx.now, self.fail_timeout) {
                let status_log = &mut self.status_logs[cx.me];
                status_log.record(member, old.renewed_at, Status::Suspect);
                // `Confirm` is SWIM's name for a member confirmed dead.
                status_log.record(member, old.renewed_at + self.fail_timeout, Status::Confirm);
                status_log.record(member, cx.now, Status::Alive);
            }
        }
    }

    fn suspicion(&self, member: usize, now: Time) -> f64 {
        // `OBSERVER` is the member index of the control plane.
        self.judged_row(OBSERVER, member, now).map_or(0.0, |row| self.timeout_fraction(row, now))
    }

    /// Returns the view that `viewer` has of `member`. Gossip has no suspect state, so `Suspect`
    /// marks the time since the counter last rose.
    fn opinion(&self, viewer: usize, member: usize, now: Time) -> MemberView {
        let Some(row) = self.judged_row(viewer, member, now) else {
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
            timeout_fraction: self.timeout_fraction(row, now),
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
