//! Tests of conventions shared by all commands: aliases, glob patterns, `-o` and `--json`,
//! listings, advice in errors, and terminal input.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;
use serde_json::{Value, json};
use std::fs;
use switchyard_api::exercise::puzzle;
use switchyard_support::Edited as _;

fn folder_with_inputs(name: &str) -> TestFolder {
    let folder = TestFolder::new(name);
    folder.write("jobs.csv", "name,arrival,length\nA,0,3\nB,1,2\n");
    folder.write("history.csv", "client,operation,key,value,called,answered\nA,write,x,1,0,10\n");
    folder.write(
        "plan.yaml",
        "{version: 1, scenario: jobs.csv, vary: {queue: [fcfs, rr]}, seeds: 2}",
    );
    fs::create_dir_all(folder.0.join("in[1]")).unwrap();
    // A student's submission: the completion code that proves a solution of the puzzle `clocks`.
    folder.write("in[1]/ada.txt", &puzzle::code("clocks", &[1, 2, 1]).unwrap());
    folder.write("in[1]/bo.txt", "I gave up");
    folder.write("in[1]/.hidden.txt", "");
    fs::create_dir_all(folder.0.join("k8s")).unwrap();
    for name in ["a", "b"] {
        let spec = json!({"containers": [{"name": name, "resources": {"requests": {"cpu": "1"}}}]});
        let pod =
            json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec});
        folder.write(&format!("k8s/{name}.json"), &pod.to_string());
    }
    folder
}

#[test]
fn two_spellings_give_the_same_output() {
    let folder = folder_with_inputs("spellings");
    folder.write("dump.json", &folder.run_ok("cluster example anonymize"));
    folder.run_ok("sweep plan.yaml --part 1/2 --no-claims");
    folder.run_ok("sweep plan.yaml --part 2/2 --no-expect");

    for (call, first, second) in [
        ("homework jobs.csv --sheets 1 --policy {}", "rr", "round_robin"),
        ("homework jobs.csv --sheets 1 {} zh", "--lang", "--language"),
        ("class in[1] {} zh", "--lang", "--language"),
        ("draw history.csv {} zh", "--lang", "--language"),
        (
            "race bursts --until 5s --policy queue=fcfs,sjf --seeds 1 {}",
            "--load 0.5",
            "--sweep rho=0.5",
        ),
        ("list {}", "scenario", "scenarios"),
        ("import {}", "jobs.csv", "csv jobs.csv"),
        ("import {}", "k8s/*.json", "k8s/a.json k8s/b.json"),
        ("import {}", "k8s", "kubernetes k8s"),
        ("run {}", "k8s/?.json", "k8s/a.json k8s/b.json"),
        ("cluster {}", "du*.json", "dump.json"),
        ("class {}", "in[1]/*", "in[1]"),
        ("grade clocks {}", "in[1]/*", "in[1]/ada.txt in[1]/bo.txt"),
        ("merge {}", "plan.*.db --into a.db", "plan.1-of-2.db plan.2-of-2.db --into b.db"),
    ] {
        let [first, second] = [first, second].map(|args| folder.run(&call.edited("{}", args)));
        let (exit_code, stdout, _) = &first;
        assert!([0, 3].contains(exit_code), "{call}: {first:?}\n{second:?}");
        assert!(!stdout.is_empty(), "{call}: {first:?}\n{second:?}");
        assert!(first == second, "{call}: {first:?}\n{second:?}");
    }
}

#[test]
fn scenario_accepts_policy_and_metric_aliases() {
    let folder = folder_with_inputs("names");
    let text = folder.run_ok(
        "run jobs.csv --set queue=rr --set expect={\"wait_mean\":{\"min\":1.5,\"max\":1.5}}",
    );
    assert!(text.contains("round_robin"), "{text}");
    assert!(text.contains("wait_mean"), "{text}");
}

#[test]
fn a_result_goes_to_a_file_whose_extension_chooses_the_format() {
    let folder = folder_with_inputs("files");
    folder.run_ok("run jobs.csv --store runs.db");
    for call in [
        "run jobs.csv",
        "race jobs.csv --policy queue=fcfs,sjf",
        "sweep plan.yaml",
        "show runs.db",
        "check history.csv",
        "cluster example repack",
        "homework jobs.csv --sheets 1",
        "class in[1]",
        "grade clocks in[1]/ada.txt",
    ] {
        let other = if call.starts_with("homework") { " --format html" } else { " --format text" };
        for (flag, is_json) in [("", true), (" --json", true), (other, false)] {
            let (code, out, stderr) = folder.run(&format!("{call} -o out.json{flag}"));
            assert_eq!(code, 0, "{call}: {stderr}");
            assert_eq!(&*out, "", "{call}: {stderr}");
            assert_eq!(
                serde_json::from_str::<Value>(&folder.read("out.json")).is_ok(),
                is_json,
                "{call}"
            );
        }
    }
    folder.assert_fails("show runs.db -o runs.db", "would replace the database");
}

