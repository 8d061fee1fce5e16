//! Adaptive concurrency by additive increase and multiplicative decrease, after Netflix's
//! concurrency-limits.
//!
//! A failure, or an answer slower than `slow`, multiplies the limit by `backoff`. Any other answer
//! adds one, if at least half of the limit is in use. The limit stays between `min` and `max`.

use super::{Call, EndedAttempt, Gate, Permit, floor_with_tolerance};
use switchyard_base::clock::Duration;
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

/// The policy's row in the table of client guards. It builds a [`Gate`], which permits or refuses
/// each call.
pub(super) const ENTRY: Entry<dyn Gate> = Entry {
    key: "aimd",
    name: "Adaptive concurrency (AIMD)",
    summary: "Raises the concurrency limit by 1 on success and cuts it on a failed or slow call: finds the capacity by overshooting it.",
    source: "Netflix: concurrency-limits, AIMDLimit",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[
        Param::integer("initial", 1, 1_000_000, 20, "Initial limit."),
        Param::integer("min", 1, 1_000_000, 20, "Minimum limit."),
        Param::integer("max", 1, 1_000_000, 200, "Maximum limit."),
        Param::real("backoff", 0.0, 1.0, 0.9, "Factor on the limit after a bad call."),
        Param::millis("slow", 0, 5_000, "A call that takes longer is slow."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        let limit = values.count("initial");
        let min = values.count("min");
        let max = values.count("max");
        Box::new(Aimd {
            limit,
            min,
            max,
            backoff: values.real("backoff"),
            slow_threshold: values.duration("slow"),
        })
    },
};

#[derive(Clone)]
struct Aimd {
    limit: u32,
    min: u32,
    max: u32,
    backoff: f64,
    slow_threshold: Duration,
}

impl Gate for Aimd {
    fn permit(&mut self, call: &Call) -> Permit {
        Permit::refuse_if(call.in_flight >= self.limit, Failure::ConcurrencyLimit)
    }

    fn on_ended(&mut self, ended: &EndedAttempt) {
        let limit = if ended.ok && ended.now.since(ended.sent) <= self.slow_threshold {
            self.limit + u32::from(2 * ended.in_flight >= self.limit)
        } else {
            floor_with_tolerance(f64::from(self.limit) * self.backoff)
        };
        self.limit = limit.max(self.min).min(self.max);
    }

    fn limit(&self) -> Option<u32> {
        Some(self.limit)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn limit_rises_by_one_and_falls_by_a_tenth() {
        let mut aimd =
            Aimd { limit: 99, min: 85, max: 100, backoff: 0.9, slow_threshold: Duration::SECOND };
        let now = switchyard_base::clock::Time::ZERO;
        let limits = [true, true, false, false].map(|ok| {
            aimd.on_ended(&EndedAttempt { sent: now, now, ok, in_flight: 60 });
            aimd.limit
        });
        assert_eq!(limits, [100, 100, 90, 85]);
    }
}
