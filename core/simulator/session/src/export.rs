//! Output formats of a run: summaries, tables, traces and database rows.
//!
//! Each format has its own module and writes to any [`std::io::Write`] that the caller provides.
//! Streaming formats are event sinks: they process events as they occur and retain only what they
//! need.

pub mod alert_rules;
pub mod answer;
mod batch;
mod busy_time;
mod cell;
mod csv_column;
pub(crate) mod conclusion;
pub(crate) mod control;
pub mod database;
pub mod document;
// The number of nodes that passed each filter of a container's placement.
pub mod funnels;
pub mod gantt;
mod layers;
// Task lifecycles.
pub mod lives;
pub mod metrics;
pub mod ndjson;
mod lease;
mod outcome;
// The results of one workload under several sets of policies.
pub mod race;
pub mod race_report;
mod disks;
// Autoscalers, sharded data and node costs.
mod elastic;
mod resilience;
mod services;
mod settings;
pub mod shiviz;
pub mod summary;
pub mod sweep;
pub mod tasks;
pub(crate) mod text_table;

pub use cell::{escape_controls, tab_separated, text_cell};
pub use csv_column::CsvColumnWriter;

use serde::Serialize;
use std::fmt;
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_trace::predicate::Facts;
use switchyard_trace::trace::{Fingerprint, Violation};
use switchyard_world::expect::{ExpectationResult, check_expectations};
use switchyard_world::view::{
    ClassView, ContainerView, Metrics, ServiceView, TaskCounts, View, WorkerView,
};

/// The results of a run, as printed by `switchyard run --format json`.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Report<'a> {
    /// The scenario's title.
    pub title: &'a str,
    /// The scenario's seed.
    pub seed: u64,
    /// The time at which the run ended or the report was taken.
    pub now: Time,
    /// The number of events.
    pub events: u64,
    /// The hash of all events, which is the same on every host.
    pub fingerprint: String,
    /// The metrics of the whole run.
    pub metrics: &'a Metrics,
    /// The metrics of each task class.
    pub classes: &'a [ClassView],
    /// The number of tasks in each state.
    pub tally: &'a TaskCounts,
    /// The workers.
    pub workers: &'a [WorkerView],
    /// The services.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    pub services: &'a [ServiceView],
    /// The containers of the services.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    pub containers: &'a [ContainerView],
    /// The consensus protocol's rule that the scenario deliberately breaks, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mistake: Option<&'static str>,
    /// The first safety violation.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[serde(rename = "broken")]
    pub violation: Option<Violation>,
    /// The scenario's expectations and their results.
    pub claims: Vec<ExpectationResult>,
}

impl<'a> Report<'a> {
    /// Creates a report of the state in `view`. `facts` answers the queries that conditions in
    /// expectations make about that state.
    pub fn new(
        scenario: &'a Scenario,
        view: &'a View,
        facts: &dyn Facts,
        fingerprint: Fingerprint,
    ) -> Self {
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
            violation: view.violation,
            claims: check_expectations(scenario, view, facts),
        }
    }

    /// Returns whether every expectation of the scenario is met.
    pub fn meets_expectations(&self) -> bool {
        self.claims.iter().all(ExpectationResult::is_met)
    }
}

/// Formats a time as exact seconds for a table cell, or as an empty string for `None`.
fn seconds_cell(at: Option<Time>) -> String {
    at.map_or_else(String::new, |at| Seconds(at).to_string())
}

/// A time that displays as the shortest decimal number of seconds that represents it.
struct Seconds(Time);

impl Seconds {
    /// Writes the number into `buffer` and returns the used part, or `None` if it has more than 15
    /// digits. Up to 15 digits, the exact decimal is also the shortest representation of the
    /// corresponding `f64`.
    fn digits<'a>(&self, buffer: &'a mut [u8; 16]) -> Option<&'a [u8]> {
        /// The index of the decimal point in the buffer, which leaves six digits for the
        /// microseconds.
        const POINT: usize = 9;
        let mut rest = self.0.0;
        if rest >= 1_000_000_000_000_000 {
            return None;
        }

        let mut start = buffer.len();
        while rest > 0 || start >= POINT {
            start -= 1;
            if start == POINT {
                buffer[start] = b'.';
            } else {
                buffer[start] = b'0' + (rest % 10) as u8;
                rest /= 10;
            }
        }
        let last = buffer[POINT + 1..].iter().rposition(|digit| *digit != b'0');
        Some(&buffer[start..last.map_or(POINT, |last| POINT + 2 + last)])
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

/// Returns the underlying I/O error, so that the caller can detect a closed pipe.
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
        let random = (0..20_000).map(|_| rng.next_u64() >> rng.below(60));
        for micros in
            random.chain([0, 1, 10, 999_999, 1_000_000, 1_500_000, 999_999_999_999_999, 1 << 50])
        {
            assert_eq!(
                Seconds(Time(micros)).to_string(),
                Time(micros).as_secs_f64().to_string(),
                "{micros}"
            );
        }
    }
}
