//! Homework: from one table of jobs, a sheet with other numbers of the same difficulty for each
//! student, and its answers. `timestamps.rs` and `typed.rs` make sheets on other subjects.
//!
//! `difficulty.rs` defines "the same difficulty", `variant_search.rs` searches for such numbers,
//! and `pages.rs` lays out the pages. `bank.rs` writes the sheets as a question bank. The simulator
//! schedules the jobs, as for [`crate::jobs`]. The same table, policies, rules and seed give the
//! same sheets in every version, and more students only add sheets, because a teacher may print the
//! answers weeks after the sheets.
//!
//! ```
//! use switchyard_teaching::homework::{Homework, HomeworkOptions};
//!
//! let mut options = HomeworkOptions::default();
//! options.table = "P1 0 8, P2 1 4, P3 2 9, P4 3 5".to_owned();
//! options.sheets = 2;
//! assert_eq!(Homework::new(&options).unwrap().answers().len(), 2);
//! ```

mod bank;
mod decisions;
mod difficulty;
mod job_rules;
mod pages;
mod periodic;
mod timestamps;
mod typed;
mod roster;
mod rules;
mod solution;
mod variant_search;

use crate::jobs::question::Question;
use crate::jobs::table::{self, CellError, Column, Row};
use crate::jobs::{Job, JobSet, JobTimes, SchedulingMethod, Settings, Solution};
use crate::markup::{Lang, Markup};
use serde::Deserialize;
use serde_json::{Value, json};
use std::num::NonZeroU32;
use std::ops::RangeInclusive;
use switchyard_base::clock::Duration;
use switchyard_questions::{logs, paxos};
use switchyard_scenario::{AdmissionOrder, IoBurst};
use switchyard_text::translate;
use timestamps::TimestampSheet;
use typed::TypedSheet;
use variant_search::VariantSearch;

pub use bank::BankFormat;
pub use pages::format_result;

/// The style sheet of the pages.
pub const STYLE_SHEET: &str = include_str!("homework/paper.css");

/// The maximum number of jobs, so that a sheet can be solved by hand.
const JOBS_MAX: usize = 12;
/// The maximum number of sheets.
const SHEETS_MAX: usize = 500;
/// The maximum number of bars in one Gantt chart, so that it can be drawn by hand.
const BARS_MAX: usize = 60;
/// The maximum size of the job table, in bytes.
const TABLE_BYTES_MAX: usize = 20_000;
/// The maximum length of a printed title or name, in characters.
const NAME_MAX: usize = 80;
/// The default quantum of round robin, in the unit of the sheets.
const DEFAULT_QUANTUM: u32 = 2;
/// The policies of sheets for which neither the teacher nor the question names any.
const DEFAULT_POLICIES: [SchedulingMethod; 3] =
    [SchedulingMethod::Fcfs, SchedulingMethod::Sjf, SchedulingMethod::RoundRobin];

/// The teacher's options for generating homework sheets. A policy or a rule that is left out comes
/// from the sentences in `table`, or else has its default.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct HomeworkOptions {
    /// The jobs, one in each line: name, arrival, burst, and optionally priority and deadline. A
    /// burst such as `3 (2) 2` has I/O. The text may be a whole printed question.
    pub table: String,
    /// Accepted without effect, because the times of a table always keep their unit.
    pub keep_unit: bool,
    /// Whether the sheets ask for Lamport and vector timestamps. `table` then has events such as
    /// `P1: a b c` and messages such as `a -> d`, and the policies and their rules are not read.
    pub timestamps: bool,
    /// The subject of the sheets, and so of `table`. It must be `jobs` if `timestamps` is set.
    pub subject: HomeworkSubject,
    /// The policies to ask about, chosen from fcfs, sjf, srtf, hrrn, rr, priority,
    /// priority-preemptive, edf, mlfq, mlq and lrtf. Under mlq, a job's priority is its level.
    /// The default is fcfs, sjf and rr. Periodic tasks take rm, dm, edf, llf, llf-zero and fp, and by default rm and edf.
    pub policies: Vec<String>,
    /// The quantum of round robin, in the unit of the table. Default: 2.
    pub quantum: Option<f64>,
    /// The quantum that takes the place of 2 if neither `quantum` nor the question gives one.
    pub default_quantum: Option<NonZeroU32>,
    /// Whether, in round robin and mlq, a preempted job queues before one that arrives just then.
    pub preempted_first: Option<bool>,
    /// Whether a larger priority number means a higher priority.
    pub larger_first: Option<bool>,
    /// The time that a context switch takes, in the unit of the table. Default: 0.
    pub context_switch: Option<f64>,
    /// Whether SJF and SRTF compare the next CPU burst instead of the whole job.
    pub next_burst: bool,
    /// Whether a preempted job goes to the back of its queue, under preemptive priority, mlfq and
    /// mlq.
    pub preempted_to_back: bool,
    /// Whether jobs of equal priority take turns of one quantum, under preemptive priority.
    pub equals_take_turns: bool,
    /// Whether the response ratio of HRRN leaves time in I/O out of the wait.
    pub ratio_without_io: bool,
    /// The levels of mlfq and mlq, the highest first: each a quantum, fcfs or sjf. Default: `1 2 4`.
    pub levels: Option<String>,
    /// The number of CPUs, which share one ready queue.
    pub cpus: Option<u32>,
    /// The maximum number of jobs in memory. Default: no limit.
    pub memory_limit: Option<u32>,
    /// The order in which jobs enter memory under that limit.
    pub admission: Option<AdmissionOrder>,
    /// The students' names, one in each line, or a table that has them; each gets a sheet.
    pub students: String,
    /// The number of sheets when there are no names.
    pub sheets: usize,
    /// Whether the sheets are the variants of a question bank, which has as many as are found.
    pub bank: bool,
    /// The random seed. A different seed gives different sheets.
    pub seed: u32,
    /// The heading of each page.
    pub title: String,
    /// The language of pages and errors.
    pub lang: Lang,
}

