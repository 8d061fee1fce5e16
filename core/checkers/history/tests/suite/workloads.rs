//! Tests of the checkers for Maelstrom's workloads. A case is a script of operations, and the
//! findings (anomalies) that it must give.
//!
//! | in a script, between `;` | is |
//! | --- | --- |
//! | `0 read null` | process 0 invokes this on `n0`; process 10 asks `n0` too |
//! | `0 => ok [1]`, `ok`, `info`, `error 20` | its outcome; `ok` alone repeats the value |
//! | `0 read null => ok [1]` | both |
//! | `final` | the final phase begins |
//!
//! Entries are 100 ms apart.

#![allow(clippy::unwrap_used)]

mod simple;
mod kafka;
mod txn;
mod files;

use serde_json::Value as Json;
use switchyard_history::Holds;
use switchyard_history::workload::{
    Entry, Failure, Kind, Options, Process, Report, Rules, Workload, check,
};

fn history_from_script(script: &'static str) -> Vec<Entry> {
    let mut history = Vec::<Entry>::new();
    let mut is_final = false;
    let json = |text: &str| serde_json::from_str::<Json>(text).unwrap();
    for line in script.split(';').map(str::trim).filter(|line| !line.is_empty()) {
        let Some((process, rest)) = line.split_once(' ') else {
            is_final = true;
            continue;
        };
        let process = process.parse().unwrap();
        let (call, outcome) = rest.split_once("=> ").unwrap_or((rest, ""));

        if let Some((operation_name, value)) = call.split_once(' ') {
            let node = format!("n{}", process % 10);
            let mut call = Entry::invoke(
                history.len() as u64 * 100_000_000,
                process,
                &node,
                operation_name,
                json(value),
            );
            call.is_final = is_final;
            history.push(call);
        }

        let call = history.iter().rfind(|entry| entry.process == Process::Client(process)).unwrap();
        let (kind, value, error) = match outcome.split_once(' ').unwrap_or((outcome, "")) {
            ("", _) => continue,
            ("ok", "") => (Kind::Ok, call.value.clone(), None),
            ("ok", value) => (Kind::Ok, json(value), None),
            ("error", code) => (
                Kind::Fail,
                call.value.clone(),
                Some(Failure::Error(code.parse().unwrap(), "no".into())),
            ),
            _ => (Kind::Info, call.value.clone(), Some(Failure::Timeout)),
        };
        let mut end = call.completed(history.len() as u64 * 100_000_000, kind, value);
        end.error = error;
        history.push(end);
    }
    history
}

fn check_script(workload: Workload, script: &'static str) -> Report {
    check(workload, &history_from_script(script), &Options::default())
}

/// Returns the names of the findings. Those that only the strict rules report, and Maelstrom's do
/// not, are in brackets. Undecided ones end with `?`.
fn finding_names(report: &Report) -> String {
    let names = report.findings.iter().map(|finding| {
        let name = finding.name.clone() + if finding.holds == Holds::Unknown { "?" } else { "" };
        if finding.rules == Rules::Strict { format!("[{name}]") } else { name }
    });
    names.collect::<Vec<_>>().join(" ")
}

#[track_caller]
fn assert_findings(workload: Workload, cases: &[(&'static str, &str)]) {
    let found: Vec<_> = cases
        .iter()
        .map(|&(script, _)| (script, finding_names(&check_script(workload, script))))
        .collect();
    let mismatches: Vec<_> = found
        .iter()
        .zip(cases)
        .filter(|((_, actual), (_, expected))| actual.as_str() != *expected)
        .map(|(mismatch, _)| mismatch)
        .collect();
    assert!(mismatches.is_empty(), "{mismatches:#?}");
}

fn first_finding_sentence(workload: Workload, script: &'static str) -> String {
    check_script(workload, script).reason(Rules::Strict).unwrap().sentence.clone()
}
