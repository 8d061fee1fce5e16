//! `switchyard homework`: generates exercise sheets and worked answers from a table of jobs, as
//! printable HTML, as JSON, or as a question bank for Moodle or Canvas.

use super::{input, output};
use anyhow::{Error, Result, ensure};
use clap::builder::PossibleValuesParser;
use clap::{Args, ValueEnum};
use std::io::{self, IsTerminal as _, Write as _};
use std::path::PathBuf;
use std::process::ExitCode;
use switchyard_api::homework::{BankFormat, Homework, HomeworkOptions, HomeworkSubject};
use switchyard_api::jobs::periodic::Policy;
use switchyard_api::markup::Lang;
use switchyard_api::scenario::AdmissionOrder;

/// The flags that apply only to jobs that run once.
const JOB_FLAGS: [&str; 14] = [
    "pairs",
    "quantum",
    "preempted_first",
    "larger_first",
    "context_switch",
    "next_burst",
    "preempted_to_back",
    "equals_take_turns",
    "ratio_without_io",
    "levels",
    "cpus",
    "memory_limit",
    "admission",
    "keep_unit",
];

#[derive(Args)]
pub struct Options {
    /// The table of jobs or the whole question, as text, CSV or xlsx; `-` for standard input
    #[arg(required_unless_present = "example")]
    file: Option<String>,
    /// Use a built-in example of the subject instead of a file
    #[arg(long, conflicts_with_all = ["file", "pairs"])]
    example: bool,
    #[command(flatten)]
    columns: input::Columns,
    /// Ask for Lamport and vector timestamps; the file has events instead of jobs
    #[arg(long, group = "subject", conflicts_with = "policy", conflicts_with_all = JOB_FLAGS)]
    timestamps: bool,
    /// Ask about Raft logs; the file has the terms of one node's entries in each line
    #[arg(long, group = "subject", conflicts_with = "policy", conflicts_with_all = JOB_FLAGS)]
    logs: bool,
    /// Ask about a run of Paxos; the file has a message and its receivers in each line
    #[arg(long, group = "subject", conflicts_with = "policy", conflicts_with_all = JOB_FLAGS)]
    paxos: bool,
    /// Ask about periodic tasks; the file has their periods and execution times
    #[arg(long, group = "subject", conflicts_with_all = JOB_FLAGS)]
    periodic: bool,
    /// The policies to work out: fcfs, sjf, srtf, hrrn, round_robin (or rr), priority,
    /// priority-preemptive, edf, mlfq, mlq (the priority is the level), lrtf. Periodic tasks take
    /// edf, and rm, dm, llf, llf-zero and fp (given priorities), which imply --periodic [default:
    /// the question's, or else fcfs,sjf,round_robin, or rm,edf with --periodic]
    #[arg(long, value_name = "LIST", value_delimiter = ',')]
    policy: Vec<String>,
    /// Accepted without effect, because a table always keeps its unit
    #[arg(long)]
    keep_unit: bool,
    #[command(flatten)]
    rules: RuleFlags,
    /// In the response ratio of hrrn, do not count time in I/O as waiting
    #[arg(long)]
    ratio_without_io: bool,
    /// The number of sheets, or of questions in a bank
    #[arg(long, default_value_t = 30, conflicts_with = "students")]
    sheets: usize,
    /// A text or xlsx file with a name in each line, or a table of students; each gets a sheet
    #[arg(long, value_name = "FILE")]
    students: Option<String>,
    /// The random seed; the same seed gives the same sheets
    #[arg(long, default_value_t = 1)]
    seed: u32,
    /// The heading of each page [default: the subject, such as CPU scheduling]
    #[arg(long)]
    title: Option<String>,
    /// The language of the pages
    #[arg(long, visible_alias = "language", default_value = "en")]
    lang: LanguageFlag,
    /// Write only these pages [default: all sheets, then all answers]
    #[arg(long, value_name = "PAGES")]
    only: Option<Pages>,
    /// The output format
    #[arg(long, default_value = "html")]
    format: Format,
    /// Write to this file [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
}

