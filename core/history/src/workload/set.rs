//! `broadcast` and `g-set`: what is added stays, and is read everywhere in the end.
//!
//! A value is *known* from the first completion that proves it: its own, or that of a read. Among the reads that end after
//! it was invoked, the one invoked last decides. If that read has it, the value is *stable*; if it lacks it and began after
//! it was known, *lost*; else *never read*. The stable latency runs from known to the last read that lacked it.
//!
//! That 1 read may be any node's, so the strict rules look at every final read. They also reject values that nobody added,
//! and values that a read has twice.

use super::calls::{Call, canonical_value, check_final_reads, format_json};
use super::report::{CheckResult, EXAMPLES_MAX, Finding, Latencies, Missing, Rules};
use super::{Edn, Kind};
use crate::Value;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

/// What the reads say of a value.
struct Element<'c> {
    add: &'c Call<'c>,
    known: Option<&'c Call<'c>>,
    /// The reads with it and without it that were invoked last.
    present: Option<&'c Call<'c>>,
    absent: Option<&'c Call<'c>>,
    /// The same among the final reads.
    finally_absent: Option<&'c Call<'c>>,
    /// The most times that a read has it.
    copies: usize,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum AddOutcome {
    Stable,
    Lost,
    NeverRead,
}

pub(super) fn check(calls: &[Call]) -> CheckResult {
    let mut part = CheckResult::default();
    let elements = elements(calls, &mut part);
    let with = |outcome| elements.iter().filter(|element| element.outcome() == outcome).collect::<Vec<_>>();
    let stable = with(AddOutcome::Stable);
    let lost = with(AddOutcome::Lost);
    let never_read = with(AddOutcome::NeverRead);
    part.findings.extend(lost.first().and_then(|element| element.missing_finding("lost", element.absent?, lost.len())));
    if stable.is_empty() && lost.is_empty() {
        let sentence = format!("no value was read, of {} that were added", elements.len());
        part.findings.push(Finding::new("none-stable", sentence, []).undecided());
    }
    let missing: Vec<_> = elements.iter().filter(|it| it.known.is_some() && it.finally_absent.is_some()).collect();
    let first = missing.first().and_then(|it| it.missing_finding("missing", it.finally_absent?, missing.len()));
    part.findings
        .extend(first.map(|finding| finding.with_rules(Rules::Strict)).into_iter().chain(check_final_reads(calls)));

    let mut stale: Vec<_> = stable.iter().copied().filter(|element| element.latency(element.absent) > 0).collect();
    let values = |elements: &[&Element]| Edn::list(elements.iter().map(|element| element.value().clone()));
    part.fields = vec![("attempt-count", elements.len().into()), ("stable-count", stable.len().into())];
    for (count, name, elements) in [
        ("lost-count", "lost", &lost),
        ("never-read-count", "never-read", &never_read),
        ("stale-count", "stale", &stale),
    ] {
        part.fields.extend([(count, elements.len().into()), (name, values(elements))]);
    }
    stale.sort_by_key(|element| std::cmp::Reverse(element.latency(element.absent)));
    let duplicated = elements.iter().filter(|element| element.copies > 1);
    let duplicated: Vec<_> = duplicated.map(|it| (it.value().clone().into(), it.copies.into())).collect();
    part.fields.extend([
        ("worst-stale", Edn::list(stale.iter().take(EXAMPLES_MAX).map(|element| element.staleness()))),
        ("duplicated-count", duplicated.len().into()),
        ("duplicated", Edn::Map(duplicated)),
    ]);
    part.stable_latencies = Latencies::of(stable.iter().map(|element| element.latency(element.absent)).collect());
    let lost_latencies = Latencies::of(lost.iter().map(|element| element.latency(element.present)).collect());
    for (name, latencies) in [("stable-latencies", part.stable_latencies), ("lost-latencies", lost_latencies)] {
        part.fields.extend(latencies.map(|latencies| (name, latencies.into_map())));
    }
    part.summary = format!("no value is lost, with {} of {} stable", stable.len(), elements.len());
    part
}

