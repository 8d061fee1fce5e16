//! The generic cell rate algorithm of ITU-T I.371: a token bucket with one number of state.
//!
//! An attempt passes if it is at most `tolerance` before the theoretical arrival time, which then
//! moves on by `interval`. That is a bucket of 1 + `tolerance` / `interval` tokens. A refused
//! attempt moves nothing.

use super::{Admitter, Arrival, reject_if};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit, Values};

pub(super) const ENTRY: Entry<dyn Admitter> = Entry {
    key: "gcra",
    name: "Generic cell rate algorithm",
    summary: "Rejects attempts too far ahead of an even schedule: equivalent to a token bucket, but stores only one timestamp.",
    source: "ITU-T I.371",
    measure: ScoreUnit::Time, // Unused: the policy scores no candidates.
    params: &[
        Param::millis("interval", 0, 10, "The gap between attempts in the long run."),
        Param::millis("tolerance", 0, 0, "How far ahead of the schedule an attempt may be."),
    ],
    build: |values| Box::new(Gcra::new(values)),
};

/// A rate limiter that follows the generic cell rate algorithm.
#[derive(Clone)]
pub struct Gcra {
    interval: Duration,
    tolerance: Duration,
    /// The time at which the next attempt is due at the long-term rate.
    pub theoretical_arrival: Time,
}

impl Gcra {
    /// Creates the limiter from the parameters of `gcra`.
    pub fn new(values: &Values) -> Self {
        let values = values.by_key(ENTRY.params);
        Self {
            interval: values.duration("interval"),
            tolerance: values.duration("tolerance"),
            theoretical_arrival: Time::ZERO,
        }
    }

    /// Handles an arrival and returns how much too early it is. Zero means that it is admitted.
    pub fn arrive(&mut self, now: Time) -> Duration {
        let early = self.theoretical_arrival.since(now + self.tolerance);
        if early.is_zero() {
            self.theoretical_arrival = self.theoretical_arrival.max(now) + self.interval;
        }
        early
    }
}

impl Admitter for Gcra {
    fn admit(&mut self, arrival: &Arrival) -> Result<f64, Failure> {
        reject_if(!self.arrive(arrival.now).is_zero(), Failure::RateLimited)
    }

    /// Returns the tokens left in the equivalent bucket, and its capacity.
    fn gauge_reading(&self, arrival: &Arrival) -> Option<[f64; 2]> {
        let bucket = self.interval + self.tolerance;
        let left = bucket.saturating_sub(self.theoretical_arrival.since(arrival.now));
        Some([left, bucket].map(|span| span.0 as f64 / self.interval.0.max(1) as f64))
    }
}

#[cfg(test)]
mod tests {
    use crate::admit::admission_pattern;

    #[test]
    fn gcra_matches_a_token_bucket() {
        let arrivals: Vec<_> = (0..300).map(|step| (step * step / 4, 0, 0)).collect();
        // The pattern has `+` for each admitted arrival and `-` for each rejected one.
        let decided = admission_pattern("gcra: {interval: 100ms, tolerance: 200ms}", &arrivals);
        assert!(decided.starts_with("+++-"));
        assert_eq!(decided, admission_pattern("token_bucket: {rate: 10, burst: 3}", &arrivals));
    }
}
