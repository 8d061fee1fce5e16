//! Converts between jobs and the text cells of the table that a user types or pastes.
//!
//! Invalid text stays in its cell and is reported with a reason. Rows without a burst (the CPU time
//! needed) are skipped until they have one.

mod columns;
mod paste;

use super::{Job, JobSet, NAME_MAX};
use switchyard_base::clock::{Duration, Time};
use switchyard_import::table::{parse_burst_list, split_unit};
use switchyard_scenario::{Bursts, IoBurst};

pub use {
    columns::{MEANINGS, meaning_name, read_grid},
    paste::PastedTable,
    switchyard_questions::grid::{Grid, GridColumn, GridRow, Meaning},
};

pub(super) use columns::{arrival_like_time_of_day, has_other_unit};

/// A column of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    /// The job's name.
    Name,
    /// The arrival time.
    Arrival,
    /// The CPU time that the job needs.
    Burst,
    /// The job's priority.
    Priority,
    /// The absolute deadline.
    Deadline,
}

/// The reason why a cell is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellError {
    /// The cell is not a number, or the number is too large.
    NoNumber,
    /// The burst is not greater than 0.
    NoBurst,
    /// The priority is not an integer.
    NotWhole,
    /// The deadline is not after the arrival.
    TooEarly,
}

/// A row of texts, in the order of [`Column::ALL`].
pub type Row = [String; 5];

impl Column {
    /// All columns, from left to right.
    pub const ALL: [Self; 5] =
        [Self::Name, Self::Arrival, Self::Burst, Self::Priority, Self::Deadline];

    /// Returns the column's index in a [`Row`].
    pub fn index(self) -> usize {
        self as usize
    }
}

/// The result of parsing a job table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ParsedJobs {
    /// The jobs that can run, each with its row index.
    pub jobs: Vec<(usize, Job)>,
    /// The invalid cells, each as its row index, column and reason.
    pub faults: Vec<(usize, Column, CellError)>,
}

/// Parses a job table. Empty rows are ignored.
pub fn parse_jobs(rows: &[Row]) -> ParsedJobs {
    let (parsed, _) = read_rows(rows, |_| None);
    parsed
}

/// Parses a job table in which a burst may be a list such as `3 (2) 2`. Also returns the I/O bursts
/// of each job that can run.
pub fn parse_jobs_with_io(rows: &[Row]) -> (ParsedJobs, Vec<Vec<IoBurst>>) {
    read_rows(rows, |text| {
        if text.is_empty() {
            return None;
        }
        parse_burst_list(text, |time| parse_micros(time).map(Duration))
    })
}

fn read_rows(
    rows: &[Row],
    parse_bursts: fn(&str) -> Option<Bursts>,
) -> (ParsedJobs, Vec<Vec<IoBurst>>) {
    let mut jobs = Vec::new();
    let mut faults = Vec::new();
    let mut io = Vec::new();
    for (index, row) in rows.iter().enumerate() {
        let text = |column: Column| row[column.index()].trim();
        let mut fault = |column, fault| faults.push((index, column, fault));
        let mut time = |column| match parse_micros(text(column)) {
            Some(micros) => Some(micros),
            None if text(column).is_empty() => None,
            None => {
                fault(column, CellError::NoNumber);
                None
            }
        };

        let arrival = time(Column::Arrival);
        let bursts = parse_bursts(text(Column::Burst));
        let burst =
            bursts.as_ref().map_or_else(|| time(Column::Burst), |bursts| Some(bursts.work.0));
        let deadline = time(Column::Deadline);
        let arrival = Time(arrival.unwrap_or(0));
        let priority = match parse_priority(text(Column::Priority)) {
            None if !text(Column::Priority).is_empty() => {
                fault(Column::Priority, CellError::NotWhole);
                None
            }
            priority => priority,
        };

        if burst == Some(0) {
            fault(Column::Burst, CellError::NoBurst);
        }
        let deadline = deadline.map(Time);
        if deadline.is_some_and(|deadline| deadline <= arrival) {
            fault(Column::Deadline, CellError::TooEarly);
        }

        let Some(burst) = burst.filter(|burst| *burst > 0) else { continue };
        let name = match text(Column::Name) {
            "" => format!("P{}", index + 1),
            name => shorten(name, index, rows),
        };
        let deadline = deadline.filter(|deadline| *deadline > arrival);
        jobs.push((index, Job { name, arrival, burst: Duration(burst), priority, deadline }));
        io.push(bursts.unwrap_or_default().io);
    }
    (ParsedJobs { jobs, faults }, io)
}

