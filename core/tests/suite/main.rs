//! The core through its public interface, a module for each subject: `cargo test -p switchyard --test suite plane::`.
//!
//! They are one program, because every test program is linked by itself, and in wasm is bound and started in a browser of its
//! own. `million.rs` stands apart: it counts what its process allocates. In the browser they run in a worker: the
//! driver gives up on a page whose own thread is busy for 30 s.

#![allow(clippy::unwrap_used)]

mod balancing;
mod batch;
mod builtin;
mod catalogue;
mod causality;
mod check_cli;
mod cli;
mod cluster;
mod cluster_cli;
mod cluster_dump;
mod compose;
mod containers;
mod corruption;
mod depend;
mod disciplines;
mod elastic;
mod exercise;
mod formulas;
mod funnel;
mod graphs;
mod importing;
mod input_cli;
mod jobs;
mod kube;
mod kubernetes;
mod lab;
mod lab_cli;
mod labelled;
mod logs;
mod lying;
mod manifests;
mod members;
mod metrics_cli;
mod network;
mod optimize;
mod package;
mod pipes_cli;
mod place;
mod plane;
mod predicate;
mod predicting;
mod probes;
mod progress;
mod protocols;
mod race;
mod raft;
mod random_services;
mod reading;
mod released;
mod resilience;
mod roundtrip;
mod schema;
mod services;
mod session;
mod sessions;
mod solve;
mod solve_edges;
mod solve_kube;
mod solve_placement;
mod solve_protocols;
mod solve_raft;
mod spellings;
mod store_cli;
mod store_page;
mod sweep_cli;
mod tables;
mod tables_of_logs;
mod theorems;
mod theorems_due_and_fair;
mod tree;
mod undone;
mod world;

#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
