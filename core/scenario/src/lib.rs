//! The scenario format, with its checks and its schema.
//!
//! It must not know how a scenario runs, or any other format.
//! Programs use it through the crate `switchyard`, which has the map; on its own it promises no compatibility.

pub use switchyard_trace::*;

pub mod scenario;

#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
