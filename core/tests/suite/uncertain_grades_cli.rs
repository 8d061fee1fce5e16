//! Tests that `grade` and `class` give no score where a guess could change it.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use crate::lms_exports_cli::{
    completion_code_for, folder_with_files, run_grade, run_in_folder, zip_archive,
};
use std::path::Path;

const SCRIPT: &str = "fn key(task, now) { task.remaining }\nfn preemptive() { true }";

/// Returns the scores for the exercise `queues`, on which both commands must agree.
fn scores(folder: &Path, arguments: &str) -> Vec<String> {
    let (scores, _) = run_grade(folder, &format!("queues {arguments}"), &["score"]);
    let [gradebook, _] = run_in_folder(folder, &format!("class {arguments} --format gradebook"));
    let in_class: Vec<_> =
        gradebook.lines().skip(1).map(|row| row.split(',').nth(1).unwrap()).collect();
    assert_eq!(scores, in_class, "{arguments}");
    scores
}

#[test]
fn files_that_only_resemble_those_of_canvas_are_not_merged() {
    let code = completion_code_for("");
    for names in [
        "hw_1_2027001_code.txt hw_1_2027002_code.txt",
        "os_hw_101_2027001_a.txt os_hw_101_2027002_b.txt",
        "hw_1_2027001_a.txt hw_1_2027002_b.txt lab_2_2027003_c.txt",
        "cs_101_2027_a.txt cs_101_2027_b.txt os_102_2027_c.txt",
        "a/hw_1_2027_code.txt b/hw_1_2027_code.txt",
        "hw1_question_1_2027001_a.txt hw1_question_2_2027002_b.txt",
    ] {
        let files: Vec<_> = names.split(' ').zip([code.as_bytes(), b"", b""]).collect();
        let folder = folder_with_files("lookalikes", &files);
        for arguments in [".", names] {
            assert_eq!(scores(&folder, arguments), ["1", "", "0"][..files.len()], "{names}");
        }
        let [_, notes] = run_in_folder(&folder, "class .");
        assert!(notes.contains("may be several students'"), "{notes}");
    }
}

#[test]
fn the_name_of_a_download_is_not_that_of_a_student() {
    let code = completion_code_for("");
    for (names, expected) in
        [(["a_501_9001_x.txt", "b_502_9002_x.txt"], ["1", "0"]), (["a.txt", "b.txt"], ["1", ""])]
    {
        let zip = zip_archive(&[(names[0], code.as_bytes()), (names[1], b"")]);
        let folder = folder_with_files("named-download", &[("cs_101_2027_all.zip", &zip)]);
        assert_eq!(scores(&folder, "cs_101_2027_all.zip"), expected);
    }
}

#[test]
fn a_file_without_an_answer_has_no_score_unless_it_is_blank() {
    let code = completion_code_for("");
    let files: [(&str, &[u8]); 5] = [
        ("a.txt", code.as_bytes()),
        ("b.pdf", b"%PDF-1.7"),
        ("c.html", b"<title>Homework</title><h1>Homework</h1>"),
        ("d.zip", &zip_archive(&[])),
        ("e.md", b"\n"),
    ];
    assert_eq!(scores(&folder_with_files("no-answer", &files), "."), ["1", "", "", "", "0"]);
}

#[test]
fn a_row_without_an_answer_has_no_score_unless_it_is_blank() {
    for table in [
        "name,id,sis_id,1: Hard?,2: Paste,3: Or attach\nA,1,11,No,$,\nB,2,12,No,,b.txt\nC,3,13,No,,",
        "Name,Response 1\nA,$\nB,Sent by mail\nC,-",
        "Full name,Status,Online text\nA,Submitted for grading,$\nB,Submitted for grading,\nC,No submission,",
        "A,$\nB,https://example.org/b\nC,",
    ] {
        let table = table.replace('$', &completion_code_for(""));
        let folder = folder_with_files("no-answer-row", &[("all.csv", table.as_bytes())]);
        assert_eq!(scores(&folder, "all.csv"), ["1", "", "0"], "{table}");
    }
}

#[test]
fn a_script_in_a_document_passes_or_has_no_score() {
    for (name, text, expected) in [
        ("a.html", format!("<p>Here is my answer:</p><pre>{SCRIPT}</pre>"), "2"),
        ("a.md", format!("# Homework\n```rust\n{SCRIPT}\n```"), "2"),
        ("a.rhai", format!("Student A\n{SCRIPT} Thank you!"), "2"),
        ("a.txt", SCRIPT.replace('\n', "\nAnd then:\n"), "2"),
        ("a.txt", format!("Answer: {SCRIPT}"), ""),
        ("a.txt", SCRIPT.replace("true", "1 &lt; 2"), ""),
        ("a.rtf", format!("{{\\rtf1 {}}}", SCRIPT.replace('{', "\\{").replace('}', "\\}")), ""),
        ("a.rhai", SCRIPT.replace("true", "true +"), "0"),
        ("a.rhai", format!("{SCRIPT}}}"), "0"),
    ] {
        let folder = folder_with_files("documents", &[(name, text.as_bytes())]);
        let (scores, _) = run_grade(&folder, &format!("write-shortest {name}"), &["score"]);
        assert_eq!(scores, [expected], "{text}");
    }
}

#[test]
fn attempts_beyond_the_limit_leave_the_score_empty() {
    let wrong = "A,\"fn key(task, now) {\n+\"\n".repeat(20);
    let table = format!("Name,Script\nA,\"{SCRIPT}\"\n{wrong}");
    let folder = folder_with_files("many-attempts", &[("all.csv", table.as_bytes())]);
    assert_eq!(run_grade(&folder, "write-shortest all.csv", &["state"]).0, ["not read"]);
}

#[test]
#[cfg(unix)]
fn a_program_whose_modules_were_renamed_has_no_score() {
    let files: [(&str, &[u8]); 3] = [
        ("a_501_9001_node.sh", b"#!/bin/sh\n. ./library.sh"),
        ("a_501_9002_library.sh", b"#!/bin/sh\nexit 1"),
        ("b_502_9003_node.sh", b"#!/bin/sh\nexit 1"),
    ];
    let folder = folder_with_files("modules", &[("all.zip", &zip_archive(&files))]);
    assert_eq!(run_grade(&folder, "1 all.zip", &["score"]).0, ["", "0"]);
}
