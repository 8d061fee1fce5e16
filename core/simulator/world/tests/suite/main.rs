//! Integration tests of the crate's public interface, with a module for each subject.

#![allow(clippy::unwrap_used)]

mod actions;
mod autoscalers;
mod client_metrics;
mod cluster;
mod combined;
mod context_switches;
mod convergence;
mod controllers;
mod default_demands;
mod disciplines;
mod drains;
mod expect;
mod fair_shares;
mod gossip;
mod graph_plans;
mod healing_rules;
mod isolation;
mod growth;
mod handover;
mod hedges;
mod input_fetches;
mod label_selectors;
mod lying_disk;
mod measured_window;
mod membership;
mod work_prediction;
mod multiprogramming;
mod open_work;
mod parts;
mod placement;
mod preemption;
mod probes;
mod random_services;
#[cfg(not(target_arch = "wasm32"))]
mod recomputed;
mod recovery;
mod routing;
mod scenarios;
#[cfg(not(target_arch = "wasm32"))]
mod seeds;
mod sessions;
mod slow_commits;
mod slow_disk;
mod stall_ends;
mod system_history;
mod task_ends;
mod task_states;
mod tiers;
mod measurements;
mod task_progress;
mod unequal_nodes;
mod batch_guarantees;
mod capacities;
mod missing_values;
mod waiting_ranks;

#[cfg(target_arch = "wasm32")]
#[macro_use]
extern crate switchyard_support;
#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
