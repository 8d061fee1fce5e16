//! Integration tests of the crate's public interface, with a module for each subject.

#![allow(clippy::unwrap_used)]

mod batch;
mod builtin;
mod causality;
mod containers;
mod corruption;
mod dependencies;
mod elastic;
mod exercise;
mod funnel;
mod links;
mod load;
mod members;
mod network;
mod placement;
mod control_plane;
mod predicate;
mod protocols;
mod race;
mod race_verdicts;
mod replay;
mod roundtrip;
mod sandbox;
mod session;
mod tree;
mod world;

#[cfg(target_arch = "wasm32")]
#[macro_use]
extern crate switchyard_support;
#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
