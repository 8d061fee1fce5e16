//! Backpressure by credits, as in Reactive Streams: a client sends only what the server has
//! capacity for.
//!
//! An attempt takes a credit, and only the server's answer gives it back: a timeout does not.
//! Without a credit a request waits in the client's buffer. In a chain a tier that waits keeps its
//! own caller's credit, so the queue forms at the first client.

use super::{Call, Gate, Permit};
use switchyard_base::clock::Duration;
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

/// The policy's catalogue entry. A `Gate` decides whether a client may send an attempt.
pub(super) const ENTRY: Entry<dyn Gate> = Entry {
    key: "backpressure",
    name: "Backpressure",
    summary: "Sends only as fast as answers come back: a slow layer slows all before it, and requests wait where no work was spent on them yet.",
    source: "Reactive Streams: demand",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[
        Param::integer("credits", 1, 1_000_000, 16, "Maximum number of unanswered attempts."),
        Param::integer("buffer", 0, 1_000_000, 256, "Maximum requests waiting for a credit."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Credits { credits: values.count("credits"), buffer: values.count("buffer") })
    },
};

#[derive(Clone)]
struct Credits {
    credits: u32,
    buffer: u32,
}

impl Gate for Credits {
    fn permit(&mut self, call: &Call) -> Permit {
        let is_exhausted = call.unanswered >= self.credits;
        // `call.held` counts the requests that wait at the client ahead of this one.
        if is_exhausted && call.held < self.buffer {
            Permit::Wait(Duration::LONGEST)
        } else {
            Permit::refuse_if(is_exhausted, Failure::ConcurrencyLimit)
        }
    }

    fn limit(&self) -> Option<u32> {
        Some(self.credits)
    }

    /// Returns the credits in use and their total, for display.
    fn gauge_reading(&self, call: &Call) -> [f64; 2] {
        [call.unanswered, self.credits].map(f64::from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_attempt_that_timed_out_keeps_its_credit() {
        let permit = |held| {
            Credits { credits: 1, buffer: 1 }.permit(&Call {
                unanswered: 1,
                held,
                ..Call::default()
            })
        };
        assert_eq!(
            [permit(0), permit(1)],
            [Permit::Wait(Duration::LONGEST), Permit::Refuse(Failure::ConcurrencyLimit)]
        );
    }
}
