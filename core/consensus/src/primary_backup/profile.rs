//! The profile of primary-backup: its terminology, the reasons for its decisions, and the
//! deliberate bugs (mistakes) that can be enabled.

use crate::Milestone::{Became, Committed, Other};
use crate::profile::{mistakes, reasons};
use crate::{Index, Invariant, Numbering, Profile, ReplicaSet, Role, Term};
use switchyard_base::ids::ReplicaId;

/// The human-readable description of primary-backup.
pub const PROFILE: Profile = Profile {
    numbering: Numbering::FromOne,
    rosetta: [
        "view",
        "primary",
        "backup, spare",
        "index",
        "Ping, to the view service",
        "a backup of the last view",
        "all that the backup has is kept",
        "Replicate",
        "on every backup up to",
        "2 for each backup",
        "1, to every backup",
        "1",
        "a ping, and 2 for each backup",
        "2",
    ],
    failover: ["state", "state", "first write"],
    promises: &[Invariant::OneLease, Invariant::PeriodOrder],
    mistakes: MISTAKES,
    reasons: REASONS,
};

mistakes! {
    SlowClock "slow_clock" [OneLease] "What if the lease made no allowance for a slow clock?";
    ViewUnacked "view_unacked" [LeaderCompleteness, StateMachineSafety] "What if the service changed a view that its primary has not acknowledged?";
    AnswerFirst "answer_first" [LeaderCompleteness, StateMachineSafety] "What if the primary answered before its backups have the write?";
}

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
