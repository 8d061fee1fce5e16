//! Safety properties, under their names in the papers.

use super::{Index, Term};
use serde::Serialize;
use switchyard_base::ids::ReplicaId;

/// A safety property.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Invariant {
    /// At most one leader is elected in a term (Raft, figure 3).
    ElectionSafety,
    /// A leader never overwrites or cuts its own log (Raft, figure 3).
    LeaderAppendOnly,
    /// Two logs with an entry of the same index and term are the same up to there (Raft, figure 3).
    LogMatching,
    /// What was committed in a term is in the logs of the leaders of all later terms (Raft, figure 3).
    LeaderCompleteness,
    /// No two replicas apply different entries at the same index (Raft, figure 3).
    StateMachineSafety,
    /// A task is recorded as done once.
    ExactlyOnce,
    /// Only the latest attempt of a task is recorded as done.
    Fencing,
    /// A replica holds nothing of a ballot, epoch or view above the one that it has promised.
    PeriodOrder,
    /// At most one replica serves under a lease at any moment.
    OneLease,
}

impl Invariant {
    /// Those that every protocol has.
    pub const COMMON: [Self; 6] = [
        Self::ElectionSafety,
        Self::LeaderAppendOnly,
        Self::LeaderCompleteness,
        Self::StateMachineSafety,
        Self::ExactlyOnce,
        Self::Fencing,
    ];

    /// All of them.
    pub const ALL: [Self; 9] = [
        Self::ElectionSafety,
        Self::LeaderAppendOnly,
        Self::LogMatching,
        Self::LeaderCompleteness,
        Self::StateMachineSafety,
        Self::ExactlyOnce,
        Self::Fencing,
        Self::PeriodOrder,
        Self::OneLease,
    ];
}

/// A safety violation, and where it was detected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Violation {
    /// The violated invariant.
    pub invariant: Invariant,
    /// The replica whose step broke it.
    pub replica: ReplicaId,
    /// Its term then.
    pub term: Term,
    /// The entry that it is about; 0 when it is about none.
    pub index: Index,
}
