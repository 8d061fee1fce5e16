//! Random numbers: named streams of one portable generator.
//!
//! The description continues in [`mod@switchyard_api::rng`].

pub use switchyard_api::rng::Rng;
