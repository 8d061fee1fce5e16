//! A fixed delay: every retry waits `base`.
//!
//! Bronson et al. (2021) show what one such retry can do. If load × attempts exceeds the capacity,
//! and the server works for clients that have left, an overload outlasts its cause.

use super::{ATTEMPTS, BASE_DELAY, Schedule};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<Schedule> = Entry {
    key: "fixed",
    name: "Fixed delay",
    summary: "Retries after the same delay each time: hides a transient failure, and multiplies the load during a lasting one.",
    source: "Bronson, Aghayev, Charapko, Zhu: Metastable Failures in Distributed Systems (2021)",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[ATTEMPTS, BASE_DELAY],
    build: |values| Schedule::backoff(values.by_key(ENTRY.params), |schedule, _| schedule.base),
};

#[cfg(test)]
mod tests {
    use crate::retry::retry_delays_ms;

    #[test]
    fn attempt_limit_includes_the_first_try() {
        assert_eq!(retry_delays_ms("fixed"), [100.0, 100.0]);
    }
}