/// The subject of homework sheets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum HomeworkSubject {
    /// The schedules of jobs that run once.
    #[default]
    Jobs,
    /// The schedules and the analysis of periodic tasks.
    Periodic,
    /// The logs of Raft nodes, one in each line, as the terms of their entries.
    Logs,
    /// A run of Paxos, with a message in each line.
    Paxos,
}

impl Default for HomeworkOptions {
    fn default() -> Self {
        Self {
            table: String::new(),
            keep_unit: false,
            timestamps: false,
            subject: HomeworkSubject::Jobs,
            policies: Vec::new(),
            quantum: None,
            default_quantum: None,
            preempted_first: None,
            larger_first: None,
            context_switch: None,
            next_burst: false,
            preempted_to_back: false,
            equals_take_turns: false,
            ratio_without_io: false,
            levels: None,
            cpus: None,
            memory_limit: None,
            admission: None,
            students: String::new(),
            sheets: 30,
            bank: false,
            seed: 1,
            title: String::new(),
            lang: Lang::En,
        }
    }
}

/// The homework sheets of a class, with their solutions.
#[derive(Clone, Debug)]
pub struct Homework {
    title: String,
    lang: Lang,
    seed: u32,
    questions: Questions,
    /// The guesses and omissions made when reading the table.
    notes: Vec<String>,
}

/// The sheets of a class, by subject.
#[derive(Clone, Debug)]
enum Questions {
    Scheduling {
        /// Invariant: not empty, and in the order of [`SchedulingMethod::ALL`].
        methods: Vec<SchedulingMethod>,
        sheets: Vec<Sheet>,
        /// The search after the last sheet, from which a question bank draws further variants.
        search: Box<VariantSearch>,
    },
    Timestamps(Vec<TimestampSheet>),
    Typed(Vec<TypedSheet>),
}

/// One student's variant of the job table, with its solutions.
#[derive(Clone, Debug)]
struct Sheet {
    /// The sheet number, counted from 1.
    number: usize,
    /// The student's name, or empty if students fill it in themselves.
    student: String,
    job_set: JobSet,
    /// One solution per scheduling method.
    solutions: Vec<Solution>,
}

impl Homework {
    /// Returns notes, in the homework's language, on the guesses and omissions made when reading
    /// the table. The answers are based on that interpretation.
    pub fn notes(&self) -> &[String] {
        &self.notes
    }

    /// Returns the rules in [`HomeworkOptions`] that were changed although no chosen policy uses
    /// them.
    pub fn unused_options(&self) -> Vec<&'static str> {
        let Questions::Scheduling { methods, sheets, .. } = &self.questions else {
            return Vec::new();
        };
        let Some(Sheet { job_set, .. }) = sheets.first() else { return Vec::new() };
        let current = &job_set.settings;
        let defaults = Settings::default();

        let quantum = Duration::from_secs(DEFAULT_QUANTUM.into());
        let uses_priorities = methods.iter().any(|method| {
            *method != SchedulingMethod::Multilevel
                && (method.has_priorities() || current.admits_by_priority())
        });
        let larger_first = current.larger_first && uses_priorities;

