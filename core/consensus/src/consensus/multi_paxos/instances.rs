//! An acceptor's state: one promise, and a row of instances that may have holes.

use crate::consensus::{Ballot, Checkpoint, Entries, Entry, Index, ReplicaSet, Value};

/// An instance with a value.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Instance<C> {
    pub entry: Entry<C>,
    /// The last ballot that was accepted in it; none for a value that was only learned.
    pub ballot: Ballot,
    /// Volatile.
    pub chosen: bool,
    /// Volatile, at the ballot's leader: the other replicas that have accepted it.
    pub acceptors: ReplicaSet,
}

/// What survives a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Storage<C, S> {
    #[doc(hidden)]
    pub promised: Ballot,
    pub(super) checkpoint: Option<Checkpoint<S>>,
    /// Those after the checkpoint.
    instances: Vec<Option<Instance<C>>>,
}

impl<C, S> Default for Storage<C, S> {
    fn default() -> Self {
        Self { promised: Ballot::NONE, checkpoint: None, instances: Vec::new() }
    }
}

/// A change of the storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Write<C, S> {
    /// A promise for all instances.
    Promise(Ballot),
    /// Values of a ballot, from an instance on.
    Accept(Ballot, Index, Entries<C>),
    /// A checkpoint takes the place of the instances in it.
    Compact(Checkpoint<S>),
}

impl<C: Value, S: Value> Storage<C, S> {
    #[doc(hidden)]
    pub fn write(&mut self, write: Write<C, S>) {
        match write {
            Write::Promise(ballot) => self.promised = ballot,
            Write::Accept(ballot, first, entries) => self.accept(ballot, first, &entries),
            Write::Compact(checkpoint) => {
                self.instances.drain(..checkpoint.index.min(self.last()).since(self.base()) as usize);
                self.checkpoint = Some(checkpoint);
            }
        }
    }

    #[inline]
    pub(super) fn base(&self) -> Index {
        self.checkpoint.as_ref().map_or(Index::ZERO, |checkpoint| checkpoint.index)
    }

    #[inline]
    pub(super) fn last(&self) -> Index {
        self.base().plus(self.instances.len())
    }

    #[inline]
    fn place(&self, index: Index) -> Option<usize> {
        (index.since(self.base()) as usize).checked_sub(1)
    }

    #[inline]
    pub(super) fn get(&self, index: Index) -> Option<&Instance<C>> {
        self.instances.get(self.place(index)?)?.as_ref()
    }

    #[inline]
    pub(super) fn get_mut(&mut self, index: Index) -> Option<&mut Instance<C>> {
        let place = self.place(index)?;
        self.instances.get_mut(place)?.as_mut()
    }

    /// The instances from `first` on that have a value.
    #[doc(hidden)]
    pub fn from(&self, first: Index) -> impl Iterator<Item = (Index, &Instance<C>)> {
        (first.max(self.base()).0..=self.last().0).map(Index).filter_map(|index| Some((index, self.get(index)?)))
    }

    /// The values from `first` to `last`, between which there is no hole.
    pub(super) fn values(&self, first: Index, last: Index) -> Entries<C> {
        match self.get(first) {
            Some(instance) if first == last => Entries::one(instance.entry.clone()),
            _ => self.from(first).take_while(|(index, _)| *index <= last).map(|(_, it)| it.entry.clone()).collect(),
        }
    }

    /// A value that is known to be chosen stays: a ballot with another value finds no majority.
    #[inline]
    pub(super) fn accept(&mut self, ballot: Ballot, first: Index, entries: &[Entry<C>]) {
        let new = |entry: &Entry<C>| {
            Some(Instance { entry: entry.clone(), ballot, chosen: false, acceptors: ReplicaSet::EMPTY })
        };
        if first == self.last().next() {
            return self.instances.extend(entries.iter().map(new));
        }
        for (place, entry) in entries.iter().enumerate() {
            match self.slot(first.plus(place)) {
                Some(Some(instance)) if instance.chosen => instance.ballot = ballot,
                Some(slot) => *slot = new(entry),
                None => {}
            }
        }
    }

    /// `entry` is chosen at `index`.
    #[doc(hidden)]
    pub fn learn(&mut self, index: Index, entry: Entry<C>) {
        if let Some(slot) = self.slot(index) {
            let ballot = slot.as_ref().map_or(Ballot::NONE, |instance| instance.ballot);
            *slot = Some(Instance { entry, ballot, chosen: true, acceptors: ReplicaSet::EMPTY });
        }
    }

    /// The room of an instance that is not compacted.
    fn slot(&mut self, index: Index) -> Option<&mut Option<Instance<C>>> {
        let place = self.place(index)?;
        self.instances.resize(self.instances.len().max(place + 1), None);
        self.instances.get_mut(place)
    }
}
