//! An acceptor's state: one promise, and a sequence of Paxos instances that may have holes.
//!
//! Instances that are accepted together are stored as one run, which shares its values with the
//! message, and has one ballot and one set of acceptors. A run is split when only a part of it
//! changes.

use crate::{Ballot, Checkpoint, Entries, Entry, Index, ReplicaSet, Value};
use std::hash::{Hash, Hasher};

/// The number of trailing runs that are scanned linearly before falling back to binary search.
const LINEAR_SCAN_MAX: usize = 8;

/// An instance with a value.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct Instance<'a, C> {
    pub entry: &'a Entry<C>,
    /// The last ballot accepted in this instance; `Ballot::NONE` for a value that was only learned.
    pub ballot: Ballot,
    /// Whether the value is known to be chosen. Not persisted.
    pub chosen: bool,
    /// The other replicas that have accepted the value. Tracked only by the ballot's leader, and
    /// not persisted.
    pub acceptors: ReplicaSet,
}

/// Consecutive instances that differ only in their values.
#[derive(Clone, Debug)]
pub(super) struct Run<C> {
    first: Index,
    /// The index of the last instance. Invariant: `first <= last`, and `entries` has one entry per
    /// instance.
    pub last: Index,
    entries: Entries<C>,
    pub ballot: Ballot,
    pub chosen: bool,
    pub acceptors: ReplicaSet,
}

impl<C> Run<C> {
    #[inline]
    fn new(ballot: Ballot, first: Index, entries: Entries<C>) -> Self {
        let last = first.plus(entries.len() - 1);
        Self { first, last, entries, ballot, chosen: false, acceptors: ReplicaSet::EMPTY }
    }

    #[inline]
    fn instance(&self, index: Index) -> Instance<'_, C> {
        let Self { first, ballot, chosen, acceptors, .. } = *self;
        Instance { entry: &self.entries[index.since(first) as usize], ballot, chosen, acceptors }
    }
}

/// An acceptor's durable state, for commands `C` and state machine snapshots `S`.
#[derive(Clone, Debug)]
pub struct Storage<C, S> {
    /// The highest ballot that the acceptor has promised.
    pub promised: Ballot,
    pub(super) checkpoint: Option<Checkpoint<S>>,
    /// The instances that have a value. Invariant: the runs ascend, do not overlap, and lie after
    /// the checkpoint.
    runs: Vec<Run<C>>,
}

impl<C, S> Default for Storage<C, S> {
    fn default() -> Self {
        Self { promised: Ballot::NONE, checkpoint: None, runs: Vec::new() }
    }
}

/// A change of the storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Write<C, S> {
    /// A promise for all instances.
    Promise(Ballot),
    /// Values accepted in a ballot, for consecutive instances starting at the index.
    Accept(Ballot, Index, Entries<C>),
    /// A checkpoint that replaces the instances that it covers.
    Compact(Checkpoint<S>),
}

impl<C: Value, S: Value> Storage<C, S> {
    /// Applies `write` to the storage, as [`crate::Protocol::write`] does.
    pub fn write(&mut self, write: Write<C, S>) {
        match write {
            Write::Promise(ballot) => self.promised = ballot,
            Write::Accept(ballot, first, entries) => self.accept(ballot, first, entries),
            Write::Compact(checkpoint) => {
                let compacted_runs = self.split_before(checkpoint.index.next());
                self.runs.drain(..compacted_runs);
                self.checkpoint = Some(checkpoint);
            }
        }
    }

    /// Iterates over the instances from `first` on that have a value.
    #[doc(hidden)]
    pub fn instances_from(&self, first: Index) -> impl Iterator<Item = (Index, Instance<'_, C>)> {
        self.runs[self.run_index(first)..].iter().flat_map(move |run| {
            (first.max(run.first).0..run.last.next().0)
                .map(Index)
                .map(|index| (index, run.instance(index)))
        })
    }

    /// Returns the values from `first` to `last` inclusive. The range must have no hole.
    pub(super) fn values(&self, first: Index, last: Index) -> Entries<C> {
        match self.run_at(first) {
            Some(run) if last <= run.last => run
                .entries
                .slice(first.since(run.first) as usize, last.next().since(first) as usize),
            _ => self
                .instances_from(first)
                .take_while(|(index, _)| *index <= last)
                .map(|(_, instance)| instance.entry.clone())
                .collect(),
        }
    }

    /// Returns the run that begins at `first` and ends at or before `last`, splitting a longer run
    /// if necessary. Returns `None` if `first` is a hole.
    #[inline]
    pub(super) fn run_mut(&mut self, first: Index, last: Index) -> Option<&mut Run<C>> {
        let run_index = self.split_before(first);
        if last < self.runs.get(run_index).filter(|run| run.first == first)?.last {
            self.split(run_index, last.next());
        }
        self.runs.get_mut(run_index)
    }

    #[inline]
    pub(super) fn accept(&mut self, ballot: Ballot, first: Index, entries: Entries<C>) {
        if first > self.last_index() && !entries.is_empty() {
            return self.runs.push(Run::new(ballot, first, entries));
        }
        for (offset, entry) in entries.iter().enumerate() {
            self.accept_one(ballot, first.plus(offset), entry);
        }
    }

