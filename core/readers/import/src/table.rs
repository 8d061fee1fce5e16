//! Tables of tasks, as files and as pasted text: a task per row, and notes on what is skipped.
//!
//! Each row needs a length. If there is no arrival column, every task arrives at 0 s. Columns are
//! recognised by the names that courses and simulators use (`names.rs`), such as `Process`,
//! `Arrival Time`, `Burst Time (ms)` and `prio`. `shared_unit.rs` gives a unit to bare times, and
//! memory is in megabytes. Result columns (waiting or turnaround times), titles, comments, empty rows and rows
//! of averages are skipped. Task names are kept unchanged.
//!
//! A log may give a start and an end instead of a length. Arrivals that are dates, Unix times or
//! times of day are relative to the earliest one (`conventions.rs`). In `sacct` output
//! (`slurm.rs`), steps and jobs that never started are omitted; `log_formats.rs` recognises other
//! logs. Unknown headings can be mapped to columns (`map.rs`, `chooser.rs`).
//!
//! In errors, `column` is the 1-based index of the cell in its row, and `path` is the column's
//! name.

mod space_separated;
mod bursts;
mod chooser;
mod columns;
mod devices;
mod error;
mod exercise;
mod map;
mod names;
mod number;
mod log_formats;
mod notes;
mod row;
mod shared_unit;
mod sheet;
mod slurm;
mod conventions;
mod unit_notes;
mod units;

use columns::Heading;
use conventions::{Epoch, TableConventions};
use csv::StringRecord;
use notes::{JobAnomaly, Notes};
use row::Row;
use sheet::{Sheet, is_blank_or_divider};
use slurm::RowKind;
use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_base::order::CollectOrdered as _;
use switchyard_plaintext::calendar;
use switchyard_plaintext::invisible::remove_invisible;
use switchyard_scenario::{LISTED_TASKS_MAX, ScenarioError, TaskSpec};
use switchyard_text::{Message, Phrase, message, phrase};

pub(super) use conventions::UNIX_TIME_RANGE;
pub(super) use row::AMOUNT_MAX;
pub(super) use sheet::{is_table, resembles_table};
pub use {
    chooser::ColumnChooser,
    devices::parse_burst_list,
    error::TableError,
    exercise::{heading_column, heading_unit},
    map::ColumnMap,
    number::{NumberError, NumberFormat},
    sheet::{known_column_count, split_rows},
    units::{attach_units, split_unit, unit_symbol},
};

/// The maximum size of a table exported from a course management system, in bytes.
pub const COURSE_EXPORT_BYTES_MAX: usize = 4_000_000;

/// The start of the line above each sheet, when a workbook with several sheets is converted to one
/// text. The sheet's name follows it.
pub const SHEET_MARKER: &str = "# Sheet: ";

/// The tasks read from a table.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Table {
    /// The tasks in the order of their rows, each with its class where a column names one.
    pub tasks: Vec<TaskSpec>,
    /// Notes on the parts of the table that were not read, one sentence each.
    pub notes: Vec<String>,
    /// The units that the times were written in, each once and in seconds.
    pub time_units: Vec<f64>,
    /// The seconds in the unit of an exercise's table, unless all its times are in seconds anyway.
    pub exercise_unit: Option<f64>,
}

/// Reads the tasks of a table: CSV with any usual separator, Markdown, or what a spreadsheet puts
/// on the clipboard.
///
/// ```
/// # mod switchyard { pub use switchyard_import as import; }
/// let table = switchyard::import::table::read("Process\tArrival Time\tBurst Time (ms)\nP1\t0\t5\n").unwrap();
/// assert_eq!((table.tasks[0].name.as_deref(), table.tasks[0].work.to_string()), (Some("P1"), "5ms".to_owned()));
/// ```
///
/// # Errors
/// Returns an error if the table is invalid, with the position of the problem. If the header row is
/// missing, the message suggests one.
pub fn read(text: &str) -> Result<Table, ScenarioError> {
    Ok(read_with_columns(text, &ColumnMap::default())?)
}

/// Returns the note that names the sheet that was chosen from a workbook with several.
pub fn sheet_note(name: &str) -> Message {
    message!(
        "only the sheet {:?} of the workbook is read: to read another, hide the rest",
        "只读取了工作表“{}”：如需读取另一张，请隐藏其余的工作表",
        switchyard_base::hint::truncate_for_message(name)
    )
}

