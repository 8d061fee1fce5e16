//! Failure reasons of requests and attempts.

pub use switchyard_api::failure::Failure;
