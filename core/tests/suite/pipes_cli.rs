//! Commands whose output pipe is closed, as after `| head`.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::{ChildGuard, TestFolder, wait_until};

/// A scenario without an end, in which one task arrives each second.
const LOAD: &str = "version: 1\nnodes: [{}]\nworkload: [{arrivals: {deterministic: {every: 1s}}, service: {fixed: 1ms}}]\n";

/// Runs a command whose standard output and standard error are closed pipes, and returns its exit
/// code.
fn run_with_closed_pipes(folder: &TestFolder, args: &str) -> Option<i32> {
    // Keep only the pipe's writing end.
    let closed = || std::io::pipe().unwrap().1;
    let mut running =
        ChildGuard(folder.command(args).stdout(closed()).stderr(closed()).spawn().unwrap());
    wait_until(args, || running.0.try_wait().unwrap().is_some());
    running.0.wait().unwrap().code()
}

#[test]
fn a_closed_pipe_changes_no_exit_code() {
    let folder = TestFolder::new("closed");
    folder.write(
        "met.yaml",
        &format!("{LOAD}until: 999500ms\nexpect: {{tally.completed: {{min: 999}}}}"),
    );
    folder.write(
        "unmet.yaml",
        &format!("{LOAD}until: 999500ms\nexpect: {{tally.completed: {{max: 998}}}}"),
    );
    folder.write("plan.yaml", "{version: 1, scenario: unmet.yaml, seeds: 2}");
    folder.write("stale.csv", "A,write,x,1,0,10\nB,read,x,2,20,30\n");
    folder.write("noted.csv", "arrival,length,colour\n0,1,red\n");

    for format in
        ["text", "json", "ndjson", "csv", "gantt-csv", "shiviz", "metrics", "openmetrics", "otlp"]
    {
        let codes = ["met", "unmet"].map(|file| {
            run_with_closed_pipes(&folder, &format!("run {file}.yaml --format {format}"))
        });
        assert_eq!(codes, [Some(0), Some(1)], "{format}");
    }

    for (args, code) in [
        ("run lock-without-fencing", 3),
        ("hunt zab-no-trunc", 3),
        ("explore two-phase-commit-hasty", 3),
        ("explore two-phase-commit --depth 3", 4),
        ("sweep plan.yaml", 1),
        ("check stale.csv", 3),
        ("cluster example fits checkout --at-least 100000", 3),
        ("solve stale.csv", 1),
        ("run missing.yaml", 1),
        ("race noted.csv --policy queue=fcfs,sjf -o race.txt", 0),
        ("schema", 0),
    ] {
        assert_eq!(run_with_closed_pipes(&folder, args), Some(code), "{args}");
    }
    assert!(folder.read("race.txt").contains("sjf"));
}

#[test]
fn closed_pipe_stops_a_plain_run_but_not_a_stored_one() {
    let folder = TestFolder::new("unread");
    folder.write("load.yaml", LOAD);
    assert_eq!(
        run_with_closed_pipes(&folder, "run load.yaml --until 1000000h --format ndjson"),
        Some(0)
    );
    assert_eq!(
        run_with_closed_pipes(
            &folder,
            "run load.yaml --until 999500ms --format ndjson --store runs.db"
        ),
        Some(0)
    );
    folder.run_ok("run load.yaml --until 999500ms --store runs.db");
    let runs =
        folder.query_rows("runs.db", "SELECT DISTINCT state, reached_us, fingerprint FROM runs");
    assert!(runs.starts_with("finished,999500000,"), "{runs}");
    assert!(!runs.contains('\n'), "{runs}");
}
