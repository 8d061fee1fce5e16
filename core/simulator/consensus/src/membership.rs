//! Membership: sets of replicas, voters and learners.

use serde::{Deserialize, Serialize};
use std::fmt;
use switchyard_base::ids::ReplicaId;

/// Replica ids are below this number.
pub const REPLICAS_MAX: usize = 16;

/// A set of replicas, in ascending order.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(from = "Vec<ReplicaId>", into = "Vec<ReplicaId>")]
pub struct ReplicaSet(u16);

impl ReplicaSet {
    /// The empty set.
    pub const EMPTY: Self = Self(0);

    /// Returns the set of the replicas with IDs below `count`.
    pub fn first_n(count: usize) -> Self {
        (0..count.min(REPLICAS_MAX) as u8).map(ReplicaId).collect()
    }

    /// Returns whether the set is empty.
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the number of replicas in the set.
    pub const fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    /// Returns whether the set contains `id`.
    pub const fn contains(self, id: ReplicaId) -> bool {
        (id.0 as usize) < REPLICAS_MAX && self.0 & (1 << id.0) != 0
    }

    /// Returns the set with `id` added.
    #[must_use]
    pub fn with(self, id: ReplicaId) -> Self {
        assert!(id.index() < REPLICAS_MAX, "replica ids are below {REPLICAS_MAX}, not {}", id.0);
        Self(self.0 | 1 << id.0)
    }

    /// Returns the set with `id` removed.
    #[must_use]
    pub const fn without(self, id: ReplicaId) -> Self {
        if self.contains(id) { Self(self.0 & !(1 << id.0)) } else { self }
    }

    /// Returns the replicas that are in either set.
    #[must_use]
    pub const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Returns the replicas that are in both sets.
    #[must_use]
    pub const fn intersection(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// Returns the replicas that are in this set but not in `other`.
    #[must_use]
    pub const fn difference(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// Iterates over the replicas in ascending order.
    pub fn iter(self) -> impl Iterator<Item = ReplicaId> {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            let id = ReplicaId(rest.trailing_zeros() as u8);
            (rest != 0).then(|| {
                rest &= rest - 1;
                id
            })
        })
    }
}

impl FromIterator<ReplicaId> for ReplicaSet {
    fn from_iter<I: IntoIterator<Item = ReplicaId>>(ids: I) -> Self {
        ids.into_iter().fold(Self::EMPTY, Self::with)
    }
}

impl From<Vec<ReplicaId>> for ReplicaSet {
    fn from(ids: Vec<ReplicaId>) -> Self {
        ids.into_iter().filter(|id| id.index() < REPLICAS_MAX).collect()
    }
}

impl From<ReplicaSet> for Vec<ReplicaId> {
    fn from(set: ReplicaSet) -> Self {
        set.iter().collect()
    }
}

impl fmt::Debug for ReplicaSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter().map(|id| id.0)).finish()
    }
}

/// The members of a cluster. While `outgoing` is not empty, the cluster is in joint consensus
/// between two sets of voters, and decisions need both a majority of `voters` and a majority of
/// `outgoing`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Membership {
    /// The voting members; during joint consensus, those of the new configuration.
    pub voters: ReplicaSet,
    /// The voters of the old configuration during joint consensus.
    #[serde(default)]
    pub outgoing: ReplicaSet,
    /// The members that receive the log but do not vote.
    #[serde(default)]
    pub learners: ReplicaSet,
}

impl Membership {
    /// Creates a membership that has only `voters`.
    pub const fn from_voters(voters: ReplicaSet) -> Self {
        Self { voters, outgoing: ReplicaSet::EMPTY, learners: ReplicaSet::EMPTY }
    }

    /// Returns whether the cluster is in joint consensus between two sets of voters.
    pub const fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// Returns whether `id` is a voter in the old or the new configuration.
    pub const fn is_voter(&self, id: ReplicaId) -> bool {
        self.voters.contains(id) || self.outgoing.contains(id)
    }

    /// Returns all replicas that receive the log: voters and learners.
    pub const fn all_members(&self) -> ReplicaSet {
        self.voters.union(self.outgoing).union(self.learners)
    }

    /// Returns the configuration that follows joint consensus, without the outgoing voters.
    #[must_use]
    pub const fn without_outgoing(&self) -> Self {
        Self { voters: self.voters, outgoing: ReplicaSet::EMPTY, learners: self.learners }
    }
}
