//! Integration tests of the playground crate, with one module per subject.

#![allow(clippy::unwrap_used)]

mod class; // Grading a class of students.
mod homework;
mod homework_options;
mod jobs;
mod pasted; // Tables of jobs that a user pastes.
mod exam;
mod periodic;
mod timestamps;
mod raft_logs;
mod reference_model;
mod optimum;
mod rounding;

#[cfg(target_arch = "wasm32")]
#[macro_use]
extern crate switchyard_support;
#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
