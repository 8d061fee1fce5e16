//! Turnaround percentiles for each interval of time, and the distribution over the whole run.
//!
//! Each closed time bucket keeps a histogram with sixteen bins per power of two, so that buckets
//! can be merged and their percentiles still be computed to within 1/16 of their value. Closed
//! buckets are shared between clones of the simulation, which serve as checkpoints.

use super::histogram::{Histogram, add_count};
use crate::view::{LATENCY_BUCKETS, Latency};
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::order::nearest_rank;

/// The number of [`Histogram`] buckets that are combined into one bin of a time bucket.
const BUCKETS_PER_BIN: usize = 4;
/// The number of [`Histogram`] buckets per bar of the whole run's distribution, which gives two
/// bars per power of two.
const BUCKETS_PER_BAR: usize = 32;
/// The width of a time bucket, as a multiple of the bucket width of the run's other time series
/// ([`crate::view::Series`]).
const WIDTH_FACTOR: u64 = (crate::view::SERIES_BUCKETS / LATENCY_BUCKETS) as u64;

/// The non-empty bins of a histogram as `(bin, count)`, in ascending order.
type Bins = Arc<[(u16, u32)]>;

/// Turnaround percentiles (tail latencies) over time.
#[derive(Clone, Debug)]
pub struct TailLatencies {
    buckets: Vec<Bucket>,
    /// The number of values in each bin of the open (current) time bucket.
    open: Vec<u32>,
    /// The largest value in the open time bucket, in microseconds.
    open_max: u64,
    /// The end of the open time bucket.
    end: Time,
    /// The width of each time bucket.
    width: Duration,
}

#[derive(Clone, Debug)]
struct Bucket {
    bins: Bins,
    /// The largest value in microseconds, which no percentile exceeds.
    max: u64,
    /// The 50th, 95th and 99th percentiles in microseconds, or 0 for an empty bucket.
    percentiles: [u64; 3],
}

impl Default for TailLatencies {
    fn default() -> Self {
        let width = Duration(super::INITIAL_BUCKET_WIDTH.0 * WIDTH_FACTOR);
        Self { buckets: Vec::new(), open: Vec::new(), open_max: 0, end: Time::ZERO + width, width }
    }
}

impl TailLatencies {
    /// Records a task that completed at `now` with the given `turnaround` time.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn record(&mut self, now: Time, turnaround: Duration) {
        if now >= self.end {
            self.close_buckets(now);
        }
        add_count(&mut self.open, Histogram::bucket(turnaround.0) / BUCKETS_PER_BIN, 1);
        self.open_max = self.open_max.max(turnaround.0);
    }

    #[cold]
    fn close_buckets(&mut self, now: Time) {
        while now >= self.end {
            self.buckets.push(Bucket::from_counts(&self.open, self.open_max));
            self.open.clear();
            self.open_max = 0;
            let begin = self.end;
            if self.buckets.len() == LATENCY_BUCKETS {
                self.width = self.width + self.width;
                self.buckets =
                    self.buckets.chunks(2).map(|pair| pair[0].joined(&pair[1])).collect();
            }
            self.end = begin + self.width;
        }
    }

    /// Returns the percentiles over time up to `now`, with the open bucket last, and the
    /// distribution over the whole run.
    pub fn latency(&self, now: Time) -> Latency {
        let mut tails = self.clone();
        tails.close_buckets(now);
        let open = Bucket::from_counts(&tails.open, tails.open_max);
        if now.0 > tails.end.0 - tails.width.0 {
            tails.buckets.push(open);
        } else if let Some(last) = tails.buckets.last_mut() {
            // The open bucket has no length yet, so its tasks end the one before.
            *last = last.joined(&open);
        }

        let percentile_series = |n: usize| {
            tails.buckets.iter().map(|bucket| (bucket.percentiles[n] as f64 / 1e6) as f32).collect()
        };
        let bars = self.bar_counts().into_iter().enumerate().filter(|(_, count)| *count > 0);
        let bars = bars.map(|(bar, count)| {
            (
                Histogram::upper_bound(bar * BUCKETS_PER_BAR + BUCKETS_PER_BAR - 1) as f64 / 1e6,
                count,
            )
        });
        Latency {
            width: tails.width,
            p50: percentile_series(0),
            p95: percentile_series(1),
            p99: percentile_series(2),
            bars: bars.collect(),
        }
    }

    /// Returns the number of values in each bar since the start of the run.
    fn bar_counts(&self) -> Vec<u32> {
        let closed = self.buckets.iter().flat_map(|bucket| bucket.bins.iter().copied());
        let mut bars = Vec::new();
        for (bin, count) in closed.chain((0..).zip(self.open.iter().copied())) {
            add_count(&mut bars, usize::from(bin) * BUCKETS_PER_BIN / BUCKETS_PER_BAR, count);
        }
        bars
    }
}

