//! Communication between tests and `cargo xtask test`: whether `--all` was given, and which
//! required programs are missing.

use std::{io::Write as _, process::Command, thread};

/// The environment variable that `cargo xtask test --all` sets.
/*>>FULL_RUN_ENV*/ pub const ALL: &str = "SWITCHYARD_ALL";

/// The prefix of an output line that reports a skipped test.
/*>>SKIPPED_PREFIX*/ pub const SKIPPED: &str = "skipped: ";

/// Returns whether the tests run with `--all`.
/*>>is_full_run*/ pub fn is_all() -> bool {
    std::env::var_os(ALL).is_some()
}

/// Selects the number of test cases: `all` under `--all`, and `default` otherwise.
/*>>quick_or_full*/ pub fn cases<T>(default: T, all: T) -> T {
    if is_all() { all } else { default }
}

/// Reports the running test as wholly or partly skipped, because `program` is not available.
///
/// # Panics
/// Panics under `--all`, where no test may be skipped.
/*>>report_missing_program*/ pub fn missing(program: &str) {
    assert!(!is_all(), "{program} is missing, and {ALL} is set");
    let line = format!(
        "{SKIPPED}{}: {program} is missing\n",
        thread::current().name().unwrap_or("a test")
    );
    // `eprintln!` is captured and only shown for failing tests. A single write prevents
    // interleaving.
    std::io::stderr().write_all(line.as_bytes()).expect("standard error takes a line");
}

/// Returns `found`, after reporting `program` as [`missing`] if it is `None`.
/*>>report_if_missing*/ pub fn needed<T>(program: &str, found: Option<T>) -> Option<T> {
    if found.is_none() {
        missing(program);
    }
    found
}

/// Returns whether `program` can be started, and reports it as [`missing`] if not.
pub fn has_program(program: &str) -> bool {
    needed(program, Command::new(program).arg("--version").output().ok()).is_some()
}
