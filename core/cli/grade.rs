//! `switchyard grade`: grades students' submissions for one exercise. An unreadable submission gets
//! no score and is not an error.
//!
//! | module | purpose |
//! | --- | --- |
//! | `submissions`, `script_text` | find the students in the arguments and extract their answers |
//! | `scripts`, `codes`, `programs` | a grader for each kind of answer: policy scripts, completion codes (which record a student's inputs for replay), and node programs |
//! | `raft` | the grader of the Raft challenges |
//! | `student_program` | the rule by which both of the last graders run a student's program |
//! | `report` | the results as a table, CSV, JSON and the formats of Canvas, Moodle and Gradescope |
//! | `junit` | the results as JUnit XML |

mod codes;
mod junit;
#[cfg(unix)]
mod programs;
#[cfg(unix)]
mod raft;
mod report;
mod script_text;
mod scripts;
#[cfg(unix)]
mod student_program;
mod submissions;

use super::{EXIT_NEGATIVE_VERDICT, input, output, progress, verify};
use anyhow::{Result, anyhow, ensure};
use clap::{Args, ValueEnum};
use report::{GradedSubmission, GradedWork, Report, TestResult};
use std::collections::BTreeSet;
use std::hash::{BuildHasher as _, RandomState};
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::thread;
use std::time::Duration;
use submissions::Submission;
use switchyard_api::class::{CellDamage, Notes, Ownership, Roster, Unread};
use switchyard_api::exercise::{Assignment, beat, puzzle};
use switchyard_api::markup::Lang;
use switchyard_office::File;

/// The maximum number of files graded per student, starting from the last file.
const ATTEMPTS_MAX: usize = 20;
/// The interval at which the progress bar is updated.
const PROGRESS_INTERVAL: Duration = Duration::from_millis(50);
/// The reason for not scoring a text that is no answer.
const NO_ANSWER: &str = "something was handed in, but no answer was found in it";

#[derive(Args)]
pub struct Options {
    /// The exercise: a key from `switchyard list exercise`, such as write-shortest or 3c, or a
    /// teacher's file, link or snippet. raft grades the three stages of your own Raft, and raft-2 the first
    /// two
    exercise: String,
    /// Scripts, links of runs or completion codes: each a file, `-` for standard input, or the link
    /// or code itself. For a Gossip Glomers challenge, give programs, and for Raft .js files or
    /// links. You can also give the folder, zip or table (CSV or xlsx) that your LMS exports
    #[arg(required = true, value_name = "SUBMISSION")]
    submissions: Vec<String>,
    /// The first of the seeds that scripts or programs are run with [default: a random one, which
    /// is printed]
    #[arg(long)]
    seed: Option<u32>,
    /// The address at which you host the site. Links to failed runs begin with it
    #[arg(long, value_name = "URL")]
    site: Option<String>,
    /// The output format
    #[arg(long, default_value = "text")]
    format: Format,
    /// Write to this file [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
    #[command(flatten)]
    mark: output::ByteOrderMark,
    /// The number of random walks that each stage must pass [default: 3000]
    #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u32).range(1..), help_heading = "Raft challenges")]
    walks: Option<u32>,
    /// Leave out the rules that only cost time, such as when to restart the election timer
    #[arg(long, help_heading = "Raft challenges")]
    no_speed_rules: bool,
    /// Run the submitted programs, which every challenge needs, except for JavaScript in Raft. Each
    /// gets a copy of its files, a minimal environment and limits, but has your permissions
    #[arg(long, help_heading = "Programs")]
    run_programs: bool,
    /// A file that each program gets beside its own, such as a module that you handed out.
    /// Repeatable
    #[arg(long, value_name = "FILE", requires = "run_programs", help_heading = "Programs")]
    library: Vec<PathBuf>,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    /// A table with a row for each submission, and the failed tests below it
    Text,
    /// CSV with a row for each submission and a column for each test
    Csv,
    /// CSV with the scores in the layout that Canvas imports
    Canvas,
    /// CSV with the scores, as the grading worksheet of a Moodle assignment
    Moodle,
    /// One JSON document with the marks of each submission
    Json,
    /// JUnit XML with a test suite for each submission
    Junit,
    /// The results.json of a Gradescope autograder, for one submission
    Gradescope,
}

/// A grader for one kind of exercise.
trait Grader: Sync {
    /// Returns the names of the exercise's tests.
    fn test_names(&self) -> Vec<String>;

    /// Returns the exercise, if its answers are completion codes that may need a student ID.
    fn assignment(&self) -> Option<&Assignment> {
        None
    }

