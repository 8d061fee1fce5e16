//! The distribution of one quantity, such as a latency, in bounded memory.

use super::histogram::Histogram;
use super::{MAX_EXACT_SAMPLES, checked_ratio};
use crate::view::Stat;
use switchyard_base::clock::{Duration, MICROS_PER_SECOND};
use switchyard_base::order::{nearest_rank, sort};

/// The mean, percentiles and maximum of a series of samples. The default holds durations and
/// reports them in seconds.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Distribution {
    /// The divisor that converts a sample to the unit in which it is reported.
    unit: f64,
    sum: u128,
    max: u64,
    /// The samples, while there are at most [`MAX_EXACT_SAMPLES`]. Invariant: either this or
    /// `histogram` is empty.
    exact: Vec<u64>,
    histogram: Histogram,
}

impl Default for Distribution {
    fn default() -> Self {
        Self::from_histogram(Histogram::default(), 0, 0, MICROS_PER_SECOND as f64)
    }
}

impl Distribution {
    /// Creates the distribution of the samples in `histogram`, which have this `sum` and `max`.
    pub(super) fn from_histogram(histogram: Histogram, sum: u128, max: u64, unit: f64) -> Self {
        Self { unit, sum, max, exact: Vec::new(), histogram }
    }

    #[inline]
    pub fn record(&mut self, duration: Duration) {
        self.add(duration.0);
    }

    #[inline]
    pub(super) fn add(&mut self, sample: u64) {
        self.sum += u128::from(sample);
        self.max = self.max.max(sample);
        if self.histogram.total > 0 {
            self.histogram.add(sample);
        } else {
            self.add_exact(sample);
        }
    }

    /// Adds the samples of `other`.
    pub fn merge(&mut self, other: &Self) {
        if other.histogram.total == 0 {
            for sample in &other.exact {
                self.add(*sample);
            }
            return;
        }
        self.move_to_histogram();
        self.histogram.merge(&other.histogram);
        self.sum += other.sum;
        self.max = self.max.max(other.max);
    }

    pub fn count(&self) -> u64 {
        self.histogram.total + self.exact.len() as u64
    }

    /// Returns the approximate size of a clone's allocations in bytes.
    pub fn size_bytes(&self) -> usize {
        size_of_val(&self.exact[..]) + self.histogram.size_bytes()
    }

    /// Returns the usual statistics, or `None` if there are no samples.
    pub fn stat(&self) -> Option<Stat> {
        let count = Some(self.count()).filter(|count| *count > 0)?;
        let value_at_rank = self.rank_lookup();
        let [p50, p90, p95, p99] =
            [50, 90, 95, 99].map(|percent| value_at_rank(nearest_rank(count, percent)));
        Some(Stat { mean: self.mean(), p50, p90, p95, p99, max: self.max as f64 / self.unit })
    }

    /// Returns a statistic such as `p999`, counting `infinite_count` additional samples as
    /// infinite. Returns `None` if there are no samples, or if `name` is unknown.
    pub fn statistic(&self, name: &str, infinite_count: u64) -> Option<f64> {
        let count = Some(self.count() + infinite_count).filter(|count| *count > 0)?;
        let rank = match name {
            "mean" | "max" => count,
            "p999" => (count * 999).div_ceil(1_000),
            _ => nearest_rank(count, name.strip_prefix('p')?.parse().ok()?),
        };
        Some(match name {
            _ if rank > self.count() => f64::INFINITY,
            "mean" => self.mean(),
            _ => self.rank_lookup()(rank),
        })
    }

    /// Returns the share of samples that are at most `bound`, counting `infinite_count` additional
    /// samples as infinite. Samples are rounded as they are for percentiles.
    pub fn share_within(&self, bound: Duration, infinite_count: u64) -> Option<f64> {
        let within = if self.max <= bound.0 {
            self.count()
        } else {
            let exact = self.exact.iter().filter(|sample| **sample <= bound.0).count();
            exact as u64 + self.histogram.count_below(bound.0 + 1)
        };
        checked_ratio(within, self.count() + infinite_count)
    }

    fn mean(&self) -> f64 {
        self.sum as f64 / self.count() as f64 / self.unit
    }

    #[inline(never)]
    fn add_exact(&mut self, sample: u64) {
        self.exact.push(sample);
        if self.exact.len() > MAX_EXACT_SAMPLES {
            self.move_to_histogram();
        }
    }

    #[cold]
    fn move_to_histogram(&mut self) {
        for sample in std::mem::take(&mut self.exact) {
            self.histogram.add(sample);
        }
    }

    /// Returns a function that maps a rank, counted from 1, to the value at that rank.
    fn rank_lookup(&self) -> impl Fn(u64) -> f64 {
        let mut sorted: Vec<u128> = self.exact.iter().map(|sample| u128::from(*sample)).collect();
        sort(&mut sorted);
        move |rank| {
            let exact = sorted.get(rank as usize - 1).map(|value| *value as u64);
            let value = exact.unwrap_or_else(|| self.histogram.value_at_rank(rank).min(self.max));
            value as f64 / self.unit
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of_millis(samples: std::ops::Range<u64>) -> Distribution {
        let mut distribution = Distribution::default();
        for millis in samples {
            distribution.record(Duration::from_millis(millis));
        }
        distribution
    }

    #[test]
    fn merged_parts_equal_the_whole() {
        for (split, end) in [(5, 10), (600, 1_200), (5, 3_000), (2_995, 3_000), (1_500, 3_000)] {
            let mut merged = of_millis(0..split);
            merged.merge(&of_millis(split..end));
            assert_eq!(merged.stat(), of_millis(0..end).stat(), "{split} of {end}");
        }
    }

    #[test]
    fn the_share_within_a_bound_agrees_with_the_percentile() {
        for (count, failures) in [(500, 0), (500, 3), (5_000, 0), (5_000, 50)] {
            let samples = of_millis(0..count);
            let p99 = Duration::from_secs_f64(samples.statistic("p99", failures).unwrap()).unwrap();
            assert!(samples.share_within(p99, failures) >= Some(0.99));
            assert!(samples.share_within(p99 - Duration(1), failures) < Some(0.99));
        }
    }

    #[test]
    fn many_samples_take_a_few_kilobytes() {
        assert!(of_millis(0..100_000).size_bytes() < 6_000);
    }
}