// The flags for the rules of scheduling, each of which wins over a sentence of the question.
#[derive(Args, Default, PartialEq)]
pub struct RuleFlags {
    /// The quantum of round robin, in the unit of the table [default: the question's, or 2]
    #[arg(long)]
    quantum: Option<f64>,
    /// In round robin and mlq, queue a preempted job before one that arrives at that moment
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true)]
    #[arg(default_missing_value = "true")]
    preempted_first: Option<bool>,
    /// Treat a larger number as a higher priority
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true)]
    #[arg(default_missing_value = "true")]
    larger_first: Option<bool>,
    /// The time that a context switch takes, in the unit of the table [default: the question's, or
    /// 0]
    #[arg(long, value_name = "TIME")]
    context_switch: Option<f64>,
    /// Let sjf and srtf compare the next CPU burst instead of the whole job
    #[arg(long)]
    next_burst: bool,
    /// Under priority-preemptive, mlfq and mlq, put a preempted job at the back of its queue
    #[arg(long)]
    preempted_to_back: bool,
    /// Under priority-preemptive, let jobs of equal priority take turns of one quantum
    #[arg(long)]
    equals_take_turns: bool,
    /// The levels of mlfq and mlq, the highest first: each a quantum, fcfs or sjf [default: the
    /// question's, or 1,2,4]
    #[arg(long, value_name = "LIST")]
    levels: Option<String>,
    /// The number of CPUs, which share one ready queue [default: the question's, or 1]
    #[arg(long)]
    cpus: Option<u32>,
    /// The maximum number of jobs in memory [default: the question's, or no limit]
    #[arg(long, value_name = "JOBS")]
    memory_limit: Option<u32>,
    /// The order in which jobs enter memory under --memory-limit [default: the question's, or fcfs]
    #[arg(long, value_name = "ORDER", requires = "memory_limit")]
    #[arg(value_parser = PossibleValuesParser::new(AdmissionOrder::ALL.iter().map(|order| order.key())))]
    admission: Option<String>,
}

#[derive(Clone, Copy, ValueEnum)]
pub enum LanguageFlag {
    /// English
    En,
    /// Chinese
    Zh,
}

#[derive(Clone, Copy, ValueEnum)]
enum Pages {
    /// What students get
    Sheets,
    /// The answers with their working
    Answers,
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    /// Pages to print from a browser
    Html,
    /// The numbers and answers of each sheet
    Json,
    /// A question bank in Moodle XML, which Moodle marks by itself
    Moodle,
    /// A question bank for Canvas, as a zip of QTI 1.2
    Canvas,
}

impl From<LanguageFlag> for Lang {
    fn from(language: LanguageFlag) -> Self {
        match language {
            LanguageFlag::En => Self::En,
            LanguageFlag::Zh => Self::Zh,
        }
    }
}

impl RuleFlags {
    pub fn apply(&self, settings: &mut HomeworkOptions) {
        settings.quantum = self.quantum;
        settings.preempted_first = self.preempted_first;
        settings.larger_first = self.larger_first;
        settings.context_switch = self.context_switch;
        settings.next_burst = self.next_burst;
        settings.preempted_to_back = self.preempted_to_back;
        settings.equals_take_turns = self.equals_take_turns;
        settings.levels.clone_from(&self.levels);
        settings.cpus = self.cpus;
        settings.memory_limit = self.memory_limit;
        settings.admission = self.admission.as_deref().and_then(AdmissionOrder::from_key);
    }
}

impl Options {
    /// Returns whether the sheets are on periodic tasks. EDF alone also schedules jobs.
    fn is_periodic(&self) -> bool {
        let is_only_periodic =
            |key: &String| Policy::from_key(key).is_some_and(|policy| policy != Policy::Edf);
        self.periodic || self.policy.iter().any(is_only_periodic)
    }

    /// Returns the text of the teacher's question, or of the form's example under `--example`.
    fn read_model(&self) -> Result<String> {
        let Some(file) = &self.file else {
            let example = self.example_text();
            let lines = example.replace('\n', "; ");
            output::print_note(format_args!("the example is: {lines}"));
            return Ok(example.to_owned());
        };

        if self.timestamps || self.logs || self.paxos {
            input::read_text_any_encoding(file)
        } else if self.is_periodic() {
            self.columns.read_periodic_table(file)
        } else {
            self.columns.read_job_table(file)
        }
    }

