//! The space-time diagram: a lane for each participant, time to the right, and messages as lines
//! between lanes.

pub mod axes;
pub mod marks;
pub mod backdrop;
