//! Persistent state, and the writes that change it.

use super::Log;
use crate::{Entries, Index, Membership, Term};
use switchyard_base::ids::ReplicaId;

/// A snapshot of the state machine, with the metadata needed to continue the log after it (Raft
/// paper, section 7).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Snapshot<S> {
    /// The index of the last entry that the snapshot covers.
    pub last_included_index: Index,
    /// The term of the entry at `last_included_index`.
    pub last_included_term: Term,
    /// The membership as of `last_included_index`, with the index of the entry that set it.
    pub membership: (Index, Membership),
    /// The state machine's state.
    pub state: S,
    /// The snapshot's transfer size in bytes.
    pub bytes: u64,
}

/// Persistent state (paper figure 2). Nothing else is left after a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(
    feature = "serde",
    serde(bound(deserialize = "C: Clone + serde::Deserialize<'de>, S: serde::Deserialize<'de>"))
)]
pub struct Storage<C, S> {
    /// The latest term this replica has seen; only grows.
    pub current_term: Term,
    /// The candidate that this replica voted for in `current_term`.
    pub voted_for: Option<ReplicaId>,
    /// The log.
    pub log: Log<C>,
    /// The snapshot that replaces the compacted entries. Its last index is at least the log's base
    /// index.
    pub snapshot: Option<Snapshot<S>>,
}

impl<C, S> Default for Storage<C, S> {
    fn default() -> Self {
        Self { current_term: Term(0), voted_for: None, log: Log::default(), snapshot: None }
    }
}

/// An atomic update of the storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Write<C, S> {
    /// Sets the current term and vote.
    Vote {
        /// The latest term.
        current_term: Term,
        /// The candidate voted for in `current_term`.
        voted_for: Option<ReplicaId>,
    },
    /// Truncates the log after `previous`, then appends `entries`.
    Append {
        /// The index that precedes the first of `entries`.
        previous: Index,
        /// The entries.
        entries: Entries<C>,
    },
    /// Stores a snapshot. A log that contains the snapshot's last entry is compacted up to `base`;
    /// any other log is discarded.
    Snapshot {
        /// The snapshot.
        snapshot: Snapshot<S>,
        /// The index up to which entries are discarded; at most the snapshot's last index.
        base: Index,
    },
}

impl<C: Clone, S: Clone> Storage<C, S> {
    /// Applies `write` to the storage.
    pub fn write(&mut self, write: Write<C, S>) {
        match write {
            Write::Vote { current_term, voted_for } => {
                self.current_term = current_term;
                self.voted_for = voted_for;
            }
            Write::Append { previous, entries } => {
                self.log.append(previous, entries);
            }
            Write::Snapshot { snapshot, base } => {
                let index = snapshot.last_included_index;
                let term = snapshot.last_included_term;
                if self.log.matches(index, term) {
                    self.log.compact(base)
                } else {
                    self.log = Log::with_base(index, term);
                }
                self.snapshot = Some(snapshot);
            }
        }
    }

    /// Returns the latest stored membership and its log index, or `initial` at index 0 if none is
    /// stored.
    pub fn membership(&self, initial: Membership) -> (Index, Membership) {
        self.log.membership().unwrap_or_else(|| self.membership_before_log(initial))
    }

    /// Returns the membership in effect at `index` and the log index that set it. `index` must be
    /// in the log or be the snapshot's last index.
    pub fn membership_at(&self, index: Index, initial: Membership) -> (Index, Membership) {
        self.log.membership_at(index).unwrap_or_else(|| self.membership_before_log(initial))
    }

    fn membership_before_log(&self, initial: Membership) -> (Index, Membership) {
        self.snapshot.as_ref().map_or((Index::ZERO, initial), |snapshot| snapshot.membership)
    }
}