        let reverted = [
            ("quantum", Settings { quantum, ..current.clone() }),
            ("preempted_first", Settings { arrival_first: true, ..current.clone() }),
            ("larger_first", Settings { larger_first, ..current.clone() }),
            ("next_burst", Settings { next_burst: defaults.next_burst, ..current.clone() }),
            (
                "preempted_to_back",
                Settings { preempted_to_back: defaults.preempted_to_back, ..current.clone() },
            ),
            ("equals_take_turns", Settings { equals_take_turns: false, ..current.clone() }),
            ("ratio_without_io", Settings { io_counts_as_waiting: true, ..current.clone() }),
            ("levels", Settings { levels: defaults.levels, ..current.clone() }),
        ];
        let methods: Vec<_> = methods
            .iter()
            .map(|method| (method, job_set.scenario(*method).unread_queue_params()))
            .collect();
        let is_unused = |(name, other): &(_, Settings)| {
            other != current
                && methods.iter().all(|(method, ignored_params)| {
                    ignored_params.contains(name) || method.policy(other) == method.policy(current)
                })
        };
        reverted.into_iter().filter(is_unused).map(|(name, _)| name).collect()
    }

    /// Generates the sheets.
    ///
    /// # Errors
    /// Returns an error if the options are invalid or the table has too few variants. The message
    /// is in `options.lang`. Each note on the table follows on a line of its own, because a
    /// misread table may be the cause.
    pub fn new(options: &HomeworkOptions) -> Result<Self, String> {
        let mut notes = Vec::new();
        let generated = match options.subject {
            HomeworkSubject::Jobs if options.timestamps => {
                timestamps::generate(options, &mut notes)
            }
            _ if options.timestamps => {
                let message = options.lang.pick("choose only one subject", "只能选择一种题型");
                Err(message.to_owned())
            }
            HomeworkSubject::Jobs => Self::generate(options, &mut notes),
            HomeworkSubject::Periodic => {
                typed::generate(options, &|order| periodic::sheets(options, order))
            }
            HomeworkSubject::Logs => typed::generate(options, &logs::sheets),
            HomeworkSubject::Paxos => typed::generate(options, &paxos::sheets),
        };

        generated.map_err(|error| {
            notes.insert(0, error);
            notes.join(options.lang.pick("\nnote: ", "\n提示："))
        })
    }

    /// Generates sheets on scheduling, and adds the notes on the table to `notes`.
    fn generate(options: &HomeworkOptions, notes: &mut Vec<String>) -> Result<Self, String> {
        let HomeworkOptions { lang, seed, .. } = *options;
        let text = if options.table.len() <= TABLE_BYTES_MAX { options.table.as_str() } else { "" };
        let mut question = switchyard_text::with_language(lang, || Question::read(text));
        notes.append(&mut question.table.notes);
        notes.extend(periodic::advice(text, lang));
        let (jobs, io) = read_jobs(&question.table.rows, 2..=JOBS_MAX, lang)?;

        let mut stated = options.settle(&mut question)?;
        stated.quanta.truncate(1);
        let mut phrases = stated.describe(lang);
        if options.policies.is_empty() {
            phrases.splice(..0, question.methods.iter().map(|method| method.name(lang).to_owned()));
        }
        if !phrases.is_empty() {
            let phrases = phrases.join(lang.pick("; ", "；"));
            notes.push(translate!(lang, "the question states: {phrases}", "题目规定：{phrases}"));
        }

        if question.methods.is_empty() {
            question.methods.extend(DEFAULT_POLICIES);
        }
        // The order in which the policies are named must not change the sheets.
        let mut methods = SchedulingMethod::ALL.to_vec();
        methods.retain(|method| question.methods.contains(method));
        options.check_columns(&methods, &jobs)?;

        let mut settings = question.rules.to_settings();
        settings.next_burst = options.next_burst;
        // Sheets state this rule, and their answers may be printed much later.
        settings.io_counts_as_waiting = !options.ratio_without_io;
        if let Some(quantum) = options.default_quantum
            && question.rules.quanta.is_empty()
        {
            settings.quantum = Duration::from_secs(quantum.get().into());
        }
        let set = JobSet { jobs, io, settings };
        if let Some(conflict) = methods.iter().find_map(|method| set.conflict(*method, lang)) {
            return Err(conflict.to_owned());
        }
        notes.extend(set.quantum_warning(&methods, lang));
        let mut search =
            VariantSearch::new(set, &methods, seed)
                .ok_or_else(|| {
                    lang.pick(
                        format!(
                            "a Gantt chart has more than {BARS_MAX} bars: choose a larger quantum or shorter jobs"
                        ),
                        format!("甘特图超过 {BARS_MAX} 段，请加大时间片或缩短作业"),
                    )
                })?;
        let mut sheets = Vec::new();
        let names = options.names()?;
        let has_header = options.has_header(&names);
        let count = names.len() - usize::from(has_header);
        for (found, student) in names.into_iter().enumerate() {
            let Some((set, solutions)) = search.next_variant() else {
                bank::note_job_shortage(found, options.bank, lang)?;
                break;
            };
            // A header line in the student list still uses up a variant and a number, so that
            // answers match the sheets that an earlier version printed.
            if found > 0 || !has_header {
                sheets.push(Sheet { number: found + 1, student, job_set: set, solutions });
            }
        }
        let title = options.title_or(lang.pick("CPU scheduling", "处理机调度"));
        let questions = Questions::Scheduling { methods, sheets, search: Box::new(search) };
        let mut homework = Self { title, lang, seed, questions, notes: notes.clone() };
        if options.bank {
            homework.keep_for_bank(count)?;
        }
        Ok(homework)
    }

    /// Returns one page per student, with blanks to fill in.
    pub fn sheets(&self) -> Vec<Markup> {
        match &self.questions {
            Questions::Scheduling { methods, sheets, .. } => {
                sheets.iter().map(|sheet| pages::question_page(self, methods, sheet)).collect()
            }
            Questions::Timestamps(sheets) => {
                sheets.iter().map(|sheet| sheet.question_page(self)).collect()
            }
            Questions::Typed(sheets) => {
                sheets.iter().map(|sheet| sheet.question_page(self)).collect()
            }
        }
    }

    /// Returns one page per sheet, with the worked answers.
    pub fn answers(&self) -> Vec<Markup> {
        match &self.questions {
            Questions::Scheduling { methods, sheets, .. } => {
                sheets.iter().map(|sheet| pages::answer_page(self, methods, sheet)).collect()
            }
            Questions::Timestamps(sheets) => {
                sheets.iter().map(|sheet| sheet.answer_page(self)).collect()
            }
            Questions::Typed(sheets) => {
                sheets.iter().map(|sheet| sheet.answer_page(self)).collect()
            }
        }
    }

    /// Returns `pages` as one HTML document for printing from a browser.
    pub fn html(&self, pages: &[Markup]) -> String {
        let tag = self.lang.pick("en", "zh-CN");
        let title = Markup::Text(self.title.clone());
        let pages: String = pages.iter().map(|page| format!("{page}\n")).collect();
        format!(
            "<!doctype html>\n<html lang=\"{tag}\">\n<meta charset=\"utf-8\">\n\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
             <title>{title}</title>\n<style>\n{STYLE_SHEET}</style>\n<main>\n{pages}</main>\n</html>\n"
        )
    }

    /// Returns the questions and answers of all sheets as JSON.
    pub fn json(&self) -> Value {
        match &self.questions {
            Questions::Scheduling { methods, sheets, .. } => {
                sheets.iter().map(|sheet| sheet_json(methods, sheet)).collect()
            }
            Questions::Timestamps(sheets) => sheets.iter().map(TimestampSheet::json).collect(),
            Questions::Typed(sheets) => sheets.iter().map(TypedSheet::json).collect(),
        }
    }
}

