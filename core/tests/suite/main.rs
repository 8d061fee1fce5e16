//! Integration tests of the command line and of features that span several crates, with a module
//! for each topic. Run one with `cargo test -p switchyard --features cli --test suite released::`.
//!
//! Each crate's tests form one binary, because every test binary is linked separately and, for
//! wasm, needs its own bindings and browser. `million.rs` is separate because it counts its
//! process's allocations. In the browser the tests run in a web worker, because the driver gives up
//! on a page whose main thread is busy for 30 s.

#![allow(clippy::unwrap_used)]

mod scenario_in_code;
mod scenario_keys;
mod answers_cli;
mod briefs;
mod capacity;
mod causes_cli;
mod check_cli;
mod cli;
mod cluster_cli;
// Programming exercises.
mod banks_cli;
mod coding;
mod control_metrics_cli;
mod conventions_cli;
mod custom_policies;
// Correct and incorrect solutions of the exercises.
mod solutions;
mod database_edits_cli;
mod dropped_columns;
mod file_kinds_cli;
mod csv_injection;
mod leaks_cli;
mod lms_exports_cli;
mod moodle_exports_cli;
mod one_cell_cli;
mod uncertain_grades_cli;
// Grading of randomly generated classes of students.
mod random_classes_cli;
mod grade_cli;
mod input_cli;
mod lab_cli;
mod layer_metrics;
mod layers_cli;
mod manual;
mod metric_names;
mod metrics_cli;
mod node_cli;
// Warnings about a scenario.
mod notes_cli;
mod otlp_cli;
mod output_cli;
mod package;
mod percentiles_cli;
mod pipes_cli;
// Compatibility with earlier releases.
mod released;
mod stored;
mod resilience;
mod schema;
mod scripts_cli;
mod serve_cli;
mod shiviz_cli;
mod slurm_cli;
mod source_policies_cli;
mod spans_cli;
mod starting_cli;
mod store_cli;
mod store_page;
mod sweep_cli;
mod teaching_cli;
mod test_cli;
// Compared settings that leave work undone.
mod shortfalls;
mod sweep_verdicts;

#[cfg(target_arch = "wasm32")]
#[macro_use]
extern crate switchyard_support;
#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
