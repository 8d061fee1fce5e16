//! Exact solvers against enumeration, and heuristics against their proven bounds, on small random
//! cases.

#![cfg(not(target_arch = "wasm32"))]

mod graphs;
mod packing;
mod programs; // knapsacks, assignments and linear programs
mod proofs;
mod shops; // job-shop scheduling

use proptest::test_runner::{Config, RngSeed};

/// Returns a proptest configuration with a fixed seed, so that every run tests the same cases.
fn fixed_seed_config(cases: u32) -> Config {
    Config { cases, failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..Config::default() }
}
