//! The space-time diagram: a row for each participant, time to the right, and messages as lines
//! between rows. [`marks`] lays out the messages and events, and [`backdrop`] the roles, downtime
//! and running tasks behind them.

pub mod axes;
pub mod marks;
pub mod backdrop;
