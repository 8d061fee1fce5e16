//! The circuit breaker of resilience4j: it opens by the share of failed or slow calls in a sliding window.
//!
//! Closed, it judges from `minimum` calls on. Open, it refuses, and the first call more than `wait` later is the first of `trials`.
//! These are judged by the same thresholds. Each state starts with an empty window, and a window of seconds holds the current
//! whole second and those before it.

use super::{Call, Circuit, Ended, Gate, Permit};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, SECOND, Time};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Measure, Param};

pub(super) const ENTRY: Entry<dyn Gate> = Entry {
    key: "circuit_breaker",
    name: "Circuit breaker",
    summary: "Stops calling for a while when too many recent calls failed or were slow: the server gets a rest, and every request in that time fails.",
    source: "resilience4j: CircuitBreaker",
    measure: Measure::Count,
    params: &[
        Param::choice("window", &["count", "time"], "Whether the window holds calls or seconds."),
        Param::integer("size", 1, 100_000, 100, "Window size, in calls or seconds."),
        Param::integer("minimum", 1, 100_000, 100, "Minimum calls in the window before it can open."),
        Param::real("failure_percent", 0.001, 100.0, 50.0, "Percentage of failures that opens it."),
        Param::real("slow_percent", 0.001, 100.0, 100.0, "Percentage of slow calls that opens it."),
        Param::millis("slow", 0, 60_000, "A call that takes longer is slow."),
        Param::millis("wait", 0, 60_000, "How long it stays open."),
        Param::integer("trials", 1, 100_000, 10, "Calls that pass while it is half open."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Breaker {
            by_time: values.choice("window") == 1,
            size: values.count("size"),
            minimum: values.count("minimum"),
            thresholds: [values.real("failure_percent"), values.real("slow_percent")],
            slow_threshold: values.duration("slow"),
            wait: values.duration("wait"),
            trials: values.count("trials"),
            ..Breaker::default()
        })
    },
};

#[derive(Clone, Default)]
struct Breaker {
    by_time: bool,
    size: u32,
    minimum: u32,
    /// Percent of failed and of slow calls.
    thresholds: [f64; 2],
    slow_threshold: Duration,
    wait: Duration,
    trials: u32,
    state: Circuit,
    since: Time,
    tried: u32,
    /// By call or second: failed, slow and all calls.
    window: VecDeque<(u64, [u32; 3])>,
    sums: [u32; 3],
}

impl Breaker {
    fn enter(&mut self, state: Circuit, now: Time) {
        self.state = state;
        self.since = now;
        self.tried = 0;
        self.sums = [0; 3];
        self.window.clear();
    }

    /// Puts a call into the window, and takes what leaves the window out of the sums.
    fn slide(&mut self, now: Time, call: [u32; 3]) {
        let slot = if self.by_time { now.0 / SECOND } else { self.window.back().map_or(0, |last| last.0 + 1) };
        match self.window.back_mut().filter(|last| last.0 == slot) {
            Some(last) => (0..3).for_each(|kind| last.1[kind] += call[kind]),
            None => self.window.push_back((slot, call)),
        }
        while let Some((_, old)) = self.window.pop_front_if(|first| first.0 + u64::from(self.size) <= slot) {
            (0..3).for_each(|kind| self.sums[kind] -= old[kind]);
        }
    }
}

impl Gate for Breaker {
    fn permit(&mut self, call: &Call) -> Permit {
        if self.state == Circuit::Open && call.now > self.since + self.wait {
            self.enter(Circuit::HalfOpen, call.now);
        }
        Permit::unless(self.state == Circuit::Open || self.tried >= self.trials, Failure::BreakerOpen)
    }

    fn on_sent(&mut self, _call: &Call) {
        self.tried += u32::from(self.state == Circuit::HalfOpen);
    }

    fn on_ended(&mut self, ended: &Ended) {
        let call = [!ended.ok, ended.now.since(ended.sent) > self.slow_threshold, true].map(u32::from);
        let most = match self.state {
            Circuit::Closed => {
                self.slide(ended.now, call);
                if self.by_time { u32::MAX } else { self.size }
            }
            Circuit::HalfOpen if ended.sent >= self.since => self.trials,
            _ => return,
        };
        (0..3).for_each(|kind| self.sums[kind] += call[kind]);
        if self.sums[2] < self.minimum.min(most) {
            return;
        }
        if (0..2).any(|kind| f64::from(self.sums[kind]) * 100.0 >= self.thresholds[kind] * f64::from(self.sums[2])) {
            self.enter(Circuit::Open, ended.now);
        } else if self.state == Circuit::HalfOpen {
            self.enter(Circuit::Closed, ended.now);
        }
    }

    fn on_withdrawn(&mut self, sent: Time) {
        self.tried = self.tried.saturating_sub((sent >= self.since).into());
    }

    fn circuit(&self) -> Option<Circuit> {
        Some(self.state)
    }

    fn level(&self, call: &Call) -> [f64; 2] {
        match self.state {
            Circuit::Closed => [self.sums[0], self.sums[2]].map(f64::from),
            Circuit::Open => [call.now.since(self.since).min(self.wait), self.wait].map(Duration::as_secs_f64),
            Circuit::HalfOpen => [self.tried, self.trials].map(f64::from),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::guard::permit_pattern;

    #[test]
    fn old_failures_leave_the_window_and_a_failed_trial_opens_it_again() {
        assert_eq!(permit_pattern("circuit_breaker: {size: 4, wait: 2s, trials: 1}", "foooffoofoooo"), "foooff--f--oo");
        assert_eq!(permit_pattern("circuit_breaker: {window: time, size: 2, minimum: 3}", "fffff"), "fffff");
    }
}
