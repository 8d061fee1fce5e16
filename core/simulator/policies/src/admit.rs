//! Admission control: rate limits and load shedding, by which a server rejects some requests so
//! that it can serve the rest.
//!
//! A rule is consulted when an attempt (one try of a request) reaches the gateway, and again when a
//! worker dequeues it. Each tier of a service chain has its own rules, shared by all its clients. A
//! rejection costs no work and is answered at once.

mod queue_length;
pub(crate) mod token_bucket;
mod leaky_bucket;
pub(crate) mod gcra;
pub(crate) mod red;
mod codel;
mod priority_shedding;

use dyn_clone::DynClone;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Extensible, Family, Param};

/// An attempt at the gateway.
#[derive(Clone, Copy, Debug, Default)]
pub struct Arrival {
    /// The current time.
    pub now: Time,
    /// Number of tasks waiting for the workers that could run the attempt.
    pub queue: u32,
    /// Priority of the attempt. A smaller number is more important.
    pub priority: i32,
    /// A random number in [0, 1).
    pub draw: f64,
}

/// An attempt at the head of a queue.
#[derive(Clone, Copy, Debug)]
pub struct QueueHead {
    /// The current time.
    pub now: Time,
    /// Index of the queue.
    pub queue: usize,
    /// Time that the attempt has spent in the queue.
    pub sojourn: Duration,
    /// Number of attempts waiting behind this one.
    pub behind: usize,
}

/// A rule that admits or rejects attempts.
///
/// [`Policy::custom`](switchyard_base::policy::Policy::custom) makes an element of
/// `policies.admit`:
///
/// ```
/// # mod switchyard { pub use {switchyard_base::*, switchyard_policies::*}; }
/// use switchyard::admit::{Admit, Admitter, Arrival};
/// use switchyard::failure::Failure;
/// use switchyard::policy::{Entry, Param, Policy, Stack, Value};
///
/// #[derive(Clone)]
/// struct Shed(f64);
///
/// impl Admitter for Shed {
///     fn admit(&mut self, arrival: &Arrival) -> Result<f64, Failure> {
///         if arrival.draw < self.0 { Err(Failure::Shed) } else { Ok(0.0) }
///     }
/// }
///
/// const PARAMS: &[Param] = &[Param::real("share", 0.0, 1.0, 0.1, "Share of attempts to reject.")];
/// static SHED: Entry<dyn Admitter> =
///     Entry::new("shed", PARAMS, |values| Box::new(Shed(values.by_key(PARAMS).real("share"))));
/// let admit = Stack(vec![Policy::<Admit>::custom(&SHED).with("share", Value::Real(0.5))]);
/// ```
pub trait Admitter: DynClone + Send {
    /// Admits an attempt, and returns how many microseconds the gateway delays it.
    ///
    /// # Errors
    /// Returns an error if the attempt is rejected, with the reason.
    fn admit(&mut self, _arrival: &Arrival) -> Result<f64, Failure> {
        Ok(0.0)
    }

    /// Returns whether the attempt at the head of a queue is dropped instead of started.
    fn drops(&mut self, _head: &QueueHead) -> bool {
        false
    }

    /// Returns the rule's state as `[current, maximum]`, if it has one: tokens, delayed attempts,
    /// or its view of the queue length.
    fn gauge_reading(&self, _arrival: &Arrival) -> Option<[f64; 2]> {
        None
    }
}

dyn_clone::clone_trait_object!(Admitter);

/// The family of admission rules.
#[derive(Clone, Debug, PartialEq)]
pub struct Admit;

// Other crates may add rules with `Policy::custom`.
impl Extensible for Admit {}

impl Family for Admit {
    type Object = dyn Admitter;
    const NAME: &'static str = "admit";
    const TABLE: &'static [Entry<dyn Admitter>] = &[
        queue_length::ENTRY,
        token_bucket::ENTRY,
        leaky_bucket::ENTRY,
        gcra::ENTRY,
        red::ENTRY,
        codel::ENTRY,
        priority_shedding::ENTRY,
    ];
}

const RATE_PARAM: Param =
    Param::real("rate", 1e-6, 1e9, 100.0, "Long-term rate, in attempts per second.");

fn reject_if(refused: bool, reason: Failure) -> Result<f64, Failure> {
    if refused { Err(reason) } else { Ok(0.0) }
}

/// Returns `+` (admitted) or `-` (rejected) for each arrival, given as (time in ms, queue length,
/// priority). Every random draw is 0.5.
#[cfg(test)]
fn admission_pattern(policy: &str, arrivals: &[(u64, u32, i32)]) -> String {
    let mut rule = crate::testing::build_policy::<Admit>(policy);
    let arrivals = arrivals.iter().map(|&(ms, queue, priority)| Arrival {
        now: Time(ms * 1_000),
        queue,
        priority,
        draw: 0.5,
    });
    arrivals.map(|arrival| if rule.admit(&arrival).is_ok() { '+' } else { '-' }).collect()
}