    /// Returns whether `file` looks like an answer, and so is graded in preference to the student's
    /// other files.
    fn is_submission(&self, file: &File) -> bool {
        file.decode_text().is_ok_and(|text| self.is_answer(&text))
    }

    /// Returns whether `file` is only a part of an answer among `all_files`, and so is not graded.
    fn is_module(&self, _file: &File, _all_files: &[File]) -> bool {
        false
    }

    /// Returns whether `text`, such as a table cell, is an answer to this kind of exercise.
    fn is_answer(&self, text: &str) -> bool;

    /// Returns whether a cell may be the remains of an answer that an export has cut short.
    fn is_truncated_answer(&self, _cell: &str) -> bool {
        false
    }

    /// Returns whether an answer may consist of several files, as a program does.
    fn has_several_files(&self) -> bool {
        false
    }

    /// Returns whether the files beside `answer` are parts of it, as a program's data are.
    fn has_parts(&self, _answer: &File) -> bool {
        self.has_several_files()
    }

    /// Returns a result for each test, or an error that explains why the attempt cannot be graded.
    fn grade(&self, attempt: &Attempt) -> Result<GradedWork>;
}

/// One file of a student.
struct Attempt<'a> {
    file: &'a File,
    /// All of the student's files.
    #[cfg_attr(
        not(unix),
        expect(dead_code, reason = "a submission may have several files only if it is a program")
    )]
    all_files: &'a [File],
    /// Decides whether a completion code, given by its exercise and its student ID, can count for
    /// this student.
    ownership: &'a dyn Fn(&str, &str) -> Ownership,
    /// The damage that an export may have done to the student's table cells.
    damage: CellDamage,
}

pub fn grade(options: &Options) -> Result<ExitCode> {
    let sources = input::expand_patterns(&options.submissions);
    let is_count_valid = options.format != Format::Gradescope || sources.len() == 1;
    ensure!(
        is_count_valid,
        "Gradescope's results are those of 1 submission, and {} were given",
        sources.len()
    );

    let mut report = report(options, &sources)?;
    let text = match options.format {
        Format::Text => report.table(),
        Format::Csv => options.mark.prepend_to(report.csv()?),
        Format::Canvas => {
            let gradebook = report.canvas_gradebook();
            report.notes.extend(gradebook.notes);
            options.mark.prepend_to(gradebook.csv)
        }
        Format::Moodle => {
            let worksheet = report.moodle_worksheet();
            report.notes.extend(worksheet.notes);
            options.mark.prepend_to(worksheet.csv)
        }
        Format::Json => report.json()?,
        Format::Junit => junit::xml(&report),
        Format::Gradescope => report.gradescope()?,
    };
    output::write(options.output.as_deref(), &output::escape_controls(&text))?;

    for note in &report.notes {
        output::print_note(note);
    }
    if report.unreadable_count() > 0 {
        output::print_note(format_args!(
            "not read: {} of {} submissions; they have no score",
            report.unreadable_count(),
            report.submissions.len()
        ));
    }

    Ok(if report.submissions.iter().all(GradedSubmission::has_passed) {
        ExitCode::SUCCESS
    } else {
        ExitCode::from(EXIT_NEGATIVE_VERDICT)
    })
}

