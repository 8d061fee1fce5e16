//! The database of runs and sweeps: one file of SQLite, whose format has a version.
//!
//! It is written through a write-ahead log, in transactions: readers do not wait, and a kill loses the last batch at most.

mod insert;
mod writer;
pub mod rows;
pub mod show;

pub use writer::StoreWriter;

use super::output::guard::{self, Role};
use anyhow::{Context as _, Result, bail, ensure};
use rusqlite::{Connection, ErrorCode, OpenFlags, TransactionBehavior};
use std::fs;
use std::path::Path;
use std::time::Duration;
use switchyard::export::database::{APPLICATION, MIGRATIONS, Table};

/// How long a writer waits for another.
const BUSY_TIMEOUT: Duration = Duration::from_secs(60);

/// Opens a database to be written, and makes it if there is none.
pub fn create(file: &Path) -> Result<Connection> {
    guard::protect(file, Role::Database);
    let opened = || -> Result<Connection> {
        let mut db = connect(file, OpenFlags::SQLITE_OPEN_CREATE)?;
        // First, so that a file of another program stays as it is.
        version(&db, &MIGRATIONS)?;
        enable_wal(&db)?;
        migrate(&mut db, &MIGRATIONS)?;
        if db.pragma_query_value(None, "application_id", |row| row.get::<_, i32>(0))? == 0 {
            // It was restored from a dump.
            db.execute_batch(&format!("BEGIN IMMEDIATE; {}; COMMIT", header(MIGRATIONS.len())))?;
        }
        Ok(db)
    };
    opened().with_context(|| file.display().to_string())
}

/// Opens a database that exists. One in a folder that cannot be written is opened for reading only.
pub fn open(file: &Path) -> Result<Connection> {
    guard::protect(file, Role::Database);
    let opened = || -> Result<Connection> {
        ensure!(file.is_file(), "there is no such file");
        let mut db = match connect(file, OpenFlags::empty()) {
            Err(error) if is_wal_missing(&error) => open_immutable(file)?,
            connected => connected?,
        };
        if version(&db, &MIGRATIONS)? == 0 {
            // A writer was killed before its first transaction: the file holds nothing.
            db = Connection::open_in_memory()?;
        }
        migrate(&mut db, &MIGRATIONS)?;
        Ok(db)
    };
    opened().with_context(|| file.display().to_string())
}

fn connect(file: &Path, flags: OpenFlags) -> Result<Connection> {
    let flags = flags | OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    // An absolute path is never one of SQLite's special names, such as `:memory:`.
    let db = Connection::open_with_flags(std::path::absolute(file)?, flags)?;
    db.busy_timeout(BUSY_TIMEOUT)?;
    // A check of the run's number for each row is a search for each row.
    db.execute_batch("PRAGMA foreign_keys = OFF; PRAGMA synchronous = NORMAL")?;
    Ok(db)
}

/// Even a reader makes the files of the write-ahead log.
fn is_wal_missing(error: &anyhow::Error) -> bool {
    let code = error.downcast_ref().and_then(rusqlite::Error::sqlite_error_code);
    matches!(code, Some(ErrorCode::ReadOnly | ErrorCode::CannotOpen))
}

/// Reads the file alone, without log and locks. No program writes it: that one would have made the log.
fn open_immutable(file: &Path) -> Result<Connection> {
    let file = fs::canonicalize(file)?;
    let mut log = file.clone().into_os_string();
    log.push("-wal");
    ensure!(
        !fs::metadata(&log).is_ok_and(|log| log.len() > 0),
        "its latest rows are in {}, which cannot be read here: copy both to a folder that can be written",
        log.display()
    );
    let escaped: String = file.as_os_str().as_encoded_bytes().iter().map(|byte| format!("%{byte:02x}")).collect();
    let flags = OpenFlags::SQLITE_OPEN_READ_ONLY | OpenFlags::SQLITE_OPEN_URI | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    Ok(Connection::open_with_flags(format!("file:{escaped}?immutable=1"), flags)?)
}

