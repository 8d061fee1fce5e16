//! A batch of rows, buffered between a run and the database.

use switchyard_base::clock::{Duration, Time};

/// A value of a row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Cell<'a> {
    /// SQL `NULL`.
    Null,
    /// An integer. Values beyond SQLite's range saturate at `i64::MAX`.
    Integer(i64),
    /// A float.
    Real(f64),
    /// A string.
    Text(&'a str),
}

/// The tables whose rows belong to a run. Their first column is `run`, which a batch leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Table {
    /// The run itself.
    Runs,
    /// The run's scenario and reports.
    Documents,
    /// The names of task classes and nodes.
    Names,
    /// Each task with its last attempt.
    Tasks,
    /// The attempts before each task's last one.
    EarlierAttempts,
    /// The recorded events.
    Events,
    /// The role changes of control nodes.
    RoleChanges,
    /// Outages. Each is written when it begins and again when it ends, and the later row replaces
    /// the earlier.
    Outages,
    /// Time series of metrics. Their intervals widen as the run grows, so the rows of a batch
    /// replace all earlier ones.
    Metrics,
    /// The evaluated expectations of a finished run.
    Claims,
}

/// Each table's name and its number of columns after `run`, indexed by [`Table`].
const LAYOUT: [(Table, &str, usize); 10] = [
    (Table::Runs, "runs", 12),
    (Table::Documents, "documents", 2),
    (Table::Names, "names", 3),
    (Table::Tasks, "task_rows", 20),
    (Table::EarlierAttempts, "earlier_attempts", 11),
    (Table::Events, "event_rows", 4),
    (Table::RoleChanges, "role_changes", 5),
    (Table::Outages, "outages", 6),
    (Table::Metrics, "metric_rows", 4),
    (Table::Claims, "claims", 5),
];

impl Table {
    /// Returns all tables.
    pub fn all() -> impl Iterator<Item = Self> {
        LAYOUT.into_iter().map(|(table, ..)| table)
    }

    /// Returns the table's name in the schema.
    pub fn name(self) -> &'static str {
        let (_, name, _) = LAYOUT[self as usize];
        name
    }

    /// Returns the number of columns after `run`.
    pub fn column_count(self) -> usize {
        let (.., column_count) = LAYOUT[self as usize];
        column_count
    }
}

/// Buffered rows of several tables. Their strings share one buffer, so a reused batch does not
/// allocate.
#[derive(Default)]
pub struct Batch {
    slots: [Vec<Slot>; LAYOUT.len()],
    texts: String,
}

/// The 16-byte stored form of a `Cell`. A string is a range of `Batch::texts`.
#[derive(Clone, Copy)]
enum Slot {
    Null,
    Integer(i64),
    Real(f64),
    Text { start: usize, length: u32 },
}

impl Batch {
    /// Returns the cells of `table` in row-major order.
    pub fn cells(&self, table: Table) -> impl ExactSizeIterator<Item = Cell<'_>> {
        (0..self.slots[table as usize].len()).map(move |index| self.cell(table, index))
    }

    /// Returns the cell of `table` at `index`, counted in row-major order.
    #[inline]
    pub fn cell(&self, table: Table, index: usize) -> Cell<'_> {
        match self.slots[table as usize][index] {
            Slot::Null => Cell::Null,
            Slot::Integer(number) => Cell::Integer(number),
            Slot::Real(number) => Cell::Real(number),
            Slot::Text { start, length } => Cell::Text(&self.texts[start..start + length as usize]),
        }
    }

    /// Returns the memory used by the rows, in bytes.
    pub fn size_bytes(&self) -> usize {
        self.slots.iter().map(|slots| size_of_val(&slots[..])).sum::<usize>() + self.texts.len()
    }

    /// Removes all rows and keeps the allocated memory.
    pub fn clear(&mut self) {
        for slots in &mut self.slots {
            slots.clear();
        }
        self.texts.clear();
    }

    /// Appends `cells` to `table`. One row may be added in several calls.
    pub(super) fn add(&mut self, table: Table, cells: &[Cell]) {
        self.slots[table as usize].extend(cells.iter().map(|cell| match *cell {
            Cell::Null => Slot::Null,
            Cell::Integer(number) => Slot::Integer(number),
            Cell::Real(number) => Slot::Real(number),
            Cell::Text(text) => {
                let start = self.texts.len();
                self.texts.push_str(text);
                // Truncation is harmless: SQLite rejects strings far shorter than 4 GB.
                Slot::Text { start, length: text.floor_char_boundary(u32::MAX as usize) as u32 }
            }
        }));
    }
}

/// Implements `From` for `Cell`, from rows of `source type: conversion;`.
macro_rules! cells {
    ($($kind:ty: |$value:ident| $cell:expr;)+) => {
        $(impl<'a> From<$kind> for Cell<'a> {
            fn from($value: $kind) -> Self {
                $cell
            }
        })+
    };
}

cells! {
    bool: |value| Self::Integer(value.into());
    u16: |value| Self::Integer(value.into());
    u32: |value| Self::Integer(value.into());
    i32: |value| Self::Integer(value.into());
    i64: |value| Self::Integer(value);
    u64: |value| Self::Integer(value.try_into().unwrap_or(i64::MAX));
    Time: |value| value.0.into();
    Duration: |value| value.0.into();
    f64: |value| Self::Real(value);
    &'a str: |value| Self::Text(value);
    &'a String: |value| Self::Text(value);
}

impl<T: Into<Self>> From<Option<T>> for Cell<'_> {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::Null, Into::into)
    }
}

/// Builds an array of cells from values of any types that convert to `Cell`.
macro_rules! row {
    ($($value:expr),+ $(,)?) => { [$($crate::export::database::Cell::from($value)),+] };
}
pub(super) use row;
