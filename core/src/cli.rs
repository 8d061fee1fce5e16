//! The commands and exit codes: 0 for success, 1 for invalid input or an unmet expectation, 2 for a usage error, 3 for the
//! answer no about a cluster, a history or a safety property, 4 for an undecided one. A closed pipe (`| head`) changes none
//! of these. `test` has the exit codes of Maelstrom.

mod backlog;
mod check;
mod class;
mod cluster;
mod grade;
mod homework;
mod input;
mod json;
mod lab;
mod list;
mod made_by;
mod manual;
mod memory;
mod notes;
mod output;
mod progress;
mod race;
mod scripts;
#[cfg(test)]
mod reference;
mod run;
mod serve;
mod store;
mod sweep;
#[cfg(unix)]
mod test;
mod verify;
mod wall_clock;
mod watch;

use anyhow::Result;
use clap::{Args, Parser, Subcommand, ValueEnum};
use std::io::{self, Write};
use std::path::PathBuf;
use std::process::ExitCode;
use switchyard::import::Format;
use switchyard::scenario::TEXT_LIMIT;

/// The exit codes of the answers no and unknown. A script can tell them from 1, invalid input, and 2, a usage error.
const EXIT_NO: u8 = 3;
const EXIT_UNKNOWN: u8 = 4;

#[derive(Parser)]
#[command(name = "switchyard", version, about = "A deterministic simulator of a distributed scheduler")]
#[command(after_help = manual::EXAMPLES, mut_subcommands = json::add_json_alias)]
struct Cli {
    #[command(subcommand)]
    command: Command,
    /// Memory limit on top of what the input needs, such as 500MB or 8GB. The size limits of logs and scenarios grow with it
    #[arg(long, global = true, value_name = "SIZE", default_value_t = memory::DEFAULT, help_heading = "Limits")]
    max_memory: memory::Size,
}

#[derive(Subcommand)]
enum Command {
    /// Run a scenario and print its summary, metrics or trace
    #[command(after_help = manual::RUN)]
    Run(run::Options),
    /// Run the same tasks under several policies and compare the results
    #[command(after_help = manual::RACE)]
    Race(race::Options),
    /// Run a parameter sweep over many seeds, on all cores or on a cluster, and compare with confidence intervals
    #[command(after_help = manual::SWEEP)]
    Sweep(sweep::Options),
    /// Merge the databases of the parts of a sweep
    #[command(after_help = manual::MERGE)]
    Merge(sweep::merge::Options),
    /// List the runs and sweeps in a database, or show or delete one
    #[command(after_help = manual::SHOW)]
    Show(store::show::Options),
    /// Serve the site on this machine, and open it or a file in the browser
    #[command(after_help = serve::EXAMPLES)]
    Serve(serve::Options),
    /// Ask about a Kubernetes cluster: why a pod is pending, what a drain does, how much more fits
    Cluster(cluster::Options),
    /// Check a history of operations: is it linearizable, causal, serializable?
    Check(check::Options),
    /// Test your own program as the nodes of a distributed system, with the workloads of Maelstrom
    #[cfg(unix)]
    #[command(after_help = manual::TEST)]
    Test(Box<test::Options>),
    /// Search seeds, faults and message orders for a counterexample, or any run that meets a condition, and shrink it
    Hunt(lab::Hunt),
    /// Model-check a small configuration of a protocol: visit every interleaving
    Explore(lab::Explore),
    /// Find when an outcome became inevitable, by sampling other futures from earlier moments of a run
    Futures(lab::Futures),
    /// Draw a history, a trace or an experiment as SVG
    Draw(lab::Draw),
    /// Convert a workload in another format into a scenario
    Import(Import),
    /// Solve textbook exercises: JSON in, JSON out
    #[command(after_help = manual::SOLVE)]
    Solve {
        /// A file of JSON documents, `-` for standard input
        #[arg(default_value = "-")]
        file: String,
    },
    /// Check the completion code of an exercise, or grade the link of a run that attempts one
    VerifyCode(verify::Options),
    /// Check the completion codes of a whole class, and print a table or CSV
    #[command(after_help = manual::CLASS)]
    Class(class::Options),
    /// Grade scripts or programs with unseen seeds, or completion codes: a table, CSV, JUnit XML or Gradescope's results
    #[command(after_help = manual::GRADE)]
    Grade(grade::Options),
    /// Make a homework sheet for each student from a table of jobs, with worked answers
    #[command(after_help = manual::HOMEWORK)]
    Homework(homework::Options),
    /// Print the JSON Schema of scenarios
    Schema,
    /// Print a Grafana dashboard for the metrics of a run
    Dashboard,
    /// List policies, protocols, built-in scenarios and experiments, import formats or metrics
    List {
        /// What to list
        what: list::Listing,
        /// Print JSON
        #[arg(long)]
        json: bool,
    },
    /// Print a completion script for a shell
    Completions {
        /// The shell that will read the script
        shell: clap_complete::Shell,
    },
    /// Print the man page, or write one for each command into a folder
    Man {
        /// The folder for the pages, such as /usr/local/share/man/man1 [default: print the main page]
        folder: Option<PathBuf>,
    },
}

