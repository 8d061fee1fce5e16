//! Inserts the rows of a run into SQLite, one batch per transaction.

use super::rows::{self, RowOwner};
use rusqlite::types::ValueRef;
use rusqlite::{Connection, Result, TransactionBehavior, params_from_iter};
use std::ops::Range;
use switchyard_api::export::database::{Batch, Cell, RunInputs, RunStatus, Table};

/// The number of rows per `INSERT` statement. SQLite opens the table only once for all of them.
const ROWS_PER_INSERT: usize = 32;

/// Inserts a new run, marked as unfinished, and returns its number.
pub fn insert_run(db: &mut Connection, inputs: &RunInputs) -> Result<i64> {
    let batch = inputs.batch(&RunStatus::start());
    let transaction = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
    // Rows belong to a run or a sweep, which are numbered separately.
    let run = RowOwner::Run.next_number(&transaction)?;
    insert_tables(&transaction, run, &batch)?;
    transaction.commit().map(|()| run)
}

/// Inserts `batch` and updates the run's progress from `before` to `now`. Returns `false` and
/// writes nothing if the run was deleted meanwhile, because its number may now belong to another
/// run.
pub fn insert_batch(
    db: &mut Connection,
    run: i64,
    batch: &Batch,
    before: &RunStatus,
    now: &RunStatus,
) -> Result<bool> {
    let transaction = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
    let columns = "(state, reached_us, events, fingerprint, claims_met)";
    let update = format!(
        "UPDATE runs SET {columns} = (?, ?, ?, ?, ?) WHERE {columns} IS (?, ?, ?, ?, ?) AND run = ?"
    );
    let cells = now.cells().into_iter().chain(before.cells()).chain([run.into()]);
    if transaction.prepare_cached(&update)?.execute(params_from_iter(cells.map(sql_value)))? == 0 {
        return Ok(false);
    }
    if batch.cells(Table::Metrics).len() > 0 {
        transaction.execute("DELETE FROM metric_rows WHERE run = ?", [run])?;
    }
    insert_tables(&transaction, run, batch)?;
    transaction.commit().map(|()| true)
}

fn insert_tables(db: &Connection, run: i64, batch: &Batch) -> Result<()> {
    for table in Table::all() {
        let count = batch.cells(table).len() / table.column_count();
        let bulk_count = count - count % ROWS_PER_INSERT;
        for (rows, rows_per_statement) in [(0..bulk_count, ROWS_PER_INSERT), (bulk_count..count, 1)]
        {
            if !rows.is_empty() {
                Rows { batch, table, rows }.insert(db, run, rows_per_statement)?;
            }
        }
    }
    Ok(())
}

/// A range of one table's rows in a batch.
struct Rows<'a> {
    batch: &'a Batch,
    table: Table,
    rows: Range<usize>,
}

impl Rows<'_> {
    /// Inserts the rows, `rows_per_statement` at a time. A column that is constant across all rows
    /// is bound only once; in a simple run, that applies to more than half of the task columns.
    fn insert(&self, db: &Connection, run: i64, rows_per_statement: usize) -> Result<()> {
        let first = self.rows.start;
        let width = self.table.column_count();
        let cell = |row: usize, column: usize| self.batch.cell(self.table, row * width + column);
        let varies = |column: &usize| {
            let first = cell(first, *column);
            rows_per_statement == 1 || self.rows.clone().any(|row| cell(row, *column) != first)
        };
        let (varying, constant): (Vec<_>, Vec<_>) = (0..width).partition(varies);

        let parameter = |row_offset: usize, column: usize| 1 + row_offset * width + column;
        let row = |row_offset: usize| {
            let number =
                |column| parameter(if constant.contains(&column) { 0 } else { row_offset }, column);
            format!(
                "({run},?{})",
                (0..width).map(|column| number(column).to_string()).collect::<Vec<_>>().join(",?")
            )
        };
        // The extra column is the run's number.
        let target = rows::insert_target(db, self.table.name(), 1 + width)?;
        let values = (0..rows_per_statement).map(row).collect::<Vec<_>>().join(",");
        // Unlike `ABORT`, `FAIL` needs no statement journal.
        let conflict = if self.table == Table::Outages { "REPLACE" } else { "FAIL" };
        let mut insert =
            db.prepare_cached(&format!("INSERT OR {conflict} INTO {target} VALUES {values}"))?;

        for &column in &constant {
            insert.raw_bind_parameter(parameter(0, column), sql_value(cell(first, column)))?;
        }
        for start in self.rows.clone().step_by(rows_per_statement) {
            for row_offset in 0..rows_per_statement {
                for &column in &varying {
                    insert.raw_bind_parameter(
                        parameter(row_offset, column),
                        sql_value(cell(start + row_offset, column)),
                    )?;
                }
            }
            insert.raw_execute()?;
        }
        Ok(())
    }
}

fn sql_value(cell: Cell<'_>) -> ValueRef<'_> {
    match cell {
        Cell::Null => ValueRef::Null,
        Cell::Integer(number) => ValueRef::Integer(number),
        Cell::Real(number) => ValueRef::Real(number),
        Cell::Text(text) => ValueRef::Text(text.as_bytes()),
    }
}
