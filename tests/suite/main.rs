//! The native tests that span the workspace: `cargo test -p switchyard-tests --test suite soak::`.

#![cfg(not(target_arch = "wasm32"))]

mod colours;
mod effect;
mod figures;
mod hostile;
mod languages;
mod layers;
mod released;
mod scripts;
mod soak;
mod transcripts;
