//! The wall clock, for pacing, time limits, timestamps and nodes that run in real time. It never
//! influences a run in simulated time.

#![allow(clippy::disallowed_types)]

use std::time::{Duration, Instant, UNIX_EPOCH};

/// Measures real time from its start.
pub struct Stopwatch(Instant);

impl Stopwatch {
    pub fn start() -> Self {
        Self(Instant::now())
    }

    pub fn elapsed(&self) -> Duration {
        self.0.elapsed()
    }
}

pub fn seconds_since_1970() -> u64 {
    UNIX_EPOCH.elapsed().map_or(0, |since| since.as_secs())
}
