//! The calls of `cargo test` that make up a run of the native, wasm and end-to-end tests.

use std::{path::Path, process::Command};

use anyhow::{Result, ensure};

use crate::{
    checks::Checks,
    workspace::{SUITE_TARGET, Workspace, cargo_output, select_packages},
};

/// The crates whose own tests run in a browser even without `--all`.
pub const WASM_TESTED_CRATES: [&str; 2] = ["switchyard-consensus", "switchyard-policies"];

/// The native tests that [`Plan::quick`] leaves to [`Plan::rest`].
const SLOW_TESTS: &str = include_str!("../../slow-tests.txt");
/// The end-to-end tests of [`Plan::quick`].
const MAIN_PATHS: &str = include_str!("../../main-paths.txt");

/// The tests to run. The default plan has none.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Plan {
    /// The tests that need no browser.
    pub native: Vec<TestRun>,
    /// Whether the core's fingerprints, parsing and limits are tested in a browser.
    pub has_hosts_in_wasm: bool,
    /// Whether the own tests of [`WASM_TESTED_CRATES`] run in a browser.
    pub has_crates_in_wasm: bool,
    /// The tests that need the built site.
    pub end_to_end: Vec<TestRun>,
}

impl Plan {
    /// Returns the plan that has the tests of both [`Self::quick`] and [`Self::rest`].
    pub fn everything() -> Self {
        Self {
            native: vec![TestRun::new("native tests", &["--workspace"])],
            has_hosts_in_wasm: true,
            has_crates_in_wasm: true,
            end_to_end: vec![TestRun::all_end_to_end()],
        }
    }

    /// Returns the plan of a plain `cargo xtask test`. It tests every crate, and compiles none a
    /// second time for its unit tests if the crate has a suite.
    pub fn quick(workspace: &Workspace) -> Self {
        let with_both = workspace.with_suite_and_unit_tests();
        let mut others = vec!["--workspace", "--tests"];
        others.extend(with_both.iter().flat_map(|name| ["--exclude", name]));
        let suites = [select_packages(&with_both), vec!["--test", SUITE_TARGET]].concat();

        let skipped = || names(SLOW_TESTS);
        Self {
            native: vec![
                TestRun { skipped: skipped(), ..TestRun::new("native tests", &others) },
                TestRun { skipped: skipped(), ..TestRun::new("further native tests", &suites) },
            ],
            has_hosts_in_wasm: true,
            has_crates_in_wasm: false,
            end_to_end: vec![TestRun { filters: names(MAIN_PATHS), ..TestRun::all_end_to_end() }],
        }
    }

    /// Returns the plan of the tests that [`Self::quick`] leaves out.
    pub fn rest(workspace: &Workspace) -> Self {
        let with_both = workspace.with_suite_and_unit_tests();
        let units = [select_packages(&with_both), vec!["--lib"]].concat();
        let examples = [select_packages(&workspace.with_doc_tests()), vec!["--doc"]].concat();
        let slow = TestRun::new("slow native tests", &["--workspace", "--tests"]);
        Self {
            native: vec![
                TestRun { filters: names(SLOW_TESTS), ..slow },
                TestRun { skipped: names(SLOW_TESTS), ..TestRun::new("unit tests", &units) },
                TestRun::new("examples in the documentation", &examples),
            ],
            has_hosts_in_wasm: false,
            has_crates_in_wasm: true,
            end_to_end: vec![TestRun { skipped: names(MAIN_PATHS), ..TestRun::all_end_to_end() }],
        }
    }

    /// Returns whether any test runs in wasm.
    pub fn has_wasm_tests(&self) -> bool {
        self.has_hosts_in_wasm || self.has_crates_in_wasm
    }
}

/// Returns the names in a list of tests, which may have comments and empty lines.
fn names(list: &str) -> Vec<String> {
    let lines = list.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.map(str::to_owned).collect()
}

/// One call of `cargo test`.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct TestRun {
    /// The name of the step in the report.
    pub description: String,
    /// The cargo arguments that select packages and test programs.
    pub arguments: Vec<String>,
    /// The tests or modules to run, such as `manual::`. Without any, all tests run.
    pub filters: Vec<String>,
    /// The tests or modules to leave out.
    pub skipped: Vec<String>,
}

impl TestRun {
    /// Creates a run of all tests that the cargo `arguments` select.
    pub fn new(description: &str, arguments: &[&str]) -> Self {
        let arguments = arguments.iter().map(ToString::to_string).collect();
        Self { description: description.to_owned(), arguments, ..Self::default() }
    }

    /// Creates a run of all tests that need the built site.
    pub fn all_end_to_end() -> Self {
        Self::new("end-to-end tests", &["--workspace", "--test", "e2e"])
    }

    /// Builds the command. Further arguments go to the test programs.
    pub fn command(&self, checks: &Checks) -> Command {
        let mut command = checks.cargo(&[&["test", "--no-fail-fast"]]);
        command.args(&self.arguments).arg("--").args(&self.filters);
        command.args(self.skipped.iter().flat_map(|name| ["--skip", name]));
        command
    }

    /// Returns whether `cargo test --no-run` can compile the tests, which it cannot for the
    /// examples in the documentation.
    pub fn has_programs(&self) -> bool {
        self.arguments.iter().all(|argument| argument != "--doc")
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
            "no test begins with `{filter}`: update tests/slow-tests.txt, tests/main-paths.txt or \
             tests/xtask/src/changed/readers.rs"
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rest_runs_the_tests_that_the_quick_plan_leaves_out() -> Result<()> {
        let workspace = Workspace::read(Path::new(env!("CARGO_MANIFEST_DIR")))?;
        let quick = Plan::quick(&workspace);
        let rest = Plan::rest(&workspace);

        assert!(quick.native.iter().all(|run| run.skipped == rest.native[0].filters));
        assert_eq!(quick.end_to_end[0].filters, rest.end_to_end[0].skipped);
        for (name, is_left_out) in [("switchyard-world", true), ("switchyard-policies", false)] {
            let names_it = |run: &TestRun| run.arguments.iter().any(|argument| argument == name);
            assert_eq!(names_it(&quick.native[0]), is_left_out, "{name}");
            assert_eq!(names_it(&rest.native[1]), is_left_out, "{name}");
        }
        Ok(())
    }

    #[test]
    fn each_filter_must_match_a_test() {
        let filters = ["links::", "manual::"].map(String::from);
        assert!(ensure_filters_match(&filters, "links::a: test\nmanual::b: test").is_ok());
        assert!(ensure_filters_match(&filters, "links::a: test\nold_manual::b: test").is_err());
    }
}
