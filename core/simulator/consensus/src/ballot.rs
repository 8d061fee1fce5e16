//! Ballot numbers of Paxos. Each belongs to one replica.

use super::{REPLICAS_MAX, Term};
use serde::{Serialize, Serializer};
use std::fmt;
use switchyard_base::ids::ReplicaId;

/// A Paxos ballot number: a round and a replica, compared in this order and written `2.3` for round
/// 2 of replica n3. The default is below all ballots.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Ballot(#[cfg_attr(feature = "schema", schemars(with = "String"))] pub Term);

impl Ballot {
    /// No ballot.
    pub const NONE: Self = Self(Term(0));

    /// Creates the ballot of `owner` in `round`. Rounds are counted from 1.
    pub const fn new(round: u64, owner: ReplicaId) -> Self {
        Self(Term(round * REPLICAS_MAX as u64 + owner.0 as u64))
    }

    /// Returns the ballot's round.
    pub const fn round(self) -> u64 {
        self.0.0 / REPLICAS_MAX as u64
    }

    /// Returns the only replica that may propose in this ballot.
    pub const fn owner(self) -> ReplicaId {
        ReplicaId((self.0.0 % REPLICAS_MAX as u64) as u8)
    }

    /// Returns the ballot of `owner` in the next round.
    #[must_use]
    pub const fn next_round_for(self, owner: ReplicaId) -> Self {
        Self::new(self.round() + 1, owner)
    }
}

impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.round() {
            0 => f.write_str("0"),
            round => write!(f, "{round}.{}", self.owner().0 + 1),
        }
    }
}

impl Serialize for Ballot {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
