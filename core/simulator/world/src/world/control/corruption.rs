//! A control node's disk that corrupts entries of the log, and what the node does when it reads
//! them at its restart.
//!
//! Three reactions are those that Ganesan et al. found in real systems ("Redundancy Does Not Imply
//! Fault Tolerance", FAST 2017): trusting the data, crashing, and truncating. The fourth, in
//! `repair`, is from Alagappan et al. ("Protocol-Aware Recovery for Consensus-Based Storage", FAST
//! 2018). As in that paper, an entry's index and term are stored separately and stay readable. Only
//! Raft's storage is corrupted, and only the entries after its snapshot.

use crate::ledger::{Command, Ledger};
use crate::view::DiskMetrics;
use crate::world::World;
use crate::world::control::disk::Disk;
use crate::world::control::plane::ControlPlane;
use crate::world::statistics::Counts;
use crate::world::timeline::Timeline;
use std::sync::Arc;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_consensus::{AnyStorage, Entry, Index, Payload, Stamp, Term, raft};
use switchyard_scenario::{ChecksumPolicy, Disks};
use switchyard_trace::trace::{AnySink, DiskEvent, EventKind, Site};

/// The maximum number of corrupted entries on one disk.
const MAX_CORRUPTED_ENTRIES: usize = 64;

/// Raft's durable state. A snapshot is a `Ledger`, the scheduler's replicated state.
pub(super) type RaftStorage = raft::Storage<Command, Arc<Ledger>>;

/// The index and term of an entry, which identify it in every log.
pub(in crate::world) type EntryId = (Index, Term);

/// Returns the index of the last entry that the snapshot contains.
pub(super) fn snapshot_index(storage: &RaftStorage) -> Index {
    storage.snapshot.as_ref().map_or(Index::ZERO, |snapshot| snapshot.last_included_index)
}

/// Replaces the log entry at `index`, keeping the later entries.
pub(super) fn overwrite_entry(storage: &mut RaftStorage, index: Index, entry: &Entry<Command>) {
    let later = (index.0 + 1..).map_while(|later| storage.log.get(Index(later)));
    let entries = std::iter::once(entry).chain(later).cloned().collect();
    storage.log.append(index.previous(), entries);
}

impl Disk {
    pub(super) fn raft_storage(&self) -> Option<&RaftStorage> {
        if let AnyStorage::Raft(storage) = &self.storage { Some(storage) } else { None }
    }

    /// Returns the entry that is `from_end` positions before the last, but no earlier than the
    /// first after the snapshot. Returns `None` if it cannot be corrupted.
    pub fn corruptible_entry(&self, from_end: u32) -> Option<EntryId> {
        let storage = self.raft_storage()?;
        let index = Index(storage.log.last_index().0.saturating_sub(from_end.into()))
            .max(snapshot_index(storage).next());
        let id = (index, storage.log.get(index)?.term);
        (self.corrupted_entries.len() < MAX_CORRUPTED_ENTRIES
            && !self.corrupted_entries.contains(&id))
        .then_some(id)
    }

    /// Forgets the damage of entries that were overwritten, cut off, or replaced by a snapshot.
    #[inline(never)]
    pub(super) fn prune_corrupted_entries(&mut self) {
        let AnyStorage::Raft(storage) = &self.storage else {
            return self.corrupted_entries.clear();
        };
        self.corrupted_entries.retain(|&(index, term)| {
            index > snapshot_index(storage) && storage.log.matches(index, term)
        });
    }

    /// Replaces every corrupted entry with the garbage that reading it yields: a write that no
    /// client sent. The original is lost.
    fn garble(&mut self, now: Time) {
        // `letter` is the write's one-character name.
        let command = Command::Write { sent: now, letter: Some('?') };
        for (index, term) in self.corrupted_entries.clone() {
            // The stamp (client session and serial number) is left at its default.
            let entry =
                Entry { term, payload: Payload::Command { stamp: Stamp::default(), command } };
            self.rewrite(&|storage| overwrite_entry(storage, index, &entry));
        }
    }
}

