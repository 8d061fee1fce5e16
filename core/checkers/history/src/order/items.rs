//! The input to the search for a linearizable or sequentially consistent order of a history:
//! completed operations arranged in chains, and operations without a response kept separately.
//!
//! Every valid order respects the order within a chain, so only its first operation can come next.
//! Without real-time constraints, each client has one chain. With them, an operation extends any
//! chain that ended before its call, so there are only as many chains as concurrent operations.

use super::OrderConstraints;
use super::automaton::{Automaton, Rule};
use super::prefixes::State;
use crate::{Action, History, Value};
use std::collections::BTreeMap;

/// The index that means "no item". It sorts after every real index.
pub(super) const NO_ITEM: usize = usize::MAX;

#[derive(Clone, Copy)]
pub(super) struct SearchItem {
    /// The operation's index in the history.
    pub(super) operation: usize,
    /// The index of the operation's key in `SearchItems::states`.
    pub(super) key_index: usize,
    /// The operation's precondition and its effect on the object's state.
    pub(super) rule: Rule,
    pub(super) is_read_only: bool,
    /// The time of the invocation.
    pub(super) called: i64,
    /// The time after which any newly called operation must be ordered after this one.
    pub(super) deadline: i64,
    /// The chain of a completed operation.
    pub(super) chain: usize,
    /// The item that follows a completed operation in its chain.
    pub(super) next_in_chain: usize,
    /// The client's last completed item before this one, unless real time already implies that
    /// order. Set only for operations without a response.
    pub(super) predecessor: usize,
    /// An earlier item with the same key and action, which must be used first. Set only for
    /// operations without a response.
    pub(super) earlier_duplicate: usize,
}

pub(super) struct SearchItems {
    /// The completed operations in response order, followed by the others in call order.
    pub(super) all: Vec<SearchItem>,
    pub(super) answered_count: usize,
    /// The first item of each chain.
    pub(super) chain_heads: Vec<usize>,
    /// The state of each object, starting with its initial state.
    pub(super) states: Vec<State>,
}

impl SearchItems {
    /// Builds the items for the operations at `indices`, which must be ascending and, under
    /// real-time constraints, have a single key. `automaton` numbers the objects' states and gives
    /// each operation's transition.
    pub(super) fn new<'h>(
        history: &'h History,
        indices: &[usize],
        constraints: OrderConstraints,
        automaton: &mut Automaton<'h>,
    ) -> Self {
        let operations = &history.operations;
        let answer = |(call, &index): (usize, &usize)| {
            (operations[index].answered.unwrap_or(i64::MAX), call)
        };
        let mut by_answer: Vec<_> = indices.iter().enumerate().map(answer).collect();
        by_answer.sort_unstable();

        let mut objects = BTreeMap::new();
        let mut states = Vec::new();
        let mut by_call = vec![0; indices.len()];
        let item = |(item_index, &(answered_at, call)): (usize, &(i64, usize))| {
            by_call[call] = item_index;
            let operation = &operations[indices[call]];
            let key_index = if constraints == OrderConstraints::RealTime {
                0
            } else {
                *objects.entry(&operation.key).or_insert(states.len())
            };
            if key_index == states.len() {
                states.push(automaton.state_number(&history.initial_state(&operation.key)));
            }

            SearchItem {
                operation: indices[call],
                key_index,
                rule: automaton.rule(operation),
                is_read_only: operation.is_read_only(),
                called: operation.called,
                deadline: if constraints == OrderConstraints::RealTime {
                    answered_at
                } else {
                    i64::MAX
                },
                chain: NO_ITEM,
                next_in_chain: NO_ITEM,
                predecessor: NO_ITEM,
                earlier_duplicate: NO_ITEM,
            }
        };
        let all: Vec<_> = by_answer.iter().enumerate().map(item).collect();

        let answered_count =
            all.partition_point(|item| operations[item.operation].answered.is_some());
        let mut items = Self { all, answered_count, chain_heads: Vec::new(), states };
        items.link(history, &by_call);
        items
    }

    fn link(&mut self, history: &History, by_call: &[usize]) {
        let mut last_of_client: BTreeMap<usize, usize> = BTreeMap::new();
        let mut last_duplicate: BTreeMap<(&Value, &Action), usize> = BTreeMap::new();
        // Every item before `first_end` already has a successor in its chain.
        let mut first_end = 0;
        for &item_index in by_call {
            let operation = &history.operations[self.all[item_index].operation];
            let is_answered = item_index < self.answered_count;
            let last = if is_answered {
                last_of_client.insert(operation.client, item_index)
            } else {
                last_of_client.get(&operation.client).copied()
            };

            // An item that does not precede this call precedes no earlier call either, so
            // `client_predecessor` is still the end of its chain.
            let client_predecessor =
                last.filter(|&last| !self.all[last].precedes(&self.all[item_index]));
            if is_answered {
                while self.all[first_end].next_in_chain != NO_ITEM {
                    first_end += 1;
                }
                self.append(
                    client_predecessor.or(self.all[first_end]
                        .precedes(&self.all[item_index])
                        .then_some(first_end)),
                    item_index,
                );
            } else if let Some(client_predecessor) = client_predecessor {
                self.all[item_index].predecessor = client_predecessor;
            } else {
                self.all[item_index].earlier_duplicate = last_duplicate
                    .insert((&operation.key, &operation.action), item_index)
                    .unwrap_or(NO_ITEM);
            }
        }
    }

    /// Appends an item to the chain that ends at `end`, or starts a new chain if `end` is `None`.
    fn append(&mut self, end: Option<usize>, item_index: usize) {
        if let Some(end) = end {
            self.all[end].next_in_chain = item_index;
            self.all[item_index].chain = self.all[end].chain;
        } else {
            self.all[item_index].chain = self.chain_heads.len();
            self.chain_heads.push(item_index);
        }
    }
}

impl SearchItem {
    fn precedes(&self, other: &Self) -> bool {
        self.deadline < other.called
    }
}