fn sheet_json(methods: &[SchedulingMethod], sheet: &Sheet) -> Value {
    let answer = |(method, solution): (&SchedulingMethod, &Solution)| {
        answer_json(*method, &sheet.job_set, solution)
    };
    let answers: Value = methods.iter().zip(&sheet.solutions).map(answer).collect();
    let jobs = jobs_json(&sheet.job_set);
    json!({ "sheet": sheet.number, "student": sheet.student, "jobs": jobs, "answers": answers })
}

fn jobs_json(set: &JobSet) -> Vec<Value> {
    let job = |job: &Job| {
        json!({
            "name": job.name, "arrival": job.arrival.as_secs_f64(), "burst": job.burst.as_secs_f64(),
            "priority": job.priority, "deadline": job.deadline.map(|deadline| deadline.as_secs_f64()),
        })
    };
    let mut jobs: Vec<_> = set.jobs.iter().map(job).collect();
    if set.has_io() {
        for (job, row) in jobs.iter_mut().zip(table::job_set_rows(set)) {
            job["bursts"] = row[Column::Burst.index()].as_str().into();
        }
    }
    jobs
}

fn answer_json(method: SchedulingMethod, set: &JobSet, solution: &Solution) -> Value {
    let jobs = &set.jobs;
    let schedule = &solution.schedule;
    let job_json = |(job, times): (&Job, &JobTimes)| {
        json!({
            "completion": times.end.as_secs_f64(), "turnaround": times.turnaround.as_secs_f64(),
            "weighted_turnaround": times.weighted_turnaround(job), "wait": times.waiting.as_secs_f64(),
        })
    };
    let bars = schedule.bars.iter();
    let gantt: Value = bars
        .map(|bar| json!([bar.start.as_secs_f64(), bar.end.as_secs_f64(), jobs[bar.job].name]))
        .collect();
    let mean = json!({
        "turnaround": schedule.mean(|times| times.turnaround), "weighted_turnaround": schedule.mean_weighted_turnaround(jobs),
        "wait": schedule.mean(|times| times.waiting),
    });
    let per_job: Value = jobs.iter().zip(&schedule.times).map(job_json).collect();
    let mut answer =
        json!({ "policy": method.key(), "gantt": gantt, "per_job": per_job, "mean": mean });
    if set.settings.memory_limit.is_some() {
        answer["admitted"] = solution.admitted.iter().map(|at| at.as_secs_f64()).collect();
    }
    answer
}

