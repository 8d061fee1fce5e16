//! Scripted policies: a queue discipline, balancer, placement rule, retry policy or autoscaler that its user writes in Rhai.
//!
//! ```yaml
//! policies: {queue: {script: {source: "fn key(task, now) { task.work }"}}}
//! ```
//!
//! The interpreter is the crate `switchyard-script`, which a program installs once. Without it a script is an error.
//!
//! | module | what it is |
//! | --- | --- |
//! | `role` | the five families that take scripts, and their functions |
//! | `names`, `examples` | what a script can use; scripts to start from |
//! | `records` | tasks, nodes and metrics as a script sees them |
//! | `meter` | the operations, printed lines and first error of one step of the simulation |
//! | `runner` | one script with its state |
//! | `unused` | what a script defines and nothing calls |
//! | `key_reads` | what the keys of a queue have read of the state |
//! | `queue`, `balance`, `place`, `retry`, `autoscaler` | the policies that call a runner |

mod role;
mod names;
mod examples;
#[doc(hidden)]
pub mod records;
#[doc(hidden)]
pub mod meter;
mod runner;
mod unused;
mod key_reads;
pub(crate) mod queue;
pub(crate) mod balance;
pub(crate) mod place;
#[doc(hidden)]
pub mod retry;
#[doc(hidden)]
pub mod autoscaler;

pub use examples::Example;
pub use names::Name;
pub use role::Role;
pub use switchyard_base::interpreter::{Fault, Slider};
pub use switchyard_base::policy::script::{INDEX, KEY, Script};
#[doc(hidden)]
pub use unused::unused;

use std::fmt;
use switchyard_base::clock::Time;
use switchyard_base::policy::{Entry, Measure};

/// Scores in a trace are whole numbers: those of a script are millionths.
const SCALE: f64 = 1e6;

/// The number that a script gave, from the score of a candidate or from a queue's key.
pub fn number(score: i64) -> f64 {
    score as f64 / SCALE
}

/// Returns the first line of `script` with the operator `^`, if the script compiles.
#[doc(hidden)]
pub fn xor_line(role: Role, script: &Script) -> Option<u32> {
    runner::compile(role, script).ok()?.xor_line
}

fn score(number: f64) -> i64 {
    libm::round(number * SCALE) as i64
}

/// Compiles a script, and returns its parameters.
///
/// # Errors
/// The first error that shows without a run.
pub fn sliders(role: Role, script: &Script) -> Result<Vec<Slider>, Fault> {
    runner::compile(role, script).map(|outline| outline.sliders)
}

/// The error of a script at which a run has stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Halt {
    /// Whose script it is.
    pub role: Role,
    /// The error.
    pub fault: Fault,
    /// When it happened.
    pub at: Time,
}

impl fmt::Display for Halt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the {} script stopped the run at {}: {}", self.role.key(), self.at, self.fault)
    }
}

impl std::error::Error for Halt {}

/// A line that a script has written with `print` or `debug`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PrintedLine {
    /// Whose script it is.
    pub role: Role,
    /// Its first 200 characters, which may be control characters.
    pub text: String,
    /// When it was written.
    pub at: Time,
}

/// The entry of a family's scripted policy.
const fn entry<T: ?Sized>(summary: &'static str) -> Entry<T> {
    Entry {
        key: KEY,
        name: "Your policy",
        summary,
        source: "",
        measure: Measure::Count,
        params: &[],
        build: |_| unreachable!("a scripted policy is built from its script"),
    }
}
