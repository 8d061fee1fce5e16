//! The replicated log, stored as runs of consecutive entries after a compacted prefix, with side
//! tables for terms and memberships.
//!
//! A batch of proposals, or a message with very many entries, is one run that all replicas in this
//! process share. Smaller appends are copied into runs that the log owns. Terms are run-length
//! encoded separately, because they change rarely and are looked up for every message.

use crate::{Entries, Entry, Index, Membership, Payload, Term};
use std::hash::{Hash, Hasher};

/// The number of trailing runs that are scanned linearly before falling back to binary search.
const LINEAR_SCAN_MAX: usize = 16;

/// The maximum length of an owned run. Unless the run follows a shared run, the full capacity is
/// allocated at once, so that a growing log copies nothing.
const OWNED_RUN_MAX: usize = 128;
/// The minimum length at which a batch of commands is shared. Shorter batches are copied, because
/// many short runs are slow to search. Other entries have to be inspected one by one anyway, so
/// they are copied if there are fewer than [`OWNED_RUN_MAX`].
const SHARED_RUN_MIN: usize = 8;

/// The initial capacity of an owned run that follows a shared run. Few single entries occur between
/// batches.
const SHORT_RUN_CAPACITY: usize = 4;

/// Adjacent entries.
#[derive(Clone, Debug)]
enum Run<C> {
    Shared(Entries<C>),
    /// Entries that the log owns. Invariant: at most [`OWNED_RUN_MAX`].
    Owned(Vec<Entry<C>>),
}

impl<C> Run<C> {
    #[inline]
    fn entries(&self) -> &[Entry<C>] {
        match self {
            Self::Shared(entries) => entries,
            Self::Owned(entries) => entries,
        }
    }

    fn truncate(&mut self, count: usize) {
        match self {
            Self::Shared(entries) => entries.truncate(count),
            Self::Owned(entries) => entries.truncate(count),
        }
    }

    fn advance(&mut self, count: usize) {
        match self {
            Self::Shared(entries) => entries.advance(count),
            Self::Owned(entries) => drop(entries.drain(..count)),
        }
    }
}

impl<C: Clone> Run<C> {
    /// Returns at most `count` entries, starting at offset `from`. Entries of an owned run are
    /// copied, which is faster if they are known to be commands of `commands_term`.
    #[inline(always)]
    fn slice(&self, from: usize, count: usize, commands_term: Option<Term>) -> Entries<C> {
        let entries = match self {
            Self::Shared(entries) => return entries.slice(from, count),
            Self::Owned(entries) => &entries[from..entries.len().min(from.saturating_add(count))],
        };
        match (commands_term, entries) {
            (Some(_), [entry]) => Entries::one(entry.clone_command()),
            (Some(term), _) => Entries::clone_commands(term, entries),
            (None, _) => Entries::from_slice(entries),
        }
    }
}

/// A log that holds the entries after its base, which is the last compacted entry.
///
/// Invariants: runs are adjacent, not empty, and begin right after the base; `terms` and
/// `memberships` ascend by index and name only entries of the runs.
#[derive(Clone, Debug)]
pub struct Log<C> {
    base_index: Index,
    base_term: Term,
    last_index: Index,
    /// The runs, each with the index of its first entry.
    runs: Vec<(Index, Run<C>)>,
    /// The terms, each with the index of its first entry.
    terms: Vec<(Index, Term)>,
    memberships: Vec<(Index, Membership)>,
    /// A copy of the last of `terms`, or else the base, since nearly all look-ups ask for it.
    last_term: (Index, Term),
    /// Invariant: all entries from this index on are commands. Earlier ones may be, too.
    commands_from: Index,
}

impl<C> Default for Log<C> {
    fn default() -> Self {
        Self::with_base(Index::ZERO, Term(0))
    }
}

impl<C> Log<C> {
    /// Creates an empty log whose first entry will follow the entry with `base_index` and
    /// `base_term`.
    pub const fn with_base(base_index: Index, base_term: Term) -> Self {
        Self {
            base_index,
            base_term,
            last_index: base_index,
            runs: Vec::new(),
            terms: Vec::new(),
            memberships: Vec::new(),
            last_term: (base_index, base_term),
            commands_from: base_index,
        }
    }

