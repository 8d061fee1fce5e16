//! Search for a serial order of register transactions that respects real time.
//!
//! The general search, which works for any data type, notices that two writes are in the wrong
//! order only when a read fails, which can be much later. This search looks ahead at the reads that
//! are still waiting for each *version* (a key with a value):
//!
//! 1. A version with waiting readers is not overwritten, unless it can be written again.
//! 2. A version is not written for the last time while another write of its key has to come before
//!    one of its reads.
//! 3. A completed transaction that neither writes nor overwrites a version with waiting readers is
//!    added to the order at once.
//! 4. Search positions that differ only in versions without waiting readers are treated as equal.
//!
//! If each value is written once, a search position is therefore just the set of ordered
//! transactions. This module only finds orders; the general search explains violations.

use super::OrderConstraints;
use super::automaton::Automaton;
use super::items::{NO_ITEM, SearchItems};
use super::visited::{PositionHash, VisitedSet, zobrist_hash};
use crate::{Access, History, Value, WorkBudget};
use std::collections::{BTreeMap, BTreeSet};

/// Returns the operations at `indices` in an order that explains their reads. Returns `None` if
/// there is no such order, the budget runs out, or there are appends.
pub(super) fn find_serial_order(
    history: &History,
    indices: &[usize],
    mut work: WorkBudget,
) -> Option<Vec<usize>> {
    let mut search = Search::new(history, indices)?;
    // Each move is an item (an operation to order), with the length of the path that it continues.
    let mut visited = VisitedSet::default();
    let mut moves = Vec::new();
    // Only the head of a chain can come next. `front` is the head with the earliest response.
    while let Some(front) =
        search.items.chain_heads.iter().copied().min().filter(|front| *front != NO_ITEM)
    {
        let mut cost = 0;
        if visited.insert_if_new(search.hash, &[], &mut cost) {
            let depth = search.path.len();
            moves
                .extend(search.moves(front, &mut cost).into_iter().rev().map(|item| (depth, item)));
        }
        let (depth, item) = moves.pop()?;
        work.spend(cost + 16 * search.transactions[item].size()).ok()?;
        while search.path.len() > depth {
            search.undo();
        }
        search.push_item(item);
    }
    Some(search.path.iter().map(|item| search.items.all[*item].operation).collect())
}

/// The versions that a transaction reads from other transactions, and its final writes.
#[derive(Default)]
struct Transaction {
    reads: Vec<usize>,
    writes: Vec<usize>,
}

struct Version {
    key: usize,
    /// Number of transactions not yet in the order that read this version.
    readers: usize,
    /// Number of transactions not yet in the order that write this version.
    writers: usize,
    /// The latest call time of any reader.
    last_read: i64,
}

struct Register {
    /// The register's versions along the current path, starting with the initial one. Invariant:
    /// not empty.
    versions: Vec<usize>,
    /// The items not yet in the order that write this register. The first has the earliest
    /// deadline, the time after which any newly called operation must follow it.
    writers: BTreeSet<usize>,
}

struct Search {
    items: SearchItems,
    /// The transaction of each item.
    transactions: Vec<Transaction>,
    versions: Vec<Version>,
    registers: Vec<Register>,
    /// The items without a response that are not yet in the order and that write a version that is
    /// read.
    optional: BTreeSet<usize>,
    /// The items ordered so far.
    path: Vec<usize>,
    hash: PositionHash,
}

impl Transaction {
    fn size(&self) -> usize {
        1 + self.reads.len() + self.writes.len()
    }
}

impl Search {
    fn new(history: &History, indices: &[usize]) -> Option<Self> {
        let items = SearchItems::new(
            history,
            indices,
            OrderConstraints::RealTime,
            &mut Automaton::new(history, indices),
        );
        let (transactions, versions, registers, optional, path) = Default::default();
        let mut search = Self { items, transactions, versions, registers, optional, path, hash: 0 };

        let mut keys = BTreeMap::new();
        let mut version_indices = BTreeMap::new();
        for item in 0..search.items.all.len() {
            let operation = &history.operations[search.items.all[item].operation];
            let mut reads = BTreeSet::new();
            let mut writes = BTreeMap::new();
            for access in operation.accesses() {
                let key = *keys.entry(access.key()).or_insert(search.registers.len());
                if key == search.registers.len() {
                    let initial = search.intern_version(
                        &mut version_indices,
                        key,
                        history.initial_value(access.key()),
                    );
                    search
                        .registers
                        .push(Register { versions: vec![initial], writers: BTreeSet::new() });
                }

                match access {
                    Access::Append(..) => return None,
                    Access::Write(_, value) => {
                        writes.insert(key, search.intern_version(&mut version_indices, key, value));
                    }
                    Access::Read(..) if operation.answer().is_none() => {}
                    Access::Read(_, value) => {
                        match (
                            search.intern_version(&mut version_indices, key, value),
                            writes.get(&key),
                        ) {
                            (read, None) => drop(reads.insert(read)),
                            (read, Some(written)) if read == *written => {}
                            _ => return None,
                        }
                    }
                }
            }

            search.add(
                item,
                Transaction {
                    reads: reads.into_iter().collect(),
                    writes: writes.into_values().collect(),
                },
            );
        }
        Some(search)
    }

    /// Returns the index of a version, creating it if needed. All empty values share one version,
    /// because reads cannot distinguish them.
    fn intern_version<'h>(
        &mut self,
        version_indices: &mut BTreeMap<(usize, &'h Value), usize>,
        key: usize,
        value: &'h Value,
    ) -> usize {
        *version_indices
            .entry((key, if value.is_empty() { &Value::Nil } else { value }))
            .or_insert_with(|| {
                self.versions.push(Version { key, readers: 0, writers: 0, last_read: i64::MIN });
                self.versions.len() - 1
            })
    }

