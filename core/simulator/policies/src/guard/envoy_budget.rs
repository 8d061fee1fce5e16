//! Envoy's retry budget: a limit on the retries that are backing off or in flight at one moment.
//!
//! The limit is `percent` of the attempts in flight, rounded down, and `minimum` at least. It has
//! no memory, so it does not slow the retries of quick failures that have a short backoff.

use super::{Call, Gate, Permit, floor_with_tolerance};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit, Values};

pub(super) const ENTRY: Entry<dyn Gate> = Entry {
    key: "envoy_budget",
    name: "Retry budget (Envoy)",
    summary: "Lets retries be a share of the calls in flight: needs no history, and holds slow failures back better than fast ones.",
    source: "Envoy: circuit breakers, retry_budget",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[
        Param::real(
            "percent",
            0.0,
            100.0,
            20.0,
            "Maximum retries, in percent of the calls in flight.",
        ),
        Param::integer("minimum", 0, 1_000_000, 3, "Retries in flight that are always allowed."),
    ],
    build: |values| Box::new(Budget::new(values)),
};

/// The retry budget of Envoy.
#[derive(Clone)]
pub struct Budget {
    percent: f64,
    minimum: u32,
}

impl Budget {
    /// Creates the budget from the parameters of `envoy_budget`.
    pub fn new(values: &Values) -> Self {
        let values = values.by_key(ENTRY.params);
        Self { percent: values.real("percent"), minimum: values.count("minimum") }
    }

    /// Returns the number of concurrent retries allowed with `in_flight` attempts.
    pub fn retry_limit(&self, in_flight: u32) -> u32 {
        floor_with_tolerance(self.percent * f64::from(in_flight) / 100.0).max(self.minimum)
    }
}

// A gate decides whether a client may send a call.
impl Gate for Budget {
    fn is_retry_budget(&self) -> bool {
        true
    }

    fn permit(&mut self, call: &Call) -> Permit {
        let retries_in_flight = call.retrying;
        Permit::refuse_if(
            call.retry && retries_in_flight >= self.retry_limit(call.in_flight),
            Failure::BudgetSpent,
        )
    }

    /// Returns the retries that are still allowed and their limit, for display.
    fn gauge_reading(&self, call: &Call) -> [f64; 2] {
        let allowed = self.retry_limit(call.in_flight);
        [allowed.saturating_sub(call.retrying), allowed].map(f64::from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_limit_is_rounded_down_and_has_a_floor() {
        assert_eq!(
            [0, 24, 25].map(|calls| Budget { percent: 20.0, minimum: 3 }.retry_limit(calls)),
            [3, 4, 5]
        );
    }
}
