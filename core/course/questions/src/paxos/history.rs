//! Searches for a history that gives the acceptors their accepted proposals.
//!
//! An acceptor answers ballots in increasing order, so any run can be replayed one ballot after
//! another. Between two ballots, only each acceptor's last proposal matters. A ballot takes a value
//! that some majority allows. The acceptors that end with it accept it, and those that end with a
//! higher one may. Ballots that the text does not mention fit into the gaps between its numbers.
//!
//! A search can also take the proposals of the steps as further constraints, and may let messages
//! arrive after the last step.

use super::run::{Run, ballot_at, ballot_of, rank};
use std::cell::Cell;
use std::collections::{BTreeMap, VecDeque};
use switchyard_consensus::{Ballot, ReplicaSet};

/// The maximum number of positions that the searches for one text try.
const POSITIONS_MAX: usize = 100_000;

/// Each acceptor's last proposal. The number of acceptors with an older one stands for its ballot.
type Held<'a> = Vec<Option<(usize, &'a str)>>;

/// A point in a history.
struct Position<'a> {
    /// The rank of the next ballot that the text mentions.
    next: usize,
    /// The number of unmentioned ballots that still fit before that one.
    spare: u32,
    held: Held<'a>,
}

/// A proposal that the history must contain.
#[derive(Clone, Copy)]
pub struct Proposal<'a> {
    pub ballot: Ballot,
    pub value: &'a str,
    /// The acceptors that are known to accept the proposal.
    pub acceptors: ReplicaSet,
    /// The acceptors whose promises the value may rest on, or `None` if it precedes the start.
    pub promisers: Option<ReplicaSet>,
}

/// The acceptors that can still take part in a ballot after the last step.
#[derive(Clone, Copy)]
pub struct Opening {
    pub promisers: ReplicaSet,
    pub acceptors: ReplicaSet,
}

pub struct Search<'a> {
    pub run: &'a Run,
    /// The proposals, in increasing order. No ballot has two.
    pub proposals: &'a [Proposal<'a>],
    /// The openings of the unmentioned ballots below each rank, and of that rank's ballot. The list
    /// is empty if the history ends with the last step.
    pub openings: &'a [[Opening; 2]],
    /// Whether a proposer that is free must use the value that it wants.
    pub has_wishes: bool,
    /// The number of positions that have been tried, which several searches may share.
    pub tried: &'a Cell<usize>,
}

impl<'a> Search<'a> {
    /// Returns whether one history makes all the proposals up to `goal`, or `None` at the limit.
    pub fn reaches(&self, goal: Ballot) -> Option<bool> {
        // A ballot before the first proposal could only take freedom away from the later ones.
        let first = rank(self.proposals[0].ballot);
        let held = vec![None; self.run.acceptors.len()];
        let mut queue = VecDeque::from([Position { next: first, spare: 0, held }]);
        let mut most_spare = BTreeMap::new();

        while let Some(position) = queue.pop_front() {
            let key = (position.next, position.held.clone());
            if most_spare.get(&key).is_some_and(|spare| *spare >= position.spare) {
                continue;
            }
            most_spare.insert(key, position.spare);

            let ballot = ballot_at(position.next);
            let Some(needed) = self.needed_values(&position.held, ballot, goal) else { continue };
            let current = self.proposals.iter().find(|proposal| proposal.ballot == ballot);
            let is_ready = current.is_none_or(|proposal| self.is_ready(&position.held, proposal));
            if ballot == goal && is_ready {
                return Some(true);
            }
            if self.tried.get() > POSITIONS_MAX {
                return None;
            }

            let length = queue.len();
            if is_ready {
                self.add_mentioned(&position, current, &needed, &mut queue);
            }
            if position.spare > 0 {
                self.add_unmentioned(&position, &needed, &mut queue);
            }
            self.tried.set(self.tried.get() + queue.len() - length);
        }
        Some(false)
    }