/// SQLite does not wait for the lock that this takes, and runs that start together all ask for it.
fn enable_wal(db: &Connection) -> Result<()> {
    const PAUSE: Duration = Duration::from_millis(20);
    for _ in 0..BUSY_TIMEOUT.as_millis() / PAUSE.as_millis() {
        match db.pragma_update(None, "journal_mode", "WAL") {
            Err(error) if error.sqlite_error_code() == Some(ErrorCode::DatabaseBusy) => std::thread::sleep(PAUSE),
            done => return Ok(done?),
        }
    }
    bail!("it is locked by another program")
}

/// The version of the file's format; 0 for an empty file.
fn version(db: &Connection, steps: &[&str]) -> Result<usize> {
    let header = "SELECT *, (SELECT count(*) FROM sqlite_schema) FROM pragma_application_id, pragma_user_version";
    let (application, version, tables): (i32, i32, i64) = db.query_row(header, [], |row| row.try_into())?;
    if (application, version, tables) == (0, 0, 0) {
        return Ok(0);
    }
    // What `.dump` of sqlite3 writes has the tables and not the header. A later step has to tell its dumps from these.
    if (application, version) == (0, 0) && Table::all().all(|table| db.table_exists(None, table.name()) == Ok(true)) {
        return Ok(1);
    }
    ensure!(application == APPLICATION && version > 0, "this is a database of another program");
    let known = steps.len();
    ensure!(
        version as usize <= known,
        "its format has version {version}, and this program reads up to {known}: use a newer switchyard"
    );
    Ok(version as usize)
}

/// Takes the steps that the file lacks: all of them, or none.
fn migrate(db: &mut Connection, steps: &[&str]) -> Result<()> {
    if version(db, steps)? == steps.len() {
        return Ok(());
    }
    let change = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
    // Asked again under the lock: another process may have been quicker.
    for step in &steps[version(&change, steps)?..] {
        change.execute_batch(step)?;
    }
    change.execute_batch(&header(steps.len()))?;
    Ok(change.commit()?)
}

fn header(version: usize) -> String {
    format!("PRAGMA application_id = {APPLICATION}; PRAGMA user_version = {version}")
}

#[cfg(test)]
mod tests {
    use super::*;

    const RENAME: &str = "ALTER TABLE task_rows RENAME COLUMN late TO missed; ALTER TABLE runs ADD COLUMN note TEXT;
        UPDATE runs SET note = 'migrated'";

    fn version_1() -> Connection {
        let db = Connection::open_in_memory().unwrap();
        db.execute_batch(include_str!("../../tests/suite/store_cli/1.sql")).unwrap();
        db
    }

    fn rows(db: &Connection, query: &str) -> Vec<Vec<rusqlite::types::Value>> {
        let mut query = db.prepare(query).unwrap();
        let columns = 0..query.column_count();
        let rows = query.query_map([], |row| columns.clone().map(|column| row.get(column)).collect());
        rows.unwrap().map(Result::unwrap).collect()
    }

    #[test]
    fn a_second_step_is_taken_once_and_leaves_the_rows_whole() {
        let old = version_1();
        let mut db = version_1();
        let steps = [MIGRATIONS[0], RENAME];
        for _ in 0..2 {
            migrate(&mut db, &steps).unwrap();
        }
        assert_eq!(version(&db, &steps).unwrap(), 2);
        for query in ["SELECT * FROM tasks", "SELECT * FROM documents", "SELECT * FROM trials"] {
            assert!(!rows(&old, query).is_empty(), "{query}");
            assert!(rows(&db, query) == rows(&old, query), "{query}");
        }
        assert_eq!(rows(&db, "SELECT * FROM runs"), rows(&old, "SELECT *, 'migrated' FROM runs"));
        assert!(version(&db, &steps[..1]).unwrap_err().to_string().contains("use a newer switchyard"));
    }

    #[test]
    fn a_step_that_fails_undoes_those_before_it() {
        let old = version_1();
        let mut db = version_1();
        let error =
            migrate(&mut db, &[MIGRATIONS[0], RENAME, "DELETE FROM task_rows; DROP TABLE missing"]).unwrap_err();
        assert!(error.to_string().contains("missing"), "{error}");
        for table in ["pragma_user_version", "sqlite_schema", "runs", "task_rows"] {
            let query = format!("SELECT * FROM {table}");
            assert_eq!(rows(&db, &query), rows(&old, &query), "{table}");
        }
    }
}
