//! Code shared by the tests and the programs `soak` (long randomised testing) and `paint` (timing
//! of the web page): runs under random faults, and browser automation.

#![cfg(not(target_arch = "wasm32"))]

pub mod soak;
#[cfg(feature = "e2e")]
pub mod browsers;
#[cfg(feature = "e2e")]
pub mod harness;
#[cfg(feature = "e2e")]
pub mod page;
