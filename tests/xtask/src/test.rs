//! `cargo xtask test`: runs the native tests, the core's tests in wasm, and the site's end-to-end
//! tests.

use std::{path::Path, process::Command, thread};

use anyhow::{Result, ensure};
use clap::ValueEnum;

use crate::{
    browser::Browser,
    changed::{Selection, changed_paths},
    checks::Checks,
    plan::{Plan, TestRun, WASM_TESTED_CRATES},
    programs::{
        Profile, Program, SHARED_WASM_BUILD, build_tool, compile, dev_wasm_arguments, target_dir,
    },
    site,
    step::find_on_path,
    stopwatch, tools,
    workspace::{Workspace, cargo_output, select_packages},
};

/// The tests that count instructions under Valgrind. They take a minute, so `test CRATE` skips
/// them.
const INSTRUCTION_COUNT_TESTS: &str = "growth::no_cost_bends_upwards";
/// The test of 20,000 systems with tiers, which runs only when it is named.
const MANUAL_SOAK_TEST: &str = "soak::many_combinations_of_tiers_satisfy_the_laws";
/// The long test whose nodes run in real time. It reaches no verdict if they wait for a processor.
const REAL_TIME_TEST: &str = "linearizable::the_majority_protocols_are_valid_in_real_time";
/// The long soak tests as `(number of seeds, name)`. `None` runs each consensus protocol; a named
/// soak picks its protocols at random.
const SOAKS: [(&str, Option<&str>); 8] = [
    ("20000", None),
    ("20000", Some("laws")),
    ("10000", Some("relations")),
    ("20000", Some("resilience")),
    ("3000", Some("progress")),
    ("10000", Some("failover")),
    ("10000", Some("membership")),
    ("10000", Some("controllers")),
];

/// A part of the tests. With `--all`, each tries more cases.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Part {
    /// The workspace, natively
    Native,
    /// The core in a browser
    Wasm,
    /// The site as it is published: its budgets, and all end-to-end tests
    // The budgets are limits on file sizes.
    Site,
    /// The core's fingerprints and limits in Firefox
    // Fingerprints are hashes of a run's events, which must be equal on every platform.
    Firefox,
    /// The comparisons with other implementations
    Peers,
    /// The instructions for a task
    // Counts the CPU instructions that simulating one task takes.
    Instructions,
    /// 20,000 seeds of random faults
    Soak,
}

/// Runs the tests of one crate natively: all of them, or those whose names contain one of `words`.
/// Returns whether all passed.
pub fn test_crate(root: &Path, name: &str, words: &[String]) -> bool {
    Checks::run(root, false, |checks| {
        let workspace = Workspace::read(root)?;
        let selection = select_packages(&[&workspace.find_package(name)?.name]);
        let mut tests = checks.cargo(&[&["test", "--no-fail-fast"], &selection]);
        if words.is_empty() {
            tests.args(["--", "--skip", INSTRUCTION_COUNT_TESTS]);
        } else {
            // Without `--tests`, cargo would also compile the library for its documentation.
            tests.args(["--tests", "--"]).args(words);
        }
        checks.run_tests("tests", tests, stopwatch::test_threads());

        // Cargo reports success if no test matches.
        ensure!(
            checks.has_results(),
            "no test has run: {name} has none, none of that name, or only ones for `-- --ignored`"
        );
        if words.len() > 1 {
            let list =
                [&["test", "--quiet"], &selection[..], &["--tests", "--", "--list"]].concat();
            let names = cargo_output(root, &list)?;
            for word in words.iter().take_while(|word| !word.starts_with('-')) {
                ensure!(
                    names.contains(word.as_str()),
                    "no test of {name} has `{word}` in its name"
                );
            }
        }
        Ok(())
    })
}

/// Runs the tests that the changes since `revision` can fail, or with `is_dry_run` only lists them.
/// Returns whether all passed.
///
/// # Errors
/// Returns an error if git or cargo cannot describe the workspace.
pub fn test_changed(root: &Path, revision: &str, is_dry_run: bool) -> Result<bool> {
    let paths = changed_paths(root, revision)?;
    let workspace = Workspace::read(root)?;
    let selection = Selection::new(&workspace, paths.iter().map(String::as_str));
    let plan = selection.plan(&workspace)?;
    println!("{selection}");

    if is_dry_run || paths.is_empty() {
        return Ok(true);
    }
    Ok(Checks::run(root, false, |checks| run_plan(checks, &plan)))
}

/// Runs the tests that `choose` plans for the workspace. Returns whether all passed.
pub fn test_plan(root: &Path, choose: fn(&Workspace) -> Plan) -> bool {
    Checks::run(root, false, |checks| run_plan(checks, &choose(&Workspace::read(root)?)))
}

