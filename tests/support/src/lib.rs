//! Helpers that the tests of several crates share. It knows no other crate of the project, so none is compiled twice for it.

pub mod growth;
pub mod scope;

/// With `#[macro_use] extern crate`, this takes the place of `#[test]`: the same tests then run in a browser.
#[cfg(target_arch = "wasm32")]
pub use wasm_bindgen_test::wasm_bindgen_test as test;
