//! Prints a progress line to standard error every few seconds, so that a long test does not appear
//! to hang.

use crate::output;
use crate::wall_clock::Stopwatch;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

const INTERVAL_S: u64 = 5;

/// A progress reporter, shared by all runs of a command.
pub struct Progress {
    stopwatch: Stopwatch,
    /// The index of the latest interval for which a line was printed.
    last_printed_interval: AtomicU64,
}

impl Progress {
    pub fn start() -> Self {
        Self { stopwatch: Stopwatch::start(), last_printed_interval: AtomicU64::new(0) }
    }

    /// Prints `state` if a line is due.
    pub fn update(&self, state: impl FnOnce() -> String) {
        let seconds = self.stopwatch.elapsed().as_secs();
        if self.last_printed_interval.fetch_max(seconds / INTERVAL_S, Relaxed)
            < seconds / INTERVAL_S
        {
            output::eprint_line(format_args!("running for {seconds} s: {}", state()));
        }
    }
}
