//! Stores with their histories, protocols step by step, and searches for counterexamples.
//!
//! It must not know importers.
//! Programs use it through the crate `switchyard`, which has the map; on its own it promises no compatibility.

pub use switchyard_session::*;

pub mod lab;

#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
