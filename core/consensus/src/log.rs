//! The log: runs of entries after a base, with what is asked of it often kept beside it.
//!
//! A batch of proposals, or a message with very many entries, is one run, and every replica of this process shares it. Fewer
//! entries are gathered in runs of the log's own. Terms stand apart as runs too, for they change rarely and are asked for
//! with every message.

use crate::{Entries, Entry, Index, Membership, Payload, Term};
use std::hash::{Hash, Hasher};

/// So many of the last runs are looked at one by one.
const LINEAR_SCAN_MAX: usize = 16;

/// The most single entries that are gathered in one run. Room is taken for all of them at once, so that a log that grows
/// copies nothing.
const OWN_RUN_MAX: usize = 128;
/// A batch of fewer entries is copied, since many short runs are slow to search. So are other entries below [`OWN_RUN_MAX`]: each of them
/// has to be looked at anyway.
const SHARED_RUN_MIN: usize = 8;

/// The room that is taken instead after a shared run: single entries between batches are few.
const SHORT_RUN_CAPACITY: usize = 4;

/// Adjacent entries.
#[derive(Clone, Debug)]
enum Run<C> {
    Shared(Entries<C>),
    /// Invariant: at most [`OWN_RUN_MAX`].
    Own(Vec<Entry<C>>),
}

impl<C> Run<C> {
    #[inline]
    fn entries(&self) -> &[Entry<C>] {
        match self {
            Self::Shared(entries) => entries,
            Self::Own(entries) => entries,
        }
    }

    fn truncate(&mut self, count: usize) {
        match self {
            Self::Shared(entries) => entries.truncate(count),
            Self::Own(entries) => entries.truncate(count),
        }
    }

    fn advance(&mut self, count: usize) {
        match self {
            Self::Shared(entries) => entries.advance(count),
            Self::Own(entries) => drop(entries.drain(..count)),
        }
    }
}

impl<C: Clone> Run<C> {
    /// Those from place `from` on, `count` at most; several of the log's own are copied.
    #[inline]
    fn slice(&self, from: usize, count: usize) -> Entries<C> {
        match self {
            Self::Shared(entries) => entries.cut(from, count),
            Self::Own(entries) => Entries::copied(&entries[from..entries.len().min(from.saturating_add(count))]),
        }
    }
}

/// Entries from `base` (exclusive) to the last.
///
/// Invariants: runs are adjacent, not empty, and begin right after the base; `terms` and `memberships` ascend by index
/// and name only entries of the runs.
#[derive(Clone, Debug)]
pub struct Log<C> {
    base_index: Index,
    base_term: Term,
    last_index: Index,
    runs: Vec<(Index, Run<C>)>,
    terms: Vec<(Index, Term)>,
    memberships: Vec<(Index, Membership)>,
}

impl<C> Default for Log<C> {
    fn default() -> Self {
        Self::after(Index::ZERO, Term(0))
    }
}

impl<C> Log<C> {
    /// An empty log whose first entry will follow this one.
    pub const fn after(base_index: Index, base_term: Term) -> Self {
        Self {
            base_index,
            base_term,
            last_index: base_index,
            runs: Vec::new(),
            terms: Vec::new(),
            memberships: Vec::new(),
        }
    }

    /// The entry before the first: the last that was cut away, or 0.
    pub const fn base_index(&self) -> Index {
        self.base_index
    }

    /// The last entry; that of the base when there is none.
    pub const fn last_index(&self) -> Index {
        self.last_index
    }

    /// The term of the last entry; that of the base when there is none.
    pub fn last_term(&self) -> Term {
        self.terms.last().map_or(self.base_term, |(_, term)| *term)
    }

    /// The term of the entry at `index`; `None` before the base and after the end.
    pub fn term_at(&self, index: Index) -> Option<Term> {
        if index < self.base_index || index > self.last_index {
            return None;
        }
        let before = self.terms.iter().rev().find(|(first, _)| *first <= index);
        Some(before.map_or(self.base_term, |(_, term)| *term))
    }

