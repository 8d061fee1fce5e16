//! Modal dialogs, one for each variant of [`Dialog`](crate::state::Dialog) that does not belong to
//! a mode.

pub mod embed;
pub mod exercise_maker;
pub mod saved_runs;
pub mod help;
pub mod templates;
pub mod menu;
pub mod palette;
pub mod editor;
pub mod branches;
pub mod breakpoints;
pub mod export;
pub mod database;
pub mod columns;
