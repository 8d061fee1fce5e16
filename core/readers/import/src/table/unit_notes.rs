//! Collects the units that a table's times are written in, and reports the numbers whose unit is a
//! guess.

use super::number::time_unit;
use super::row::{Row, RowBursts};
use super::sheet::Sheet;
use super::units::{split_unit, unit_symbol};
use switchyard_base::hint::truncate_for_message;
use switchyard_text::{Message, message, phrase};

/// The columns of times whose units are compared.
const TIMES: [&str; 9] =
    ["arrival", "length", "deadline", "due", "period", "estimate", "io_every", "io_length", "end"];
/// The index of `length` in [`TIMES`].
const LENGTH: usize = 1;
/// The share of a time that may be rounded away without a note.
const ROUNDING_MAX: f64 = 1e-3;

/// The units of all times that were recorded, from which notes (warnings for the user) are made.
#[derive(Default)]
pub(super) struct UnitNotes {
    /// One entry for each of [`TIMES`].
    columns: [ColumnUnits; TIMES.len()],
    /// Whether any row gives its length as CPU and I/O bursts.
    has_bursts: bool,
    /// The distinct units that bursts without a unit inherited from their job's first CPU burst.
    inherited: Vec<f64>,
    /// The first time that rounding changes by more than [`ROUNDING_MAX`].
    rounded: Option<String>,
}

#[derive(Default)]
struct ColumnUnits {
    /// Whether a number above 0 is read as seconds because it has no unit.
    has_bare_number: bool,
    /// The units that cells or the heading name, each once and in seconds.
    written: Vec<f64>,
}

impl ColumnUnits {
    fn has_other_than_seconds(&self) -> bool {
        self.written.iter().any(|unit| *unit != 1.0)
    }
}

impl UnitNotes {
    /// Records the plain times of a row. If it `has_bursts`, its length is left to
    /// [`Self::record_bursts`].
    pub fn record_times(&mut self, row: &Row, has_bursts: bool) {
        for (units, column) in self.columns.iter_mut().zip(TIMES) {
            if has_bursts && column == "length" {
                continue;
            }
            let cell = row.cell_text(column);
            let Some((cell, (index, column_unit))) = cell.zip(row.columns.position_of(column))
            else {
                continue;
            };
            let number = row.conventions.number_format.parse_number(cell).ok();
            let heading_unit = number.and(row.columns.has_unit(index).then_some(column_unit));
            match heading_unit.or_else(|| split_unit(cell).map(|(_, unit)| unit)) {
                Some(unit) => insert(&mut units.written, unit),
                None => units.has_bare_number |= number > Some(0.0),
            }

            let format = row.conventions.number_format;
            let seconds = format.parse_amount(cell, column_unit, time_unit).unwrap_or(0.0);
            let micros = seconds / format.result_unit * 1e6;
            if (micros - (micros + 0.5).floor()).abs() > micros * ROUNDING_MAX {
                self.rounded.get_or_insert_with(|| truncate_for_message(cell));
            }
        }
    }

    pub fn record_bursts(&mut self, RowBursts { units, .. }: &RowBursts) {
        self.has_bursts = true;
        let length = &mut self.columns[LENGTH];
        for unit in &units.written {
            insert(&mut length.written, *unit);
        }
        if units.has_bare_number {
            match units.inherited_unit {
                Some(unit) => insert(&mut self.inherited, unit),
                None => length.has_bare_number = true,
            }
        }
    }

    /// Returns each unit in which a time was read, once and in seconds.
    pub fn units(&self) -> Vec<f64> {
        let mut units = Vec::new();
        for column in &self.columns {
            for unit in column.written.iter().copied().chain(column.has_bare_number.then_some(1.0))
            {
                insert(&mut units, unit);
            }
        }
        units
    }

    /// Returns notes on mixed units, which are rarely intended: on bursts that inherit a unit, and
    /// on numbers that are read as seconds although others have another unit. A column of plain
    /// times that has numbers both with and without units gets no note.
    pub fn to_notes(&self, sheet: &Sheet) -> Vec<Message> {
        let mut notes = Vec::new();
        if let Some(time) = &self.rounded {
            notes.push(message!(
                "times such as {time:?} are too fine for the simulation's clock, and are rounded: \
                 scale all times up to keep them",
                "“{time}”等时间超出了模拟时钟的精度，已四舍五入：如需保留，请把所有时间按比例放大"
            ));
        }

        for unit in self.inherited.iter().copied().filter(|unit| *unit != 1.0).map(unit_symbol) {
            notes.push(message!(
                "bursts without a unit are read in {unit}, like the first CPU burst of their job",
                "没有写单位的时间段按 {unit} 读取，与该作业的第一段 CPU 时间相同"
            ));
        }
        let length = &self.columns[LENGTH];
        if self.has_bursts && length.has_bare_number && length.has_other_than_seconds() {
            let note = phrase!(
                "bursts without a unit are read as seconds, unlike other bursts: write the unit \
                 behind each number or heading",
                "没有写单位的时间段按秒读取，与其他时间段不同：请在每个数或列名后面写上单位"
            );
            notes.push(note.into());
        }

        let heading = |column: &str| {
            sheet
                .columns
                .position_of(column)
                .map(|(index, _)| truncate_for_message(&sheet.header[index]))
        };
        let columns = self.columns.iter().zip(TIMES);
        let other = columns
            .clone()
            .find(|(units, _)| units.has_other_than_seconds() && !units.has_bare_number);
        let other = other.and_then(|(_, column)| heading(column));
        for (_, column) in
            columns.filter(|(units, _)| units.has_bare_number && units.written.is_empty())
        {
            if let (Some(bare), Some(other)) = (heading(column), &other) {
                notes.push(message!(
                    "the {column} column {bare:?} has no unit and is read as seconds, unlike \
                     {other:?}: write its unit behind its name, such as (ms)",
                    "“{bare}”没有写单位，按秒读取，与“{other}”的单位不同：请在列名后面写上单位，\
                     如 (ms)"
                ));
            }
        }
        notes
    }
}

fn insert(units: &mut Vec<f64>, unit: f64) {
    if !units.contains(&unit) {
        units.push(unit);
    }
}
