//! Solves textbook exercises. Both the cases and the answers are JSON.
//!
//! The description continues in [`mod@switchyard_solve`].

pub use switchyard_solve::{Answers, kinds, solve};
