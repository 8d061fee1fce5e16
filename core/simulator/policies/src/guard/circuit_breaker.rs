//! The circuit breaker of resilience4j, which opens on the share of failed or slow calls in a
//! sliding window.
//!
//! While closed, the breaker evaluates the window once it holds `minimum` calls, or once a
//! count-based window is full. While open, it refuses calls, and the first call more than `wait`
//! later is the first of `trials` trial calls. The trials are evaluated against the same
//! thresholds. Each state starts with an empty window, and a time-based window holds the current
//! whole second and those before it.

use super::{Call, Circuit, EndedAttempt, Gate, Permit};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, MICROS_PER_SECOND, Time};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Gate> = Entry {
    key: "circuit_breaker",
    name: "Circuit breaker",
    summary: "Stops calling for a while when too many recent calls failed or were slow: the server gets a rest, and every request in that time fails.",
    source: "resilience4j: CircuitBreaker",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[
        Param::choice("window", &["count", "time"], "Whether the window holds calls or seconds."),
        // The numbers are the minimum, the maximum (except for `millis`) and the default.
        Param::integer("size", 1, 100_000, 100, "Window size, in calls or seconds."),
        Param::integer(
            "minimum",
            1,
            100_000,
            100,
            "Minimum calls in the window before it can open.",
        ),
        Param::real(
            "failure_percent",
            0.001,
            100.0,
            50.0,
            "Percentage of failures that opens the breaker.",
        ),
        Param::real(
            "slow_percent",
            0.001,
            100.0,
            100.0,
            "Percentage of slow calls that opens the breaker.",
        ),
        Param::millis("slow", 0, 60_000, "A call that takes longer is slow."),
        Param::millis("wait", 0, 60_000, "How long the breaker stays open."),
        Param::integer("trials", 1, 100_000, 10, "Calls that pass while it is half open."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Breaker {
            // Option 1 is `time`.
            by_time: values.choice("window") == 1,
            size: values.count("size"),
            minimum: values.count("minimum"),
            failure_percent: values.real("failure_percent"),
            slow_percent: values.real("slow_percent"),
            slow_threshold: values.duration("slow"),
            wait: values.duration("wait"),
            trials: values.count("trials"),
            ..Breaker::default()
        })
    },
};

#[derive(Clone, Copy, Default)]
struct CallCounts {
    failed: u32,
    slow: u32,
    calls: u32,
}

impl CallCounts {
    fn add(&mut self, other: Self) {
        self.failed += other.failed;
        self.slow += other.slow;
        self.calls += other.calls;
    }

    fn subtract(&mut self, other: Self) {
        self.failed -= other.failed;
        self.slow -= other.slow;
        self.calls -= other.calls;
    }
}

#[derive(Clone, Default)]
struct Breaker {
    by_time: bool,
    size: u32,
    minimum: u32,
    /// Percentage of failed calls that opens the circuit.
    failure_percent: f64,
    /// Percentage of slow calls that opens the circuit.
    slow_percent: f64,
    slow_threshold: Duration,
    wait: Duration,
    trials: u32,
    state: Circuit,
    state_since: Time,
    trials_sent: u32,
    /// The counts of each slot in the window. A slot is one call, or one second if `by_time` is
    /// set.
    window: VecDeque<(u64, CallCounts)>,
    totals: CallCounts,
}

impl Breaker {
    fn transition_to(&mut self, state: Circuit, now: Time) {
        self.state = state;
        self.state_since = now;
        self.trials_sent = 0;
        self.totals = CallCounts::default();
        self.window.clear();
    }

    /// Adds a call to the window, and subtracts the expired slots from `totals`.
    fn slide(&mut self, now: Time, call: CallCounts) {
        let slot = if self.by_time {
            now.0 / MICROS_PER_SECOND
        } else {
            self.window.back().map_or(0, |(last_slot, _)| last_slot + 1)
        };
        match self.window.back_mut().filter(|(last_slot, _)| *last_slot == slot) {
            Some((_, counts)) => counts.add(call),
            None => self.window.push_back((slot, call)),
        }
        while let Some((_, old)) =
            self.window.pop_front_if(|(first_slot, _)| *first_slot + u64::from(self.size) <= slot)
        {
            self.totals.subtract(old);
        }
    }
}

impl Gate for Breaker {
    fn permit(&mut self, call: &Call) -> Permit {
        if self.state == Circuit::Open && call.now > self.state_since + self.wait {
            self.transition_to(Circuit::HalfOpen, call.now);
        }
        Permit::refuse_if(
            self.state == Circuit::Open || self.trials_sent >= self.trials,
            Failure::BreakerOpen,
        )
    }

    fn on_sent(&mut self, _call: &Call) {
        self.trials_sent += u32::from(self.state == Circuit::HalfOpen);
    }

    fn on_ended(&mut self, ended: &EndedAttempt) {
        let is_slow = ended.now.since(ended.sent) > self.slow_threshold;
        let call = CallCounts { failed: u32::from(!ended.ok), slow: u32::from(is_slow), calls: 1 };
        let window_size = match self.state {
            Circuit::Closed => {
                self.slide(ended.now, call);
                if self.by_time { u32::MAX } else { self.size }
            }
            Circuit::HalfOpen if ended.sent >= self.state_since => self.trials,
            _ => return,
        };
        self.totals.add(call);
        if self.totals.calls < self.minimum.min(window_size) {
            return;
        }
        let reaches = |count: u32, percent: f64| {
            f64::from(count) * 100.0 >= percent * f64::from(self.totals.calls)
        };
        if reaches(self.totals.failed, self.failure_percent)
            || reaches(self.totals.slow, self.slow_percent)
        {
            self.transition_to(Circuit::Open, ended.now);
        } else if self.state == Circuit::HalfOpen {
            self.transition_to(Circuit::Closed, ended.now);
        }
    }

    /// Frees the trial of a call that was withdrawn, which says nothing about the server's health.
    fn on_withdrawn(&mut self, sent: Time) {
        self.trials_sent = self.trials_sent.saturating_sub((sent >= self.state_since).into());
    }

    fn circuit(&self) -> Option<Circuit> {
        Some(self.state)
    }

    /// Returns `[current, maximum]` for display: failures among calls, time spent open, or trials
    /// sent.
    fn gauge_reading(&self, call: &Call) -> [f64; 2] {
        match self.state {
            Circuit::Closed => [self.totals.failed, self.totals.calls].map(f64::from),
            Circuit::Open => [call.now.since(self.state_since).min(self.wait), self.wait]
                .map(Duration::as_secs_f64),
            Circuit::HalfOpen => [self.trials_sent, self.trials].map(f64::from),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::guard::permit_pattern;

    #[test]
    fn old_failures_leave_the_window_and_a_failed_trial_opens_it_again() {
        // One call per second: `o` succeeds, `f` fails, and `-` in the result is refused.
        assert_eq!(
            permit_pattern("circuit_breaker: {size: 4, wait: 2s, trials: 1}", "foooffoofoooo"),
            "foooff--f--oo"
        );
        assert_eq!(
            permit_pattern("circuit_breaker: {window: time, size: 2, minimum: 3}", "fffff"),
            "fffff"
        );
    }
}
