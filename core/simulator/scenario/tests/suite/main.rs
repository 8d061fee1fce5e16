//! Integration tests of the crate's public API, with one module per subject.

#![allow(clippy::unwrap_used)]

mod bursts;
mod model;
mod notes;
mod paths;
mod reading;
mod services;
mod sources;
mod tiers;

#[cfg(target_arch = "wasm32")]
#[macro_use]
extern crate switchyard_support;
#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
