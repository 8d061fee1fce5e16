//! Linearizability of one key.
//!
//! A search comes to a violation quickly, and then spends its time on showing that no order passes it. So when the first
//! turn does not end it, two cheaper proofs look for a *wall*, an operation that no order passes, and the search only has
//! to reach that:
//!
//! - a read whose every source is overwritten in plain sight, which takes one pass however many clients there are;
//! - a second search in which writes without an answer can happen any number of times. It allows more, and need not
//!   tell apart which of them are used up.
//!
//! Before these, transactions get the search of [`registers`], with half as much work again.

use super::OrderConstraints;
use super::mismatch::{required_state, state_after, written_state};
use super::registers;
use super::search::{Search, SearchOutcome};
use crate::{Action, History, Model, Value, Work};
use std::collections::BTreeMap;

/// A short key gets the turn of so many operations, which is enough to try all of a textbook's history.
const TURN_LENGTH_MIN: usize = 64;

pub(super) struct KeySearch<'h> {
    history: &'h History,
    chosen: &'h [usize],
    search: Search<'h>,
    relaxed: Option<Box<Search<'h>>>,
    is_hard: bool,
    /// A place in the history.
    pub(super) blocker: Option<usize>,
}

impl<'h> KeySearch<'h> {
    pub(super) fn new(history: &'h History, chosen: &'h [usize]) -> Self {
        let search = Search::new(history, chosen, OrderConstraints::RealTime);
        Self { history, chosen, search, relaxed: None, is_hard: false, blocker: None }
    }

    /// Goes on for `share` units of work an operation, and for a quarter of what is left at most.
    pub(super) fn take_turn(&mut self, work: &mut Work, share: u64) -> Option<SearchOutcome> {
        let history = self.history;
        let most = share.saturating_mul(self.chosen.len().max(TURN_LENGTH_MIN) as u64);
        let pause = |work: Work| Work(work.0 - most.min(work.0.div_ceil(4)));
        if let Some(end) = self.search.run(work, pause(*work)) {
            return Some(end);
        }
        if !std::mem::replace(&mut self.is_hard, true) {
            if history.model == Model::Transactions
                && let Some(order) = registers::order(history, self.chosen, Work(work.0 / 2))
            {
                return Some(SearchOutcome::Found(order));
            }
            self.blocker = first_stale_read(history, self.chosen);
            self.relaxed = Search::new(history, self.chosen, OrderConstraints::RealTime).relaxed().map(Box::new);
        }
        if let Some(end) = self.relaxed.as_mut().and_then(|generous| generous.run(work, pause(*work))) {
            self.relaxed = None;
            if let SearchOutcome::Stuck(end) = end {
                let walls = self.blocker.into_iter().chain([end.operation]);
                self.blocker = walls.min_by_key(|&wall| (history.operations[wall].answered, wall));
            }
        }
        self.blocker.filter(|&wall| self.search.has_reached(wall)).map(|_| SearchOutcome::Stuck(self.search.dead_end()))
    }
}

/// The first operation to be answered that needs a value of which no source is left: each is called too late, or is
/// answered before an operation that shows another value and is itself answered before this one is called.
fn first_stale_read(history: &History, chosen: &[usize]) -> Option<usize> {
    let operations = &history.operations;
    let model = history.model;
    if chosen.iter().any(|&index| matches!(operations[index].action, Action::Append(_))) {
        return None;
    }
    // For each value the calls of its sources, each with the latest answer of a source so far.
    let start = history.start(&operations[*chosen.first()?].key);
    let mut sources: BTreeMap<Value, Vec<(i64, i64)>> = BTreeMap::from([(start, vec![(i64::MIN, i64::MIN)])]);
    for operation in chosen.iter().map(|&index| &operations[index]) {
        if let Some(calls) = written_state(model, operation).map(|value| sources.entry(value).or_default()) {
            let latest = calls.last().map_or(i64::MIN, |(_, latest)| *latest);
            calls.push((operation.called, latest.max(operation.answered.unwrap_or(i64::MAX))));
        }
    }
    let answered = chosen.iter().copied().filter(|&index| operations[index].answered.is_some());
    let mut by_answer: Vec<_> = answered.clone().map(|index| &operations[index]).collect();
    by_answer.sort_by_key(|operation| operation.answered);
    // The two values that were shown by the latest calls: one of them differs from any that is needed.
    let mut by_answer = by_answer.into_iter().peekable();
    let mut shown = Vec::<(i64, Value)>::new();
    let has_no_source = |&index: &usize| {
        let operation = &operations[index];
        while let Some(earlier) = by_answer.next_if(|earlier| earlier.precedes(operation)) {
            shown.extend(state_after(model, earlier).map(|value| (earlier.called, value)));
            shown.sort_by_key(|(called, _)| std::cmp::Reverse(*called));
            shown.dedup_by(|(_, one), (_, other)| one == other);
            shown.truncate(2);
        }
        required_state(model, operation).is_some_and(|needed| {
            let since = shown.iter().find(|(_, value)| *value != needed).map_or(i64::MIN, |(called, _)| *called);
            let calls = sources.get(&needed).map_or(&[][..], Vec::as_slice);
            let in_time = &calls[..calls.partition_point(|(called, _)| Some(*called) <= operation.answered)];
            in_time.last().is_none_or(|(_, latest)| *latest < since)
        })
    };
    answered.filter(has_no_source).min_by_key(|&index| operations[index].answered)
}
