//! What a test and `cargo xtask test` tell each other: whether this is a run with `--all`, and that a program is missing.

use std::{io::Write as _, process::Command, thread};

/// The environment variable that `cargo xtask test --all` sets.
pub const ALL: &str = "SWITCHYARD_ALL";

/// How a line begins that names a skipped test.
pub const SKIPPED: &str = "skipped: ";

/// True in a run with `--all`.
pub fn is_all() -> bool {
    std::env::var_os(ALL).is_some()
}

/// How many cases a test tries: `all` under `--all`, else `usual`.
pub fn cases<T>(usual: T, all: T) -> T {
    if is_all() { all } else { usual }
}

/// Reports the running test as skipped, wholly or in part, for want of `program`.
///
/// # Panics
/// Under `--all`, where nothing may be left out.
pub fn missing(program: &str) {
    assert!(!is_all(), "{program} is missing, and {ALL} is set");
    let line = format!("{SKIPPED}{}: {program} is missing\n", thread::current().name().unwrap_or("a test"));
    // `eprintln!` is captured, and shown only for tests that fail. One write keeps the line whole.
    std::io::stderr().write_all(line.as_bytes()).expect("standard error takes a line");
}

/// What was found, or nothing after [`missing`] has reported it.
pub fn needed<T>(program: &str, found: Option<T>) -> Option<T> {
    if found.is_none() {
        missing(program);
    }
    found
}

/// True when a program can be started; false after [`missing`] has reported it.
pub fn has_program(program: &str) -> bool {
    needed(program, Command::new(program).arg("--version").output().ok()).is_some()
}
