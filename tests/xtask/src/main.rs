//! `cargo xtask`: serve the playground, build the site, lint, and run the tests. Each command first
//! installs what is missing.

use std::{
    env,
    path::Path,
    process::{Command, ExitCode},
};

use anyhow::{Context, Result};
use clap::{Parser, Subcommand, ValueEnum};
use xtask::{
    browser::Browser,
    dist,
    lint::lint,
    plan::Plan,
    programs::{self, Profile},
    serve::serve,
    site,
    step::run,
    test, tools,
};

#[derive(Parser)]
#[command(
    name = "cargo xtask",
    about = "Serve, build and test Switchyard",
    disable_help_subcommand = true
)]
struct Arguments {
    #[command(subcommand)]
    command: Task,
}

#[derive(Subcommand)]
enum Task {
    /// Build the site and serve it on this machine, until Ctrl-C
    Serve {
        /// The port on 127.0.0.1
        #[arg(long, default_value_t = 8080)]
        port: u16,
        /// Do not open a browser window
        #[arg(long)]
        no_open: bool,
        /// Make only the programs and the lessons that you edit, and again when a file changes
        #[arg(long)]
        debug: bool,
    },
    /// Leave the whole static site in dist/, optimised for publishing, and print its sizes
    Build {
        /// Build quickly, as `serve` does
        #[arg(long)]
        debug: bool,
    },
    /// Leave only the ES module for scripts, in dist/module/
    Module {
        /// Build quickly, as `serve` does
        #[arg(long)]
        debug: bool,
    },
    /// Leave the files of a release in target/dist/: archives, a wheel, the npm package and the
    /// crates
    Dist(dist::Options),
    /// Make the pictures of the README and the manual, in static/manual/pictures/
    Pictures,
    /// The hook in Trunk.toml: add the workers and other files to what Trunk has built
    #[command(hide = true)]
    TrunkHook,
    /// Time the simulation beside a bare loop, and exact placement: natively, then in the browser;
    /// and the built page
    Bench {
        /// Only this part of it
        #[arg(long)]
        only: Option<Part>,
    },
    /// Run the whole system under random faults, once for each seed
    Soak {
        /// How many seeds
        #[arg(long, default_value_t = 100_000)]
        seeds: u64,
        /// The first of them
        #[arg(long, default_value_t = 0)]
        first: u64,
        /// Only this protocol; or `resilience`, for clients, detectors and healing under all of
        /// them; or `progress`, for features drawn together; or `laws`, for their numbers
        #[arg(long)]
        protocol: Option<String>,
        /// Break each rule in turn, and name the first seed that shows the harm
        #[arg(long)]
        mistakes: bool,
    },
    /// Run the formatters, linters and type checkers
    #[group(multiple = false)]
    Lint {
        /// Only this crate: `policies`, or `switchyard-policies`
        #[arg(value_name = "CRATE")]
        name: Option<String>,
        /// Add the whole core in wasm, rustdoc and the peers, and fail where a checker is missing
        #[arg(long)]
        all: bool,
    },
    /// Run the quick tests: natively, in wasm in a browser, and on the built site
    Test {
        /// Only this crate, natively: `policies`, or `switchyard-policies`
        #[arg(value_name = "CRATE", conflicts_with_all = ["all", "native_only"])]
        name: Option<String>,
        /// Only those of the crate's tests whose names contain one of these words
        #[arg(value_name = "WORD")]
        words: Vec<String>,
        /// Only the tests that the uncommitted changes can fail, or all changes since REVISION
        #[arg(long, value_name = "REVISION", num_args = 0..=1, default_missing_value = "HEAD")]
        #[arg(conflicts_with_all = ["name", "all", "only", "native_only"])]
        changed: Option<String>,
        /// Print what --changed chooses, and run nothing
        #[arg(long, requires = "changed", conflicts_with_all = ["name", "all", "only", "native_only"])]
        dry_run: bool,
        /// Add what takes long or needs other programs, and fail where one is missing
        #[arg(long)]
        all: bool,
        /// Only these parts of --all
        #[arg(long, requires = "all", value_name = "PART", value_delimiter = ',')]
        only: Vec<test::Part>,
        /// Run the tests that the quick ones leave out, as CI does after them
        #[arg(long, conflicts_with_all = ["name", "changed", "all", "native_only"])]
        rest: bool,
        /// Run all native tests, and leave out everything that needs wasm or a browser
        #[arg(long, conflicts_with = "all")]
        native_only: bool,
    },
}

