//! Decides which entries are safe.
//!
//! An entry is safe if every possible future leader holds it. It is not enough to look at the next
//! election, because a leader that holds the entry can make another holder's log *less* up to date:
//! it replaces a conflicting suffix with one entry of an older term, and then crashes.
//!
//! The best candidate without the entry, called the *rival*, never gets a better log, since only
//! holders lead until it wins. So the search only tries to get holders behind the rival. It needs
//! only the nodes that are ahead of the rival, and only copies that delete something.
//!
//! Future leaders append nothing in this search. An appended entry would let its leader win again
//! later, which is known to matter only for logs that cannot occur. Such logs must not be analysed.

use super::election::Election;
use super::loss::{EntryCopy, Loss};
use super::{Log, common_length};
use std::collections::BTreeSet;
use switchyard_consensus::Term;
use switchyard_consensus::raft::given_logs::last_entry;

/// The number of states after which the search for one entry gives up.
const STATES_MAX: usize = 20_000;

/// An entry that is in at least one log.
#[derive(Clone, Debug)]
pub struct Entry {
    /// The entry's index, counted from 1.
    pub index: usize,
    /// The entry's term.
    pub term: Term,
    /// The nodes that hold the entry.
    pub holders: Vec<usize>,
    /// The worst that can happen to the entry.
    pub fate: Fate,
}

/// The answer to whether an entry can be lost.
#[derive(Clone, Debug)]
pub enum Fate {
    /// Every possible future leader holds the entry.
    Safe,
    /// The entry can be erased from all logs.
    CanBeLost(Loss),
    /// The search reached its limit.
    Unknown,
}

impl Entry {
    /// Returns whether the entry is known to be safe.
    pub fn is_safe(&self) -> bool {
        matches!(self.fate, Fate::Safe)
    }
}

/// Returns the distinct entries of `logs`, which obey Log Matching, by index and term.
pub(super) fn entries(logs: &[Log]) -> Vec<Entry> {
    let mut positions = BTreeSet::new();
    for log in logs {
        positions.extend((1..).zip(log.iter().copied()));
    }

    let mut entries: Vec<Entry> = Vec::new();
    for (index, term) in positions {
        let holders: Vec<_> =
            (0..logs.len()).filter(|&node| logs[node].get(index - 1) == Some(&term)).collect();
        // The fate depends only on who holds the entry.
        let fate = match entries.iter().find(|entry| entry.holders == holders) {
            Some(entry) => entry.fate.clone(),
            None => find_fate(logs, &holders),
        };
        entries.push(Entry { index, term, holders, fate });
    }
    entries
}

/// The logs after some copies.
struct State<'a> {
    logs: Vec<&'a [Term]>,
    copies: Vec<EntryCopy>,
}

/// Searches breadth first, so that a loss has as few copies as possible.
fn find_fate(logs: &[Log], holders: &[usize]) -> Fate {
    let others = (0..logs.len()).filter(|node| !holders.contains(node));
    let Some(rival) = others.rev().max_by_key(|&node| last_entry(&logs[node])) else {
        return Fate::Safe;
    };

    let start = State { logs: logs.iter().map(Vec::as_slice).collect(), copies: Vec::new() };
    let mut frontier = vec![start];
    let mut seen = BTreeSet::new();
    while !frontier.is_empty() {
        let mut next = Vec::new();
        for state in frontier {
            if Election::new(&state.logs, rival).is_won() {
                return Fate::CanBeLost(Loss::new(logs, &state.copies, rival));
            }
            for successor in state.successors(rival) {
                if seen.insert(successor.fingerprint(rival)) {
                    next.push(successor);
                }
            }
            if seen.len() > STATES_MAX {
                return Fate::Unknown;
            }
        }
        frontier = next;
    }
    Fate::Safe
}

impl State<'_> {
    fn nodes_ahead_of(&self, rival: usize) -> Vec<usize> {
        let bar = last_entry(self.logs[rival]);
        (0..self.logs.len()).filter(|&node| last_entry(self.logs[node]) > bar).collect()
    }

    /// Returns a value that is equal for states that differ only in names or in irrelevant logs.
    fn fingerprint(&self, rival: usize) -> Vec<(Term, usize)> {
        let ahead = self.nodes_ahead_of(rival);
        let mut lasts: Vec<_> = ahead.iter().map(|&node| last_entry(self.logs[node])).collect();
        lasts.sort_unstable();
        lasts
    }

    /// Returns the states after each useful copy.
    fn successors(&self, rival: usize) -> Vec<Self> {
        let mut ahead = self.nodes_ahead_of(rival);

        // A node gets behind the rival only by copying an older entry that it lacks.
        let bar = last_entry(self.logs[rival]).0;
        let older_part = |node: usize| {
            let log = self.logs[node];
            &log[..log.partition_point(|term| *term <= bar)]
        };
        if ahead.iter().all(|&node| older_part(node) == older_part(ahead[0])) {
            return Vec::new();
        }

        // A loss is easier to follow if its leader goes on for as long as possible.
        let last_leader = self.copies.last().map(|copy| copy.leader);
        if let Some(position) = ahead.iter().position(|&node| Some(node) == last_leader) {
            ahead.swap(0, position);
        }

        let mut successors = Vec::new();
        for &leader in &ahead {
            if !Election::new(&self.logs, leader).is_won() {
                continue;
            }
            for &follower in &ahead {
                let common = common_length(self.logs[leader], self.logs[follower]);
                if common < self.logs[leader].len().min(self.logs[follower].len()) {
                    let mut logs = self.logs.clone();
                    logs[follower] = &self.logs[leader][..=common];
                    let mut copies = self.copies.clone();
                    copies.push(EntryCopy { leader, follower, index: common + 1 });
                    successors.push(Self { logs, copies });
                }
            }
        }
        successors
    }
}
