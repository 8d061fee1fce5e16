//! `switchyard grade`: grades what students hand in for one exercise. A submission that cannot be read fails, and is no error.
//!
//! | module | what it is |
//! | --- | --- |
//! | `scripts`, `codes`, `programs` | a grader for each kind of exercise |
//! | `report` | the marks as a table, CSV and Gradescope's JSON |
//! | `junit` | the marks as JUnit XML |

mod codes;
mod junit;
#[cfg(unix)]
mod programs;
mod report;
mod scripts;

use super::{NO, input, output, verify};
use anyhow::{Result, ensure};
use clap::{Args, ValueEnum};
use report::{Graded, Mark, Report};
use std::hash::{BuildHasher as _, RandomState};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::thread;
use switchyard::exercise::{self, puzzle};
use switchyard::{hint, link};

#[derive(Args)]
pub struct Options {
    /// The exercise: a built-in one's key, such as write-shortest, a teacher's file or link, or a challenge such as 3c
    exercise: String,
    /// Scripts, links of runs or completion codes: each a file, `-` for standard input, or the link or code itself.
    /// For a challenge, programs
    #[arg(required = true, value_name = "SUBMISSION")]
    submissions: Vec<String>,
    /// The first of the seeds that scripts or programs are run with [default: a random one, which is printed]
    #[arg(long)]
    seed: Option<u32>,
    /// The address of your copy of the site, which the links to failed runs then begin with
    #[arg(long, value_name = "URL")]
    site: Option<String>,
    /// The output format
    #[arg(long, default_value = "text")]
    format: Format,
    /// Write to this file [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    /// A table with a row for each submission, and the failed tests below it
    Text,
    /// CSV with a row for each submission and a column for each test
    Csv,
    /// JUnit XML with a test suite for each submission
    Junit,
    /// The results.json of a Gradescope autograder, for one submission
    Gradescope,
}

/// One kind of exercise.
trait Grader: Sync {
    /// The names of its tests.
    fn tests(&self) -> Vec<String>;

    /// A mark for each test. An error fails them all.
    fn grade(&self, submission: &str) -> Result<Vec<Mark>>;
}

pub fn grade(options: &Options) -> Result<ExitCode> {
    let is_one = options.format != Format::Gradescope || options.submissions.len() == 1;
    ensure!(is_one, "Gradescope's results are those of 1 submission, and {} were given", options.submissions.len());
    let report = report(options)?;
    let text = match options.format {
        Format::Text => report.table(),
        Format::Csv => report.csv()?,
        Format::Junit => junit::xml(&report),
        Format::Gradescope => report.gradescope()?,
    };
    output::write(options.output.as_deref(), &output::harmless(&text))?;
    Ok(if report.graded.iter().all(Graded::has_passed) { ExitCode::SUCCESS } else { ExitCode::from(NO) })
}

fn report(options: &Options) -> Result<Report> {
    let page = options.site.as_ref().map(|site| format!("{}/play/", site.trim_end_matches('/'))).unwrap_or_default();
    let seed = options.seed.unwrap_or_else(unseen_seed);
    let report = |exercise: &str, seed, grader: &dyn Grader| Report {
        exercise: exercise.to_owned(),
        seed,
        tests: grader.tests(),
        graded: grade_all(grader, &options.submissions),
    };
    if let Some(key) = puzzle::keys().find(|key| *key == options.exercise) {
        return Ok(report(key, None, &codes::Puzzle(key)));
    }
    #[cfg(unix)]
    if let Some(challenge) = switchyard::lab::workbench::CHALLENGES.iter().find(|it| it.name == options.exercise) {
        return Ok(report(challenge.name, Some(seed), &programs::Programs { challenge: challenge.name, seed }));
    }
    let assignment = verify::assignment(&options.exercise)?;
    Ok(match assignment.coding() {
        Some(coding) => {
            let tests = &assignment.file().tests;
            report(assignment.name(), Some(seed), &scripts::Scripts::new(coding, tests, seed, &page)?)
        }
        None => report(assignment.name(), None, &codes::Codes::new(&assignment, &page)?),
    })
}

/// A seed of 9 digits, far from those that exercises show.
fn unseen_seed() -> u32 {
    100_000_000 + (RandomState::new().hash_one(()) % 900_000_000) as u32
}

/// Grades on all cores, and keeps the order.
fn grade_all(grader: &dyn Grader, submissions: &[String]) -> Vec<Graded> {
    let grade = |submission: &String| {
        let failed = |error| vec![Mark::failed(format!("{error:#}")); grader.tests().len()];
        let name = if is_literal(submission) { hint::cut(submission, 60) } else { submission.clone() };
        Graded { name, marks: grader.grade(submission).unwrap_or_else(failed) }
    };
    thread::scope(|scope| {
        let shares = submissions.chunks(submissions.len().div_ceil(super::cores()));
        let workers: Vec<_> = shares.map(|share| scope.spawn(|| share.iter().map(grade).collect::<Vec<_>>())).collect();
        workers.into_iter().flat_map(|worker| worker.join().expect("grading does not panic")).collect()
    })
}

/// True when a submission is itself a link or a code, and not the name of a file.
fn is_literal(submission: &str) -> bool {
    !Path::new(submission).is_file() && (link::is_link(submission) || exercise::name_in(submission).is_some())
}

/// What was handed in.
fn text_of(submission: &str) -> Result<String> {
    if is_literal(submission) { Ok(submission.to_owned()) } else { input::saved_text(submission) }
}
