//! Test helpers shared by several crates. This crate depends on no other crate of the project, so
//! none is compiled twice because of it.

pub mod growth;
pub mod scope;

/// A replacement for `#[test]` that runs the same tests in a browser. Import it with
/// `#[macro_use] extern crate`.
#[cfg(target_arch = "wasm32")]
pub use wasm_bindgen_test::wasm_bindgen_test as test;
