//! The `switchyard` executable: a command line for the same simulator that the web page runs.
//!
//! This file has the subcommands and their exit codes: 0 for success, 1 for invalid input or an unmet
//! expectation, 2 for a usage error, 3 for a negative verdict about a cluster, a history or a
//! safety property, and 4 for an undecided verdict. A closed pipe (`| head`) does not change the
//! exit code. `switchyard test` uses the exit codes of Maelstrom, Jepsen's workbench for
//! distributed systems, instead.

mod backlog;
mod check;
mod class;
mod cluster;
mod grade;
mod help;
mod homework;
mod import;
mod input;
mod json;
mod lab;
mod list;
mod provenance;
mod manual;
mod memory;
mod node;
mod notes;
mod output;
mod progress;
mod race;
mod scripts;
#[cfg(test)]
mod reference;
mod run;
mod serve;
mod solve;
mod spans;
mod store;
mod sweep;
#[cfg(unix)]
mod test;
mod verify;
mod wall_clock;
mod monitoring;

use anyhow::Result;
use clap::error::ErrorKind;
use clap::{ArgMatches, CommandFactory as _, FromArgMatches as _, Parser, Subcommand};
use std::io::{self, Write};
use std::path::PathBuf;
use std::process::ExitCode;

/// The exit code of a negative verdict. It differs from 1 (invalid input) and 2 (usage error), so
/// that scripts can distinguish them.
const EXIT_NEGATIVE_VERDICT: u8 = 3;
/// The exit code of an undecided verdict.
const EXIT_UNKNOWN: u8 = 4;

#[derive(Parser)]
#[command(
    name = "switchyard",
    version,
    about = "A deterministic simulator of a distributed scheduler"
)]
#[command(mut_subcommands = json::add_json_alias)]
struct Cli {
    #[command(subcommand)]
    command: Command,
    /// The memory that a command may use in addition to its input, such as 500MB or 8GB. A higher
    /// limit also allows larger logs and scenarios
    #[arg(long, global = true, value_name = "SIZE", default_value_t = memory::DEFAULT_LIMIT, help_heading = "Limits")]
    max_memory: memory::ByteSize,
}

// Each variant's doc comment must fit on one line of `switchyard --help`. `help::pages` defines
// each command's group, examples and exit codes.
#[derive(Subcommand)]
enum Command {
    /// Open the playground, lessons and manual in your browser
    Serve(serve::Options),
    /// List scenarios, policies, exercises, formats or metrics
    List(list::Options),
    /// Run a scenario and print its summary, metrics or trace
    Run(run::Options),
    /// Show how one request spent its time, with its critical path
    Spans(spans::Options),
    /// Run the same tasks under several policies and compare the results
    Race(race::Options),
    /// Compare many settings over many seeds, on all cores or on a cluster
    #[command(after_help = manual::SWEEP_HELP)]
    Sweep(sweep::Options),
    /// Print a built-in scenario to edit, or convert another format
    Import(import::Options),
    /// List the runs and sweeps in a database, or show or delete one
    Show(store::show::Options),
    /// Merge the databases of the parts of a sweep
    Merge(sweep::merge::Options),
    /// Find a run that breaks a safety rule, and cut it to a few steps
    Hunt(lab::Hunt),
    /// Model-check a small system: try every possible order of events
    Explore(lab::Explore),
    /// Find the moment in a run at which a failure became inevitable
    Futures(lab::Futures),
    /// Draw a history, a trace or an experiment as an SVG diagram
    Draw(lab::Draw),
    /// Test your own distributed program under faults, as Maelstrom does
    #[cfg(unix)]
    #[command(after_help = manual::TEST_HELP)]
    Test(Box<test::Options>),
    /// Run a consensus protocol as a durable key-value node for Maelstrom
    #[command(after_help = manual::NODE_HELP)]
    Node(node::Options),
    /// Check a recorded history: is it linearizable, causal, serializable?
    #[command(after_help = manual::CHECK_HELP)]
    Check(check::Options),
    /// Explain pending Kubernetes pods, and simulate drains and scaling
    #[command(after_help = manual::CLUSTER_HELP)]
    Cluster(cluster::Options),
    /// Solve textbook exercises: JSON, or a printed question on CPU scheduling
    #[command(after_help = manual::SOLVE_HELP)]
    Solve(solve::Options),
    /// Make a question bank, or a sheet for each student, with answers
    #[command(after_help = manual::HOMEWORK_HELP)]
    Homework(homework::Options),
    /// Score the scripts, programs or codes handed in for one exercise
    Grade(grade::Options),
    /// List who solved which exercise, from completion codes
    Class(class::Options),
    /// Check a student's completion code or link by replaying it
    VerifyCode(verify::Options),
    /// Print the JSON Schema of scenarios
    Schema,
    /// Print a Grafana dashboard for the metrics of a run
    Dashboard,
    /// Print a completion script for a shell
    Completions {
        /// The shell that will read the script
        shell: clap_complete::Shell,
    },
    /// Print the man page, or write one for each command into a folder
    Man {
        /// The folder for the pages, such as /usr/local/share/man/man1 [default: print the main
        /// page]
        folder: Option<PathBuf>,
    },
}

