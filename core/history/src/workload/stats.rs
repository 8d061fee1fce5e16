//! What every workload is held to: each kind of operation succeeds at least once, and enough of all do.

use super::calls::Call;
use super::report::{CheckResult, Finding, Rules};
use super::{Edn, Kind};
use std::collections::BTreeMap;

pub(super) fn check_counts(calls: &[Call]) -> CheckResult {
    let mut functions: BTreeMap<&str, Vec<Call>> = BTreeMap::new();
    calls.iter().for_each(|call| functions.entry(call.invoke.f).or_default().push(*call));
    let mut findings = Vec::new();
    let mut by_f = Vec::new();
    for (f, calls) in functions {
        // A crash is the client's own doing, and has no answer.
        let is_valid = f == "crash" || count(&calls, Kind::Ok) > 0;
        if !is_valid {
            let sentence = format!("no {f} succeeded, of {}: at first {}", calls.len(), calls[0].failure_text());
            findings.push(Finding::new("never-ok", sentence, [calls[0].end_index]));
        }
        by_f.push((f, Edn::map([("valid?", is_valid.into())].into_iter().chain(outcomes(&calls)))));
    }
    if calls.is_empty() {
        let finding = Finding::new("no-operations", "no operation was invoked".to_owned(), []);
        findings.push(finding.undecided().with_rules(Rules::Strict));
    }
    let fields = outcomes(calls).into_iter().chain([("by-f", Edn::map(by_f))]).collect();
    CheckResult { findings, fields, ..CheckResult::default() }
}

pub(super) fn check_availability(calls: &[Call], demanded: Option<f64>) -> CheckResult {
    let ok = count(calls, Kind::Ok);
    let all = calls.len();
    let fraction = if all == 0 { 1.0 } else { ok as f64 / all as f64 };
    let first = calls.iter().filter(|call| call.answer().is_none()).min_by_key(|call| call.invoke.f == "crash");
    let finding = demanded.filter(|demanded| fraction < *demanded).zip(first).map(|(demanded, call)| {
        let failure = call.failure_text();
        let time = call.time_text();
        let sentence =
            format!("{ok} of {all} operations succeeded, below the availability of {demanded}: at {time} {failure}");
        Finding::new("unavailable", sentence, [call.end_index])
    });
    CheckResult {
        findings: Vec::from_iter(finding),
        fields: vec![("ok-fraction", fraction.into())],
        ..CheckResult::default()
    }
}

fn outcomes(calls: &[Call]) -> [(&'static str, Edn); 4] {
    let [ok, fail, info] = [Kind::Ok, Kind::Fail, Kind::Info].map(|kind| count(calls, kind).into());
    [("count", calls.len().into()), ("ok-count", ok), ("fail-count", fail), ("info-count", info)]
}

fn count(calls: &[Call], kind: Kind) -> usize {
    calls.iter().filter(|call| call.outcome() == kind).count()
}
