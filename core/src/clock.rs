//! Simulated time in integer microseconds, with parsing and formatting.
//!
//! The description continues in [`mod@switchyard_api::clock`].

pub use switchyard_api::clock::{
    Duration, LONGEST_MICROS, MICROS_PER_SECOND, ParseDurationError, Time,
};
