//! Log compaction by snapshots, and their transfer in chunks (Raft paper, section 7).

use super::replication::Progress;
use super::{Message, Raft, RaftOutbox, Snapshot, Why, Write};
use crate::{Index, Role, Term, Value};
use switchyard_base::ids::ReplicaId;

/// A snapshot that is being received in consecutive chunks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct IncomingSnapshot {
    index: Index,
    term: Term,
    /// The number of bytes received so far.
    pub(super) received: u64,
}

impl<C: Value, S: Value> Raft<C, S> {
    fn snapshot_index(&self) -> Index {
        self.storage.snapshot.as_ref().map_or(Index::ZERO, |snapshot| snapshot.last_included_index)
    }

    /// Asks the host (the application that runs this replica) for a snapshot if one is due. Waits
    /// while a responsive peer is being sent the previous snapshot, because the transfer would
    /// restart.
    pub(super) fn ask_for_snapshot(&self, out: &mut RaftOutbox<C, S>) {
        let interval = self.params.snapshot_entries;
        if interval == 0 || self.last_applied.since(self.snapshot_index()) < interval {
            return;
        }
        let sending = |peer: &super::Peer| {
            peer.is_responsive() && matches!(peer.progress, Progress::Snapshot { .. })
        };
        if self.role != Role::Leader || !self.leadership.peers.iter().any(sending) {
            out.request_snapshot(self.last_applied);
        }
    }

    /// Stores the host's snapshot of the state after `index`, and compacts the log.
    pub(super) fn on_snapshot_taken(
        &mut self,
        index: Index,
        state: S,
        bytes: u64,
        out: &mut RaftOutbox<C, S>,
    ) {
        if index > self.last_applied || index <= self.snapshot_index() {
            return;
        }
        let Some(last_included_term) = self.storage.log.term_at(index) else { return };

        let membership = self.storage.membership_at(index, self.initial_membership);
        let snapshot =
            Snapshot { last_included_index: index, last_included_term, membership, state, bytes };
        let base = self.compaction_base(index);
        self.persist(Write::Snapshot { snapshot, base }, out);
        out.record_reason(Why::LogCompacted { last_included_index: index, base });
    }

    /// Returns the last entry that a snapshot up to `index` removes from the log.
    fn compaction_base(&self, index: Index) -> Index {
        let trailing = Index(index.0.saturating_sub(self.params.trailing_entries));
        // A peer that lags by at most its `retained_entries` must still find those entries in the
        // log.
        let holds_back_compaction = |peer: &&super::Peer| {
            peer.is_responsive() && index.since(peer.match_index) <= peer.retained_entries
        };
        let match_indices =
            self.leadership.peers.iter().filter(holds_back_compaction).map(|peer| peer.match_index);
        match_indices.fold(trailing, Index::min).max(self.storage.log.base_index())
    }

    /// Keeps the log for a peer that has installed the snapshot up to `index`, if many entries were
    /// appended meanwhile.
    ///
    /// The peer would otherwise need one snapshot after another. A peer that falls twice as far
    /// behind is served sooner by a snapshot, which bounds the log.
    fn retain_entries_after(&mut self, peer_index: usize, index: Index) {
        let backlog = self.storage.log.last_index().since(index);
        let peer = &mut self.leadership.peers[peer_index];
        let is_large =
            backlog >= self.params.snapshot_entries.min(self.params.append_entries_max.into());
        if is_large && index > peer.match_index {
            peer.retained_entries = 2 * backlog;
        }
    }

    /// Sends the next snapshot chunk that a peer lacks. Until it is acknowledged, the chunk also
    /// serves as the heartbeat.
    pub(super) fn send_snapshot(&mut self, peer_index: usize, out: &mut RaftOutbox<C, S>) {
        let snapshot = self.storage.snapshot.as_ref().expect("a compacted log has a snapshot");
        let Snapshot { last_included_index, last_included_term, membership, bytes, .. } = *snapshot;

        // If the leader has taken a newer snapshot meanwhile, the transfer starts again.
        let peer = &mut self.leadership.peers[peer_index];
        let offset = match peer.progress {
            Progress::Snapshot { index, received } if index == last_included_index => {
                received.min(bytes)
            }
            _ => 0,
        };
        peer.progress = Progress::Snapshot { index: last_included_index, received: offset };

        let length = (bytes - offset).min(self.params.snapshot_chunk_bytes.max(1));
        let done = offset + length == bytes;
        out.record_reason(Why::SnapshotSent { peer: peer.id, last_included_index, offset, length });
        let message = Message::InstallSnapshot {
            term: self.storage.current_term,
            last_included_index,
            last_included_term,
            membership,
            offset,
            length,
            state: done.then(|| (snapshot.state.clone(), bytes)),
            round: self.leadership.heartbeat_round,
        };
        out.send(peer.id, message);
    }

