//! Admission control: what a server refuses so that it can serve the rest. Rate limits and load shedding.
//!
//! A rule is asked when an attempt reaches the gateway, and again when a worker takes it from its queue. Each layer of a chain
//! has rules of its own, shared by all its clients. A refusal costs no work and is answered at once.

mod queue_length;
#[doc(hidden)]
pub mod token_bucket;
mod leaky_bucket;
#[doc(hidden)]
pub mod gcra;
#[doc(hidden)]
pub mod red;
mod codel;
mod priority_shedding;

use dyn_clone::DynClone;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Family, Param};

/// An attempt at the gateway.
#[derive(Clone, Copy, Debug, Default)]
pub struct Arrival {
    /// The present moment.
    pub now: Time,
    /// How many tasks wait for the workers that could run it.
    pub queue: u32,
    /// The smaller number is more important.
    pub priority: i32,
    /// A random number in [0, 1).
    pub draw: f64,
}

/// An attempt at the head of a queue.
#[derive(Clone, Copy, Debug)]
pub struct Head {
    /// The present moment.
    pub now: Time,
    /// The number of its queue.
    pub queue: usize,
    /// How long it has waited.
    pub sojourn: Duration,
    /// How many wait behind it.
    pub behind: usize,
}

/// Admits attempts, or refuses them.
pub trait Admitter: DynClone + Send {
    /// For how many microseconds the gateway holds an attempt back.
    ///
    /// # Errors
    /// Why it is refused.
    fn admit(&mut self, _arrival: &Arrival) -> Result<f64, Failure> {
        Ok(0.0)
    }

    /// Whether an attempt is dropped instead of begun.
    fn drops(&mut self, _head: &Head) -> bool {
        false
    }

    /// Its state as a part and a whole, if it has one: tokens, attempts held back, or the queue as it sees it.
    #[doc(hidden)]
    fn level(&self, _arrival: &Arrival) -> Option<[f64; 2]> {
        None
    }
}

dyn_clone::clone_trait_object!(Admitter);

/// The family of admission rules.
#[derive(Clone, Debug, PartialEq)]
pub struct Admit;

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

const RATE: Param = Param::real("rate", 1e-6, 1e9, 100.0, "Long-term rate, in attempts per second.");

fn reject_if(refused: bool, reason: Failure) -> Result<f64, Failure> {
    if refused { Err(reason) } else { Ok(0.0) }
}

/// `+` or `-` for each arrival: its millisecond, the queue that it finds, its priority. Every draw is a half.
#[cfg(test)]
fn admission_pattern(policy: &str, arrivals: &[(u64, u32, i32)]) -> String {
    let mut rule = crate::testing::build_policy::<Admit>(policy);
    let arrivals =
        arrivals.iter().map(|&(ms, queue, priority)| Arrival { now: Time(ms * 1_000), queue, priority, draw: 0.5 });
    arrivals.map(|arrival| if rule.admit(&arrival).is_ok() { '+' } else { '-' }).collect()
}
