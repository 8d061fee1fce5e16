//! The database of simulation runs and parameter sweeps: a single SQLite file with a versioned
//! schema.
//!
//! Writes use transactions and a write-ahead log, so readers never wait and a killed process loses
//! at most its last batch.

mod insert;
mod writer;
pub mod rows;
pub mod show;

pub use writer::StoreWriter;

use super::output::guard::{self, FileRole};
use anyhow::{Context as _, Result, bail, ensure};
use rusqlite::{Connection, ErrorCode, OpenFlags, TransactionBehavior};
use std::fs;
use std::path::Path;
use std::time::Duration;
use switchyard_api::export::database::{APPLICATION_ID, MIGRATIONS, Table};

/// The maximum time that a writer waits for another writer's lock.
const BUSY_TIMEOUT: Duration = Duration::from_secs(60);

/// Opens a database for writing, creating it if necessary.
pub fn open_or_create(file: &Path) -> Result<Connection> {
    // Exits if the command also uses this file as an input or output.
    guard::protect(file, FileRole::Database);
    let try_open = || -> Result<Connection> {
        let mut db = connect(file, OpenFlags::SQLITE_OPEN_CREATE)?;
        // Check the version first, so that another program's database is left unmodified.
        schema_version(&db, &MIGRATIONS)?;
        enable_wal(&db)?;
        migrate(&mut db, &MIGRATIONS)?;
        if db.pragma_query_value(None, "application_id", |row| row.get::<_, i32>(0))? == 0 {
            // The database was restored from an SQL dump, which omits the header fields.
            db.execute_batch(&format!(
                "BEGIN IMMEDIATE; {}; COMMIT",
                header_pragmas(MIGRATIONS.len())
            ))?;
        }
        Ok(db)
    };
    try_open().with_context(|| file.display().to_string())
}

/// Opens an existing database. It is opened read-only if its folder is not writable.
pub fn open(file: &Path) -> Result<Connection> {
    guard::protect(file, FileRole::Database);
    let try_open = || -> Result<Connection> {
        ensure!(file.is_file(), "there is no such file");
        let mut db = match connect(file, OpenFlags::empty()) {
            Err(error) if is_wal_missing(&error) => open_immutable(file)?,
            connected => connected?,
        };
        if schema_version(&db, &MIGRATIONS)? == 0 {
            // A writer was killed before its first transaction: the file holds nothing.
            db = Connection::open_in_memory()?;
        }
        migrate(&mut db, &MIGRATIONS)?;
        Ok(db)
    };
    try_open().with_context(|| file.display().to_string())
}

fn connect(file: &Path, flags: OpenFlags) -> Result<Connection> {
    let flags = flags | OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    // An absolute path is never one of SQLite's special names, such as `:memory:`.
    let db = Connection::open_with_flags(std::path::absolute(file)?, flags)?;
    db.busy_timeout(BUSY_TIMEOUT)?;
    // Foreign keys are off, because checking the run number would cost a lookup for every row.
    db.execute_batch("PRAGMA foreign_keys = OFF; PRAGMA synchronous = NORMAL")?;
    Ok(db)
}

/// Returns whether `error` suggests that the write-ahead log's files could not be created, which
/// even a reader has to do.
fn is_wal_missing(error: &anyhow::Error) -> bool {
    let code = error.downcast_ref().and_then(rusqlite::Error::sqlite_error_code);
    matches!(code, Some(ErrorCode::ReadOnly | ErrorCode::CannotOpen))
}

/// Opens the database read-only, without its write-ahead log or locks. This is safe because an
/// active writer would have created the log.
fn open_immutable(file: &Path) -> Result<Connection> {
    let file = fs::canonicalize(file)?;
    let mut log = file.clone().into_os_string();
    log.push("-wal");
    ensure!(
        !fs::metadata(&log).is_ok_and(|log| log.len() > 0),
        "its latest rows are in {}, which cannot be read here: copy both to a folder that can be written",
        log.display()
    );
    let escaped: String =
        file.as_os_str().as_encoded_bytes().iter().map(|byte| format!("%{byte:02x}")).collect();
    let flags = OpenFlags::SQLITE_OPEN_READ_ONLY
        | OpenFlags::SQLITE_OPEN_URI
        | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    Ok(Connection::open_with_flags(format!("file:{escaped}?immutable=1"), flags)?)
}

