//! The output of Slurm's `sacct`, in columns of fixed width or with `-p` and `-P`: a row for each job, and below it one for
//! each step.
//!
//! Source: sacct(1). A job is `7001`, `7001_4` of an array, or `7001+1` of a heterogeneous job; its steps have `.batch`,
//! `.extern`, `.interactive` or `.0` behind that, and run within it. A cell that is too long for its column ends in `+`.
//!
//! Left out: partitions, reservations and dependencies; the components of a heterogeneous job start one by one.

use super::columns::{Columns, Heading};
use csv::StringRecord;
use std::collections::BTreeSet;
use switchyard_base::order;
use switchyard_scenario::TaskSpec;

/// Heads that only Slurm has.
const SLURM_HEADINGS: [&str; 10] = [
    "jobidraw",
    "alloccpus",
    "reqcpus",
    "ncpus",
    "nnodes",
    "allocnodes",
    "reqmem",
    "alloctres",
    "reqtres",
    "timelimitraw",
];
/// Steps that have a name in place of a number.
const NAMED_STEPS: [&str; 4] = ["batch", "extern", "interactive", "TBD"];
/// How the states begin of jobs that may have had no processors yet, and of those that have not ended.
const UNSTARTED: [&str; 7] = ["PEND", "CANC", "REQU", "REVO", "DEAD", "BOOT", "RESV"];
const UNFINISHED: [&str; 3] = ["RUNN", "SUSP", "RESI"];

/// What is known of a table of Slurm's.
#[derive(Default)]
pub(super) struct SlurmTable {
    /// The place of `State`.
    state: Option<usize>,
    /// The place of `AllocTRES` or `ReqTRES`.
    resources: Option<usize>,
    /// True when the only length is `CPUTime`: that of all processors together.
    pub has_cpu_time: bool,
    /// The ids of the jobs that have a row of their own.
    jobs: BTreeSet<String>,
}

/// What a row is about.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum RowKind {
    Job,
    /// A component of a heterogeneous job.
    Component,
    /// A step of a job that has a row of its own.
    Step,
    /// A step that stands for its job.
    LoneStep,
    /// A job or a step: its id is cut off.
    Truncated,
}

impl SlurmTable {
    /// Tells a table of Slurm's by its header or by the steps among its `ids`, and picks the columns that mean most there.
    pub fn of(header: &StringRecord, columns: &mut Columns, ids: &[String]) -> Option<Self> {
        let words: Vec<String> = header.iter().map(|cell| Heading::of(cell).word).collect();
        let find = |names: &[&str]| names.iter().find_map(|name| words.iter().position(|word| word == name));
        let has = |names: &[&str]| find(names).is_some();
        let length = columns.position_of("length").map_or("elapsed", |(place, _)| &words[place]);
        let is_cpu_time = ["cputime", "cputimeraw"].contains(&length);
        let is_named = has(&SLURM_HEADINGS) || has(&["jobid"]) && has(&["submit", "elapsed", "eligible", "state"]);
        let has_steps = ids.iter().any(|id| id.ends_with(".batch") || id.ends_with(".extern"));
        if !(has_steps || is_named && (is_cpu_time || ["elapsed", "elapsedraw"].contains(&length))) {
            return None;
        }
        let mut has_cpu_time = false;
        match find(&["elapsed", "elapsedraw"]) {
            Some(place) if is_cpu_time => columns.set_unless_mapped("length", Some((place, 1.0))),
            None if is_cpu_time && columns.has("start") && columns.has("end") => {
                columns.set_unless_mapped("length", None)
            }
            _ => has_cpu_time = is_cpu_time,
        }
        if let Some(place) = find(&["alloccpus"]) {
            columns.set_unless_mapped("cpu", Some((place, 1.0)));
        }
        if let Some(place) = find(&["timelimitraw"]).filter(|_| !columns.has("estimate")) {
            columns.set_unless_mapped("estimate", Some((place, 60.0)));
        }
        let resources = find(&["alloctres", "reqtres"]).filter(|_| !columns.has("cpu") || !columns.has("memory"));
        Some(Self { state: find(&["state"]), resources, has_cpu_time, jobs: BTreeSet::new() })
    }

    /// True when the column at `place` is one of those that only this reads.
    pub fn reads_column(&self, place: usize) -> bool {
        [self.state, self.resources].contains(&Some(place))
    }

    /// Learns which jobs have a row.
    pub fn record_job(&mut self, id: &str) {
        if step_of(id).is_none() && !id.ends_with('+') {
            self.jobs.insert(id.to_owned());
        }
    }

