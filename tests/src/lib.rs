//! The soak tests, as a library that runs on every host.

#[cfg(not(target_arch = "wasm32"))]
pub mod soak;
