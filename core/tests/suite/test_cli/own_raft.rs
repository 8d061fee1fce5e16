//! Tests of the challenges `raft-1` to `raft-3`: their verdicts and reports, the line protocol, and
//! the starters. The tests of the checker's rules are in the laboratory.

use super::{Folder, assert_output};
use serde_json::Value;
use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;
use switchyard_laboratory::external::Checker;
use switchyard_own_raft::{Rule, SharedRaft, Stage, Verdict};

pub const STARTER: &str = include_str!("../../../../static/own-raft/raft.js");
pub const CORRECT: &str = include_str!("../../../checkers/laboratory/tests/nodes/correct.js");
const PYTHON_STARTER: &str = include_str!("../../../../static/own-raft/raft.py");
const PYTHON_HANDLERS: &str = include_str!("../../nodes/correct_raft.py");

/// Returns `source` with its only occurrence of `old` replaced by `new`.
#[track_caller]
pub fn edit(source: &str, old: &str, new: &str) -> String {
    assert_eq!(source.matches(old).count(), 1, "{old}");
    source.replace(old, new)
}

/// Returns a node whose follower always truncates its log after `prevLogIndex`.
pub fn truncating_node() -> String {
    let line = "  let index = request.prevLogIndex;\n";
    edit(CORRECT, line, &format!("{line}  node.log = node.log.slice(0, index);\n"))
}

/// Returns the Python starter with the handlers of a correct node.
pub fn correct_python() -> String {
    let (head, _) = PYTHON_STARTER.split_once("def start(").unwrap();
    let (_, handlers) = PYTHON_HANDLERS.split_once("def start(").unwrap();
    let (_, host) = PYTHON_STARTER.split_once("# The rest of this file").unwrap();
    format!("{head}def start({handlers}\n\n# The rest of this file{host}")
}

/// Returns the number of the line of `source` that contains `text`.
fn line_number(source: &str, text: &str) -> usize {
    source.lines().position(|line| line.contains(text)).unwrap() + 1
}

impl Folder {
    /// Writes a file, which is executable if it names its interpreter.
    pub fn write_code(&self, name: &str, source: &str) {
        let path = self.0.join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, source).unwrap();
        if source.starts_with("#!") {
            fs::set_permissions(path, fs::Permissions::from_mode(0o700)).unwrap();
        }
    }

    /// Writes `source` to the file `name`, and returns the command that tests it.
    fn raft_command(&self, name: &str, source: &str, flags: &str) -> Command {
        self.write_code(name, source);
        self.command(&format!("test --bin {name} --challenge {flags}"))
    }

    fn raft_json(&self, name: &str, source: &str, flags: &str) -> Value {
        let output = self.raft_command(name, source, flags).arg("--json").output().unwrap();
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"))
    }
}

#[test]
fn a_correct_node_passes_without_node_js_and_is_told_that_this_is_no_proof() {
    let mut command = Folder::new().raft_command("raft.js", CORRECT, "raft-3 --walks 5");
    let parts = ["Stage 3 (Persistence) is passed.", "in 5 random walks", "restarts", "no proof"];
    assert_output(command.env("PATH", ""), 0, &parts);
}

#[test]
fn a_failure_shows_its_rule_steps_fields_line_consequence_and_link() {
    let source = truncating_node();
    let line = line_number(&source, "slice(0, index);");
    let caller = line_number(&source, "onAppendEntries(node, from, message)");
    let parts = [
        "Stage 2 (Replication) is not passed.",
        "The rule (Raft, §5.3): A follower may delete an entry only if",
        "steps, shortened from",
        "\"type\":\"AppendEntries\"",
        "log before",
        "log after",
        &format!("raft.js:{line}: "),
        &format!("{line} | node.log = node.log.slice(0, index);\n  called from\n"),
        &format!("{caller} | onAppendEntries(node, from, message);"),
        "steps, your code also violates ",
        "\nhttps://example.org/course/play/index.html#r1.",
    ];
    let flags = "raft-2 --site https://example.org/course/";
    assert_output(&mut Folder::new().raft_command("raft.js", &source, flags), 1, &parts);
}

