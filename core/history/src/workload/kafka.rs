//! `kafka`: each key is a log in which an offset has 1 message, no acknowledged message is lost, and clients move forward
//! without skipping.
//!
//! Offsets may have gaps, so a skip is a jump over an entry that some send or poll has shown. Maelstrom never looks at
//! committed offsets, nor at whether a polled message was sent; the strict rules do.

mod steps;
mod logs;
mod clients;
mod commits;

use super::calls::Call;
use super::report::{CheckResult, EXAMPLES_MAX, Finding, Rules};
use super::{Edn, Kind};
use logs::Logs;
use std::collections::{BTreeMap, BTreeSet};

/// Maelstrom's findings, causes before their effects.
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

/// For each kind of finding, how often it occurs and its first examples.
#[derive(Default)]
struct Errors(BTreeMap<&'static str, (usize, Vec<Finding>)>);

pub(super) fn check(calls: &[Call]) -> CheckResult {
    let mut part = CheckResult::default();
    let mut errors = Errors::default();
    let steps = steps::parse(calls, &mut part);
    let logs = Logs::new(&steps, &mut errors);
    logs.check_messages(&steps, &mut errors);
    clients::check(&steps, &logs, &mut errors);
    commits::check(&steps, &mut errors);

    let types = Edn::list(ERROR_TYPES.into_iter().filter(|name| errors.0.contains_key(name)).map(Edn::keyword));
    let unsure = calls.iter().filter(|call| call.outcome() == Kind::Info);
    let causes: BTreeSet<_> = unsure.filter_map(|call| Some(call.end.error.as_ref()?.name())).collect();
    part.fields = vec![
        ("error-types", types.clone()),
        ("bad-error-types", types),
        ("info-txn-causes", Edn::list(causes.into_iter().map(Edn::keyword))),
    ];
    part.fields.extend(logs.worst_lag(&steps).map(|lag| ("worst-realtime-lag", lag)));
    for (name, (count, examples)) in ERROR_TYPES.into_iter().filter_map(|name| errors.0.remove_entry(name)) {
        let errs = Edn::list(examples.iter().map(Finding::example));
        part.fields.push((name, Edn::map([("count", count.into()), ("errs", errs)])));
        part.findings.extend(examples.into_iter().take(1));
    }
    let others = errors.0.into_values().flat_map(|(_, examples)| examples.into_iter().take(1));
    part.findings.extend(others.map(|finding| finding.with_rules(Rules::Strict)));
    part.summary = "every acknowledged message was polled, at its offset and in order".to_owned();
    part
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
