//! The check of committed offsets in Maelstrom's Kafka workload. A poll commits the highest offset
//! that it returned of each key, and an `assign` operation lists the committed offsets.
//!
//! The protocol does not specify whether a lower commit replaces a higher one, so both behaviours
//! are accepted. A listed offset is wrong if nobody committed it, or if a higher commit began after
//! all commits of it and was acknowledged before the listing.

use super::Errors;
use super::logs::{format_call, format_key};
use super::steps::{Step, Steps};
use crate::workload::calls::Call;
use std::collections::BTreeMap;

/// The commits of a key, in the order of their invocations.
#[derive(Default)]
struct Commits<'c> {
    /// The history index at which the last commit of each offset ends. A commit that is not `ok`
    /// never ends (`usize::MAX`).
    ends: BTreeMap<i64, usize>,
    /// The acknowledged commits, each with its offset.
    acknowledged: Vec<(i64, &'c Call<'c>)>,
}

/// Number of recent commits that a listing is checked against. Each client has at most one commit
/// still pending.
const RECENT_COMMITS_MAX: usize = 64;

pub(super) fn check(steps: &Steps, errors: &mut Errors) {
    // A listing can include every commit that began before the listing ended, so it is sorted by
    // its end.
    let mut steps: Vec<_> = steps.iter().collect();
    steps.sort_by_key(|(call, step)| {
        if matches!(step, Step::Assign(_)) { call.end_index } else { call.invoke_index }
    });

    let mut keys: BTreeMap<&str, Commits> = BTreeMap::new();
    for &(call, ref step) in steps {
        match step {
            Step::Poll(polled) => {
                for (key, records) in polled {
                    if let Some(highest) = records.iter().map(|(offset, _)| *offset).max() {
                        keys.entry(key).or_default().add(call, highest);
                    }
                }
            }
            Step::Assign(listed) => {
                for &(key, offset) in listed {
                    keys.entry(key).or_default().check(call, key, offset, errors);
                }
            }
            Step::Send { .. } | Step::Crash => {}
        }
    }
}

impl<'c> Commits<'c> {
    fn add(&mut self, call: &'c Call<'c>, offset: i64) {
        let end = self.ends.entry(offset).or_default();
        *end = call.answer().map_or(usize::MAX, |_| call.end_index.max(*end));
        self.acknowledged.extend(call.answer().map(|_| (offset, call)));
    }

    fn check(&self, assign: &Call, key: &str, listed: Option<i64>, errors: &mut Errors) {
        let describe_listing = || {
            let offset = listed.map_or("no offset".to_owned(), |offset| format!("offset {offset}"));
            format!(
                "{} listed {offset} as committed for key {}",
                format_call(assign),
                format_key(key)
            )
        };

        let end = listed.and_then(|offset| self.ends.get(&offset).copied());
        // Many nodes list 0 for a key without a commit, which is where a client would start anyway.
        if end.is_none() && listed.is_some_and(|offset| offset != 0) {
            return errors.add("unexpected-commit", &[assign], || {
                format!("{}, which no client committed", describe_listing())
            });
        }

        let supersedes = |(offset, commit): &&(i64, &Call)| {
            commit.end_index < assign.invoke_index
                && Some(*offset) > listed
                && Some(commit.invoke_index) > end
        };
        if let Some((offset, commit)) =
            self.acknowledged.iter().rev().take(RECENT_COMMITS_MAX).find(supersedes)
        {
            errors.add("lost-commit", &[commit, assign], || {
                format!(
                    "{}, though {} had acknowledged the commit of {offset}",
                    describe_listing(),
                    format_call(commit)
                )
            });
        }
    }
}
