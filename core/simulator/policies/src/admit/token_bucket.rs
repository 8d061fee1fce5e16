//! Token bucket: tokens come at `rate` into a bucket that holds `burst`, and an attempt takes one.
//!
//! Tanenbaum and Wetherall, *Computer Networks*, section 5.4. The bucket starts full. A refused
//! attempt takes nothing, and a token that is complete at this very moment counts.

use super::{Admitter, Arrival, RATE_PARAM, reject_if};
use switchyard_base::clock::Time;
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit, Values};

pub(super) const ENTRY: Entry<dyn Admitter> = Entry {
    key: "token_bucket",
    name: "Token bucket",
    summary: "Admits a steady rate plus a burst, and rejects the rest: unused tokens accumulate up to the bucket size.",
    source: "Tanenbaum, Wetherall: Computer Networks, section 5.4",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[RATE_PARAM, Param::real("burst", 0.0, 1e9, 10.0, "Tokens that the bucket holds.")],
    build: |values| Box::new(TokenBucket::new(values)),
};

/// A token bucket.
#[derive(Clone)]
pub struct TokenBucket {
    rate: f64,
    burst: f64,
    refilled_at: Time,
    /// The number of tokens as of the last refill.
    pub tokens: f64,
}

impl TokenBucket {
    /// Creates a full bucket from the parameters of `token_bucket`.
    pub fn new(values: &Values) -> Self {
        let values = values.by_key(ENTRY.params);
        Self {
            rate: values.real("rate"),
            burst: values.real("burst"),
            refilled_at: Time::ZERO,
            tokens: values.real("burst"),
        }
    }

    /// Takes `cost` tokens. If there are too few, the error holds the microseconds until there are
    /// enough, or `None` if `cost` exceeds the bucket size.
    pub fn take(&mut self, now: Time, cost: f64) -> Result<(), Option<f64>> {
        self.tokens = self.tokens_at(now);
        self.refilled_at = now;
        // Allow for rounding: in floating point, ten tenths of a token add up to slightly less than
        // one.
        if self.tokens + 1e-9 < cost {
            return Err((cost <= self.burst).then(|| (cost - self.tokens) * 1e6 / self.rate));
        }
        self.tokens = (self.tokens - cost).max(0.0);
        Ok(())
    }

    fn tokens_at(&self, now: Time) -> f64 {
        self.burst.min(self.tokens + now.since(self.refilled_at).0 as f64 * self.rate / 1e6)
    }
}

impl Admitter for TokenBucket {
    /// Admits a request without delay if a token is available.
    fn admit(&mut self, arrival: &Arrival) -> Result<f64, Failure> {
        reject_if(self.take(arrival.now, 1.0).is_err(), Failure::RateLimited)
    }

    /// Returns the current and the maximum number of tokens, for display.
    fn gauge_reading(&self, arrival: &Arrival) -> Option<[f64; 2]> {
        Some([self.tokens_at(arrival.now), self.burst])
    }
}

#[cfg(test)]
mod tests {
    use crate::admit::admission_pattern;

    #[test]
    fn fractional_refills_add_up_to_a_whole_token() {
        // Each arrival is (time in ms, queue length, priority). In the pattern, `+` is admitted and
        // `-` rejected.
        let arrivals: Vec<_> = (0..=10).map(|step| (step * 10, 0, 0)).collect();
        assert_eq!(
            admission_pattern("token_bucket: {rate: 10, burst: 1}", &arrivals),
            "+---------+"
        );
    }
}
