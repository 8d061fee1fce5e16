//! Exponential backoff: retry i waits min(`cap`, `base` × `factor`^(i − 1)).
//!
//! Brooker (2015) uses this as the baseline. A few attempts can span a long outage.
//! Clients that failed together retry together.

use super::{BACKOFF_PARAMS, BROOKER_CITATION, Schedule};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<Schedule> = Entry {
    key: "exponential",
    name: "Exponential backoff",
    summary: "Waits longer before each retry: few attempts outlast a long outage, but clients that failed together return together.",
    source: BROOKER_CITATION,
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: BACKOFF_PARAMS,
    build: |values| Schedule::backoff(values.by_key(ENTRY.params), Schedule::capped_delay),
};

#[cfg(test)]
mod tests {
    use crate::retry::retry_delays_ms;

    #[test]
    fn delays_double_up_to_the_cap() {
        assert_eq!(
            retry_delays_ms("exponential: {attempts: 4, cap: 300ms}"),
            [100.0, 200.0, 300.0]
        );
    }
}
