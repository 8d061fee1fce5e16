//! Invariants, checked after every step.
//!
//! A checker keeps as much of the past as it takes to notice the first step that violates an invariant
//! ([`crate::trace::Invariant`]), and never changes what it watches.

mod consensus;

pub use consensus::LogChecker;