/// A group of benchmarks.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Part {
    /// Events, exact placement, and an hour, natively and in the browser
    Core,
    /// The protocol beside its peers
    Consensus,
    /// What the built page paints, and how long it takes to go somewhere
    Paint,
}

fn main() -> ExitCode {
    match run_task(Arguments::parse().command) {
        Ok(code) => code,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run_task(task: Task) -> Result<ExitCode> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .nth(2)
        .context("xtask lies in tests/xtask")?;

    match task {
        Task::Serve { port, no_open, debug } => serve(root, port, !no_open, debug)?,
        Task::Build { debug: true } => site::build(root, Profile::Dev)?,
        Task::Build { debug: false } => {
            site::build(root, Profile::Release)?;
            site::report_sizes(root)?;
        }
        Task::Module { debug } => {
            site::build_module(root, if debug { Profile::Dev } else { Profile::Release })?
        }
        Task::Dist(options) => dist::build_release(root, &options)?,
        Task::Pictures => return Ok(exit_code(test::make_pictures(root))),
        Task::TrunkHook => {
            let is_release = env::var("TRUNK_PROFILE")? == "release";
            let profile = if is_release { Profile::Release } else { Profile::Dev };
            site::complete_trunk_build(root, env::var("TRUNK_STAGING_DIR")?.into(), profile)?;
        }
        Task::Bench { only } => bench(root, only)?,
        Task::Soak { seeds, first, protocol, mistakes: injects_protocol_bugs } => {
            let mut command = test::soak_command(root, &[]);
            command.args(injects_protocol_bugs.then_some("mistakes"));
            run(command.args([first.to_string(), seeds.to_string()]).args(protocol))?;
        }
        Task::Lint { name, all } => return Ok(exit_code(lint(root, name.as_deref(), all))),
        Task::Test { name: Some(name), words, .. } => {
            return Ok(exit_code(test::test_crate(root, &name, &words)));
        }
        Task::Test { changed: Some(revision), dry_run, .. } => {
            return test::test_changed(root, &revision, dry_run).map(exit_code);
        }
        Task::Test { native_only: true, .. } => {
            return Ok(exit_code(test::test(root, &[test::Part::Native], false)));
        }
        Task::Test { all: true, only, .. } => {
            let parts = if only.is_empty() { test::Part::value_variants() } else { &only };
            return Ok(exit_code(test::test(root, parts, true)));
        }
        Task::Test { rest: true, .. } => return Ok(exit_code(test::test_plan(root, Plan::rest))),
        Task::Test { .. } => return Ok(exit_code(test::test_plan(root, Plan::quick))),
    }
    Ok(ExitCode::SUCCESS)
}

/// Returns the exit code without printing anything: failures are already reported, and the totals
/// must be the last line.
fn exit_code(has_passed: bool) -> ExitCode {
    if has_passed { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Runs the benchmarks. Those that are compared run in one invocation, so that their ratio is
/// meaningful.
fn bench(root: &Path, only: Option<Part>) -> Result<()> {
    let wanted = |part: Part| only.is_none_or(|only| only == part);
    let benches = ["events", "exact", "hour"].iter().flat_map(|name| ["--bench", name]);
    let arguments = ["bench", "-p", "switchyard-benches"].into_iter().chain(benches);

    if wanted(Part::Core) {
        run(Command::new("cargo").args(arguments.clone()).current_dir(root))?;
    }
    if wanted(Part::Consensus) {
        run(Command::new("cargo")
            .args(["bench", "--manifest-path", "tests/peers/Cargo.toml"])
            .current_dir(root))?;
    }
    if only == Some(Part::Consensus) {
        return Ok(());
    }

    let browser = Browser::find_or_install()?;
    if wanted(Part::Core) {
        tools::add_wasm_target(root)?;
        let mut command = Command::new("cargo");
        command.args(arguments).args(["--target", tools::WASM_TARGET]).current_dir(root);
        browser.configure_wasm_tests(root, &mut command)?;
        run(&mut command)?;
    }

    if wanted(Part::Paint) {
        site::build(root, Profile::Release)?;
        let mut command = Command::new(programs::build_tool(root, "paint")?);
        command
            .current_dir(root)
            .env("CHROME", &browser.chrome)
            .env("CHROMEDRIVER", &browser.driver);
        run(&mut command)?;
    }
    Ok(())
}
