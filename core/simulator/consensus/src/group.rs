//! A fixed set of replicas, as one of them sees it.

use super::{
    Index, Outbox, PeerView, Protocol, REPLICAS_MAX, ReplicaSet, StartupConfig, Votes, quorum,
};
use switchyard_base::ids::ReplicaId;

/// A replica's own ID and the members of its cluster.
#[derive(Clone, Copy, Debug, Hash)]
pub struct ReplicaGroup {
    /// The ID of this replica.
    pub id: ReplicaId,
    /// All members. Invariant: contains `id`.
    pub all: ReplicaSet,
}

impl ReplicaGroup {
    /// Returns the group in which a replica starts.
    pub fn from_boot<P: Protocol>(config: &StartupConfig<P>) -> Self {
        Self { id: config.id, all: config.membership.voters.with(config.id) }
    }

    /// Returns all members except this replica.
    pub fn others(self) -> ReplicaSet {
        self.all.without(self.id)
    }

    /// Returns the set that has only this replica.
    pub fn only_self(self) -> ReplicaSet {
        ReplicaSet::EMPTY.with(self.id)
    }

    /// Returns whether `replicas` are a majority of the group.
    #[inline]
    pub fn is_majority(self, replicas: ReplicaSet) -> bool {
        replicas.len() >= quorum::majority(self.all.len())
    }

    /// Returns the tally of an election in which `granted` have voted yes and all other members are
    /// pending.
    pub fn vote_tally(self, granted: ReplicaSet) -> Votes {
        Votes { granted, refused: ReplicaSet::EMPTY, pending: self.all.difference(granted) }
    }
}

/// The highest index of the leader's log that each replica has acknowledged.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Acks([Index; REPLICAS_MAX]);

impl Acks {
    pub fn get(&self, replica: ReplicaId) -> Index {
        self.0[replica.index()]
    }

    /// Records that `replica` has acknowledged `index`. A late acknowledgement never lowers the
    /// recorded index.
    pub fn record_ack(&mut self, replica: ReplicaId, index: Index) {
        self.0[replica.index()] = self.get(replica).max(index);
    }

    /// Returns the highest index that a majority has, given that the leader's log ends at `last`.
    pub fn majority_index(&self, group: ReplicaGroup, last: Index) -> Index {
        let reached = |id| if id == group.id { last } else { self.get(id) };
        quorum::majority_index(group.all, reached).unwrap_or(last).min(last)
    }

    /// Returns the leader's view of `peers` for display, showing each as active and in normal
    /// replication.
    pub fn peer_views(&self, peers: ReplicaSet, last: Index) -> Vec<PeerView> {
        let next_index = last.next();
        let flow = super::Flow::Replicate;
        peers
            .iter()
            .map(|id| PeerView { id, next_index, match_index: self.get(id), flow, active: true })
            .collect()
    }
}

impl<P: Protocol> Outbox<P> {
    /// Sends a message to each of `receivers`.
    #[inline]
    pub fn send_all(&mut self, receivers: ReplicaSet, message: impl Fn() -> P::Message) {
        for to in receivers.iter() {
            self.send_with(to, &message);
        }
    }
}