    /// Returns the index of the last compacted entry, or 0 if there is none.
    pub const fn base_index(&self) -> Index {
        self.base_index
    }

    /// Returns the index of the last entry, or the base index if the log is empty.
    pub const fn last_index(&self) -> Index {
        self.last_index
    }

    /// Returns the term of the last entry, or the base term if the log is empty.
    pub fn last_term(&self) -> Term {
        let (_, term) = self.last_term;
        term
    }

    /// Returns the term of the entry at `index`, or `None` before the base and after the end.
    #[inline]
    pub fn term_at(&self, index: Index) -> Option<Term> {
        let (first, term) = self.last_term;
        if index > self.last_index {
            None
        } else if index >= first {
            Some(term)
        } else {
            self.earlier_term_at(index)
        }
    }

    #[inline(never)]
    fn earlier_term_at(&self, index: Index) -> Option<Term> {
        if index < self.base_index {
            return None;
        }
        let term_run = self.terms.iter().rev().find(|(first, _)| *first <= index);
        Some(term_run.map_or(self.base_term, |(_, term)| *term))
    }

    /// Returns whether the entry at `index` is known and has `term`.
    pub fn matches(&self, index: Index, term: Term) -> bool {
        self.term_at(index) == Some(term)
    }

    /// Returns the entry at `index`.
    #[inline(always)]
    pub fn get(&self, index: Index) -> Option<&Entry<C>> {
        match self.runs.last() {
            Some((first, Run::Owned(entries))) if *first <= index => {
                entries.get((index.0 - first.0) as usize)
            }
            _ => self.find_run_from(index).first(),
        }
    }

    /// Returns the entry at `index` and those after it in the same run, or nothing if the log lacks
    /// that entry.
    #[inline(always)]
    pub(crate) fn run_from(&self, index: Index) -> &[Entry<C>] {
        match self.runs.last() {
            Some((first, Run::Owned(entries))) if *first <= index => {
                let offset = usize::try_from(index.0 - first.0).unwrap_or(usize::MAX);
                entries.get(offset..).unwrap_or_default()
            }
            _ => self.find_run_from(index),
        }
    }

    #[inline(never)]
    fn find_run_from(&self, index: Index) -> &[Entry<C>] {
        let Some(run_index) = self.run_index(index) else { return &[] };
        let (first, run) = &self.runs[run_index];
        &run.entries()[(index.0 - first.0) as usize..]
    }

    /// Iterates over all entries in order.
    pub fn iter(&self) -> impl Iterator<Item = &Entry<C>> {
        self.runs.iter().flat_map(|(_, run)| run.entries())
    }

    /// Returns the latest membership entry in the log, with its index.
    pub fn membership(&self) -> Option<(Index, Membership)> {
        self.memberships.last().copied()
    }

    /// Returns the latest membership entry at or before `index`, with its index.
    pub fn membership_at(&self, index: Index) -> Option<(Index, Membership)> {
        self.memberships.iter().rev().find(|(entry_index, _)| *entry_index <= index).copied()
    }

    /// Returns the highest index up to `index` whose term is at most `term`. No later entry can
    /// match a log that has `term` at `index`. The search stops just before the base, because
    /// earlier terms are unknown.
    pub fn conflict_by_term(&self, index: Index, term: Term) -> Index {
        let mut end = index.min(self.last_index);
        for (first, run_term) in self.terms.iter().rev() {
            if *first <= end {
                if *run_term <= term {
                    return end;
                }
                end = first.previous();
            }
        }
        if end < self.base_index || self.base_term <= term {
            end
        } else {
            self.base_index.previous()
        }
    }

    /// Removes all entries after `index`. Returns whether a membership entry was removed.
    pub fn truncate(&mut self, index: Index) -> bool {
        if index >= self.last_index {
            return false;
        }
        let index = index.max(self.base_index);
        while let Some((first, run)) = self.runs.last_mut() {
            if *first <= index {
                run.truncate(index.next().since(*first) as usize);
                break;
            }
            self.runs.pop();
        }
        self.terms.truncate(self.terms.partition_point(|(first, _)| *first <= index));
        let old_membership_count = self.memberships.len();
        self.memberships
            .truncate(self.memberships.partition_point(|(entry_index, _)| *entry_index <= index));
        self.last_index = index;
        self.copy_last_term();
        self.memberships.len() < old_membership_count
    }

