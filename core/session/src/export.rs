//! Output formats of a run: summaries, tables, traces and database rows.
//!
//! Each format is one file here and writes to any [`std::io::Write`]; where it is written is the caller's business.
//! Formats that follow a run are sinks: they take the events as they come and keep no more than they need.

pub mod alert_rules;
mod batch;
mod busy_time;
mod cell;
mod control;
pub mod database;
pub mod document;
pub mod funnels;
pub mod gantt;
pub mod lives;
pub mod metrics;
pub mod ndjson;
pub mod race;
mod disks;
mod elastic;
mod resilience;
mod services;
pub mod shiviz;
pub mod summary;
pub mod sweep;
pub mod tasks;

pub use cell::text_cell;
#[doc(hidden)]
pub use control::{drifts_too_far, invariant_name};

use serde::Serialize;
use std::fmt;
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_trace::predicate::Facts;
use switchyard_trace::trace::{Fingerprint, Violation};
use switchyard_world::expect::{Claim, claims};
use switchyard_world::view::{ClassView, ContainerView, Metrics, ServiceView, Tally, View, WorkerView};

/// The end of a run: what `switchyard run --format json` prints.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Report<'a> {
    /// The scenario's title.
    pub title: &'a str,
    /// The scenario's seed.
    pub seed: u64,
    /// When the run ended, or was looked at.
    pub now: Time,
    /// How many events there were.
    pub events: u64,
    /// The hash of them all: equal on every host.
    pub fingerprint: String,
    /// Figures of the whole.
    pub metrics: &'a Metrics,
    /// Figures of each class of tasks.
    pub classes: &'a [ClassView],
    /// Where the tasks stand.
    pub tally: &'a Tally,
    /// The workers.
    pub workers: &'a [WorkerView],
    /// The services.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    pub services: &'a [ServiceView],
    /// Their containers.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    pub containers: &'a [ContainerView],
    /// The rule of the protocol that is broken on purpose.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mistake: Option<&'static str>,
    /// The first safety violation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub broken: Option<Violation>,
    /// The scenario's claims, and what became of them.
    pub claims: Vec<Claim>,
}

impl<'a> Report<'a> {
    /// The report of a moment.
    pub fn new(scenario: &'a Scenario, view: &'a View, facts: &dyn Facts, fingerprint: Fingerprint) -> Self {
        Self {
            title: &scenario.title,
            seed: scenario.seed,
            now: view.now,
            events: view.next.0,
            fingerprint: fingerprint.to_string(),
            metrics: &view.metrics,
            classes: &view.classes,
            tally: &view.tally,
            workers: &view.workers,
            services: &view.services,
            containers: &view.containers,
            mistake: view.protocol.and_then(|protocol| protocol.mistake),
            broken: view.broken,
            claims: claims(scenario, view, facts),
        }
    }

    /// True when every claim of the scenario is met.
    pub fn is_met(&self) -> bool {
        self.claims.iter().all(Claim::is_met)
    }
}

/// Seconds for a table: exact, and empty for what did not happen.
fn seconds_cell(at: Option<Time>) -> String {
    at.map_or_else(String::new, |at| Seconds(at).to_string())
}

/// A time as the shortest number of seconds that means it.
struct Seconds(Time);

impl Seconds {
    /// Its letters, written into `room`; `None` beyond 15 digits. Up to those the number with the fewest is the exact one, and
    /// a float has it too.
    fn digits<'a>(&self, room: &'a mut [u8; 16]) -> Option<&'a [u8]> {
        const POINT: usize = 9;
        let mut rest = Some(self.0.0).filter(|micros| *micros < 1_000_000_000_000_000)?;
        let mut start = room.len();
        while rest > 0 || start >= POINT {
            start -= 1;
            (room[start], rest) = if start == POINT { (b'.', rest) } else { (b'0' + (rest % 10) as u8, rest / 10) };
        }
        let last = room[POINT + 1..].iter().rposition(|digit| *digit != b'0');
        Some(&room[start..last.map_or(POINT, |last| POINT + 2 + last)])
    }
}

impl fmt::Display for Seconds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.digits(&mut [0; 16]).and_then(|digits| str::from_utf8(digits).ok()) {
            Some(digits) => f.write_str(digits),
            None => self.0.as_secs_f64().fmt(f),
        }
    }
}

/// The underlying I/O error, so that the caller can detect a closed pipe.
fn io_error(error: csv::Error) -> std::io::Error {
    match error.into_kind() {
        csv::ErrorKind::Io(error) => error,
        kind => std::io::Error::other(format!("{kind:?}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::rng::Rng;

    #[test]
    fn seconds_are_written_as_floats_are() {
        let mut rng = Rng::stream(1, "seconds");
        let random = (0..20_000).map(|_| rng.bits() >> rng.below(60));
        for micros in random.chain([0, 1, 10, 999_999, 1_000_000, 1_500_000, 999_999_999_999_999, 1 << 50]) {
            assert_eq!(Seconds(Time(micros)).to_string(), Time(micros).as_secs_f64().to_string(), "{micros}");
        }
    }
}
