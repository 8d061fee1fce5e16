//! The profile of Viewstamped Replication: its terminology, the reasons for its decisions, and the
//! deliberate bugs (mistakes) that can be enabled.

use super::view_to_term;
use crate::DecisionKind::{Became, Committed, Other, Voted};
use crate::profile::{mistakes, reasons};
use crate::{Index, Invariant, Numbering, Profile, ReplicaSet, Role};
use switchyard_base::ids::ReplicaId;

/// The human-readable description of Viewstamped Replication.
pub const PROFILE: Profile = Profile {
    numbering: Numbering::FromZero,
    // The protocol's column in the table that compares protocols.
    rosetta: [
        "view",                               // Term or equivalent
        "primary",                            // Leader role
        "backup",                             // Other roles
        "op-number",                          // Log position
        "StartViewChange, DoViewChange",      // Election message
        "the next node in a fixed order",     // Who may lead
        "the newest log replaces the others", // Uncommitted entries after failover
        "Prepare, PrepareOk",                 // Replication message
        "commit-number",                      // Committed
        "2 (n − 1)",                          // Messages per command
        "1, to a majority",                   // Round trips per command
        "0",                                  // Disk writes per command per replica
        "n (n − 1) + 2 (n − 1)",              // Messages for a new leader
        "1",                                  // Disk writes for a new leader
    ],
    // The labels of the three phases of a failover.
    failover: ["view change", "logs", "first write"],
    // The invariants checked besides the common ones. `PeriodOrder` forbids data from a view later
    // than the replica's own.
    promises: &[Invariant::LogMatching, Invariant::PeriodOrder],
    mistakes: MISTAKES,
    reasons: REASONS,
};

// Defines `MISTAKES`. Each row has a variant, its key, the invariants that it breaks, and its
// description.
mistakes! {
    LongestLog "longest_log" [LeaderCompleteness, StateMachineSafety] "What if a new primary took the longest log, not the newest?";
    Amnesia "amnesia" [LeaderCompleteness, StateMachineSafety] "What if a replica took part right after a crash, without recovery?";
    DisklessView "diskless_view" [LeaderCompleteness, StateMachineSafety] "What if the view number were not on disk, as in the paper?";
}

// Defines the enum `Why` and `REASONS`. Each row has a variant, its protocol-independent meaning,
// and its sentence. A vote that `binds` restarts the voter's election timeout.
reasons! { "VrWhy":
    Leads { view: u64, quorum: ReplicaSet } => Became(Role::Leader, view_to_term(view)),
        "{node} is the primary of view {view}, with the newest log among {quorum}";
    Follows { view: u64, primary: ReplicaId } => Became(Role::Follower, view_to_term(view)),
        "{node} is a backup of {primary} in view {view}";
    ChangesView { view: u64, primary: ReplicaId } => Became(Role::PreCandidate, view_to_term(view)),
        "{node} moves to view {view}, whose primary will be {primary}";
    TakesTurn { view: u64 } => Became(Role::Candidate, view_to_term(view)),
        "{node} moves to view {view}, in which it will be the primary";
    SentLog { primary: ReplicaId, op: Index } => Voted { binds: false },
        "{node} sends {primary} its log up to operation {op}: a majority wants the new view";
    Executed { op: Index } => Committed,
        "{node} commits up to operation {op}: a majority has prepared it";
    MissedOperations { op: Index } => Other,
        "{node} asks for the operations after {op}: it has missed some";
    MissedView { view: u64, op: Index } => Became(Role::PreCandidate, view_to_term(view)),
        "{node} has missed the start of view {view} and asks for everything after operation {op}";
    Recovers { view: u64 } => Became(Role::Follower, view_to_term(view)),
        "{node} has lost its log and must recover it before it takes part again";
    Recovered { quorum: ReplicaSet } => Other,
        "{node} has recovered: {quorum} answered, the latest primary among them";
    Compacted { op: Index } => Other,
        "{node} replaces its log up to operation {op} by a checkpoint";
}
