//! This program is empty. Its `Cargo.toml` explains what it is for.

fn main() {}
