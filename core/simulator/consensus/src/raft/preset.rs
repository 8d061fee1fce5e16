//! A replica in a given state, for exercises that begin with "given a leader whose log is ...".

use super::replication::Progress;
use super::{Raft, RaftOutbox, Storage};
use crate::{Index, Protocol, ReplicaSet, Role, StartupConfig, Value};
use switchyard_base::ids::ReplicaId;

/// The role of a preset replica, with the state specific to that role.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PresetRole {
    /// A follower that has just heard from `leader`, if there is one.
    Follower {
        /// The current leader, if known.
        leader: Option<ReplicaId>,
    },
    /// A pre-candidate that has counted its own pre-vote.
    PreCandidate,
    /// A candidate that has counted its own vote.
    Candidate,
    /// A leader. Peers that are not listed have been sent all entries and have acknowledged none.
    Leader {
        /// `match_index` of peers.
        matched: Vec<(ReplicaId, Index)>,
        /// `next_index` of peers.
        next: Vec<(ReplicaId, Index)>,
    },
}

/// The volatile state of a replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PresetState {
    /// The replica's role.
    pub role: PresetRole,
    /// The index up to which the replica has committed and applied entries.
    pub commit_index: Index,
}

impl<C: Value, S: Value> Raft<C, S> {
    /// Creates a replica with the durable state of `config` and the volatile state of `preset`.
    /// Only a follower's timers are set through `out`, whatever the role.
    pub fn from_preset(
        config: StartupConfig<Self>,
        preset: PresetState,
        out: &mut RaftOutbox<C, S>,
    ) -> Self {
        let mut raft = Self::start(config, out);
        let Storage { log, .. } = &raft.storage;
        let commit_index =
            preset.commit_index.clamp(raft.commit_index, log.last_index().max(raft.commit_index));
        raft.commit_index = commit_index;
        raft.last_applied = commit_index;
        match preset.role {
            PresetRole::Follower { leader } => {
                raft.leader = leader;
                if leader.is_some() {
                    raft.on_leader_heard(out);
                }
            }
            PresetRole::PreCandidate => raft.set_campaign(Role::PreCandidate),
            PresetRole::Candidate => raft.set_campaign(Role::Candidate),
            PresetRole::Leader { matched, next } => raft.set_leader(&matched, &next),
        }
        raft
    }

    fn set_campaign(&mut self, role: Role) {
        self.role = role;
        self.votes_granted = ReplicaSet::EMPTY.with(self.id);
    }

    fn set_leader(&mut self, matched: &[(ReplicaId, Index)], next: &[(ReplicaId, Index)]) {
        let lookup = |indices: &[(ReplicaId, Index)], id| {
            indices.iter().find(|(peer, _)| *peer == id).map(|(_, index)| *index)
        };
        self.role = Role::Leader;
        self.leader = Some(self.id);
        self.leadership.heartbeat_round = 1;
        let last = self.storage.log.last_index();
        self.sync_peers(super::Peer::new, last);
        for peer in &mut self.leadership.peers {
            peer.match_index = lookup(matched, peer.id).unwrap_or_default().min(last);
            let default_next =
                lookup(matched, peer.id).map_or(last.next(), |_| peer.match_index.next());
            peer.next_index = lookup(next, peer.id)
                .unwrap_or(default_next)
                .max(peer.match_index.next())
                .min(last.next());
            peer.progress = Progress::Replicate;
            // The exercise prescribes the peer's `match_index`. Date it after every heartbeat
            // round, so that no rejected append resets it.
            peer.matched_round = u64::MAX;
        }
    }
}
