//! The database of runs and sweeps: its format, and a run as its rows.
//!
//! The file is SQLite's, and nothing here writes it. The command line hands the rows to SQLite while the run goes, and the
//! page lays them out as pages itself.

mod batch;
mod design;
pub mod interval;
mod outages;
mod recorder;

pub use batch::{Batch, Cell, Table};
pub use design::{Design, SETTINGS_MAX, Stop};
pub use recorder::{End, Origin, Reached, Recorder};

/// "SwYd", SQLite's `application_id`.
pub const APPLICATION: i32 = 0x5377_5964;
/// What leads from each version of the format to the next. The version, SQLite's `user_version`, is the number of steps taken.
pub const MIGRATIONS: [&str; 1] = [include_str!("database/1.sql")];
/// The tables of the work that sweeps leave undone. They are no step of the format, so older programs still read the file.
pub const WORK_TABLES: &str = include_str!("database/work.sql");