/// The note added when the tasks' memory exceeds what a node can have.
pub(super) const MEMORY_DROPPED_NOTE: Phrase = phrase!(
    "memory is left out, and holds no job back: the jobs used more than a node can have, 4 TB",
    "内存未计入，不会使作业等待：作业使用的内存超过了一个节点的上限 4 TB"
);

/// Reads a table, using the user's `map` to assign headings to columns.
pub fn read_with_columns(text: &str, map: &ColumnMap) -> Result<Table, TableError> {
    read_for(text, map, Purpose::Scenario)
}

/// Reads only the names, arrivals, bursts, priorities and deadlines of a table, and notes its other
/// columns. A second of the result stands for [`Table::exercise_unit`].
pub fn read_exercise(text: &str, map: &ColumnMap) -> Result<Table, TableError> {
    read_for(text, map, Purpose::Exercise)
}

fn read_for(text: &str, map: &ColumnMap, purpose: Purpose) -> Result<Table, TableError> {
    let ParsedTable { tasks, notes, trailing_note, time_units, exercise_unit, .. } =
        parse_table(text, map, purpose)?;
    let notes = notes.into_iter().chain(trailing_note).map(|note| note.to_string()).collect();
    Ok(Table { tasks, notes, time_units, exercise_unit })
}

/// Returns a heading for every column that the reader recognises.
pub fn known_columns() -> impl Iterator<Item = &'static str> {
    names::KNOWN_COLUMNS.iter().map(|(_, headings)| headings[0])
}

/// A table with the further details needed to build a scenario from it.
pub(super) struct ParsedTable {
    pub tasks: Vec<TaskSpec>,
    pub notes: Vec<Message>,
    pub kind: TableKind,
    /// The time at which each task started, if the table records it.
    pub starts: Vec<Option<Time>>,
    /// The number of processors that a line such as `# MaxProcs: 64` above the header states.
    pub processors: Option<u32>,
    pub time_units: Vec<f64>,
    pub exercise_unit: Option<f64>,
    /// The least important note, to be listed after those that arise when the scenario is built.
    pub trailing_note: Option<Message>,
}

/// The use for which a table is read.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Purpose {
    Scenario,
    Exercise,
}

/// The meaning of a table's rows.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum TableKind {
    /// Tasks that run once.
    Tasks,
    /// Jobs that ran on a real machine.
    Log,
    /// Tasks that recur with their period, from their arrival on.
    Periodic,
}

