//! Cargo counts the features of dev-dependencies only when it builds a test or an example. `cargo xtask serve` builds this one
//! beside its tools, so that they share their compilation with the tests.

fn main() {}