    /// Returns the different values of the proposals from `first` to `last`, in their order. Only
    /// these can help a later proposal. Returns `None` if one of them is out of reach.
    fn needed_values(&self, held: &Held, first: Ballot, last: Ballot) -> Option<Vec<&'a str>> {
        let mut values = Vec::new();
        for Proposal { ballot, value, promisers, .. } in self.proposals {
            if !(first..=last).contains(ballot) {
                continue;
            }
            // A value that no majority allows now is never allowed again.
            let promisers = if promisers.is_some() {
                self.run.all()
            } else {
                self.run.possible_promisers(first)
            };
            if !self.allows(held, promisers, value, None) {
                return None;
            }
            if !values.contains(value) {
                values.push(*value);
            }
        }
        Some(values)
    }

    fn is_ready(&self, held: &Held, proposal: &Proposal) -> bool {
        let wish = self.wish(proposal.ballot);
        proposal.promisers.is_none_or(|from| self.allows(held, from, proposal.value, wish))
    }

    /// Queues the positions after the next mentioned ballot, which has the proposal `current`.
    fn add_mentioned(
        &self,
        Position { next, held, .. }: &Position<'a>,
        current: Option<&Proposal>,
        needed: &[&'a str],
        queue: &mut VecDeque<Position<'a>>,
    ) {
        let run = self.run;
        let ballot = ballot_at(*next);
        let keepers = current.map_or(ReplicaSet::EMPTY, |proposal| proposal.acceptors);
        let later = run.acceptors_where(|index| ballot_of(&run.start[index].accepted) > ballot);
        let higher = run.ballots.get(next + 1);
        let gap = higher.map_or(0, |info| run.ballots[*next].number.count_until(&info.number));
        let after = |held| Position { next: next + 1, spare: gap, held };

        // The history with the fewest further acceptances is tried first.
        queue.push_front(after(accept(held, keepers, needed[0])));

        let values = if current.is_some() { &needed[..1] } else { needed };
        let wish = if current.is_some() { None } else { self.wish(ballot) };
        let mut opening = self.openings.get(*next).map(|[_, opening]| *opening);
        if let (Some(opening), Some(_)) = (&mut opening, current) {
            // The value has been sent, so it needs no further promises.
            opening.promisers = run.all();
        }
        for (extra, value) in self.acceptances(held, ballot, later, opening, values, wish) {
            queue.push_back(after(accept(held, keepers.union(extra), value)));
        }
    }

    /// Queues the positions after one more ballot that the text does not mention.
    fn add_unmentioned(
        &self,
        Position { next, spare, held }: &Position<'a>,
        needed: &[&'a str],
        queue: &mut VecDeque<Position<'a>>,
    ) {
        let run = self.run;
        let ballot = ballot_at(*next);
        let later = run.acceptors_where(|index| ballot_of(&run.start[index].accepted) >= ballot);
        let opening = self.openings.get(*next).map(|[opening, _]| *opening);
        for (acceptors, value) in self.acceptances(held, ballot, later, opening, needed, None) {
            let held = accept(held, acceptors, value);
            queue.push_back(Position { next: *next, spare: spare - 1, held });
        }
    }

    /// Returns each set of acceptors that can accept one of `values` unseen: those in `later`
    /// before the start, and those of `opening` after the last step.
    fn acceptances(
        &self,
        held: &Held,
        ballot: Ballot,
        later: ReplicaSet,
        opening: Option<Opening>,
        values: &[&'a str],
        wish: Option<&str>,
    ) -> Vec<(ReplicaSet, &'a str)> {
        let last_value = self.proposals.last().map(|proposal| proposal.value);
        let mut candidates = Vec::new();
        let mut anyone = ReplicaSet::EMPTY;
        for &value in values {
            let mut acceptors = ReplicaSet::EMPTY;
            if self.allows(held, self.run.possible_promisers(ballot), value, wish) {
                acceptors = later;
            }
            // Only the last proposal comes after the last step.
            if let Some(opening) = opening
                && Some(value) == last_value
                && self.allows(held, opening.promisers, value, wish)
            {
                acceptors = acceptors.union(opening.acceptors);
            }
            anyone = anyone.union(acceptors);
            candidates.push((acceptors, value));
        }

        let mut acceptances = Vec::new();
        for subset in subsets(anyone) {
            for &(acceptors, value) in &candidates {
                if subset.difference(acceptors).is_empty() {
                    acceptances.push((subset, value));
                }
            }
        }
        acceptances
    }

    fn wish(&self, ballot: Ballot) -> Option<&str> {
        let info = self.run.ballots.get(rank(ballot))?;
        if self.has_wishes { info.own_value.as_deref() } else { None }
    }

    /// Returns whether some majority of `promisers` reports `value` as its highest, or reports
    /// nothing to a proposer that has no other `wish`.
    fn allows(&self, held: &Held, promisers: ReplicaSet, value: &str, wish: Option<&str>) -> bool {
        let reports = || promisers.iter().map(|id| held[id.index()]);
        reports().any(|highest| {
            highest.map(|(_, reported)| reported).or(wish).is_none_or(|sent| sent == value)
                && reports().filter(|report| *report <= highest).count() >= self.run.majority()
        })
    }
}

/// Returns the proposals after `acceptors` accept a new, highest ballot with `value`.
fn accept<'a>(held: &Held<'a>, acceptors: ReplicaSet, value: &'a str) -> Held<'a> {
    let mut after = held.clone();
    for id in acceptors.iter() {
        after[id.index()] = Some((held.len(), value));
    }

    let older = |proposal| after.iter().filter(|other| **other < Some(proposal)).count();
    after.iter().map(|last| last.map(|proposal| (older(proposal), proposal.1))).collect()
}

/// Returns the subsets of `set` that are not empty.
fn subsets(set: ReplicaSet) -> Vec<ReplicaSet> {
    let mut subsets = vec![ReplicaSet::EMPTY];
    for id in set.iter() {
        for index in 0..subsets.len() {
            subsets.push(subsets[index].with(id));
        }
    }
    subsets.split_off(1)
}
