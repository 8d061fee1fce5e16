//! Time, identifiers, random streams, distributions, the event queue, and the types shared by all
//! tables of built-in scheduling policies.
//!
//! The crate must not depend on any policy, protocol or scenario. Programs use it through the crate
//! `switchyard`; on its own it promises no compatibility.

/// Includes the text of a file under the `static` folder, which the calling crate's `build.rs`
/// locates.
#[macro_export]
macro_rules! static_text {
    ($($part:expr),+) => {
        include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/", env!("SWITCHYARD_STATIC"), "/", $($part),+))
    };
}

pub mod program;
pub mod clock;
pub mod numbers;
pub mod ids;
pub mod rng;
pub mod hint;
pub mod graph;
pub mod order;
pub mod yaml;
pub mod limit;
pub mod packing;
pub mod candidate;
pub mod interpreter;
pub mod quantity;
pub mod policy;
pub mod custom_keys;
pub mod failure;
pub mod event_queue;
pub mod dist;
#[cfg(feature = "schema")]
mod schema;

#[cfg(all(test, target_arch = "wasm32"))]
#[macro_use]
extern crate switchyard_support;
#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
