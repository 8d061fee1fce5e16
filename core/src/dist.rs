//! Distributions: samplers of durations and arrival times, bit-identical on every host.
//!
//! The description continues in [`mod@switchyard_api::dist`].

pub use switchyard_api::dist::{
    ArrivalSampler, Arrivals, Distribution, Fault, KeySampler, Keys, RateRow, RateTable, Sampler,
    ServiceTime,
};
