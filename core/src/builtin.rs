//! The built-in scenarios.

pub use switchyard_api::builtin::{SCENARIOS, TITLES, key_of, scenario};
