//! A plain model of Paxos, which shares no code with the product.

use std::collections::BTreeSet;

pub const BALLOTS: usize = 4;
/// The value of a proposer that is free and has no stated wish.
pub const ANY: char = '*';

/// An accepted ballot and its value.
pub type Accepted = Option<(usize, char)>;

/// Ballots count from 1, so the entry 0 of each array is unused.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Model {
    pub promised: Vec<usize>,
    pub accepted: Vec<Accepted>,
    pub wishes: [char; BALLOTS + 1],
    /// The report of each acceptor whose promise the ballot's proposer has heard.
    pub heard: [Vec<Option<Accepted>>; BALLOTS + 1],
    pub sent: [Option<char>; BALLOTS + 1],
}

impl Model {
    pub fn new(size: usize, wishes: [char; BALLOTS + 1]) -> Self {
        Self {
            promised: vec![0; size],
            accepted: vec![None; size],
            wishes,
            heard: std::array::from_fn(|_| vec![None; size]),
            sent: [None; BALLOTS + 1],
        }
    }

    /// Returns whether the acceptor promises.
    pub fn prepare(&mut self, acceptor: usize, ballot: usize, is_heard: bool) -> bool {
        if ballot < self.promised[acceptor] {
            return false;
        }
        self.promised[acceptor] = ballot;
        if is_heard && self.sent[ballot].is_none() {
            self.heard[ballot][acceptor] = Some(self.accepted[acceptor]);
        }
        true
    }

    /// Returns whether the acceptor accepts.
    pub fn accept(&mut self, acceptor: usize, ballot: usize, value: char) -> bool {
        if ballot < self.promised[acceptor] {
            return false;
        }
        self.promised[acceptor] = ballot;
        self.accepted[acceptor] = Some((ballot, value));
        true
    }

    pub fn send(&mut self, ballot: usize, value: char) {
        self.sent[ballot] = Some(value);
        self.heard[ballot].fill(None);
    }

    pub fn allowed(&self, ballot: usize) -> BTreeSet<char> {
        match self.sent[ballot] {
            Some(value) => BTreeSet::from([value]),
            None => values_of_majorities(&self.heard[ballot], self.wishes[ballot]),
        }
    }

    /// Returns the values that a new, highest ballot can get, in any order of further messages.
    pub fn search_futures(&self) -> BTreeSet<char> {
        let mut values = BTreeSet::new();
        let mut seen = BTreeSet::new();
        let mut pending = vec![self.clone()];
        while let Some(model) = pending.pop() {
            if !seen.insert(model.clone()) {
                continue;
            }
            let reports: Vec<_> = model.accepted.iter().copied().map(Some).collect();
            values.extend(values_of_majorities(&reports, ANY));

            for ballot in 1..=BALLOTS {
                let allowed = model.allowed(ballot);
                for acceptor in (0..reports.len()).filter(|index| model.promised[*index] <= ballot)
                {
                    let mut next = model.clone();
                    next.prepare(acceptor, ballot, true);
                    pending.push(next);
                    for value in &allowed {
                        let mut next = model.clone();
                        next.send(ballot, *value);
                        next.accept(acceptor, ballot, *value);
                        pending.push(next);
                    }
                }
            }
        }
        values
    }
}

/// Tries every majority of the acceptors that have a report.
fn values_of_majorities(reports: &[Option<Accepted>], wish: char) -> BTreeSet<char> {
    let mut values = BTreeSet::new();
    for subset in 0..1_u32 << reports.len() {
        let members = (0..reports.len()).filter(|index| subset & (1 << index) != 0);
        let is_majority = 2 * subset.count_ones() as usize > reports.len();
        if is_majority && members.clone().all(|index| reports[index].is_some()) {
            let highest = members.filter_map(|index| reports[index].flatten()).max();
            values.insert(highest.map_or(wish, |(_, value)| value));
        }
    }
    values
}
