//! Layouts: positions and labels as plain data, shared by the live page and the static images.

#![allow(missing_docs, reason = "on plain data, a comment on every field would repeat its name")]

pub mod card; // The states of workers, tasks and containers.
pub mod log;
pub mod space_time;
pub mod partitions;
pub mod heat_map;
pub mod map_zoom;
pub mod layers; // Dependency graphs.
pub mod protocols;
