//! Tests of the laboratory (the crate that searches small distributed systems for counterexamples),
//! with one module per topic.

#![allow(clippy::unwrap_used)]

mod etcd_trace;
mod lab;
mod leases;
#[cfg(not(target_arch = "wasm32"))]
mod own_raft;
mod progress;
mod protocol_words;
mod shrunk_scripts;

#[cfg(target_arch = "wasm32")]
#[macro_use]
extern crate switchyard_support;
#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
