//! Tests that the web page and the command line can each open the databases that the other writes.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use crate::store_cli::TestFolder;
use std::fs;
use switchyard::clock::Time;
use switchyard::scenario::Scenario;
use switchyard_api::builtin;
use switchyard_database::{DatabaseContents, ReadFailure, ReplayOutcome, RunState, save_run};
use switchyard_support::Edited as _;

/// A scenario with elections, outages, a task that is placed twice, and an unmet expectation.
const EVENTFUL_SCENARIO: &str =
    "{version: 1, title: 'eventful 运行', until: 8s, control: {raft: {nodes: 3}}, nodes: [{count: 2}],
  policies: {detect: {heartbeat: 100ms, timeout: 400ms}},
  workload: [{arrivals: {poisson: {rate: 20}}, service: {exponential: {mean: 90ms}}}],
  script: [{at: 3s, crash: w1}, {at: 5s, restart: w1}], expect: {tally.completed: {min: 1000}}}";

fn read_database(folder: &TestFolder, file: &str) -> Result<DatabaseContents, ReadFailure> {
    let bytes =
        |suffix: &str| fs::read(folder.0.join(format!("{file}{suffix}"))).unwrap_or_default();
    DatabaseContents::read(&bytes(""), &bytes("-wal"))
}

fn read_edited_version_1(
    folder: &TestFolder,
    file: &str,
    change: &str,
) -> Result<DatabaseContents, ReadFailure> {
    folder
        .open_db(file)
        .execute_batch(&[include_str!("store_cli/1.sql"), change].concat())
        .unwrap();
    read_database(folder, file)
}

#[test]
fn database_saved_by_the_page_matches_the_cli_and_accepts_more_runs() {
    let folder = TestFolder::new("saved");
    folder.write("eventful.yaml", EVENTFUL_SCENARIO);
    let scenarios = [
        ("eventful.yaml", Scenario::parse(EVENTFUL_SCENARIO).unwrap()),
        ("convoy-fcfs", builtin::scenario("convoy-fcfs").unwrap()),
    ];
    for (source, scenario) in scenarios {
        let [page_db, cli_db] = ["page", "line"].map(|writer| format!("{source}.{writer}.db"));
        fs::write(
            folder.0.join(&page_db),
            save_run(source, &scenario, Time(1_000_000_000)).unwrap(),
        )
        .unwrap();
        folder.run(&format!("run {source} --store {cli_db}"));

        let names =
            folder.query_rows(&cli_db, "SELECT name FROM sqlite_schema WHERE type != 'index'");
        let others = [
            "pragma_application_id, pragma_user_version",
            "(SELECT type, name, tbl_name, sql FROM sqlite_schema)",
        ];
        for name in names.lines().chain(others) {
            let query = format!("SELECT * FROM {name}");
            assert_eq!(
                folder.query_rows(&page_db, &query),
                folder.query_rows(&cli_db, &query),
                "{source}: {name}"
            );
        }
        assert_eq!(
            folder.run_ok(&format!("show {page_db} 1")),
            folder.run_ok(&format!("show {cli_db} 1"))
        );

        assert_eq!(folder.query_rows(&page_db, "PRAGMA integrity_check"), "ok");
        folder.run_ok(&format!("run convoy-fcfs --store {page_db}"));
        assert_eq!(
            folder.query_rows(
                &page_db,
                "SELECT count(*), (SELECT * FROM pragma_integrity_check) FROM runs"
            ),
            "2,ok"
        );
    }

    for table in
        ["earlier_attempts", "event_rows", "role_changes", "outages", "metric_rows", "claims"]
    {
        assert_ne!(
            folder.query_rows(
                "eventful.yaml.page.db",
                &format!("SELECT * FROM {table} WHERE run = 1")
            ),
            "",
            "{table}"
        );
    }
}

#[test]
fn run_saved_midway_is_stored_as_stopped() {
    let scenario = Scenario::parse_with(EVENTFUL_SCENARIO, &[("context_switch", "10ms")]).unwrap();
    let run = &DatabaseContents::read(&save_run("page", &scenario, Time(4_000_000)).unwrap(), &[])
        .unwrap()
        .runs[&1];
    assert_eq!(run.state, RunState::Stopped);
    assert_eq!(run.reached, Time(4_000_000));
    assert_eq!(run.expectations.len(), 0);
    assert_eq!(run.replay(&Scenario::parse(&run.scenario).unwrap()), ReplayOutcome::Same);
}

