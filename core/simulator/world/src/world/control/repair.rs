//! Repair of a control node's corrupted log entries from its peers, at one entry per round trip.
//!
//! The node neither votes nor stores entries during a repair, so entries that it acknowledged
//! before cannot be outvoted. It asks every peer for the entry by index and term, and retries after
//! each shortest election timeout. Any of three answers resolves an entry:
//!
//! - a copy, which by log matching is the same entry;
//! - a snapshot that reaches its index, which holds what was committed there;
//! - a leader's statement that it has no such entry, if the leader's term is not before the node's
//!   own. The node acknowledged nothing in a later term, so by leader completeness the entry and
//!   those after it were not committed.
//!
//! Nodes under repair answer from their intact entries, so a cluster recovers in which every log is
//! damaged somewhere else.

use crate::ledger::{Command, Ledger};
use crate::world::control::corruption::{EntryId, RaftStorage, overwrite_entry, snapshot_index};
use crate::world::control::node::Replica;
use crate::world::control::plane::ControlPlane;
use crate::world::network::datagram::PacketContent;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use std::sync::Arc;
use switchyard_base::event_queue::{EventRank, TimerId};
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_consensus::{Entry, Protocol as _, ProtocolParams as _, Role, Term, raft};
use switchyard_trace::trace::{AnySink, DiskEvent, RepairMessage, Site};

/// The state of a repair in progress.
#[derive(Clone, Copy)]
pub(in crate::world) struct RepairState {
    /// The timer for the next retry.
    timer: TimerId,
    /// The event that triggered the request.
    cause: Option<Seq>,
}

/// A repair request or reply for one log entry.
#[derive(Clone)]
pub(in crate::world) struct RepairPacket {
    entry_id: EntryId,
    /// The content of a reply; `None` in a request.
    answer: Option<Answer>,
}

#[derive(Clone)]
enum Answer {
    /// An intact copy of the entry.
    Copy(Entry<Command>),
    /// A snapshot of the ledger (the control plane's replicated state) that covers the entry.
    Snapshot(raft::Snapshot<Arc<Ledger>>),
    /// The leader of this term has no such entry.
    Absent(Term),
}

impl RepairPacket {
    pub fn kind(&self) -> RepairMessage {
        if self.answer.is_some() {
            RepairMessage::RepairReply
        } else {
            RepairMessage::RepairRequest
        }
    }
}

impl Replica {
    /// Returns the replica's answer to a repair request, if it has one. A running node answers from
    /// its log in memory, which the disk cannot corrupt.
    fn answer(&self, (index, term): EntryId) -> Option<Answer> {
        let storage = self.disk.raft_storage()?;
        let entry = match &self.process {
            Some(process) => process.entry(index),
            None if self.disk.corrupted_entries.contains(&(index, term)) => None,
            None => storage.log.get(index),
        };
        if let Some(entry) = entry.filter(|entry| entry.term == term) {
            return Some(Answer::Copy(entry.clone()));
        }
        if index <= snapshot_index(storage) {
            return storage.snapshot.clone().map(Answer::Snapshot);
        }
        let status = self.process.as_ref()?.status();
        let last_compacted = status.base;
        (status.role == Role::Leader && index > last_compacted)
            .then_some(Answer::Absent(status.term))
    }
}

fn install_snapshot(storage: &mut RaftStorage, snapshot: &raft::Snapshot<Arc<Ledger>>) {
    // A replica must never hold data from a term later than its current term.
    if storage.current_term < snapshot.last_included_term {
        storage.write(raft::Write::Vote {
            current_term: snapshot.last_included_term,
            voted_for: None,
        });
    }
    storage.write(raft::Write::Snapshot {
        snapshot: snapshot.clone(),
        base: snapshot.last_included_index,
    });
}

