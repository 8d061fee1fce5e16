//! The profile of Zab: its terminology, the reasons for its decisions, and the deliberate bugs
//! (mistakes) that can be enabled.

use super::Zxid;
use crate::DecisionKind::{Became, Committed, Other, Voted};
use crate::profile::{mistakes, reasons};
use crate::{Index, Invariant, Numbering, Profile, ReplicaSet, Role, Term};
use switchyard_base::ids::ReplicaId;

/// The human-readable description of Zab.
pub const PROFILE: Profile = Profile {
    // Epochs are numbered from 1.
    numbering: Numbering::FromOne,
    // Zab's column in the table that compares the protocols.
    rosetta: [
        // Its words for a term, the leader, the other roles and a log position.
        "epoch",
        "leader",
        "follower",
        "zxid",
        // The election messages, who may lead, and what a failover does with uncommitted entries.
        "Vote, FollowerInfo, NewEpoch",
        "the node with the newest history",
        "the newest history replaces the others",
        // The replication messages, and its words for "committed".
        "Propose, Ack, Commit",
        "delivered up to",
        // Messages, round trips and each replica's disk writes per command.
        "3 (n − 1)",
        "1, to a majority",
        "1",
        // Messages and disk writes for a new leader.
        "the votes, then 6 (n − 1)",
        "2",
    ],
    // The labels of the three phases of a failover.
    failover: ["votes", "histories", "first write"],
    // The invariants that are checked besides those common to all protocols.
    promises: &[Invariant::LogMatching, Invariant::PeriodOrder],
    mistakes: MISTAKES,
    reasons: REASONS,
};

// Each row has a variant, its key, the invariants that the bug can violate, and a question that
// describes it.
mistakes! {
    EpochForgotten "epoch_forgotten" [ElectionSafety] "What if the promised epoch were not on disk?";
    ZxidOnly "zxid_only" [LeaderCompleteness, StateMachineSafety] "What if histories were compared by their last zxid alone?";
    AckBeforeDisk "ack_before_disk" [LeaderCompleteness, StateMachineSafety] "What if a follower acknowledged the new history before it is on disk?";
    TwoEpochs "two_epochs" [LeaderCompleteness, StateMachineSafety] "What if a follower took proposals of the old epoch after promising the next?";
    NoTruncation "no_truncation" [StateMachineSafety, LeaderCompleteness] "What if a returning follower only appended what it lacks?";
    CommitAcked "commit_acked" [StateMachineSafety, LeaderCompleteness] "What if a joining follower were told to commit what it acknowledged?";
}

// Each row has a reason with its fields, its protocol-independent meaning, and its sentence. A vote
// that `binds` cannot be changed.
reasons! { "ZabWhy":
    Looks { epoch: Term, zxid: Zxid } => Became(Role::PreCandidate, epoch),
        "{node} looks for a leader and votes for itself, with zxid {zxid}";
    ChangedVote { candidate: ReplicaId, zxid: Zxid } => Voted { binds: false },
        "{node} votes for {candidate}, with zxid {zxid}: that node has a higher epoch, zxid or id";
    Discovers { epoch: Term } => Became(Role::Candidate, epoch),
        "{node} is the prospective leader and waits for a majority to join";
    Joins { epoch: Term, leader: ReplicaId } => Became(Role::Follower, epoch),
        "{node} joins {leader}; the last epoch that it promised is {epoch}";
    ProposedEpoch { epoch: Term } => Became(Role::Candidate, epoch),
        "{node} proposes epoch {epoch}, higher than any that its followers have promised";
    PromisedEpoch { epoch: Term, leader: ReplicaId } => Became(Role::Follower, epoch),
        "{node} promises epoch {epoch} to {leader} and sends its history";
    EpochOver { epoch: Term, promised: Term } => Other,
        "{node} gives up epoch {epoch}: epoch {promised} has been promised";
    ChoseHistory { owner: ReplicaId, zxid: Zxid } => Other,
        "{node} takes the history of {owner}, up to zxid {zxid}: it is the newest in the quorum";
    TookHistory { epoch: Term, zxid: Zxid } => Other,
        "{node} takes the history of epoch {epoch}, up to zxid {zxid}, in place of its own";
    Leads { epoch: Term, quorum: ReplicaSet } => Became(Role::Leader, epoch),
        "{node} leads epoch {epoch}: {quorum} have stored its history";
    Delivered { zxid: Zxid } => Committed,
        "{node} commits up to zxid {zxid}: a majority has acknowledged it";
    MissedProposal { zxid: Zxid } => Other,
        "{node} has missed a proposal after zxid {zxid}: its connection broke";
    LostQuorum { heard: ReplicaSet } => Other,
        "{node} stops leading: it hears only from {heard}, which is not a majority";
    Compacted { index: Index } => Other,
        "{node} replaces its history up to entry {index} by a snapshot";
}
