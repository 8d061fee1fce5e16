//! An empty example. Cargo enables the features of dev-dependencies only when it builds a test or
//! an example, so `cargo xtask serve` builds this together with its tools to share compiled
//! dependencies with the tests.

fn main() {}
