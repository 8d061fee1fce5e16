//! No retry: a request is one attempt.
//!
//! Birrell and Nelson (1984) give such a call at-most-once semantics. Every failure reaches the
//! caller. The load on the server is never more than the offered load.

use super::Schedule;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<Schedule> = Entry {
    key: "none",
    name: "No retry",
    summary: "Makes one attempt: every failure reaches the caller, and none adds load.",
    source: "Birrell, Nelson: Implementing Remote Procedure Calls (1984)",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[],
    build: |_| Box::new(Schedule::SINGLE_ATTEMPT),
};

#[cfg(test)]
mod tests {
    use crate::retry::retry_delays_ms;

    #[test]
    fn request_has_no_second_attempt() {
        assert_eq!(retry_delays_ms("none"), [0.0; 0]);
    }
}
