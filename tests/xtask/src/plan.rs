//! The calls of `cargo test` that make up a run of the native, wasm and end-to-end tests.

use std::{path::Path, process::Command};

use anyhow::{Result, ensure};

use crate::{checks::Checks, workspace::cargo_output};

/// The crates whose own tests run in a browser even without `--all`.
pub const WASM_TESTED_CRATES: [&str; 2] = ["switchyard-consensus", "switchyard-policies"];

/// The tests to run. The default plan has none.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Plan {
    /// The tests that need no browser.
    pub native: Vec<TestRun>,
    /// Whether the core's tests also run in a browser.
    pub has_wasm_tests: bool,
    /// The tests that need the built site.
    pub end_to_end: Vec<TestRun>,
}

impl Plan {
    /// Returns the plan of a plain `cargo xtask test`.
    pub fn everything() -> Self {
        Self {
            native: vec![TestRun::new("native tests", &["--workspace"])],
            has_wasm_tests: true,
            end_to_end: vec![TestRun::all_end_to_end()],
        }
    }
}

/// One call of `cargo test`.
#[derive(Debug, PartialEq, Eq)]
pub struct TestRun {
    /// The name of the step in the report.
    pub description: String,
    /// The cargo arguments that select packages and test programs.
    pub arguments: Vec<String>,
    /// The modules to run, such as `manual::`. Without any, all tests run.
    pub filters: Vec<String>,
}

impl TestRun {
    /// Creates a run of all tests that the cargo `arguments` select.
    pub fn new(description: &str, arguments: &[&str]) -> Self {
        let arguments = arguments.iter().map(ToString::to_string).collect();
        Self { description: description.to_owned(), arguments, filters: Vec::new() }
    }

    /// Creates a run of all tests that need the built site.
    pub fn all_end_to_end() -> Self {
        Self::new("end-to-end tests", &["--workspace", "--test", "e2e"])
    }

    /// Builds the command. Further arguments go to the test programs.
    pub fn command(&self, checks: &Checks) -> Command {
        let mut command = checks.cargo(&[&["test", "--no-fail-fast"]]);
        command.args(&self.arguments).arg("--").args(&self.filters);
        command
    }

    /// Checks that each filter matches a test, since cargo reports success for one that does not.
    ///
    /// # Errors
    /// Returns an error if the tests do not compile or a filter matches none.
    pub fn check_filters(&self, root: &Path) -> Result<()> {
        let mut arguments = vec!["test", "--quiet"];
        arguments.extend(self.arguments.iter().map(String::as_str));
        arguments.extend(["--", "--list"]);
        ensure_filters_match(&self.filters, &cargo_output(root, &arguments)?)
    }
}

fn ensure_filters_match(filters: &[String], test_list: &str) -> Result<()> {
    for filter in filters {
        ensure!(
            test_list.lines().any(|test| test.starts_with(filter)),
            "no test is in the module `{filter}`: update tests/xtask/src/changed/readers.rs"
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_filter_must_match_a_test() {
        let filters = ["links::", "manual::"].map(String::from);
        assert!(ensure_filters_match(&filters, "links::a: test\nmanual::b: test").is_ok());
        assert!(ensure_filters_match(&filters, "links::a: test\nold_manual::b: test").is_err());
    }
}
