//! Retry policies: how many attempts a client makes at one request, and when.
//!
//! `attempts` counts the first one, as gRPC's `maxAttempts` does. A policy has no state: the number of the retry, the delay
//! before it and a random draw decide. Whether a retry is allowed at all is for the client's guards ([`crate::guard`]).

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

/// When a client tries again. Times are microseconds, not rounded.
#[derive(Clone, Copy, Debug)]
pub struct Schedule {
    /// The most attempts, the first included.
    pub attempts: u32,
    /// After so long without an answer the next attempt is sent beside those in flight.
    pub hedge: Option<Duration>,
    base: f64,
    cap: f64,
    factor: f64,
    rule: fn(&Self, Turn) -> f64,
}

/// A retry that is about to be scheduled.
#[derive(Clone, Copy, Debug)]
pub struct Turn {
    /// Its number, from 1.
    pub retry: u32,
    /// The delay before the retry before it.
    pub previous: Option<f64>,
    /// A random number in [0, 1).
    pub draw: f64,
}

impl Schedule {
    const ONCE: Self = Self { attempts: 1, hedge: None, base: 0.0, cap: 0.0, factor: 1.0, rule: |_, _| 0.0 };
    /// At once, and as often as any policy may.
    pub(crate) const ENDLESS: Self = Self { attempts: ATTEMPTS_MAX, ..Self::ONCE };

    /// The delay before a retry; `None` when the attempts are used up, or when it would not start within the time `left`.
    pub fn delay(&self, turn: Turn, left: f64) -> Option<f64> {
        Some((self.rule)(self, turn)).filter(|delay| turn.retry < self.attempts && *delay < left)
    }

    /// From the values of [`BACKOFF`], or of its first parameters.
    fn backoff(values: KeyedValues<'_>, rule: fn(&Self, Turn) -> f64) -> Box<Self> {
        let cap = if values.contains("cap") { values.micros("cap") } else { f64::MAX };
        let factor = if values.contains("factor") { values.real("factor") } else { 1.0 };
        Box::new(Self { attempts: values.count("attempts"), hedge: None, base: values.micros("base"), cap, factor, rule })
    }

    /// The capped exponential. Jitter is drawn below it: a cap after the draw would put all late retries on one instant.
    fn capped_delay(&self, turn: Turn) -> f64 {
        (1..turn.retry).fold(self.base, |delay, _| delay * self.factor).min(self.cap)
    }
}

const ATTEMPTS_MAX: u32 = 1_000;
const ATTEMPTS: Param =
    Param::integer("attempts", 1, ATTEMPTS_MAX as i64, 3, "Maximum attempts per request, including the first.");
const BASE: Param = Param::millis("base", 0, 100, "Base delay of the first retry.");
const CAP: Param = Param::millis("cap", 0, 20_000, "Maximum delay.");
const BACKOFF: &[Param] =
    &[ATTEMPTS, BASE, CAP, Param::real("factor", 1.0, 100.0, 2.0, "Factor on the delay per retry.")];
const BROOKER: &str = "Brooker: Exponential Backoff and Jitter (AWS Architecture Blog, 2015)";

/// The family of retry policies.
pub struct Retry;

/// A retry policy with its parameters.
pub type RetryPolicy = Policy<Retry>;

impl Family for Retry {
    type Object = Schedule;
    const NAME: &'static str = "retry";
    const SCRIPTED: Option<&'static ScriptSupport<Schedule>> = Some(&crate::script::retry::SCRIPTED);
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
        Self::ONCE
    }
}

/// Milliseconds before each retry, when every draw is a half.
#[cfg(test)]
fn delays(policy: &str) -> Vec<f64> {
    let schedule = crate::testing::build_policy::<Retry>(policy);
    let mut previous = None;
    let next = |retry| {
        previous = schedule.delay(Turn { retry, previous, draw: 0.5 }, f64::MAX);
        previous.map(|delay| delay / 1e3)
    };
    (1..).map_while(next).collect()
}