/// Enables the write-ahead log, retrying while the database is busy. SQLite does not wait for the
/// lock that this needs, and runs that start together all request it.
fn enable_wal(db: &Connection) -> Result<()> {
    const PAUSE: Duration = Duration::from_millis(20);
    for _ in 0..BUSY_TIMEOUT.as_millis() / PAUSE.as_millis() {
        match db.pragma_update(None, "journal_mode", "WAL") {
            Err(error) if error.sqlite_error_code() == Some(ErrorCode::DatabaseBusy) => {
                std::thread::sleep(PAUSE)
            }
            result => return Ok(result?),
        }
    }
    bail!("it is locked by another program")
}

/// Returns the schema version of the database, or 0 if it is empty.
fn schema_version(db: &Connection, migrations: &[&str]) -> Result<usize> {
    let header = "SELECT *, (SELECT count(*) FROM sqlite_schema) FROM pragma_application_id, pragma_user_version";
    let (application, version, tables): (i32, i32, i64) =
        db.query_row(header, [], |row| row.try_into())?;
    if (application, version, tables) == (0, 0, 0) {
        return Ok(0);
    }
    // The output of sqlite3's `.dump` has the tables but not the header. A future migration must
    // distinguish its dumps from these version 1 dumps.
    if (application, version) == (0, 0)
        && Table::all().all(|table| db.table_exists(None, table.name()) == Ok(true))
    {
        return Ok(1);
    }
    ensure!(application == APPLICATION_ID && version > 0, "this is a database of another program");
    let latest_version = migrations.len();
    ensure!(
        version as usize <= latest_version,
        "its format has version {version}, and this program reads up to {latest_version}: use a newer switchyard"
    );
    Ok(version as usize)
}

/// Applies all missing migrations in one transaction.
fn migrate(db: &mut Connection, migrations: &[&str]) -> Result<()> {
    if schema_version(db, migrations)? == migrations.len() {
        return Ok(());
    }
    let transaction = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
    // Read the version again under the lock, because another process may have migrated meanwhile.
    for migration in &migrations[schema_version(&transaction, migrations)?..] {
        transaction.execute_batch(migration)?;
    }
    transaction.execute_batch(&header_pragmas(migrations.len()))?;
    Ok(transaction.commit()?)
}

fn header_pragmas(version: usize) -> String {
    format!("PRAGMA application_id = {APPLICATION_ID}; PRAGMA user_version = {version}")
}

#[cfg(test)]
mod tests {
    use super::*;

    const RENAME: &str =
        "ALTER TABLE task_rows RENAME COLUMN late TO missed; ALTER TABLE runs ADD COLUMN note TEXT;
        UPDATE runs SET note = 'migrated'";

    fn version_1() -> Connection {
        let db = Connection::open_in_memory().unwrap();
        db.execute_batch(include_str!("../tests/suite/store_cli/1.sql")).unwrap();
        db
    }

    fn rows(db: &Connection, query: &str) -> Vec<Vec<rusqlite::types::Value>> {
        let mut query = db.prepare(query).unwrap();
        let columns = 0..query.column_count();
        let rows =
            query.query_map([], |row| columns.clone().map(|column| row.get(column)).collect());
        rows.unwrap().map(Result::unwrap).collect()
    }

    #[test]
    fn migration_is_applied_once_and_preserves_rows() {
        let old = version_1();
        let mut db = version_1();
        let migrations = [MIGRATIONS[0], RENAME];
        for _ in 0..2 {
            migrate(&mut db, &migrations).unwrap();
        }
        assert_eq!(schema_version(&db, &migrations).unwrap(), 2);
        for query in ["SELECT * FROM tasks", "SELECT * FROM documents", "SELECT * FROM trials"] {
            assert!(!rows(&old, query).is_empty(), "{query}");
            assert!(rows(&db, query) == rows(&old, query), "{query}");
        }
        assert_eq!(rows(&db, "SELECT * FROM runs"), rows(&old, "SELECT *, 'migrated' FROM runs"));
        assert!(
            schema_version(&db, &migrations[..1])
                .unwrap_err()
                .to_string()
                .contains("use a newer switchyard")
        );
    }

    #[test]
    fn failed_migration_rolls_back_earlier_migrations() {
        let old = version_1();
        let mut db = version_1();
        let error =
            migrate(&mut db, &[MIGRATIONS[0], RENAME, "DELETE FROM task_rows; DROP TABLE missing"])
                .unwrap_err();
        assert!(error.to_string().contains("missing"), "{error}");
        for table in ["pragma_user_version", "sqlite_schema", "runs", "task_rows"] {
            let query = format!("SELECT * FROM {table}");
            assert_eq!(rows(&db, &query), rows(&old, &query), "{table}");
        }
    }
}
