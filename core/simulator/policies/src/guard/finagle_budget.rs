//! Finagle's retry budget: a share of the recent requests may be retried, and a small reserve
//! besides.
//!
//! The balance is `reserve` × `ttl` + `share` × requests − retries, both counted over the last
//! `ttl`. Spent retries expire too, so the reserve returns. The original keeps ten slices of time;
//! here a slice is a thousandth of `ttl`.

use super::{Call, Gate, Permit, floor_with_tolerance};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

/// This policy's row in the table of guards. A client consults the guard's `Gate` before it sends
/// an attempt.
pub(super) const ENTRY: Entry<dyn Gate> = Entry {
    key: "finagle_budget",
    name: "Retry budget (Finagle)",
    summary: "Allows retries for a share of the recent requests: a few failures are all retried, and an outage adds only that share to the load.",
    source: "Finagle: RetryBudget",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[
        Param::real("share", 0.0, 1_000.0, 0.2, "Retries allowed per request."),
        Param::real("reserve", 0.0, 1e6, 10.0, "Retries per second that are always allowed."),
        Param::millis("ttl", 1, 10_000, "How long requests and retries count."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        let ttl = values.duration("ttl");
        Box::new(Budget {
            share: values.real("share"),
            reserve: values.real("reserve") * ttl.as_secs_f64(),
            ttl,
            ..Budget::default()
        })
    },
};

/// Number of time slices that `ttl` is divided into.
const SLICES: u64 = 1_000;

#[derive(Clone, Copy, Default)]
struct Counts {
    requests: u64,
    retries: u64,
}

impl Counts {
    fn plus(self, other: Self) -> Self {
        Self { requests: self.requests + other.requests, retries: self.retries + other.retries }
    }

    fn minus(self, other: Self) -> Self {
        Self { requests: self.requests - other.requests, retries: self.retries - other.retries }
    }
}

#[derive(Clone, Default)]
struct Budget {
    share: f64,
    reserve: f64,
    ttl: Duration,
    /// The start of each slice, with its requests and its retries.
    slices: VecDeque<(Time, Counts)>,
    totals: Counts,
}

impl Gate for Budget {
    fn is_retry_budget(&self) -> bool {
        true
    }

    fn permit(&mut self, call: &Call) -> Permit {
        while let Some((_, counts)) =
            self.slices.pop_front_if(|(start, _)| *start + self.ttl <= call.now)
        {
            self.totals = self.totals.minus(counts);
        }
        let balance =
            self.reserve + self.share * self.totals.requests as f64 - self.totals.retries as f64;
        Permit::refuse_if(call.retry && floor_with_tolerance(balance) == 0, Failure::BudgetSpent)
    }

    fn on_sent(&mut self, call: &Call) {
        let sent = Counts { requests: (!call.retry).into(), retries: call.retry.into() };
        self.totals = self.totals.plus(sent);
        match self
            .slices
            .back_mut()
            .filter(|(start, _)| call.now.since(*start).0 < self.ttl.0 / SLICES)
        {
            Some((_, counts)) => *counts = counts.plus(sent),
            None => self.slices.push_back((call.now, sent)),
        }
    }

    /// Returns the retries that are left and the retries that were earned, for display.
    fn gauge_reading(&self, call: &Call) -> [f64; 2] {
        let expired = self.slices.iter().take_while(|(start, _)| *start + self.ttl <= call.now);
        let Counts { requests, retries } =
            expired.fold(self.totals, |totals, (_, counts)| totals.minus(*counts));
        let earned = self.reserve + self.share * requests as f64;
        [floor_with_tolerance(earned - retries as f64), floor_with_tolerance(earned)].map(f64::from)
    }
}

#[cfg(test)]
mod tests {
    use crate::guard::permit_pattern;

    #[test]
    fn five_requests_pay_for_a_retry_and_the_reserve_returns() {
        // One call per second: `o` is a successful request and `r` a failing retry. `-` marks a
        // refused call.
        assert_eq!(permit_pattern("finagle_budget: {reserve: 0}", "oooororr"), "oooo-or-");
        assert_eq!(permit_pattern("finagle_budget: {reserve: 0.5, ttl: 4s}", "rrrrrrr"), "rr--rr-");
    }
}
