//! Runs that are rewound, branched, shared, raced, graded and exported; the built-in scenarios.
//!
//! It must not know importers.
//! Programs use it through the crate `switchyard`, which has the map; on its own it promises no compatibility.

pub mod builtin;
mod start;
pub mod session;
pub mod link;
pub mod causality;
pub mod race;
pub mod cost;
pub mod exercise;
pub mod export;

#[cfg(all(test, target_arch = "wasm32"))]
#[macro_use]
extern crate switchyard_support;
#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
