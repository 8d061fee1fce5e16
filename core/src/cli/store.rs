//! The database of runs and sweeps: one file of SQLite, whose format has a version.
//!
//! It is written through a write-ahead log, in transactions: readers do not wait, and a kill loses the last batch at most.

mod keeper;
mod outages;
mod rows;
pub mod show;

pub use keeper::{End, Keeper, Origin};

use anyhow::{Context as _, Result, bail, ensure};
use rusqlite::{Connection, ErrorCode, OpenFlags, TransactionBehavior};
use std::path::Path;
use std::time::Duration;

/// "SwYd", in the file's header.
const APPLICATION: i32 = 0x5377_5964;
/// What leads from each version of the format to the next. The version is the number of steps taken.
const MIGRATIONS: [&str; 1] = [include_str!("store/1.sql")];
/// How long a writer waits for another.
const PATIENCE: Duration = Duration::from_secs(60);

/// Opens a database to be written, and makes it if there is none.
pub fn create(file: &Path) -> Result<Connection> {
    let opened = || -> Result<Connection> {
        let mut db = connect(file, OpenFlags::SQLITE_OPEN_CREATE)?;
        // First, so that a file of another program stays as it is.
        version(&db)?;
        use_log(&db)?;
        migrate(&mut db)?;
        Ok(db)
    };
    opened().with_context(|| file.display().to_string())
}

/// Opens a database that exists.
pub fn open(file: &Path) -> Result<Connection> {
    let opened = || -> Result<Connection> {
        ensure!(file.is_file(), "there is no such file");
        let mut db = connect(file, OpenFlags::empty())?;
        if version(&db)? == 0 {
            // A writer was killed before its first transaction: the file holds nothing.
            db = Connection::open_in_memory()?;
        }
        migrate(&mut db)?;
        Ok(db)
    };
    opened().with_context(|| file.display().to_string())
}

fn connect(file: &Path, flags: OpenFlags) -> Result<Connection> {
    let flags = flags | OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    // An absolute path is never one of SQLite's special names, such as `:memory:`.
    let db = Connection::open_with_flags(std::path::absolute(file)?, flags)?;
    db.busy_timeout(PATIENCE)?;
    // A check of the run's number for each row is a search for each row.
    db.execute_batch("PRAGMA foreign_keys = OFF; PRAGMA synchronous = NORMAL")?;
    Ok(db)
}

/// SQLite does not wait for the lock that this takes, and runs that start together all ask for it.
fn use_log(db: &Connection) -> Result<()> {
    const PAUSE: Duration = Duration::from_millis(20);
    for _ in 0..PATIENCE.as_millis() / PAUSE.as_millis() {
        match db.pragma_update(None, "journal_mode", "WAL") {
            Err(error) if error.sqlite_error_code() == Some(ErrorCode::DatabaseBusy) => std::thread::sleep(PAUSE),
            done => return Ok(done?),
        }
    }
    bail!("another program keeps it locked")
}

/// The version of the file's format; 0 for an empty file.
fn version(db: &Connection) -> Result<usize> {
    let header = "SELECT *, (SELECT count(*) FROM sqlite_schema) FROM pragma_application_id, pragma_user_version";
    let (application, version, tables): (i32, i32, i64) = db.query_row(header, [], |row| row.try_into())?;
    if (application, version, tables) == (0, 0, 0) {
        return Ok(0);
    }
    ensure!(application == APPLICATION && version > 0, "this is a database of another program");
    let known = MIGRATIONS.len();
    ensure!(
        version as usize <= known,
        "its format has version {version}, and this program reads up to {known}: use a newer switchyard"
    );
    Ok(version as usize)
}

fn migrate(db: &mut Connection) -> Result<()> {
    if version(db)? == MIGRATIONS.len() {
        return Ok(());
    }
    let change = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
    // Asked again under the lock: another process may have been quicker.
    for step in &MIGRATIONS[version(&change)?..] {
        change.execute_batch(step)?;
    }
    change.pragma_update(None, "application_id", APPLICATION)?;
    change.pragma_update(None, "user_version", MIGRATIONS.len() as i64)?;
    Ok(change.commit()?)
}
