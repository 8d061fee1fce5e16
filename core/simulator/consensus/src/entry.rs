//! Log entries, and reference-counted slices of them.

use super::{Membership, SessionId, Term};
use serde::Serialize;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::sync::Arc;

/// The client session and serial number of a command, which distinguish a retry from a new command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "serde", derive(serde::Deserialize))]
pub struct Stamp {
    /// The client's session.
    pub session: SessionId,
    /// The command's serial number in its session, counted from 1; 0 for commands that may be
    /// applied twice.
    pub serial: u32,
    /// The lowest serial number for which the client still awaits a reply. All lower ones have been
    /// answered.
    pub unanswered: u32,
}

/// The content of a log entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(Serialize, serde::Deserialize))]
#[repr(u32)] // the fields of all variants begin at one offset, and are copied as aligned words
pub enum Payload<C> {
    /// A no-op: a new leader's first entry, which lets it commit earlier entries. Protocols other
    /// than Raft also use no-ops to order reads or to fill holes.
    Noop,
    /// A command for the state machine.
    Command {
        /// The proposing client's session and serial number.
        stamp: Stamp,
        /// The command.
        command: C,
    },
    /// The cluster membership from this entry on.
    Membership(Membership),
}

/// A log entry. The index is not stored but follows from the position in the log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(Serialize, serde::Deserialize))]
pub struct Entry<C> {
    /// The term of the leader that created the entry.
    pub term: Term,
    /// The entry's content.
    pub payload: Payload<C>,
}

impl<C> Entry<C> {
    /// Returns the state machine command, or `None` for a no-op or a membership change.
    pub fn command(&self) -> Option<&C> {
        if let Payload::Command { command, .. } = &self.payload { Some(command) } else { None }
    }
}

impl<C: Clone> Entry<C> {
    /// Clones an entry that is known to be a command. The derived `clone` takes twice as long,
    /// because it merges the variants on the stack.
    #[inline]
    pub(super) fn clone_command(&self) -> Self {
        let Payload::Command { stamp, command } = &self.payload else {
            unreachable!("the caller knows that the entry is a command")
        };
        Self {
            term: self.term,
            payload: Payload::Command { stamp: *stamp, command: command.clone() },
        }
    }
}

/// Consecutive entries that logs and messages share. Several entries are reference-counted, so
/// cloning or slicing copies none. A single entry is stored inline and cloned, which for small
/// commands costs less than sharing it; make large commands cheap to clone.
#[derive(Clone)]
pub struct Entries<C>(Repr<C>);

#[derive(Clone)]
enum Repr<C> {
    Empty,
    One(Entry<C>),
    /// The range `from..to` of `shared`. Invariant: `from < to`, and both are within the slice.
    Many {
        shared: Arc<[Entry<C>]>,
        from: u32,
        to: u32,
        content: Content,
    },
}

/// The facts that are known about shared entries without a scan.
#[derive(Clone, Copy)]
enum Content {
    Unknown,
    /// All entries are commands of this term.
    Commands(Term),
    /// All entries are commands of this term, and were proposed as one [`Batch`].
    Batch(Term),
}

/// Commands that are proposed together. They are already stored as log entries, whose term the
/// leader fills in.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Batch<C>(Arc<[Entry<C>]>);

impl<C> FromIterator<(Stamp, C)> for Batch<C> {
    /// Collects the commands, with a single allocation if the iterator's length is known.
    fn from_iter<I: IntoIterator<Item = (Stamp, C)>>(commands: I) -> Self {
        let entry = |(stamp, command)| Entry {
            term: Term(0),
            payload: Payload::Command { stamp, command },
        };
        Self(commands.into_iter().map(entry).collect())
    }
}

impl<C: Clone> Batch<C> {
    /// Converts the batch into log entries of `term`.
    pub fn into_entries(mut self, term: Term) -> Entries<C> {
        for entry in Arc::make_mut(&mut self.0).iter_mut() {
            entry.term = term;
        }
        Entries::shared(self.0, Content::Batch(term))
    }
}

impl<C> Entries<C> {
    /// Creates an empty sequence without allocating.
    pub const fn empty() -> Self {
        Self(Repr::Empty)
    }

    /// Creates a sequence of one entry without allocating.
    pub const fn one(entry: Entry<C>) -> Self {
        Self(Repr::One(entry))
    }

    /// Returns the number of entries.
    #[inline]
    pub fn len(&self) -> usize {
        match self.0 {
            Repr::Empty => 0,
            Repr::One(_) => 1,
            Repr::Many { from, to, .. } => (to - from) as usize,
        }
    }

    /// Returns whether there are no entries.
    #[inline]
    pub fn is_empty(&self) -> bool {
        matches!(self.0, Repr::Empty)
    }