fn report(options: &Options, sources: &[String]) -> Result<Report> {
    let page_url = options
        .site
        .as_ref()
        .map(|site| format!("{}/play/", site.trim_end_matches('/')))
        .unwrap_or_default();
    let seed = options.seed.unwrap_or_else(random_grading_seed);
    let is_gradescope = options.format == Format::Gradescope;
    let grade_with = |exercise: &str, seed, grader: &dyn Grader| -> Result<Report> {
        let mut notes = Notes::default();
        let (submissions, roster) = submissions::read(sources, grader, is_gradescope, &mut notes)?;
        let mut graded = grade_all(grader, &submissions, &roster, is_gradescope);
        withhold_uncertain_scores(&mut graded, roster.duplicate_groups());

        let mut notes = notes.messages(Lang::En);
        if let [only] = &submissions[..]
            && !is_gradescope
            && only.files.iter().any(submissions::may_list_students)
        {
            notes.push(format!(
                "{} has codes in several lines, and was read as one student's. For a list of \
                 students, use switchyard class, or a table with a header",
                only.name
            ));
        }
        Ok(Report {
            exercise: exercise.to_owned(),
            title: None,
            seed,
            test_names: grader.test_names(),
            submissions: graded,
            notes,
        })
    };

    #[cfg(unix)]
    let program_rules = student_program::ProgramRules {
        is_allowed: options.run_programs,
        libraries: &options.library,
    };
    #[cfg(unix)]
    program_rules.check_libraries()?;

    #[cfg(unix)]
    if let Some(last_stage) = raft::last_stage(&options.exercise) {
        if options.seed.is_some() {
            refuse_flag("--seed has no effect on Raft: every test uses the same seeds");
        }
        let grader = raft::RaftGrader {
            last_stage,
            walks: options.walks.unwrap_or(switchyard_own_raft::WALKS_PER_TEST),
            checks_speed: !options.no_speed_rules,
            program_rules,
            has_links: options.format != Format::Text,
            site: options.site.as_deref(),
            results_by_source: Default::default(),
        };
        return grade_with(&options.exercise, None, &grader);
    }
    if options.walks.is_some() || options.no_speed_rules {
        refuse_flag("--walks and --no-speed-rules are only for raft, and for raft-1 to raft-3");
    }

    // A challenge is one of the Gossip Glomers, for which the student writes a node.
    #[cfg(unix)]
    if let Some(challenge) = switchyard_laboratory::workbench::CHALLENGES
        .iter()
        .find(|challenge| challenge.name == options.exercise)
    {
        return grade_with(
            challenge.name,
            Some(seed),
            &programs::ProgramGrader { challenge: *challenge, seed, rules: program_rules },
        );
    }
    if options.run_programs || !options.library.is_empty() {
        refuse_flag("--run-programs is only for the challenges, whose submissions are programs");
    }

    // In a puzzle, the student configures an experiment with a few choices.
    // A level of "Can you beat the scheduler?" has as few solutions.
    if let Some(key) =
        puzzle::keys().chain(beat::SOURCES.map(|(key, _)| key)).find(|key| *key == options.exercise)
    {
        return grade_with(key, None, &codes::PuzzleGrader(key));
    }

    let assignment = verify::read_assignment(&options.exercise)?;
    let untitled = match assignment.coding() {
        Some(code_exercise) => {
            let tests = &assignment.file().tests;
            grade_with(
                assignment.name(),
                Some(seed),
                &scripts::ScriptGrader::new(code_exercise, tests, seed, &page_url)?,
            )
        }
        None => {
            grade_with(assignment.name(), None, &codes::CodeGrader::new(&assignment, &page_url)?)
        }
    }?;
    let title = assignment.file().title.translate("en");
    let shows_title = assignment.is_custom() && !title.is_empty();
    Ok(Report { title: shows_title.then(|| title.to_owned()), ..untitled })
}

fn refuse_flag(reason: &str) -> ! {
    super::exit_with_usage("grade", clap::error::ErrorKind::ArgumentConflict, reason)
}

/// Returns a random 9-digit seed, far from the seeds that exercises show to students.
fn random_grading_seed() -> u32 {
    100_000_000 + (RandomState::new().hash_one(()) % 900_000_000) as u32
}

/// Grades the submissions on all cores and returns the results in input order.
fn grade_all(
    grader: &dyn Grader,
    submissions: &[Submission],
    roster: &Roster,
    needs_score: bool,
) -> Vec<GradedSubmission> {
    let grade = |submission: &Submission| GradedSubmission {
        name: submission.name.clone(),
        student: roster.students()[submission.student_index].clone(),
        graded_work: best_attempt(grader, submission, roster, needs_score)
            .map_err(|error| format!("{error:#}")),
    };

    // One submission may take a thousand times as long as another, so the threads share a queue.
    let queue = grading_order(submissions);
    let next_position = AtomicUsize::new(0);
    let finished_count = AtomicUsize::new(0);
    let bar = progress::counter(submissions.len() as u64);
    let work = || {
        let mut graded = Vec::new();
        while let Some(&index) = queue.get(next_position.fetch_add(1, Relaxed)) {
            graded.push((index, grade(&submissions[index])));
            finished_count.fetch_add(1, Relaxed);
        }
        graded
    };

    let mut graded: Vec<_> = thread::scope(|scope| {
        let thread_count = super::available_cores().min(submissions.len());
        let workers: Vec<_> = (0..thread_count).map(|_| scope.spawn(work)).collect();
        while !bar.is_hidden() && !workers.iter().all(|worker| worker.is_finished()) {
            progress::update(&bar, finished_count.load(Relaxed) as u64, String::new);
            thread::sleep(PROGRESS_INTERVAL);
        }
        workers
            .into_iter()
            .flat_map(|worker| worker.join().expect("grading does not panic"))
            .collect()
    });
    bar.finish_and_clear();
    graded.sort_by_key(|(index, _)| *index);
    graded.into_iter().map(|(_, submission)| submission).collect()
}