impl World {
    /// Asks the peers for the first corrupted entry, or starts the node when none is left.
    pub(super) fn repair_next(
        &mut self,
        control: ReplicaId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.control_plane.stop_repair(control, &mut self.timeline);
        let Some((plane, replica)) = self
            .control_plane
            .replicated
            .as_ref()
            .zip(self.control_plane.nodes[control.index()].replica.as_mut())
        else {
            return;
        };
        let Some(&entry_id) = replica.disk.corrupted_entries.first() else {
            return self.start_replica(control, cause, sink);
        };

        let election_timeout_range = plane.params.patience();
        let [min_election_timeout, _] = election_timeout_range;
        let timer = self.timeline.event_queue.set_timer(
            self.timeline.now + min_election_timeout,
            EventRank::Timer,
            Timer::Repair(control),
        );
        replica.repairing = Some(RepairState { timer, cause });

        for peer in
            (0..self.control_plane.nodes.len() as u8).map(ReplicaId).filter(|peer| *peer != control)
        {
            self.transport().send_packet(
                control,
                peer,
                PacketContent::Repair(Box::new(RepairPacket { entry_id, answer: None })),
                cause,
                sink,
            );
        }
    }

    /// Retries a repair request that no answer has resolved in time.
    #[inline(never)]
    pub(in crate::world) fn on_repair_due(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let replica = self.control_plane.nodes[control.index()].replica.as_mut();
        if let Some(repairing) = replica.and_then(|replica| replica.repairing.take()) {
            self.repair_next(control, repairing.cause, sink);
        }
    }

    #[inline(never)]
    pub(in crate::world) fn on_repair(
        &mut self,
        control: ReplicaId,
        from: ReplicaId,
        RepairPacket { entry_id, answer }: RepairPacket,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(replica) = &mut self.control_plane.nodes[control.index()].replica else { return };
        let Some(answer) = answer else {
            if let answer @ Some(_) = replica.answer(entry_id) {
                self.transport().send_packet(
                    control,
                    from,
                    PacketContent::Repair(Box::new(RepairPacket { entry_id, answer })),
                    cause,
                    sink,
                );
            }
            return;
        };

        let disk = &mut replica.disk;
        if replica.repairing.is_none() || disk.full || !disk.corrupted_entries.contains(&entry_id) {
            return;
        }

        let site = Site::Control(control);
        let (index, _) = entry_id;
        let corrupted_before = disk.corrupted_entries.len();
        let event = match answer {
            Answer::Copy(entry) => {
                disk.rewrite(&|storage| overwrite_entry(storage, index, &entry));
                disk.corrupted_entries.retain(|id| *id != entry_id);
                DiskEvent::EntryRepaired { index: index.0, from }
            }
            Answer::Snapshot(snapshot) => {
                disk.rewrite(&|storage| install_snapshot(storage, &snapshot));
                DiskEvent::SnapshotFetched { index: snapshot.last_included_index.0, from }
            }
            Answer::Absent(term)
                if disk.raft_storage().is_some_and(|storage| storage.current_term <= term) =>
            {
                let event = DiskEvent::EntryUncommitted { index: index.0, leader: from };
                let cause = self.control_plane.report_disk_event(
                    site,
                    event,
                    cause,
                    &mut self.timeline,
                    sink,
                );
                let cause = self.control_plane.truncate_log(
                    control,
                    index,
                    cause,
                    &mut self.timeline,
                    sink,
                );
                return self.repair_next(control, cause, sink);
            }
            Answer::Absent(_) => return,
        };

        if let Some(plane) = &mut self.control_plane.replicated {
            plane.disk_counts.repaired += (corrupted_before - disk.corrupted_entries.len()) as u64;
        }
        let cause =
            self.control_plane.report_disk_event(site, event, cause, &mut self.timeline, sink);
        self.repair_next(control, cause, sink);
    }
}

impl ControlPlane {
    pub fn stop_repair(&mut self, control: ReplicaId, timeline: &mut Timeline) {
        let replica = self.nodes[control.index()].replica.as_mut();
        if let Some(repairing) = replica.and_then(|replica| replica.repairing.take()) {
            timeline.event_queue.cancel(repairing.timer);
        }
    }
}