    /// Discards the entries up to and including `index`, which becomes the base. Does nothing if
    /// `index` is outside the log.
    pub fn compact(&mut self, index: Index) {
        let Some(term) = self.term_at(index) else { return };
        self.runs.drain(..self.run_index(index.next()).unwrap_or(self.runs.len()));
        if let Some((first, run)) = self.runs.first_mut() {
            run.advance(index.next().since(*first) as usize);
            *first = index.next();
        }
        // The term run that spans the new base must now start right after it.
        let started_terms = self.terms.partition_point(|(first, _)| *first <= index.next());
        if let Some(last) = started_terms.checked_sub(1) {
            self.terms.drain(..last);
            let (first, _) = &mut self.terms[0];
            *first = index.next();
        }
        if index == self.last_index {
            self.terms.clear();
        }
        self.memberships
            .drain(..self.memberships.partition_point(|(entry_index, _)| *entry_index <= index));
        self.base_index = index;
        self.base_term = term;
        self.copy_last_term();
    }

    fn copy_last_term(&mut self) {
        self.last_term = self.terms.last().copied().unwrap_or((self.base_index, self.base_term));
    }

    /// Returns the term of the entries from `index` on, if they are known to be commands of one
    /// term.
    #[inline]
    fn commands_term_from(&self, index: Index) -> Option<Term> {
        let (first, term) = self.last_term;
        (index >= first && index >= self.commands_from).then_some(term)
    }

    /// Returns the position in `runs` of the run that holds `index`.
    #[inline(always)]
    fn run_index(&self, index: Index) -> Option<usize> {
        if index <= self.base_index || index > self.last_index {
            return None;
        }
        // Most look-ups are near the end of the log.
        let (last_run_start, _) = self.runs.last()?;
        Some(if *last_run_start <= index { self.runs.len() - 1 } else { self.search(index) })
    }

    fn search(&self, index: Index) -> usize {
        let scan_start = self.runs.len().saturating_sub(LINEAR_SCAN_MAX);
        let offset = self.runs[scan_start..].iter().rposition(|(first, _)| *first <= index);
        offset.map_or_else(
            || self.runs.partition_point(|(first, _)| *first <= index) - 1,
            |offset| scan_start + offset,
        )
    }
}

impl<C: Clone> Log<C> {
    /// Appends `entries` after `previous`, replacing any later entries. Returns whether a
    /// membership entry was added or removed. `previous` must be in the log or be its base.
    #[inline(always)]
    pub fn append(&mut self, previous: Index, entries: Entries<C>) -> bool {
        // Fast path: most calls add one command of the last term. When inlined, the entry moves
        // from the message into the log without an intermediate copy.
        if previous == self.last_index
            && let Some(Entry { term, payload: Payload::Command { .. } }) = entries.as_single()
            && *term == self.last_term()
            && let Some((_, Run::Owned(run))) = self.runs.last_mut()
            && run.len() < OWNED_RUN_MAX
        {
            if let Ok(entry) = entries.into_single() {
                run.push(entry);
            }
            self.last_index = previous.next();
            return false;
        }
        self.append_several(previous, entries)
    }

    /// Takes `entries` and appends them like [`Self::append`], but copies none that are commands
    /// of the last term. The log gets many short runs, so this suits one that is rarely read.
    #[inline(never)]
    pub(crate) fn append_shared(&mut self, previous: Index, entries: &mut Entries<C>) {
        let (commands_term, count) = match entries.as_single() {
            Some(Entry { term, payload: Payload::Command { .. } }) => (Some(*term), 1),
            _ => (entries.commands_term(), entries.len()),
        };
        // An empty log has no run for its last term yet.
        if previous != self.last_index
            || commands_term != Some(self.last_term())
            || self.runs.is_empty()
        {
            self.append_general(previous, std::mem::take(entries));
            return;
        }

        self.last_index = previous.plus(count);
        self.runs.push((previous.next(), Run::Shared(std::mem::take(entries))));
    }

