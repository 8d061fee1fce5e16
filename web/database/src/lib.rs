//! Reads and writes the databases of `switchyard run --store` and `switchyard sweep` as raw bytes,
//! for browsers, which have no SQLite.
//!
//! [`DatabaseContents::read`] lists the runs and parameter sweeps of a file, and [`save_run`] makes
//! a file of one run. The tables and their rows are those of [`switchyard::export::database`];
//! [`sqlite`] is the file format below them.

// `switchyard_playground` is the `switchyard` library without its `solve` and `lab` modules. Import
// it under the full library's name.
extern crate switchyard_playground as switchyard;

pub mod sqlite;
mod contents;
mod replay;
mod save;

pub use contents::{
    Comparison, DatabaseContents, EstimateRow, ReadFailure, RunState, StoredRun, Sweep,
};
pub use replay::ReplayOutcome;
pub use save::{SaveFailure, save_run};
