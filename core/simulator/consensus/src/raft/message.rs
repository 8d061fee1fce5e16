//! The messages and timers of Raft.

use super::Reads;
use crate::profile::fields;
use crate::{
    Datum, Entries, Index, Membership, MessagePurpose, PeerMessage, ProtocolTimer, RequestId, Term,
    TimerPurpose, Value,
};
use serde::Serialize;
use switchyard_base::ids::ReplicaId;

/// The kind of campaign for which a candidate requests votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "serde", derive(serde::Deserialize))]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Campaign {
    /// A trial to learn whether the candidate could win. Replying changes no state (dissertation
    /// section 9.6).
    PreVote,
    /// A normal election.
    Election,
    /// An election that the leader asked for, so leader stickiness does not apply (dissertation
    /// section 3.10).
    Transfer,
}

/// The outcome of an `AppendEntries` request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "serde", derive(serde::Deserialize))]
#[serde(rename_all = "snake_case")]
pub enum Appended {
    /// The follower's log matches the leader's up to `match_index`.
    Accepted {
        /// The last index at which the logs are known to match.
        match_index: Index,
    },
    /// The follower lacks the entry that the append was to follow.
    Rejected {
        /// The index of the missing entry.
        prev_log_index: Index,
        /// The index and term of the follower's last entry that may match, if fast backtracking is
        /// enabled.
        hint: Option<(Index, Term)>,
    },
    /// The append was from an earlier term. This implies nothing about the logs or the leadership:
    /// the sender may be the leader again by now, even in the term of this reply.
    Stale,
}

/// A message between replicas. Each carries its sender's term, except that a pre-vote request and a
/// reply that grants it carry the term of the prospective election.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(Serialize, serde::Deserialize))]
pub enum Message<C, S> {
    /// A candidate asks for a vote.
    RequestVote {
        /// The candidate's term; in a pre-vote, the term that the election would have.
        term: Term,
        /// The index of the candidate's last log entry.
        last_log_index: Index,
        /// The term of the candidate's last log entry.
        last_log_term: Term,
        /// The kind of campaign.
        campaign: Campaign,
    },
    /// The reply to `RequestVote`.
    RequestVoteReply {
        /// The voter's term; for a granted pre-vote, the requested term.
        term: Term,
        /// Whether the candidate has the vote.
        granted: bool,
        /// Whether the request was for a pre-vote.
        pre_vote: bool,
    },
    /// The leader replicates entries; without any, it is a heartbeat.
    AppendEntries {
        /// The leader's term.
        term: Term,
        /// The index of the entry that precedes `entries`.
        prev_log_index: Index,
        /// The term of the entry at `prev_log_index`.
        prev_log_term: Term,
        /// The entries.
        entries: Entries<C>,
        /// The leader's commit index.
        leader_commit: Index,
        /// The leader's latest heartbeat round, which the reply echoes.
        round: u64,
    },
    /// The reply to `AppendEntries`.
    AppendEntriesReply {
        /// The follower's term.
        term: Term,
        /// The heartbeat round of the request.
        round: u64,
        /// The outcome of the request.
        outcome: Appended,
    },
    /// The leader sends a chunk of its snapshot.
    InstallSnapshot {
        /// The leader's term.
        term: Term,
        /// The index of the last entry that the snapshot covers.
        last_included_index: Index,
        /// The term of the entry at `last_included_index`.
        last_included_term: Term,
        /// The membership as of `last_included_index`, with the index of the entry that set it.
        membership: (Index, Membership),
        /// The chunk's offset in bytes.
        offset: u64,
        /// The chunk's length in bytes.
        length: u64,
        /// The complete state and its size in bytes, present only in the last chunk.
        state: Option<(S, u64)>,
        /// The leader's latest heartbeat round, which the reply echoes.
        round: u64,
    },
    /// The reply to `InstallSnapshot`.
    InstallSnapshotReply {
        /// The follower's term.
        term: Term,
        /// The last index of the snapshot, which identifies it.
        last_included_index: Index,
        /// The number of snapshot bytes that the follower has received.
        received: u64,
        /// Whether the follower now has everything that the snapshot covers.
        installed: bool,
        /// The heartbeat round of the request.
        round: u64,
    },
    /// The leader wants the receiver to campaign at once.
    TimeoutNow {
        /// The leader's term.
        term: Term,
    },
    /// A follower asks the leader for the read index of a client's read.
    ReadIndex {
        /// The follower's term.
        term: Term,
        /// The request.
        id: RequestId,
        /// The read mode.
        reads: Reads,
    },
    /// The reply to `ReadIndex`.
    ReadIndexReply {
        /// The sender's term.
        term: Term,
        /// The request.
        id: RequestId,
        /// The index that must be applied before the read is answered; `None` if the sender cannot
        /// confirm one.
        index: Option<Index>,
    },
}

impl<C, S> Message<C, S> {
    /// Returns the term that the message carries.
    pub const fn term(&self) -> Term {
        match *self {
            Self::RequestVote { term, .. }
            | Self::RequestVoteReply { term, .. }
            | Self::AppendEntries { term, .. }
            | Self::AppendEntriesReply { term, .. }
            | Self::InstallSnapshot { term, .. }
            | Self::InstallSnapshotReply { term, .. }
            | Self::TimeoutNow { term }
            | Self::ReadIndex { term, .. }
            | Self::ReadIndexReply { term, .. } => term,
        }
    }

