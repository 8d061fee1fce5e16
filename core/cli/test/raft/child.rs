//! A child process of a [`Check`](super::Check). It reads one [`Job`] from standard input and limits
//! itself. It then answers each [`Order`] with an [`Update`]. All are lines of JSON.

use super::check::{Code, Job};
use super::failure_text::SourceFile;
use super::limits;
use super::line_program::{Breakdown, LineProgram};
use super::report::{Consequence, Report};
use super::timed_script::TimedScript;
use crate::test::Executable;
use crate::{memory, output};
use anyhow::Result;
use serde::{Deserialize, Serialize};
use std::cell::OnceCell;
use std::path::Path;
use std::process::ExitCode;
use std::rc::Rc;
use std::{fs, io};
use switchyard_laboratory::external::Checker;
use switchyard_own_raft::{Batch, BatchResult, Failure, Program, Verdict};

/// The name of the hidden subcommand that runs [`run_job`].
pub const SUBCOMMAND: &str = "raft-checker";

/// A request to the child.
#[derive(Serialize, Deserialize)]
pub enum Order {
    Test(Batch),
    /// Searches for a violated safety property, from the child's last failure.
    FindConsequence,
}

/// A line that the child prints.
#[derive(Serialize, Deserialize)]
pub enum Update {
    Tested(BatchResult<Report>),
    /// The number of walks that the search for a consequence has finished.
    Progress(u32),
    Consequence(Option<Consequence>),
    /// The reason why the code could not be tested.
    Error(String),
}

pub fn run_job() -> Result<ExitCode> {
    let mut line = String::new();
    io::stdin().read_line(&mut line)?;
    let job: Job = serde_json::from_str(&line)?;

    memory::set_limit(memory::ByteSize(job.memory_bytes));
    limits::limit_time(job.walks);
    if let Err(error) = load_and_check(&job) {
        send(&Update::Error(format!("{error:#}")))?;
    }
    Ok(ExitCode::SUCCESS)
}

fn load_and_check(job: &Job) -> Result<()> {
    let breakdown = Rc::new(OnceCell::new());
    match &job.code {
        Code::JavaScript(source) => {
            limits::confine_engine();
            limits::limit_calls(job.call_limit);
            let file = SourceFile { name: &job.name, text: source, is_javascript: true };
            match TimedScript::load(source) {
                Ok(program) => check(job, Box::new(program), &file, &breakdown),
                Err(error) => {
                    let report = Report::code_error(job.stage, &error, &file);
                    // The parent has sent the first batch, and must be able to finish sending it.
                    io::stdin().read_line(&mut String::new())?;
                    send(&Update::Tested(BatchResult::Failed(report)))
                }
            }
        }
        Code::Program(executable) => {
            let program = LineProgram::start(executable, job.call_limit, Rc::clone(&breakdown))?;
            let (name, text) = python_source(executable).unwrap_or_default();
            let file = SourceFile { name: &name, text: &text, is_javascript: false };
            check(job, Box::new(program), &file, &breakdown)
        }
    }
}

fn check(
    job: &Job,
    program: Box<dyn Program>,
    file: &SourceFile,
    breakdown: &OnceCell<Breakdown>,
) -> Result<()> {
    let checker = Checker::new(program);
    let mut last_failure = None;
    for line in io::stdin().lines() {
        let update = match serde_json::from_str(&line?)? {
            Order::Test(batch) => {
                let result = checker.test_batch(&batch, &mut |_| !output::is_pipe_closed());
                if let BatchResult::Failed(Verdict::Failed(failure)) = &result {
                    last_failure = Some(failure.clone());
                }
                Update::Tested(match breakdown.get() {
                    Some(breakdown) => BatchResult::Failed(Report::breakdown(breakdown, job)),
                    None => result.map(|verdict| Report::of_verdict(job.stage, &verdict, file)),
                })
            }
            Order::FindConsequence => {
                let failure = last_failure.take();
                Update::Consequence(failure.and_then(|it| find_consequence(&checker, &it, file)))
            }
        };
        send(&update)?;
    }
    Ok(())
}

fn find_consequence(
    checker: &Checker,
    failure: &Failure,
    file: &SourceFile,
) -> Option<Consequence> {
    let mut last_count = None;
    let mut progress = |walks| {
        if last_count.replace(walks) != Some(walks) && send(&Update::Progress(walks)).is_err() {
            return false;
        }
        !output::is_pipe_closed()
    };
    Consequence::new(&checker.find_consequence(failure, &mut progress)?, file)
}

fn send(update: &Update) -> Result<()> {
    output::write(None, &(serde_json::to_string(update)? + "\n"))
}

/// Returns the name and the text of the Python file on a command line, to which the lines of its
/// errors refer. The source of a compiled program is not known.
fn python_source(Executable { path, arguments, .. }: &Executable) -> Option<(String, String)> {
    let mut words = [path].into_iter().chain(arguments).map(Path::new);
    let file = words.find(|word| word.extension().is_some_and(|extension| extension == "py"))?;
    Some((file.file_name()?.to_string_lossy().into_owned(), fs::read_to_string(file).ok()?))
}
