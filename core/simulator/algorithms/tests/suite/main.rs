//! Integration tests of the crate's public API, with one module per subject.

#![allow(clippy::unwrap_used)]

mod kube;
mod optimize;

#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
