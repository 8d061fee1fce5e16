//! The circuit breaker of gobreaker: it opens after more than `failures` failures in a row.
//!
//! After `wait` the breaker is half open: one failure opens it again, and `trials` successes close
//! it. Each state, and each `interval` while closed, starts with counts of zero and ignores calls
//! that were sent earlier. `ratio` selects the failure-ratio rule from gobreaker's documentation
//! instead.

use super::{Call, Circuit, EndedAttempt, Gate, Permit};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit, Values};

pub(super) const ENTRY: Entry<dyn Gate> = Entry {
    key: "consecutive_breaker",
    name: "Breaker on consecutive failures",
    summary: "Stops calling after several failures in a row: quick when a service is gone, blind when it fails every other call.",
    source: "gobreaker (Sony)",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[
        Param::integer(
            "failures",
            0,
            1_000_000,
            5,
            "The breaker opens after more failures in a row than this.",
        ),
        Param::millis("wait", 0, 60_000, "How long the breaker stays open."),
        Param::integer("trials", 1, 100_000, 1, "Calls that pass while it is half open."),
        Param::millis(
            "interval",
            0,
            0,
            "How often the counts are cleared while it is closed; 0 for never.",
        ),
        Param::real(
            "ratio",
            0.0,
            1.0,
            0.0,
            "Above 0, this share of failures opens it instead, once it has seen more calls than `failures`.",
        ),
    ],
    build: |values| Box::new(Breaker::new(values)),
};

/// The calls that a breaker has seen since it last changed its state or began an interval.
#[derive(Clone, Copy, Default)]
pub struct Counts {
    /// The number of calls sent.
    pub requests: u32,
    /// The number of calls that succeeded.
    pub successes: u32,
    /// The number of calls that failed.
    pub failures: u32,
    /// The number of successes since the last failure.
    pub successes_in_a_row: u32,
    /// The number of failures since the last success.
    pub failures_in_a_row: u32,
}

/// A circuit breaker that opens after consecutive failures.
#[derive(Clone, Default)]
pub struct Breaker {
    failures: u32,
    wait: Duration,
    trials: u32,
    interval: Duration,
    ratio: f64,
    state_since: Time,
    /// The state of the circuit.
    pub state: Circuit,
    /// The calls seen in this state.
    pub counts: Counts,
}

impl Breaker {
    /// Creates a closed breaker from the parameters of `consecutive_breaker`.
    pub fn new(values: &Values) -> Self {
        let values = values.by_key(ENTRY.params);
        let failures = values.count("failures");
        let wait = values.duration("wait");
        let trials = values.count("trials");
        Self {
            failures,
            wait,
            trials,
            interval: values.duration("interval"),
            ratio: values.real("ratio"),
            ..Self::default()
        }
    }

    /// Ends the wait of an open breaker, or the interval of a closed one, if it is over at `now`.
    pub fn advance(&mut self, now: Time) {
        match self.state {
            Circuit::Open if now > self.state_since + self.wait => {
                self.transition_to(Circuit::HalfOpen, now)
            }
            Circuit::Closed
                if !self.interval.is_zero() && now > self.state_since + self.interval =>
            {
                self.transition_to(Circuit::Closed, now)
            }
            _ => {}
        }
    }

    fn transition_to(&mut self, state: Circuit, now: Time) {
        self.state = state;
        self.state_since = now;
        self.counts = Counts::default();
    }

    fn should_open(&self) -> bool {
        let Counts { requests, failures, failures_in_a_row, .. } = self.counts;
        if self.ratio > 0.0 {
            requests > self.failures && f64::from(failures) / f64::from(requests) >= self.ratio
        } else {
            failures_in_a_row > self.failures
        }
    }
}

// A gate decides on the client's side whether a call may be sent.
impl Gate for Breaker {
    fn permit(&mut self, call: &Call) -> Permit {
        self.advance(call.now);
        let trials_exhausted =
            self.state == Circuit::HalfOpen && self.counts.requests >= self.trials;
        Permit::refuse_if(self.state == Circuit::Open || trials_exhausted, Failure::BreakerOpen)
    }

    fn on_sent(&mut self, _call: &Call) {
        self.counts.requests += 1;
    }

    fn on_ended(&mut self, ended: &EndedAttempt) {
        self.advance(ended.now);
        if ended.sent < self.state_since || self.state == Circuit::Open {
            return;
        }
        let counts = &mut self.counts;
        let is_trial = self.state == Circuit::HalfOpen;
        if ended.ok {
            counts.successes += 1;
            counts.successes_in_a_row += 1;
            counts.failures_in_a_row = 0;
            if is_trial && counts.successes_in_a_row >= self.trials {
                self.transition_to(Circuit::Closed, ended.now);
            }
        } else {
            counts.failures += 1;
            counts.successes_in_a_row = 0;
            counts.failures_in_a_row += 1;
            if is_trial || self.should_open() {
                self.transition_to(Circuit::Open, ended.now);
            }
        }
    }

    /// Stops counting the call sent at `sent`, which the client abandoned without an outcome.
    fn on_withdrawn(&mut self, sent: Time) {
        self.counts.requests =
            self.counts.requests.saturating_sub((sent >= self.state_since).into());
    }

    fn circuit(&self) -> Option<Circuit> {
        Some(self.state)
    }

    /// Returns `[current, total]` for display: failures while closed, seconds waited while open,
    /// and trial calls while half open.
    fn gauge_reading(&self, call: &Call) -> [f64; 2] {
        match self.state {
            Circuit::Closed if self.ratio > 0.0 => {
                [self.counts.failures, self.counts.requests].map(f64::from)
            }
            Circuit::Closed => [self.counts.failures_in_a_row, self.failures + 1].map(f64::from),
            Circuit::Open => [call.now.since(self.state_since).min(self.wait), self.wait]
                .map(Duration::as_secs_f64),
            Circuit::HalfOpen => [self.counts.requests, self.trials].map(f64::from),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::guard::permit_pattern;

    #[test]
    fn a_success_starts_the_count_again_unless_a_ratio_decides() {
        // One call per second: `o` succeeds, `f` fails, and `-` in the result was refused.
        assert_eq!(
            permit_pattern("consecutive_breaker: {failures: 2, wait: 2s}", "ffofffoooo"),
            "ffofff--oo"
        );
        assert_eq!(
            permit_pattern("consecutive_breaker: {failures: 2, ratio: 0.6}", "fofo"),
            "fof-"
        );
    }
}
