//! This crate is empty. Its `Cargo.toml` explains what it is for.