    fn shared(shared: Arc<[Entry<C>]>, content: Content) -> Self {
        match u32::try_from(shared.len()).expect("logs are shorter than four billion entries") {
            0 => Self::empty(),
            to => Self(Repr::Many { shared, from: 0, to, content }),
        }
    }

    /// Returns the common term of the entries, if it is known without a scan that all are commands
    /// of one term.
    #[inline]
    pub fn commands_term(&self) -> Option<Term> {
        match self.0 {
            Repr::Many { content: Content::Commands(term) | Content::Batch(term), .. } => {
                Some(term)
            }
            _ => None,
        }
    }

    /// Collects `entries`, all of which must be commands of `term`.
    pub(super) fn from_commands(term: Term, entries: impl Iterator<Item = Entry<C>>) -> Self {
        Self::shared(entries.collect(), Content::Commands(term))
    }

    #[inline]
    pub(super) fn is_batch(&self) -> bool {
        matches!(self.0, Repr::Many { content: Content::Batch(_), .. })
    }

    #[inline]
    pub(super) fn as_single(&self) -> Option<&Entry<C>> {
        if let Repr::One(entry) = &self.0 { Some(entry) } else { None }
    }

    /// Returns the single entry that is stored inline.
    ///
    /// # Errors
    /// Returns `self` as the error if it is empty or a shared slice of entries.
    #[inline]
    pub fn into_single(self) -> Result<Entry<C>, Self> {
        match self.0 {
            Repr::One(entry) => Ok(entry),
            other => Err(Self(other)),
        }
    }

    /// Keeps at most `count` entries, starting at offset `from`.
    pub fn retain_range(&mut self, from: usize, count: usize) {
        if from == 0 && count >= self.len() {
            return;
        }
        let from = from.min(self.len());
        let count = count.min(self.len() - from);
        match &mut self.0 {
            _ if count == 0 => self.0 = Repr::Empty,
            Repr::Empty | Repr::One(_) => {}
            Repr::Many { from: first, to, .. } => {
                *first += from as u32;
                *to = *first + count as u32;
            }
        }
    }

    /// Keeps the first `count` entries.
    pub fn truncate(&mut self, count: usize) {
        self.retain_range(0, count);
    }

    /// Drops the first `count` entries.
    pub fn advance(&mut self, count: usize) {
        self.retain_range(count, usize::MAX);
    }
}

impl<C: Clone> Entries<C> {
    /// Returns at most `count` entries, starting at offset `from`.
    #[inline]
    #[must_use]
    pub fn slice(&self, from: usize, count: usize) -> Self {
        match &self.0 {
            Repr::One(entry) if from == 0 && count > 0 => Self(Repr::One(entry.clone())),
            Repr::Many { .. } => {
                let mut slice = self.clone();
                slice.retain_range(from, count);
                slice
            }
            _ => Self::empty(),
        }
    }
}

impl<C: Clone> Entries<C> {
    /// Creates a sequence by cloning `entries`.
    pub fn from_slice(entries: &[Entry<C>]) -> Self {
        match entries {
            [entry] => Self::one(entry.clone()),
            several => several.iter().cloned().collect(),
        }
    }

    /// Clones `entries`, all of which must be commands of `term`.
    pub(super) fn clone_commands(term: Term, entries: &[Entry<C>]) -> Self {
        Self::from_commands(term, entries.iter().map(Entry::clone_command))
    }
}

impl<C> Deref for Entries<C> {
    type Target = [Entry<C>];
    #[inline(always)]
    fn deref(&self) -> &[Entry<C>] {
        match &self.0 {
            Repr::Empty => &[],
            Repr::One(entry) => std::slice::from_ref(entry),
            Repr::Many { shared, from, to, .. } => &shared[*from as usize..*to as usize],
        }
    }
}

impl<C> FromIterator<Entry<C>> for Entries<C> {
    /// Collects the entries, with a single allocation if the iterator's length is known.
    fn from_iter<I: IntoIterator<Item = Entry<C>>>(entries: I) -> Self {
        Self::shared(entries.into_iter().collect(), Content::Unknown)
    }
}

impl<C> Default for Entries<C> {
    fn default() -> Self {
        Self::empty()
    }
}

impl<C: PartialEq> PartialEq for Entries<C> {
    fn eq(&self, other: &Self) -> bool {
        self[..] == other[..]
    }
}

impl<C: Eq> Eq for Entries<C> {}

impl<C: Hash> Hash for Entries<C> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self[..].hash(state);
    }
}

impl<C: fmt::Debug> fmt::Debug for Entries<C> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self[..].fmt(f)
    }
}