    /// What the row with this id and name is, below the job `above`.
    pub fn row_kind(&self, id: Option<&str>, name: Option<&str>, above: &str) -> RowKind {
        let is_named = name.is_some_and(|name| NAMED_STEPS[..2].contains(&name));
        let Some(id) = id else { return if is_named { RowKind::Step } else { RowKind::Job } };
        match (step_of(id), id.strip_suffix('+')) {
            // A spreadsheet writes the job 7001 as 7001.0.
            (Some((job, step)), _) if self.jobs.contains(job) || step == "extern" => RowKind::Step,
            (Some((job, _)), _) if above.strip_suffix(".0") == Some(job) && !id.ends_with(char::is_numeric) => {
                RowKind::Step
            }
            (Some((_, "0")), _) => RowKind::Job,
            (Some(_), _) => RowKind::LoneStep,
            (None, Some(stem)) if is_named || above.starts_with(stem) && !above.ends_with('+') => RowKind::Step,
            (None, Some(_)) => RowKind::Truncated,
            (None, None) if id.contains('+') => RowKind::Component,
            (None, None) => RowKind::Job,
        }
    }

    /// True for the state of a job that may never have had processors, such as `CANCELLED by 1001`.
    pub fn may_be_unstarted(&self, row: &StringRecord) -> bool {
        self.is_in(row, &UNSTARTED)
    }

    pub fn is_unfinished(&self, row: &StringRecord) -> bool {
        self.is_in(row, &UNFINISHED)
    }

    fn is_in(&self, row: &StringRecord, states: &[&str]) -> bool {
        let begins = self.state.and_then(|place| row.get(place)?.get(..4));
        begins.is_some_and(|begins| states.iter().any(|state| state.eq_ignore_ascii_case(begins)))
    }

    /// What `billing=4,cpu=4,mem=16G,node=1` says under `key`.
    pub fn resource<'r>(&self, row: &'r StringRecord, key: &str) -> Option<&'r str> {
        let mut pairs = row.get(self.resources?)?.split(',').filter_map(|pair| pair.split_once('='));
        pairs.find(|(name, amount)| *name == key && !amount.ends_with('+')).map(|(_, amount)| amount)
    }
}

/// The job and the step of a step's id.
fn step_of(id: &str) -> Option<(&str, &str)> {
    let (job, step) = id.split_once('.')?;
    let is_number = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit() || b"_+".contains(&byte));
    (is_number(job) && (is_number(step) || step.ends_with('+') || NAMED_STEPS.contains(&step))).then_some((job, step))
}

/// Slurm's priorities have 32 bits and the largest goes first: each task gets the rank of its own, counted from 0.
pub(super) fn rank_priorities(tasks: &mut [TaskSpec], priorities: &[Option<u32>]) {
    let key = |priority: &u32| u128::from(u32::MAX - priority);
    let mut known: Vec<u128> = priorities.iter().flatten().map(key).collect();
    order::sort(&mut known);
    known.dedup();
    for (task, priority) in tasks.iter_mut().zip(priorities) {
        let rank = priority.as_ref().map(|priority| known.partition_point(|other| *other < key(priority)));
        task.priority = rank.map(|rank| rank.min(1_000_000) as i32);
    }
}

/// Columns of fixed width with tabs between them, by the rule below their header; `None` for any other text. A step
/// leaves cells empty, and a state or a name may have a blank in it.
pub(super) fn fixed_width_to_tabs(text: &str) -> Option<String> {
    let is_rule = |line: &str| line.contains("- -") && line.bytes().all(|byte| b"- ".contains(&byte));
    let is_own = |word: &str| ["JobID", "Elapsed", "Submit", "AllocCPUS", "NCPUS", "NNodes"].contains(&word);
    let mut pairs = text.lines().zip(text.lines().skip(1)).take(super::sheet::HEAD_LINES_MAX);
    let (header, rule) = pairs.find(|(header, rule)| is_rule(rule) && header.split_whitespace().any(is_own))?;
    let gaps: Vec<usize> = rule.trim_end().match_indices("- ").map(|(at, _)| at + 1).collect();
    if header.split_whitespace().count() != gaps.len() + 1 {
        return None;
    }
    let mut cut = String::with_capacity(text.len());
    for line in text.lines() {
        // Slurm counts bytes.
        let is_aligned = gaps.iter().all(|gap| line.as_bytes().get(*gap).is_none_or(|byte| *byte == b' '));
        if is_aligned && line != header {
            cut.extend(line.char_indices().map(|(at, letter)| if gaps.contains(&at) { '\t' } else { letter }));
        } else {
            cut += &line.split_whitespace().collect::<Vec<_>>().join("\t");
        }
        cut.push('\n');
    }
    Some(cut)
}