pub(super) fn parse_table(
    text: &str,
    map: &ColumnMap,
    purpose: Purpose,
) -> Result<ParsedTable, TableError> {
    let text = &*remove_invisible(text);
    let mut sheet = Sheet::find(text, map)?;
    name_from_first_column(&mut sheet);
    let mut conventions = TableConventions::from_sheet(&mut sheet);
    if conventions.slurm.as_ref().is_some_and(slurm::SlurmTable::lacks_lengths) {
        return Err(ScenarioError::without_position(phrase!(
            "CPUTime is summed over the allocated processors, which the table does not give: \
                 export Elapsed or AllocCPUS too",
            "CPUTime 是实际分配的各处理器的时间之和，而表中没有处理器数：请同时导出 Elapsed 或 \
                 AllocCPUS"
        ))
        .into());
    }
    let mut notes = Notes::default();
    shared_unit::apply(&mut sheet, &conventions, &mut notes);

    let mut exercise_unit = None;
    if purpose == Purpose::Exercise {
        exercise::drop_columns(&mut sheet, &conventions, &mut notes);
        exercise_unit = exercise::table_unit(&sheet, &conventions);
        conventions.number_format.result_unit = exercise_unit.unwrap_or(1.0);
    }

    let (rows_above_header, _) = sheet.rows();
    for row in &rows_above_header {
        let cells: Vec<_> = row.iter().collect();
        if !is_separator_directive(row) && stated_processors(&cells.join(" ")).is_none() {
            notes.note_skipped(row, &conventions);
        }
    }
    let processors = text.lines().take(sheet::HEAD_LINES_MAX).find_map(stated_processors);
    notes.note_header(&sheet, &conventions);

    let Rows { mut tasks, starts } = read_rows(&sheet, &conventions, &mut notes)?;
    if tasks.is_empty() {
        let reason = phrase!(
            "none of them started, or their submit and run times are unknown",
            "它们都没有开始，或者提交时间和运行时间未知"
        );
        return Err(ScenarioError::without_position(match notes.left_out_count() {
            0 => message!("there are no tasks below the header row", "表头下面没有任务"),
            _ => message!(
                "no job of this file can be run: {reason}",
                "这个文件中没有可以运行的作业：{reason}"
            ),
        })
        .into());
    }

    if conventions.epoch != Epoch::RunStart {
        let first = tasks.iter().map(|task| task.arrival.0).min().unwrap_or_default();
        for task in &mut tasks {
            task.arrival.0 -= first;
        }
    }
    if tasks.iter().any(|task| task.memory > Some(AMOUNT_MAX)) {
        for task in &mut tasks {
            task.memory = None;
        }
        notes.add(MEMORY_DROPPED_NOTE);
    }

    let has_periods = tasks.iter().any(|task| task.period.is_some());
    let kind = if conventions.is_log {
        TableKind::Log
    } else if has_periods && has_phases(&sheet, &tasks) {
        TableKind::Periodic
    } else if conventions.start_rule.is_some() {
        TableKind::Log
    } else {
        TableKind::Tasks
    };
    if has_periods && kind == TableKind::Tasks {
        notes.add(phrase!(
            "each row runs once, and its period only ranks it: call the column of arrivals \
             \"phase\" for tasks that recur",
            "每行只运行一次，周期仅用于排定先后：如果任务按周期重复，请把到达时间的列名改为“相位”"
        ));
    }

    let trailing_note = notes.trailing_note.take();
    let time_units = notes.units.units();
    let notes = notes.into_notes(&tasks, &sheet, &conventions);
    Ok(ParsedTable {
        tasks,
        notes,
        kind,
        starts,
        processors,
        time_units,
        exercise_unit,
        trailing_note,
    })
}

/// Returns the number in a `line` such as `# MaxProcs: 64`, which is borrowed from SWF.
fn stated_processors(line: &str) -> Option<u32> {
    crate::swf::header_number(&[line.trim().strip_prefix('#')?.to_owned()], "MaxProcs")
}

/// The content of the rows below the header.
struct Rows {
    tasks: Vec<TaskSpec>,
    /// The recorded start of each task.
    starts: Vec<Option<Time>>,
}

fn read_rows(
    sheet: &Sheet,
    conventions: &TableConventions,
    notes: &mut Notes,
) -> Result<Rows, ScenarioError> {
    let mut tasks = Vec::new();
    let mut starts = Vec::new();
    let mut priorities = Vec::new();
    let mut ids = BTreeMap::new();
    let mut last_job_id = String::new();
    let mut rows = sheet.data_rows().peekable();
    while let Some(record) = rows.next() {
        let record = record?;
        let row = Row { record: &record, columns: &sheet.columns, conventions };
        let is_last =
            || !matches!(rows.peek(), Some(Ok(next)) if next.iter().any(|cell| !cell.is_empty()));
        if is_blank_or_divider(&record)
            || record == sheet.header
            || record.position().map(csv::Position::line) == conventions.units_line
        {
            continue;
        }
        if row.is_log_entry() && !is_runnable(&row, &mut last_job_id, notes) {
            continue;
        }
        if row.is_comment_or_summary(is_last) {
            notes.note_skipped(&record, conventions);
            continue;
        }

        let bursts = row.bursts()?;
        let mut task = row.to_task(bursts.as_ref().map(|parsed| parsed.bursts.work))?;
        notes.note_row(&row, bursts.as_ref(), &sheet.header);
        task.io_bursts = bursts.map(|parsed| parsed.bursts.io).unwrap_or_default();
        if tasks.len() == LISTED_TASKS_MAX {
            return Err(ScenarioError::without_position(message!(
                "more than {LISTED_TASKS_MAX} tasks",
                "任务超过 {LISTED_TASKS_MAX} 个"
            )));
        }

        if let (Some(id), Some(name)) = (row.cell_text("id"), &task.name)
            && sheet.columns.has("after")
        {
            ids.insert(id.to_owned(), name.clone());
        }
        if conventions.slurm.is_some() {
            priorities.push(row.slurm_priority()?);
        }
        starts.push(row.recorded_start(&task));
        tasks.push(task);
    }

    slurm::rank_priorities(&mut tasks, &priorities);
    resolve_predecessors(&mut tasks, &ids);
    // The list lives as long as the run, and up to half of it would be spare.
    tasks.shrink_to_fit();
    Ok(Rows { tasks, starts })
}

