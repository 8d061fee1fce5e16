//! Latency histograms in Prometheus's form, counted from the events of a run.
//!
//! The quantiles of a summary cover the whole run. The buckets of a histogram are counters, so
//! `histogram_quantile` can read any window of them.

use std::collections::BTreeMap;
use switchyard_api::clock::Duration;
use switchyard_api::ids::ClassId;
use switchyard_api::trace::{Event, EventKind, ResilienceEvent, Site};

/// The inclusive upper bounds of the buckets in microseconds. They are densest from 1 ms to 100 s,
/// where most requests lie, and reach the hours that a batch job may take.
#[rustfmt::skip]
const BOUNDS: [u64; 41] = [
    100, 200, 500,
    1_000, 1_500, 2_000, 3_000, 5_000, 7_000,
    10_000, 15_000, 20_000, 30_000, 50_000, 70_000,
    100_000, 150_000, 200_000, 300_000, 500_000, 700_000,
    1_000_000, 1_500_000, 2_000_000, 3_000_000, 5_000_000, 7_000_000,
    10_000_000, 15_000_000, 20_000_000, 30_000_000, 50_000_000, 70_000_000,
    100_000_000, 200_000_000, 500_000_000,
    1_000_000_000, 3_000_000_000, 10_000_000_000, 30_000_000_000, 100_000_000_000,
];
/// The number of buckets, of which the last has no bound.
const BUCKET_COUNT: usize = BOUNDS.len() + 1;
/// The number of series of one histogram: its buckets, its count and its sum.
pub const SERIES_PER_HISTOGRAM: usize = BUCKET_COUNT + 2;

/// The histograms of a run, which include its warm-up.
#[derive(Default)]
pub struct Latencies {
    /// The turnaround times of completed tasks.
    pub tasks: Histogram,
    /// The latencies of answered requests, for each class that has had one.
    pub classes: BTreeMap<ClassId, Histogram>,
}

#[derive(Clone)]
pub struct Histogram {
    /// The number of values in each bucket, without those in lower buckets.
    counts: [u64; BUCKET_COUNT],
    sum_micros: u128,
}

impl Latencies {
    pub fn on_event(&mut self, event: &Event) {
        if let EventKind::TaskCompleted { turnaround, .. } = event.kind {
            self.tasks.add(turnaround);
        }
        if let Some(ResilienceEvent::RequestAnswered { latency, .. }) =
            event.kind.resilience_event()
            && let Site::Client(class) = event.site
        {
            self.classes.entry(class).or_default().add(latency);
        }
    }
}

impl Default for Histogram {
    fn default() -> Self {
        Self { counts: [0; BUCKET_COUNT], sum_micros: 0 }
    }
}

impl Histogram {
    /// Returns the `le` label of each bucket, with the number of values up to that bound.
    pub fn cumulative_buckets(&self) -> Vec<(String, u64)> {
        // OpenMetrics wants a whole bound written as `1.0`, which is how `Debug` prints it.
        let bounds = BOUNDS.iter().map(|micros| format!("{:?}", *micros as f64 / 1e6));
        let mut total = 0;
        let mut buckets = Vec::new();
        for (bound, count) in bounds.chain(["+Inf".to_owned()]).zip(self.counts) {
            total += count;
            buckets.push((bound, total));
        }
        buckets
    }

    pub fn count(&self) -> u64 {
        self.counts.iter().sum()
    }

    pub fn sum_seconds(&self) -> f64 {
        self.sum_micros as f64 / 1e6
    }

    fn add(&mut self, value: Duration) {
        self.counts[BOUNDS.partition_point(|bound| *bound < value.0)] += 1;
        self.sum_micros += u128::from(value.0);
    }
}
