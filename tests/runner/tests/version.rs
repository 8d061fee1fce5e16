//! Checks that the test runner and the tests use the same version of wasm-bindgen.

use std::process::Command;

#[test]
fn runner_version_matches_the_lock_file() {
    let lock = include_str!("../../../Cargo.lock");
    let (_, after) = lock
        .split_once("name = \"wasm-bindgen\"\nversion = \"")
        .expect("programs use wasm-bindgen");
    let version = after.split('"').next().unwrap_or_default();
    let output = Command::new(env!("CARGO_BIN_EXE_switchyard-runner"))
        .arg("--version")
        .output()
        .expect("the program starts");
    assert_eq!(
        String::from_utf8_lossy(&output.stdout).trim(),
        format!("wasm-bindgen-test-runner {version}")
    );
}
