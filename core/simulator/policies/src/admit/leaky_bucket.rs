//! Leaky bucket as a queue: attempts (requests and their retries) leave the gateway evenly, 1 /
//! `rate` apart.
//!
//! Turner, *New Directions in Communications* (1986). An attempt that would have to wait is
//! rejected if `queue` others are already waiting. An attempt that leaves at the current instant
//! does not count as waiting.

use super::{Admitter, Arrival, RATE_PARAM};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Admitter> = Entry {
    key: "leaky_bucket",
    name: "Leaky bucket",
    summary: "Holds attempts back and lets them through evenly: the workers see no burst, and the clients see a delay.",
    source: "Turner: New Directions in Communications (1986)",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[
        RATE_PARAM,
        Param::integer("queue", 0, 1_000_000, 10, "Maximum number of delayed attempts."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Bucket {
            gap: 1e6 / values.real("rate"),
            queue_limit: values.count("queue").into(),
            next_departure: 0.0,
        })
    },
};

/// A leaky bucket. Times are in microseconds.
#[derive(Clone)]
struct Bucket {
    /// Interval between two departures.
    gap: f64,
    queue_limit: f64,
    /// Earliest time at which the next attempt may leave.
    next_departure: f64,
}

impl Admitter for Bucket {
    fn admit(&mut self, arrival: &Arrival) -> Result<f64, Failure> {
        let now = arrival.now.0 as f64;
        let delay = (self.next_departure - now).max(0.0);
        // The small margin allows for floating-point rounding.
        if delay / self.gap > self.queue_limit + 1e-9 {
            return Err(Failure::RateLimited);
        }
        self.next_departure = now + delay + self.gap;
        Ok(delay)
    }

    /// Returns the number of delayed attempts and its limit.
    fn gauge_reading(&self, arrival: &Arrival) -> Option<[f64; 2]> {
        let gaps = (self.next_departure - arrival.now.0 as f64) / self.gap;
        Some([(gaps - 1e-9).max(0.0).floor(), self.queue_limit])
    }
}

#[cfg(test)]
mod tests {
    use crate::admit::admission_pattern;

    #[test]
    fn queue_slot_is_freed_when_an_attempt_leaves() {
        // An arrival is (time in ms, queue length, priority). `+` means admitted and `-` rejected.
        assert_eq!(
            admission_pattern(
                "leaky_bucket: {rate: 10, queue: 1}",
                &[0, 0, 99, 100].map(|ms| (ms, 0, 0))
            ),
            "++-+"
        );
    }
}
