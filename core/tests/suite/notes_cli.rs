//! Tests that notes (warnings) reach standard error and the JSON output of every command that runs
//! a scenario.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;
use serde_json::{Value, json};

const REASON: &str = "has no effect, because backfilling chooses the node of each task itself";

#[test]
fn each_command_prints_a_note_once() {
    let folder = TestFolder::new("notes");
    let policies = "policies: {binding: late, queue: easy, place: best_fit}";
    folder.write(
        "s.yaml",
        &format!("{{version: 1, until: 2s, nodes: [{{count: 2}}], workload: [{{tasks: [{{work: 1}}]}}], {policies}}}"),
    );
    folder.write(
        "plan.yaml",
        "{version: 1, scenario: s.yaml, vary: {queue: [fcfs, easy]}, seeds: 2}",
    );

    // `race` and `sweep` compare several configurations, called lanes. A note names its lane unless
    // it applies to all.
    for (args, lane) in [
        ("run s.yaml", None),
        ("race s.yaml --policy queue=easy,conservative", None),
        ("race s.yaml --policy queue=fcfs,easy", Some("easy")),
        ("sweep plan.yaml", Some("easy")),
    ] {
        let (code, out, stderr) = folder.run(&format!("{args} --format json"));
        let prefix = lane.map_or_else(String::new, |lane| format!("under {lane}, "));
        let notes: Vec<_> = stderr.lines().filter_map(|line| line.strip_prefix("note: ")).collect();
        assert_eq!(code, 0, "{args}");
        assert_eq!(notes, vec![&*format!("{prefix}policies.place: {REASON}")], "{args}");
        let note = &serde_json::from_str::<Value>(&out).unwrap()["notes"][0];
        assert_eq!(
            json!([note["lane"], note["path"], note["reason"]]),
            json!([lane, "policies.place", REASON])
        );
    }

    assert!(folder.stderr("hunt s.yaml --seeds 1").contains(REASON));
    assert!(
        folder
            .stdout("run s.yaml")
            .contains("queue easy, shared queue (late binding), nodes chosen by backfilling, seed")
    );
}

#[test]
fn json_has_the_notes_of_an_importer() {
    let folder = TestFolder::new("imported-notes");
    folder.write("jobs.csv", "name,arrival,burst,colour\na,0,1,red\n");
    let report: Value = serde_json::from_str(&folder.stdout("run jobs.csv --format json")).unwrap();
    assert!(report["notes"].to_string().contains("colour"), "{}", report["notes"]);
}

#[test]
fn a_search_names_its_default_condition() {
    let folder = TestFolder::new("default-condition");
    // `hunt` searches seeds for a run that meets a condition, and `futures` finds when it became
    // inevitable.
    for (args, expected) in [
        ("hunt convoy-fcfs --seeds 1", "looking for 'p99 above 2 s'"),
        ("futures convoy-fcfs --samples 1", "looking for 'p99 above 2 s'"),
        ("hunt first-election --seeds 1", "looking for 'a property is violated'"),
    ] {
        let stderr = folder.stderr(args);
        assert!(stderr.contains(expected), "{args}: {stderr}");
    }
}

#[test]
fn a_step_that_cannot_be_taken_gets_a_note_and_a_random_fault_gets_none() {
    let folder = TestFolder::new("skipped-step");
    let script = "script: [{at: 1s, crash: w1}, {at: 2s, crash: w1}], faults: {random: {worker_crash: 9}, until: 8s}";
    folder.write("s.yaml", &format!("{{version: 1, until: 9s, nodes: [{{count: 2}}], {script}}}"));
    let (_, out, stderr) =
        folder.run("run s.yaml --set faults.random.worker_crash=0 --format json");
    assert!(stderr.starts_with("note: script.1: was skipped at 2s, because w1 "), "{stderr}");
    assert_eq!(serde_json::from_str::<Value>(&out).unwrap()["notes"][0]["path"], "script.1");
    assert_eq!(folder.stderr("run s.yaml --set script=[]"), "");
}
