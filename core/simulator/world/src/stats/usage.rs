//! CPU utilisation over time, in at most `SERIES_BUCKETS` buckets of equal width, like the task
//! counts in [`super::TaskFlow`].
//!
//! Each worker integrates its own CPU use. At the end of each bucket the workers' totals are read
//! and the differences are kept, so nothing is measured twice and each bucket is exact.

use crate::view::SERIES_BUCKETS;
use switchyard_base::clock::{Duration, Time};

/// Meters of processor time: sums since the start of the run, in thousandths of a processor times
/// microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CpuMeters {
    /// Processors in use.
    pub used: u128,
    /// Processors in service.
    pub owned: u128,
}

impl CpuMeters {
    pub(crate) fn since(self, earlier: Self) -> Self {
        Self { used: self.used - earlier.used, owned: self.owned - earlier.owned }
    }

    /// Returns the fraction of the capacity that was in use, or 0 if there was no capacity.
    pub(crate) fn share(self) -> f64 {
        if self.owned == 0 { 0.0 } else { self.used as f64 / self.owned as f64 }
    }
}

/// Processors in use over time.
#[derive(Clone, Debug)]
pub struct Usage {
    buckets: Vec<CpuMeters>,
    /// The meter readings at the start of the open bucket.
    last: CpuMeters,
    /// The end of the open bucket, which is the one still being filled.
    end: Time,
    width: Duration,
}

impl Default for Usage {
    fn default() -> Self {
        let width = super::INITIAL_BUCKET_WIDTH;
        Self { buckets: Vec::new(), last: CpuMeters::default(), end: Time::ZERO + width, width }
    }
}

impl Usage {
    /// Returns the end time of the open bucket, at which the meters must be read.
    #[inline]
    pub fn bucket_end(&self) -> Time {
        self.end
    }

    /// Closes every bucket that ends at or before `now`. `read` returns the meter readings at a
    /// given time.
    pub fn close_buckets(&mut self, now: Time, read: impl Fn(Time) -> CpuMeters) {
        while now >= self.end {
            let meters = read(self.end);
            self.buckets.push(meters.since(self.last));
            self.last = meters;
            let begin = self.end;
            if self.buckets.len() == SERIES_BUCKETS {
                self.width = self.width + self.width;
                let sum = |a: &CpuMeters, b: &CpuMeters| CpuMeters {
                    used: a.used + b.used,
                    owned: a.owned + b.owned,
                };
                self.buckets = self.buckets.chunks(2).map(|pair| sum(&pair[0], &pair[1])).collect();
            }
            self.end = begin + self.width;
        }
    }

    /// Returns the utilisation in each bucket up to `now`, with the open bucket last.
    pub fn utilisation_series(&self, now: Time, read: impl Fn(Time) -> CpuMeters) -> Vec<f32> {
        let mut usage = self.clone();
        usage.close_buckets(now, &read);
        let mut shares: Vec<f32> =
            usage.buckets.iter().map(|bucket| bucket.share() as f32).collect();
        if now.0 > usage.end.0 - usage.width.0 {
            shares.push(read(now).since(usage.last).share() as f32);
        }
        shares
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the readings for two processors, one of which is in use from 15 ms on.
    fn half_busy(at: Time) -> CpuMeters {
        CpuMeters {
            used: u128::from(at.0.saturating_sub(15_000)) * 1_000,
            owned: u128::from(at.0) * 2_000,
        }
    }

    #[test]
    fn each_bucket_has_its_own_share() {
        assert_eq!(
            Usage::default().utilisation_series(Time(35_000), half_busy),
            [0.0, 0.25, 0.5, 0.5]
        );
        assert_eq!(Usage::default().utilisation_series(Time(0), half_busy), [0.0; 0]);
        assert_eq!(
            Usage::default().utilisation_series(Time(20_000), |_| CpuMeters::default()),
            [0.0, 0.0]
        );
    }

    #[test]
    fn shares_do_not_depend_on_when_the_meters_are_read() {
        let mut usage = Usage::default();
        for at in (0..40_000_000).step_by(7_003) {
            usage.close_buckets(Time(at), half_busy);
        }
        let end = Time(40_000_000);
        assert_eq!(
            usage.utilisation_series(end, half_busy),
            Usage::default().utilisation_series(end, half_busy)
        );
        assert!(usage.utilisation_series(end, half_busy).len() <= SERIES_BUCKETS);
    }
}
