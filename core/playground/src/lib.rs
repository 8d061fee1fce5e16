//! The part of the library that the page is built on, its table of jobs, subjects and optimal schedules, and a teacher's
//! tools: homework sheets and the class table.
//!
//! It must not know `solve` and `lab`, so that the page does not wait for them to compile.
//! Programs use it through the crate `switchyard`, which has the map; on its own it promises no compatibility.

pub use switchyard_cluster::*;
pub use switchyard_session::*;

pub mod jobs;
pub mod subject;
pub mod optimum;
pub mod homework;
pub mod class;
pub mod markup;

#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
