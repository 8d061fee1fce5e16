//! Full jitter: a retry waits a random share of the exponential delay.
//!
//! Brooker (2015). Jitter spreads a thundering herd over time. It does not reduce the load, so it
//! does not end a metastable failure.

use super::{BACKOFF_PARAMS, BROOKER_CITATION, Schedule};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<Schedule> = Entry {
    key: "full_jitter",
    name: "Full jitter",
    summary: "Waits a random time up to the exponential delay: breaks up a thundering herd, but removes no load.",
    source: BROOKER_CITATION,
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: BACKOFF_PARAMS,
    build: |values| {
        Schedule::backoff(values.by_key(ENTRY.params), |schedule, retry| {
            let random_share = retry.draw;
            random_share * schedule.capped_delay(retry)
        })
    },
};

#[cfg(test)]
mod tests {
    use crate::retry::retry_delays_ms;

    #[test]
    fn cap_applies_before_the_jitter() {
        assert_eq!(retry_delays_ms("full_jitter: {attempts: 4, cap: 300ms}"), [50.0, 100.0, 150.0]);
    }
}