#[test]
fn grades_and_codes_are_printed_as_json() {
    let folder = folder_with_inputs("json");
    let print = |args: &str| serde_json::from_str::<Value>(&folder.stdout(args)).unwrap();
    let graded = print("grade clocks in[1]/* missing.txt --json");
    let scores: Vec<_> = graded["submissions"]
        .as_array()
        .unwrap()
        .iter()
        .map(|submission| &submission["score"])
        .collect();
    assert_eq!(json!(scores), json!([1, null, null]));
    let verified = print(&format!("verify-code {} --json", folder.read("in[1]/ada.txt")));
    assert_eq!(&verified["exercise"], &json!("clocks"));
    assert_eq!(&verified["solved"], &json!(true));
}

#[test]
fn a_list_is_grouped_and_filtered() {
    let folder = TestFolder::new("lists");
    let all = folder.run_ok("list scenario");
    let filtered = folder.run_ok("list scenario CONVOY fcfs");
    assert!(all.contains("\nqueue:\n"), "{all}");
    assert!(all.lines().all(|line| line.len() < 120), "{all}");
    let summary = switchyard::builtin::scenario("convoy-fcfs").unwrap().summary;
    assert!(filtered.contains(&summary), "{filtered}");
    assert!(!filtered.contains("leader-crash"), "{filtered}");
    assert!(folder.run_ok("list queue").contains("--script queue="));
    assert!(!folder.run_ok("list guard").contains("--script"));
    let exercises = folder.run_ok("list exercise");
    assert!(
        ["queues", "clocks", "write-shortest"]
            .iter()
            .all(|key| exercises.contains(&format!("  {key} ")))
    );
}

#[test]
fn an_error_names_the_remedy() {
    let folder = folder_with_inputs("remedies");
    for (call, code, expected) in [
        ("list", 2, "experiment"),
        ("grade write-shortst a", 1, "did you mean \"write-shortest\""),
        ("import cvs jobs.csv", 2, "nor one of the formats swf, csv"),
        ("import csv", 2, "expected a file"),
        ("explore leader-crash", 1, "use switchyard hunt"),
        ("draw dynamo --set queue=sjf", 1, "an experiment has no policies"),
    ] {
        let (exit_code, _, stderr) = folder.run(call);
        assert!(exit_code == code, "{call}: {exit_code}, {stderr}");
        assert!(stderr.contains(expected), "{call}: {exit_code}, {stderr}");
    }
}

/// Runs a command whose standard input and standard error are a pseudo-terminal, and enters
/// `typed`. Returns the standard output followed by the terminal's text.
#[cfg(unix)]
fn on_terminal(folder: &TestFolder, args: &str, typed: &str) -> String {
    const PROGRAM: &str = "import os, pty, subprocess, sys
ours, theirs = pty.openpty()
os.write(ours, sys.argv[1].encode())
subprocess.run(sys.argv[2:], stdin=theirs, stderr=theirs, timeout=60)
os.write(theirs, b'.')
print(os.read(ours, 10000).decode())";
    let mut python = std::process::Command::new("python3");
    python.args(["-c", PROGRAM, typed, env!("CARGO_BIN_EXE_switchyard")]).args(args.split(' '));
    let output = python.current_dir(&folder.0).output().unwrap();
    assert!(output.status.success(), "{args}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[cfg(unix)]
#[test]
fn command_announces_terminal_input_and_stops_at_the_first_ctrl_d() {
    let folder = TestFolder::new("terminal");
    for call in ["solve", "class", "run -", "check -", "cluster -"] {
        assert_eq!(
            on_terminal(&folder, call, "x\n\x04").matches("until Ctrl-D").count(),
            1,
            "{call}"
        );
    }
    assert!(!folder.stderr("solve").contains("Ctrl-D"));
}

#[cfg(unix)]
#[test]
fn delete_asks_on_a_terminal_and_supports_dry_run() {
    let folder = folder_with_inputs("deletion");
    for _ in 0..2 {
        folder.run_ok("run jobs.csv --store runs.db");
    }
    assert!(folder.run_ok("show runs.db 1 --delete --dry-run").starts_with("would delete run 1"));
    for (args, typed, remaining_runs) in
        [("1", "\n", "1\n2"), ("1", "y\n", "2"), ("2 --yes", "", "")]
    {
        on_terminal(&folder, &format!("show runs.db {args} --delete"), typed);
        assert_eq!(
            folder.query_rows("runs.db", "SELECT run FROM runs"),
            remaining_runs,
            "{args} {typed:?}"
        );
    }
}
