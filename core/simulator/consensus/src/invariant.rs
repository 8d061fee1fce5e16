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
    /// A leader never overwrites or truncates its own log (Raft, figure 3).
    LeaderAppendOnly,
    /// Two logs with an entry of the same index and term are identical up to that entry (Raft,
    /// figure 3).
    LogMatching,
    /// An entry committed in a term is in the logs of the leaders of all later terms (Raft, figure
    /// 3).
    LeaderCompleteness,
    /// No two replicas apply different entries at the same index (Raft, figure 3).
    StateMachineSafety,
    /// A task is recorded as done once.
    ExactlyOnce,
    /// Only the latest attempt of a task is recorded as done.
    Fencing,
    /// A replica holds no data from a ballot, epoch or view above the one that it has promised.
    PeriodOrder,
    /// At most one replica serves under a lease at any moment.
    OneLease,
}

impl Invariant {
    /// The invariants that every protocol guarantees.
    pub const COMMON: [Self; 6] = [
        Self::ElectionSafety,
        Self::LeaderAppendOnly,
        Self::LeaderCompleteness,
        Self::StateMachineSafety,
        Self::ExactlyOnce,
        Self::Fencing,
    ];

    /// All invariants.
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
    /// The replica whose step violated the invariant.
    pub replica: ReplicaId,
    /// The replica's term at the time of the violation.
    pub term: Term,
    /// The index of the affected log entry; 0 if no entry is involved.
    pub index: Index,
}
