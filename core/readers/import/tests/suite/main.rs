//! Integration tests of the importers, with one module per subject.

#![allow(clippy::unwrap_used)]

mod bursts; // CPU and I/O bursts in tables of jobs.
mod columns;
mod compose;
mod foreign; // Files of unsupported tools.
mod graphs;
mod importing;
mod kubernetes;
mod kubernetes_pods; // Pods that differ, volumes, devices, gangs and deadlines.
mod kubernetes_rules; // Budgets, repeated objects and generated machines.
mod logs;
mod machines; // The size of the machine of a job log.
mod manifests;
mod numbers;
mod quantities;
mod spellings; // Encodings, line endings and other ways to write the same file.
mod tables;
mod tables_of_logs;
mod units;
mod workflows;

#[cfg(target_arch = "wasm32")]
#[macro_use]
extern crate switchyard_support;
#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