/// Takes the reads from the last. A value is looked for only until a read lacks it, so the cost is that of the reads' lists.
fn elements<'c>(calls: &'c [Call<'c>], part: &mut CheckResult) -> Vec<Element<'c>> {
    let mut elements = Vec::new();
    let mut places = BTreeMap::<Value, usize>::new();
    for add in calls.iter().filter(|call| call.invoke.f != "read") {
        places.entry(canonical_value(&add.invoke.value)).or_insert_with(|| {
            let known = add.answer().map(|_| add);
            elements.push(Element { add, known, present: None, absent: None, finally_absent: None, copies: 0 });
            elements.len() - 1
        });
    }
    let mut never_absent: BTreeSet<_> = (0..elements.len()).collect();
    // For each value the read that had it most recently in this loop, and how often.
    let mut seen = vec![(usize::MAX, 0); elements.len()];
    for read in calls.iter().rev().filter(|call| call.invoke.f == "read" && call.answer().is_some()) {
        let Json::Array(values) = &read.end.value else {
            part.add_finding("malformed", || read.malformed_finding("a list"));
            continue;
        };
        let added = elements.partition_point(|element| element.add.invoke_index < read.end_index);
        for value in values {
            let Some(&place) = places.get(&canonical_value(value)).filter(|place| **place < added) else {
                part.add_finding("unexpected", || {
                    strict_finding("unexpected", read, value, ", which no client had sent")
                });
                continue;
            };
            seen[place] = (read.invoke_index, if seen[place].0 == read.invoke_index { seen[place].1 + 1 } else { 1 });
            elements[place].on_present(read, seen[place].1, part);
        }
        let is_absent = |place: &usize| seen[*place].0 != read.invoke_index;
        for place in never_absent.range(..added).copied().filter(is_absent).collect::<Vec<_>>() {
            never_absent.remove(&place);
            elements[place].absent = Some(read);
        }
        if read.invoke.is_final {
            (0..added).filter(is_absent).for_each(|place| elements[place].finally_absent = Some(read));
        }
    }
    elements
}

fn strict_finding(name: &str, read: &Call, value: &Json, fault: &str) -> Finding {
    let sentence = format!("the read of {} at {} has {}{fault}", read.node(), read.time_text(), format_json(value));
    Finding::new(name, sentence, [read.end_index]).with_rules(Rules::Strict)
}

impl<'c> Element<'c> {
    fn on_present(&mut self, read: &'c Call<'c>, copies: usize, part: &mut CheckResult) {
        self.present.get_or_insert(read);
        self.known = self.known.filter(|known| known.end_index < read.end_index).or(Some(read));
        self.copies = self.copies.max(copies);
        if copies > 1 {
            part.add_finding("duplicated", || strict_finding("duplicated", read, self.value(), " more than once"));
        }
        if self.add.outcome() == Kind::Fail {
            part.add_finding("unexpected", || strict_finding("unexpected", read, self.value(), ", which was refused"));
        }
    }

    fn value(&self) -> &'c Json {
        &self.add.invoke.value
    }

    fn outcome(&self) -> AddOutcome {
        let [present, absent] = [self.present, self.absent].map(|read| read.map(|read| read.invoke_index));
        match self.known {
            _ if present > absent => AddOutcome::Stable,
            Some(known) if absent > Some(known.end_index) => AddOutcome::Lost,
            _ => AddOutcome::NeverRead,
        }
    }

    /// Whole milliseconds from known to just after the invocation of `read`.
    fn latency(&self, read: Option<&Call>) -> u64 {
        let Some((read, known)) = read.zip(self.known) else { return 0 };
        read.invoke.time.saturating_add(1).saturating_sub(known.end.time) / 1_000_000
    }

    /// The finding that `read` lacks this value, which is the first of `count`.
    fn missing_finding(&self, name: &str, read: &Call, count: usize) -> Option<Finding> {
        let known = self.known?;
        let which =
            if read.invoke.is_final { "final read".to_owned() } else { format!("read at {}", read.time_text()) };
        let verb = if known.invoke.f == "read" { "returned" } else { "acknowledged" };
        let others = if count > 1 { format!(" (1 of {count} {name} values)") } else { String::new() };
        let node = read.node();
        let value = format_json(self.value());
        let witness = known.node();
        let time = known.time_text();
        let sentence = format!("{node} lacks {value} in its {which}, though {witness} {verb} it at {time}{others}");
        let missing =
            Missing { node: read.invoke.node.clone(), value: self.value().clone(), invoked: self.add.invoke_index };
        Some(Finding { missing: Some(missing), ..Finding::new(name, sentence, [known.end_index, read.end_index]) })
    }

    fn staleness(&self) -> Edn {
        Edn::map([
            ("element", self.value().clone().into()),
            ("stable-latency", self.latency(self.absent).into()),
            ("known", self.known.map(|known| known.end_index).into()),
            ("last-absent", self.absent.map(|read| read.invoke_index).into()),
        ])
    }
}
