//! Hands the rows of a run to SQLite, a batch in each transaction.

use super::rows::{self, RowOwner};
use rusqlite::types::ValueRef;
use rusqlite::{Connection, Result, TransactionBehavior, params_from_iter};
use std::ops::Range;
use switchyard::export::database::{Batch, Cell, Origin, Reached, Table};
use switchyard::scenario::Additions;

/// Rows of one statement: SQLite then opens the table once for all of them.
const ROWS_PER_INSERT: usize = 32;

/// Adds a run, as unfinished; its number.
pub fn run(db: &mut Connection, origin: &Origin, additions: &Additions) -> Result<i64> {
    let batch = origin.batch_with(additions, &Reached::start());
    let change = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
    let run = RowOwner::Run.next_number(&change)?;
    tables(&change, run, &batch)?;
    change.commit().map(|()| run)
}

/// Takes a run from where it was to where it is. False, and nothing is written, when the run was deleted meanwhile: its number
/// may be another run's by now.
pub fn batch(db: &mut Connection, run: i64, batch: &Batch, [before, now]: [&Reached; 2]) -> Result<bool> {
    let change = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
    let columns = "(state, reached_us, events, fingerprint, claims_met)";
    let update = format!("UPDATE runs SET {columns} = (?, ?, ?, ?, ?) WHERE {columns} IS (?, ?, ?, ?, ?) AND run = ?");
    let cells = now.cells().into_iter().chain(before.cells()).chain([run.into()]);
    if change.prepare_cached(&update)?.execute(params_from_iter(cells.map(value)))? == 0 {
        return Ok(false);
    }
    if batch.cells(Table::Metrics).len() > 0 {
        change.execute("DELETE FROM metric_rows WHERE run = ?", [run])?;
    }
    tables(&change, run, batch)?;
    change.commit().map(|()| true)
}

fn tables(db: &Connection, run: i64, batch: &Batch) -> Result<()> {
    for table in Table::all() {
        let count = batch.cells(table).len() / table.width();
        let many = count - count % ROWS_PER_INSERT;
        for (rows, at_once) in [(0..many, ROWS_PER_INSERT), (many..count, 1)] {
            if !rows.is_empty() {
                Rows { batch, table, rows }.insert(db, run, at_once)?;
            }
        }
    }
    Ok(())
}

/// Some rows of one table.
struct Rows<'a> {
    batch: &'a Batch,
    table: Table,
    rows: Range<usize>,
}

impl Rows<'_> {
    /// A column that is equal in all rows is bound once. In a plain run more than half the columns of tasks are.
    fn insert(&self, db: &Connection, run: i64, at_once: usize) -> Result<()> {
        let first = self.rows.start;
        let width = self.table.width();
        let cell = |row: usize, column: usize| self.batch.cell(self.table, row * width + column);
        let varies = |column: &usize| {
            let first = cell(first, *column);
            at_once == 1 || self.rows.clone().any(|row| cell(row, *column) != first)
        };
        let (varying, equal): (Vec<_>, Vec<_>) = (0..width).partition(varies);
        let parameter = |place: usize, column: usize| 1 + place * width + column;
        let row = |place: usize| {
            let number = |column| parameter(if equal.contains(&column) { 0 } else { place }, column);
            format!("({run},?{})", (0..width).map(|column| number(column).to_string()).collect::<Vec<_>>().join(",?"))
        };
        let target = rows::insert_target(db, self.table.name(), 1 + width)?;
        let values = (0..at_once).map(row).collect::<Vec<_>>().join(",");
        // Unlike ABORT, FAIL needs no journal for each statement.
        let conflict = if self.table == Table::Outages { "REPLACE" } else { "FAIL" };
        let mut insert = db.prepare_cached(&format!("INSERT OR {conflict} INTO {target} VALUES {values}"))?;
        for &column in &equal {
            insert.raw_bind_parameter(parameter(0, column), value(cell(first, column)))?;
        }
        for start in self.rows.clone().step_by(at_once) {
            for place in 0..at_once {
                for &column in &varying {
                    insert.raw_bind_parameter(parameter(place, column), value(cell(start + place, column)))?;
                }
            }
            insert.raw_execute()?;
        }
        Ok(())
    }
}

fn value(cell: Cell<'_>) -> ValueRef<'_> {
    match cell {
        Cell::Null => ValueRef::Null,
        Cell::Integer(number) => ValueRef::Integer(number),
        Cell::Real(number) => ValueRef::Real(number),
        Cell::Text(text) => ValueRef::Text(text.as_bytes()),
    }
}
