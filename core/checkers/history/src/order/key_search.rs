//! Linearizability of one key.
//!
//! A search reaches a violation quickly, and then spends its time proving that no order gets past
//! it. So if the first turn (the keys take turns, each with a limited work budget) is inconclusive,
//! two cheaper proofs look for a *blocker*, an operation that no order gets past. The search then
//! only has to reach that operation. The proofs are:
//!
//! - finding a read whose possible source writes have all been visibly overwritten, which takes one
//!   pass for any number of clients;
//! - a relaxed search in which writes without a response can take effect any number of times. It
//!   allows more orders, and need not track which of those writes have been used.
//!
//! For transactions, the search in [`registers`] is tried before these, with an extra budget of
//! half the remaining work.

use super::OrderConstraints;
use super::mismatch::{required_state, state_after, written_state};
use super::registers;
use super::search::{Search, SearchOutcome};
use crate::{Action, History, Model, Value, WorkBudget};
use std::collections::BTreeMap;

/// Minimum operation count used to size a turn's budget. It is enough to search a textbook-sized
/// history exhaustively.
const TURN_LENGTH_MIN: usize = 64;

pub(super) struct KeySearch<'h> {
    history: &'h History,
    /// The indices in the history of this key's operations.
    indices: &'h [usize],
    search: Search<'h>,
    relaxed: Option<Box<Search<'h>>>,
    /// Whether the first turn ended without a result.
    is_hard: bool,
    /// The index in the history of an operation that no order gets past.
    pub(super) blocking_operation: Option<usize>,
}

impl<'h> KeySearch<'h> {
    pub(super) fn new(history: &'h History, indices: &'h [usize]) -> Self {
        let search = Search::new(history, indices, OrderConstraints::RealTime);
        Self { history, indices, search, relaxed: None, is_hard: false, blocking_operation: None }
    }

    /// Continues the search for `work_per_operation` units per operation, but for at most a quarter
    /// of the remaining `work`.
    pub(super) fn take_turn(
        &mut self,
        work: &mut WorkBudget,
        work_per_operation: u64,
    ) -> Option<SearchOutcome> {
        let history = self.history;
        let turn_budget =
            work_per_operation.saturating_mul(self.indices.len().max(TURN_LENGTH_MIN) as u64);
        let pause_at = |work: WorkBudget| WorkBudget(work.0 - turn_budget.min(work.0.div_ceil(4)));
        if let Some(outcome) = self.search.run(work, pause_at(*work)) {
            return Some(outcome);
        }

        if !std::mem::replace(&mut self.is_hard, true) {
            if history.model == Model::Transactions
                && let Some(order) =
                    registers::find_serial_order(history, self.indices, WorkBudget(work.0 / 2))
            {
                return Some(SearchOutcome::Found(order));
            }
            self.blocking_operation = first_stale_read(history, self.indices);
            self.relaxed = Search::new(history, self.indices, OrderConstraints::RealTime)
                .relaxed()
                .map(Box::new);
        }

        if let Some(outcome) =
            self.relaxed.as_mut().and_then(|relaxed| relaxed.run(work, pause_at(*work)))
        {
            self.relaxed = None;
            if let SearchOutcome::Stuck(dead_end) = outcome {
                let blockers = self.blocking_operation.into_iter().chain([dead_end.operation]);
                self.blocking_operation =
                    blockers.min_by_key(|&blocker| (history.operations[blocker].answered, blocker));
            }
        }

        self.blocking_operation
            .filter(|&blocker| self.search.has_reached(blocker))
            .map(|_| SearchOutcome::Stuck(self.search.dead_end()))
    }
}

/// Returns the earliest-completed operation that needs a value that no write can supply. Each write
/// of that value is either called too late, or precedes an operation that shows another value and
/// itself precedes the reader.
fn first_stale_read(history: &History, indices: &[usize]) -> Option<usize> {
    let operations = &history.operations;
    let model = history.model;
    if indices.iter().any(|&index| matches!(operations[index].action, Action::Append(_))) {
        return None;
    }

    // For each value: the call times of its writes, each with the latest response time of those
    // writes so far.
    let start = history.initial_state(&operations[*indices.first()?].key);
    let mut sources: BTreeMap<Value, Vec<(i64, i64)>> =
        BTreeMap::from([(start, vec![(i64::MIN, i64::MIN)])]);
    for operation in indices.iter().map(|&index| &operations[index]) {
        if let Some(calls) =
            written_state(model, operation).map(|value| sources.entry(value).or_default())
        {
            let latest = calls.last().map_or(i64::MIN, |(_, latest)| *latest);
            calls.push((operation.called, latest.max(operation.answered.unwrap_or(i64::MAX))));
        }
    }

    let answered = indices.iter().copied().filter(|&index| operations[index].answered.is_some());
    let mut by_answer: Vec<_> = answered.clone().map(|index| &operations[index]).collect();
    by_answer.sort_by_key(|operation| operation.answered);

    // Track the two distinct values observed by the latest calls. At least one of them differs from
    // any required value.
    let mut by_answer = by_answer.into_iter().peekable();
    let mut observed = Vec::<(i64, Value)>::new();
    let has_no_source = |&index: &usize| {
        let operation = &operations[index];
        while let Some(earlier) = by_answer.next_if(|earlier| earlier.precedes(operation)) {
            observed.extend(state_after(model, earlier).map(|value| (earlier.called, value)));
            observed.sort_by_key(|(called, _)| std::cmp::Reverse(*called));
            observed.dedup_by(|(_, value), (_, other)| value == other);
            observed.truncate(2);
        }

        required_state(model, operation).is_some_and(|needed| {
            let since = observed
                .iter()
                .find(|(_, value)| *value != needed)
                .map_or(i64::MIN, |(called, _)| *called);
            let calls = sources.get(&needed).map_or(&[][..], Vec::as_slice);
            let in_time =
                &calls[..calls.partition_point(|(called, _)| Some(*called) <= operation.answered)];
            in_time.last().is_none_or(|(_, latest)| *latest < since)
        })
    };
    answered.filter(has_no_source).min_by_key(|&index| operations[index].answered)
}
