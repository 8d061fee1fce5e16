//! The step runner shared by `cargo xtask lint` and `cargo xtask test`. A failed step does not stop
//! the others, so one run reports all failures, and no test is run a second time. The run ends with
//! a [`Report`].

use std::{path::Path, process::Command};

use anyhow::{Result, bail};

use crate::{
    report::Report,
    scope,
    step::{run, run_with_line_handlers, step},
    stopwatch::Stopwatch,
    workspace::Workspace,
};

/// A run of checks.
pub struct Checks<'a> {
    /// The workspace's root folder.
    pub root: &'a Path,
    report: Report,
}

impl<'a> Checks<'a> {
    /// Runs `checks` and prints the report. Returns whether all passed.
    pub fn run(
        root: &'a Path,
        is_full_run: bool,
        checks: impl FnOnce(&mut Self) -> Result<()>,
    ) -> bool {
        let mut this = Self { root, report: Report::begin(is_full_run) };
        if let Err(error) = checks(&mut this) {
            this.report.fail("the run", &error);
        }
        println!("\n{}", this.report);
        this.report.all_passed()
    }

    /// Returns whether `--all` was given, so that tests try more cases and a missing program is a
    /// failure.
    pub fn is_full_run(&self) -> bool {
        self.report.is_full_run
    }

    /// Returns whether a test has passed, or anything has failed or been skipped.
    pub fn has_results(&self) -> bool {
        self.report.has_results()
    }

    /// Returns the manifests of the packages that compare this project with other implementations.
    /// Each is in a folder `peers`, outside the workspace.
    pub fn peer_manifests(&self) -> Result<Vec<String>> {
        let workspace = Workspace::read(self.root)?;
        let manifests = workspace.folders().map(|folder| folder.join("peers/Cargo.toml"));
        Ok(manifests
            .filter(|file| self.root.join(file).is_file())
            .map(|file| file.display().to_string())
            .collect())
    }

    /// Builds a cargo command that runs in the workspace.
    pub fn cargo(&self, arguments: &[&[&str]]) -> Command {
        let mut command = Command::new("cargo");
        command.current_dir(self.root).args(arguments.concat());
        command.envs(self.is_full_run().then_some((scope::FULL_RUN_ENV, "1")));
        command
    }

    /// Runs `command` as a step. Returns whether it succeeded.
    pub fn check(&mut self, description: &str, mut command: Command) -> bool {
        self.step(description, || run(&mut command)).is_some()
    }

    /// Runs a test `command` as a step and records its results. `threads` is the number of tests
    /// that the command runs at once, which is needed only to infer their durations.
    pub fn run_tests(&mut self, description: &str, mut command: Command, threads: usize) {
        let failed_before = self.report.failure_count();
        let report = &mut self.report;
        let mut stopwatch = Stopwatch::new(threads);
        let mut skipped = Vec::new();
        let outcome = step(description, || {
            let on_error = |line: &str| {
                skipped.extend(line.strip_prefix(scope::SKIPPED_PREFIX).map(str::to_owned))
            };
            run_with_line_handlers(
                &mut command,
                |line| report.process_line(line, &mut stopwatch),
                on_error,
            )
        });
        self.report.recount_as_skipped(skipped);
        match outcome {
            Ok(()) => {}
            Err(error) if self.report.failure_count() == failed_before => {
                self.report.fail(description, &error)
            }
            Err(error) => self.report.record_failed_step(description, &error),
        }
    }

    /// Reports that a check needs a missing `program`: as a failure with `--all`, and otherwise as
    /// skipped.
    pub fn report_missing_program(&mut self, description: &str, program: &str) {
        if self.is_full_run() {
            self.step::<()>(description, || bail!("{program} is missing"));
        } else {
            self.report.skip(format!("{description}: {program} is missing"));
        }
    }

    /// Runs `work` as a step and returns its result. On failure, records the error and returns
    /// `None`.
    pub fn step<T>(&mut self, description: &str, work: impl FnOnce() -> Result<T>) -> Option<T> {
        step(description, work).inspect_err(|error| self.report.fail(description, error)).ok()
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    /// Runs a shell `script` that imitates a test runner. Returns whether it passed and the last
    /// `lines` lines of the report.
    fn report_tail(script: &str, lines: usize) -> (bool, Vec<String>) {
        let mut checks = Checks { root: Path::new("."), report: Report::begin(false) };
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        checks.run_tests("tests", command, 1);
        let text = checks.report.to_string();
        let all: Vec<_> = text.lines().map(str::to_owned).collect();
        (checks.report.all_passed(), all[all.len() - lines..].to_vec())
    }

    #[test]
    fn a_failure_counts_once_whether_it_names_a_test_or_not() {
        let named = report_tail("echo 'test result: FAILED. 5 passed; 1 failed'; exit 1", 2);
        assert_eq!(
            named,
            (false, vec!["failed: tests".to_owned(), "5 passed, 1 failed".to_owned()])
        );
        assert_eq!(report_tail("exit 1", 1), (false, vec!["0 passed, 1 failed".to_owned()]));
    }

    #[test]
    fn a_run_that_selects_no_test_has_no_results() {
        for (passed, has_results) in [(0, false), (1, true)] {
            let mut checks = Checks { root: Path::new("."), report: Report::begin(false) };
            let mut command = Command::new("echo");
            command.arg(format!("test result: ok. {passed} passed; 0 failed; 9 filtered out"));
            checks.run_tests("tests", command, 1);
            assert_eq!(checks.has_results(), has_results);
        }
    }

    #[test]
    fn a_test_whose_program_is_missing_is_named_and_has_not_passed() {
        let skip = "echo 'skipped: a::b: Node is missing' >&2";
        let (is_green, lines) =
            report_tail(&format!("{skip}; {skip}; echo 'test result: ok. 5 passed; 0 failed'"), 2);
        assert!(is_green);
        assert_eq!(lines, ["skipped: a::b: Node is missing", "4 passed, 0 failed, 1 skipped"]);
    }
}
