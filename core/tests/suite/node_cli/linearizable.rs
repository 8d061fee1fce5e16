//! The verdicts of `switchyard test` on clusters of nodes.

use super::PROTOCOLS;
use super::process::{PROGRAM, assert_contains, empty_folder};
use std::process::Command;

const MAIN_PROTOCOLS: [&str; 4] = ["raft", "multi_paxos", "zab", "vr"];
const SHORT_RUN: &str = "--clock virtual --node-count 3 --time-limit 6 --nemesis-interval 1";
const ALL_FAULTS: &str =
    "--nemesis partition,one-way,kill,pause,loss,duplicate --latency 5 --latency-dist exponential";

/// Runs a test with frequent snapshots, checks its exit code, and returns what it printed.
#[track_caller]
fn expect_exit(code: i32, test_flags: &str, node_flags: &str) -> String {
    let mut command = Command::new(PROGRAM);
    command.args(
        format!("test -w lin-kv --strict --rate 40 --hang-timeout 120 {test_flags} --bin")
            .split(' '),
    );
    command.arg(PROGRAM).args(format!("-- node --set snapshot_entries=10 {node_flags}").split(' '));
    let output = command.current_dir(empty_folder()).output().unwrap();
    let text = String::from_utf8([output.stderr, output.stdout].concat()).unwrap();
    assert_eq!(output.status.code(), Some(code), "{command:?}\n{text}");
    text
}

#[test]
fn three_nodes_are_valid_under_partitions_kills_and_pauses() {
    for protocol in MAIN_PROTOCOLS {
        let flags = "--clock virtual --node-count 3 --time-limit 12 --nemesis-interval 2 --nemesis partition,kill,pause";
        expect_exit(0, flags, &format!("--protocol {protocol}"));
    }
}

#[test]
fn zab_is_valid_on_a_network_that_loses_duplicates_and_reorders() {
    let flags =
        format!("{SHORT_RUN} --nemesis loss,duplicate --latency 5 --latency-dist exponential");
    expect_exit(0, &flags, "--protocol zab");
}

#[test]
fn local_reads_are_invalid() {
    for protocol in MAIN_PROTOCOLS {
        let node_flags = format!("--protocol {protocol} --set reads=local");
        assert_contains(
            &expect_exit(1, &format!("{SHORT_RUN} --nemesis partition"), &node_flags),
            "not linearizable",
        );
    }
}

#[test]
#[ignore = "with --all"]
fn five_nodes_are_valid_under_all_faults() {
    let flags = format!("--clock virtual --time-limit 25 --nemesis-interval 3 {ALL_FAULTS}");
    for protocol in PROTOCOLS {
        expect_exit(0, &flags, &format!("--protocol {protocol}"));
    }
    expect_exit(0, &flags, "--set reads=lease");
}

#[test]
#[ignore = "with --all"]
fn the_majority_protocols_are_valid_in_real_time() {
    for protocol in ["raft", "multi_paxos", "zab", "vr", "paxos"] {
        let flags =
            "--clock real --time-limit 20 --nemesis-interval 3 --nemesis partition,kill,pause";
        expect_exit(0, flags, &format!("--protocol {protocol}"));
    }
}