/// Returns the indices of the submissions, with the copies of earlier ones last. A grader may reuse
/// the original's result for a copy, and no core should be idle while it waits for that result.
fn grading_order(submissions: &[Submission]) -> Vec<usize> {
    let mut seen = BTreeSet::new();
    let (originals, copies): (Vec<_>, Vec<_>) = (0..submissions.len()).partition(|&index| {
        let contents: Vec<_> = submissions[index].files.iter().map(|file| &file.bytes).collect();
        seen.insert(contents)
    });
    [originals, copies].concat()
}

/// Removes each score that could be higher if rows that may be the same student were merged.
fn withhold_uncertain_scores(graded: &mut [GradedSubmission], duplicate_groups: &[usize]) {
    let mut possible_scores = vec![0; graded.len()];
    for (submission, &group) in graded.iter().zip(duplicate_groups) {
        let score = submission.graded_work.as_ref().map_or(usize::MAX, GradedWork::score);
        possible_scores[group] = possible_scores[group].max(score);
    }
    for (submission, &group) in graded.iter_mut().zip(duplicate_groups) {
        if submission
            .graded_work
            .as_ref()
            .is_ok_and(|work| !work.has_passed() && work.score() < possible_scores[group])
        {
            submission.graded_work =
                Err("another row may be a better attempt of the same student: correct the ids"
                    .to_owned());
        }
    }
}

/// Returns the best of a student's attempts. Returns an error instead of a score below the maximum
/// if something that was not read may be a better answer, unless the output `needs_score`.
fn best_attempt(
    grader: &dyn Grader,
    Submission { student_index, files, unread, damage, .. }: &Submission,
    roster: &Roster,
    needs_score: bool,
) -> Result<GradedWork> {
    let (answers, mut attempts): (Vec<_>, Vec<_>) = files
        .iter()
        .partition(|file| submissions::is_table_cell(file) || grader.is_submission(file));
    let has_answer = !answers.is_empty();
    let has_parts = answers.iter().any(|answer| grader.has_parts(answer));
    if has_parts {
        attempts.clear();
    }

    let names: Vec<_> = files.iter().map(File::name).collect();
    let refers_elsewhere = answers
        .iter()
        .filter_map(|file| file.decode_text().ok())
        .any(|text| !has_parts && Unread::beside_answer(&text, &names) != Unread::Nothing);
    attempts.retain(|file| {
        file.decode_text()
            .map_or(true, |text| Unread::from_text(&text, &names).withholds_score(has_answer))
    });
    attempts.extend(answers.into_iter().filter(|file| !grader.is_module(file, files)));

    let mut best = None::<GradedWork>;
    let mut read_error = None;
    let ownership = |exercise: &str, id: &str| roster.ownership(*student_index, exercise, id);
    for file in attempts.iter().rev().take(ATTEMPTS_MAX) {
        match grader.grade(&Attempt {
            file,
            all_files: files,
            ownership: &ownership,
            damage: *damage,
        }) {
            Ok(work) if work.has_passed() => return Ok(work),
            Ok(work) => best = best.filter(|best| best.score() >= work.score()).or(Some(work)),
            Err(error) if files.len() > 1 && !submissions::is_table_cell(file) => {
                read_error = read_error.or(Some(error.context(file.name().to_owned())));
            }
            Err(error) => read_error = read_error.or(Some(error)),
        }
    }

    if attempts.len() > ATTEMPTS_MAX {
        read_error = Some(anyhow!("only the last {ATTEMPTS_MAX} files or attempts were graded"));
    } else if read_error.is_none() && refers_elsewhere {
        read_error = Some(anyhow!("the text refers to a file or a link that was not read"));
    } else if read_error.is_none() && unread.withholds_score(has_answer) {
        read_error = Some(anyhow!("{NO_ANSWER}. If it is a file, grade the download of the files"));
    }
    match (best, read_error) {
        (Some(work), None) => Ok(work),
        // Gradescope turns a missing score into 0, and lets the student upload again.
        (Some(work), Some(_)) if needs_score && work.score() > 0 => Ok(work),
        (Some(work), Some(error)) => {
            Err(anyhow!("{error:#}; the rest scores {}/{}", work.score(), work.results.len()))
        }
        (None, Some(error)) => Err(error),
        (None, None) => Ok(GradedWork::failed(grader, "nothing was handed in")),
    }
}
