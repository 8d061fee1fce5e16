//! Helpers that the tests of several crates share. It knows no other crate of the project, so none is compiled twice for it.

pub mod growth;

use std::io::Write as _;
use std::process::Command;

/// True when a program can be started. Otherwise the calling test is reported as skipped by name, which `cargo xtask test` collects.
///
/// # Panics
/// When the program is missing under `cargo xtask test --all`, which sets `SWITCHYARD_ALL`.
#[must_use]
pub fn has_program(program: &str) -> bool {
    if Command::new(program).arg("--version").output().is_ok() {
        return true;
    }
    assert!(std::env::var_os("SWITCHYARD_ALL").is_none(), "{program} is missing");
    let line = format!("skipped: {}: {program} is missing\n", std::thread::current().name().unwrap_or("a test"));
    // The harness captures `eprintln!`, and shows nothing of a test that passes.
    std::io::stderr().write_all(line.as_bytes()).expect("standard error is open");
    false
}
