//! Communication between tests and `cargo xtask test`: whether `--all` was given, and which
//! required programs are missing.

use std::{io::Write as _, process::Command, thread};

/// The environment variable that `cargo xtask test --all` sets.
pub const FULL_RUN_ENV: &str = "SWITCHYARD_ALL";

/// The prefix of an output line that reports a skipped test.
pub const SKIPPED_PREFIX: &str = "skipped: ";

/// Returns whether the tests run with `--all`.
pub fn is_full_run() -> bool {
    std::env::var_os(FULL_RUN_ENV).is_some()
}

/// Selects the number of test cases: `all` under `--all`, and `default` otherwise.
pub fn quick_or_full<T>(default: T, all: T) -> T {
    if is_full_run() { all } else { default }
}

/// Reports the running test as wholly or partly skipped, because `program` is not available.
///
/// # Panics
/// Panics under `--all`, where no test may be skipped.
pub fn report_missing_program(program: &str) {
    assert!(!is_full_run(), "{program} is missing, and {FULL_RUN_ENV} is set");
    let line = format!(
        "{SKIPPED_PREFIX}{}: {program} is missing\n",
        thread::current().name().unwrap_or("a test")
    );
    // `eprintln!` is captured and only shown for failing tests. A single write prevents
    // interleaving.
    std::io::stderr().write_all(line.as_bytes()).expect("standard error takes a line");
}

/// Returns `found`, after reporting `program` as [`report_missing_program`] if it is `None`.
pub fn report_if_missing<T>(program: &str, found: Option<T>) -> Option<T> {
    if found.is_none() {
        report_missing_program(program);
    }
    found
}

/// Returns whether `program` can be started, and reports it as [`report_missing_program`] if not.
pub fn has_program(program: &str) -> bool {
    report_if_missing(program, Command::new(program).arg("--version").output().ok()).is_some()
}
