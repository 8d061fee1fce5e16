//! Builds a [`Trend`], a set of time series, in bounded memory: when the run outgrows the buckets,
//! adjacent pairs are merged.

use crate::view::Trend;
use std::ops::Range;
use switchyard_base::clock::{Duration, Time};

/// The maximum number of buckets in a time series.
const BUCKETS: u64 = 128;

/// A builder that accumulates values into a [`Trend`].
#[derive(Clone, Debug)]
pub struct TrendBuilder {
    trend: Trend,
    /// The times that the last bucket of every series covers.
    last_bucket: Range<u64>,
    /// The function that combines two values of one bucket, such as the sum or the maximum.
    merge: fn(f32, f32) -> f32,
}

impl TrendBuilder {
    /// Creates a builder with `lines` time series and an initial bucket `width`, which must be
    /// positive.
    pub fn new(lines: usize, width: Duration, merge: fn(f32, f32) -> f32) -> Self {
        Self { trend: Trend { width, lines: vec![Vec::new(); lines] }, last_bucket: 0..0, merge }
    }

    /// Adds `value` to the time series with index `line`. Does nothing if there is no such series.
    #[inline]
    pub fn add(&mut self, now: Time, line: usize, value: f32) {
        if !self.last_bucket.contains(&now.0) && line < self.trend.lines.len() {
            self.extend_to(now);
        }
        if let Some(bucket) = self.trend.lines.get_mut(line).and_then(|line| line.last_mut()) {
            *bucket = (self.merge)(*bucket, value);
        }
    }

    /// Returns the trend with only the buckets that are complete at `now`.
    pub fn build_until(&self, now: Time) -> Trend {
        let mut copy = self.clone();
        let complete = copy.extend_to(now);
        for line in &mut copy.trend.lines {
            line.truncate(complete);
        }
        copy.trend
    }

    /// Extends every series up to the bucket that contains `now`, and returns that bucket's index.
    #[cold]
    fn extend_to(&mut self, now: Time) -> usize {
        let Trend { width, lines } = &mut self.trend;
        while now.0 / width.0 >= BUCKETS {
            width.0 *= 2;
            for line in &mut *lines {
                *line =
                    line.chunks(2).map(|pair| pair.iter().copied().fold(0.0, self.merge)).collect();
            }
        }
        let bucket = (now.0 / width.0) as usize;
        for line in lines.iter_mut() {
            line.resize(bucket + 1, 0.0);
        }
        let start = bucket as u64 * width.0;
        self.last_bucket = start..start.saturating_add(width.0);
        bucket
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_is_lost_when_buckets_are_joined() {
        let mut counts = TrendBuilder::new(1, Duration(1), |a, b| a + b);
        for now in 0..1_000 {
            counts.add(Time(now), 0, 1.0);
        }
        assert_eq!(
            counts.build_until(Time(1_000)),
            Trend { width: Duration(8), lines: vec![vec![8.0; 125]] }
        );
    }
}
