//! Textbook exercises: cases in, answers out.
//!
//! It must not know sessions or importers.
//! Programs use it through the crate `switchyard`, which has the map; on its own it promises no compatibility.

pub use switchyard_world::*;

pub mod solve;

#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
