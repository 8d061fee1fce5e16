//! Tests this crate's reader and writer of SQLite files against SQLite itself, and the reader
//! against damaged files.

#![cfg(not(target_arch = "wasm32"))]
#![allow(clippy::unwrap_used)]

use rusqlite::Connection;
use rusqlite::types::ValueRef;
use std::fs;
use std::path::PathBuf;
use switchyard_api::rng::Rng;
use switchyard_database::sqlite::{CorruptFile, Reader, Value, Writer};

const PLAIN: &str = "CREATE TABLE plain (number INTEGER, text TEXT UNIQUE, real REAL)";
const KEYED: &str = "CREATE TABLE keyed (number INTEGER, text TEXT, real REAL, PRIMARY KEY (number, text)) WITHOUT ROWID";

/// A test's database file, in a temporary folder of its own.
struct TempDatabase(PathBuf);

impl TempDatabase {
    fn new(name: &str) -> Self {
        let folder =
            std::env::temp_dir().join(format!("switchyard-format-{name}-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        Self(folder.join("a.db"))
    }

    fn open(&self) -> Connection {
        let db = Connection::open(&self.0).unwrap();
        db.execute_batch("PRAGMA synchronous = OFF").unwrap();
        db
    }

    fn bytes(&self, extension: &str) -> Vec<u8> {
        fs::read(self.0.with_extension(extension)).unwrap()
    }
}

impl Drop for TempDatabase {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(self.0.parent().unwrap());
    }
}

/// Returns integers of every width and sign, paired with distinct texts padded by `lengths`.
fn samples(lengths: impl Iterator<Item = usize>) -> Vec<(i64, String)> {
    let mut rng = Rng::stream(1, "samples");
    let sample = |(index, length)| {
        (rng.next_u64().cast_signed() >> rng.below(64), format!("{index}é{}", "x".repeat(length)))
    };
    lengths.enumerate().map(sample).collect()
}

fn rows(samples: &[(i64, String)]) -> Vec<Vec<Value<'_>>> {
    let real = |number: i64| {
        if number % 3 == 0 { Value::Null } else { Value::Real((number % 1_000) as f64 + 0.5) }
    };
    samples
        .iter()
        .map(|(number, text)| vec![Value::Integer(*number), Value::Text(text), real(*number)])
        .collect()
}

fn write_database(samples: &[(i64, String)]) -> Vec<u8> {
    let mut writer = Writer::default();
    writer.add_table("plain", PLAIN, &[&[1]], &rows(samples));
    writer.add_table_without_rowid("keyed", KEYED, 2, rows(samples));
    // The pair is the file's `application_id` and `user_version`.
    writer.finish((7, 3)).unwrap()
}

fn read_with_reader(file: &[u8], wal: &[u8], table: &str) -> Result<Vec<String>, CorruptFile> {
    let mut rows = Vec::new();
    Reader::new(file, wal)?.for_each_row(table, &mut |_, row| {
        rows.push(format!("{row:?}"));
        Ok(())
    })?;
    Ok(rows)
}

fn query_sqlite(db: &Connection, query: &str) -> Vec<String> {
    let mut query = db.prepare(query).unwrap();
    let columns = 0..query.column_count();
    let line = |row: &rusqlite::Row| {
        let value = |column: usize| match row.get_ref_unwrap(column) {
            ValueRef::Null => Value::Null,
            ValueRef::Integer(number) => Value::Integer(number),
            ValueRef::Real(number) => Value::Real(number),
            ValueRef::Text(text) => Value::Text(str::from_utf8(text).unwrap()),
            ValueRef::Blob(bytes) => Value::Blob(bytes),
        };
        Ok(format!("{:?}", columns.clone().map(value).collect::<Vec<_>>()))
    };
    query.query_map([], line).unwrap().map(Result::unwrap).collect()
}

fn assert_integrity(db: &Connection, context: &str) {
    assert_eq!(query_sqlite(db, "PRAGMA integrity_check"), ["[Text(\"ok\")]"], "{context}");
}

#[test]
fn sqlite_reads_and_changes_trees_of_every_shape() {
    // Four long keys fill a page, so each row count ends a tree level at a different position.
    // `edges` covers the lengths at which records overflow.
    let shapes = (0..40).chain(123..128).map(|count| samples(std::iter::repeat_n(960, count)));
    let edges = [
        samples(970..1_010),
        samples(4_030..4_070),
        samples((0..40).map(|i| i * 517)),
        samples((0..3_000).map(|i| i % 9)),
    ];

    for (index, mut samples) in shapes.chain(edges).enumerate() {
        let scratch = TempDatabase::new("shapes");
        fs::write(&scratch.0, write_database(&samples)).unwrap();
        let db = scratch.open();
        let context = format!("shape {index}");
        assert_integrity(&db, &context);

        let lines =
            |samples: &[_]| rows(samples).iter().map(|row| format!("{row:?}")).collect::<Vec<_>>();
        assert!(
            query_sqlite(&db, "SELECT * FROM plain ORDER BY rowid") == lines(&samples),
            "{context}"
        );
        samples.sort();
        assert!(query_sqlite(&db, "SELECT * FROM keyed") == lines(&samples), "{context}");

        db.execute_batch(
            "INSERT INTO keyed SELECT number, 'new' || text, real FROM plain; DELETE FROM plain WHERE rowid % 2",
        )
        .unwrap();
        assert_integrity(&db, &context);
    }
}

