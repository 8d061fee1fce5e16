//! Tests of `switchyard homework`, which generates exercise sheets, and `switchyard class`, which
//! checks students' completion codes.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use crate::check_cli::run_with_stdin;
use serde_json::{Value, json};
use std::collections::BTreeSet;

const TABLE: &str = "Job,Arrival,Burst,Priority,Deadline\nP1,0,8,3,20\nP2,1,4,1,9\nP3,2,9,4,30\nP4,4,5,2,14\nP5,7,2,5,25\n";

fn run_ok(args: &str, stdin: &str) -> String {
    let (code, output, stderr) = run_with_stdin(args, stdin);
    assert_eq!(code, 0, "{args}: {stderr}");
    output
}

fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

/// Asserts that a homework sheet's `answer` equals the result `solved` of `switchyard solve`.
fn assert_matches_solver(sheet: &Value, answer: &Value, solved: &Value) {
    let assert_close = |actual: &Value, expected: &Value| {
        assert!(
            (actual.as_f64().unwrap() - expected.as_f64().unwrap()).abs() < 1e-6,
            "{sheet}\n{answer}\n{solved}"
        );
    };
    let metric_keys =
        [("turnaround", "turnaround"), ("weighted_turnaround", "slowdown"), ("wait", "wait")];
    for job in 0..list(&sheet["jobs"]).len() {
        for (sheet_key, solver_key) in metric_keys.into_iter().chain([("completion", "finish")]) {
            assert_close(&answer["per_job"][job][sheet_key], &solved["per_job"][job][solver_key]);
        }
    }
    for (sheet_key, solver_key) in metric_keys {
        assert_close(&answer["mean"][sheet_key], &solved["avg"][solver_key])
    }
    let bars = |chart: &Value| {
        list(chart)
            .iter()
            .map(|bar| (bar[0].as_f64(), bar[1].as_f64(), bar[2].clone()))
            .collect::<Vec<_>>()
    };
    assert_eq!(bars(&answer["gantt"]), bars(&solved["trace"]), "{sheet}");
}

#[test]
fn thirty_sheets_all_differ_and_each_answer_is_that_of_solve() {
    for (flags, tie_break, sign) in [
        ("--policy fcfs,sjf,srtf,hrrn,rr,priority,priority-preemptive,edf", "", 1),
        ("--policy rr,priority --preempted-first --larger-first", "preempted first", -1),
    ] {
        let sheets: Value =
            serde_json::from_str(&run_ok(&format!("homework - --quantum 2 --json {flags}"), TABLE))
                .unwrap();

        let distinct = |key_fn: &dyn Fn(&Value) -> String| {
            list(&sheets).iter().map(key_fn).collect::<BTreeSet<_>>().len()
        };
        assert_eq!(list(&sheets).len(), 30);
        assert_eq!(distinct(&|sheet| sheet["jobs"].to_string()), 30);
        for policy in 0..list(&sheets[0]["answers"]).len() {
            assert_eq!(distinct(&|sheet| sheet["answers"][policy]["per_job"].to_string()), 30);
        }

        let sheet_answers: Vec<_> = list(&sheets)
            .iter()
            .flat_map(|sheet| list(&sheet["answers"]).iter().map(move |answer| (sheet, answer)))
            .collect();
        let case = |(sheet, answer): &(&Value, &Value)| {
            let job = |job: &Value| {
                let priority = sign * job["priority"].as_i64().unwrap();
                json!({"id": job["name"], "arrival": job["arrival"], "length": job["burst"], "priority": priority, "deadline": job["deadline"]})
            };
            let policy = match answer["policy"].as_str().unwrap() {
                "priority" => "priority_nonpreemptive".to_owned(),
                key => key.replace('-', "_"),
            };
            let params = if policy == "rr" { json!({"quantum": 2}) } else { json!({}) };
            let jobs: Value = list(&sheet["jobs"]).iter().map(job).collect();
            json!({"policy": policy, "params": params, "tie_break": tie_break, "jobs": jobs})
        };

        let cases = json!({"kind": "cpu_sched/cases", "cases": sheet_answers.iter().map(case).collect::<Value>()});
        let solved: Value = serde_json::from_str(&run_ok("solve -", &cases.to_string())).unwrap();
        for (index, (sheet, answer)) in sheet_answers.iter().enumerate() {
            assert_matches_solver(sheet, answer, &solved[index]);
        }
    }
}

#[test]
fn sheets_and_answers_are_on_separate_pages() {
    let pages = |flags: &str| {
        let html = run_ok(&format!("homework - --sheets 2{flags}"), TABLE);
        html.split("<article").skip(1).map(|page| page.contains("Answers: ")).collect::<Vec<_>>()
    };
    assert_eq!(pages(""), [false, false, true, true]);
    assert_eq!(pages(" --only sheets"), vec![false; 2]);
    assert_eq!(pages(" --only answers"), vec![true; 2]);
}

#[test]
fn roster_header_gets_no_sheet_and_does_not_shift_the_others() {
    let sheets = |students: &str| {
        let options = switchyard_api::homework::HomeworkOptions {
            table: "A 0 8, B 1 4, C 2 9".to_owned(),
            students: students.to_owned(),
            ..Default::default()
        };
        switchyard_api::homework::Homework::new(&options)
            .unwrap()
            .sheets()
            .iter()
            .map(ToString::to_string)
            .collect::<Vec<_>>()
    };
    assert_eq!(sheets("ID,Name\nStudent 2"), sheets("Student 1\nStudent 2")[1..]);
    assert_eq!(sheets("A,student\nB,student").len(), 2, "a role is not a heading");
}

#[test]
fn the_class_is_a_table_or_a_gradebook() {
    let code = include_str!("../../../tests/released/1/codes.txt").lines().nth(4).unwrap();
    let text = format!("A\u{e9}\t{code}\nB\t{}\n", &code[..40]);
    assert_eq!(run_ok("class --format gradebook", &text), "Student,log,Solved\nA\u{e9},1,1\nB,,\n");
    let table = run_ok("class", &text);
    assert!(table.contains("code cut or changed"), "{table}");
    assert!(table.contains("Valid codes: 1 of 2."), "{table}");
    assert_eq!(run_with_stdin("class", "A\n").0, 1);
}

#[test]
fn homework_refuses_the_options_that_it_cannot_follow() {
    for (flags, message) in [
        ("--format json --only sheets", "JSON always has the answers"),
        ("--periodic --policy fcfs,sjf,rr", "for periodic tasks"),
    ] {
        let (code, _, stderr) = run_with_stdin(&format!("homework - {flags}"), "");
        assert_ne!(code, 0, "{flags}");
        assert!(stderr.contains(message), "{flags}: {stderr}");
    }
}
