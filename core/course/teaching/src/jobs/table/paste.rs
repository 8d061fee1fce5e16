//! Turns a pasted text into the rows of the table of jobs, whose numbers have no unit.

use super::{Column, Row, job_row, parse_micros};
use crate::jobs::Job;
use switchyard_base::hint::truncate_for_message;
use switchyard_import::table::{
    ColumnMap, MappedTable, TableError, attach_units, known_column_count, read_exercise,
    split_unit, unit_symbol,
};
use switchyard_text::localise;

/// The separators of cells, in the order in which they are tried before blanks.
const SEPARATORS: [char; 4] = ['\t', '|', ';', ','];

/// The unit that the numbers of a table with a header are converted to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum TimeUnit {
    /// `9 ms` becomes 0.009. This is the default for homework sheets, because they must be the same
    /// in every version.
    Seconds,
    /// `9 ms` becomes 9. Of several units, the one nearest to a second is kept.
    AsWritten,
}

/// The rows of a pasted text.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PastedTable {
    /// One row for each job.
    pub rows: Vec<Row>,
    /// One sentence for each thing that was guessed or left out.
    pub notes: Vec<String>,
    /// Whether the times were converted to seconds from another unit.
    is_converted: bool,
}

impl PastedTable {
    /// Reads a text with or without a header, as [`super::split_pasted_rows`] describes.
    pub fn read(text: &str, unit: TimeUnit) -> Self {
        let map = ColumnMap::default();
        Self::with_header(text, &map, unit).unwrap_or_else(|TableError { error, .. }| {
            let mut table = Self::without_header(text);
            if known_column_count(text, &map) > 1 {
                let note = localise!(
                    "the headings are ignored, and the cells are read as name, arrival, burst, \
                     priority and deadline, because of this error: {error}",
                    "表头未被采用，各列依次按名称、到达时间、运行时间、优先级、截止时间读取，\
                     原因是：{error}"
                );
                table.notes.insert(0, note);
            }
            table
        })
    }

    /// Reads a table whose headings are known or in `map`.
    ///
    /// # Errors
    /// Returns an error if a column is missing or a cell cannot be read.
    pub fn with_header(text: &str, map: &ColumnMap, unit: TimeUnit) -> Result<Self, TableError> {
        let keeps_unit = unit == TimeUnit::AsWritten;
        let MappedTable { mut table, additions, exercise_unit, .. } =
            read_exercise(text, map, keeps_unit)?;
        let shown_unit = if keeps_unit { exercise_unit.unwrap_or(1.0) } else { 1.0 };
        if exercise_unit.is_some() {
            table.notes.insert(0, unit_note(shown_unit));
        }

        let mut rows = Vec::new();
        for (index, task) in table.tasks.iter().enumerate() {
            // The table's tasks are all in workload source 0.
            rows.push(job_row(&Job::from_task(task), additions.io_bursts(0, index)));
        }
        let is_converted = exercise_unit.is_some_and(|unit| unit != shown_unit);
        Ok(Self { rows, notes: table.notes, is_converted })
    }

    /// Returns the notes for a teacher, who can choose to keep the table's unit.
    pub fn homework_notes(&self) -> Vec<String> {
        let mut notes = self.notes.clone();
        if self.is_converted {
            let advice = localise!(
                "the times were converted to seconds: to avoid that, choose \"Keep the table's \
                 unit\" (--keep-unit)",
                "时间已换算成秒：如不想换算，请选择“保留表中的单位”（--keep-unit）"
            );
            notes.insert(0, advice);
        }
        notes
    }

    /// Returns the rows as lines that [`Self::read`] takes without a header.
    pub fn to_text(&self) -> String {
        self.rows.iter().map(|row| row.join("\t") + "\n").collect()
    }