    /// True when the entry at `index` is there and of this term.
    pub fn matches(&self, index: Index, term: Term) -> bool {
        self.term_at(index) == Some(term)
    }

    /// The entry at `index`.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn get(&self, index: Index) -> Option<&Entry<C>> {
        match self.runs.last() {
            Some((first, Run::Own(entries))) if *first <= index => entries.get((index.0 - first.0) as usize),
            _ => self.find(index),
        }
    }

    fn find(&self, index: Index) -> Option<&Entry<C>> {
        let (first, run) = &self.runs[self.run_of(index)?];
        run.entries().get(index.since(*first) as usize)
    }

    /// All entries, in order.
    pub fn iter(&self) -> impl Iterator<Item = &Entry<C>> {
        self.runs.iter().flat_map(|(_, run)| run.entries())
    }

    /// The latest membership in the log, and where it stands.
    pub fn membership(&self) -> Option<(Index, Membership)> {
        self.memberships.last().copied()
    }

    /// The latest membership at `index` or before.
    pub fn membership_at(&self, index: Index) -> Option<(Index, Membership)> {
        self.memberships.iter().rev().find(|(place, _)| *place <= index).copied()
    }

    /// The highest index up to `index` whose term is at most `term`: nothing above it can be shared with a log that
    /// has `term` at `index`. Stops right before the base, where nothing more is known.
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
        if end < self.base_index || self.base_term <= term { end } else { self.base_index.previous() }
    }

    /// Cuts everything after `index`; true when a membership was cut.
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
        let before = self.memberships.len();
        self.memberships.truncate(self.memberships.partition_point(|(place, _)| *place <= index));
        self.last_index = index;
        self.memberships.len() < before
    }

    /// Forgets the entries up to `index`, which becomes the base.
    pub fn compact(&mut self, index: Index) {
        let Some(term) = self.term_at(index) else { return };
        self.runs.drain(..self.run_of(index.next()).unwrap_or(self.runs.len()));
        if let Some((first, run)) = self.runs.first_mut() {
            run.advance(index.next().since(*first) as usize);
            *first = index.next();
        }
        // The run of terms that the base is in the middle of begins after the base from here on.
        let kept = self.terms.partition_point(|(first, _)| *first <= index.next());
        if let Some(last) = kept.checked_sub(1) {
            self.terms.drain(..last);
            self.terms[0].0 = index.next();
        }
        if index == self.last_index {
            self.terms.clear();
        }
        self.memberships.drain(..self.memberships.partition_point(|(place, _)| *place <= index));
        self.base_index = index;
        self.base_term = term;
    }

    /// The run that holds `index`.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn run_of(&self, index: Index) -> Option<usize> {
        if index <= self.base_index || index > self.last_index {
            return None;
        }
        // Most questions are about the end of the log.
        Some(if self.runs.last()?.0 <= index { self.runs.len() - 1 } else { self.search(index) })
    }

    fn search(&self, index: Index) -> usize {
        let far = self.runs.len().saturating_sub(LINEAR_SCAN_MAX);
        let near = self.runs[far..].iter().rposition(|(first, _)| *first <= index);
        near.map_or_else(|| self.runs.partition_point(|(first, _)| *first <= index) - 1, |near| far + near)
    }
}

