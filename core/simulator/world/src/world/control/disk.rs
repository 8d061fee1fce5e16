//! A control node's disk: the writes that it reports as durable and, for a faulty disk, the writes
//! that really are.
//!
//! A protocol trusts the disk's acknowledgements. A "lying" disk acknowledges writes as durable
//! while the latest ones are only in a cache that a crash erases, so an acknowledged vote or log
//! entry can disappear. That is outside the protocols' fault model ("state ... updated on stable
//! storage before responding", figure 2 of the Raft paper), so a safety property may be violated
//! afterwards, and the run reports which one.

use crate::world::control::corruption::{EntryId, RaftStorage};
use crate::world::control::host::{Process, Storage, Write};
use std::collections::VecDeque;
use switchyard_base::clock::Duration;
use switchyard_consensus::{AnyStorage, Protocol as _};

#[derive(Clone)]
pub(in crate::world) struct Disk {
    /// The storage state that the disk has reported as durable.
    pub storage: Storage,
    /// Whether the disk is full and accepts no writes.
    pub full: bool,
    /// The time that the disk takes to report a write as durable.
    pub sync_time: Duration,
    unsynced: Option<Box<UnsyncedWrites>>,
    /// The number of writes that were reported as durable and then lost.
    pub lost_writes: u32,
    /// The corrupted entries, in ascending order. `storage` changes only when they are read.
    pub corrupted_entries: Vec<EntryId>,
    /// The number of corrupted entries that were read and accepted as valid.
    pub misread: u32,
    /// The number of entries that were truncated after a failed checksum, regardless of whether
    /// they were committed.
    pub truncated: u64,
}

/// The additional state of a lying disk.
#[derive(Clone)]
struct UnsyncedWrites {
    /// The maximum number of acknowledged writes that are not durable.
    max: usize,
    /// The storage state that survives a crash.
    durable: Storage,
    /// The writes that were acknowledged but are not durable, oldest first. Invariant: there are at
    /// most `max`, and applying them to `durable` gives `Disk::storage`.
    cached: VecDeque<Write>,
}

impl Disk {
    pub fn new(sync_time: Duration) -> Self {
        Self {
            storage: Storage::default(),
            full: false,
            sync_time,
            unsynced: None,
            lost_writes: 0,
            corrupted_entries: Vec::new(),
            misread: 0,
            truncated: 0,
        }
    }

    /// Returns the storage if a write has to change nothing else, because the disk neither lies nor
    /// has corrupted entries.
    #[inline]
    pub fn sound_storage(&mut self) -> Option<&mut Storage> {
        (self.unsynced.is_none() && self.corrupted_entries.is_empty()).then_some(&mut self.storage)
    }

    /// Applies `write`, which the node then treats as durable.
    #[inline(never)]
    pub fn write(&mut self, write: Write) {
        if let Some(unsynced) = &mut self.unsynced {
            unsynced.buffer_write(&write);
        }
        // `Process` is the replica type, whose protocol defines what a write does.
        Process::write(&mut self.storage, write);
        if !self.corrupted_entries.is_empty() {
            self.prune_corrupted_entries();
        }
    }

    /// Changes Raft's storage in place. The node must be down, so that there are no unsynced
    /// writes.
    pub(super) fn rewrite(&mut self, change: &dyn Fn(&mut RaftStorage)) {
        let durable = self.unsynced.as_mut().map(|unsynced| &mut unsynced.durable);
        for storage in std::iter::once(&mut self.storage).chain(durable) {
            if let AnyStorage::Raft(storage) = storage {
                change(storage);
            }
        }
        self.prune_corrupted_entries();
    }

