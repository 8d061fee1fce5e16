//! The log of one control node in memory and on its disk, at any index. The world's view (its
//! snapshot for display) holds only the last entries in memory.

use super::control::entry_view;
use crate::view::EntryView;
use crate::world::World;
use crate::world::control::host::Process;
use crate::world::control::node::Replica;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{Index, Outbox, Protocol as _, StartupConfig, Term};

/// The log of a control node.
#[non_exhaustive]
pub struct ReplicaLog<'a> {
    replica: &'a Replica,
    /// The consensus process as a restart would recover it. It is present only if the node is down
    /// or has unsynced writes.
    restarted: Option<Process>,
}

impl World {
    /// Returns the log of node `id` of a replicated control plane.
    pub fn replica_log(&self, id: ReplicaId) -> Option<ReplicaLog<'_>> {
        let plane = self.control_plane.replicated.as_ref()?;
        let replica = self.control_plane.nodes.get(id.index())?.replica.as_deref()?;
        let restarted = (!replica.is_up() || replica.pending_write_count() > 0).then(|| {
            let storage = replica.disk.storage.clone();
            let boot = StartupConfig {
                id,
                params: plane.params,
                membership: plane.initial_membership,
                storage,
            };
            let mut untraced_outbox = Outbox::without_notes();
            Process::start(boot, &mut untraced_outbox)
        });
        Some(ReplicaLog { replica, restarted })
    }
}

impl ReplicaLog<'_> {
    /// Returns the entry at `index`, or `None` if it is missing or compacted. A node that is down
    /// has the entries with which it will restart.
    pub fn entry(&self, index: Index) -> Option<EntryView> {
        let process = self.replica.process.as_ref().or(self.restarted.as_ref())?;
        Some(entry_view(index, process.entry(index)?))
    }

    /// Returns the index of the last entry that the disk has reported as durable.
    pub fn last_confirmed_index(&self) -> Index {
        Process::stored(&self.replica.disk.storage).last
    }

    /// Returns the index of the last entry that would survive a crash. It is below
    /// [`Self::last_confirmed_index`] only while the disk confirms writes that it has not
    /// persisted.
    pub fn last_durable_index(&self) -> Index {
        Process::stored(self.replica.disk.durable()).last
    }

    /// Returns the term of an entry in memory, or `None` while the node is down.
    pub fn term_in_memory(&self, index: Index) -> Option<Term> {
        self.replica.process.as_ref()?.term_at(index)
    }

    /// Returns the term of an entry that the disk has reported as durable.
    pub fn term_on_disk(&self, index: Index) -> Option<Term> {
        let process = self.restarted.as_ref().or(self.replica.process.as_ref())?;
        if index <= self.last_confirmed_index() { process.term_at(index) } else { None }
    }
}
