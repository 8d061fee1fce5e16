//! Rows on their way from the run's thread to the one that writes them.

use rusqlite::types::{Assign, ValueRef};
use rusqlite::{Connection, ToSql, TransactionBehavior, params};
use std::borrow::Cow;
use switchyard::clock::{Duration, Time};

/// Rows of one statement: SQLite then opens the table once for all of them.
const AT_ONCE: usize = 32;

pub enum Cell {
    Null,
    Integer(i64),
    Real(f64),
    Text(Cow<'static, str>),
}

/// The tables whose rows belong to a run.
#[derive(Clone, Copy)]
pub enum Table {
    Documents,
    Names,
    Tasks,
    EarlierAttempts,
    Events,
    RoleChanges,
    Outages,
    Metrics,
    Claims,
}

/// By [`Table`]: the name, and how many columns follow `run`.
pub const TABLES: [(&str, usize); 9] = [
    ("documents", 2),
    ("names", 3),
    ("task_rows", 20),
    ("earlier_attempts", 11),
    ("event_rows", 4),
    ("role_changes", 5),
    ("outages", 6),
    ("metric_rows", 4),
    ("claims", 5),
];

/// What one transaction adds.
#[derive(Default)]
pub struct Batch {
    cells: [Vec<Cell>; TABLES.len()],
}

/// How far the run is with a batch.
pub struct Reached {
    pub state: &'static str,
    pub now: Time,
    pub events: u64,
    pub fingerprint: String,
    pub claims_met: Option<bool>,
}

impl Batch {
    /// Adds cells; a row may come in several pieces.
    pub fn add<const N: usize>(&mut self, table: Table, cells: [Cell; N]) {
        self.cells[table as usize].extend(cells);
    }

    pub fn cells(&self) -> usize {
        self.cells.iter().map(Vec::len).sum()
    }

    pub fn write(&self, db: &mut Connection, run: i64, reached: &Reached) -> rusqlite::Result<()> {
        let change = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
        if !self.cells[Table::Metrics as usize].is_empty() {
            // The stretches of time grow with the run, so each series replaces the one before.
            change.execute("DELETE FROM metric_rows WHERE run = ?", [run])?;
        }
        for ((table, width), cells) in TABLES.into_iter().zip(&self.cells) {
            let (many, rest) = cells.split_at(cells.len() - cells.len() % (width * AT_ONCE));
            for (cells, rows) in [(many, AT_ONCE), (rest, 1)].into_iter().filter(|(cells, _)| !cells.is_empty()) {
                let values = vec![format!("({run}{})", ",?".repeat(width)); rows].join(",");
                // Unlike ABORT, FAIL needs no journal for each statement. An outage is written again when it ends.
                let conflict = if table == "outages" { "REPLACE" } else { "FAIL" };
                let mut insert =
                    change.prepare_cached(&format!("INSERT OR {conflict} INTO {table} VALUES {values}"))?;
                for chunk in cells.chunks(width * rows) {
                    insert.execute(rusqlite::params_from_iter(chunk))?;
                }
            }
        }
        let Reached { state, now, events, fingerprint, claims_met } = reached;
        change.execute(
            "UPDATE runs SET state = ?, reached_us = ?, events = ?, fingerprint = ?, claims_met = ? WHERE run = ?",
            params![state, Cell::from(*now), Cell::from(*events), fingerprint, claims_met, run],
        )?;
        change.commit()
    }
}

impl ToSql for Cell {
    fn to_sql(&self, parameter: Assign) -> rusqlite::Result<()> {
        let value = match self {
            Self::Null => ValueRef::Null,
            Self::Integer(number) => ValueRef::Integer(*number),
            Self::Real(number) => ValueRef::Real(*number),
            Self::Text(text) => ValueRef::Text(text.as_bytes()),
        };
        value.to_sql(parameter)
    }
}

macro_rules! cells {
    ($($kind:ty: |$it:ident| $cell:expr;)+) => {
        $(impl From<$kind> for Cell {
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
    &'static str: |it| Self::Text(it.into());
    String: |it| Self::Text(it.into());
}

impl<T: Into<Self>> From<Option<T>> for Cell {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::Null, Into::into)
    }
}

/// Cells out of values of any of these kinds.
macro_rules! row {
    ($($value:expr),+ $(,)?) => { [$($crate::cli::store::rows::Cell::from($value)),+] };
}
pub(super) use row;
