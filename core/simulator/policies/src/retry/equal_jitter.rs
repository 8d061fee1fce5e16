//! Equal jitter: a retry waits half of the exponential delay, and a random share of the other half.
//!
//! Brooker (2015). No retry comes at once.
//! Clients spread over half the time that full jitter gives them.

use super::{BACKOFF_PARAMS, BROOKER_CITATION, Schedule};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<Schedule> = Entry {
    key: "equal_jitter",
    name: "Equal jitter",
    summary: "Waits half of the exponential delay plus a random part: never retries at once, but spreads less than full jitter.",
    source: BROOKER_CITATION,
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: BACKOFF_PARAMS,
    build: |values| {
        Schedule::backoff(values.by_key(ENTRY.params), |schedule, retry| {
            let random_fraction = retry.draw;
            (1.0 + random_fraction) * schedule.capped_delay(retry) / 2.0
        })
    },
};

#[cfg(test)]
mod tests {
    use crate::retry::retry_delays_ms;

    #[test]
    fn half_of_the_delay_is_certain() {
        assert_eq!(retry_delays_ms("equal_jitter"), [75.0, 150.0]);
    }
}