/// Cuts the name in the row at `index` to [`NAME_MAX`] characters. If another name then looked the
/// same, the number of the row tells them apart.
fn shorten(name: &str, index: usize, rows: &[Row]) -> String {
    let cut = |name: &str, length| name.chars().take(length).collect::<String>();
    let short = cut(name, NAME_MAX);
    let mut others = rows.iter().map(|row| row[Column::Name.index()].trim());
    if short == name || !others.any(|other| other != name && cut(other, NAME_MAX) == short) {
        return short;
    }
    let number = format!("… {}", index + 1);
    cut(name, NAME_MAX - number.chars().count()) + &number
}

/// Formats the jobs of `set` as table rows, including their I/O bursts.
pub fn job_set_rows(set: &JobSet) -> Vec<Row> {
    set.jobs.iter().enumerate().map(|(index, job)| job_row(job, set.io_of(index))).collect()
}

fn job_row(job: &Job, io: &[IoBurst]) -> Row {
    let bursts =
        Bursts { work: job.burst, io: io.to_vec() }.to_text(|length| format_micros(length.0));
    let bursts = if bursts.is_empty() { format_micros(0) } else { bursts };
    let deadline = job.deadline.map(|deadline| format_micros(deadline.0)).unwrap_or_default();
    let priority = job.priority.map(|priority| priority.to_string()).unwrap_or_default();
    [job.name.clone(), format_micros(job.arrival.0), bursts, priority, deadline]
}

/// Formats a time for the table, without a unit or trailing zeros.
pub fn format_micros(micros: u64) -> String {
    let integer_part = micros / 1_000_000;
    let fraction = micros % 1_000_000;
    match fraction {
        0 => integer_part.to_string(),
        _ => format!("{integer_part}.{fraction:06}").trim_end_matches('0').to_owned(),
    }
}

/// Parses a typed time, with a decimal point or comma, into microseconds.
pub fn parse_micros(text: &str) -> Option<u64> {
    /// The largest number allowed in a table. Simulating this many seconds takes no longer than
    /// simulating ten.
    const NUMBER_MAX: f64 = 1e9;
    let text = text.trim().replace(',', ".");
    let is_decimal =
        !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    if !is_decimal {
        return None;
    }
    let value: f64 = text.parse().ok()?;
    (value <= NUMBER_MAX).then_some((value * 1e6 + 0.5) as u64)
}

/// Returns the seconds in the unit with this `symbol`, such as `ms`.
pub fn unit_seconds(symbol: &str) -> f64 {
    split_unit(&format!("1{symbol}")).map_or(1.0, |(_, seconds)| seconds)
}

/// Parses an integer priority, which spreadsheets may write as `2.0`.
fn parse_priority(text: &str) -> Option<i32> {
    let text = text.replace(',', ".");
    let digits = text.split_once('.').map_or(text.as_str(), |(integer_part, fraction)| {
        if fraction.bytes().all(|byte| byte == b'0') { integer_part } else { "" }
    });
    digits.trim().parse().ok().filter(|number: &i32| number.abs() < super::LOWEST_PRIORITY)
}

/// Splits text pasted from a spreadsheet, a web page or an exercise into rows.
///
/// The times keep the table's unit. Without a header,
/// each line is a row, and a single line such as `P1 0 8, P2 1 4` or `P1 0 8; P2 1 4` is split into
/// rows. The cells are then in the order of [`Column::ALL`], and rows of only one or two numbers
/// have no names. A single number is the burst. Titles and totals are skipped.
pub fn split_pasted_rows(text: &str) -> Vec<Row> {
    super::question::Question::read(text).table.rows
}
