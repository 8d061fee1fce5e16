//! `cargo xtask test`: the checks, in the order in which failures are cheapest. A failed step does not stop the others, so one
//! run tells everything, and no test is run a second time. The run ends with a [`Report`].

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
    thread,
};

use anyhow::{Context, Result, bail};

use crate::{
    browser::Browser,
    programs::{Profile, compile, target},
    report::Report,
    scope,
    site::{self, Books},
    step::{on_path, run, run_watched, step},
    stopwatch::{self, Stopwatch},
    tools,
    workspace::Workspace,
};

const DENY_WARNINGS: [&str; 3] = ["--", "-D", "warnings"];
const WASM: [&str; 2] = ["--target", tools::WASM];
/// The tests that run in wasm by default. They use the core as a library, so it is compiled for them once.
const HOSTS: [&str; 4] = ["-p", "switchyard-tests", "--test", "hosts"];
/// The features that a crate's own tests need, where it has them. Its others are tested with the workspace.
const TESTED_FEATURES: [&str; 2] = ["cli", "history"];
/// The tests that count instructions under Valgrind. They take a minute, and run only with the workspace.
const COUNTED: &str = "growth::no_cost_bends_upwards";
/// The folders with Python: the example nodes, the preload of `switchyard test`, and the nodes of its tests.
const PYTHON: [&str; 3] = ["static/manual/nodes/python", "core/src/cli/test/preload", "core/tests/nodes"];
/// The long soak: how many seeds, of each protocol or of a soak that draws its own.
const SOAKS: [(&str, Option<&str>); 4] =
    [("20000", None), ("20000", Some("laws")), ("20000", Some("resilience")), ("3000", Some("progress"))];

/// How much is checked.
#[derive(Clone, PartialEq, Eq)]
pub enum Scope {
    /// One crate, natively.
    Crate(String),
    /// The workspace, without wasm or a browser.
    Native,
    /// The workspace, the core's fingerprints and limits in wasm, the site, and the paths of a reader through it.
    Default,
    /// Everything; a missing program is a failure.
    All,
}

/// Runs the checks and prints how they went; true when all passed.
pub fn test(root: &Path, scope: &Scope) -> bool {
    let mut checks = Checks { root, scope, report: Report::begin() };
    let outcome = match scope {
        Scope::Crate(name) => checks.one_crate(name),
        Scope::Native => {
            checks.lint_and_compile();
            checks.native_tests();
            Ok(())
        }
        Scope::Default | Scope::All => checks.all_hosts(),
    };
    if let Err(error) = outcome {
        checks.report.fail("the run", &error);
    }
    println!("\n{}", checks.report);
    checks.report.is_green()
}

/// The command that runs the program for soaks; its arguments follow.
pub fn soak(root: &Path) -> Command {
    let mut command = Command::new("cargo");
    let program = ["run", "--release", "-q", "-p", "switchyard-tests", "--features", "soak", "--bin", "soak", "--"];
    command.current_dir(root).args(program);
    command
}

struct Checks<'a> {
    root: &'a Path,
    scope: &'a Scope,
    report: Report,
}

