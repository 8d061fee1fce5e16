//! The native tests that span the workspace: `cargo test -p switchyard-tests --test suite soak::`.

#![cfg(not(target_arch = "wasm32"))]

// Every run on the page's thread has a bound.
mod budgets;
mod colours;
// Every field of a scenario has an effect on a run.
mod effect;
mod figures;
mod flow_laws;
// Fuzzing of untrusted input.
mod hostile;
mod languages;
// The web page's modules have no dependency cycles.
mod layers;
mod other_seeds;
mod scripts;
mod small_program;
mod soak;
mod transcripts;