impl<C: Clone> Log<C> {
    /// Appends entries after `previous`, cutting whatever stood there; true when the memberships in the log are others now.
    /// `previous` is in the log or its base.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn append(&mut self, previous: Index, entries: Entries<C>) -> bool {
        // Most calls add one command of the last term. Inlined, it moves from its message to its place without a copy between.
        if previous == self.last_index
            && let Some(Entry { term, payload: Payload::Command { .. } }) = entries.as_single()
            && self.terms.last().is_some_and(|(_, last)| last == term)
            && let Some((_, Run::Own(run))) = self.runs.last_mut()
            && run.len() < OWN_RUN_MAX
        {
            if let Ok(entry) = entries.into_single() {
                run.push(entry);
            }
            self.last_index = previous.next();
            return false;
        }
        self.append_any(previous, entries)
    }

    #[inline]
    fn append_any(&mut self, previous: Index, entries: Entries<C>) -> bool {
        let mut members = previous < self.last_index && self.truncate(previous);
        let first = self.last_index.next();
        let all = &entries[..];
        let commands_of = entries.commands_of();
        // Looking at each entry costs less than noting it.
        let continues = |term: &Term| all.iter().all(|entry| entry.term == *term && entry.command().is_some());
        members |= match commands_of.or_else(|| self.terms.last().map(|(_, term)| *term).filter(continues)) {
            Some(term) => self.track_commands(term, all.len()),
            None => all.iter().fold(false, |members, entry| self.track_entry(entry) | members),
        };
        if all.len() < commands_of.map_or(OWN_RUN_MAX, |_| SHARED_RUN_MIN) {
            self.copy_entries(first, all)
        } else {
            self.runs.push((first, Run::Shared(entries)))
        }
        members
    }

    /// Copies entries, the first of which has the index `first`, to a run of the log's own.
    #[inline]
    fn copy_entries(&mut self, first: Index, entries: &[Entry<C>]) {
        match self.runs.last_mut() {
            _ if entries.is_empty() => {}
            Some((_, Run::Own(run))) if run.len() + entries.len() <= OWN_RUN_MAX => run.extend_from_slice(entries),
            last => {
                let room = if matches!(last, Some((_, Run::Shared(_)))) { SHORT_RUN_CAPACITY } else { OWN_RUN_MAX };
                let mut run = Vec::with_capacity(room);
                run.extend_from_slice(entries);
                self.runs.push((first, Run::Own(run)));
            }
        }
    }

    /// Keeps beside the log what the entry that comes next is asked for often; true when it changes the members.
    #[inline]
    fn track_entry(&mut self, entry: &Entry<C>) -> bool {
        self.track_commands(entry.term, 1);
        if let Payload::Membership(membership) = &entry.payload {
            self.memberships.push((self.last_index, *membership));
            return true;
        }
        false
    }

    /// The same of entries of one term that do not change the members.
    #[inline]
    fn track_commands(&mut self, term: Term, count: usize) -> bool {
        if self.terms.last().is_none_or(|(_, last)| *last != term) {
            self.terms.push((self.last_index.next(), term));
        }
        self.last_index = self.last_index.plus(count);
        false
    }

    /// The entries from `index` on, `count` at most. They are shared with the log when one run holds them.
    pub fn entries(&self, index: Index, count: usize) -> Entries<C> {
        let Some(place) = self.run_of(index) else { return Entries::empty() };
        let (first, run) = &self.runs[place];
        let from = index.since(*first) as usize;
        if run.entries().len() - from >= count || place + 1 == self.runs.len() {
            return run.slice(from, count);
        }
        let count = count.min(self.last_index.next().since(index) as usize);
        let mut entries = self.runs[place..].iter().flat_map(|(_, run)| run.entries()).skip(from);
        // A range has a known length, so each entry is copied once.
        (0..count).map(|_| entries.next().expect("the runs reach the last index").clone()).collect()
    }

    /// The entries of one run from `index` on, up to and including `last`.
    pub fn shared_entries(&self, index: Index, last: Index) -> Entries<C> {
        let Some(place) = self.run_of(index) else { return Entries::empty() };
        let (first, run) = &self.runs[place];
        run.slice(index.since(*first) as usize, last.next().since(index) as usize)
    }
}

impl<C: PartialEq> PartialEq for Log<C> {
    /// By what it says, not by how it is cut into runs.
    fn eq(&self, other: &Self) -> bool {
        (self.base_index, self.base_term, self.last_index) == (other.base_index, other.base_term, other.last_index)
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
