//! Tests of `switchyard grade`, which scores students' policy scripts and completion codes (proofs
//! of solved exercises), and of `--script` in the other commands.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use switchyard::clock::Time;
use switchyard::scenario::{Step, from_text};
use switchyard_api::exercise::{Assignment, Design, puzzle};
use switchyard_api::link;

const SRTF: &str = "fn key(task, now) { task.remaining }\nfn preemptive() { true }";
const SJF: &str = "fn key(task, now) { task.work }";
const FCFS: &str = "fn key(task, now) { task.arrival }";
const ENDLESS: &str = "fn key(task, now) {\n    loop {}\n}";

/// Creates a folder that contains `files`, each a name and its content.
fn folder_with_files(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("grade").join(name);
    fs::create_dir_all(&folder).unwrap();
    for (name, text) in files {
        fs::write(folder.join(name), text).unwrap();
    }
    folder
}

/// Runs `switchyard grade` and returns its exit code and its combined standard output and standard
/// error.
fn grade(folder: &Path, args: &[&str]) -> (i32, String) {
    run_subcommand(folder, "grade", args)
}

fn run_subcommand(folder: &Path, name: &str, args: &[&str]) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_switchyard"));
    let output = command.arg(name).args(args).current_dir(folder).output().unwrap();
    (
        output.status.code().unwrap(),
        String::from_utf8([output.stdout, output.stderr].concat()).unwrap(),
    )
}

#[test]
fn codes_of_a_design_brief_are_verified_and_graded() {
    let assignment = Assignment::builtin("design-backlog").unwrap();
    let design: Design = from_text("{nodes.0.count: 2, nodes.1.count: 9, nodes.1.cpu: 1}").unwrap();
    let results = assignment.brief().unwrap().check(&design).unwrap();
    let code = assignment.design_code(&design, &results).unwrap();
    let forged = assignment.design_code(&from_text("{until: 1s}").unwrap(), &results).unwrap();
    let run = link::RunLink::from_scenario(assignment.scenario().clone()).encode();
    let url = format!("https://example.org/play/#{run}");
    let files = [("ada.txt", code.as_str()), ("bob.txt", &forged), ("eve.txt", &url)];
    let folder = folder_with_files("brief", &files);

    let (status, text) = run_subcommand(&folder, "verify-code", &[&code]);
    assert_eq!(status, 0, "{text}");
    assert!(text.contains("nodes.1.count=9"), "{text}");
    assert!(text.contains("requests.latency.p99 <= 0.3: holds with every seed"), "{text}");
    assert_eq!(run_subcommand(&folder, "verify-code", &[&url]).0, 1);

    assert_eq!(grade(&folder, &["design-backlog", "ada.txt"]).0, 0);
    for (file, reason) in [("bob.txt", "does not allow"), ("eve.txt", "a link does not answer")] {
        let (status, text) = grade(&folder, &["design-backlog", file]);
        assert_eq!(status, 3, "{text}");
        assert!(text.contains(reason), "{text}");
    }
}

#[test]
fn students_are_named_by_their_folders_however_the_path_of_the_class_ends() {
    folder_with_files("endings/class/ada", &[("queue.rhai", SRTF)]);
    folder_with_files("endings/class/bob", &[("queue.rhai", SJF)]);
    let folder = folder_with_files("endings", &[]);

    for path in ["class", "class/", "class/.", "class//"] {
        let (_, text) = grade(&folder, &["write-shortest", path, "--format", "csv"]);
        let submissions = text.lines().skip(1).filter_map(|line| line.split(',').next());
        let students: Vec<_> = submissions.filter_map(|name| name.rsplit('/').next()).collect();
        assert_eq!(students[..2], ["ada", "bob"], "{path}: {text}");
    }
}

#[test]
fn a_hundred_submissions_are_graded_and_a_parser_reads_the_junit_file() {
    let scripts_and_failure_counts =
        [(SRTF, "0"), (SJF, "1"), (FCFS, "2"), (ENDLESS, "2"), ("def key(task, now):", "2")];
    let names: Vec<_> = (0..100).map(|number| format!("{number}.rhai")).collect();
    let files: Vec<_> = names
        .iter()
        .zip(scripts_and_failure_counts.iter().cycle())
        .map(|(name, (source, _))| (name.as_str(), *source))
        .collect();
    let args = ["write-shortest", "--seed", "1000", "--format", "junit"].into_iter();
    let folder = folder_with_files("hundred", &files);
    let (code, xml) =
        grade(&folder, &args.chain(files.iter().map(|(name, _)| *name)).collect::<Vec<_>>());

    let document = roxmltree::Document::parse(&xml).unwrap();
    let root = document.root_element();
    assert_eq!(code, 3);
    assert_eq!(root.attribute("tests"), Some("200"));
    assert_eq!(root.attribute("failures"), Some("140"));

    let suites: Vec<_> = root.children().filter(|node| node.has_tag_name("testsuite")).collect();
    assert_eq!(suites.len(), 100);
    for ((suite, name), (source, failures)) in
        suites.iter().zip(&names).zip(scripts_and_failure_counts.iter().cycle())
    {
        assert_eq!(suite.attribute("name"), Some(&**name));
        assert_eq!(suite.attribute("failures"), Some(*failures));
        let failed: Vec<_> =
            suite.descendants().filter(|node| node.has_tag_name("failure")).collect();
        assert_eq!(failed.len().to_string(), *failures);
        assert!(
            *source != ENDLESS
                || failed[0].attribute("message").unwrap().contains("operations in one call")
        );
    }
}

