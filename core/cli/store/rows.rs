//! Numbering, inserting and deleting simulation runs and parameter sweeps in a database that users
//! may also edit with SQL.
//!
//! Deletes do not cascade, so a user's `DELETE FROM runs` leaves the run's other rows behind. A
//! user may also have added columns to a table.

use rusqlite::{Connection, Result, TransactionBehavior};
use switchyard_api::export::database::Table;

const SWEEP_TABLES: [&str; 8] = [
    "sweeps",
    "trial_rows",
    "trial_values",
    "trial_work",
    "trial_starvation",
    "trial_unserved",
    "estimates",
    "shortfalls",
];

/// The kind of record that a row belongs to.
#[derive(Clone, Copy)]
pub enum RowOwner {
    Run,
    Sweep,
}

impl RowOwner {
    /// Returns the name of the key column, which comes first in each of this owner's tables.
    pub fn key_column(self) -> &'static str {
        match self {
            Self::Run => "run",
            Self::Sweep => "sweep",
        }
    }

    /// Returns a number that no row uses, so that a new run or sweep inherits no orphaned rows. The
    /// number stays free until the caller's transaction ends.
    pub fn next_number(self, db: &Connection) -> Result<i64> {
        let mut last = 0_i64;
        for table in self.tables(db)? {
            let query = format!("SELECT coalesce(max({}), 0) FROM {table}", self.key_column());
            last = last.max(db.query_row(&query, [], |row| row.get(0))?);
        }
        Ok(last.saturating_add(1))
    }

    /// Returns how many rows belong to the run or sweep `number`.
    pub fn row_count(self, db: &Connection, number: u32) -> Result<i64> {
        let query = |table| format!("SELECT count(*) FROM {table} WHERE {} = ?", self.key_column());
        self.tables(db)?
            .into_iter()
            .map(|table| db.query_row(&query(table), [number], |row| row.get::<_, i64>(0)))
            .sum()
    }

    /// Deletes all rows of the run or sweep `number` atomically.
    pub fn delete(self, db: &mut Connection, number: u32) -> Result<()> {
        let transaction = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
        for table in self.tables(&transaction)? {
            transaction.execute(
                &format!("DELETE FROM {table} WHERE {} = ?", self.key_column()),
                [number],
            )?;
        }
        transaction.commit()
    }

    /// Returns this owner's tables that exist in `db`. Two of a sweep's tables are optional.
    fn tables(self, db: &Connection) -> Result<Vec<&'static str>> {
        let table_names = match self {
            Self::Run => Table::all().map(Table::name).collect(),
            Self::Sweep => SWEEP_TABLES.to_vec(),
        };
        table_names
            .into_iter()
            .filter_map(|table| {
                db.table_exists(None, table).map(|exists| exists.then_some(table)).transpose()
            })
            .collect()
    }
}

/// Returns `table` with the names of its first `columns` columns, such as
/// `claims ("run", "figure")`. This excludes columns that a user appended with `ALTER TABLE`.
pub fn insert_target(db: &Connection, table: &str, columns: usize) -> Result<String> {
    let mut query =
        db.prepare_cached("SELECT format('\"%w\"', name) FROM pragma_table_info(?) ORDER BY cid")?;
    let names: Vec<String> =
        query.query_map([table], |row| row.get(0))?.take(columns).collect::<Result<_>>()?;
    Ok(if names.is_empty() { table.to_owned() } else { format!("{table} ({})", names.join(", ")) })
}

/// Returns the SQL after `INSERT INTO` for one row, with a parameter for each of the first
/// `columns` columns.
pub fn single_row_sql(db: &Connection, table: &str, columns: usize) -> Result<String> {
    Ok(format!("{} VALUES ({})", insert_target(db, table, columns)?, vec!["?"; columns].join(", ")))
}
