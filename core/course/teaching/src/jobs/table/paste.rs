//! Turns a pasted text into the rows of the table of jobs, whose numbers have no unit.

use super::columns::{self, meaning_name};
use super::{Column, Row, format_micros, job_row, parse_jobs_with_io, parse_micros};
use crate::jobs::Job;
use switchyard_import::table::{
    ColumnMap, TableError, attach_units, read_exercise, split_unit, unit_symbol,
};
use switchyard_questions::grid::{Grid, GridRow, Meaning};
use switchyard_text::{message, selected_language};

/// The rows of a pasted text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PastedTable {
    /// One row for each job.
    pub rows: Vec<Row>,
    /// One sentence for each thing that was guessed or left out.
    pub notes: Vec<String>,
    /// Whether a note says more than the unit of the times.
    pub has_doubts: bool,
    /// The symbol of the unit of all times, such as `ms`, if the text names or implies one.
    pub unit: Option<&'static str>,
}

impl PastedTable {
    /// Reads the jobs of a grid. `stated_unit` is the unit that a sentence gives to its times.
    pub(in crate::jobs) fn from_grid(grid: &Grid, stated_unit: Option<&'static str>) -> Self {
        let stated_unit = if columns::names_unit(grid) { None } else { stated_unit };
        let has_clock_times =
            grid.tasks().flat_map(|row| row.cells.iter().skip(1)).any(|cell| cell.contains(':'));
        let has_bursts_in_parts = [Meaning::Io, Meaning::Start, Meaning::End]
            .iter()
            .any(|it| grid.column_of(*it).is_some());
        let mut table = Self::from_cells(grid);
        if (grid.has_headings() || has_clock_times || has_bursts_in_parts) && !table.rows.is_empty()
        {
            match Self::with_header(
                &columns::to_importable(grid, stated_unit),
                &ColumnMap::default(),
            ) {
                Ok(mut imported) if imported.rows.len() == table.rows.len() => {
                    for ([name, ..], [given, ..]) in imported.rows.iter_mut().zip(table.rows) {
                        *name = given;
                    }
                    table = imported;
                }
                // A row has no times, and the table shows it as it is.
                Ok(_) => table.has_doubts = true,
                // An invalid cell stays in the table, which marks it.
                Err(_) if !parse_jobs_with_io(&table.rows).0.faults.is_empty() => {}
                Err(TableError { error, .. }) => table.add_doubt(error.message.into()),
            }
        }

        // The importer names no unit if all times are in seconds.
        if table.unit.is_none() && (stated_unit.is_some() || columns::names_unit(grid)) {
            table.unit = Some(stated_unit.unwrap_or("s"));
        }
        if let Some(arrival) = columns::arrival_like_time_of_day(grid) {
            table.add_doubt(
                message!(
                    "the arrival {arrival} is read as a number: write a time of day with a colon",
                    "到达时间 {arrival} 已按数值读取：如果它是时刻，请用冒号书写"
                )
                .into(),
            );
        }
        for doubt in grid.doubts(meaning_name, selected_language()) {
            table.add_doubt(doubt);
        }
        table
    }

    /// Reads a table whose headings are known or in `map`.
    ///
    /// # Errors
    /// Returns an error if a column is missing or a cell cannot be read.
    pub fn with_header(text: &str, map: &ColumnMap) -> Result<Self, TableError> {
        let mut table = read_exercise(text, map)?;
        let exercise_unit = table.exercise_unit;
        let has_doubts = !table.notes.is_empty();
        if let Some(unit) = exercise_unit {
            table.notes.insert(0, unit_note(unit));
        }

        let mut rows = Vec::new();
        for task in &table.tasks {
            rows.push(job_row(&Job::from_task(task), &task.io_bursts));
        }
        Ok(Self { rows, notes: table.notes, has_doubts, unit: exercise_unit.map(unit_symbol) })
    }

    /// Returns the rows as lines that [`super::read_grid`] takes without a header.
    pub fn to_text(&self) -> String {
        self.rows.iter().map(|row| row.join("\t") + "\n").collect()
    }

