//! The reason for each decision of a Raft replica, as plain data.

use super::{Campaign, Timer};
use crate::{DecisionKind, Index, Membership, Reason, Refusal, Role, Term};
use serde::Serialize;
use switchyard_base::ids::ReplicaId;

/// The position of a log's last entry, ordered as elections compare logs: the later term wins, then
/// the longer log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LastEntry {
    /// The entry's term.
    pub term: Term,
    /// The entry's index.
    pub index: Index,
}

/// The rule by which a vote was granted or refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum VoteRule {
    /// Granted: no other candidate has the vote, and the candidate's log is at least as up to date
    /// as the voter's.
    FirstCome,
    /// Granted: this candidate has the vote already.
    SameCandidate,
    /// Granted: the candidate of a pre-vote could win the election.
    CouldWin,
    /// Refused: the candidate's term is over.
    StaleTerm,
    /// Refused: another candidate has the vote.
    AlreadyVoted,
    /// Refused: the candidate's log is less up to date.
    LogBehind,
    /// Refused: a leader was heard within the shortest election timeout.
    LeaderAlive,
}

/// The reason why a replica became a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum FollowReason {
    /// The replica has just started.
    Started,
    /// Another replica is in a later term.
    HigherTerm,
    /// Another replica was elected in this term.
    LeaderFound,
    /// The replica lost a pre-vote.
    PreVoteLost,
    /// The replica was the leader and heard from no quorum.
    QuorumSilent,
    /// The replica was the leader, and is no voter in the newly committed configuration.
    Removed,
}

/// The reason why an append was rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum AppendRule {
    /// The sender's term is over.
    StaleTerm,
    /// The log ends before the entry that the append follows.
    LogTooShort,
    /// The entry that the append follows has a different term in the follower's log.
    TermDiffers,
}

/// A stage of a leadership transfer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum TransferStep {
    /// The target is being sent the rest of the log. New proposals are refused meanwhile.
    CatchingUp,
    /// The target has the whole log and was asked to campaign.
    TimeoutNowSent,
    /// The target campaigns.
    TimeoutNowTaken,
    /// The transfer took too long, so the leader resumes normal operation.
    TimedOut,
    /// The target cannot lead.
    Refused,
}

/// The method by which a read was confirmed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum ReadRule {
    /// A quorum answered a round of heartbeats sent after the read arrived.
    QuorumAnswered,
    /// The leader holds a lease.
    Lease,
    /// No other replica was asked, so the result may be stale.
    Local,
}

