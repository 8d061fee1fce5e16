//! Layouts: positions and labels as plain data, shared by the live page and the static images.

#![allow(missing_docs, reason = "on plain data, a comment on every field would repeat its name")]

pub mod stage;
pub mod ring;
pub mod card;
pub mod message;
pub mod log;
pub mod space_time;
pub mod geometry;
pub mod tracks;
pub mod partitions;
pub mod heat_map;
pub mod layers;
pub mod protocols;
