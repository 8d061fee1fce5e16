//! A model checker: it visits every state of a small system, breadth first.
//!
//! A [`Model`] says what can happen, and [`explore`] tries all of it. [`two_phase_commit`] and [`paxos`] are two models
//! whose numbers of states are known from other checkers.
//!
//! ```
//! use switchyard_explore::{Limits, explore, two_phase_commit::TwoPhaseCommit};
//!
//! let model = TwoPhaseCommit { managers: 3, ..TwoPhaseCommit::default() };
//! let report = explore(&model, &Limits::default(), &mut |_| true);
//! assert_eq!((report.states, report.complete), (288, true));
//! ```

mod model;
mod report;
mod search;
mod fingerprint;
mod describe;
pub mod two_phase_commit;
pub mod paxos;

pub use describe::{Describe, Describe as Told, Description, Description as Telling};
pub use fingerprint::fingerprint;
pub use model::{Expect, Model, PROPERTIES_MAX, Property};
pub use report::{Finding, Limits, Progress, Report};
pub use search::explore;

/// The places of the bits that are set.
#[inline]
fn set_bits(mut bits: u64) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let at = (bits != 0).then(|| bits.trailing_zeros() as usize)?;
        bits &= bits - 1;
        Some(at)
    })
}