    fn example_text(&self) -> &'static str {
        if self.timestamps {
            "P1: a b c\nP2: d e f\nP3: g h i\nb -> e, f -> i, g -> c"
        } else if self.logs {
            "1 1 2 2 5 5\n1 1 2 2 5\n1 1 2 4\n1 1\n1 1 3 3"
        } else if self.paxos {
            "acceptors: A B C\nP1 wants X\nP2 wants Y\nP1: prepare 1 -> A B\nP1: accept 1 -> A\n\
             P2: prepare 2 -> A C\nP1: accept 1 -> C\nP2: accept 2 -> B C"
        } else if self.is_periodic() {
            "Task Period WCET\nT1 4 1\nT2 6 2\nT3 12 3"
        } else {
            "P1 0 8 3\nP2 1 4 1\nP3 2 9 4\nP4 4 5 2\nP5 7 2 5"
        }
    }
}

pub fn homework(options: &Options) -> Result<ExitCode> {
    let mut settings = HomeworkOptions::default();
    ensure!(
        !matches!((options.format, options.only), (Format::Json, Some(Pages::Sheets))),
        "--only sheets needs --format html, because JSON always has the answers"
    );

    settings.timestamps = options.timestamps;
    settings.keep_unit = options.keep_unit;
    if options.is_periodic() {
        settings.subject = HomeworkSubject::Periodic;
    } else if options.logs {
        settings.subject = HomeworkSubject::Logs;
    } else if options.paxos {
        settings.subject = HomeworkSubject::Paxos;
    }
    settings.table = options.read_model()?;
    settings.students =
        options.students.as_deref().map(input::read_student_list).transpose()?.unwrap_or_default();
    settings.policies.clone_from(&options.policy);
    settings.title = options.title.clone().unwrap_or_default();
    settings.lang = options.lang.into();
    options.rules.apply(&mut settings);
    settings.ratio_without_io = options.ratio_without_io;
    settings.sheets = options.sheets;
    settings.bank = matches!(options.format, Format::Moodle | Format::Canvas);
    settings.seed = options.seed;

    let homework = Homework::new(&settings).map_err(Error::msg)?;
    // The notes say what was guessed or omitted while the table was parsed.
    for note in homework.notes() {
        output::print_note(note);
    }
    for option in homework.unused_options() {
        output::print_note(format_args!(
            "--{} has no effect on this table under the policies of --policy",
            option.replace('_', "-")
        ));
    }
    if matches!((options.format, options.only), (Format::Json, Some(_))) {
        output::print_note("--only has no effect on JSON, which has the questions and the answers");
    }

    let text = match (options.format, options.only) {
        (Format::Moodle, _) => return write_bank(&homework, BankFormat::Moodle, options),
        (Format::Canvas, _) => return write_bank(&homework, BankFormat::Canvas, options),
        (Format::Json, _) => output::to_escaped_json(&homework.json())? + "\n",
        (Format::Html, Some(Pages::Sheets)) => homework.html(&homework.sheets()),
        (Format::Html, Some(Pages::Answers)) => homework.html(&homework.answers()),
        (Format::Html, None) => homework.html(&[homework.sheets(), homework.answers()].concat()),
    };
    output::write(options.output.as_deref(), &output::escape_controls(&text))?;
    Ok(ExitCode::SUCCESS)
}

fn write_bank(homework: &Homework, format: BankFormat, options: &Options) -> Result<ExitCode> {
    ensure!(
        options.only.is_none(),
        "--only needs --format html, because a question bank always has questions and answers"
    );
    ensure!(
        format != BankFormat::Canvas || options.output.is_some() || !io::stdout().is_terminal(),
        "a bank for Canvas is a zip file: name it, as in -o bank.zip"
    );
    if options.students.is_some() {
        output::print_note("a question bank has no names, so --students only sets its size");
    }

    let bank = homework.question_bank(format).map_err(Error::msg)?;
    let mut out = output::open(options.output.as_deref())?;
    out.write_all(&bank)?;
    out.flush()?;
    Ok(ExitCode::SUCCESS)
}
