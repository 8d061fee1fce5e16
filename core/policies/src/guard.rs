//! Guards: what a client asks before it sends an attempt. Retry budgets, circuit breakers, limits on calls in flight.
//!
//! Each client has guards of its own, shared by all of its requests. An attempt is sent when every guard permits it; only then
//! is it charged to any of them. A refusal is no failure of the server: no guard records it, and it is not retried.

pub(crate) mod finagle_budget;
#[doc(hidden)]
pub mod grpc_budget;
#[doc(hidden)]
pub mod envoy_budget;
mod circuit_breaker;
#[doc(hidden)]
pub mod consecutive_breaker;
mod bulkhead;
mod aimd;
#[doc(hidden)]
pub mod gradient;
mod backpressure;

use dyn_clone::DynClone;
use serde::Serialize;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Family};

/// An attempt that a client is about to send.
#[derive(Clone, Copy, Debug, Default)]
pub struct Call {
    /// The present moment.
    pub now: Time,
    /// False for the first attempt at a request; a hedged copy is a retry.
    pub retry: bool,
    /// Attempts that the client waits for.
    pub in_flight: u32,
    /// The retries among them.
    pub retrying: u32,
    /// Attempts that the server has not answered, those that timed out included.
    pub unanswered: u32,
    /// Requests that wait at the client ahead of this one.
    pub held: u32,
}

/// An attempt that the client has stopped waiting for.
#[derive(Clone, Copy, Debug)]
pub struct Ended {
    /// When it was sent.
    pub sent: Time,
    /// The present moment.
    pub now: Time,
    /// Whether it was answered without an error.
    pub ok: bool,
    /// Attempts in flight, this one included.
    pub in_flight: u32,
}

/// A guard's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Permit {
    /// The attempt may be sent.
    Send,
    /// It waits at the client for a free place, so long at most.
    Wait(Duration),
    /// It fails at once.
    Refuse(Failure),
}

impl Permit {
    fn unless(refused: bool, reason: Failure) -> Self {
        if refused { Self::Refuse(reason) } else { Self::Send }
    }
}

/// The state of a circuit breaker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Circuit {
    /// Calls pass.
    #[default]
    Closed,
    /// A few trial calls pass.
    HalfOpen,
    /// No call passes.
    Open,
}

/// Keeps a client from making an overload worse.
pub trait Gate: DynClone + Send {
    /// Whether an attempt may be sent.
    fn permit(&mut self, call: &Call) -> Permit;

    /// Every guard has permitted it.
    fn on_sent(&mut self, _call: &Call) {}

    /// An attempt was answered, failed or timed out.
    fn on_ended(&mut self, _ended: &Ended) {}

    /// The attempt that was sent at this moment is withdrawn, which says nothing about the server.
    fn on_withdrawn(&mut self, _sent: Time) {}

    /// The state of a circuit breaker.
    fn circuit(&self) -> Option<Circuit> {
        None
    }

    /// The most attempts in flight, where it sets such a limit.
    fn limit(&self) -> Option<u32> {
        None
    }

    /// Its state as a part and a whole. A limit: places taken, of all. A budget: tokens left, of all. A breaker that is closed:
    /// failures, of the calls that it judges by; open: seconds waited, of all; half open: trials sent, of all.
    #[doc(hidden)]
    fn level(&self, call: &Call) -> [f64; 2] {
        [call.in_flight, self.limit().unwrap_or(0)].map(f64::from)
    }
}

dyn_clone::clone_trait_object!(Gate);

/// The family of guards.
#[derive(Clone, Debug, PartialEq)]
pub struct Guard;

impl Family for Guard {
    type Object = dyn Gate;
    const NAME: &'static str = "guard";
    const TABLE: &'static [Entry<dyn Gate>] = &[
        finagle_budget::ENTRY,
        grpc_budget::ENTRY,
        envoy_budget::ENTRY,
        circuit_breaker::ENTRY,
        consecutive_breaker::ENTRY,
        bulkhead::ENTRY,
        aimd::ENTRY,
        gradient::ENTRY,
        backpressure::ENTRY,
    ];
}

/// Rounds down. Products such as 0.29 × 100 lie just below the whole number that they stand for.
fn floor(value: f64) -> u32 {
    (value + 1e-9) as u32
}

/// One call a second: `o` succeeds, `f` fails, `r` is a retry that fails. Those that are refused come back as `-`.
#[cfg(test)]
fn permit_pattern(policy: &str, calls: &str) -> String {
    let mut gate = crate::testing::build_policy::<Guard>(policy);
    let one = |(second, letter)| {
        let now = Time::ZERO + Duration::from_secs(second);
        let call = Call { now, retry: letter == 'r', ..Call::default() };
        if gate.permit(&call) != Permit::Send {
            return '-';
        }
        gate.on_sent(&call);
        gate.on_ended(&Ended { sent: now, now, ok: letter == 'o', in_flight: 1 });
        letter
    };
    (0..).zip(calls.chars()).map(one).collect()
}
