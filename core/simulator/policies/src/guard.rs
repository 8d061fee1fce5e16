//! Client-side guards, which are consulted before an attempt is sent: retry budgets, circuit
//! breakers and concurrency limits.
//!
//! Each client and each calling replica has guards of its own, shared by all of its requests. An
//! attempt is sent when every guard permits it; only then is it charged to any of them. The
//! exception is a retry, which budgets decide and pay for before its backoff. A refusal is no
//! failure of the server: no guard records it, and it is not retried.

pub(crate) mod finagle_budget;
pub(crate) mod grpc_budget;
pub(crate) mod envoy_budget;
mod circuit_breaker;
pub(crate) mod consecutive_breaker;
mod bulkhead;
mod aimd;
pub(crate) mod gradient;
mod backpressure;

use dyn_clone::DynClone;
use serde::Serialize;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Extensible, Family};

/// An attempt that a client is about to send.
#[derive(Clone, Copy, Debug, Default)]
pub struct Call {
    /// The current time.
    pub now: Time,
    /// Whether this is not the request's first attempt. A hedged copy counts as a retry.
    pub retry: bool,
    /// Number of attempts that the client is waiting for.
    pub in_flight: u32,
    /// Number of retries among the `in_flight` attempts. For a retry budget, it includes the
    /// granted retries that are still backing off.
    pub retrying: u32,
    /// Number of attempts that the server has not answered, including those that timed out.
    pub unanswered: u32,
    /// Number of requests waiting at the client ahead of this one.
    pub held: u32,
}

/// An attempt that the client has stopped waiting for.
#[derive(Clone, Copy, Debug)]
pub struct EndedAttempt {
    /// Time at which the attempt was sent.
    pub sent: Time,
    /// The current time.
    pub now: Time,
    /// Whether the attempt was answered without an error.
    pub ok: bool,
    /// Attempts in flight, this one included.
    pub in_flight: u32,
}

/// A guard's decision about an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Permit {
    /// The attempt may be sent.
    Send,
    /// The attempt waits at the client for a free slot, for at most this long.
    Wait(Duration),
    /// The attempt fails immediately.
    Refuse(Failure),
}

impl Permit {
    fn refuse_if(refused: bool, reason: Failure) -> Self {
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

/// A guard that keeps a client from making an overload worse.
///
/// [`Policy::custom`](switchyard_base::policy::Policy::custom) makes an element of a scenario's
/// `policies.guard`, a `Stack` of guards that are consulted in order:
///
/// ```
/// # mod switchyard { pub use {switchyard_base::*, switchyard_policies::*}; }
/// use switchyard::failure::Failure;
/// use switchyard::guard::{Call, Gate, Guard, Permit};
/// use switchyard::policy::{Entry, Policy, Stack};
///
/// #[derive(Clone)]
/// struct OneRetry;
///
/// impl Gate for OneRetry {
///     fn permit(&mut self, call: &Call) -> Permit {
///         let is_second_retry = call.retry && call.retrying > 0;
///         if is_second_retry { Permit::Refuse(Failure::BudgetSpent) } else { Permit::Send }
///     }
/// }
///
/// static ONE_RETRY: Entry<dyn Gate> = Entry::new("one_retry", &[], |_| Box::new(OneRetry));
/// let guard = Stack(vec![Policy::<Guard>::custom(&ONE_RETRY)]);
/// ```
pub trait Gate: DynClone + Send {
    /// Decides whether an attempt may be sent.
    fn permit(&mut self, call: &Call) -> Permit;

    /// Records an attempt that was sent because every guard permitted it.
    fn on_sent(&mut self, _call: &Call) {}

    /// Records that an attempt was answered, failed or timed out.
    fn on_ended(&mut self, _ended: &EndedAttempt) {}

    /// Records that the attempt sent at `sent` was withdrawn, which is no evidence about the
    /// server's health.
    fn on_withdrawn(&mut self, _sent: Time) {}

    /// Returns whether the guard is a retry budget. [`Gate::permit`] and [`Gate::on_sent`] are then
    /// called for a retry as soon as the previous attempt fails, and not after the backoff.
    fn is_retry_budget(&self) -> bool {
        false
    }

    /// Returns the circuit state, if the guard is a circuit breaker.
    fn circuit(&self) -> Option<Circuit> {
        None
    }

    /// Returns the maximum number of attempts in flight, if the guard sets such a limit.
    fn limit(&self) -> Option<u32> {
        None
    }

    /// Returns the guard's state as `[current, total]`.
    ///
    /// - Concurrency limit: slots in use, and all slots.
    /// - Retry budget: tokens left, and all tokens.
    /// - Closed breaker: failures, and the calls evaluated or the failures in a row that open it.
    /// - Open breaker: seconds waited, and the full wait.
    /// - Half-open breaker: trial calls sent, and all trial calls.
    fn gauge_reading(&self, call: &Call) -> [f64; 2] {
        [call.in_flight, self.limit().unwrap_or(0)].map(f64::from)
    }
}

dyn_clone::clone_trait_object!(Gate);

/// The marker type of the policy family whose members implement [`Gate`].
#[derive(Clone, Debug, PartialEq)]
pub struct Guard;

// Programs may implement guards of their own.
impl Extensible for Guard {}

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

/// Rounds down with a small tolerance, because products such as 0.29 × 100 fall just below the
/// exact integer.
fn floor_with_tolerance(value: f64) -> u32 {
    (value + 1e-9) as u32
}

/// Makes one call per second, where `o` succeeds, `f` fails and `r` is a failing retry. Returns
/// `calls` with the refused ones replaced by `-`.
#[cfg(test)]
fn permit_pattern(policy: &str, calls: &str) -> String {
    let mut gate = crate::testing::build_policy::<Guard>(policy);
    let run_call = |(second, ch)| {
        let now = Time::ZERO + Duration::from_secs(second);
        let call = Call { now, retry: ch == 'r', ..Call::default() };
        if gate.permit(&call) != Permit::Send {
            return '-';
        }
        gate.on_sent(&call);
        gate.on_ended(&EndedAttempt { sent: now, now, ok: ch == 'o', in_flight: 1 });
        ch
    };
    (0..).zip(calls.chars()).map(run_call).collect()
}