#[test]
fn a_failed_test_links_to_its_run_and_the_link_can_be_handed_in() {
    let folder = folder_with_files("link", &[("sjf.rhai", SJF)]);
    let flags = ["--seed", "1000", "--format", "gradescope", "--site", "https://example.org/sy/"];
    let results = |submission: &str| {
        grade(&folder, &[&["write-shortest", submission], &flags[..]].concat()).1
    };
    let json: Value = serde_json::from_str(&results("sjf.rhai")).unwrap();
    for (test, (score, status)) in
        json["tests"].as_array().unwrap().iter().zip([(1, "passed"), (0, "failed")])
    {
        assert!(test["score"] == score, "{test}");
        assert!(test["max_score"] == 1, "{test}");
        assert!(test["status"] == status, "{test}");
        assert!(test["visibility"] == "visible");
        assert!(test["output_format"] == "text");
        assert!(test["name"].is_string());
    }
    let (message, address) = json["tests"][1]["output"].as_str().unwrap().split_once('\n').unwrap();
    assert!(address.starts_with("https://example.org/sy/play/#"), "{address}");
    switchyard::script::install();
    let scenario = link::RunLink::decode(address).unwrap().scenario;
    assert!((1000..1005).contains(&scenario.seed), "{message}");
    assert!(message.ends_with(&format!("(seed {})", scenario.seed)), "{message}");
    assert_eq!(serde_json::from_str::<Value>(&results(address)).unwrap(), json);
}

#[test]
fn the_text_report_explains_its_failures() {
    let exercise = "
title: Short waits
task: Shorten the wait.
scenario:
  version: 1
  until: 1m
  nodes: [{name: cpu}]
  workload: [{tasks: [{work: 10s}, {work: 3s}, {work: 3s}]}]
write: queue
start: 'fn key(task, now) { 0 }'
tests:
  - {metric: all.wait.mean, max: 4}
  - {metric: all.wait.mean, max: 7.6666}
  - {metric: tasks.completed, min: 3, guard: true}
";
    let files =
        [("waits.yaml", exercise), ("fcfs.rhai", FCFS), ("typo.rhai", "fn key(task, now) {")];
    let folder = folder_with_files("explained", &files);
    let printed = |flags: &[&str]| {
        grade(&folder, &[&["waits.yaml", "fcfs.rhai", "typo.rhai"], flags].concat()).1
    };

    let text = printed(&[]);
    for expected in [
        "FAIL    FAIL    no point",
        "7.67 s, expected at most 4 s",
        "7.6667 s, expected at most 7.6666 s",
        "\n    replay: #",
        "--site URL",
        "typo.rhai\n  all tests: ",
        "\nShort waits: 0 of 2 passed",
    ] {
        assert!(text.contains(expected), "{expected}: {text}");
    }
    assert!(!printed(&["--site", "https://example.org"]).contains("--site"));

    let json: Value = serde_json::from_str(&printed(&["--format", "json"])).unwrap();
    assert!(json["exercise"].as_str().unwrap().starts_with("own-"), "{json}");
    assert_eq!(json["submissions"][0]["tests"][2]["passed"], false);
}

#[test]
fn seeds_are_new_each_time_and_the_printed_one_repeats_the_result() {
    let folder = folder_with_files("seeds", &[("fcfs.rhai", FCFS)]);
    let [first, second] = [(); 2].map(|()| grade(&folder, &["write-graphs", "fcfs.rhai"]).1);
    let seed = first.trim_end().trim_end_matches('.').rsplit(' ').next().unwrap();
    assert_ne!(first, second);
    assert_eq!(grade(&folder, &["write-graphs", "fcfs.rhai", "--seed", seed]).1, first);
}

#[test]
fn student_text_is_escaped_in_every_format() {
    let throwing_script =
        "fn key(task, now) { throw \"</failure>&\\x1b[2J\\uffff\\nforged.rhai  1/1\" }";
    let folder = folder_with_files("text", &[("=1+1&.rhai", throwing_script)]);
    let printed = |format| {
        grade(&folder, &["write-queues", "=1+1&.rhai", "missing.rhai", "--format", format]).1
    };
    let [table, csv, xml] = ["text", "csv", "junit"].map(printed);
    assert!(table.contains("</failure>"), "{table}");
    assert!(!table.contains('\x1b'), "{table}");
    assert!(!table.contains("\nforged"), "{table}");
    assert!(csv.contains("\n'=1+1&.rhai,0,1,0,"), "{csv}");
    assert!(csv.contains("\nmissing.rhai,,1,,"), "{csv}");
    let (xml, _) = xml.split_once("note: not read: 1 of 2").unwrap();
    let document = roxmltree::Document::parse(xml).unwrap();
    assert_eq!(document.root_element().attribute("errors"), Some("1"));
    let failure = document.descendants().find(|node| node.has_tag_name("failure")).unwrap();
    assert!(failure.attribute("message").unwrap().contains("</failure>&"), "{xml}");
}

