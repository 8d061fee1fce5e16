//! Checker for Maelstrom's `broadcast` and `g-set` workloads: an added value is never lost, and is
//! eventually read on every node.
//!
//! In Jepsen's terms, a value is *known* from the first completion that proves its existence: that
//! of its add, or of a read. Among the reads that end after the add was invoked, the one invoked
//! last decides. If that read contains the value, the value is *stable*. If the read lacks it and
//! began after it was known, it is *lost*; otherwise it is *never read*. The stable latency is the
//! time from becoming known to the last read that lacked the value.
//!
//! The deciding read may come from any one node, so the strict rules (this checker's additions to
//! Maelstrom's) check every final read, which is a read at the end of the test. They also reject
//! values that nobody added, and values that a read contains twice.

use super::calls::{Call, canonical_value, check_final_reads, format_json};
use super::report::{CheckResult, EXAMPLES_MAX, Finding, Latencies, MissingValue, Rules};
use super::{Edn, Kind};
use crate::Value;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

/// An added value, with the reads that did and did not contain it.
struct Element<'c> {
    add: &'c Call<'c>,
    /// The earliest-completed call that proves that the value exists.
    confirmed_by: Option<&'c Call<'c>>,
    /// The last-invoked read that contains the value.
    present: Option<&'c Call<'c>>,
    /// The last-invoked read that lacks the value.
    absent: Option<&'c Call<'c>>,
    /// A final read that lacks the value.
    finally_absent: Option<&'c Call<'c>>,
    /// The largest number of copies of the value in a single read.
    copies: usize,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum AddOutcome {
    Stable,
    Lost,
    NeverRead,
}

pub(super) fn check(calls: &[Call]) -> CheckResult {
    let mut result = CheckResult::default();
    let elements = elements(calls, &mut result);
    let with_outcome = |outcome| {
        elements.iter().filter(|element| element.outcome() == outcome).collect::<Vec<_>>()
    };
    let stable = with_outcome(AddOutcome::Stable);
    let lost = with_outcome(AddOutcome::Lost);
    let never_read = with_outcome(AddOutcome::NeverRead);
    result.findings.extend(
        lost.first()
            .and_then(|element| element.missing_finding("lost", element.absent?, lost.len())),
    );
    if stable.is_empty() && lost.is_empty() {
        let sentence = format!("no value was read, of {} that were added", elements.len());
        result.findings.push(Finding::new("none-stable", sentence, []).undecided());
    }
    let missing: Vec<_> = elements
        .iter()
        .filter(|element| element.confirmed_by.is_some() && element.finally_absent.is_some())
        .collect();
    let first = missing.first().and_then(|element| {
        element.missing_finding("missing", element.finally_absent?, missing.len())
    });
    result.findings.extend(
        first
            .map(|finding| finding.with_rules(Rules::Strict))
            .into_iter()
            .chain(check_final_reads(calls)),
    );

    let mut stale: Vec<_> =
        stable.iter().copied().filter(|element| element.latency(element.absent) > 0).collect();
    let values =
        |elements: &[&Element]| Edn::list(elements.iter().map(|element| element.value().clone()));
    result.fields =
        vec![("attempt-count", elements.len().into()), ("stable-count", stable.len().into())];
    for (count, name, elements) in [
        ("lost-count", "lost", &lost),
        ("never-read-count", "never-read", &never_read),
        ("stale-count", "stale", &stale),
    ] {
        result.fields.extend([(count, elements.len().into()), (name, values(elements))]);
    }
    stale.sort_by_key(|element| std::cmp::Reverse(element.latency(element.absent)));
    let duplicated = elements.iter().filter(|element| element.copies > 1);
    let duplicated: Vec<_> =
        duplicated.map(|element| (element.value().clone().into(), element.copies.into())).collect();
    result.fields.extend([
        (
            "worst-stale",
            Edn::list(stale.iter().take(EXAMPLES_MAX).map(|element| element.staleness())),
        ),
        ("duplicated-count", duplicated.len().into()),
        ("duplicated", Edn::Map(duplicated)),
    ]);
    result.stable_latencies = Latencies::from_samples(
        stable.iter().map(|element| element.latency(element.absent)).collect(),
    );
    let lost_latencies = Latencies::from_samples(
        lost.iter().map(|element| element.latency(element.present)).collect(),
    );
    for (name, latencies) in
        [("stable-latencies", result.stable_latencies), ("lost-latencies", lost_latencies)]
    {
        result.fields.extend(latencies.map(|latencies| (name, latencies.into_map())));
    }
    result.summary =
        format!("no value is lost, with {} of {} stable", stable.len(), elements.len());
    result
}

