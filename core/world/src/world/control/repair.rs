//! A control node repairs corrupted entries of its log from its peers, one entry a round trip.
//!
//! The node neither votes nor stores entries meanwhile, so what it acknowledged before cannot be outvoted. It asks every
//! peer for the entry by index and term, and again after each shortest election timeout. Three answers settle an entry:
//!
//! - a copy, which by log matching is the same entry;
//! - a snapshot that reaches its index, which holds what was committed there;
//! - the word of a leader that it has no such entry, if the leader's term is not before the node's own. The node
//!   acknowledged nothing in a later term, so by leader completeness the entry and those after it were not committed.
//!
//! Nodes under repair answer from their intact entries, so a cluster recovers in which every log is damaged somewhere else.

use crate::ledger::{Command, Ledger};
use crate::world::control::corruption::{EntryId, RaftStorage, overwrite, snapshot_index};
use crate::world::control::node::Replica;
use crate::world::network::datagram::PacketContent;
use crate::world::{Timer, World};
use std::sync::Arc;
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_base::pending::{Rank, TimerId};
use switchyard_consensus::{Entry, Protocol as _, Role, Settings as _, Term, raft};
use switchyard_trace::trace::{AnySink, DiskEvent, RepairMessage, Site};

/// A repair that is going on.
#[derive(Clone, Copy)]
pub(in crate::world) struct RepairState {
    /// When the node asks again.
    timer: TimerId,
    /// The event that made it ask.
    cause: Option<Seq>,
}

/// A message about one entry.
#[derive(Clone)]
pub(in crate::world) struct Repair {
    about: EntryId,
    /// `None` in a request.
    answer: Option<Answer>,
}

#[derive(Clone)]
enum Answer {
    Copy(Entry<Command>),
    Snapshot(raft::Snapshot<Arc<Ledger>>),
    /// The leader of this term has no such entry.
    Absent(Term),
}

impl Repair {
    pub fn kind(&self) -> RepairMessage {
        if self.answer.is_some() { RepairMessage::RepairReply } else { RepairMessage::RepairRequest }
    }
}

impl Replica {
    /// What it can say about an entry. A node that runs has its log in memory, where no disk corrupts it.
    fn answer(&self, (index, term): EntryId) -> Option<Answer> {
        let storage = self.disk.raft()?;
        let entry = match &self.process {
            Some(process) => process.entry(index),
            None => storage.log.get(index).filter(|_| !self.disk.corrupted_entries.contains(&(index, term))),
        };
        if let Some(entry) = entry.filter(|entry| entry.term == term) {
            return Some(Answer::Copy(entry.clone()));
        }
        if index <= snapshot_index(storage) {
            return storage.snapshot.clone().map(Answer::Snapshot);
        }
        let status = self.process.as_ref()?.status();
        (status.role == Role::Leader && index > status.base).then_some(Answer::Absent(status.term))
    }
}

fn install(storage: &mut RaftStorage, snapshot: &raft::Snapshot<Arc<Ledger>>) {
    // A replica holds nothing of a term after its own.
    if storage.current_term < snapshot.last_included_term {
        storage.write(raft::Write::Vote { current_term: snapshot.last_included_term, voted_for: None });
    }
    storage.write(raft::Write::Snapshot { snapshot: snapshot.clone(), base: snapshot.last_included_index });
}

impl World {
    /// Asks the peers for the first corrupted entry, or starts the node when none is left.
    pub(super) fn repair_next(&mut self, control: ReplicaId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        self.stop_repair(control);
        let Some((plane, replica)) =
            self.replicated_plane.as_ref().zip(self.control_nodes[control.index()].replica.as_mut())
        else {
            return;
        };
        let Some(&about) = replica.disk.corrupted_entries.first() else {
            return self.start_replica(control, cause, sink);
        };
        let timer = self.event_queue.set(self.now + plane.params.patience()[0], Rank::Timer, Timer::Repair(control));
        replica.repairing = Some(RepairState { timer, cause });
        for peer in (0..self.control_nodes.len() as u8).map(ReplicaId).filter(|peer| *peer != control) {
            self.send_packet(
                control,
                peer,
                PacketContent::Repair(Box::new(Repair { about, answer: None })),
                cause,
                sink,
            );
        }
    }

    pub(in crate::world) fn stop_repair(&mut self, control: ReplicaId) {
        let replica = self.control_nodes[control.index()].replica.as_mut();
        if let Some(repairing) = replica.and_then(|replica| replica.repairing.take()) {
            self.event_queue.cancel(repairing.timer);
        }
    }

    /// No answer has settled the entry.
    #[inline(never)]
    pub(in crate::world) fn on_repair_due(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let replica = self.control_nodes[control.index()].replica.as_mut();
        if let Some(repairing) = replica.and_then(|replica| replica.repairing.take()) {
            self.repair_next(control, repairing.cause, sink);
        }
    }

    #[inline(never)]
    pub(in crate::world) fn on_repair(
        &mut self,
        control: ReplicaId,
        from: ReplicaId,
        Repair { about, answer }: Repair,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(replica) = &mut self.control_nodes[control.index()].replica else { return };
        let Some(answer) = answer else {
            if let answer @ Some(_) = replica.answer(about) {
                self.send_packet(control, from, PacketContent::Repair(Box::new(Repair { about, answer })), cause, sink);
            }
            return;
        };
        let disk = &mut replica.disk;
        if replica.repairing.is_none() || disk.full || !disk.corrupted_entries.contains(&about) {
            return;
        }
        let site = Site::Control(control);
        let index = about.0;
        let damaged = disk.corrupted_entries.len();
        let event = match answer {
            Answer::Copy(entry) => {
                disk.rewrite(&|storage| overwrite(storage, index, &entry));
                disk.corrupted_entries.retain(|id| *id != about);
                DiskEvent::EntryRepaired { index: index.0, from }
            }
            Answer::Snapshot(snapshot) => {
                disk.rewrite(&|storage| install(storage, &snapshot));
                DiskEvent::SnapshotFetched { index: snapshot.last_included_index.0, from }
            }
            Answer::Absent(term) if disk.raft().is_some_and(|storage| storage.current_term <= term) => {
                let event = DiskEvent::EntryUncommitted { index: index.0, leader: from };
                let cause = self.note_disk_event(site, event, cause, sink);
                let cause = self.truncate_log(control, index, cause, sink);
                return self.repair_next(control, cause, sink);
            }
            Answer::Absent(_) => return,
        };
        if let Some(plane) = &mut self.replicated_plane {
            plane.disk_counts.repaired += (damaged - disk.corrupted_entries.len()) as u64;
        }
        let cause = self.note_disk_event(site, event, cause, sink);
        self.repair_next(control, cause, sink);
    }
}
