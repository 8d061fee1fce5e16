//! The checker of Maelstrom's `kafka` workload: each key is a log in which an offset has 1 message,
//! no acknowledged message is lost, and clients move forward without skipping.
//!
//! Offsets may have gaps, so a skip is a jump over an entry that some send or poll has revealed.
//! Maelstrom checks neither committed offsets nor whether a polled message was sent; the strict
//! rules check both.

mod steps;
mod logs;
mod clients;
mod commits;

use super::calls::Call;
use super::report::{CheckResult, EXAMPLES_MAX, Finding, Rules};
use super::{Edn, Kind};
use logs::Logs;
use std::collections::{BTreeMap, BTreeSet};

/// The kinds of finding that Maelstrom reports, with causes listed before their effects.
const ERROR_TYPES: [&str; 10] = [
    "inconsistent-offsets",
    "duplicate",
    "G1a",
    "lost-write",
    "int-nonmonotonic-poll",
    "int-poll-skip",
    "nonmonotonic-poll",
    "poll-skip",
    "nonmonotonic-send",
    "unseen",
];

/// The number of occurrences and the first examples of each kind of finding.
#[derive(Default)]
struct Errors(BTreeMap<&'static str, (usize, Vec<Finding>)>);

pub(super) fn check(calls: &[Call]) -> CheckResult {
    let mut result = CheckResult::default();
    let mut errors = Errors::default();
    // The steps are the calls, decoded into this workload's operations.
    let steps = steps::parse(calls, &mut result);
    let logs = Logs::new(&steps, &mut errors);
    logs.check_messages(&steps, &mut errors);
    clients::check(&steps, &logs, &mut errors);
    commits::check(&steps, &mut errors);

    let types = Edn::list(
        ERROR_TYPES.into_iter().filter(|name| errors.0.contains_key(name)).map(Edn::keyword),
    );
    let indeterminate = calls.iter().filter(|call| call.outcome() == Kind::Info);
    let causes: BTreeSet<_> =
        indeterminate.filter_map(|call| Some(call.completion.error.as_ref()?.name())).collect();
    result.fields = vec![
        ("error-types", types.clone()),
        ("bad-error-types", types),
        ("info-txn-causes", Edn::list(causes.into_iter().map(Edn::keyword))),
    ];
    result.fields.extend(logs.worst_lag(&steps).map(|lag| ("worst-realtime-lag", lag)));
    for (name, (count, examples)) in
        ERROR_TYPES.into_iter().filter_map(|name| errors.0.remove_entry(name))
    {
        let errs = Edn::list(examples.iter().map(Finding::to_edn));
        result.fields.push((name, Edn::map([("count", count.into()), ("errs", errs)])));
        result.findings.extend(examples.into_iter().take(1));
    }
    let strict_only = errors.0.into_values().flat_map(|(_, examples)| examples.into_iter().take(1));
    result.findings.extend(strict_only.map(|finding| finding.with_rules(Rules::Strict)));
    result.summary = "every acknowledged message was polled, at its offset and in order".to_owned();
    result
}

impl Errors {
    fn add(&mut self, name: &'static str, calls: &[&Call], sentence: impl FnOnce() -> String) {
        let (count, examples) = self.0.entry(name).or_default();
        *count += 1;
        if examples.len() < EXAMPLES_MAX {
            examples.push(Finding::new(name, sentence(), calls.iter().map(|call| call.end_index)));
        }
    }
}