impl Checks<'_> {
    fn one_crate(&mut self, name: &str) -> Result<()> {
        let workspace = Workspace::read(self.root)?;
        let package = workspace.named(name)?;
        let only = ["-p", &package.name];
        let features = TESTED_FEATURES.iter().filter(|wanted| package.features.iter().any(|has| has == *wanted));
        let features: Vec<_> = features.flat_map(|feature| ["--features", feature]).collect();
        self.check("formatting", self.cargo(&[&["fmt", "--check"], &only]));
        self.check("clippy", self.cargo(&[&["clippy", "--all-targets"], &only, &features, &DENY_WARNINGS]));
        if self.check("compiling the tests", self.cargo(&[&["test", "--no-run"], &only, &features])) {
            let tests = self.cargo(&[&["test", "--no-fail-fast"], &only, &features, &["--", "--skip", COUNTED]]);
            self.tests("tests", tests, stopwatch::threads());
        }
        Ok(())
    }

    /// The site is made beside the other checks: much of both keeps only one core busy. Tests in real time come last, alone.
    fn all_hosts(&mut self) -> Result<()> {
        let root = self.root;
        let workspace = Workspace::read(root)?;
        let programs = site::packages(&workspace)?;
        tools::add_wasm_target(root)?;
        let browser = self.step("the browser", Browser::find_or_install);
        let is_built = thread::scope(|threads| {
            // An error of the compiler comes again when the site is built.
            let wasm = threads.spawn(|| compile(root, Profile::Release, &programs));
            self.check_scripts();
            self.check_python();
            // The program that writes the books and the one that runs tests in wasm are among what native tests compile.
            let (true, Some(browser)) = (self.lint_and_compile(), &browser) else {
                self.native_tests();
                return false;
            };
            let site = threads.spawn(|| {
                drop(wasm.join());
                site::build(root, Profile::Release, &Books::Compiled(compiled(root, "switchyard-site")))
            });
            self.native_tests();
            self.wasm(&workspace, &programs, browser);
            self.step("waiting for the site", || site.join().expect("a build ends without a panic")).is_some()
        });
        if let Some(browser) = browser.filter(|_| is_built) {
            self.step("the site's budgets", || site::check_budgets(root));
            self.end_to_end(&browser);
        }
        if *self.scope == Scope::All {
            self.peers()?;
            self.instructions();
            self.long_soak();
        }
        Ok(())
    }

    fn check_scripts(&mut self) {
        let lints = ["--config", "tests/oxlint.json", "--deny-warnings", "core", "static", "tests", "web"];
        self.with_node("linting the JavaScript", ("the linter", tools::oxlint), &lints);
        let project = ["--project", "static/header"];
        self.with_node("the types of the site's scripts", ("the type checker", tools::typescript), &project);
        let project = ["--project", "static/teach"];
        self.with_node("the types of the teacher's tools", ("the type checker", tools::typescript), &project);
        const NODES: &str = "the types of the nodes in JavaScript";
        let Some(types) = self.step("Node's types", tools::node_types) else { return };
        let Some(types) = types else { return self.missing(NODES, "npm") };
        let project = ["--project", "static/manual/nodes/javascript", "--typeRoots", &types.to_string_lossy()];
        self.with_node(NODES, ("the type checker", tools::typescript), &project);
    }

    fn check_python(&mut self) {
        let Some(checkers) = self.step("the checkers of Python", tools::python_checkers) else { return };
        let Some(checkers) = checkers else { return self.missing("checking the Python", "pip") };
        let lints = ["ruff", "check", "--config", "static/manual/nodes/python/ruff.toml"];
        let types = ["mypy", "--strict", "--python-version", "3.10"];
        for (what, arguments) in [("linting the Python", lints), ("the types of the Python", types)] {
            let mut command = Command::new("python3");
            command.current_dir(self.root).env("PYTHONPATH", &checkers).arg("-m").args(arguments).args(PYTHON);
            command.arg("--cache-dir").arg(target(self.root).join(arguments[0]));
            self.check(what, command);
        }
    }

    /// Runs a check whose tool is a script for Node.
    fn with_node(
        &mut self,
        what: &str,
        (tool, find): (&str, impl FnOnce() -> Result<Option<PathBuf>>),
        arguments: &[&str],
    ) {
        let Some(script) = self.step(tool, find) else { return };
        let Some(script) = script else { return self.missing(what, "Node") };
        let mut command = Command::new("node");
        command.current_dir(self.root).arg(script).args(arguments);
        self.check(what, command);
    }

    /// True when the native tests compile.
    fn lint_and_compile(&mut self) -> bool {
        let packages = self.packages();
        self.check("formatting", self.cargo(&[&["fmt", "--all", "--check"]]));
        let lints = self.cargo(&[&["clippy", "--all-targets"], &packages, &DENY_WARNINGS]);
        self.check("clippy, native: 1 to 3 minutes the first time", lints);
        if *self.scope != Scope::Native {
            // `--all-targets` leaves out a test that only runs when it is named, and overrides the naming.
            let lints = self.cargo(&[&["clippy", "--test", "e2e"], &packages, &DENY_WARNINGS]);
            self.check("clippy, end-to-end tests", lints);
        }
        let tests = self.cargo(&[&["test", "--no-run"], &packages]);
        self.check("compiling the native tests: 5 to 10 minutes the first time", tests)
    }

    fn native_tests(&mut self) {
        let tests = self.cargo(&[&["test", "--no-fail-fast"], &self.packages()]);
        self.tests("native tests", tests, stopwatch::threads());
    }

    fn wasm(&mut self, workspace: &Workspace, programs: &[&str], browser: &Browser) {
        // In one call, which has one set of features, so that the core is checked once.
        let programs: Vec<_> = programs.iter().flat_map(|name| ["-p", name]).collect();
        let lints = self.cargo(&[&["clippy", "--lib", "--bins"], &WASM, &programs, &HOSTS, &DENY_WARNINGS]);
        self.check("clippy, in wasm: about a minute the first time", lints);

        let mut tests = self.in_wasm(&HOSTS);
        if *self.scope == Scope::All {
            let core: Vec<_> = workspace.tested_in_wasm().flat_map(|name| ["-p", name]).collect();
            tests = self.in_wasm(&[&core[..], &["--tests"]].concat());
        }
        match browser.host_wasm(self.root, &mut tests) {
            Ok(()) => self.tests("tests in wasm", tests, 1),
            Err(error) => self.report.fail("tests in wasm", &error),
        }
        if *self.scope == Scope::All {
            self.firefox();
        }
    }

    fn firefox(&mut self) {
        const WHAT: &str = "tests in wasm, in Firefox";
        let Some(driver) = on_path("geckodriver") else { return self.missing(WHAT, "geckodriver") };
        let mut tests = self.in_wasm(&HOSTS);
        tests.env("GECKODRIVER", driver).env_remove("CHROMEDRIVER").env("WASM_BINDGEN_TEST_TIMEOUT", "1800");
        self.tests(WHAT, tests, 1);
    }

    /// Without optimisation, which would cost more than it saves, and without lines of the source.
    fn in_wasm(&self, which: &[&str]) -> Command {
        let mut tests = self.cargo(&[&["test", "--no-fail-fast", "--profile", "dev"], &WASM, which]);
        tests.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", compiled(self.root, "switchyard-runner"));
        tests.env("CARGO_PROFILE_DEV_DEBUG", "none");
        tests
    }

    fn end_to_end(&mut self, browser: &Browser) {
        let which: &[&str] = if *self.scope == Scope::All { &["--", "--include-ignored"] } else { &[] };
        let mut tests = self.cargo(&[&["test", "--test", "e2e"], &self.packages(), which]);
        tests.env("CHROME", &browser.chrome).env("CHROMEDRIVER", &browser.driver);
        self.tests("end-to-end tests", tests, stopwatch::threads());
    }

    /// The packages that compare ours with other people's stand outside the workspace, each in a folder `peers`.
    fn peers(&mut self) -> Result<()> {
        let mut folders = vec![self.root.join("tests")];
        for entry in fs::read_dir(self.root.join("core")).context("cannot list core")? {
            folders.push(entry?.path());
        }
        for manifest in folders.iter().map(|folder| folder.join("peers/Cargo.toml")).filter(|file| file.is_file()) {
            let name = manifest.strip_prefix(self.root)?.to_string_lossy();
            let only = ["--manifest-path", &name];
            self.check(&format!("formatting, {name}"), self.cargo(&[&["fmt", "--check"], &only]));
            self.check(&format!("clippy, {name}"), self.cargo(&[&["clippy", "--all-targets"], &only, &DENY_WARNINGS]));
            let tests = self.cargo(&[&["test", "--no-fail-fast"], &only]);
            self.tests(&format!("tests, {name}"), tests, stopwatch::threads());
        }
        Ok(())
    }

    fn instructions(&mut self) {
        let release = self.cargo(&[&["build", "--release", "-p", "switchyard", "--features", "cli"]]);
        if self.check("compiling the command line", release) {
            let mut count = Command::new(self.root.join("core/benches/instructions.sh"));
            count.arg(target(self.root).join("release/switchyard"));
            self.check("instructions for a task", count);
        }
    }

    fn long_soak(&mut self) {
        for (seeds, name) in SOAKS {
            let mut command = soak(self.root);
            command.args(["0", seeds]).args(name);
            self.check(&format!("soak, {seeds} seeds of {}", name.unwrap_or("each protocol")), command);
        }
    }

    /// What native steps are about. It is the same for all of them, so that nothing is compiled twice.
    fn packages(&self) -> [&'static str; 3] {
        let features =
            if *self.scope == Scope::Native { "switchyard/cli" } else { "switchyard/cli,switchyard-tests/e2e" };
        ["--workspace", "--features", features]
    }

    fn cargo(&self, arguments: &[&[&str]]) -> Command {
        let mut command = Command::new("cargo");
        command.current_dir(self.root).args(arguments.concat());
        command.envs((*self.scope == Scope::All).then_some((scope::ALL, "1")));
        command
    }

    /// True when the command succeeds.
    fn check(&mut self, what: &str, mut command: Command) -> bool {
        self.step(what, || run(&mut command)).is_some()
    }

    /// Runs a command that runs tests, `threads` of them at once.
    fn tests(&mut self, what: &str, mut command: Command, threads: usize) {
        let failed_before = self.report.failed();
        let (report, mut stopwatch, mut skipped) = (&mut self.report, Stopwatch::new(threads), Vec::new());
        let outcome = step(what, || {
            let on_error = |line: &str| skipped.extend(line.strip_prefix(scope::SKIPPED).map(str::to_owned));
            run_watched(&mut command, |line| report.read(line, &mut stopwatch), on_error)
        });
        self.report.skip_passed(skipped);
        match outcome {
            Ok(()) => {}
            Err(error) if self.report.failed() == failed_before => self.report.fail(what, &error),
            Err(error) => self.report.name_failure(what, &error),
        }
    }

    fn missing(&mut self, what: &str, program: &str) {
        if *self.scope == Scope::All {
            self.step::<()>(what, || bail!("{program} is missing"));
        } else {
            self.report.skip(format!("{what}: {program} is missing"));
        }
    }

    fn step<T>(&mut self, what: &str, work: impl FnOnce() -> Result<T>) -> Option<T> {
        step(what, work).inspect_err(|error| self.report.fail(what, error)).ok()
    }
}