#[test]
fn stored_run_is_listed_and_a_divergent_replay_is_detected() {
    let folder = TestFolder::new("listed");
    folder.write("eventful.yaml", EVENTFUL_SCENARIO);
    folder.run("run eventful.yaml --seed 18446744073709551615 --store runs.db");
    let run = &read_database(&folder, "runs.db").unwrap().runs[&1];
    assert_eq!(&*run.title, "eventful 运行");
    assert_eq!(&*run.seed, "18446744073709551615");
    assert_eq!(run.state, RunState::Finished);
    assert_eq!(run.expectations, [("tally.completed".to_owned(), false)]);
    let scenario = Scenario::parse(&run.scenario).unwrap();
    assert_eq!(run.replay(&scenario), ReplayOutcome::Same);
    for other in [("seed", "2"), ("until", "9s"), ("until", "7s")] {
        assert!(
            matches!(
                run.replay(&scenario.clone().into_overridden(&[other]).unwrap()),
                ReplayOutcome::Different(_)
            ),
            "{other:?}"
        );
    }
}

#[test]
fn a_killed_run_is_read_with_its_log_as_far_as_sqlite_reads_it() {
    let folder = TestFolder::new("logged");
    folder.write("endless.yaml", EVENTFUL_SCENARIO);
    let running = folder.spawn("run endless.yaml --until 1000h --store runs.db");
    folder.await_rows("runs.db", "task_rows");
    drop(running);
    let run = &read_database(&folder, "runs.db").unwrap().runs[&1];
    let found = format!("{},{}", run.reached.0, run.fingerprint);
    assert_eq!(run.state, RunState::Unfinished);
    assert_eq!(found, folder.query_rows("runs.db", "SELECT reached_us, fingerprint FROM runs"));
}

/// A sweep runs a scenario under several settings. A claim is an expectation about a run's metrics.
#[test]
fn a_sweep_of_version_1_is_read_with_its_winner() {
    let folder = TestFolder::new("swept");
    let sweep = &read_edited_version_1(
        &folder,
        "old.db",
        "UPDATE trial_rows SET unmet = iif(setting + replication, NULL, 'a claim')",
    )
    .unwrap()
    .sweeps[&1];
    assert_eq!(sweep.trials_failing_expectations, 1);
    let rows = sweep.comparisons[0].rows.iter();
    let rows: Vec<_> = rows
        .map(|row| {
            format!("{},{},{}", row.setting, row.estimate.unwrap().mean, u8::from(row.is_winner))
        })
        .collect();
    assert_eq!(sweep.trials, 4);
    assert_eq!(
        rows.join("\n"),
        folder.query_rows("old.db", "SELECT setting, mean, winner FROM estimates")
    );
}

#[test]
fn read_failures_distinguish_newer_foreign_damaged_and_empty_files() {
    let folder = TestFolder::new("unread");
    for (file, change, expected) in [
        ("newer.db", "PRAGMA user_version = 2", ReadFailure::Newer(2)),
        (
            "foreign.db",
            "PRAGMA application_id = 0; PRAGMA user_version = 0; DROP TABLE runs",
            ReadFailure::OtherApplication,
        ),
        ("design.db", "UPDATE sweeps SET design = '{'", ReadFailure::Damaged),
        ("tables.db", "DROP TABLE claims", ReadFailure::Damaged),
    ] {
        assert_eq!(read_edited_version_1(&folder, file, change).err(), Some(expected), "{file}");
    }
    folder.open_db("empty.db").execute_batch("PRAGMA journal_mode = WAL").unwrap();
    assert_eq!(read_database(&folder, "empty.db").err(), Some(ReadFailure::Empty));
}

#[test]
fn a_database_in_utf_16_or_out_of_a_dump_is_read() {
    let folder = TestFolder::new("encoded");
    folder.write(
        "eventful.yaml",
        &EVENTFUL_SCENARIO.edited("until: 8s", "until: 1s").edited("运行", "运行 𝄞"),
    );
    for file in ["UTF-16le", "UTF-16be"] {
        folder
            .open_db(file)
            .execute_batch(&format!("PRAGMA encoding = '{file}'; CREATE TABLE t (c); DROP TABLE t"))
            .unwrap();
        folder.run(&format!("run eventful.yaml --store {file}"));
        assert_eq!(folder.query_rows(file, "PRAGMA encoding"), file);
        assert_eq!(read_database(&folder, file).unwrap().runs[&1].title, "eventful 运行 𝄞");
    }
    let restored = read_edited_version_1(
        &folder,
        "dump.db",
        "PRAGMA application_id = 0; PRAGMA user_version = 0",
    )
    .unwrap();
    assert_eq!(restored.runs.len(), 1);
    assert_eq!(restored.sweeps.len(), 1);
}