impl World {
    /// Restarts a node whose disk has corrupted entries, unless its configured reaction to a failed
    /// checksum keeps it down.
    #[inline(never)]
    pub(in crate::world) fn restart_corrupted(
        &mut self,
        control: ReplicaId,
        sink: &mut AnySink<'_>,
    ) {
        let site = Site::Control(control);
        let reaction = self.control_plane.disk_settings().checksums;
        self.control_plane.stop_repair(control, &mut self.timeline);
        let Some(replica) = &mut self.control_plane.nodes[control.index()].replica else { return };
        let Some(&(first, _)) = replica.disk.corrupted_entries.first() else { return };
        replica.disk.garble(self.timeline.now);

        if reaction == ChecksumPolicy::None {
            let damaged = std::mem::take(&mut replica.disk.corrupted_entries);
            replica.disk.misread += damaged.len() as u32;
            let mut cause = None;
            for (index, _) in damaged {
                cause = self.control_plane.report_disk_event(
                    site,
                    DiskEvent::EntryMisread { index: index.0 },
                    cause,
                    &mut self.timeline,
                    sink,
                );
            }
            return self.start_replica(control, cause, sink);
        }

        replica.halted = true;
        let cause = self.control_plane.report_disk_event(
            site,
            DiskEvent::ChecksumFailed { index: first.0, reaction },
            None,
            &mut self.timeline,
            sink,
        );

        match reaction {
            ChecksumPolicy::None | ChecksumPolicy::Crash => {}
            ChecksumPolicy::Truncate => {
                self.control_plane.update_replica(control, |replica| {
                    replica.disk.truncated += replica.last_index().since(first.previous())
                });
                let cause = self.control_plane.truncate_log(
                    control,
                    first,
                    cause,
                    &mut self.timeline,
                    sink,
                );
                self.start_replica(control, cause, sink);
            }
            ChecksumPolicy::Repair => self.repair_next(control, cause, sink),
        }
    }
}

impl ControlPlane {
    /// Returns the scenario's `disks` settings, or the defaults.
    pub fn disk_settings(&self) -> Disks {
        self.replicated.as_ref().and_then(|plane| plane.disks).unwrap_or_default()
    }

    /// Counts and emits an event about corrupted data, and returns it for use as the cause of later
    /// events.
    #[inline(never)]
    pub fn report_disk_event(
        &mut self,
        site: Site,
        event: DiskEvent,
        cause: Option<Seq>,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        let counts = &mut self.replicated.as_mut()?.disk_counts;
        match event {
            DiskEvent::EntryCorrupted { .. } => counts.corrupted += 1,
            DiskEvent::ResultsCorrupted { results, .. } => counts.corrupted += u64::from(results),
            DiskEvent::LogTruncated { entries, .. } => counts.truncated += entries,
            DiskEvent::ResultDiscarded { .. } => counts.discarded_results += 1,
            DiskEvent::WrongResultAccepted { .. } => counts.wrong_results += 1,
            _ => {}
        }
        timeline.emit(sink, site, cause, EventKind::Disk(event))
    }

    /// Returns the disk corruption metrics, or `None` in a scenario without `disks`.
    pub fn disk_metrics(&self, counts: &Counts) -> Option<DiskMetrics> {
        let plane = self.replicated.as_ref().filter(|plane| plane.disks.is_some())?;
        let replicas = self.nodes.iter().filter_map(|node| node.replica.as_ref());
        let down = replicas.filter(|replica| replica.halted).count() as u64;
        Some(DiskMetrics { down, violations: counts.violations, ..plane.disk_counts })
    }

    #[inline(never)]
    pub fn corrupt_disk(
        &mut self,
        control: ReplicaId,
        from_end: u32,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        let Some(replica) = &mut self.nodes[control.index()].replica else { return };
        let disk = &mut replica.disk;
        let Some(id @ (index, _)) = disk.corruptible_entry(from_end) else { return };
        disk.corrupted_entries
            .insert(disk.corrupted_entries.partition_point(|other| *other < id), id);
        self.report_disk_event(
            Site::Control(control),
            DiskEvent::EntryCorrupted { index: index.0 },
            None,
            timeline,
            sink,
        );
    }

    /// Removes the entries at and after `index` from the log of a node that is down.
    pub(super) fn truncate_log(
        &mut self,
        control: ReplicaId,
        index: Index,
        cause: Option<Seq>,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        let replica = self.nodes[control.index()].replica.as_mut()?;
        let entries = replica.last_index().since(index.previous());
        replica.disk.rewrite(&|storage| _ = storage.log.truncate(index.previous()));
        self.report_disk_event(
            Site::Control(control),
            DiskEvent::LogTruncated { index: index.0, entries },
            cause,
            timeline,
            sink,
        )
    }
}
