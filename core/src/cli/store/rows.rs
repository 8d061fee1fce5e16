//! Numbers, columns and deletion, in a file that people also change with SQL.
//!
//! Nothing cascades: `DELETE FROM runs` leaves the run's other rows. And a table may have gained columns.

use rusqlite::{Connection, Result, TransactionBehavior};
use switchyard::export::database::Table;

const SWEEP_TABLES: [&str; 6] = ["sweeps", "trial_rows", "trial_values", "trial_work", "estimates", "shortfalls"];

/// What a row belongs to.
#[derive(Clone, Copy)]
pub enum RowOwner {
    Run,
    Sweep,
}

impl RowOwner {
    /// The first column of each of its tables.
    pub fn key_column(self) -> &'static str {
        match self {
            Self::Run => "run",
            Self::Sweep => "sweep",
        }
    }

    /// A number that no row has, so that a new run or sweep inherits none. It is free until the caller's transaction ends.
    pub fn next_number(self, db: &Connection) -> Result<i64> {
        let mut last = 0_i64;
        for table in self.tables(db)? {
            let query = format!("SELECT coalesce(max({}), 0) FROM {table}", self.key_column());
            last = last.max(db.query_row(&query, [], |row| row.get(0))?);
        }
        Ok(last.saturating_add(1))
    }

    /// How many rows have this number.
    pub fn row_count(self, db: &Connection, number: u32) -> Result<i64> {
        let query = |table| format!("SELECT count(*) FROM {table} WHERE {} = ?", self.key_column());
        self.tables(db)?
            .into_iter()
            .map(|table| db.query_row(&query(table), [number], |row| row.get::<_, i64>(0)))
            .sum()
    }

    /// Deletes all rows with this number, or none.
    pub fn delete(self, db: &mut Connection, number: u32) -> Result<()> {
        let change = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
        for table in self.tables(&change)? {
            change.execute(&format!("DELETE FROM {table} WHERE {} = ?", self.key_column()), [number])?;
        }
        change.commit()
    }

    /// Those that the file has: 2 of a sweep's are optional.
    fn tables(self, db: &Connection) -> Result<Vec<&'static str>> {
        let all = match self {
            Self::Run => Table::all().map(Table::name).collect(),
            Self::Sweep => SWEEP_TABLES.to_vec(),
        };
        all.into_iter()
            .filter_map(|table| db.table_exists(None, table).map(|is| is.then_some(table)).transpose())
            .collect()
    }
}

/// A table with its first columns, such as `claims ("run", "figure")`. `ALTER TABLE` adds others behind them.
pub fn insert_target(db: &Connection, table: &str, columns: usize) -> Result<String> {
    let mut query = db.prepare_cached("SELECT format('\"%w\"', name) FROM pragma_table_info(?) ORDER BY cid")?;
    let names: Vec<String> = query.query_map([table], |row| row.get(0))?.take(columns).collect::<Result<_>>()?;
    Ok(if names.is_empty() { table.to_owned() } else { format!("{table} ({})", names.join(", ")) })
}

/// What follows `INTO` for one row, with a parameter for each of the table's first columns.
pub fn single_row_sql(db: &Connection, table: &str, columns: usize) -> Result<String> {
    Ok(format!("{} VALUES ({})", insert_target(db, table, columns)?, vec!["?"; columns].join(", ")))
}