    /// Accepts `entry` at `index`. A value known to be chosen is kept, because a ballot with
    /// another value cannot reach a majority.
    fn accept_one(&mut self, ballot: Ballot, index: Index, entry: &Entry<C>) {
        match self.run_mut(index, index) {
            Some(run) if run.chosen => run.ballot = ballot,
            _ => self.put(Run::new(ballot, index, Entries::one(entry.clone()))),
        }
    }

    /// Records that `entry` is chosen at `index`.
    #[doc(hidden)]
    pub fn learn(&mut self, index: Index, entry: Entry<C>) {
        let ballot = self.run_at(index).map_or(Ballot::NONE, |run| run.ballot);
        self.put(Run { chosen: true, ..Run::new(ballot, index, Entries::one(entry)) });
    }

    /// Stores a run of one instance, unless that instance is already compacted.
    fn put(&mut self, new: Run<C>) {
        if let Some(old) = self.run_mut(new.first, new.last) {
            *old = new;
        } else if new.first > self.base_index() {
            self.runs.insert(self.run_index(new.first), new);
        }
    }

    /// Ensures a run boundary just before `index`, and returns the number of runs before that
    /// boundary.
    #[inline]
    fn split_before(&mut self, index: Index) -> usize {
        let run_index = self.run_index(index);
        if self.runs.get(run_index).is_none_or(|run| index <= run.first) {
            return run_index;
        }
        self.split(run_index, index);
        run_index + 1
    }

    /// Splits the run at `run_index` in two, so that the second part starts at `index`.
    #[cold]
    fn split(&mut self, run_index: usize, index: Index) {
        let head = &mut self.runs[run_index];
        let count = index.since(head.first) as usize;
        let tail = Run { first: index, entries: head.entries.slice(count, usize::MAX), ..*head };
        head.entries.truncate(count);
        head.last = index.previous();
        self.runs.insert(run_index + 1, tail);
    }
}

impl<C, S> Storage<C, S> {
    /// Returns the last index that the checkpoint covers, or zero without a checkpoint.
    #[inline]
    pub(super) fn base_index(&self) -> Index {
        self.checkpoint.as_ref().map_or(Index::ZERO, |checkpoint| checkpoint.index)
    }

    #[inline]
    pub(super) fn last_index(&self) -> Index {
        self.runs.last().map_or_else(|| self.base_index(), |run| run.last)
    }

    #[inline]
    pub(super) fn get(&self, index: Index) -> Option<Instance<'_, C>> {
        self.run_at(index).map(|run| run.instance(index))
    }

    /// Returns the run that holds `index`.
    #[inline]
    pub(super) fn run_at(&self, index: Index) -> Option<&Run<C>> {
        self.runs.get(self.run_index(index)).filter(|run| run.first <= index)
    }

    /// Returns the number of runs that end before `index`. Most look-ups concern the last few runs.
    #[inline]
    fn run_index(&self, index: Index) -> usize {
        match self.runs.iter().rev().take(LINEAR_SCAN_MAX).position(|run| run.last < index) {
            Some(later_runs) => self.runs.len() - later_runs,
            None => self.runs.partition_point(|run| run.last < index),
        }
    }

    /// Iterates over all instances after the checkpoint, yielding `None` for a hole.
    fn instances(&self) -> impl ExactSizeIterator<Item = Option<Instance<'_, C>>> {
        (0..self.last_index().since(self.base_index()) as usize)
            .map(|offset| self.get(self.base_index().plus(offset + 1)))
    }
}

impl<C: PartialEq, S: PartialEq> PartialEq for Storage<C, S> {
    /// Compares the contents, regardless of how they are split into runs.
    fn eq(&self, other: &Self) -> bool {
        self.promised == other.promised
            && self.checkpoint == other.checkpoint
            && self.instances().eq(other.instances())
    }
}

impl<C: Eq, S: Eq> Eq for Storage<C, S> {}

impl<C: Hash, S: Hash> Hash for Storage<C, S> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.promised, &self.checkpoint, self.instances().len()).hash(state);
        self.instances().for_each(|instance| instance.hash(state));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Payload, Term};
    use switchyard_base::rng::Rng;

    #[test]
    fn batched_storage_equals_storage_of_single_instances() {
        let mut rng = Rng::stream(1, "runs");
        let mut batched = Storage::<(), ()>::default();
        let mut single = Storage::default();
        for step in 1..500 {
            let first = Index((batched.last_index().0 + 3).saturating_sub(rng.below(10)));
            let last = first.plus(rng.below(6) as usize);
            let entry = |index| Entry { term: Term(step + index), payload: Payload::Noop };
            let ballot = Ballot(Term(step));
            let range = first.0..=last.0;

            if step % 40 == 0 {
                let compact = Write::Compact(Checkpoint { index: first, term: Term(1), state: () });
                batched.write(compact.clone());
                single.write(compact);
            } else if step % 2 == 0 {
                batched.accept(ballot, first, range.clone().map(entry).collect());
                for index in range {
                    single.accept(ballot, Index(index), Entries::one(entry(index)));
                }
            } else if let Some(run) = batched.run_mut(first, last) {
                run.chosen = true;
                let end = run.last.min(last);
                for index in (first.0..=end.0).map(Index) {
                    single.run_mut(index, index).unwrap().chosen = true;
                }
            }

            assert_eq!(batched, single, "step {step}");
            assert_eq!(
                batched.values(first.next(), last),
                single.values(first.next(), last),
                "step {step}"
            );
        }
    }
}
