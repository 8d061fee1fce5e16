//! Test helpers shared by several crates. This crate depends on no other crate of the project, so
//! none is compiled twice because of it.

// Measures how the cost of a policy's decision grows with the queue.
pub mod growth;
// Whether the full test suite was requested, and which required programs are missing.
pub mod scope;

/// A replacement for `#[test]` that runs the same tests in a browser. Import it with
/// `#[macro_use] extern crate`.
#[cfg(target_arch = "wasm32")]
pub use wasm_bindgen_test::wasm_bindgen_test as test;