#[test]
fn a_completion_code_or_a_run_counts_for_its_own_exercise_only() {
    let inputs: Vec<Step> =
        from_text(include_str!("../../../tests/solutions/queues.yaml")).unwrap();
    let queues_exercise = Assignment::builtin("queues").unwrap();
    let run = |inputs| {
        format!("#{}", link::encode(&queues_exercise.exercise().scenario, inputs, Time::ZERO, None))
    };
    let code = queues_exercise.completion_code(&inputs).unwrap();
    let clocks_puzzle_code =
        puzzle::code("clocks", puzzle::solutions("clocks").unwrap()[0]).unwrap();
    let folder = folder_with_files("codes", &[("code.txt", &format!("{code}\n"))]);

    for (exercise, submission, expected_code, expected) in [
        ("queues", "code.txt", 0, "1 of 1 passed"),
        ("queues", &run(&inputs), 0, "1 of 1 passed"),
        ("clocks", &clocks_puzzle_code, 0, "1 of 1 passed"),
        ("queues", &run(&[]), 3, "does not reach every goal\n    replay: #"),
        ("queues", &code[..code.len() - 2], 3, "were changed"),
        ("turns", &code, 3, "the code is for queues, not for turns"),
        ("turns", &clocks_puzzle_code, 3, "the code is for clocks, not for turns"),
        ("quorums", &code, 3, "the code is for queues, not for quorums"),
        ("quorums", &clocks_puzzle_code, 3, "the code is for clocks, not for quorums"),
        ("write-queues", &code, 3, "this is a completion code"),
        ("write-queues", &run(&[]), 3, "has no queue script"),
        ("write-nothing", &code, 1, "there is no exercise"),
    ] {
        let (exit_code, text) = grade(&folder, &[exercise, submission]);
        assert!(exit_code == expected_code, "{exercise} {submission}: {text}");
        assert!(text.contains(expected), "{exercise} {submission}: {text}");
    }
}

#[test]
fn no_command_reports_a_run_that_a_script_has_stopped() {
    let plan = "version: 1\nscenario: slip.yaml\nseeds: 2\nvary: {nodes.0.speed: [1, 2]}";
    let scenario = r#"{version: 1, until: 20s, nodes: [{}], workload: [{arrivals: {poisson: {rate: 1}}, service: {fixed: 1s}}],
        policies: {queue: {script: {source: "fn key(task, now) { task.wrok }"}}}}"#;
    let folder = folder_with_files(
        "stopped",
        &[
            ("slip.yaml", scenario),
            ("plan.yaml", plan),
            ("slip.rhai", "fn key(task, now) { task.wrok }"),
        ],
    );

    for line in [
        "run convoy-fcfs --script queue=slip.rhai",
        "run slip.yaml --format openmetrics",
        "run slip.yaml --format csv",
        "race slip.yaml --lane queue=sjf --lane as-is",
        "race slip.yaml --lane queue=sjf --lane as-is --sweep rho=0.5,0.8",
        "sweep plan.yaml",
        "hunt slip.yaml",
    ] {
        let args: Vec<_> = line.split(' ').collect();
        let (code, output) = run_subcommand(&folder, args[0], &args[1..]);
        assert!(code == 1, "{line}: {output}");
        assert!(
            output.contains("line 1 of the script: task has no field \"wrok\""),
            "{line}: {output}"
        );
    }
}

#[test]
fn a_damaged_link_beside_a_wrong_answer_leaves_no_score() {
    let inputs: Vec<Step> =
        from_text(include_str!("../../../tests/solutions/queues.yaml")).unwrap();
    let queues = Assignment::builtin("queues").unwrap();
    let run = |inputs: &[Step]| {
        let fragment = link::encode(&queues.exercise().scenario, inputs, Time::ZERO, None);
        format!("https://example.org/play/#{fragment}")
    };
    let right = run(&inputs);
    let wrong = run(&[]);
    let other_code = puzzle::code("clocks", &[1, 2, 1]).unwrap();

    for (text, expected) in [
        (format!("{wrong} {}", &right[..100]), "not read"),
        (format!("{other_code} {}\n{}", &right[..70], &right[70..]), "not read"),
        (format!("{wrong} {}", &wrong[..100]), "FAIL"),
    ] {
        let folder = folder_with_files("damaged-link", &[("ada.txt", &text)]);
        let (_, report) = grade(&folder, &["queues", "ada.txt"]);
        assert!(report.contains(expected), "{text}: {report}");
    }
}
