//! `cargo xtask test`: every check that the project has, in the order in which failures are cheapest. A failed step does
//! not stop the others, so one run tells everything; the last line counts.

use std::{
    path::{Path, PathBuf},
    process::Command,
    thread,
};

use anyhow::Result;

use crate::{
    browser::Browser,
    programs::{Profile, compile, target},
    site::{self, Books},
    step::{on_path, run, run_watched, step, title},
    summary::Summary,
    tools,
};

const DENY_WARNINGS: [&str; 3] = ["--", "-D", "warnings"];
const WASM: [&str; 2] = ["--target", tools::WASM];

/// More failed tests than this are no matter of timing.
const FLAKY_MAX: usize = 3;

/// Which hosts to test on.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Hosts {
    /// This machine and a browser on it.
    All,
    /// This machine.
    Native,
}

impl Hosts {
    /// What native steps are about. It is the same for all of them, so that nothing is compiled twice.
    fn packages(self) -> [&'static str; 3] {
        let features = match self {
            Self::All => "switchyard/cli,switchyard-tests/e2e",
            Self::Native => "switchyard/cli",
        };
        ["--workspace", "--features", features]
    }
}

/// Runs every check and prints how they went; true when all passed. The last line it prints counts the tests.
pub fn test(root: &Path, hosts: Hosts) -> bool {
    let mut checks = Checks::new(root, hosts);
    match hosts {
        Hosts::Native => checks.native(),
        Hosts::All => checks.all_hosts(),
    }
    checks.finish()
}

struct Checks {
    root: PathBuf,
    hosts: Hosts,
    all: Summary,
    failures: Vec<String>,
    flaky: Vec<String>,
}

impl Checks {
    fn new(root: &Path, hosts: Hosts) -> Self {
        Self { root: root.to_owned(), hosts, all: Summary::default(), failures: Vec::new(), flaky: Vec::new() }
    }

    fn native(&mut self) {
        let format = self.cargo(&["fmt", "--all", "--check"]);
        self.check("formatting", format);
        let packages = self.hosts.packages();
        let lints = with(self.cargo(&["clippy", "--all-targets"]), &packages, &DENY_WARNINGS);
        self.check("clippy, native: 1 to 3 minutes the first time", lints);
        if self.hosts == Hosts::All {
            // `--all-targets` leaves out a test that only runs when it is named, and overrides the naming.
            let lints = with(self.cargo(&["clippy", "--test", "e2e"]), &packages, &DENY_WARNINGS);
            self.check("clippy, end-to-end tests: about a minute the first time", lints);
        }
        let tests = self.cargo(&["test", "--no-fail-fast"]);
        self.tests("native tests: 5 to 12 minutes the first time", with(tests, &packages, &[]));
    }

    /// The site is made beside the other checks: much of both keeps only one core busy. Tests in real time come last, alone.
    fn all_hosts(&mut self) {
        let root = self.root.clone();
        if self.step("the wasm target", || tools::add_wasm_target(&root)).is_none() {
            return self.native();
        }
        let ready = thread::scope(|scope| {
            // An error of the compiler comes again when the site is built.
            let wasm = scope.spawn(|| compile(&root, Profile::Release, &site::PACKAGES));
            self.native();
            // The program that writes the books and the one that runs tests in wasm are among what native tests compile.
            let mut tests = with(self.cargo(&["test", "--no-run", "--quiet"]), &self.hosts.packages(), &[]);
            self.step("what tests compile", || run(&mut tests))?;
            let browser = self.step("the browser", Browser::find_or_install)?;
            let site = scope.spawn(|| {
                drop(wasm.join());
                site::build(&root, Profile::Release, &Books::Compiled(compiled(&root, "switchyard-site")))?;
                site::report(&root)
            });
            self.wasm(&browser);
            self.step("the site", || site.join().expect("a build ends without a panic"))?;
            Some(browser)
        });
        if let Some(browser) = ready {
            self.end_to_end(&browser);
        }
    }

    fn wasm(&mut self, browser: &Browser) {
        let mut lints = with(self.cargo(&["clippy"]), &WASM, &["-p", "switchyard"]);
        lints.args(site::PACKAGES.iter().flat_map(|package| ["-p", package])).args(DENY_WARNINGS);
        self.check("clippy, core, pages and module in wasm: about a minute the first time", lints);
        let mut lints = with(self.cargo(&["clippy"]), &WASM, &["-p", "switchyard-tests", "--all-targets"]);
        lints.args(DENY_WARNINGS);
        self.check("clippy, tests in wasm: seconds", lints);

        let packages = ["test", "--no-fail-fast", "-p", "switchyard", "-p", "switchyard-tests", "--tests"];
        // The longest simulations run natively alone: optimising the core again would cost more than it saves.
        let mut tests = with(self.cargo(&packages), &WASM, &["--profile", "dev"]);
        tests.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", compiled(&self.root, "switchyard-runner"));
        match browser.host_wasm(&self.root, &mut tests) {
            Ok(()) => self.tests("wasm tests in the browser: 5 to 10 minutes", tests),
            Err(error) => self.note_failure("the browser", &error, 0),
        }
    }