#[test]
fn a_schema_of_any_length_has_its_root_on_the_first_page() {
    for length in (3_900..4_100).step_by(10).chain([20_000]) {
        let scratch = TempDatabase::new("schema");
        let mut writer = Writer::default();
        writer.add_view(
            "long",
            &format!("CREATE VIEW long AS SELECT length('{}')", "x".repeat(length)),
        );
        fs::write(&scratch.0, writer.finish((7, 3)).unwrap()).unwrap();
        let found = query_sqlite(
            &scratch.open(),
            "SELECT * FROM long, pragma_application_id, pragma_user_version",
        );
        assert_eq!(found, [format!("[Integer({length}), Integer(7), Integer(3)]")]);
        assert_integrity(&scratch.open(), &length.to_string());
    }
}

#[test]
fn reader_reads_sqlite_files_of_every_page_size() {
    for size in [512, 4_096, 65_536] {
        let scratch = TempDatabase::new("sizes");
        let db = scratch.open();
        db.execute_batch(&format!("PRAGMA page_size = {size}; BEGIN; {PLAIN}; {KEYED}")).unwrap();
        for (number, text) in samples((0..600).chain([4_061, 17_000, 70_000, 140_000])) {
            db.execute(
                "INSERT INTO plain VALUES (?1, ?2, nullif(?1 % 5, 0) + 0.25)",
                (number, text),
            )
            .unwrap();
        }
        db.execute_batch(
            "INSERT INTO keyed SELECT * FROM plain; DELETE FROM keyed WHERE number % 7 = 3; COMMIT",
        )
        .unwrap();
        for table in ["plain", "keyed"] {
            let read = read_with_reader(&scratch.bytes("db"), &[], table).unwrap();
            assert!(read.len() > 500, "{table}, {size}");
            assert!(
                read == query_sqlite(&db, &format!("SELECT * FROM {table}")),
                "{table}, {size}"
            );
        }
    }
}

#[test]
fn wal_is_read_up_to_its_last_complete_commit() {
    let scratch = TempDatabase::new("log");
    let db = scratch.open();
    db.execute_batch(&format!("{PLAIN}; PRAGMA journal_mode = WAL")).unwrap();
    let add = || {
        db.execute("INSERT INTO plain VALUES (1, hex(zeroblob(3000)) || (SELECT count(*) FROM plain), NULL)", [])
            .unwrap()
    };
    add();
    add();
    let file = scratch.bytes("db");
    let mut wal = scratch.bytes("db-wal");
    let count = |file: &[u8], wal: &[u8]| read_with_reader(file, wal, "plain").unwrap().len();
    assert_eq!(
        [count(&file, &[]), count(&file, &wal), count(&file, &wal[..wal.len() - 1])],
        [0, 2, 1]
    );
    *wal.last_mut().unwrap() ^= 1;
    assert_eq!(count(&file, &wal), 1);
    // After a checkpoint the log restarts, and stale frames remain after the new ones.
    db.execute_batch("PRAGMA wal_checkpoint(RESTART); DELETE FROM plain WHERE rowid = 2").unwrap();
    assert_eq!(count(&scratch.bytes("db"), &scratch.bytes("db-wal")), 1);
}

#[test]
fn a_damaged_file_gives_rows_or_an_error() {
    let file = write_database(&samples((0..24).map(|i| i * 200)));
    let read = |file: &[u8]| {
        let reader = Reader::new(file, &[])?;
        ["plain", "keyed"]
            .into_iter()
            .try_for_each(|table| reader.for_each_row(table, &mut |_, _| Ok(())))
    };
    assert_eq!(read(&file), Ok(()));
    assert!((0..file.len()).step_by(97).all(|length| read(&file[..length]) == Err(CorruptFile)));
    let mut rng = Rng::stream(1, "damage");
    let mut refused = 0;
    for _ in 0..3_000 {
        let mut file = file.clone();
        for _ in 0..6 {
            // Headers and pointers are at the start of a page, and the cells of interior pages at
            // its end.
            let page = rng.next_u64() as usize % (file.len() / 4_096);
            let offset = page * 4_096
                + (4_096 - 24 + rng.next_u64() as usize % if page == 0 { 140 } else { 48 }) % 4_096;
            file[offset] = (rng.next_u64() as u8) >> rng.below(8);
        }
        refused += usize::from(read(&file).is_err());
    }
    assert!(refused > 500, "{refused}");
}

#[test]
fn a_page_that_is_its_own_child_is_refused() {
    let mut file = write_database(&samples(std::iter::repeat_n(960, 20)));
    // Page type 5 is an interior table page, whose rightmost child is at byte 8.
    let root = file.chunks(4_096).position(|page| page[0] == 5).unwrap();
    file[root * 4_096 + 8..][..4].copy_from_slice(&(root as u32 + 1).to_be_bytes());
    assert_eq!(read_with_reader(&file, &[], "plain"), Err(CorruptFile));
}