/// A program of the workspace, as native tests leave it.
fn compiled(root: &Path, name: &str) -> PathBuf {
    target(root).join("debug").join(format!("{name}{}", std::env::consts::EXE_SUFFIX))
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    /// The end of the report on a shell script that plays a test runner.
    fn ending(script: &str, lines: usize) -> (bool, Vec<String>) {
        let mut checks = Checks { root: Path::new("."), scope: &Scope::Default, report: Report::begin() };
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        checks.tests("tests", command, 1);
        let text = checks.report.to_string();
        let all: Vec<_> = text.lines().map(str::to_owned).collect();
        (checks.report.is_green(), all[all.len() - lines..].to_vec())
    }

    #[test]
    fn a_failure_counts_once_whether_it_names_a_test_or_not() {
        let named = ending("echo 'test result: FAILED. 5 passed; 1 failed'; exit 1", 2);
        assert_eq!(named, (false, vec!["failed: tests".to_owned(), "5 passed, 1 failed".to_owned()]));
        assert_eq!(ending("exit 1", 1), (false, vec!["0 passed, 1 failed".to_owned()]));
    }

    #[test]
    fn a_test_whose_program_is_missing_is_named_and_has_not_passed() {
        let skip = "echo 'skipped: a::b: Node is missing' >&2";
        let (is_green, lines) = ending(&format!("{skip}; {skip}; echo 'test result: ok. 5 passed; 0 failed'"), 2);
        assert!(is_green);
        assert_eq!(lines, ["skipped: a::b: Node is missing", "4 passed, 0 failed, 1 skipped"]);
    }
}
