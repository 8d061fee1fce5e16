//! Retry policies: how many attempts a client makes at one request, and when.
//!
//! `attempts` includes the first attempt, like gRPC's `maxAttempts`. A policy is stateless: a delay
//! depends only on the retry's number, the previous delay and a random draw. The client's guards
//! ([`crate::guard`]), such as retry budgets and circuit breakers, decide whether a retry is
//! allowed at all.

mod none;
mod fixed;
mod exponential;
mod full_jitter;
mod equal_jitter;
mod decorrelated_jitter;
mod hedge;

use switchyard_base::clock::Duration;
use switchyard_base::policy::script::ScriptSupport;
use switchyard_base::policy::{Entry, Family, KeyedValues, Param, Policy};

/// A client's retry schedule. Times are in microseconds, and not rounded.
#[derive(Clone, Copy, Debug)]
pub struct Schedule {
    /// Maximum number of attempts, including the first.
    pub attempts: u32,
    /// The hedging delay: after this long without an answer, another attempt is sent while the
    /// earlier ones stay in flight.
    pub hedge: Option<Duration>,
    base: f64,
    cap: f64,
    factor: f64,
    /// The function that computes a retry's delay.
    rule: fn(&Self, PendingRetry) -> f64,
}

/// A retry that is about to be scheduled.
#[derive(Clone, Copy, Debug)]
pub struct PendingRetry {
    /// The retry's number, counted from 1.
    pub retry: u32,
    /// The delay of the previous retry in microseconds, if there was one.
    pub previous: Option<f64>,
    /// A random number in [0, 1).
    pub draw: f64,
}

impl Schedule {
    const SINGLE_ATTEMPT: Self =
        Self { attempts: 1, hedge: None, base: 0.0, cap: 0.0, factor: 1.0, rule: |_, _| 0.0 };
    /// A schedule that retries immediately, up to the largest allowed number of attempts.
    pub(crate) const IMMEDIATE_RETRIES: Self =
        Self { attempts: ATTEMPTS_MAX, ..Self::SINGLE_ATTEMPT };

    /// Returns the delay before a retry, or `None` if the attempts are used up or the delay is not
    /// below `time_left`. Both times are in microseconds.
    pub fn delay(&self, pending: PendingRetry, time_left: f64) -> Option<f64> {
        let delay = (self.rule)(self, pending);
        (pending.retry < self.attempts && delay < time_left).then_some(delay)
    }

    /// Creates a schedule from the parameters in [`BACKOFF_PARAMS`], of which `cap` and `factor`
    /// may be absent.
    fn backoff(values: KeyedValues<'_>, rule: fn(&Self, PendingRetry) -> f64) -> Box<Self> {
        let cap = if values.contains("cap") { values.micros("cap") } else { f64::MAX };
        let factor = if values.contains("factor") { values.real("factor") } else { 1.0 };
        Box::new(Self {
            attempts: values.count("attempts"),
            hedge: None,
            base: values.micros("base"),
            cap,
            factor,
            rule,
        })
    }

    /// Returns the capped exponential delay. Jitter is applied afterwards, because capping after
    /// the draw would put all late retries at the same instant.
    fn capped_delay(&self, pending: PendingRetry) -> f64 {
        (1..pending.retry).fold(self.base, |delay, _| delay * self.factor).min(self.cap)
    }
}

const ATTEMPTS_MAX: u32 = 1_000;
const ATTEMPTS: Param = Param::integer(
    "attempts",
    1,
    ATTEMPTS_MAX as i64,
    3,
    "Maximum attempts per request, including the first.",
);
const BASE_DELAY: Param = Param::millis("base", 0, 100, "Base delay of the first retry.");
const DELAY_CAP: Param = Param::millis("cap", 0, 20_000, "Maximum delay.");
const BACKOFF_PARAMS: &[Param] = &[
    ATTEMPTS,
    BASE_DELAY,
    DELAY_CAP,
    Param::real("factor", 1.0, 100.0, 2.0, "Factor on the delay per retry."),
];
const BROOKER_CITATION: &str =
    "Brooker: Exponential Backoff and Jitter (AWS Architecture Blog, 2015)";

/// The family of retry policies.
pub struct Retry;

/// A retry policy with its parameters.
pub type RetryPolicy = Policy<Retry>;

impl Family for Retry {
    type Object = Schedule;
    const NAME: &'static str = "retry";
    const SCRIPTED: Option<&'static ScriptSupport<Schedule>> =
        Some(&crate::script::retry::SCRIPTED);
    const TABLE: &'static [Entry<Schedule>] = &[
        none::ENTRY,
        fixed::ENTRY,
        exponential::ENTRY,
        full_jitter::ENTRY,
        equal_jitter::ENTRY,
        decorrelated_jitter::ENTRY,
        hedge::ENTRY,
    ];
}

impl Default for Schedule {
    fn default() -> Self {
        Self::SINGLE_ATTEMPT
    }
}

/// Returns the delay of each retry in milliseconds, when every random draw is 0.5.
#[cfg(test)]
fn retry_delays_ms(policy: &str) -> Vec<f64> {
    let schedule = crate::testing::build_policy::<Retry>(policy);
    let mut previous = None;
    let next = |retry| {
        previous = schedule.delay(PendingRetry { retry, previous, draw: 0.5 }, f64::MAX);
        previous.map(|delay| delay / 1e3)
    };
    (1..).map_while(next).collect()
}