    fn end_to_end(&mut self, browser: &Browser) {
        if on_path("node").is_none() {
            println!("There is no Node here: the module is tested in the browser alone, and its types are not.");
        }
        let (root, packages) = (self.root.clone(), self.hosts.packages());
        self.timed_tests("end-to-end tests of the built site: 10 to 15 minutes", || {
            let mut tests = with(Command::new("cargo"), &["test", "--test", "e2e"], &packages);
            tests.current_dir(&root).env("CHROME", &browser.chrome).env("CHROMEDRIVER", &browser.driver);
            tests
        });
    }

    /// Tests that run in real time and share the cores. A few that fail and then pass twice alone count as passed, and are
    /// named as flaky in the end.
    fn timed_tests(&mut self, what: &str, command: impl Fn() -> Command) {
        let (mut counted, mut failed) = (Summary::default(), Vec::new());
        let outcome = step(what, || {
            let first = run_watched(&mut command(), |line| {
                counted += Summary::of_line(line).unwrap_or_default();
                failed.extend(
                    line.strip_prefix("test ").and_then(|rest| rest.strip_suffix(" ... FAILED")).map(str::to_owned),
                );
            });
            if failed.len() != counted.failed || !(1..=FLAKY_MAX).contains(&failed.len()) {
                return first;
            }
            (0..2).try_for_each(|_| run(command().args(["--", "--exact", "--test-threads=1"]).args(&failed)))
        });
        match outcome {
            Ok(()) => {
                counted.passed += std::mem::take(&mut counted.failed);
                self.flaky = failed;
            }
            Err(error) => self.note_failure(what, &error, counted.failed),
        }
        self.all += counted;
    }

    fn cargo(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new("cargo");
        command.current_dir(&self.root).args(arguments);
        command
    }

    fn check(&mut self, what: &str, mut command: Command) {
        self.step(what, || run(&mut command));
    }

    fn tests(&mut self, what: &str, mut command: Command) {
        let mut counted = Summary::default();
        let outcome = step(what, || {
            run_watched(&mut command, |line| {
                if let Some(summary) = Summary::of_line(line) {
                    counted += summary;
                }
            })
        });
        self.all += counted;
        if let Err(error) = outcome {
            self.note_failure(what, &error, counted.failed);
        }
    }

    fn step<T>(&mut self, what: &str, work: impl FnOnce() -> Result<T>) -> Option<T> {
        let outcome = step(what, work);
        outcome.inspect_err(|error| self.note_failure(what, error, 0)).ok()
    }

    /// A step that failed without naming a test, such as one that does not compile, counts as one failure.
    fn note_failure(&mut self, what: &str, error: &anyhow::Error, failed_tests: usize) {
        println!("{error:#}");
        if failed_tests == 0 {
            self.all.failed += 1;
        }
        self.failures.push(title(what).to_owned());
    }

    fn finish(self) -> bool {
        println!();
        for test in &self.flaky {
            println!("flaky: {test}");
        }
        for failure in &self.failures {
            println!("failed: {failure}");
        }
        println!("{}", self.all);
        self.failures.is_empty()
    }
}

/// A program of the workspace, as native tests leave it.
fn compiled(root: &Path, name: &str) -> PathBuf {
    target(root).join("debug").join(format!("{name}{}", std::env::consts::EXE_SUFFIX))
}

fn with(mut command: Command, first: &[&str], then: &[&str]) -> Command {
    command.args(first).args(then);
    command
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn a_test_is_flaky_only_when_few_fail_and_it_passes_alone() {
        for (failed, code_alone, flaky) in [(1, 0, 1), (1, 1, 0), (4, 0, 0), (0, 0, 0)] {
            let lines = "echo 'test a::b ... FAILED';".repeat(failed);
            let script = format!(
                "[ $# -gt 0 ] && exit {code_alone}; {lines} echo 'test result: 5 passed; {failed} failed'; exit 1"
            );
            let mut checks = Checks::new(Path::new("."), Hosts::All);
            checks.timed_tests("tests", || with(Command::new("sh"), &["-c", &script], &[]));
            assert_eq!((checks.flaky.len(), checks.failures.len()), (flaky, 1 - flaky), "{script}");
        }
    }
}