#[test]
fn the_python_port_fails_with_the_same_schedule_and_only_javascript_is_in_the_link() {
    let folder = Folder::new();
    let line = "    index = request[\"prevLogIndex\"]\n";
    let python = edit(&correct_python(), line, &format!("{line}    del node[\"log\"][index:]\n"));
    let javascript = truncating_node();
    let reports = [("raft.js", &javascript), ("raft.py", &python)]
        .map(|(name, source)| folder.raft_json(name, source, "raft-2"));

    assert_eq!(reports[0]["valid"], false);
    for field in ["rule", "headline", "schedule", "steps", "walks"] {
        assert!(!reports[0]["failure"][field].is_null(), "{field}");
        assert_eq!(reports[0]["failure"][field], reports[1]["failure"][field], "{field}");
    }

    let [from_javascript, from_python] = reports.map(|report| {
        let (_, fragment) = report["link"].as_str().unwrap().split_once('#').unwrap();
        SharedRaft::decode(fragment).unwrap()
    });
    assert_eq!(from_javascript.source, Some(javascript));
    assert_eq!(from_python.source, None);
    assert_eq!(from_python.failure.unwrap().rule, Rule::KeepEntries);
}

#[test]
fn the_python_port_passes_with_as_many_events_as_javascript() {
    let folder = Folder::new();
    let python = folder.raft_json("raft.py", &correct_python(), "raft-3 --walks 5");
    assert_eq!(python["valid"], true, "{python}");
    assert_eq!(python, folder.raft_json("raft.js", CORRECT, "raft-3 --walks 5"));
}

#[test]
fn both_starters_fail_stage_1_for_the_same_reason() {
    let folder = Folder::new();
    let [javascript, python] = [("raft.js", STARTER), ("raft.py", PYTHON_STARTER)]
        .map(|(name, source)| folder.raft_json(name, source, "raft-1"));
    assert_eq!(javascript["failure"]["rule"], "timer_runs");
    assert_eq!(javascript["failure"]["headline"], python["failure"]["headline"]);
}

#[test]
fn a_python_exception_is_shown_with_its_line_callers_output_and_state() {
    let slip = "print(\"probe\"); node[\"seen\"] = 7; node[\"tern\"] += 1";
    let source = edit(&correct_python(), "node[\"term\"] += 1", slip);
    let line = format!("{} | {slip}\n  called from\n", line_number(&source, "tern"));
    let mut command = Folder::new().raft_command("raft.py", &source, "raft-1");
    let hint = "KeyError: 'tern'. Did you mean 'term'?";
    assert_output(&mut command, 1, &[hint, &line, "console: probe", "seen after   7"]);
}

#[test]
fn a_python_set_in_the_node_is_shown_with_its_field_and_line() {
    let slip = "node[\"seen\"] = {7}";
    let source = edit(&correct_python(), "node[\"term\"] += 1", slip);
    let line = format!("{} | {slip}", line_number(&source, slip));
    let mut command = Folder::new().raft_command("raft.py", &source, "raft-1");
    assert_output(&mut command, 1, &["JSON cannot hold this value: node['seen'] = {7}", &line]);
}

#[test]
fn a_rule_of_speed_is_named_as_such_and_can_be_left_out() {
    let folder = Folder::new();
    let step_down = "  node.role = \"follower\";\n}";
    let source = edit(CORRECT, step_down, &format!("  restartElectionTimer();\n{step_down}"));
    let mut command = folder.raft_command("raft.js", &source, "raft-2 --walks 30");
    assert_output(&mut command, 1, &["reset its election timer", "only costs time"]);
    let mut command = folder.raft_command("raft.js", &source, "raft-2 --walks 30 --no-speed-rules");
    assert_output(&mut command, 0, &["and none of speed"]);

    assert_output(&mut folder.command("grade raft-2 raft.js --walks 30"), 3, &["1/2"]);
    let mut command = folder.command("grade raft-2 raft.js --walks 30 --no-speed-rules");
    assert_output(&mut command, 0, &["2/2"]);
}

#[test]
fn the_child_processes_give_the_verdict_of_a_single_checker() {
    let folder = Folder::new();
    let late_bug = edit(CORRECT, "node.term += 1;", "node.term += node.term === 20 ? -1 : 1;");
    for source in [CORRECT, &late_bug] {
        let checker = Checker::new(switchyard_quickjs::load(source).unwrap());
        let report = folder.raft_json("raft.js", source, "raft-1 --walks 100");
        match checker.test(Stage::Election, 100, &mut |_| true) {
            Verdict::Passed { events, .. } => {
                assert!(
                    report["sentence"].as_str().unwrap().contains(&format!(" {events} events"))
                );
            }
            Verdict::Failed(failure) => {
                assert!(failure.walks > 25, "{}", failure.walks);
                assert_eq!(report["failure"]["walks"], failure.walks);
                assert_eq!(report["failure"]["schedule"], serde_json::json!(failure.schedule));
            }
            other => panic!("{other:?}"),
        }
    }
}