/// Runs all tests of the given `parts`. Returns whether all passed.
pub fn test(root: &Path, parts: &[Part], all: bool) -> bool {
    Checks::run(root, all, |checks| {
        let mut plan = Plan::everything();
        if !parts.contains(&Part::Wasm) {
            plan.has_hosts_in_wasm = false;
            plan.has_crates_in_wasm = false;
        }
        if !parts.contains(&Part::Native) {
            plan.native.clear();
        }
        if !parts.contains(&Part::Site) {
            plan.end_to_end.clear();
        }
        run_plan(checks, &plan)?;

        for part in parts {
            match part {
                Part::Native if all => test_deferred_natively(checks),
                Part::Native | Part::Wasm | Part::Site => {}
                Part::Firefox => {
                    tools::add_wasm_target(root)?;
                    test_in_firefox(checks);
                }
                Part::Peers => test_peers(checks)?,
                Part::Instructions => check_instruction_count(checks),
                Part::Soak => long_soak(checks),
            }
        }
        Ok(())
    })
}

/// Builds the site and makes the documentation's pictures from it. Returns whether all were made.
pub fn make_pictures(root: &Path) -> bool {
    Checks::run(root, false, |checks| {
        site::build(root, Profile::Dev)?;
        let mut tests =
            end_to_end_command(checks, &TestRun::all_end_to_end(), &Browser::find_or_install()?);
        tests.args(["--ignored", "screenshots::documentation"]).env("BLESS", "1");
        checks.run_tests("the pictures", tests, 1);
        Ok(())
    })
}

/// Builds the command that runs the soak test program, with extra cargo `options`. The caller
/// appends the program's arguments.
pub fn soak_command(root: &Path, options: &[&str]) -> Command {
    let mut command = Command::new("cargo");
    command.current_dir(root).args([
        "run",
        "--release",
        "-q",
        "-p",
        "switchyard-tests",
        "--bin",
        "soak",
    ]);
    command.args(["--no-default-features", "--features", "soak"]).args(options).arg("--");
    command
}

fn run_plan(checks: &mut Checks, plan: &Plan) -> Result<()> {
    let root = checks.root;
    let mut browser = None;
    if plan.has_wasm_tests() || !plan.end_to_end.is_empty() {
        tools::add_wasm_target(root)?;
        browser = checks.step("the browser", Browser::find_or_install);
    }

    // The site's build and the tests often keep only one core busy, so they run in parallel.
    // Real-time tests run alone afterwards.
    let profile = if checks.is_full_run() { Profile::Release } else { Profile::Dev };
    let has_site = !plan.end_to_end.is_empty() && browser.is_some();
    let is_built = thread::scope(|threads| {
        // The result can be ignored, because a compiler error recurs when the site is built.
        let wasm = has_site.then(|| threads.spawn(|| compile(root, profile, &Program::ALL)));

        // Compile the native tests first, or cargo would wait for its lock while the site's tools
        // are compiled.
        let mut site = None;
        if plan.native.iter().all(|run| !run.has_programs() || compile_native(checks, run)) {
            site = wasm.map(|wasm| {
                threads.spawn(move || {
                    drop(wasm.join());
                    site::build(root, profile)
                })
            });
            for run in &plan.native {
                run_tests(checks, run, run.command(checks));
            }
        }
        if plan.has_wasm_tests()
            && let Some(browser) = &browser
        {
            test_in_chrome(checks, plan, browser);
        }

        let Some(site) = site else { return false };
        checks
            .step("waiting for the site", || site.join().expect("a build ends without a panic"))
            .is_some()
    });

    if is_built && let Some(browser) = &browser {
        for run in &plan.end_to_end {
            end_to_end(checks, run, browser);
        }
    }
    Ok(())
}

/// Checks the filters of `run`, and then starts its `command`.
fn run_tests(checks: &mut Checks, run: &TestRun, command: Command) {
    let root = checks.root;
    if !run.filters.is_empty() {
        checks.step(&format!("listing the {}", run.description), || run.check_filters(root));
    }
    checks.run_tests(&run.description, command, stopwatch::test_threads());
}

fn compile_native(checks: &mut Checks, run: &TestRun) -> bool {
    let mut tests = checks.cargo(&[&["test", "--no-run"]]);
    tests.args(&run.arguments);
    checks.check(&format!("compiling the {}: some minutes the first time", run.description), tests)
}

/// Runs the native tests that are marked `#[ignore = "with --all"]`. [`REAL_TIME_TEST`] runs alone.
fn test_deferred_natively(checks: &mut Checks) {
    let deferred = ["test", "--no-fail-fast", "--workspace", "--tests", "--", "--ignored"];
    checks.run_tests("the test in real time", checks.cargo(&[&deferred, &[REAL_TIME_TEST]]), 1);
    let others =
        checks.cargo(&[&deferred, &["--skip", REAL_TIME_TEST, "--skip", MANUAL_SOAK_TEST]]);
    checks.run_tests("long native tests", others, stopwatch::test_threads());
}

