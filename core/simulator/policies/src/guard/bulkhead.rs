//! The bulkhead of resilience4j: a client has at most `calls` attempts in flight.
//!
//! Further attempts wait up to `wait` for a slot, or fail. Little's law gives the size: rate ×
//! response time, plus headroom for the tail. An attempt that times out frees its slot, although
//! the server may still be working on it.

use super::{Call, Gate, Permit};
use switchyard_base::clock::Duration;
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

/// The policy's catalogue entry. A `Gate` decides whether a client may send an attempt.
pub(super) const ENTRY: Entry<dyn Gate> = Entry {
    key: "bulkhead",
    name: "Bulkhead",
    summary: "Gives each client a fixed number of calls in flight: one greedy client cannot fill the queue that all of them share.",
    source: "resilience4j: Bulkhead",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[
        Param::integer("calls", 1, 1_000_000, 25, "Maximum attempts in flight."),
        Param::millis("wait", 0, 0, "Maximum wait for a free slot: a long wait makes it a queue."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Bulkhead { calls: values.count("calls"), wait: values.duration("wait") })
    },
};

#[derive(Clone)]
struct Bulkhead {
    calls: u32,
    wait: Duration,
}

impl Gate for Bulkhead {
    fn permit(&mut self, call: &Call) -> Permit {
        let full = call.in_flight >= self.calls;
        if full && !self.wait.is_zero() {
            Permit::Wait(self.wait)
        } else {
            Permit::refuse_if(full, Failure::ConcurrencyLimit)
        }
    }

    fn limit(&self) -> Option<u32> {
        Some(self.calls)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn full_bulkhead_refuses_or_delays_attempts() {
        let permit = |in_flight, wait| {
            Bulkhead { calls: 2, wait }.permit(&Call { in_flight, ..Call::default() })
        };
        assert_eq!(permit(1, Duration::ZERO), Permit::Send);
        assert_eq!(permit(2, Duration::ZERO), Permit::Refuse(Failure::ConcurrencyLimit));
        assert_eq!(permit(2, Duration::SECOND), Permit::Wait(Duration::SECOND));
    }
}
