//! Reads and writes the databases of `switchyard run --store` and `switchyard sweep` as raw bytes,
//! for browsers, which have no SQLite.
//!
//! [`DatabaseContents::read`] lists the runs and parameter sweeps of a file, and [`save_run`] makes
//! a file of one run. The tables and their rows are those of [`switchyard_api::export::database`];
//! [`sqlite`] is the file format below them.

pub mod sqlite;
mod contents;
mod replay;
mod save;

pub use contents::{
    Comparison, DatabaseContents, EstimateRow, ReadFailure, RunState, StoredRun, Sweep,
};
pub use replay::ReplayOutcome;
pub use save::{SaveFailure, save_run};
