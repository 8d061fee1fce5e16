//! The charts. Pictures, panels, races, stills and lessons all draw theirs with these.
//!
//! [`line`] is the line chart, and [`metrics`] gives it the series of a run. [`bars`] draws the bars of any Gantt chart, and
//! [`gantt`] lays them out with a row for each node. Each draws within an area, and marks are added through its [`Scale`].

#![allow(missing_docs, reason = "on plain data, a comment on every field would repeat its name")]

mod scale;
pub mod line;
pub mod metrics;
pub mod bars;
pub mod gantt;

pub use scale::{Coordinate, Scale};