#[derive(Args)]
struct Import {
    /// The file's format
    format: Foreign,
    /// The file to convert, `-` for standard input
    file: String,
    #[command(flatten)]
    columns: input::Columns,
    /// Write the scenario to this file [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
}

#[derive(Clone, Copy, ValueEnum)]
enum Foreign {
    /// Standard Workload Format 2.2
    Swf,
    /// A table with the columns arrival and length
    Csv,
    /// A Compose file
    Compose,
    /// Kubernetes manifests
    Kubernetes,
    /// A workflow of WfCommons
    Wfcommons,
    /// A graph in DOT whose arrows mean "runs before"
    Dot,
    /// A graph in DOT whose arrows mean "depends on"
    Dependencies,
}

pub fn main() -> ExitCode {
    // Reading `--script` compiles its file.
    switchyard::script::install();
    let Cli { command, max_memory } = Cli::try_parse().unwrap_or_else(|error| end_early(&error));
    memory::set_limit(max_memory);
    if command.has_own_bounds() && max_memory == memory::DEFAULT {
        memory::allow_extra_bytes(u64::MAX);
    }
    let done = match command {
        Command::Run(options) => run::run(&options),
        Command::Race(options) => race::race(&options),
        Command::Sweep(options) => sweep::sweep(&options),
        Command::Merge(options) => sweep::merge::merge(&options),
        Command::Show(options) => store::show::show(&options),
        Command::Serve(options) => serve::serve(&options),
        Command::Cluster(options) => cluster::cluster(&options),
        Command::Check(options) => check::check(&options),
        #[cfg(unix)]
        Command::Test(options) => Ok(test::test(&options)),
        Command::Hunt(hunt) => hunt.run(),
        Command::Explore(explore) => explore.run(),
        Command::Futures(futures) => futures.run(),
        Command::Draw(draw) => draw.run(),
        Command::Import(import) => import.run(),
        Command::Solve { file } => solve(&file),
        Command::VerifyCode(options) => verify::verify(&options),
        Command::Class(options) => class::class(&options),
        Command::Grade(options) => grade::grade(&options),
        Command::Homework(options) => homework::homework(&options),
        Command::Schema => schema(),
        Command::Dashboard => watch::dashboard::print(),
        Command::Completions { shell } => manual::completions(shell),
        Command::Man { folder } => manual::pages(folder.as_deref()),
        Command::List { what, json } => list::list(what, json),
    };
    match done {
        Ok(code) => code,
        Err(error) => {
            output::eprint_line(format_args!("error: {error:#}"));
            ExitCode::FAILURE
        }
    }
}

/// Ends the program for --help, --version and usage errors. To `test`, clap's exit code 2 is the verdict unknown.
fn end_early(error: &clap::Error) -> ! {
    #[cfg(unix)]
    if error.use_stderr() {
        let matches = <Cli as clap::CommandFactory>::command().ignore_errors(true).try_get_matches();
        if matches.is_ok_and(|matches| matches.subcommand_name() == Some("test")) {
            let _ = error.print();
            std::process::exit(test::USAGE.into());
        }
    }
    error.exit()
}

impl Command {
    /// True where `--states`, `--effort` or the size of a database say how much memory is wanted.
    fn has_own_bounds(&self) -> bool {
        matches!(self, Self::Explore(_) | Self::Check(_) | Self::Show(_) | Self::Merge(_))
    }
}

impl Import {
    fn run(&self) -> Result<ExitCode> {
        let format = match self.format {
            Foreign::Swf => Format::Swf,
            Foreign::Csv => Format::Csv,
            Foreign::Compose => Format::Compose,
            Foreign::Kubernetes => Format::Kubernetes,
            Foreign::Wfcommons => Format::Wfcommons,
            Foreign::Dot => Format::Dot,
            Foreign::Dependencies => Format::Dependencies,
        };
        let imported = self.columns.import(Some(format), &self.file)?;
        notes::report_run_notes(&imported.ignored, imported.config.notes());
        let mut out = output::open(self.output.as_deref())?;
        let yaml = imported.config.to_yaml();
        if yaml.len() > TEXT_LIMIT {
            let (has, takes) = (yaml.len().div_ceil(1_000_000), TEXT_LIMIT / 1_000_000);
            output::note(format_args!("the scenario has {has} MB, and the playground reads up to {takes} MB"));
        }
        out.write_all(yaml.as_bytes())?;
        out.flush()?;
        Ok(ExitCode::SUCCESS)
    }
}

fn solve(file: &str) -> Result<ExitCode> {
    let (answers, notes) = switchyard::solve::solve_with_notes(&input::text(file)?);
    notes.iter().for_each(|note| output::note(output::escape_controls(&note.to_string())));
    let mut out = output::open(None)?;
    out.write_all(answers.text.as_bytes())?;
    out.flush()?;
    Ok(if answers.all_solved { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn schema() -> Result<ExitCode> {
    let mut out = output::open(None)?;
    serde_json::to_writer_pretty(&mut out, &switchyard::scenario::schema()).map_err(io::Error::from)?;
    writeln!(out)?;
    out.flush()?;
    Ok(ExitCode::SUCCESS)
}

/// How many threads run at once unless a flag says otherwise.
fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}
