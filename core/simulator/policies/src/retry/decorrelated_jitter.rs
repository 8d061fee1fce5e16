//! Decorrelated jitter: a retry waits between `base` and three times the previous delay, and at
//! most `cap`.
//!
//! Brooker (2015). The delay grows from the last one, not from the number of the attempt.
//! A low random draw makes it short again.

use super::{ATTEMPTS, BASE_DELAY, BROOKER_CITATION, DELAY_CAP, Schedule};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<Schedule> = Entry {
    key: "decorrelated_jitter",
    name: "Decorrelated jitter",
    summary: "Draws each delay at random, up to 3 times the previous one: clients drift further apart with every retry.",
    source: BROOKER_CITATION,
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[ATTEMPTS, BASE_DELAY, DELAY_CAP],
    build: |values| {
        Schedule::backoff(values.by_key(ENTRY.params), |&Schedule { base, cap, .. }, retry| {
            let random_fraction = retry.draw;
            let previous_delay = retry.previous.unwrap_or(base);
            cap.min(base + random_fraction * (3.0 * previous_delay - base))
        })
    },
};

#[cfg(test)]
mod tests {
    use crate::retry::retry_delays_ms;

    #[test]
    fn delay_grows_from_the_previous_delay() {
        assert_eq!(
            retry_delays_ms("decorrelated_jitter: {attempts: 4, cap: 500ms}"),
            [200.0, 350.0, 500.0]
        );
    }
}