    pub(super) fn on_install_snapshot_reply(
        &mut self,
        from: ReplicaId,
        index: Index,
        received: u64,
        installed: bool,
        round: u64,
        out: &mut RaftOutbox<C, S>,
    ) {
        let Some(peer_index) = self.leadership.peers.iter().position(|peer| peer.id == from) else {
            return;
        };
        if self.role != Role::Leader {
            return;
        }
        if installed {
            self.retain_entries_after(peer_index, index);
            return self.on_accepted(peer_index, index, round, out);
        }
        match &mut self.leadership.peers[peer_index].progress {
            Progress::Snapshot { index: sent, received: acknowledged }
                if *sent == index && received != *acknowledged =>
            {
                *acknowledged = received;
                self.send_snapshot(peer_index, out);
            }
            _ => {}
        }
    }

    /// Handles a snapshot chunk. After the last chunk, the snapshot replaces the log up to its last
    /// included entry.
    pub(super) fn on_install_snapshot(
        &mut self,
        from: ReplicaId,
        message: Message<C, S>,
        out: &mut RaftOutbox<C, S>,
    ) {
        let Message::InstallSnapshot {
            term,
            last_included_index: index,
            last_included_term,
            membership,
            offset,
            length,
            state,
            round,
        } = message
        else {
            return;
        };
        if self.role == Role::Leader {
            return out.record_reason(Why::Ignored { from: Some(from), term, timer: None });
        }
        self.follow(from, out);

        // A snapshot that ends within the committed entries has nothing new, and could roll the
        // state machine back. It is acknowledged, so that the leader returns to appending.
        let mut received = 0;
        let mut installed = index <= self.commit_index;
        if installed {
            let commit_index = self.commit_index;
            out.record_reason(Why::SnapshotIgnored { last_included_index: index, commit_index });
        } else {
            received = self.receive_chunk(index, last_included_term, offset, length);
            if let Some((state, bytes)) = state.filter(|(_, bytes)| received == *bytes) {
                let snapshot = Snapshot {
                    last_included_index: index,
                    last_included_term,
                    membership,
                    state,
                    bytes,
                };
                self.install_snapshot(snapshot, out);
                installed = true;
            }
        }

        let reply = Message::InstallSnapshotReply {
            term,
            last_included_index: index,
            received,
            installed,
            round,
        };
        out.send(from, reply);
    }

    /// Records a chunk if it is the next in order, and returns the number of bytes received so far.
    fn receive_chunk(&mut self, index: Index, term: Term, offset: u64, length: u64) -> u64 {
        let arriving = match &mut self.incoming_snapshot {
            Some(arriving) if (arriving.index, arriving.term) == (index, term) => arriving,
            other => other.insert(IncomingSnapshot { index, term, received: 0 }),
        };
        if arriving.received == offset {
            arriving.received += length;
        }
        arriving.received
    }

    fn install_snapshot(&mut self, snapshot: Snapshot<S>, out: &mut RaftOutbox<C, S>) {
        let Snapshot { last_included_index: index, last_included_term, state, .. } =
            snapshot.clone();
        self.incoming_snapshot = None;
        self.persist(Write::Snapshot { snapshot, base: index }, out);
        out.record_reason(Why::SnapshotInstalled {
            last_included_index: index,
            last_included_term,
            kept: self.storage.log.last_index().since(index),
        });
        self.commit_index = index;
        self.last_applied = index;
        out.restore(index, state);
        self.refresh_membership(out);
        self.answer_waiting_reads(out);
    }
}
