//! The table of jobs as text: what is typed or pasted, cell by cell, and the plan that it makes.
//!
//! Text that makes no sense yet stays where it was typed, with the reason beside it; rows without a burst wait until they
//! have one.

mod paste;

use super::{Job, JobSet, NAME_MAX, Plan, Rules};
use switchyard_base::clock::{Duration, Time};
use switchyard_import::table::parse_burst_list;
use switchyard_scenario::{Bursts, IoBurst};

#[doc(hidden)]
pub use paste::{PastedTable, TimeUnit};

/// A column of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    /// What the job is called.
    Name,
    /// When it arrives.
    Arrival,
    /// How long it runs.
    Burst,
    /// Which goes first.
    Priority,
    /// When it has to be done.
    Deadline,
}

/// What is wrong with a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// It is no number, or too large a one.
    NoNumber,
    /// A job runs for longer than nothing.
    NoBurst,
    /// A priority is a whole number.
    NotWhole,
    /// The deadline is not after the arrival.
    TooEarly,
}

/// A row of texts, in the order of [`Column::ALL`].
pub type Row = [String; 5];

impl Column {
    /// All, from left to right.
    pub const ALL: [Self; 5] = [Self::Name, Self::Arrival, Self::Burst, Self::Priority, Self::Deadline];

    /// Its place in a row.
    pub fn place(self) -> usize {
        self as usize
    }
}

/// What a table says.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// The jobs that can run, each with the place of its row.
    pub jobs: Vec<(usize, Job)>,
    /// What is wrong, each with its cell.
    pub faults: Vec<(usize, Column, Fault)>,
}

/// Reads a table; rows without any text say nothing.
pub fn read(rows: &[Row]) -> Reading {
    read_rows(rows, |_| None).0
}

/// The same where a burst may be a list such as `3 (2) 2`, with the I/O bursts of each job that can run.
#[doc(hidden)]
pub fn read_with_io(rows: &[Row]) -> (Reading, Vec<Vec<IoBurst>>) {
    read_rows(rows, |text| parse_burst_list(text, |time| micros(time).map(Duration)).filter(|_| !text.is_empty()))
}

fn read_rows(rows: &[Row], listed: fn(&str) -> Option<Bursts>) -> (Reading, Vec<Vec<IoBurst>>) {
    let mut jobs = Vec::new();
    let mut faults = Vec::new();
    let mut io = Vec::new();
    for (place, row) in rows.iter().enumerate() {
        let text = |column: Column| row[column.place()].trim();
        let mut fault = |column, fault| faults.push((place, column, fault));
        let mut time = |column| match micros(text(column)) {
            Some(micros) => Some(micros),
            None if text(column).is_empty() => None,
            None => {
                fault(column, Fault::NoNumber);
                None
            }
        };
        let arrival = time(Column::Arrival);
        let bursts = listed(text(Column::Burst));
        let burst = bursts.as_ref().map_or_else(|| time(Column::Burst), |bursts| Some(bursts.work.0));
        let deadline = time(Column::Deadline);
        let arrival = Time(arrival.unwrap_or(0));
        let priority = match parse_priority(text(Column::Priority)) {
            None if !text(Column::Priority).is_empty() => {
                fault(Column::Priority, Fault::NotWhole);
                None
            }
            priority => priority,
        };
        if burst == Some(0) {
            fault(Column::Burst, Fault::NoBurst);
        }
        let deadline = deadline.map(Time);
        if deadline.is_some_and(|deadline| deadline <= arrival) {
            fault(Column::Deadline, Fault::TooEarly);
        }
        let Some(burst) = burst.filter(|burst| *burst > 0) else { continue };
        let name = match text(Column::Name) {
            "" => format!("P{}", place + 1),
            name => name.chars().take(NAME_MAX).collect(),
        };
        let deadline = deadline.filter(|deadline| *deadline > arrival);
        jobs.push((place, Job { name, arrival, burst: Duration(burst), priority, deadline }));
        io.push(bursts.unwrap_or_default().io);
    }
    (Reading { jobs, faults }, io)
}

/// The rows of a plan.
pub fn rows(plan: &Plan) -> Vec<Row> {
    rows_of(&plan.job_set())
}

/// The same with I/O bursts.
#[doc(hidden)]
pub fn rows_of(set: &JobSet) -> Vec<Row> {
    set.jobs.iter().enumerate().map(|(index, job)| row(job, set.io_of(index))).collect()
}

fn row(job: &Job, io: &[IoBurst]) -> Row {
    let bursts = Bursts { work: job.burst, io: io.to_vec() }.text(|length| number(length.0));
    let bursts = if bursts.is_empty() { number(0) } else { bursts };
    let deadline = job.deadline.map(|deadline| number(deadline.0)).unwrap_or_default();
    let priority = job.priority.map(|priority| priority.to_string()).unwrap_or_default();
    [job.name.clone(), number(job.arrival.0), bursts, priority, deadline]
}

/// A time as the table spells it: without a unit, without needless digits.
pub fn number(micros: u64) -> String {
    let whole = micros / 1_000_000;
    let rest = micros % 1_000_000;
    match rest {
        0 => whole.to_string(),
        _ => format!("{whole}.{rest:06}").trim_end_matches('0').to_owned(),
    }
}

/// A time that was typed: digits, with a point or a comma before the decimals.
pub fn micros(text: &str) -> Option<u64> {
    /// The largest number of a table: a run of so many seconds takes no longer than one of ten.
    const NUMBER_MAX: f64 = 1e9;
    let text = text.trim().replace(',', ".");
    let plain = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    let value: f64 = text.parse().ok().filter(|_| plain)?;
    (value <= NUMBER_MAX).then_some((value * 1e6 + 0.5) as u64)
}

/// A priority: a whole number, as spreadsheets write them, too.
fn parse_priority(text: &str) -> Option<i32> {
    let text = text.replace(',', ".");
    let digits = text
        .split_once('.')
        .map_or(text.as_str(), |(whole, rest)| if rest.bytes().all(|byte| byte == b'0') { whole } else { "" });
    digits.trim().parse().ok().filter(|number: &i32| number.abs() < super::LOWEST_PRIORITY)
}

/// The rows of a text that was pasted: from a spreadsheet, a table of a page, an exercise's text.
///
/// A table whose header names its columns is read as files of tables are ([`switchyard_import::table`]). Without one, lines are
/// rows, and so are `P1 0 8, P2 1 4` and `P1 0 8; P2 1 4` in a single line; the columns have the order of the table, and
/// jobs that are only numbers have no names.
pub fn pasted(text: &str) -> Vec<Row> {
    PastedTable::read(text, TimeUnit::Seconds).rows
}

/// Rules as a link's view carries them, in words of a few characters: `3;after;larger`.
pub fn rules_text(rules: &Rules) -> String {
    let after = if rules.arrival_first { "" } else { ";after" };
    let larger = if rules.larger_first { ";larger" } else { "" };
    format!("{}{after}{larger}", number(rules.quantum.0))
}

/// Reads them back; what is not understood is as by default.
pub fn rules_of(text: &str) -> Rules {
    let words: Vec<_> = text.split(';').collect();
    let quantum = words.first().and_then(|word| micros(word)).filter(|quantum| *quantum > 0);
    Rules {
        quantum: quantum.map_or(Rules::default().quantum, Duration),
        arrival_first: !words.contains(&"after"),
        larger_first: words.contains(&"larger"),
    }
}
