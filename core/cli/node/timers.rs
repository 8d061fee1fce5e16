//! The pending timers of a consensus replica.

use std::collections::BTreeMap;
use switchyard::clock::{Duration, Time};
use switchyard::consensus::{AnyTimer, ProtocolTimer as _, TimerPurpose};
use switchyard::rng::Rng;

pub struct Timers {
    deadlines: BTreeMap<AnyTimer, Time>,
    rng: Rng,
}

impl Timers {
    pub fn new(rng: Rng) -> Self {
        Self { deadlines: BTreeMap::new(), rng }
    }

    pub fn set(&mut self, timer: AnyTimer, now: Time, min: Duration, max: Duration) {
        let jitter = Duration(self.rng.below(max.0.saturating_sub(min.0) + 1));
        self.deadlines.insert(timer, now + min + jitter);
    }

    pub fn cancel(&mut self, timer: AnyTimer) {
        self.deadlines.remove(&timer);
    }

    /// Removes and returns the earliest due timer whose kind passes the filter.
    pub fn pop_due(&mut self, now: Time, filter: fn(TimerPurpose) -> bool) -> Option<AnyTimer> {
        let due = self.deadlines.iter().filter(|(timer, deadline)| {
            let purpose = timer.alarm();
            **deadline <= now && filter(purpose)
        });
        let (&timer, _) = due.min_by_key(|(_, deadline)| **deadline)?;
        self.cancel(timer);
        Some(timer)
    }

    pub fn next_deadline(&self) -> Option<Time> {
        self.deadlines.values().copied().min()
    }
}
