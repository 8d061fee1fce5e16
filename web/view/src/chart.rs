//! Chart drawing shared by the scenario diagrams, panels, policy comparisons, exported images and
//! lessons.
//!
//! [`mod@line`] draws line charts, and [`metrics`] builds their series from a run. [`bars`] draws
//! the bars of any Gantt chart, and [`gantt`] lays them out with a row for each node. [`strip`]
//! draws the schedule of a table of jobs. Each chart draws within an area, and callers add
//! annotations through its [`Scale`].

#![allow(missing_docs, reason = "on plain data, a comment on every field would repeat its name")]

mod scale;
pub mod line;
pub mod metrics;
pub mod bars;
pub mod gantt;
pub mod strip;

pub use scale::{Coordinate, Scale};
