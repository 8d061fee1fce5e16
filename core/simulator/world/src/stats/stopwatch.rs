//! A stopwatch: the total time for which a condition has held.

use switchyard_base::clock::{Duration, Time};

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Stopwatch {
    /// The time accumulated up to `changed_at`.
    total: Duration,
    changed_at: Time,
    is_on: bool,
}

impl Stopwatch {
    pub fn set(&mut self, now: Time, is_on: bool) {
        if is_on != self.is_on {
            *self = Self { total: self.total_until(now), changed_at: now, is_on };
        }
    }

    pub fn total_until(&self, now: Time) -> Duration {
        if self.is_on { self.total + now.since(self.changed_at) } else { self.total }
    }

    pub fn is_on(&self) -> bool {
        self.is_on
    }

    /// Returns the time at which the stopwatch was last started or stopped.
    pub fn changed_at(&self) -> Time {
        self.changed_at
    }
}
