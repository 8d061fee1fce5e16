//! The time for which a task ran or did I/O, from its events. Attempts that overlap count once.

use switchyard_base::clock::{Duration, Time};

#[derive(Clone, Copy, Default)]
pub(super) struct BusyTime {
    /// The busy time accumulated up to `since`.
    total: Duration,
    /// The time of the latest start, stop or I/O.
    since: Time,
    /// The end of the task's latest I/O.
    io_end: Time,
    /// The number of attempts that are currently running.
    runs: u16,
}

impl BusyTime {
    pub fn total_until(&self, at: Time) -> Duration {
        self.total + if self.runs > 0 { at } else { at.min(self.io_end) }.since(self.since)
    }

    pub fn start(&mut self, at: Time) {
        *self = Self { total: self.total_until(at), since: at, io_end: at, runs: self.runs + 1 };
    }

    pub fn stop(&mut self, at: Time) {
        *self = Self { total: self.total_until(at), since: at, io_end: at, runs: self.runs - 1 };
    }

    /// Records that the task does I/O from `at` until `io_end`, whether or not it has run before.
    pub fn block(&mut self, at: Time, io_end: Time) {
        *self = Self { total: self.total_until(at), since: at, io_end, runs: self.runs };
    }
}
