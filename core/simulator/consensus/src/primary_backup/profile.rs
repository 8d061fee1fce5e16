//! The profile of primary-backup: its terminology, the reasons for its decisions, and the
//! deliberate bugs (mistakes) that can be enabled.

use crate::DecisionKind::{Became, Committed, Other};
use crate::profile::{mistakes, reasons};
use crate::{Index, Invariant, Numbering, Profile, ReplicaSet, Role, Term};
use switchyard_base::ids::ReplicaId;

/// The human-readable description of primary-backup.
pub const PROFILE: Profile = Profile {
    // Views are numbered from 1.
    numbering: Numbering::FromOne,
    // This protocol's column in the table that compares the protocols.
    rosetta: [
        "view",                            // Term or equivalent.
        "primary",                         // Leader role.
        "backup, spare",                   // Other roles.
        "index",                           // Log position.
        "Ping, to the view service",       // Election message.
        "a backup of the last view",       // Who may lead.
        "all that the backup has is kept", // Uncommitted entries after failover.
        "Replicate",                       // Replication message.
        "on every backup up to",           // Committed.
        "2 for each backup",               // Messages per command.
        "1, to every backup",              // Round trips per command.
        "1",                               // Disk writes per command per replica.
        "a ping, and 2 for each backup",   // Messages for a new leader.
        "2",                               // Disk writes for a new leader.
    ],
    // The labels of the three phases of a failover.
    failover: ["state", "state", "first write"],
    // Extra invariants to check: at most one replica serves under a lease, and none holds data from
    // a view above its own.
    promises: &[Invariant::OneLease, Invariant::PeriodOrder],
    mistakes: MISTAKES,
    reasons: REASONS,
};

// Defines `MISTAKES`. Each row has a variant, its key, the invariants that it breaks, and a
// question for the user.
mistakes! {
    SlowClock "slow_clock" [OneLease] "What if the lease made no allowance for a slow clock?";
    ViewUnacked "view_unacked" [LeaderCompleteness, StateMachineSafety] "What if the service changed a view that its primary has not acknowledged?";
    AnswerFirst "answer_first" [LeaderCompleteness, StateMachineSafety] "What if the primary answered before its backups have the write?";
}

// Defines `REASONS` and an enum with this schema name. Each row has a variant, the milestone that
// it marks (a new role, a commit, or `Other`), and its sentence.
reasons! { "PrimaryBackupWhy":
    Started { view: Term } => Became(Role::Follower, view),
        "{node} starts with view {view} from its disk";
    NamedPrimary { view: Term, primary: ReplicaId } => Became(Role::Follower, view),
        "{node} makes {primary} the primary of view {view}: no other lease is running";
    NamedBackups { view: Term, backups: ReplicaSet } => Became(Role::Follower, view),
        "{node} begins view {view} with the same primary; backups: {backups}";
    Unacknowledged { view: Term } => Other,
        "{node} keeps view {view} although the lease is over: its backups may not have the state";
    Syncs { view: Term } => Became(Role::Candidate, view),
        "{node} is the primary of view {view}, and serves once every backup has its state";
    Serves { view: Term } => Became(Role::Leader, view),
        "{node} serves in view {view}: it holds the lease, and every backup has its state";
    LeaseOver { view: Term } => Became(Role::Candidate, view),
        "{node} stops serving: its lease is over";
    Follows { view: Term, primary: ReplicaId } => Became(Role::Follower, view),
        "{node} learns of view {view}, whose primary is {primary}";
    TookState { index: Index } => Other,
        "{node} takes the primary's log, up to index {index}, in place of its own";
    Refused { primary: ReplicaId, view: Term, current: Term } => Other,
        "{node} refuses {primary}, the primary of view {view}: view {current} has begun";
    Replicated { index: Index } => Committed,
        "{node} commits up to index {index}";
    Compacted { index: Index } => Other,
        "{node} replaces its log up to index {index} by a snapshot";
}