/// Returns the clap definition of the program, with all subcommands, arguments and help texts.
fn command() -> clap::Command {
    help::add_help_pages(Cli::command())
}

fn main() -> ExitCode {
    // Clap does not know this subcommand, because its completion scripts would offer a hidden one.
    #[cfg(unix)]
    if std::env::args_os().nth(1).is_some_and(|word| word == test::raft::SUBCOMMAND) {
        return test::raft::run_job().unwrap_or_else(print_error);
    }

    // Parsing `--script` compiles the script, so the script engine must be installed first.
    switchyard::script::install();
    let matches = command().try_get_matches().unwrap_or_else(|error| exit_with_clap_error(&error));
    // Register the output files, so that none of them overwrites an input.
    output::guard::declare_outputs(&matches);
    let matches = match output::format::implied_format(&matches) {
        Ok(Some(format)) => parse_with_format(format),
        Ok(None) => matches,
        Err(error) => return print_error(error),
    };

    let Cli { command, max_memory } =
        Cli::from_arg_matches(&matches).unwrap_or_else(|error| exit_with_clap_error(&error));
    memory::set_limit(max_memory);
    if command.has_separate_memory_bound() && max_memory == memory::DEFAULT_LIMIT {
        memory::allow_extra_bytes(u64::MAX);
    }
    execute(command, &matches).unwrap_or_else(print_error)
}

/// Parses the command line as if it also had `--format` with the value `format`.
fn parse_with_format(format: &str) -> ArgMatches {
    let mut words: Vec<_> = std::env::args_os().collect();
    let end_of_flags = words.iter().position(|word| word == "--").unwrap_or(words.len());
    words.insert(end_of_flags, format!("--format={format}").into());
    command().try_get_matches_from(words).unwrap_or_else(|error| exit_with_clap_error(&error))
}

fn print_error(error: anyhow::Error) -> ExitCode {
    output::eprint_line(format_args!("error: {error:#}"));
    ExitCode::FAILURE
}

#[cfg_attr(not(unix), expect(unused_variables, reason = "only `test` reads the matches"))]
fn execute(command: Command, matches: &ArgMatches) -> Result<ExitCode> {
    match command {
        Command::Run(options) => run::run(&options),
        Command::Spans(options) => spans::spans(&options),
        Command::Race(options) => race::race(&options),
        Command::Sweep(options) => sweep::sweep(&options),
        Command::Merge(options) => sweep::merge::merge(&options),
        Command::Show(options) => store::show::show(&options),
        Command::Serve(options) => serve::serve(&options),
        Command::Cluster(options) => cluster::cluster(&options),
        Command::Check(options) => check::check(&options),
        #[cfg(unix)]
        Command::Test(options) => {
            let matches = matches.subcommand_matches("test").expect("this is the parsed command");
            Ok(test::test(&options, matches))
        }
        Command::Node(options) => node::node(&options),
        Command::Hunt(hunt) => hunt.run(),
        Command::Explore(explore) => explore.run(),
        Command::Futures(futures) => futures.run(),
        Command::Draw(draw) => draw.run(),
        Command::Import(options) => import::import(&options),
        Command::Solve(options) => solve::solve(&options),
        Command::VerifyCode(options) => verify::verify(&options),
        Command::Class(options) => class::class(&options),
        Command::Grade(options) => grade::grade(&options),
        Command::Homework(options) => homework::homework(&options),
        Command::Schema => schema(),
        Command::Dashboard => monitoring::dashboard::print(),
        Command::Completions { shell } => manual::print_completions(shell),
        Command::Man { folder } => manual::write_man_pages(folder.as_deref()),
        Command::List(options) => list::list(&options),
    }
}

/// Exits the process for `--help`, `--version` and usage errors. A usage error of `switchyard test`
/// gets a different exit code, because clap's code 2 means an unknown verdict there.
fn exit_with_clap_error(error: &clap::Error) -> ! {
    #[cfg(unix)]
    if error.use_stderr() {
        let matches = Cli::command().ignore_errors(true).try_get_matches();
        if matches.is_ok_and(|matches| matches.subcommand_name() == Some("test")) {
            let _ = error.print();
            std::process::exit(test::EXIT_USAGE.into());
        }
    }
    error.exit()
}

/// Exits the process with a usage error of the subcommand `name` that can be detected only after
/// parsing.
fn exit_with_usage(name: &str, kind: ErrorKind, message: &str) -> ! {
    let mut program = command();
    program.build();
    program
        .find_subcommand_mut(name)
        .expect("a command passes its own name")
        .error(kind, message)
        .exit()
}

impl Command {
    /// Returns whether the command's memory use is already determined by `--states`, `--effort` or
    /// the size of a database.
    fn has_separate_memory_bound(&self) -> bool {
        matches!(self, Self::Explore(_) | Self::Check(_) | Self::Show(_) | Self::Merge(_))
    }
}

fn schema() -> Result<ExitCode> {
    let mut out = output::open(None)?;
    serde_json::to_writer_pretty(&mut out, &switchyard_api::scenario::schema())
        .map_err(io::Error::from)?;
    writeln!(out)?;
    out.flush()?;
    Ok(ExitCode::SUCCESS)
}

/// Returns the number of available CPU cores, which is the default number of threads.
fn available_cores() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}