    /// Registers the transaction of `item`. Completed items come first, so all readers are known
    /// when an item without a response is added.
    fn add(&mut self, item: usize, transaction: Transaction) {
        for read in &transaction.reads {
            let version = &mut self.versions[*read];
            version.readers += 1;
            version.last_read = version.last_read.max(self.items.all[item].called);
        }
        for write in &transaction.writes {
            self.versions[*write].writers += 1;
            self.registers[self.versions[*write].key].writers.insert(item);
        }
        self.transactions.push(transaction);
        if item >= self.items.answered_count && self.has_waiting_readers(item) {
            self.optional.insert(item);
        }
    }

    /// Returns the items that can come next, earliest response first.
    fn moves(&self, front: usize, cost: &mut usize) -> Vec<usize> {
        let all = &self.items.all;
        let is_called =
            |item: &usize| all.get(*item).is_some_and(|entry| entry.called <= all[front].deadline);
        let answered = self.items.chain_heads.iter().copied().filter(is_called);
        let mut moves = Vec::new();
        *cost += self.items.chain_heads.len();
        for item in answered.chain(self.optional.iter().copied().take_while(is_called)) {
            *cost += 2 * self.transactions[item].size();
            let follows_client = all
                .get(all[item].predecessor)
                .is_none_or(|entry| self.items.chain_heads[entry.chain] > all[item].predecessor);
            if !follows_client || !self.fits(item) {
                continue;
            }
            let Transaction { writes, .. } = &self.transactions[item];
            match (self.has_waiting_readers(item), item < self.items.answered_count) {
                (false, false) => {}
                (false, true) if !writes.iter().any(|write| self.hides_version(item, *write)) => {
                    return vec![item];
                }
                _ => moves.push(item),
            }
        }
        moves.sort_unstable();
        moves
    }

    /// Returns whether `item` reads only current versions, and rules 1 and 2 of this module allow
    /// its writes.
    fn fits(&self, item: usize) -> bool {
        let is_allowed = |write: &usize| {
            let version = &self.versions[*write];
            let current = self.current(*write);
            let other_writer =
                self.registers[version.key].writers.iter().find(|other| **other != item);
            let is_early = other_writer.is_some_and(|other_writer| {
                self.items.all[*other_writer].deadline < version.last_read
            });
            !(self.hides_version(item, *write) && self.versions[current].writers == 0
                || is_early && version.writers == 1)
        };
        let Transaction { reads, writes } = &self.transactions[item];
        reads.iter().all(|read| self.current(*read) == *read) && writes.iter().all(is_allowed)
    }

    fn has_waiting_readers(&self, item: usize) -> bool {
        self.transactions[item].writes.iter().any(|write| self.versions[*write].readers > 0)
    }

    /// Returns whether `write`, performed by `item`, replaces a version that other transactions
    /// still have to read.
    fn hides_version(&self, item: usize, write: usize) -> bool {
        let current = self.current(write);
        self.versions[current].readers
            > usize::from(self.transactions[item].reads.binary_search(&current).is_ok())
    }

    /// Returns the current version of the key that `version` belongs to.
    fn current(&self, version: usize) -> usize {
        *self.registers[self.versions[version].key]
            .versions
            .last()
            .expect("the initial version stays")
    }

    fn push_item(&mut self, item: usize) {
        self.path.push(item);
        match self.items.all[item] {
            entry if item < self.items.answered_count => {
                self.items.chain_heads[entry.chain] = entry.next_in_chain
            }
            _ => drop(self.optional.remove(&item)),
        }
        self.apply(
            item,
            |version| version.readers -= 1,
            |register, version, write| {
                register.versions.push(write);
                register.writers.remove(&item);
                version.writers -= 1;
            },
        );
    }

    fn undo(&mut self) {
        let Some(item) = self.path.pop() else { return };
        match self.items.all[item] {
            entry if item < self.items.answered_count => self.items.chain_heads[entry.chain] = item,
            _ => drop(self.optional.insert(item)),
        }
        self.apply(
            item,
            |version| version.readers += 1,
            |register, version, _| {
                register.versions.pop();
                register.writers.insert(item);
                version.writers += 1;
            },
        );
    }

    /// Calls `on_read` and `on_write` on the versions that `item` reads and writes, and updates the
    /// position hash.
    fn apply(
        &mut self,
        item: usize,
        on_read: fn(&mut Version),
        on_write: impl Fn(&mut Register, &mut Version, usize),
    ) {
        let transaction = std::mem::take(&mut self.transactions[item]);
        self.hash ^= zobrist_hash(item as u64);
        for &read in &transaction.reads {
            self.hash ^= self.key_hash(read);
            on_read(&mut self.versions[read]);
            self.hash ^= self.key_hash(read);
        }
        for &write in &transaction.writes {
            self.hash ^= self.key_hash(write);
            let version = &mut self.versions[write];
            on_write(&mut self.registers[version.key], version, write);
            self.hash ^= self.key_hash(write);
        }
        self.transactions[item] = transaction;
    }

    /// Returns what the key of `version` contributes to the position hash, which is zero without
    /// waiting readers (rule 4).
    fn key_hash(&self, version: usize) -> PositionHash {
        let current = self.current(version);
        // Bit 32 keeps the hashes of versions apart from those of items.
        if self.versions[current].readers > 0 { zobrist_hash(1 << 32 | current as u64) } else { 0 }
    }
}
