//! Hedged requests: without an answer after `delay`, a copy goes to another worker, and the first
//! answer counts.
//!
//! Dean and Barroso (2013). A delay at the 95th percentile costs 5 % more attempts. A failure sends
//! the next copy at once, as in gRPC. The losers are cancelled.

use super::Schedule;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<Schedule> = Entry {
    key: "hedge",
    name: "Hedged requests",
    summary: "Sends a copy to another worker when the answer is late: a few more attempts cut the tail, unless all workers are slow.",
    source: "Dean, Barroso: The Tail at Scale (2013)",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[
        // The numbers are the minimum, the maximum (except for `millis`) and the default.
        Param::integer(
            "attempts",
            1,
            1_000,
            2,
            "Maximum attempts per request, including the first.",
        ),
        Param::millis("delay", 0, 100, "Delay before each further copy is sent."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Schedule {
            attempts: values.count("attempts"),
            hedge: Some(values.duration("delay")),
            ..Schedule::SINGLE_ATTEMPT
        })
    },
};

#[cfg(test)]
mod tests {
    use crate::retry::retry_delays_ms;

    #[test]
    fn a_failure_sends_the_next_copy_at_once() {
        assert_eq!(retry_delays_ms("hedge"), [0.0]);
    }
}
