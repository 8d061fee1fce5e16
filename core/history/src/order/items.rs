//! Operations as the search wants them: the answered ones in lanes, the others apart.
//!
//! A lane is a chain of operations that every order keeps, so only its first can be next. It begins as one client's.
//! Under real time a client continues the lane of one who had finished before, since Jepsen gives a client a new number
//! after every time-out.

use super::Keeps;
use super::automaton::{Automaton, Rule};
use super::prefixes::State;
use crate::{Action, History, Value};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

/// No item; it sorts behind all.
pub(super) const NONE: usize = usize::MAX;

#[derive(Clone, Copy)]
pub(super) struct Item {
    /// Its place in the history.
    pub(super) operation: usize,
    /// The number of its key.
    pub(super) object: usize,
    pub(super) rule: Rule,
    pub(super) only_looks: bool,
    pub(super) called: i64,
    /// Whatever is called later than this comes after it.
    pub(super) deadline: i64,
    /// Answered: its lane, and the item that follows it there.
    pub(super) lane: usize,
    pub(super) next: usize,
    /// Not answered: its client's last answered item before it, unless real time says as much.
    pub(super) after: usize,
    /// Not answered: an earlier item that does the same, and is used up first.
    pub(super) twin: usize,
}

pub(super) struct Items {
    /// The answered in the order of their answers, then the others in the order of their calls.
    pub(super) all: Vec<Item>,
    pub(super) answered: usize,
    /// The first item of each lane.
    pub(super) heads: Vec<usize>,
    /// The first state of each object.
    pub(super) states: Vec<State>,
}

impl Items {
    pub(super) fn new<'h>(history: &'h History, chosen: &[usize], keeps: Keeps, automaton: &mut Automaton<'h>) -> Self {
        let operations = &history.operations;
        let mut sorted: Vec<_> = chosen.iter().map(|&at| (operations[at].answered.unwrap_or(i64::MAX), at)).collect();
        sorted.sort_unstable();
        let (mut objects, mut states) = (BTreeMap::new(), Vec::new());
        let item = |&(answered, index): &(i64, usize)| {
            let operation = &operations[index];
            let object = *objects.entry(&operation.key).or_insert_with(|| {
                states.push(automaton.state(&history.start(&operation.key)));
                states.len() - 1
            });
            Item {
                operation: index,
                object,
                rule: automaton.rule(operation),
                only_looks: operation.only_looks(),
                called: operation.called,
                deadline: if keeps == Keeps::RealTime { answered } else { i64::MAX },
                lane: NONE,
                next: NONE,
                after: NONE,
                twin: NONE,
            }
        };
        let all: Vec<_> = sorted.iter().map(item).collect();
        let answered = all.partition_point(|item| operations[item.operation].answered.is_some());
        let mut items = Self { all, answered, heads: Vec::new(), states };
        let client = |place: &usize| operations[sorted[*place].1].client;
        let mut by_client: Vec<_> = (0..answered).collect();
        by_client.sort_by_key(client);
        let clients: Vec<_> = by_client.chunk_by(|one, other| client(one) == client(other)).collect();
        items.link_unanswered(history, &clients);
        items.link_lanes(clients);
        items
    }

    fn link_lanes(&mut self, mut clients: Vec<&[usize]>) {
        clients.sort_by_key(|chain| self.all[chain[0]].called);
        let mut ends: BinaryHeap<Reverse<usize>> = BinaryHeap::new();
        for chain in clients {
            let first = chain[0];
            let lane = match ends.peek() {
                Some(&Reverse(end)) if self.all[end].precedes(&self.all[first]) => {
                    ends.pop();
                    self.all[end].next = first;
                    self.all[end].lane
                }
                _ => {
                    self.heads.push(first);
                    self.heads.len() - 1
                }
            };
            for (place, &item) in chain.iter().enumerate() {
                self.all[item].lane = lane;
                self.all[item].next = chain.get(place + 1).copied().unwrap_or(NONE);
            }
            ends.extend(chain.last().copied().map(Reverse));
        }
    }

    fn link_unanswered(&mut self, history: &History, clients: &[&[usize]]) {
        let mut twins: BTreeMap<(&Value, &Action), usize> = BTreeMap::new();
        for place in self.answered..self.all.len() {
            let item = self.all[place];
            let operation = &history.operations[item.operation];
            let client = |chain: &&[usize]| history.operations[self.all[chain[0]].operation].client;
            let chain = clients.binary_search_by_key(&operation.client, client).map_or(&[][..], |found| clients[found]);
            let earlier = &chain[..chain.partition_point(|&other| self.all[other].operation < item.operation)];
            match earlier.last().filter(|&&last| !self.all[last].precedes(&item)) {
                Some(&last) => self.all[place].after = last,
                None => self.all[place].twin = twins.insert((&operation.key, &operation.action), place).unwrap_or(NONE),
            }
        }
    }
}

impl Item {
    fn precedes(&self, other: &Self) -> bool {
        self.deadline < other.called
    }
}
