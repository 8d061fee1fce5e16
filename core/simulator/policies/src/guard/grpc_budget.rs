//! gRPC's retry throttling: a bucket that failures drain and successes fill.
//!
//! The bucket starts full. A failure takes one token, a success adds `ratio`, and retries need more
//! than half of the bucket. Tokens are counted in thousandths, as proposal A6 asks.

use super::{Call, EndedAttempt, Gate, Permit, floor_with_tolerance};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit, Values};

/// This policy's entry in the table of gates, which permit or refuse each attempt of a call.
pub(super) const ENTRY: Entry<dyn Gate> = Entry {
    key: "grpc_budget",
    name: "Retry throttling (gRPC)",
    summary: "Stops retrying after a few failures, until many successes have made up for them: an outage adds almost no load.",
    source: "gRPC: proposal A6, client retries",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[
        // Key, minimum, maximum, default and help text.
        Param::real(
            "tokens",
            0.001,
            1e6,
            10.0,
            "The size of the bucket: retries stop at half of it.",
        ),
        Param::real("ratio", 0.0, 1e3, 0.1, "Tokens that a success adds."),
    ],
    build: |values| Box::new(Throttle::new(values)),
};

/// The retry throttle of gRPC.
#[derive(Clone)]
pub struct Throttle {
    /// Tokens in the bucket, in thousandths, as are `max` and `ratio`.
    pub tokens: u32,
    max: u32,
    ratio: u32,
}

impl Throttle {
    /// Creates the budget from the parameters of `grpc_budget`.
    pub fn new(values: &Values) -> Self {
        let values = values.by_key(ENTRY.params);
        let max = floor_with_tolerance(values.real("tokens") * 1e3);
        let ratio = floor_with_tolerance(values.real("ratio") * 1e3);
        Self { tokens: max, max, ratio }
    }
}

impl Gate for Throttle {
    fn is_retry_budget(&self) -> bool {
        true
    }

    fn permit(&mut self, call: &Call) -> Permit {
        Permit::refuse_if(call.retry && 2 * self.tokens <= self.max, Failure::BudgetSpent)
    }

    fn on_ended(&mut self, ended: &EndedAttempt) {
        self.tokens = if ended.ok {
            self.max.min(self.tokens + self.ratio)
        } else {
            self.tokens.saturating_sub(1_000)
        };
    }

    /// Returns the tokens left and the size of the bucket, for display.
    fn gauge_reading(&self, _call: &Call) -> [f64; 2] {
        [self.tokens, self.max].map(|thousandths| f64::from(thousandths) / 1e3)
    }
}

#[cfg(test)]
mod tests {
    use crate::guard::permit_pattern;

    #[test]
    fn retries_need_more_than_half_of_the_bucket() {
        // `f` fails, `r` is a failing retry, `o` succeeds, and `-` marks a refused call.
        assert_eq!(permit_pattern("grpc_budget", "frrrrrorr"), "frrrr-or-");
    }
}
