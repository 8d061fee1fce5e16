//! A Raft replica as plain data.

use super::replication::Progress;
use super::{Peer, Raft};
use crate::{Flow, Index, PeerView, ReplicaView, Role, Term, VIEW_LOG_TERMS_MAX, Value, Votes};

impl<C: Value, S: Value> Raft<C, S> {
    pub(super) fn as_view(&self) -> ReplicaView {
        let log = &self.storage.log;
        let first_index = log.base_index().next();
        let last_index = log.last_index();
        let shown_after =
            last_index.0.saturating_sub(VIEW_LOG_TERMS_MAX as u64).max(log.base_index().0);
        let log_terms: Vec<Term> = (shown_after + 1..=last_index.0)
            .filter_map(|index| log.term_at(Index(index)))
            .collect();

        let is_campaigning = matches!(self.role, Role::PreCandidate | Role::Candidate);
        // During joint consensus, `outgoing` holds the voters of the old configuration.
        let voters = self.membership.voters.union(self.membership.outgoing);
        let is_leader = self.role == Role::Leader;
        let snapshot = self.storage.snapshot.as_ref();
        let votes = Votes {
            granted: self.votes_granted,
            refused: self.votes_refused,
            pending: voters.difference(self.votes_granted).difference(self.votes_refused),
        };

        ReplicaView {
            id: self.id,
            role: self.role,
            current_term: self.storage.current_term,
            voted_for: self.storage.voted_for,
            leader: self.leader,
            votes: if is_campaigning { votes } else { Votes::default() },
            first_index,
            last_index,
            log_terms,
            snapshot: snapshot
                .map(|snapshot| (snapshot.last_included_index, snapshot.last_included_term)),
            commit_index: self.commit_index,
            last_applied: self.last_applied,
            membership: self.membership,
            membership_index: self.membership_index,
            peers: if is_leader {
                self.leadership.peers.iter().map(|peer| self.peer_view(peer)).collect()
            } else {
                Vec::new()
            },
            transfer: if is_leader {
                self.leadership.transfer.map(|transfer| transfer.to)
            } else {
                None
            },
            lease: self.holds_lease(),
            reads_pending: (self.waiting_reads.len()
                + if is_leader { self.leadership.reads.len() } else { 0 })
                as u32,
            snapshot_received: self.incoming_snapshot.map(|arriving| arriving.received),
        }
    }

    fn peer_view(&self, peer: &Peer) -> PeerView {
        // The flow-control state of the replication to this peer.
        let flow = match peer.progress {
            Progress::Probe { .. } => Flow::Probe,
            Progress::Replicate => Flow::Replicate,
            Progress::Snapshot { received, .. } => Flow::Snapshot {
                received,
                bytes: self.storage.snapshot.as_ref().map_or(0, |snapshot| snapshot.bytes),
            },
        };
        // A peer is `active` if it has answered since the last quorum check.
        let Peer { id, next_index, match_index, active, .. } = *peer;
        PeerView { id, next_index, match_index, flow, active }
    }
}
