//! Gathers a [`Trend`] in bounded memory: when the run outgrows the buckets, each two become one.

use crate::view::Trend;
use switchyard_base::clock::{Duration, Time};

/// The most buckets of a line.
const BUCKETS: u64 = 128;

/// A trend as it grows.
#[derive(Clone, Debug)]
pub struct TrendBuilder {
    trend: Trend,
    /// Two values of one bucket as one: their sum, or the larger.
    merge: fn(f32, f32) -> f32,
}

impl TrendBuilder {
    /// Begins with so many lines, and buckets of this width, which is above zero.
    pub fn new(lines: usize, width: Duration, merge: fn(f32, f32) -> f32) -> Self {
        Self { trend: Trend { width, lines: vec![Vec::new(); lines] }, merge }
    }

    /// Takes a value into a line, if there is such a line.
    pub fn add(&mut self, now: Time, line: usize, value: f32) {
        if line < self.trend.lines.len() {
            let bucket = self.extend_to(now);
            let line = &mut self.trend.lines[line];
            line[bucket] = (self.merge)(line[bucket], value);
        }
    }

    /// The buckets that are complete.
    pub fn until(&self, now: Time) -> Trend {
        let mut copy = self.clone();
        let complete = copy.extend_to(now);
        copy.trend.lines.iter_mut().for_each(|line| line.truncate(complete));
        copy.trend
    }

    /// Makes the bucket of a moment.
    fn extend_to(&mut self, now: Time) -> usize {
        let Trend { width, lines } = &mut self.trend;
        while now.0 / width.0 >= BUCKETS {
            width.0 *= 2;
            for line in &mut *lines {
                *line = line.chunks(2).map(|pair| pair.iter().copied().fold(0.0, self.merge)).collect();
            }
        }
        let bucket = (now.0 / width.0) as usize;
        lines.iter_mut().for_each(|line| line.resize(bucket + 1, 0.0));
        bucket
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_is_lost_when_buckets_are_joined() {
        let mut counts = TrendBuilder::new(1, Duration(1), |a, b| a + b);
        (0..1_000).for_each(|now| counts.add(Time(now), 0, 1.0));
        assert_eq!(counts.until(Time(1_000)), Trend { width: Duration(8), lines: vec![vec![8.0; 125]] });
    }
}
