//! A batch of rows, buffered between a run and the database.

use switchyard_base::clock::{Duration, Time};

/// A value of a row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Cell<'a> {
    /// Nothing.
    Null,
    /// An integer. Larger ones than SQLite has become its largest.
    Integer(i64),
    /// A float.
    Real(f64),
    /// A text.
    Text(&'a str),
}

/// The tables whose rows belong to a run. Their first column is `run`, which a batch leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Table {
    /// The run itself.
    Runs,
    /// Its scenario and its reports.
    Documents,
    /// Of classes and nodes.
    Names,
    /// Each task with its last attempt.
    Tasks,
    /// The other attempts.
    EarlierAttempts,
    /// The events that are kept.
    Events,
    /// Of control nodes.
    RoleChanges,
    /// An outage comes when it begins and again when it ends. The later row replaces the earlier.
    Outages,
    /// Stretches of time grow with the run, so the rows of a batch replace all earlier ones.
    Metrics,
    /// Of a finished run.
    Claims,
}

/// By [`Table`]: the name, and how many columns follow `run`.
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
    /// All of them.
    pub fn all() -> impl Iterator<Item = Self> {
        LAYOUT.into_iter().map(|(table, ..)| table)
    }

    /// Its name in the schema.
    pub fn name(self) -> &'static str {
        LAYOUT[self as usize].1
    }

    /// How many columns follow `run`.
    pub fn width(self) -> usize {
        LAYOUT[self as usize].2
    }
}

/// Rows of several tables. Their texts share one buffer, so a batch that is used again allocates nothing.
#[derive(Default)]
pub struct Batch {
    slots: [Vec<Slot>; LAYOUT.len()],
    texts: String,
}

/// A cell in 16 bytes.
#[derive(Clone, Copy)]
enum Slot {
    Null,
    Integer(i64),
    Real(f64),
    Text { start: usize, length: u32 },
}

impl Batch {
    /// The cells of a table, row after row.
    pub fn cells(&self, table: Table) -> impl ExactSizeIterator<Item = Cell<'_>> {
        (0..self.slots[table as usize].len()).map(move |place| self.cell(table, place))
    }

    /// One of them.
    #[inline]
    pub fn cell(&self, table: Table, place: usize) -> Cell<'_> {
        match self.slots[table as usize][place] {
            Slot::Null => Cell::Null,
            Slot::Integer(number) => Cell::Integer(number),
            Slot::Real(number) => Cell::Real(number),
            Slot::Text { start, length } => Cell::Text(&self.texts[start..start + length as usize]),
        }
    }

    /// The memory that its rows take.
    pub fn bytes(&self) -> usize {
        self.slots.iter().map(|slots| size_of_val(&slots[..])).sum::<usize>() + self.texts.len()
    }

    /// Empties it, and keeps its memory.
    pub fn clear(&mut self) {
        self.slots.iter_mut().for_each(Vec::clear);
        self.texts.clear();
    }

    /// Adds cells; a row may come in several pieces.
    pub(super) fn add(&mut self, table: Table, cells: &[Cell]) {
        self.slots[table as usize].extend(cells.iter().map(|cell| match *cell {
            Cell::Null => Slot::Null,
            Cell::Integer(number) => Slot::Integer(number),
            Cell::Real(number) => Slot::Real(number),
            Cell::Text(text) => {
                let start = self.texts.len();
                self.texts.push_str(text);
                // SQLite refuses a text long before it has 4 GB.
                Slot::Text { start, length: text.floor_char_boundary(u32::MAX as usize) as u32 }
            }
        }));
    }
}

macro_rules! cells {
    ($($kind:ty: |$it:ident| $cell:expr;)+) => {
        $(impl<'a> From<$kind> for Cell<'a> {
            fn from($it: $kind) -> Self {
                $cell
            }
        })+
    };
}

cells! {
    bool: |it| Self::Integer(it.into());
    u16: |it| Self::Integer(it.into());
    u32: |it| Self::Integer(it.into());
    i32: |it| Self::Integer(it.into());
    i64: |it| Self::Integer(it);
    u64: |it| Self::Integer(it.try_into().unwrap_or(i64::MAX));
    Time: |it| it.0.into();
    Duration: |it| it.0.into();
    f64: |it| Self::Real(it);
    &'a str: |it| Self::Text(it);
    &'a String: |it| Self::Text(it);
}

impl<T: Into<Self>> From<Option<T>> for Cell<'_> {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::Null, Into::into)
    }
}

/// Cells out of values of any of these kinds.
macro_rules! row {
    ($($value:expr),+ $(,)?) => { [$($crate::export::database::Cell::from($value)),+] };
}
pub(super) use row;