    /// Appends `entries` like [`Self::append`], with a fast path for the commands of the last term
    /// that a follower gets when it catches up.
    #[inline(never)]
    fn append_several(&mut self, previous: Index, entries: Entries<C>) -> bool {
        let slice = &entries[..];
        if previous == self.last_index
            && entries.commands_term() == Some(self.last_term())
            && !entries.is_batch()
            && let Some((_, Run::Owned(run))) = self.runs.last_mut()
            && run.len() + slice.len() <= OWNED_RUN_MAX
        {
            run.extend(slice.iter().map(Entry::clone_command));
            self.last_index = previous.plus(slice.len());
            return false;
        }
        self.append_general(previous, entries)
    }

    #[inline(never)]
    fn append_general(&mut self, previous: Index, entries: Entries<C>) -> bool {
        let mut membership_changed = previous < self.last_index && self.truncate(previous);
        let first = self.last_index.next();
        let slice = &entries[..];
        // Scanning the entries costs less than calling `track_entry` for each.
        let are_commands_of_term = |term: &Term| {
            slice.iter().all(|entry| entry.term == *term && entry.command().is_some())
        };
        let commands_term = entries
            .commands_term()
            .or_else(|| self.terms.last().map(|(_, term)| *term).filter(are_commands_of_term));
        membership_changed |= match commands_term {
            Some(term) => self.track_commands(term, slice.len()),
            None => slice.iter().fold(false, |membership_changed, entry| {
                self.track_entry(entry) | membership_changed
            }),
        };

        let shared_min = if entries.is_batch() { SHARED_RUN_MIN } else { OWNED_RUN_MAX };
        if slice.len() >= shared_min {
            self.runs.push((first, Run::Shared(entries)));
        } else {
            self.copy_entries(first, slice);
        }
        membership_changed
    }

    /// Copies `entries`, the first of which has the index `first`, into an owned run.
    #[inline]
    fn copy_entries(&mut self, first: Index, entries: &[Entry<C>]) {
        match self.runs.last_mut() {
            _ if entries.is_empty() => {}
            Some((_, Run::Owned(run))) if run.len() + entries.len() <= OWNED_RUN_MAX => {
                run.extend_from_slice(entries)
            }
            last => {
                let capacity = if matches!(last, Some((_, Run::Shared(_)))) {
                    SHORT_RUN_CAPACITY
                } else {
                    OWNED_RUN_MAX
                };
                let mut run = Vec::with_capacity(capacity);
                run.extend_from_slice(entries);
                self.runs.push((first, Run::Owned(run)));
            }
        }
    }

    /// Updates `terms`, `memberships` and `last_index` for an appended entry. Returns whether the
    /// entry changes the membership.
    #[inline]
    fn track_entry(&mut self, entry: &Entry<C>) -> bool {
        self.track_commands(entry.term, 1);
        if entry.command().is_none() {
            self.commands_from = self.last_index.next();
        }
        if let Payload::Membership(membership) = &entry.payload {
            self.memberships.push((self.last_index, *membership));
            return true;
        }
        false
    }

    /// Updates `terms` and `last_index` for `count` appended commands of `term`. Returns `false`,
    /// because commands never change the membership.
    #[inline]
    fn track_commands(&mut self, term: Term, count: usize) -> bool {
        if self.terms.last().is_none_or(|(_, last)| *last != term) {
            self.last_term = (self.last_index.next(), term);
            self.terms.push(self.last_term);
        }
        self.last_index = self.last_index.plus(count);
        false
    }

    /// Returns at most `count` entries, starting at `index`. They are not copied if one shared run
    /// holds them all.
    #[inline]
    pub fn entries(&self, index: Index, count: usize) -> Entries<C> {
        match self.runs.last() {
            Some((first, run)) if (*first..=self.last_index).contains(&index) => {
                run.slice((index.0 - first.0) as usize, count, self.commands_term_from(index))
            }
            _ => self.earlier_entries(index, count),
        }
    }

