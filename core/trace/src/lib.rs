//! Events with their reasons, the fingerprint, and predicates and invariants about them.
//!
//! It must not know scenarios or the world.
//! Programs use it through the crate `switchyard`, which has the map; on its own it promises no compatibility.

pub mod trace;
pub mod predicate;
pub mod check;

#[cfg(all(test, target_arch = "wasm32"))]
#[macro_use]
extern crate switchyard_support;
#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