#[test]
fn console_output_is_shown_at_its_step_and_cannot_control_the_terminal() {
    let folder = Folder::new();
    let javascript = edit(CORRECT, "node.term += 1;", r#"console.log("\x1b[2J", node.term);"#);
    let python =
        edit(&correct_python(), "node[\"term\"] += 1", r#"print("\x1b[2J", node["term"])"#);
    for (name, source) in [("raft.js", javascript), ("raft.py", python)] {
        let output = folder.raft_command(name, &source, "raft-1").output().unwrap();
        let text = String::from_utf8(output.stdout).unwrap();
        assert!(text.contains("\n          console: \\u001b[2J 0\n"), "{text}");
        assert!(!text.contains('\x1b'), "{text}");
    }
}

#[test]
fn code_that_cannot_run_fails_with_a_plain_message() {
    let folder = Folder::new();
    let busy_builtin = r#""a".repeat(3e6).indexOf("a".repeat(1e6) + "b");"#;
    for (statement, flags, expected) in [
        ("node.term = ;", "", "Line 13: Your code has a syntax error"),
        ("while (true) {}", "", "loop for ever"),
        (busy_builtin, "--hang-timeout 300ms", "one call used 0.3 s of processor time"),
    ] {
        let source = edit(STARTER, "node.term = 0;", statement);
        let mut command = folder.raft_command("raft.js", &source, &format!("raft-1 {flags}"));
        assert_output(&mut command, 1, &["is not passed", expected]);
    }
}

#[test]
fn a_program_that_breaks_the_protocol_fails_with_a_plain_message() {
    let folder = Folder::new();
    for (script, expected) in [
        ("echo starting; cat", "printed a line that is not an answer: \"starting\""),
        ("echo '{\"term\": 1}'; cat", "printed a line that is not an answer"),
        ("exec yes '[1, 2, 3]'", "printed several answers to one request"),
        ("exec cat /dev/zero", "printed more than 4 MB without ending the line"),
        ("echo oops >&2; exit 3", "exited with status 3 before it answered"),
        ("echo oops >&2; exit 0", "the end of its log:\n    oops"),
    ] {
        let mut command = folder.raft_command("raft.sh", &format!("#!/bin/sh\n{script}"), "raft-1");
        assert_output(&mut command, 1, &["the request: [\"start\"", expected]);
    }
}

#[test]
fn a_silent_program_has_no_verdict_and_is_killed() {
    let folder = Folder::new();
    let script = "#!/bin/sh\necho $$ > \"$FOLDER/pid\"; exec sleep 600";
    let mut command = folder.raft_command("raft.sh", script, "raft-1 --hang-timeout 500ms");
    assert_output(&mut command, 1, &["its verdict is unknown", "did not answer within 0.5 s"]);

    let probe =
        Command::new("sh").args(["-c", "kill -0 $(cat pid)"]).current_dir(&folder.0).output();
    assert!(!probe.unwrap().status.success());
}

#[test]
fn a_go_source_is_refused_with_the_command_that_builds_it() {
    let mut command = Folder::new().raft_command("raft.go", "package main", "raft-1");
    assert_output(&mut command, 255, &["go build -o raft raft.go"]);
}

#[test]
fn a_flag_without_effect_is_refused_with_the_reason() {
    let folder = Folder::new();
    for (flags, expected) in [
        ("raft-1 --seed 0", "--seed has no effect on raft-1: every test uses the same seeds"),
        ("raft-2 --nemesis partition", "--nemesis has no effect on raft-2: the checker chooses"),
        ("raft-3 --log-stderr", "console output is shown with its step"),
        ("raft-1 extra", "a .js file takes no arguments"),
        ("raft-1 --walks 0", "--walks"),
        ("raft-4", "6c, raft-1, raft-2, raft-3"),
        ("3a --walks 5", "--walks is only for the challenges raft-1 to raft-3"),
    ] {
        assert_output(&mut folder.raft_command("raft.js", STARTER, flags), 254, &[expected]);
    }
}