    /// Makes the disk keep its last `writes` writes unsynced although it acknowledges them. A value
    /// of 0 syncs everything and restores correct behaviour.
    pub fn set_unsynced_max(&mut self, writes: u32) {
        let max = writes as usize;
        match &mut self.unsynced {
            None if max > 0 => {
                let durable = self.storage.clone();
                self.unsynced =
                    Some(Box::new(UnsyncedWrites { max, durable, cached: VecDeque::new() }));
            }
            None => {}
            Some(_) if max == 0 => self.unsynced = None,
            Some(unsynced) => {
                unsynced.max = max;
                unsynced.sync_excess();
            }
        }
    }

    /// Returns the storage state that would survive a crash.
    pub fn durable(&self) -> &Storage {
        self.unsynced.as_ref().map_or(&self.storage, |unsynced| &unsynced.durable)
    }

    /// Returns the maximum number of unsynced writes, which is 0 for a correct disk.
    pub fn unsynced_max(&self) -> u32 {
        self.unsynced.as_ref().map_or(0, |unsynced| unsynced.max as u32)
    }

    /// Returns the current number of acknowledged but unsynced writes.
    pub fn unsynced_count(&self) -> u32 {
        self.unsynced.as_ref().map_or(0, |unsynced| unsynced.cached.len() as u32)
    }

    /// Discards the unsynced writes, as a crash does, and returns their number.
    pub fn crash(&mut self) -> u32 {
        let lost = self.unsynced_count();
        if lost > 0
            && let Some(unsynced) = &mut self.unsynced
        {
            unsynced.cached.clear();
            self.storage = unsynced.durable.clone();
            self.prune_corrupted_entries();
        }
        self.lost_writes += lost;
        lost
    }
}

impl UnsyncedWrites {
    #[cold]
    fn buffer_write(&mut self, write: &Write) {
        self.cached.push_back(write.clone());
        self.sync_excess();
    }

    /// Makes the oldest writes durable until at most `max` are unsynced.
    fn sync_excess(&mut self) {
        while self.cached.len() > self.max {
            let Some(write) = self.cached.pop_front() else { return };
            Process::write(&mut self.durable, write);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::ids::ReplicaId;
    use switchyard_consensus::{AnyWrite, Entries, Entry, Index, Payload, Term, raft};

    fn vote(term: u64) -> Write {
        AnyWrite::Raft(raft::Write::Vote {
            current_term: Term(term),
            voted_for: Some(ReplicaId(0)),
        })
    }

    fn append(index: u64) -> Write {
        let entry = Entry { term: Term(1), payload: Payload::Noop };
        AnyWrite::Raft(raft::Write::Append {
            previous: Index(index - 1),
            entries: Entries::one(entry),
        })
    }

    fn term_and_last(disk: &Disk) -> (u64, u64) {
        (Process::stored(&disk.storage).term.0, Process::stored(&disk.storage).last.0)
    }

    #[test]
    fn crash_loses_the_unsynced_writes() {
        let mut disk = Disk::new(Duration::ZERO);
        disk.write(vote(1));
        disk.write(append(1));
        disk.set_unsynced_max(2);
        for write in [append(2), append(3), vote(2)] {
            disk.write(write);
        }
        assert_eq!(term_and_last(&disk), (2, 3));
        assert_eq!(disk.unsynced_count(), 2);
        assert_eq!(disk.crash(), 2);
        assert_eq!(term_and_last(&disk), (1, 2));
        assert_eq!(disk.crash(), 0, "it owes nothing any more");
    }

    #[test]
    fn crash_keeps_writes_from_before_the_fault() {
        let mut disk = Disk::new(Duration::ZERO);
        disk.write(append(1));
        disk.set_unsynced_max(8);
        assert_eq!(disk.crash(), 0);
        assert_eq!(term_and_last(&disk), (0, 1));
    }

    #[test]
    fn ending_the_fault_syncs_all_writes() {
        let mut disk = Disk::new(Duration::ZERO);
        disk.set_unsynced_max(8);
        disk.write(append(1));
        disk.set_unsynced_max(0);
        assert_eq!(disk.unsynced_max(), 0);
        assert_eq!(disk.crash(), 0);
        assert_eq!(term_and_last(&disk), (0, 1));
    }
}