    #[inline(never)]
    pub(super) fn has_term(&self, term: Term) -> bool {
        self.term() == term
    }

    pub(crate) fn fields(&self, sender: ReplicaId) -> Vec<(&'static str, Datum)> {
        match *self {
            Self::RequestVote { term, last_log_index, last_log_term, .. } => fields![
                "term": term,
                "candidateId": sender,
                "lastLogTerm": last_log_term,
                "lastLogIndex": last_log_index
            ],
            Self::RequestVoteReply { term, granted, .. } => {
                fields!["term": term, "voteGranted": granted]
            }
            Self::AppendEntries { term, prev_log_index, prev_log_term, leader_commit, .. } => {
                fields![
                    "term": term,
                    "leaderId": sender,
                    "prevLogTerm": prev_log_term,
                    "prevLogIndex": prev_log_index,
                    "leaderCommit": leader_commit
                ]
            }
            Self::AppendEntriesReply {
                term, outcome: Appended::Accepted { match_index }, ..
            } => {
                fields!["term": term, "success": true, "matchIndex": match_index]
            }
            Self::AppendEntriesReply { term, .. } => fields!["term": term, "success": false],
            Self::InstallSnapshot {
                term, last_included_index, last_included_term, offset, ..
            } => fields![
                "term": term,
                "lastIncludedTerm": last_included_term,
                "lastIncludedIndex": last_included_index,
                "offset": offset
            ],
            Self::InstallSnapshotReply { term, received, installed, .. } => {
                fields!["term": term, "received": received, "done": installed]
            }
            Self::TimeoutNow { term }
            | Self::ReadIndex { term, .. }
            | Self::ReadIndexReply { term, .. } => {
                fields!["term": term]
            }
        }
    }

    pub(crate) fn entries(&self) -> Option<(Index, &Entries<C>)> {
        match self {
            Self::AppendEntries { prev_log_index, entries, .. } => {
                Some((prev_log_index.next(), entries))
            }
            _ => None,
        }
    }
}

impl<C: Value, S: Value> PeerMessage for Message<C, S> {
    /// The name and protocol-independent purpose of each kind: `Ask` seeks support for a leader,
    /// `Beat` is a heartbeat, and `State` is a state transfer.
    const KINDS: &'static [(&'static str, MessagePurpose)] = &[
        ("pre_vote", MessagePurpose::Ask),
        ("request_vote", MessagePurpose::Ask),
        ("vote", MessagePurpose::Vote),
        ("append", MessagePurpose::Replicate),
        ("append_reply", MessagePurpose::Acknowledge),
        ("leader_beat", MessagePurpose::Beat),
        ("snapshot", MessagePurpose::State),
        ("snapshot_reply", MessagePurpose::StateReply),
        ("timeout_now", MessagePurpose::Ask),
        ("read_index", MessagePurpose::Read),
        ("read_index_reply", MessagePurpose::ReadReply),
    ];

    fn kind(&self) -> u8 {
        // Each number is an index into `KINDS`.
        match self {
            Self::RequestVote { campaign: Campaign::PreVote, .. } => 0,
            Self::RequestVote { .. } => 1,
            Self::RequestVoteReply { .. } => 2,
            Self::AppendEntries { entries, .. } if entries.is_empty() => 5,
            Self::AppendEntries { .. } => 3,
            Self::AppendEntriesReply { .. } => 4,
            Self::InstallSnapshot { .. } => 6,
            Self::InstallSnapshotReply { .. } => 7,
            Self::TimeoutNow { .. } => 8,
            Self::ReadIndex { .. } => 9,
            Self::ReadIndexReply { .. } => 10,
        }
    }

    /// Returns whether this reply grants its request, or `None` if it is not a reply.
    fn grants(&self) -> Option<bool> {
        match self {
            Self::RequestVoteReply { granted, .. } => Some(*granted),
            Self::AppendEntriesReply { outcome, .. } => {
                Some(matches!(outcome, Appended::Accepted { .. }))
            }
            Self::InstallSnapshotReply { .. } => Some(true),
            Self::ReadIndexReply { index, .. } => Some(index.is_some()),
            _ => None,
        }
    }
}

/// The timers of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Timer {
    /// The election timeout, after which a replica that has heard no leader campaigns.
    Election,
    /// The interval at which a leader sends heartbeats.
    Heartbeat,
    /// The interval at which a leader checks that it has heard from a quorum.
    CheckQuorum,
    /// The minimum election timeout since the leader was last heard, after which votes may be
    /// granted again.
    Stickiness,
    /// The expiry of the lease from the heartbeat round with this number.
    Lease(u64),
    /// The timeout of a leadership transfer.
    Transfer,
}

impl ProtocolTimer for Timer {
    /// Returns the timer's protocol-independent purpose.
    fn alarm(&self) -> TimerPurpose {
        match self {
            Self::Election => TimerPurpose::Election,
            Self::Heartbeat => TimerPurpose::Heartbeat,
            Self::Lease(_) => TimerPurpose::Expiry,
            _ => TimerPurpose::Other,
        }
    }
}