/// Collects the added values, processing reads from last to first. A value is searched for only
/// until a read lacks it, so the cost is proportional to the total size of the reads.
fn elements<'c>(calls: &'c [Call<'c>], result: &mut CheckResult) -> Vec<Element<'c>> {
    let mut elements = Vec::new();
    let mut index_by_value = BTreeMap::<Value, usize>::new();
    // `f` is the operation's name, as in Jepsen's `:f`.
    for add in calls.iter().filter(|call| call.invoke.f != "read") {
        index_by_value.entry(canonical_value(&add.invoke.value)).or_insert_with(|| {
            let confirmation = add.answer().map(|_| add);
            elements.push(Element {
                add,
                confirmed_by: confirmation,
                present: None,
                absent: None,
                finally_absent: None,
                copies: 0,
            });
            elements.len() - 1
        });
    }

    let mut never_absent: BTreeSet<_> = (0..elements.len()).collect();
    // For each value: the latest read in this loop that contained it, and the number of copies in
    // that read.
    let mut seen = vec![(usize::MAX, 0); elements.len()];
    for read in calls.iter().rev().filter(|call| call.invoke.f == "read" && call.answer().is_some())
    {
        let Json::Array(values) = &read.completion.value else {
            result.add_finding("malformed", || read.malformed_finding("a list"));
            continue;
        };

        let added = elements.partition_point(|element| element.add.invoke_index < read.end_index);
        for value in values {
            let Some(&index) =
                index_by_value.get(&canonical_value(value)).filter(|index| **index < added)
            else {
                result.add_finding("unexpected", || {
                    strict_finding("unexpected", read, value, ", which no client had sent")
                });
                continue;
            };
            let (last_read, earlier_copies) = seen[index];
            let copies = if last_read == read.invoke_index { earlier_copies + 1 } else { 1 };
            seen[index] = (read.invoke_index, copies);
            elements[index].on_present(read, copies, result);
        }

        let is_absent = |index: &usize| seen[*index].0 != read.invoke_index;
        for index in never_absent.range(..added).copied().filter(is_absent).collect::<Vec<_>>() {
            never_absent.remove(&index);
            elements[index].absent = Some(read);
        }
        if read.invoke.is_final {
            for index in (0..added).filter(is_absent) {
                elements[index].finally_absent = Some(read);
            }
        }
    }
    elements
}

fn strict_finding(name: &str, read: &Call, value: &Json, fault: &str) -> Finding {
    let sentence = format!(
        "the read of {} at {} has {}{fault}",
        read.node(),
        read.time_text(),
        format_json(value)
    );
    Finding::new(name, sentence, [read.end_index]).with_rules(Rules::Strict)
}

impl<'c> Element<'c> {
    fn on_present(&mut self, read: &'c Call<'c>, copies: usize, result: &mut CheckResult) {
        self.present.get_or_insert(read);
        self.confirmed_by = self
            .confirmed_by
            .filter(|confirmation| confirmation.end_index < read.end_index)
            .or(Some(read));
        self.copies = self.copies.max(copies);
        if copies > 1 {
            result.add_finding("duplicated", || {
                strict_finding("duplicated", read, self.value(), " more than once")
            });
        }
        if self.add.outcome() == Kind::Fail {
            result.add_finding("unexpected", || {
                strict_finding("unexpected", read, self.value(), ", which was refused")
            });
        }
    }

    fn value(&self) -> &'c Json {
        &self.add.invoke.value
    }

    fn outcome(&self) -> AddOutcome {
        let [present, absent] =
            [self.present, self.absent].map(|read| read.map(|read| read.invoke_index));
        match self.confirmed_by {
            _ if present > absent => AddOutcome::Stable,
            Some(confirmation) if absent > Some(confirmation.end_index) => AddOutcome::Lost,
            _ => AddOutcome::NeverRead,
        }
    }

    /// Returns the whole milliseconds from the value's confirmation to just after the invocation of
    /// `read`.
    fn latency(&self, read: Option<&Call>) -> u64 {
        let Some((read, confirmation)) = read.zip(self.confirmed_by) else { return 0 };
        read.invoke.time.saturating_add(1).saturating_sub(confirmation.completion.time) / 1_000_000
    }

    /// Returns the finding that `read` lacks this value, which is the first of `count` such values.
    fn missing_finding(&self, name: &str, read: &Call, count: usize) -> Option<Finding> {
        let confirmation = self.confirmed_by?;
        let read_description = if read.invoke.is_final {
            "final read".to_owned()
        } else {
            format!("read at {}", read.time_text())
        };
        let verb = if confirmation.invoke.f == "read" { "returned" } else { "acknowledged" };
        let others =
            if count > 1 { format!(" (1 of {count} {name} values)") } else { String::new() };
        let node = read.node();
        let value = format_json(self.value());
        let witness = confirmation.node();
        let time = confirmation.time_text();
        let sentence = format!(
            "{node} lacks {value} in its {read_description}, though {witness} {verb} it at {time}{others}"
        );
        let missing = MissingValue {
            node: read.invoke.node.clone(),
            value: self.value().clone(),
            invoked: self.add.invoke_index,
        };
        Some(Finding {
            missing: Some(missing),
            ..Finding::new(name, sentence, [confirmation.end_index, read.end_index])
        })
    }

    fn staleness(&self) -> Edn {
        Edn::map([
            ("element", self.value().clone().into()),
            ("stable-latency", self.latency(self.absent).into()),
            ("known", self.confirmed_by.map(|confirmation| confirmation.end_index).into()),
            ("last-absent", self.absent.map(|read| read.invoke_index).into()),
        ])
    }
}
