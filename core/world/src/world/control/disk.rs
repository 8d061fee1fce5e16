//! A control node's disk: the writes that it reports as durable and, while it lies, those that really are.
//!
//! A protocol acts on what the disk says. A disk that lies says that a write is durable and keeps the last ones in a cache that
//! a crash takes away: a vote, or an entry that the leader counted on, is gone although it was promised. That is outside
//! of what protocols are made for ("state ... updated on stable storage before responding", paper figure 2), so a promise may be
//! broken afterwards, and the run says which one.

use crate::world::control::corruption::{EntryId, RaftStorage};
use crate::world::control::host::{Process, Storage, Write};
use std::collections::VecDeque;
use switchyard_base::clock::Duration;
use switchyard_consensus::{AnyStorage, Protocol as _};

#[derive(Clone)]
pub(in crate::world) struct Disk {
    /// What the node was told is durable.
    pub storage: Storage,
    /// True while it takes no writes.
    pub full: bool,
    /// How long it takes to make a write durable, or to say so.
    pub sync_time: Duration,
    unsynced: Option<Box<UnsyncedWrites>>,
    /// Writes that it had called durable, and lost.
    pub lost_writes: u32,
    /// Entries that it has corrupted, ascending. `storage` changes when they are read.
    pub corrupted_entries: Vec<EntryId>,
    /// Corrupted entries that were read and believed.
    pub misread: u32,
    /// Entries that were cut off at a failed checksum, without asking whether they were committed.
    pub truncated: u64,
}

/// What a disk that lies has besides.
#[derive(Clone)]
struct UnsyncedWrites {
    /// The most writes that are not durable.
    max: usize,
    /// What really is.
    durable: Storage,
    /// What was only said to be, oldest first. Invariant: after these, `durable` is `storage`; at most `max`.
    claimed: VecDeque<Write>,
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

    /// Takes a write, and says that it is durable.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn write(&mut self, write: Write) {
        if let Some(lie) = &mut self.unsynced {
            lie.buffer_write(&write);
        }
        Process::write(&mut self.storage, write);
        if !self.corrupted_entries.is_empty() {
            self.forget_replaced();
        }
    }

    /// Changes Raft's storage in place while its node is down, when the disk owes nothing.
    pub(super) fn rewrite(&mut self, change: &dyn Fn(&mut RaftStorage)) {
        let durable = self.unsynced.as_mut().map(|lie| &mut lie.durable);
        for storage in std::iter::once(&mut self.storage).chain(durable) {
            if let AnyStorage::Raft(storage) = storage {
                change(storage);
            }
        }
        self.forget_replaced();
    }

    /// From here on the last `writes` are never durable, whatever it says; with 0 it writes what it owes and is honest.
    pub fn set_unsynced_max(&mut self, writes: u32) {
        let max = writes as usize;
        match &mut self.unsynced {
            None if max > 0 => {
                let durable = self.storage.clone();
                self.unsynced = Some(Box::new(UnsyncedWrites { max, durable, claimed: VecDeque::new() }));
            }
            None => {}
            Some(_) if max == 0 => self.unsynced = None,
            Some(lie) => {
                lie.max = max;
                lie.sync_excess();
            }
        }
    }

    /// What a crash would leave.
    pub fn durable(&self) -> &Storage {
        self.unsynced.as_ref().map_or(&self.storage, |lie| &lie.durable)
    }

    /// How many writes it may owe; 0 while it is honest.
    pub fn unsynced_max(&self) -> u32 {
        self.unsynced.as_ref().map_or(0, |lie| lie.max as u32)
    }

    /// How many it owes now.
    pub fn unsynced_count(&self) -> u32 {
        self.unsynced.as_ref().map_or(0, |lie| lie.claimed.len() as u32)
    }

    /// The node crashed: what was only said to be durable is gone. How many writes that are.
    pub fn crash(&mut self) -> u32 {
        let owed = self.unsynced_count();
        if let Some(lie) = self.unsynced.as_mut().filter(|_| owed > 0) {
            lie.claimed.clear();
            self.storage = lie.durable.clone();
            self.forget_replaced();
        }
        self.lost_writes += owed;
        owed
    }
}

impl UnsyncedWrites {
    #[cold]
    fn buffer_write(&mut self, write: &Write) {
        self.claimed.push_back(write.clone());
        self.sync_excess();
    }

    /// Makes the oldest durable, down to as many as it may owe.
    fn sync_excess(&mut self) {
        while self.claimed.len() > self.max {
            let Some(write) = self.claimed.pop_front() else { return };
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
        AnyWrite::Raft(raft::Write::Vote { current_term: Term(term), voted_for: Some(ReplicaId(0)) })
    }

    fn append(index: u64) -> Write {
        let entry = Entry { term: Term(1), payload: Payload::Noop };
        AnyWrite::Raft(raft::Write::Append { previous: Index(index - 1), entries: Entries::one(entry) })
    }

    fn term_and_last(disk: &Disk) -> (u64, u64) {
        (Process::stored(&disk.storage).term.0, Process::stored(&disk.storage).last.0)
    }

    #[test]
    fn a_crash_takes_the_last_writes_of_a_disk_that_lies() {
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
    fn what_was_durable_before_it_lied_stays() {
        let mut disk = Disk::new(Duration::ZERO);
        disk.write(append(1));
        disk.set_unsynced_max(8);
        assert_eq!(disk.crash(), 0);
        assert_eq!(term_and_last(&disk), (0, 1));
    }

    #[test]
    fn an_honest_disk_has_written_what_it_owed() {
        let mut disk = Disk::new(Duration::ZERO);
        disk.set_unsynced_max(8);
        disk.write(append(1));
        disk.set_unsynced_max(0);
        assert_eq!(disk.unsynced_max(), 0);
        assert_eq!(disk.crash(), 0);
        assert_eq!(term_and_last(&disk), (0, 1));
    }
}
