//! Layouts: positions and labels as plain data, shared by the live page and the static images.

#![allow(missing_docs, reason = "on plain data, a comment on every field would repeat its name")]

pub mod stage; // The diagram of the cluster.
pub mod ring; // The control nodes, arranged in a circle.
pub mod card; // The box that shows one worker.
pub mod message;
pub mod log;
pub mod space_time;
pub mod geometry;
pub mod tracks; // The paths along which messages travel.
pub mod partitions;
pub mod heat_map;
pub mod layers; // Dependency graphs.
pub mod protocols;
