//! Tests of Maelstrom programs that report the state of their Raft.

use super::{EXAMPLES_DIR, Folder, assert_output};
use std::fs;
use std::process::Command;
use switchyard_support::Edited as _;

const CORRECT: &str = include_str!("../../../checkers/laboratory/tests/nodes/correct.js");
const HOST: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/checkers/laboratory/tests/nodes/reporting_raft.mjs");
const FLAGS: &str = "-w lin-kv --node-count 3 --concurrency 2n --time-limit 6 --rate 30 \
    --clock virtual --nemesis-interval 1";

/// Returns the command that tests the correct node after the replacement of `old` by `new`.
fn command(folder: &Folder, [old, new]: [&str; 2], flags: &str) -> Command {
    let handlers = folder.0.join("raft.js");
    fs::write(&handlers, CORRECT.edited(old, new)).unwrap();

    let mut command = folder.test_command(HOST, &format!("{FLAGS} {flags}"));
    command.arg("--").arg(handlers);
    command
}

#[test]
fn a_correct_raft_is_valid_under_faults() {
    let folder = Folder::new();
    let mut command = command(&folder, ["", ""], "--nemesis partition,kill --latency 5");
    assert_output(&mut command, 0, &["Valid", "reports keep Raft's safety properties"]);
}

#[test]
fn a_bug_that_no_client_sees_is_invalid_and_has_a_link() {
    let folder = Folder::new();
    let bug = ["const copies = 1 +", "const copies = 2 +"];
    let parts = ["Invalid: at ", "which is on only 1 of 3 nodes", "(Raft, §5.3)", "#r1."];
    assert_output(&mut command(&folder, bug, "--latency 5"), 1, &parts);
}

#[test]
fn a_restart_must_keep_the_log() {
    let folder = Folder::new();
    let bug = ["saved ? saved.log : []", "[]"];
    let parts = ["lost entry 1 when it restarted"];
    assert_output(&mut command(&folder, bug, "--nemesis kill"), 1, &parts);
}

#[test]
fn a_node_may_start_an_election_as_soon_as_it_restarts() {
    let folder = Folder::new();
    let eager = ["node.commitIndex = 0;", "node.commitIndex = 0; if (saved) startElection(node);"];
    assert_output(&mut command(&folder, eager, "--nemesis kill"), 0, &["Valid"]);
}

#[test]
fn a_report_that_cannot_be_read_leaves_the_verdict_open() {
    let folder = Folder::new();
    let bug = ["\"follower\"", "\"Follower\""];
    assert_output(&mut command(&folder, bug, "--hunt 3"), 2, &["cannot be read: node.role is"]);
}

#[test]
fn a_valid_verdict_without_reports_says_what_it_covers() {
    let program = format!("{EXAMPLES_DIR}/python/echo.py");
    let mut command = Folder::new().test_command(&program, "-w echo --node-count 1 --time-limit 1");
    assert_output(&mut command, 0, &["covers only what the clients saw"]);
}