impl HomeworkOptions {
    fn title_or(&self, default: &str) -> String {
        match self.title.trim() {
            "" => default.to_owned(),
            title => title.chars().take(NAME_MAX).collect(),
        }
    }

    /// Returns whether the first of `names` stands for a header in the first line of the list.
    fn has_header(&self, names: &[String]) -> bool {
        names.len() > 1 && crate::class::starts_with_header(&self.students)
    }

    /// Returns the name for each sheet, after an empty one if [`Self::has_header`].
    fn names(&self) -> Result<Vec<String>, String> {
        let students =
            switchyard_text::with_language(self.lang, || roster::students(&self.students))?;
        let mut names: Vec<String> =
            students.iter().map(|name| name.chars().take(NAME_MAX).collect()).collect();
        let has_rows = self.students.trim().lines().count() > 1;
        if has_rows && !names.is_empty() && crate::class::starts_with_header(&self.students) {
            names.insert(0, String::new());
        }
        if names.is_empty() {
            names.resize(self.sheets.min(SHEETS_MAX + 1), String::new());
        }
        if (1..=SHEETS_MAX).contains(&names.len()) {
            Ok(names)
        } else {
            let noun = if self.bank { "variants" } else { "sheets" };
            Err(self.lang.pick(
                format!("expected 1 to {SHEETS_MAX} {noun}"),
                format!("份数应为 1 到 {SHEETS_MAX}"),
            ))
        }
    }
}

/// Reads the job table. A row that the interactive page would skip is an error here, since nobody
/// would notice before printing.
fn read_jobs(
    rows: &[Row],
    counts: RangeInclusive<usize>,
    lang: Lang,
) -> Result<(Vec<Job>, Vec<Vec<IoBurst>>), String> {
    let (parsed, io) = table::parse_jobs_with_io(rows);
    let skipped_row = (0..rows.len()).find(|row| parsed.jobs.iter().all(|(index, _)| index != row));
    if let Some((row, column, cell_error)) = parsed
        .faults
        .first()
        .copied()
        .or(skipped_row.map(|row| (row, Column::Burst, CellError::NoBurst)))
    {
        let expected = match cell_error {
            CellError::NoNumber => lang.pick("a number such as 3 or 2.5", "数字，例如 3 或 2.5"),
            CellError::NoBurst => lang.pick("a number above 0", "大于 0 的数"),
            CellError::NotWhole => lang.pick("a whole number", "整数"),
            CellError::TooEarly => lang.pick("a time after the arrival", "晚于到达时间的时刻"),
        };
        let row = row + 1;
        let column = pages::column_heading(column, lang);
        return Err(lang.pick(
            format!("row {row}, {column}: expected {expected}"),
            format!("第 {row} 行，{column}：应为{expected}"),
        ));
    }

    if counts.contains(&rows.len()) {
        Ok((parsed.jobs.into_iter().map(|(_, job)| job).collect(), io))
    } else {
        let [min, max] = [counts.start(), counts.end()];
        Err(translate!(
            lang,
            "expected a table of {min} to {max} jobs",
            "表中应有 {min} 到 {max} 个作业"
        ))
    }
}
