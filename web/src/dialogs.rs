//! Modal dialogs, one for each variant of [`Dialog`](crate::state::Dialog) that does not belong to
//! one mode of the page, such as the system builder or the job table.

pub mod embed;
pub mod exercise_maker;
pub mod saved_runs;
pub mod help;
pub mod templates;
pub mod menu;
pub mod scenarios;
// The command palette.
pub mod palette;
pub mod editor;
// Alternative histories of a run.
pub mod branches;
pub mod breakpoints;
pub mod export;
pub mod database;
// The mapping of an imported table's headings to columns.
pub mod columns;
