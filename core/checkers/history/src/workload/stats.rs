//! Checks common to all Maelstrom workloads: each kind of operation succeeds at least once, and the
//! overall success rate is high enough. As in Jepsen, `f` names an operation's function, and `Info`
//! is an unknown outcome.

use super::calls::Call;
use super::report::{CheckResult, Finding, Rules};
use super::{Edn, Kind};
use std::collections::BTreeMap;

pub(super) fn check_counts(calls: &[Call]) -> CheckResult {
    let mut functions: BTreeMap<&str, Vec<Call>> = BTreeMap::new();
    for call in calls {
        functions.entry(call.invoke.f).or_default().push(*call);
    }

    let mut findings = Vec::new();
    let mut by_function = Vec::new();
    for (function, calls) in functions {
        // A crash is initiated by the client and has no response.
        let is_valid = function == "crash" || count(&calls, Kind::Ok) > 0;
        if !is_valid {
            let sentence = format!(
                "no {function} succeeded, of {}: at first {}",
                calls.len(),
                calls[0].failure_text()
            );
            findings.push(Finding::new("never-ok", sentence, [calls[0].end_index]));
        }
        by_function.push((
            function,
            Edn::map([("valid?", is_valid.into())].into_iter().chain(outcomes(&calls))),
        ));
    }

    if calls.is_empty() {
        let finding = Finding::new("no-operations", "no operation was invoked".to_owned(), []);
        // Maelstrom misses this case, so it counts only under the strict rules.
        findings.push(finding.undecided().with_rules(Rules::Strict));
    }

    let fields = outcomes(calls).into_iter().chain([("by-f", Edn::map(by_function))]).collect();
    CheckResult { findings, fields, ..CheckResult::default() }
}

pub(super) fn check_availability(calls: &[Call], required: Option<f64>) -> CheckResult {
    let ok = count(calls, Kind::Ok);
    let total = calls.len();
    let fraction = if total == 0 { 1.0 } else { ok as f64 / total as f64 };
    let first_failure = calls
        .iter()
        .filter(|call| call.answer().is_none())
        .min_by_key(|call| call.invoke.f == "crash");
    let finding = required.filter(|required| fraction < *required).zip(first_failure).map(|(required, call)| {
        let failure = call.failure_text();
        let time = call.time_text();
        let sentence =
            format!("{ok} of {total} operations succeeded, below the availability of {required}: at {time} {failure}");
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
