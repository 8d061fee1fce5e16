//! The search's input: the answered ones in lanes, the others apart.
//!
//! A lane is a chain of operations that every order keeps, so only its first can be next. Without real time it is one
//! client's. With real time an operation continues any lane that has ended before its call, so there are only as many
//! lanes as operations overlap.

use super::OrderConstraints;
use super::automaton::{Automaton, Rule};
use super::prefixes::State;
use crate::{Action, History, Value};
use std::collections::BTreeMap;

/// No item; it sorts behind all.
pub(super) const NONE: usize = usize::MAX;

#[derive(Clone, Copy)]
pub(super) struct Item {
    /// Its place in the history.
    pub(super) operation: usize,
    /// The number of its key.
    pub(super) key_index: usize,
    pub(super) rule: Rule,
    pub(super) is_read_only: bool,
    pub(super) called: i64,
    /// Whatever is called later than this comes after it.
    pub(super) deadline: i64,
    /// Answered: its lane, and the item that follows it there.
    pub(super) lane: usize,
    pub(super) next_in_lane: usize,
    /// Not answered: its client's last answered item before it, unless real time says as much.
    pub(super) predecessor: usize,
    /// Not answered: an earlier item that does the same, and is used up first.
    pub(super) twin: usize,
}

pub(super) struct Items {
    /// The answered in the order of their answers, then the others in the order of their calls.
    pub(super) all: Vec<Item>,
    pub(super) answered_count: usize,
    /// The first item of each lane.
    pub(super) lane_heads: Vec<usize>,
    /// The first state of each object.
    pub(super) states: Vec<State>,
}

impl Items {
    /// `chosen` ascends, and under real time it has one key.
    pub(super) fn new<'h>(
        history: &'h History,
        chosen: &[usize],
        keeps: OrderConstraints,
        automaton: &mut Automaton<'h>,
    ) -> Self {
        let operations = &history.operations;
        let answer = |(call, &index): (usize, &usize)| (operations[index].answered.unwrap_or(i64::MAX), call);
        let mut by_answer: Vec<_> = chosen.iter().enumerate().map(answer).collect();
        by_answer.sort_unstable();
        let mut objects = BTreeMap::new();
        let mut states = Vec::new();
        let mut by_call = vec![0; chosen.len()];
        let item = |(place, &(answered_count, call)): (usize, &(i64, usize))| {
            by_call[call] = place;
            let operation = &operations[chosen[call]];
            let key_index = if keeps == OrderConstraints::RealTime {
                0
            } else {
                *objects.entry(&operation.key).or_insert(states.len())
            };
            if key_index == states.len() {
                states.push(automaton.state(&history.start(&operation.key)));
            }
            Item {
                operation: chosen[call],
                key_index,
                rule: automaton.rule(operation),
                is_read_only: operation.is_read_only(),
                called: operation.called,
                deadline: if keeps == OrderConstraints::RealTime { answered_count } else { i64::MAX },
                lane: NONE,
                next_in_lane: NONE,
                predecessor: NONE,
                twin: NONE,
            }
        };
        let all: Vec<_> = by_answer.iter().enumerate().map(item).collect();
        let answered_count = all.partition_point(|item| operations[item.operation].answered.is_some());
        let mut items = Self { all, answered_count, lane_heads: Vec::new(), states };
        items.link(history, &by_call);
        items
    }

    fn link(&mut self, history: &History, by_call: &[usize]) {
        let mut last_of_client: BTreeMap<usize, usize> = BTreeMap::new();
        let mut twins: BTreeMap<(&Value, &Action), usize> = BTreeMap::new();
        // Every item before this one has a next one.
        let mut first_end = 0;
        for &place in by_call {
            let operation = &history.operations[self.all[place].operation];
            let is_answered = place < self.answered_count;
            let last = if is_answered {
                last_of_client.insert(operation.client, place)
            } else {
                last_of_client.get(&operation.client).copied()
            };
            // What does not precede this call precedes no earlier one, so `own` is still the end of its lane.
            let own = last.filter(|&last| !self.all[last].precedes(&self.all[place]));
            if is_answered {
                while self.all[first_end].next_in_lane != NONE {
                    first_end += 1;
                }
                self.append(own.or(self.all[first_end].precedes(&self.all[place]).then_some(first_end)), place);
            } else if let Some(own) = own {
                self.all[place].predecessor = own;
            } else {
                self.all[place].twin = twins.insert((&operation.key, &operation.action), place).unwrap_or(NONE);
            }
        }
    }

    /// Puts an item after the end of a lane, or into a new one.
    fn append(&mut self, end: Option<usize>, place: usize) {
        if let Some(end) = end {
            self.all[end].next_in_lane = place;
            self.all[place].lane = self.all[end].lane;
        } else {
            self.all[place].lane = self.lane_heads.len();
            self.lane_heads.push(place);
        }
    }
}

impl Item {
    fn precedes(&self, other: &Self) -> bool {
        self.deadline < other.called
    }
}
