//! Tests of databases after `show --delete`, after manual SQL edits, and in read-only locations.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::{ENDLESS_SCENARIO, TestFolder, wait_until};
use serde_json::{Value, json};
use std::io::Read as _;
use switchyard_support::Edited as _;

/// The plan of a parameter sweep: two queue disciplines with two seeds each.
const PLAN: &str = "{version: 1, title: two, scenario: convoy-fcfs, set: {expect: {}}, vary: {queue: [fcfs, sjf]}, seeds: 2}";

/// Returns a folder whose `a.db` holds two runs and a sweep.
fn folder_with_database(name: &str) -> TestFolder {
    let folder = TestFolder::new(name);
    folder.write("plan.yaml", PLAN);
    for args in ["run convoy-fcfs", "run convoy-sjf --all-events", "sweep plan.yaml"] {
        folder.run_ok(&format!("{args} --store a.db"));
    }
    folder
}

/// Returns the number of rows, over all tables and views, in which `column` equals `number`.
fn count_rows(folder: &TestFolder, column: &str, number: u32) -> u32 {
    let tables = format!(
        "SELECT t.name FROM sqlite_schema t, pragma_table_info(t.name) c WHERE c.name = '{column}'"
    );
    let rows = |table| {
        folder
            .query_rows("a.db", &format!("SELECT count(*) FROM {table} WHERE {column} = {number}"))
    };
    folder
        .query_rows("a.db", &tables)
        .lines()
        .map(|table| rows(table).parse::<u32>().unwrap())
        .sum()
}

fn execute_sql(folder: &TestFolder, statements: &str) {
    folder
        .open_db("a.db")
        .execute_batch(&format!("PRAGMA foreign_keys = OFF; {statements}"))
        .unwrap();
}

#[test]
fn delete_removes_exactly_the_rows_of_its_run_or_sweep() {
    let folder = folder_with_database("deleted");
    let listed: Value = serde_json::from_str(&folder.run_ok("show a.db --format json")).unwrap();
    let sweep =
        ["sweep", "title", "state", "trials", "planned"].map(|field| &listed["sweeps"][0][field]);
    assert_eq!(json!(sweep), json!([1, "two", "finished", 4, 4]));
    let counts = || {
        [("run", 1), ("run", 2), ("sweep", 1)]
            .map(|(column, number)| count_rows(&folder, column, number))
    };
    let [first, _, sweep_rows] = counts();
    assert_eq!(folder.run_ok("show a.db 2 --delete"), "deleted run 2\n");
    assert_eq!(counts(), [first, 0, sweep_rows]);
    folder.run_ok("show a.db --sweep 1 --delete");
    assert_eq!(counts(), [first, 0, 0]);
    folder.assert_fails("show a.db 2 --delete", "a.db: there is no run 2");
    for args in ["--delete", "1 --sweep 1 --delete", "1 --delete --format json"] {
        assert_eq!(folder.exit_code(&format!("show a.db {args}")), 2, "{args}");
    }
}

#[test]
fn nothing_inherits_the_rows_that_a_deletion_with_sql_has_left() {
    let folder = folder_with_database("orphans");
    execute_sql(&folder, "DELETE FROM runs WHERE run = 2; DELETE FROM sweeps");
    assert!(folder.stderr("run convoy-fcfs --store a.db").contains("stored as run 3"));
    folder.write("plan.yaml", &PLAN.edited("fcfs, sjf", "sjf, fcfs"));
    assert_eq!(folder.run_ok("sweep plan.yaml --store a.db"), folder.run_ok("sweep plan.yaml"));
    folder.run_ok("show a.db 2 --delete");
    assert_eq!(count_rows(&folder, "run", 2), 0);
}

#[test]
fn a_writer_ends_when_its_run_or_sweep_is_deleted() {
    let folder = TestFolder::new("meanwhile");
    folder.write("endless.yaml", ENDLESS_SCENARIO);
    folder.write("plan.yaml", &PLAN.edited("seeds: 2", "seeds: 100000"));
    for (args, table, column, selector) in [
        ("run endless.yaml", "task_rows", "run", "1"),
        ("sweep plan.yaml --threads 1", "trial_rows", "sweep", "--sweep 1"),
    ] {
        let mut running = folder.spawn(&format!("{args} --store a.db"));
        let mut stderr = String::new();
        folder.await_rows("a.db", table);
        folder.run_ok(&format!("show a.db {selector} --delete"));
        wait_until(args, || running.0.try_wait().unwrap().is_some());
        running.0.stderr.take().unwrap().read_to_string(&mut stderr).unwrap();
        assert!(stderr.contains("1 was deleted meanwhile"), "{stderr}");
        assert!(count_rows(&folder, column, 1) == 0, "{stderr}");
    }
}

#[test]
fn restored_dump_with_added_columns_accepts_runs_and_trials() {
    let folder = folder_with_database("columns");
    for table in
        folder.query_rows("a.db", "SELECT name FROM sqlite_schema WHERE type = 'table'").lines()
    {
        execute_sql(&folder, &format!("ALTER TABLE {table} ADD COLUMN note TEXT DEFAULT 'mine'"));
    }
    // Imitate a database restored from `.dump`, which omits these header fields.
    execute_sql(&folder, "PRAGMA application_id = 0; PRAGMA user_version = 0");
    assert!(folder.run_ok("show a.db 1").contains("finished"));
    folder.run_ok("run convoy-fcfs --store a.db");
    assert_eq!(
        folder.query_rows(
            "a.db",
            "SELECT note, user_version FROM runs, pragma_user_version WHERE run = 3"
        ),
        "mine,1"
    );
    folder.write("plan.yaml", &PLAN.edited("seeds: 2", "seeds: 3"));
    assert_eq!(folder.run_ok("sweep plan.yaml --store a.db"), folder.run_ok("sweep plan.yaml"));
}

#[cfg(unix)]
#[test]
fn a_database_is_read_where_its_log_cannot_be_made() {
    let folder = folder_with_database("read only?%41");
    let listed = folder.run_ok("show a.db");
    // Block the write-ahead log with a dangling symbolic link, which SQLite does not follow.
    // Permissions would not stop root.
    std::os::unix::fs::symlink("none/log", folder.0.join("a.db-wal")).unwrap();
    assert_eq!(folder.run_ok("show a.db"), listed);
    assert!(folder.run_ok("merge a.db --into b.db").contains("4 of 4"));
    folder.assert_fails("show a.db 1 --delete", "readonly");
    std::fs::create_dir(folder.0.join("none")).unwrap();
    folder.write("none/log", "frames");
    folder.assert_fails("show a.db", "copy both");
}