impl Bucket {
    /// Creates a bucket from the number of values in each bin, and the largest value.
    fn from_counts(counts: &[u32], max: u64) -> Self {
        let bins =
            (0..).zip(counts).filter(|(_, count)| **count > 0).map(|(bin, count)| (bin, *count));
        let bins: Bins = bins.collect();
        let total: u64 = bins.iter().map(|(_, count)| u64::from(*count)).sum();
        let percentile = |percent: u64| {
            let rank = nearest_rank(total, percent);
            let mut seen = 0;
            let bin = bins.iter().find(|(_, count)| {
                seen += u64::from(*count);
                seen >= rank
            });
            bin.map_or(0, |(bin, _)| {
                Histogram::upper_bound(usize::from(*bin) * BUCKETS_PER_BIN + BUCKETS_PER_BIN - 1)
            })
        };
        let percentiles = [50, 95, 99].map(|percent| percentile(percent).min(max));
        Self { bins, max, percentiles }
    }

    /// Returns this bucket merged with `next`.
    fn joined(&self, next: &Self) -> Self {
        let mut counts = Vec::new();
        for (bin, count) in self.bins.iter().chain(next.bins.iter()) {
            add_count(&mut counts, usize::from(*bin), *count);
        }
        Self::from_counts(&counts, self.max.max(next.max))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::rng::Rng;

    #[test]
    fn percentiles_of_each_interval_are_within_one_bin_of_the_exact_value() {
        let mut rng = Rng::stream(5, "tails");
        let mut tails = TailLatencies::default();
        let mut all = Vec::new();
        for n in 0..40_000_u64 {
            let turnaround = 1_000 + rng.below(1 + n * 50);
            all.push((n * 250, turnaround));
            tails.record(Time(n * 250), Duration(turnaround));
        }
        let now = Time(10_000_000);
        let latency = tails.latency(now);
        assert!(latency.p50.len() <= LATENCY_BUCKETS);
        assert!(latency.p50.len() >= LATENCY_BUCKETS / 2 - 1);
        assert_eq!(latency.bars.iter().map(|(_, count)| *count).sum::<u32>(), 40_000);
        for (index, found) in latency.p95.iter().enumerate() {
            let from = index as u64 * latency.width.0;
            let to = (index as u64 + 1) * latency.width.0;
            let mut values: Vec<u64> = all
                .iter()
                .filter(|(at, _)| *at >= from && *at < to)
                .map(|(_, turnaround)| *turnaround)
                .collect();
            values.sort_unstable();
            let exact = values[nearest_rank(values.len() as u64, 95) as usize - 1] as f64 / 1e6;
            assert!(f64::from(*found) >= exact * 0.999, "{exact} {found}");
            assert!(f64::from(*found) <= exact * (1.0 + 1.0 / 15.0), "{exact} {found}");
        }
    }

    #[test]
    fn interval_without_tasks_has_zero_percentiles() {
        let mut tails = TailLatencies::default();
        tails.record(Time(0), Duration(500_000));
        let latency = tails.latency(Time(440_000));
        assert_eq!(latency.p50.len(), 3);
        assert_eq!(latency.p50[1], 0.0);
        assert_eq!(latency.p50[2], 0.0);
        assert!(latency.p99[0] >= 0.5);
        assert!(latency.p99[0] < 0.54);
        assert_eq!(latency.bars.len(), 1);
        assert_eq!(TailLatencies::default().latency(Time(0)).p50.len(), 0);
    }
}
