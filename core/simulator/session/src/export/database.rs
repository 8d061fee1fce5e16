//! The database of simulation runs and parameter sweeps: its schema, and the conversion of a run to
//! rows.
//!
//! The database is an SQLite file, which this module does not write. The command-line program
//! passes the rows to SQLite during the run, and the web page encodes them as SQLite pages itself.

mod batch;
mod design;
pub mod interval;
mod outages;
mod recorder;

pub use batch::{Batch, Cell, Table};
pub use design::{EarlyStopRule, SETTINGS_MAX, SweepDesign};
pub use recorder::{Recorder, RunInputs, RunResults, RunStatus};

/// "SwYd", SQLite's `application_id`.
pub const APPLICATION_ID: i32 = 0x5377_5964;

/// The SQL that migrates each version of the format to the next. The version, SQLite's
/// `user_version`, is the number of migrations applied.
pub const MIGRATIONS: [&str; 1] = [include_str!("database/1.sql")];
/// The SQL for the tables that record unfinished work in sweeps. These tables are not a migration,
/// so older programs can still read the file.
pub const WORK_TABLES: &str = include_str!("database/work.sql");