    /// Copies the cells of `grid`, without converting them.
    fn from_cells(grid: &Grid) -> Self {
        let units = columns::units(grid);
        let rows: Vec<_> = grid.tasks().map(|task| copy_cells(grid, task, &units)).collect();
        // Times in mixed units are left unchanged, so that the table marks their cells as invalid.
        let (mut rows, notes, unit) = match Self::without_shared_unit(rows.clone()) {
            Some((rows, unit)) => (rows, vec![unit_note(unit)], Some(unit_symbol(unit))),
            None => (rows, Vec::new(), None),
        };

        let mut words = rows
            .iter()
            .flat_map(|row| &row[1..])
            .flat_map(|cell| cell.split(|ch: char| !ch.is_ascii_digit() && ch != ',' && ch != '.'));
        let doubt = words.find(|word| may_have_thousands(word)).map(|number| {
            message!(
                "the comma in {number} is read as a decimal point: write thousands without it",
                "{number} 中的逗号按小数点读取：如果它是千位分隔符，请去掉"
            )
        });

        if grid.column_of(Meaning::Deadline).is_some() {
            for row in &mut rows {
                let arrival = parse_micros(&row[Column::Arrival.index()]).unwrap_or(0);
                let deadline = &mut row[Column::Deadline.index()];
                if let Some(length) = parse_micros(deadline) {
                    *deadline = format_micros(arrival + length);
                }
            }
        }

        let mut table = Self { rows, notes, has_doubts: false, unit };
        if let Some(doubt) = doubt {
            table.add_doubt(doubt.into());
        }
        table
    }

    fn add_doubt(&mut self, doubt: String) {
        self.notes.push(doubt);
        self.has_doubts = true;
    }

    /// Removes the unit from all times, and also returns its size in seconds. Returns `None` unless
    /// the rows name exactly one.
    fn without_shared_unit(mut rows: Vec<Row>) -> Option<(Vec<Row>, f64)> {
        const DELIMITERS: [char; 5] = [' ', '(', ')', '（', '）'];
        let mut shared = None;
        for row in &mut rows {
            for column in [Column::Arrival, Column::Burst, Column::Deadline] {
                let cell = &mut row[column.index()];
                for piece in attach_units(&std::mem::take(cell)).split_inclusive(DELIMITERS) {
                    let word = piece.trim_end_matches(DELIMITERS);
                    match split_unit(word).filter(|(number, _)| parse_micros(number).is_some()) {
                        Some((_, unit)) if *shared.get_or_insert(unit) != unit => return None,
                        Some((number, _)) => cell.extend([number, &piece[word.len()..]]),
                        None => cell.push_str(piece),
                    }
                }
            }
        }
        Some((rows, shared?))
    }
}

/// Returns the cells of a job. `units` has the unit of each column of `grid`.
fn copy_cells(grid: &Grid, job: &GridRow, units: &[Option<&str>]) -> Row {
    let mut row = Row::default();
    for (meaning, column) in [
        (Meaning::Name, Column::Name),
        (Meaning::Arrival, Column::Arrival),
        (Meaning::Work, Column::Burst),
        (Meaning::Priority, Column::Priority),
        (Meaning::AbsoluteDeadline, Column::Deadline),
        (Meaning::Deadline, Column::Deadline),
    ] {
        let Some(index) = grid.column_of(meaning) else { continue };
        let cell = columns::cell(grid, job, index);
        let unit = if parse_micros(cell).is_some() { units[index] } else { None };
        row[column.index()] = format!("{cell}{}", unit.unwrap_or_default());
    }
    row
}

/// Returns whether the comma of `number` could separate thousands, as in `1,500`.
fn may_have_thousands(number: &str) -> bool {
    number.split_once(',').is_some_and(|(whole, fraction)| {
        (1..=3).contains(&whole.len()) && !whole.starts_with('0') && fraction.len() == 3
    })
}

fn unit_note(seconds: f64) -> String {
    message!(
        "all times are shown in the unit {}, which also applies to the quantum and to a context switch",
        "所有时间都以{}为单位显示，时间片和切换开销也用这个单位",
        unit_name(unit_symbol(seconds))
    ).into()
}

/// Returns the unit with this `symbol` as a note writes it. Chinese notes use words.
fn unit_name(symbol: &str) -> String {
    let chinese = match symbol {
        "h" => "小时",
        "min" => "分钟",
        "s" => "秒",
        "ms" => "毫秒",
        "us" => "微秒",
        other => other,
    };
    selected_language().pick(&*symbol.replace("us", "μs"), chinese).to_owned()
}
