//! Integration tests of the solver for textbook exercises, with a module for each subject.

#![allow(clippy::unwrap_used)]

mod balancing;
mod documents;
mod ids;
mod parameters;
mod periodic;
mod running_start;
mod solve;
mod solve_balance;
mod solve_breaker;
mod solve_edges;
mod solve_kube;
mod solve_makespan;
mod solve_paxos_run;
mod solve_placement;
mod solve_protocols;
mod solve_queueing;
mod solve_quorum;
mod solve_raft;
mod theorems;
mod theorems_deadlines_and_fairness;
mod tie_break;
mod worker_model;

#[cfg(target_arch = "wasm32")]
#[macro_use]
extern crate switchyard_support;
#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
