//! The database of `switchyard run --store` and `switchyard sweep`, as bytes: for a browser, which has no SQLite.
//!
//! [`Contents::read`] lists the runs and sweeps of a file, and [`save`] makes a file of one run. The tables and their rows
//! are those of [`switchyard::export::database`]; [`sqlite`] is the file format below them.

// The library without `solve` and `lab`, under its usual paths.
extern crate switchyard_playground as switchyard;

pub mod sqlite;
mod contents;
mod replay;
mod save;

pub use contents::{Comparison, Contents, ReadFailure, Row, Run, State, Sweep};
pub use replay::ReplayOutcome;
pub use save::{SaveFailure, save};
