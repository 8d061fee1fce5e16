//! The log file: compaction, corruption, ownership and compatibility.

use super::PROTOCOLS;
use super::process::{
    HANG_TIMEOUT, Process, assert_contains, empty_folder, init_request, node_command, read_body,
    run_single_node, run_with_input, write_body,
};
use std::fs;
use std::sync::mpsc;

#[test]
fn snapshots_keep_the_log_short() {
    for protocol in PROTOCOLS.into_iter().filter(|protocol| *protocol != "primary_backup") {
        let folder = empty_folder();
        let flags = format!("--protocol {protocol} --set snapshot_entries=10");
        run_single_node(
            &folder,
            &flags,
            &Vec::from_iter((1..=205).map(|value| write_body(1, value))),
        );
        assert!(fs::metadata(folder.join("n0.log")).unwrap().len() < 10_000, "{protocol}");
        assert_eq!(
            run_single_node(&folder, &flags, &[read_body(1)]).replies[1]["value"],
            205,
            "{protocol}"
        );
    }
}

#[test]
fn a_corrupt_record_is_reported_with_its_location_and_left_unchanged() {
    let folder = empty_folder();
    let path = folder.join("n0.log");
    run_single_node(&folder, "", &[write_body(1, 1)]);
    let intact = fs::read_to_string(&path).unwrap();
    for (line, offset) in [(1, 0), (2, intact.find('\n').unwrap() + 1)] {
        let mut damaged = intact.clone().into_bytes();
        damaged[offset + 20] ^= 1;
        fs::write(&path, &damaged).unwrap();
        let run = run_single_node(&folder, "", &[read_body(1)]);
        assert_eq!(run.code, Some(1));
        assert_contains(
            &run.stderr,
            &format!("n0.log is corrupt in line {line}, which begins at byte {offset}"),
        );
        assert!(run.replies.is_empty());
        assert_eq!(fs::read(&path).unwrap(), damaged);
    }
}

#[test]
fn an_empty_log_is_not_taken_for_a_new_node() {
    let folder = empty_folder();
    fs::write(folder.join("n0.log"), "").unwrap();
    assert_contains(&run_single_node(&folder, "", &[]).stderr, "the first record is incomplete");
}

/// Each log has a snapshot and later records. They guard the field names of the protocols' storage,
/// so never regenerate them.
#[test]
fn logs_of_version_1_are_still_read() {
    for protocol in PROTOCOLS {
        let folder = empty_folder();
        let log =
            format!("{}/tests/suite/node_cli/version-1/{protocol}.log", env!("CARGO_MANIFEST_DIR"));
        fs::copy(log, folder.join("n0.log")).unwrap();
        let flags = format!("--protocol {protocol}");
        if protocol == "primary_backup" {
            // The primary cannot serve without its view service, so it only has to start.
            assert_eq!(
                run_with_input(&folder, &flags, init_request(0, 2).to_string().as_bytes()).replies
                    [0]["type"],
                "init_ok"
            );
        } else {
            let run = run_single_node(&folder, &flags, &[read_body(1), read_body(6)]);
            assert_eq!(run.replies[1]["value"], 1, "{protocol}");
            assert_eq!(run.replies[2]["value"], 7, "{protocol}");
        }
    }
}

#[test]
fn a_log_of_a_later_version_is_refused() {
    let folder = empty_folder();
    fs::write(folder.join("n0.log"), "a3974130 {\"switchyard_node_log\":2}\n").unwrap();
    assert_contains(&run_single_node(&folder, "", &[]).stderr, "has version 2");
}

#[test]
fn a_log_of_another_protocol_or_cluster_is_refused() {
    let folder = empty_folder();
    run_single_node(&folder, "", &[]);
    assert_contains(
        &run_single_node(&folder, "--protocol vr", &[]).stderr,
        r#"with the protocol "raft""#,
    );
    assert_contains(
        &run_with_input(&folder, "", init_request(0, 3).to_string().as_bytes()).stderr,
        r#"of ["n0"]"#,
    );
}

#[test]
fn a_second_process_cannot_use_the_log() {
    let folder = empty_folder();
    let (sender, output) = mpsc::channel();
    let mut first = Process::start(&mut node_command(&folder, ""), sender);
    first.send(&init_request(0, 1));
    output.recv_timeout(HANG_TIMEOUT).unwrap();
    assert_contains(&run_single_node(&folder, "", &[]).stderr, "locked by another process");
}
