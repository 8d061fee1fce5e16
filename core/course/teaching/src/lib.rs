//! Tools for a course: textbook job tables and their optimal schedules, homework sheets, and the
//! grading of a class.
//!
//! This crate must not depend on `solve` (the exercise solvers) or `lab` (the protocol
//! experiments), so that building the page does not wait for them.

pub mod jobs;
pub mod optimum;
pub mod homework;
pub mod class;

pub use switchyard_questions::pasting;
pub use switchyard_questions::{markup, timestamps};
