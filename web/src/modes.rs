//! Views that take the place of the stage, or stand beside it.

pub mod race;
pub mod compare;
pub mod protocols;
pub mod jobs;
pub mod cluster;
pub mod exercise;
pub mod script;
pub mod builder;
pub mod present;
