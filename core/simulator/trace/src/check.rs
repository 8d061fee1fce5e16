//! Invariants, checked after every step.
//!
//! A checker keeps enough history to detect the first step that violates an invariant
//! ([`crate::trace::Invariant`]), and never modifies the state that it checks.

mod consensus;

pub use consensus::{CheckedReplica, LogChecker};