fn test_in_chrome(checks: &mut Checks, plan: &Plan, browser: &Browser) {
    let root = checks.root;
    let all = checks.is_full_run();
    let mut run = |description, command: fn(&Path) -> Result<Command>| {
        let tests = checks.step("the runner of tests in wasm", || {
            let mut tests = command(root)?;
            browser.configure_wasm_tests(root, &mut tests).map(|()| tests)
        });
        if let Some(tests) = tests {
            checks.run_tests(description, tests, 1);
        }
    };
    if all {
        run("tests in wasm", all_wasm_tests_command);
        return;
    }
    if plan.has_hosts_in_wasm {
        run("tests in wasm", hosts_test_command);
    }
    if plan.has_crates_in_wasm {
        run("tests of consensus and policies in wasm", crates_test_command);
    }
}

fn test_in_firefox(checks: &mut Checks) {
    const DESCRIPTION: &str = "tests in wasm, in Firefox";
    let Some(driver) = find_on_path("geckodriver") else {
        return checks.report_missing_program(DESCRIPTION, "geckodriver");
    };
    let root = checks.root;
    let Some(mut tests) = checks.step("the runner of tests in wasm", || hosts_test_command(root))
    else {
        return;
    };
    tests.env("GECKODRIVER", driver).env_remove("CHROMEDRIVER");
    checks.run_tests(DESCRIPTION, tests, 1);
}

/// Builds the command for the `hosts` tests in wasm, which check that runs are the same natively
/// and in a browser. They use the core as a library, and so share its compilation with the site.
fn hosts_test_command(root: &Path) -> Result<Command> {
    let mut tests = wasm_test_command(root)?;
    tests.args(dev_wasm_arguments()).args(["--test", "hosts"]);
    Ok(tests)
}

/// Builds the command for the own tests of [`WASM_TESTED_CRATES`].
fn crates_test_command(root: &Path) -> Result<Command> {
    let mut tests = wasm_test_command(root)?;
    tests.args(SHARED_WASM_BUILD).arg("--tests");
    tests.args(WASM_TESTED_CRATES.iter().flat_map(|name| ["-p", name]));
    Ok(tests)
}

/// Builds the command that also runs each crate's own tests in wasm, with the assertions of the
/// profile `dev`.
fn all_wasm_tests_command(root: &Path) -> Result<Command> {
    let mut tests = wasm_test_command(root)?;
    tests
        .args(["--target", tools::WASM_TARGET, "--no-default-features", "--tests"])
        .env(crate::scope::FULL_RUN_ENV, "1");
    tests.args(Workspace::read(root)?.tested_in_wasm().flat_map(|name| ["-p", name]));
    Ok(tests)
}

fn wasm_test_command(root: &Path) -> Result<Command> {
    let mut tests = Command::new("cargo");
    tests.current_dir(root).args(["test", "--no-fail-fast"]);
    tests.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", build_tool(root, "switchyard-runner")?);
    Ok(tests)
}

fn end_to_end_command(checks: &Checks, run: &TestRun, browser: &Browser) -> Command {
    let mut tests = run.command(checks);
    tests.env("CHROME", &browser.chrome).env("CHROMEDRIVER", &browser.driver);
    tests
}

fn end_to_end(checks: &mut Checks, run: &TestRun, browser: &Browser) {
    let root = checks.root;
    let mut tests = end_to_end_command(checks, run, browser);
    if checks.is_full_run() {
        checks.step("the site's budgets", || site::report_sizes(root));
        tests.arg("--include-ignored");
    }
    run_tests(checks, run, tests);
}

fn test_peers(checks: &mut Checks) -> Result<()> {
    for manifest in checks.peer_manifests()? {
        let tests = checks.cargo(&[&["test", "--no-fail-fast", "--manifest-path", &manifest]]);
        checks.run_tests(&format!("tests, {manifest}"), tests, stopwatch::test_threads());
    }
    Ok(())
}

fn check_instruction_count(checks: &mut Checks) {
    let release = checks.cargo(&[&["build", "--release", "-p", "switchyard", "--features", "cli"]]);
    if checks.check("compiling the command line", release) {
        let mut count = Command::new(checks.root.join("core/benches/instructions.sh"));
        count.arg(target_dir(checks.root).join("release/switchyard"));
        checks.check("instructions for a task", count);
    }
}

fn long_soak(checks: &mut Checks) {
    for (seeds, name) in SOAKS {
        // Use the same features as the instruction count, so that the core is compiled once for
        // both.
        let mut command = soak_command(checks.root, &["--features", "switchyard/cli"]);
        command.args(["0", seeds]).args(name);
        checks
            .check(&format!("soak, {seeds} seeds of {}", name.unwrap_or("each protocol")), command);
    }
}
