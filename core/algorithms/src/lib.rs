//! Combinatorial optimisation, and the rules of Kubernetes' scheduler and autoscaler.
//!
//! It must not know policies, or simulated time passing.
//! Programs use it through the crate `switchyard`, which has the map; on its own it promises no compatibility.

pub mod optimize;
pub mod kube;

#[cfg(all(test, target_arch = "wasm32"))]
#[macro_use]
extern crate switchyard_support;
#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