    #[inline(never)]
    fn earlier_entries(&self, index: Index, count: usize) -> Entries<C> {
        let Some(run_index) = self.run_index(index) else { return Entries::empty() };
        let (first, run) = &self.runs[run_index];
        let from = index.since(*first) as usize;
        if run.entries().len() - from >= count {
            return run.slice(from, count, self.commands_term_from(index));
        }
        let count = count.min(self.last_index.next().since(index) as usize);
        let mut entries =
            self.runs[run_index..].iter().flat_map(|(_, run)| run.entries()).skip(from);
        // A range has a known length, so each entry is copied once.
        (0..count).map(|_| entries.next().expect("the runs reach the last index").clone()).collect()
    }

    /// Returns the entries from `index` up to and including `last`, stopping early at the end of
    /// the run that holds `index`.
    pub fn shared_entries(&self, index: Index, last: Index) -> Entries<C> {
        let Some(run_index) = self.run_index(index) else { return Entries::empty() };
        let (first, run) = &self.runs[run_index];
        let count = last.next().since(index) as usize;
        run.slice(index.since(*first) as usize, count, self.commands_term_from(index))
    }
}

impl<C: PartialEq> PartialEq for Log<C> {
    /// Compares the contents, regardless of how they are split into runs.
    fn eq(&self, other: &Self) -> bool {
        (self.base_index, self.base_term, self.last_index)
            == (other.base_index, other.base_term, other.last_index)
            && self.iter().eq(other.iter())
    }
}

impl<C: Eq> Eq for Log<C> {}

impl<C: Hash> Hash for Log<C> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.base_index, self.base_term, self.last_index).hash(state);
        self.iter().for_each(|entry| entry.hash(state));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Stamp;
    use switchyard_base::rng::Rng;

    /// Checks random appends, truncations and compactions against a list of all entries.
    #[test]
    fn log_agrees_with_a_list() {
        let mut rng = Rng::stream(1, "log");
        let mut log = Log::default();
        let mut list = vec![Entry { term: Term(0), payload: Payload::Noop }];
        let mut term = Term(1);
        for command in 0..3_000 {
            let base = log.base_index();
            let last = log.last_index();
            let index = Index(last.0 - rng.below(last.since(base).min(20) + 1));
            if rng.below(20) == 0 {
                log.compact(index);
            } else {
                let previous = if rng.below(10) == 0 { index } else { last };
                list.truncate(previous.0 as usize + 1);
                for _ in 0..rng.below(6) {
                    term = Term(term.0 + u64::from(rng.below(30) == 0));
                    let payload = match rng.below(30) {
                        0 => Payload::Noop,
                        _ => Payload::Command { stamp: Stamp::default(), command },
                    };
                    list.push(Entry { term, payload });
                }
                let added = &list[previous.0 as usize + 1..];
                let are_commands =
                    added.iter().all(|entry| entry.term == term && entry.command().is_some());
                let mut entries = if are_commands && added.len() > 1 && rng.below(2) == 0 {
                    Entries::from_commands(term, added.iter().cloned())
                } else {
                    Entries::from_slice(added)
                };
                if rng.below(2) == 0 {
                    log.append(previous, entries);
                } else {
                    log.append_shared(previous, &mut entries);
                }
            }

            let base = log.base_index();
            assert_eq!(Some(log.last_term()), list.last().map(|entry| entry.term));
            for index in (base.0.saturating_sub(1)..=list.len() as u64).map(Index) {
                let rest = &list[index.0 as usize..];
                let expected_term =
                    if index < base { None } else { rest.first().map(|it| it.term) };
                assert_eq!(log.term_at(index), expected_term);

                let rest = if index > base { rest } else { &[] };
                assert!(rest.starts_with(log.run_from(index)));
                assert_eq!(log.run_from(index).is_empty(), rest.is_empty());

                let entries = log.entries(index, 5);
                assert_eq!(entries[..], rest[..rest.len().min(5)]);
                if let Some(term) = entries.commands_term() {
                    assert!(entries.iter().all(|entry| entry.term == term));
                    assert!(entries.iter().all(|entry| entry.command().is_some()));
                }
            }
        }
    }
}