    fn without_header(text: &str) -> Self {
        // Join each number and its unit (`9 ms`), so that the blank does not split the cell.
        let attach = |line: &str| {
            if line.contains(SEPARATORS) { line.to_owned() } else { attach_units(line) }
        };
        let lines: Vec<_> = split_lines(text).into_iter().map(attach).collect();
        let lines: Vec<_> =
            lines.iter().map(|line| cells(line)).filter(|cells| !cells.is_empty()).collect();

        // Without names the first number is an arrival.
        let is_time = |cell: &&str| {
            parse_micros(split_unit(cell).map_or(cell, |(number, _)| number)).is_some()
        };
        let is_nameless =
            lines.first().is_some_and(|first| first.len() < 3 && first.iter().all(is_time));
        let to_row = |cells: &Vec<&str>| {
            let mut row = Row::default();
            for (target, cell) in row.iter_mut().skip(usize::from(is_nameless)).zip(cells) {
                target.push_str(cell);
            }
            row
        };
        let rows: Vec<_> = lines.iter().map(to_row).collect();

        // Times in mixed units are left unchanged, so that the table marks their cells as invalid.
        let (rows, mut notes) = match Self::without_shared_unit(rows.clone()) {
            Some((rows, unit)) => (rows, vec![unit_note(unit)]),
            None => (rows, Vec::new()),
        };

        let width = Column::ALL.len() - usize::from(is_nameless);
        let mut surplus = lines.iter().flat_map(|cells| cells.iter().skip(width));
        if let Some(cell) = surplus.find(|cell| !cell.is_empty()) {
            notes.push(localise!(
                "cells after the deadline, such as {:?}, are not used",
                "截止时间之后的单元格（如“{}”）未使用",
                truncate_for_message(cell)
            ));
        }
        let mut words = rows
            .iter()
            .flat_map(|row| &row[1..])
            .flat_map(|cell| cell.split(|ch: char| !ch.is_ascii_digit() && ch != ',' && ch != '.'));
        if let Some(number) = words.find(|word| may_have_thousands(word)) {
            notes.push(localise!(
                "the comma in {number} is read as a decimal point: write thousands without it",
                "{number} 中的逗号按小数点读取：如果它是千位分隔符，请去掉"
            ));
        }
        Self { rows, notes, is_converted: false }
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

/// Returns whether the comma of `number` could separate thousands, as in `1,500`.
fn may_have_thousands(number: &str) -> bool {
    number.split_once(',').is_some_and(|(whole, fraction)| {
        (1..=3).contains(&whole.len()) && !whole.starts_with('0') && fraction.len() == 3
    })
}

fn unit_note(seconds: f64) -> String {
    localise!(
        "all times are shown in the unit {}, which also applies to the quantum and to a context switch",
        "所有时间都以 {} 为单位显示，时间片和切换开销也用这个单位",
        unit_symbol(seconds).replace("us", "μs")
    )
}

fn split_lines(text: &str) -> Vec<&str> {
    let lines: Vec<_> = text.lines().filter(|line| !line.trim().is_empty()).collect();
    let [line] = lines[..] else { return lines };
    for separator in [';', ','] {
        let parts: Vec<_> =
            line.split(separator).map(str::trim).filter(|part| !part.is_empty()).collect();
        if parts.len() > 1 && parts.iter().all(|part| part.split_whitespace().count() > 1) {
            return parts;
        }
    }
    lines
}

/// Splits `line` at tabs, or else at pipes, semicolons, commas or spaces. A horizontal rule has no
/// cells.
pub(super) fn cells(line: &str) -> Vec<&str> {
    let line = line.trim_matches([' ', '\r', '|']);
    if line.chars().all(|ch| "|-+:=,; \t".contains(ch)) {
        return Vec::new();
    }
    let separator = SEPARATORS.into_iter().find(|separator| line.contains(*separator));
    match separator {
        Some(separator) => {
            line.split(separator).map(|cell| cell.trim().trim_matches('"')).collect()
        }
        None => split_with_burst_list(line).unwrap_or_else(|| line.split_whitespace().collect()),
    }
}

/// Splits a line such as `P1 0 3 (2) 2 1` into cells. The burst list ends with the number after the
/// last parenthesis.
fn split_with_burst_list(line: &str) -> Option<Vec<&str>> {
    let (name, rest) = line.split_once(' ')?;
    let (arrival, rest) = rest.trim_start().split_once(' ')?;
    let after_io = rest.rsplit_once([')', '）'])?.1.trim_start();
    let others = after_io.split_once(' ').map_or("", |(_, others)| others);
    Some(
        [name, arrival, rest[..rest.len() - others.len()].trim()]
            .into_iter()
            .chain(others.split_whitespace())
            .collect(),
    )
}
