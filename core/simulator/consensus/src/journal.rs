//! A gapless log that follows a checkpoint, in three forms: on disk (`Journal`), in a message
//! (`Suffix`), and in a replica that applies it (`LogExecutor`). `C` is the type of commands, and
//! `S` that of snapshots.

use super::{Entries, Index, Log, Outbox, Protocol, Role, Status, StorageSummary, Term, Value};
use switchyard_base::ids::ReplicaId;

/// A snapshot of the state machine, which replaces the log up to and including `index`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Checkpoint<S> {
    /// The index of the last entry that the snapshot covers.
    pub index: Index,
    /// The term of the entry at `index`.
    pub term: Term,
    /// The state machine's state.
    pub state: S,
}

/// The tail of a log, as sent to another replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Suffix<C, S> {
    /// The state at `previous`, if some of the requested entries have been compacted.
    pub checkpoint: Option<Checkpoint<S>>,
    /// The index that precedes the first of `entries`.
    pub previous: Index,
    /// The entries.
    pub entries: Entries<C>,
}

impl<C, S> Suffix<C, S> {
    /// Returns the index of the first entry, and the entries.
    pub(crate) fn indexed_entries(&self) -> (Index, &Entries<C>) {
        (self.previous.next(), &self.entries)
    }

    /// Returns the last index of the log.
    pub fn last_index(&self) -> Index {
        self.previous.plus(self.entries.len())
    }
}

/// A change of a [`Journal`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Edit<C, S> {
    /// Appends entries to the log.
    Append(Entries<C>),
    /// Replaces the tail of the log.
    Replace(Box<Suffix<C, S>>),
    /// Replaces a prefix of the log with a checkpoint.
    Compact(Checkpoint<S>),
}

/// A log and its checkpoint. Invariant: the log begins right after the checkpoint.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(
    feature = "serde",
    serde(bound(deserialize = "C: Clone + serde::Deserialize<'de>, S: serde::Deserialize<'de>"))
)]
pub struct Journal<C, S> {
    /// The entries that are not compacted yet.
    pub log: Log<C>,
    checkpoint: Option<Checkpoint<S>>,
}

impl<C, S> Default for Journal<C, S> {
    fn default() -> Self {
        Self { log: Log::default(), checkpoint: None }
    }
}

impl<C: Value, S: Value> Journal<C, S> {
    /// Applies `edit` to the log and the checkpoint.
    pub fn edit(&mut self, edit: Edit<C, S>) {
        match edit {
            Edit::Append(entries) => drop(self.log.append(self.log.last_index(), entries)),
            Edit::Replace(suffix) => {
                if let Some(checkpoint) = suffix.checkpoint {
                    self.edit(Edit::Compact(checkpoint));
                }
                self.log.append(suffix.previous, suffix.entries);
            }
            Edit::Compact(checkpoint) => {
                if self.log.matches(checkpoint.index, checkpoint.term) {
                    self.log.compact(checkpoint.index)
                } else {
                    self.log = Log::with_base(checkpoint.index, checkpoint.term);
                }
                self.checkpoint = Some(checkpoint);
            }
        }
    }

    pub(crate) fn storage_summary(&self, term: Term) -> StorageSummary {
        StorageSummary { term, base: self.log.base_index(), last: self.log.last_index() }
    }
}

/// A journal in memory, and how much of it is committed and applied.
#[derive(Clone, Debug, Hash)]
pub struct LogExecutor<C, S> {
    journal: Journal<C, S>,
    /// The commit index. Invariant: it only grows, and is an index in the log or the log's base
    /// index.
    commit: Index,
    /// The number of committed entries after the checkpoint at which a snapshot is requested.
    snapshot_entries: u64,
}

impl<C: Value, S: Value> LogExecutor<C, S> {
    pub fn start<P: Protocol<Snapshot = S>>(
        journal: Journal<C, S>,
        snapshot_entries: u64,
        out: &mut Outbox<P>,
    ) -> Self {
        if let Some(checkpoint) = &journal.checkpoint {
            out.restore(checkpoint.index, checkpoint.state.clone());
        }
        Self { commit: journal.log.base_index(), journal, snapshot_entries }
    }

    pub fn log(&self) -> &Log<C> {
        &self.journal.log
    }

    pub fn last_index(&self) -> Index {
        self.log().last_index()
    }

    pub fn commit_index(&self) -> Index {
        self.commit
    }

    pub fn status(&self, role: Role, term: Term, leader: Option<ReplicaId>) -> Status {
        Status {
            role,
            term,
            leader,
            commit: self.commit,
            base: self.log().base_index(),
            last: self.last_index(),
        }
    }

    /// Returns the entries after `index`, with the checkpoint if some of them have been compacted.
    pub fn suffix_after(&self, index: Index) -> Box<Suffix<C, S>> {
        let previous = index.clamp(self.log().base_index(), self.last_index());
        let checkpoint = if index < previous { self.journal.checkpoint.clone() } else { None };
        Box::new(Suffix {
            checkpoint,
            previous,
            entries: self.log().entries(previous.next(), usize::MAX),
        })
    }

    pub fn append(&mut self, entries: Entries<C>) {
        self.journal.log.append(self.last_index(), entries);
    }

    /// Replaces the tail of the log with `suffix`, and returns the edit to persist. Applied entries
    /// are kept. `suffix` must have a checkpoint or begin within this log.
    pub fn replace<P: Protocol<Snapshot = S>>(
        &mut self,
        mut suffix: Box<Suffix<C, S>>,
        out: &mut Outbox<P>,
    ) -> Edit<C, S> {
        suffix.checkpoint.take_if(|checkpoint| checkpoint.index <= self.commit);
        if let Some(checkpoint) = &suffix.checkpoint {
            self.commit = checkpoint.index;
            out.restore(checkpoint.index, checkpoint.state.clone());
        }
        suffix.entries.advance(self.commit.since(suffix.previous) as usize);
        suffix.previous = suffix.previous.max(self.commit);
        self.journal.edit(Edit::Replace(suffix.clone()));
        Edit::Replace(suffix)
    }

    /// Commits and applies entries up to `index` or the end of the log. Returns whether the commit
    /// index advanced.
    pub fn commit_up_to<P: Protocol<Command = C>>(
        &mut self,
        index: Index,
        out: &mut Outbox<P>,
    ) -> bool {
        let index = index.min(self.last_index());
        if index <= self.commit {
            return false;
        }
        // An outbox that keeps only messages would discard the entries to apply.
        while out.keeps_all_effects() && self.commit < index {
            let first = self.commit.next();
            // `shared_entries` may stop early, at the end of the chunk that holds `first`.
            let entries = self.log().shared_entries(first, index);
            self.commit = self.commit.plus(entries.len());
            out.apply(first, entries);
        }
        self.commit = index;
        // A `snapshot_entries` of 0 is outside the range, and so disables snapshots.
        if (1..=index.since(self.log().base_index())).contains(&self.snapshot_entries) {
            out.request_snapshot(index);
        }
        true
    }

    /// Replaces the log up to the applied entry at `index` with the snapshot `state`, and returns
    /// the edit to persist. Returns `None` if that entry is already compacted or not yet applied.
    pub fn compact(&mut self, index: Index, state: S) -> Option<Edit<C, S>> {
        if index <= self.log().base_index() || index > self.commit {
            return None;
        }

        let term = self.log().term_at(index)?;
        let edit = Edit::Compact(Checkpoint { index, term, state });
        self.journal.edit(edit.clone());
        Some(edit)
    }
}
