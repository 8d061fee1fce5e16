//! Questions about a Kubernetes cluster as kubectl printed it.
//!
//! It must not know the world.
//! Programs use it through the crate `switchyard`, which has the map; on its own it promises no compatibility.

pub use switchyard_import::*;

pub mod cluster;

#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
