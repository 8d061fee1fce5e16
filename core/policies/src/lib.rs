//! The families of policies: a trait, a table, and a leaf for each policy.
//!
//! It must not know traces, scenarios or the world.
//! Programs use it through the crate `switchyard`, which has the map; on its own it promises no compatibility.

pub mod retry;
pub mod guard;
pub mod admit;
pub mod detect;
pub mod heal;
pub mod standby;
pub mod queue;
pub mod balance;
pub mod place;
pub mod predict;
pub mod scale;
pub mod partition;
pub mod batch;
pub mod script;
#[cfg(test)]
mod testing;

#[cfg(all(test, target_arch = "wasm32"))]
#[macro_use]
extern crate switchyard_support;
#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
