//! Consensus protocols as pure state machines.
//!
//! It must not know a clock, a network, a disk or the scheduler.
//! Programs use it through the crate `switchyard`, which has the map; on its own it promises no compatibility.

pub use switchyard_base::*;

pub mod consensus;

#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
