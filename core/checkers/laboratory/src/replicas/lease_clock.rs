//! The model checker's notion of time for leases: a lease lasts until the timers that have fired
//! prove that it is over.
//!
//! Messages take no time, and a timer may be late but never early. So a timer that was set during a
//! lease proves, when it fires, that its shortest delay has passed since then. The model assumes
//! the worst clocks: the slowest for the holder of a lease, and the fastest for every timer. A
//! lease therefore lasts at least as long as in any real run with the same steps.
//!
//! Only remaining times are kept, and only while a lease is running, so time adds finitely many
//! states.

use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{AnyTimer, ProtocolTimer as _, TimerPurpose};

const MILLION: u128 = 1_000_000;

/// A replica and a timer that it has set. `AnyTimer` is a timer of any consensus protocol.
type TimerId = (ReplicaId, AnyTimer);

#[derive(Clone, Debug, Hash)]
pub(super) struct LeaseClock {
    /// The maximum drift of a clock, in millionths. Invariant: less than a million.
    drift_ppm: u32,
    /// The running leases, sorted by their timers.
    leases: Vec<Lease>,
}

#[derive(Clone, Debug, Hash)]
struct Lease {
    /// The timer that ends the lease.
    timer: TimerId,
    /// The longest time that the lease can still last, in microseconds of the fastest clock.
    remaining: u64,
    /// The timers that would shorten `remaining`, sorted, each with the time that remains once it
    /// has fired.
    remaining_after: Vec<(TimerId, u64)>,
}

impl LeaseClock {
    pub fn new(drift_ppm: u32) -> Self {
        Self { drift_ppm, leases: Vec::new() }
    }

    /// Notes that `timer` is set, with a delay between `min` and `max`.
    pub fn set_timer(&mut self, timer: TimerId, min: Duration, max: Duration) {
        self.cancel_timers(|pending| pending == timer);
        for lease in &mut self.leases {
            let index = lease.remaining_after.partition_point(|(other, _)| *other < timer);
            lease.remaining_after.insert(index, (timer, lease.remaining.saturating_sub(min.0)));
        }
        let (_, timer_kind) = timer;
        if ends_a_lease(timer_kind) {
            let drift = u128::from(self.drift_ppm);
            let stretched = (u128::from(max.0) * (MILLION + drift)).div_ceil(MILLION - drift);
            let remaining = u64::try_from(stretched).unwrap_or(u64::MAX);
            let index = self.leases.partition_point(|lease| lease.timer < timer);
            self.leases.insert(index, Lease { timer, remaining, remaining_after: Vec::new() });
        }
    }

    /// Removes the timers for which `matches` returns true.
    pub fn cancel_timers(&mut self, matches: impl Fn(TimerId) -> bool) {
        self.leases.retain(|lease| !matches(lease.timer));
        for lease in &mut self.leases {
            lease.remaining_after.retain(|(timer, _)| !matches(*timer));
        }
    }

    /// Lets time pass until `timer` can fire. Returns the timers of the leases that are over by
    /// then.
    pub fn advance_until_due(&mut self, timer: TimerId) -> Vec<TimerId> {
        for lease in &mut self.leases {
            if let Some(&(_, remaining)) =
                lease.remaining_after.iter().find(|(other, _)| *other == timer)
            {
                lease.remaining = remaining;
                lease.remaining_after.retain(|(_, after)| *after < remaining);
            }
        }
        self.leases.iter().filter(|lease| lease.remaining == 0).map(|lease| lease.timer).collect()
    }
}

pub(super) fn ends_a_lease(timer: AnyTimer) -> bool {
    let purpose = timer.alarm();
    purpose == TimerPurpose::Expiry
}
