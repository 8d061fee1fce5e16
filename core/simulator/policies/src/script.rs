//! Scripted policies: a queue discipline, balancer, placement rule, retry policy or autoscaler that
//! its user writes in Rhai.
//!
//! ```yaml
//! policies: {queue: {script: {source: "fn key(task, now) { task.work }"}}}
//! ```
//!
//! The interpreter is the crate `switchyard-script`, which a program installs once. Without it a
//! script is an error.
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
pub mod records;
pub mod meter;
mod runner;
mod unused;
mod key_reads;
pub(crate) mod queue;
pub(crate) mod balance;
pub(crate) mod place;
pub mod retry;
pub mod autoscaler;

pub use examples::Example;
pub use names::ScriptIdentifier;
pub use role::Role;
pub use switchyard_base::interpreter::{ScriptError, Slider};
// `INDEX` and `KEY` are the table index and the name that every scripted policy has.
pub use switchyard_base::policy::script::{INDEX, KEY, Script};
pub use unused::unused_definitions;

use std::fmt;
use switchyard_base::clock::Time;
use switchyard_base::policy::{Entry, ScoreUnit};
use switchyard_text::message;

/// Factor that converts a script's numbers to the integer scores of a trace, which are in
/// millionths.
const SCALE: f64 = 1e6;
/// The largest number that a score holds in millionths. The scores above it are enough for every
/// larger `f64`.
const SCALED_MAX: f64 = 4e12;

/// Converts a candidate's score or a queue's key back to the number that the script returned.
pub fn score_to_number(score: i64) -> f64 {
    let excess = score.unsigned_abs().saturating_sub((SCALED_MAX * SCALE) as u64);
    if excess > 0 {
        let bits = (SCALED_MAX.to_bits() + excess).min(f64::INFINITY.to_bits());
        return f64::from_bits(bits).copysign(score as f64);
    }
    score as f64 / SCALE
}

/// Returns the first line of `script` with the operator `^`, if the script compiles.
pub fn xor_line(role: Role, script: &Script) -> Option<u32> {
    runner::compile(role, script).ok()?.xor_line
}

/// Returns the source of `script` without white space and without the lines that are comments, to
/// search it for an expression.
pub fn compact_code(script: &Script) -> String {
    let lines = script.source().lines().filter(|line| !line.trim_start().starts_with("//"));
    lines.flat_map(str::split_whitespace).collect()
}

/// Converts a number to a score in millionths. Rounding keeps the errors of floating-point
/// arithmetic from breaking ties. Numbers beyond [`SCALED_MAX`] keep only their order.
fn to_millionths(number: f64) -> i64 {
    if number.abs() > SCALED_MAX {
        let excess = (number.abs().to_bits() - SCALED_MAX.to_bits()).cast_signed();
        let magnitude = (SCALED_MAX * SCALE) as i64 + excess;
        return if number < 0.0 { -magnitude } else { magnitude };
    }
    libm::round(number * SCALE) as i64
}

/// Compiles a script, and returns the parameters that it declares, which the page shows as sliders.
///
/// # Errors
/// Returns an error if the script has a fault that can be found without a run. Only the first is
/// reported.
pub fn compile_and_list_params(role: Role, script: &Script) -> Result<Vec<Slider>, ScriptError> {
    runner::compile(role, script).map(|outline| outline.sliders)
}

/// A script error that stopped a run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ScriptFailure {
    /// The role of the script that failed.
    pub role: Role,
    /// The error.
    pub fault: ScriptError,
    /// The simulated time of the error.
    pub at: Time,
}

impl fmt::Display for ScriptFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&message!(
            "the {} script stopped the run at {}: {}",
            "{} 脚本出错，运行停在 {}：{}",
            self.role.key(),
            self.at,
            self.fault
        ))
    }
}

impl std::error::Error for ScriptFailure {}

/// A line that a script has written with `print` or `debug`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PrintedLine {
    /// The role of the script that printed the line.
    pub role: Role,
    /// The first 200 characters of the line, which may include control characters.
    pub text: String,
    /// The simulated time at which the line was printed.
    pub at: Time,
}

/// Returns the entry that stands for a script in the table of a policy family, such as the
/// balancers.
const fn scripted_entry<T: ?Sized>(summary: &'static str) -> Entry<T> {
    Entry {
        key: KEY,
        name: "Your policy",
        summary,
        source: "",
        measure: ScoreUnit::Count,
        params: &[],
        build: |_| unreachable!("a scripted policy is built from its script"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_score_converts_back_to_its_number() {
        for number in [0.0, 1.5, -2.25, 4e12, 5e12, -9e12, 1e300, f64::NEG_INFINITY] {
            assert_eq!(score_to_number(to_millionths(number)).to_bits(), number.to_bits());
        }
    }
}
