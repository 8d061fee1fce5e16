//! Tests that errors and notes (warnings to the user) follow the selected language, and that saved
//! or shared data never does.

#![allow(clippy::unwrap_used)]

use std::fmt::Debug;
use switchyard::clock::Time;
use switchyard::link::RunLink;
use switchyard::predicate::Predicate;
use switchyard::scenario::Scenario;
use switchyard::trace::Fingerprint;
use switchyard::world::World;
use switchyard_api::import::{self, Imported};
use switchyard_api::script::{self, Role, Script, ScriptError};
use switchyard_text::{Language, is_full_width, with_language};

/// A scenario with a setting that has no effect, and a step that its run skips.
const SCENARIO_WITH_NOTES: &str = "
version: 1
nodes: [{taints: [{key: gpu}]}]
workload: [{class: jobs, tasks: [{arrival: 0s, work: 5s}]}]
script: [{at: 1s, restart: w1}]
";

/// A pod with a key that gets a note.
const MANIFEST: &str = "
apiVersion: v1
kind: Pod
metadata: {name: web}
spec: {containers: [{name: web, image: nginx}], colour: red}
";

/// The name and text of a file in each imported format. Every file causes a note.
const FILES: [(&str, &str); 6] = [
    ("tasks.csv", "name,length,colour\nA,3,red\n"),
    ("log.swf", "1 0 0 10 -1 -1 -1 -1 -1 -1 1 1 1 1 1 1 -1 -1\n"),
    ("compose.yaml", "services: {web: {image: nginx, colour: red}, db: {provider: {type: sql}}}"),
    ("pod.k8s.yaml", MANIFEST),
    ("graph.dot", "digraph dependencies { a -> b; a -> a }"),
    ("flow.wf.json", r#"{"workflow": {"tasks": [{"name": "a", "runtime": 1}]}}"#),
];

#[test]
fn scenario_errors_are_in_the_selected_language() {
    let cases = [
        (
            "version: 1\nnodes: [{cpu: -2}]",
            "第 2 行第 15 列，nodes.0.cpu：-2 超出范围：应为 0.001 到 4000000",
        ),
        ("version: 1\nnodes: [{}]\npolicies: {queue: fcsf}", "（是否应为“fcfs”？）"),
        ("version: 1\nnodez: []", "没有字段“nodez”：可用的有 version, title"),
        ("version: 1\nnodes: 5", "这里是5，应为列表"),
        ("version: 1\nuntil: []", "这里是列表，应为时间，如 1.5s"),
        ("nodes: []", "缺少“version”：场景以 version: 1 开头"),
    ];
    for (text, expected) in cases {
        let error = with_language(Language::Zh, || Scenario::parse(text).unwrap_err().to_string());
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn predicate_errors_are_in_the_selected_language() {
    for (text, expected) in
        [("queue of w3 >", "应为数或指标"), ("two leaders ?", "这里的“?”没有意义")]
    {
        let error = with_language(Language::Zh, || Predicate::parse(text).unwrap_err().to_string());
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn import_notes_are_in_the_selected_language() {
    for file in FILES {
        let notes = with_language(Language::Zh, || open(file).ignored);
        assert!(!notes.is_empty(), "{file:?}");
        assert!(notes.iter().all(|note| note.contains(is_full_width)), "{notes:?}");
    }
}

#[test]
fn a_skipped_step_is_explained_in_both_languages() {
    let note = same_in_both_languages(|| run().0.skipped_steps()[0].clone());
    assert_eq!(note.reason, "was skipped at 1s, because w1 is not down");
    assert_eq!(note.reason_in(Language::Zh), "在 1s 被跳过，因为w1 没有宕机");
}

#[test]
fn a_script_error_follows_a_later_change_of_language() {
    let fault = script_error();
    assert_eq!(
        with_language(Language::Zh, || fault.message_with_suggestion()),
        "注释以 // 开头（是否应为“//”？）"
    );
}

#[test]
fn the_json_of_a_script_error_has_no_translation() {
    let json = same_in_both_languages(|| serde_json::to_string(&script_error()).unwrap());
    assert!(json.is_ascii(), "{json}");
}

#[test]
fn imported_scenarios_do_not_depend_on_the_language() {
    for file in FILES {
        same_in_both_languages(|| open(file).scenario);
    }
}

#[test]
fn links_do_not_depend_on_the_language() {
    for file in FILES {
        same_in_both_languages(|| RunLink::from_scenario(open(file).scenario).encode());
    }
}

#[test]
fn fingerprints_do_not_depend_on_the_language() {
    same_in_both_languages(|| run().1.to_string());
}

/// The database holds the run's scenario, events, summary, and JSON report with its notes.
#[test]
fn an_exported_database_does_not_depend_on_the_language() {
    let bytes = same_in_both_languages(|| {
        let scenario = Scenario::parse(SCENARIO_WITH_NOTES).unwrap();
        switchyard_database::save_run("notes.yaml", &scenario, Time::NEVER).unwrap()
    });
    assert!(String::from_utf8_lossy(&bytes).contains("has no effect"));
}

/// Asserts that `produce` returns the same value whichever language is selected, and returns it.
#[track_caller]
fn same_in_both_languages<T: PartialEq + Debug>(produce: impl Fn() -> T) -> T {
    let english = with_language(Language::En, &produce);
    assert_eq!(with_language(Language::Zh, &produce), english);
    english
}

fn open((name, text): (&str, &str)) -> Imported {
    import::open(name, text.as_bytes()).unwrap()
}

/// Returns the finished simulation and its fingerprint, which is the hash of its events.
fn run() -> (World, Fingerprint) {
    let mut world = World::new(&Scenario::parse(SCENARIO_WITH_NOTES).unwrap()).unwrap();
    let mut fingerprint = Fingerprint::default();
    world.run(Time::NEVER, &mut fingerprint);
    (world, fingerprint)
}

/// Returns the error from compiling an invalid script to find its sliders (adjustable parameters).
fn script_error() -> ScriptError {
    switchyard_script::install();
    script::compile_and_list_params(Role::Queue, &Script::new("# a comment")).unwrap_err()
}
