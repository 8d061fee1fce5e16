//! A model checker: it visits every state of a small system, breadth first.
//!
//! A [`Model`] defines states and transitions, and [`explore`] tries all of them.
//! [`two_phase_commit`] and [`paxos`] are two models whose state counts are known from other
//! checkers.
//!
//! ```
//! use switchyard_explore::{SearchLimits, explore, two_phase_commit::TwoPhaseCommit};
//!
//! let model = TwoPhaseCommit { managers: 3, ..TwoPhaseCommit::default() };
//! let report = explore(&model, &SearchLimits::default(), &mut |_| true);
//! assert_eq!((report.states, report.complete), (288, true));
//! ```

mod model;
mod report;
mod search;
mod fingerprint;
mod describe;
pub mod two_phase_commit;
pub mod paxos;

pub use describe::{Describe, StepDescription};
pub use fingerprint::fingerprint;
pub use model::{Expect, Model, PROPERTIES_MAX, Property};
pub use report::{Progress, PropertyResult, Report, SearchLimits};
pub use search::explore;

/// Returns the indices of the set bits, lowest first.
#[inline]
fn set_bit_indices(mut bits: u64) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let index = (bits != 0).then(|| bits.trailing_zeros() as usize)?;
        bits &= bits - 1;
        Some(index)
    })
}