/// A decision with its reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "ConsensusWhy"))]
#[serde(tag = "why", rename_all = "snake_case")]
#[allow(missing_docs)]
#[repr(u8)] // an explicit tag is faster to read than a niche-encoded one
pub enum Why {
    /// The replica became a follower.
    BecameFollower { term: Term, leader: Option<ReplicaId>, reason: FollowReason },
    /// The replica started a pre-vote for `term`.
    BecamePreCandidate { term: Term },
    /// The replica started an election.
    BecameCandidate { term: Term, campaign: Campaign },
    /// The replica became the leader with the votes of `granted` out of `voters` replicas.
    BecameLeader { term: Term, granted: u8, voters: u8 },
    /// The replica's election timer expired, but the replica is not a voter.
    CannotCampaign { term: Term },
    /// The replica answered a vote request.
    Voted {
        candidate: ReplicaId,
        term: Term,
        campaign: Campaign,
        granted: bool,
        rule: VoteRule,
        /// The voter's term before the request.
        own_term: Term,
        voted_for: Option<ReplicaId>,
        candidate_last: LastEntry,
        own_last: LastEntry,
    },
    /// The replica received a reply to its vote request.
    VoteCounted { from: ReplicaId, granted: bool, pre_vote: bool, votes: u8, needed: u8 },
    /// The follower stored the leader's entries, first truncating its log after `cut_after` if that
    /// is set.
    AppendAccepted {
        leader: ReplicaId,
        prev_log_index: Index,
        match_index: Index,
        cut_after: Option<Index>,
    },
    /// The follower rejected the leader's entries.
    AppendRejected {
        leader: ReplicaId,
        rule: AppendRule,
        term: Term,
        prev_log_index: Index,
        prev_log_term: Term,
        /// The term of the follower's own entry at `prev_log_index`.
        own_term: Option<Term>,
        hint: Option<(Index, Term)>,
    },
    /// The leader moved a follower's `next_index` back.
    SteppedBack { peer: ReplicaId, from: Index, to: Index },
    /// The leader advanced its commit index, because a quorum has all entries up to `to`.
    CommitAdvanced { from: Index, to: Index, term: Term },
    /// A quorum has everything up to `quorum_index`, but that entry is of an earlier term (section
    /// 5.4.2).
    CommitHeldBack { quorum_index: Index, entry_term: Term, term: Term },
    /// A follower learned how far the leader has committed.
    CommitLearned { from: Index, to: Index, leader_commit: Index },
    /// The replica discarded its log up to `base`, which its snapshot covers.
    LogCompacted { last_included_index: Index, base: Index },
    /// The leader sent a snapshot chunk, because a follower needs compacted entries.
    SnapshotSent { peer: ReplicaId, last_included_index: Index, offset: u64, length: u64 },
    /// A snapshot replaced the log up to `last_included_index`; `kept` later entries were retained.
    SnapshotInstalled { last_included_index: Index, last_included_term: Term, kept: u64 },
    /// A snapshot was ignored, because the replica has already committed everything that it covers.
    SnapshotIgnored { last_included_index: Index, commit_index: Index },
    /// A read may be answered.
    ReadConfirmed { index: Index, rule: ReadRule, round: u64 },
    /// A read waits until the leader has committed an entry of its own term.
    ReadWaits { commit_index: Index, term: Term },
    /// A leadership transfer reached a new stage.
    Transfer { to: ReplicaId, step: TransferStep },
    /// The membership entry at `index` took effect, whether or not it is committed.
    MembershipTaken { index: Index, membership: Membership },
    /// A membership entry was truncated from the log, so the previous membership applies again.
    MembershipReverted { index: Index, membership: Membership },
    /// A membership entry was committed.
    MembershipCommitted { index: Index, membership: Membership },
    /// A request was refused.
    RequestRefused { reason: Refusal },
    /// The leader has heard from `heard` out of `voters` replicas since the last quorum check.
    QuorumChecked { heard: u8, voters: u8, holds: bool },
    /// A lease ended before it was renewed.
    LeaseEnded { round: u64 },
    /// A message or timer was ignored because it is outdated.
    Ignored { from: Option<ReplicaId>, term: Term, timer: Option<Timer> },
}

impl Reason for Why {
    /// Returns the protocol-independent meaning of the decision.
    fn milestone(&self) -> DecisionKind {
        match *self {
            Self::BecameFollower { term, .. } => DecisionKind::Became(Role::Follower, term),
            // A pre-candidate asks about the next term but stays in its current one.
            Self::BecamePreCandidate { term } => {
                DecisionKind::Became(Role::PreCandidate, Term(term.0.saturating_sub(1)))
            }
            Self::BecameCandidate { term, .. } => DecisionKind::Became(Role::Candidate, term),
            Self::BecameLeader { term, .. } => DecisionKind::Became(Role::Leader, term),
            Self::CannotCampaign { .. } => DecisionKind::Barred,
            Self::Voted { granted, campaign, .. } => {
                // Only a granted vote in a real election binds the voter.
                DecisionKind::Voted { binds: granted && campaign != Campaign::PreVote }
            }
            Self::CommitAdvanced { .. } => DecisionKind::Committed,
            _ => DecisionKind::Other,
        }
    }

    /// Returns whether this decision causes the effects that follow it in the same handler.
    fn leads_on(&self) -> bool {
        matches!(
            self,
            Self::BecameFollower { .. }
                | Self::BecamePreCandidate { .. }
                | Self::BecameCandidate { .. }
                | Self::BecameLeader { .. }
                | Self::Voted { .. }
                | Self::AppendRejected { .. }
                | Self::SteppedBack { .. }
                | Self::CommitAdvanced { .. }
                | Self::CommitLearned { .. }
                | Self::ReadConfirmed { .. }
        )
    }

    /// Returns `false` for an accepted heartbeat, which the message and its reply already show in
    /// the trace.
    fn is_news(&self) -> bool {
        !matches!(self, Self::AppendAccepted { prev_log_index, match_index, cut_after: None, .. }
            if prev_log_index == match_index)
    }
}