/// Returns whether a log row is a job that can be simulated. `last_job_id` tracks the ID of the
/// last row that was not a job step.
fn is_runnable(row: &Row, last_job_id: &mut String, notes: &mut Notes) -> bool {
    let id = row.cell_text("id");
    let slurm = row.conventions.slurm.as_ref();
    let kind =
        slurm.map_or(RowKind::Job, |slurm| slurm.row_kind(id, row.cell_text("name"), last_job_id));
    // Slurm also lists the steps within each job, which are not jobs themselves.
    if kind == RowKind::Step {
        return false;
    }
    id.unwrap_or_default().clone_into(last_job_id);
    if let Some(reason) = row.skip_reason() {
        notes.count_anomaly(reason);
        return false;
    }
    if row.is_unfinished() {
        notes.count_anomaly(JobAnomaly::Unfinished);
    }
    match kind {
        RowKind::HeterogeneousComponent => notes.count_anomaly(JobAnomaly::HeterogeneousComponent),
        RowKind::StepWithoutJob => notes.count_anomaly(JobAnomaly::StepWithoutJob),
        RowKind::TruncatedId => notes.count_anomaly(JobAnomaly::TruncatedId),
        RowKind::Job | RowKind::Step => {}
    }
    true
}

/// Returns whether the arrivals are the first releases of periodic tasks. If an ordinary arrival
/// column has non-zero times, each row is a single job instead.
fn has_phases(sheet: &Sheet, tasks: &[TaskSpec]) -> bool {
    let Some((index, _)) = sheet.columns.position_of("arrival") else { return true };
    let is_in_first_period =
        |task: &TaskSpec| task.period.is_none_or(|period| task.arrival.0 < period.0);
    let is_release = Heading::parse(&sheet.header[index]).normalised_name.starts_with("release");
    sheet.columns.has("phase")
        || is_release && tasks.iter().all(is_in_first_period)
        || tasks.iter().all(|task| task.arrival.0 == 0)
}

/// Uses the first column for task names if its heading is empty, as is common in spreadsheets, and
/// no other column has names or IDs.
fn name_from_first_column(sheet: &mut Sheet) {
    let is_unnamed =
        !sheet.columns.has("name") && !sheet.columns.has("id") && sheet.header.get(0) == Some("");
    if is_unnamed {
        sheet.columns.set_name_column(0);
    }
}

/// Returns whether `row` is an Excel separator directive such as `sep=;`.
fn is_separator_directive(row: &StringRecord) -> bool {
    row.get(0).is_some_and(|first| first.to_ascii_lowercase().starts_with("sep="))
}

/// Splits each task's `after` list at semicolons or commas, and replaces IDs with task names.
fn resolve_predecessors(tasks: &mut [TaskSpec], ids: &BTreeMap<String, String>) {
    if tasks.iter().all(|task| task.after.is_empty()) {
        return;
    }

    let names: std::collections::BTreeSet<String> =
        tasks.iter().filter_map(|task| task.name.clone()).collect_ordered();
    let resolve = |name: &str| {
        if names.contains(name) {
            name.to_owned()
        } else {
            ids.get(name).map_or_else(|| name.to_owned(), Clone::clone)
        }
    };

    for task in tasks {
        let lists = std::mem::take(&mut task.after);
        for part in lists
            .iter()
            .flat_map(|list| list.split(';'))
            .map(str::trim)
            .filter(|part| !part.is_empty())
        {
            if names.contains(part) {
                task.after.push(part.to_owned())
            } else {
                task.after.extend(
                    part.split(',').map(str::trim).filter(|name| !name.is_empty()).map(resolve),
                )
            }
        }
    }
}
