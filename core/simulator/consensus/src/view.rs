//! A replica's state at one point in time, as plain data in the terminology of the papers.

use super::group::ReplicaGroup;
use super::{Datum, Index, Membership, Protocol, ReplicaSet, Status, Term};
use serde::{Deserialize, Serialize};
use switchyard_base::ids::ReplicaId;

/// The maximum number of trailing log entries whose terms a [`ReplicaView`] includes.
pub const VIEW_LOG_TERMS_MAX: usize = 64;

/// A replica's role in its cluster.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// A replica that answers requests and waits for its leader to fall silent.
    #[default]
    Follower,
    /// A replica that asks whether it could win an election.
    PreCandidate,
    /// A replica that requests votes.
    Candidate,
    /// A replica that decides the contents of the log.
    Leader,
}

/// The votes of a campaign.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Votes {
    /// The voters that granted their vote, including the candidate.
    pub granted: ReplicaSet,
    /// The voters that refused.
    pub refused: ReplicaSet,
    /// Voters that have not answered.
    pub pending: ReplicaSet,
}

/// The mode of log replication to a peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Flow {
    /// One message at a time, until the leader has found where the logs diverge.
    Probe,
    /// Entries follow one another without waiting for answers.
    Replicate,
    /// The peer is being sent the snapshot, because it needs compacted entries.
    Snapshot {
        /// Bytes that arrived.
        received: u64,
        /// The snapshot's total size in bytes.
        bytes: u64,
    },
}

/// A peer as its leader sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PeerView {
    /// The peer's ID.
    pub id: ReplicaId,
    /// The next entry to send.
    pub next_index: Index,
    /// The highest index known to be replicated on the peer.
    pub match_index: Index,
    /// The mode of replication to the peer.
    pub flow: Flow,
    /// Whether the peer has answered since the last quorum check.
    pub active: bool,
}

/// A replica's state at one point in time.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ReplicaView {
    /// The replica's ID.
    pub id: ReplicaId,
    /// The replica's role.
    pub role: Role,
    /// Persistent: the latest term that the replica has seen.
    pub current_term: Term,
    /// Persistent: the candidate voted for in `current_term`.
    pub voted_for: Option<ReplicaId>,
    /// The current leader, if known.
    pub leader: Option<ReplicaId>,
    /// The tally of the replica's campaign; empty unless it is campaigning.
    pub votes: Votes,
    /// Persistent: the index of the first log entry. `log_terms` may begin later.
    pub first_index: Index,
    /// Persistent: the last entry in the log.
    pub last_index: Index,
    /// Persistent: the terms of the last entries, [`VIEW_LOG_TERMS_MAX`] at most; the last is that
    /// of `last_index`. A hole has term 0.
    pub log_terms: Vec<Term>,
    /// Persistent: the last entry in the snapshot and its term.
    pub snapshot: Option<(Index, Term)>,
    /// Volatile: the last entry known to be committed.
    pub commit_index: Index,
    /// Volatile: the last entry applied.
    pub last_applied: Index,
    /// The latest membership in the log.
    pub membership: Membership,
    /// The log index of `membership`; 0 for the initial membership.
    pub membership_index: Index,
    /// Volatile, leaders only: the replication state of each peer.
    pub peers: Vec<PeerView>,
    /// Leaders only: the target of a leadership transfer in progress.
    pub transfer: Option<ReplicaId>,
    /// Leaders only: whether the replica holds a lease under which it may answer reads.
    pub lease: bool,
    /// The number of reads that wait to be confirmed.
    pub reads_pending: u32,
    /// The number of bytes received of an incoming snapshot.
    pub snapshot_received: Option<u64>,
}

impl ReplicaView {
    /// Builds the view of a replica with a fixed membership from its [`Protocol`] methods.
    /// `support` holds the votes that its campaign has gained.
    pub(super) fn from_replica(
        replica: &impl Protocol,
        group: ReplicaGroup,
        support: ReplicaSet,
    ) -> Self {
        let Status { role, term, leader, commit, base, last } = replica.status();
        let shown = last.0.saturating_sub(VIEW_LOG_TERMS_MAX as u64).max(base.0) + 1..=last.0;
        let term_at = |index| replica.term_at(index).unwrap_or_default();

        Self {
            id: group.id,
            role,
            current_term: term,
            voted_for: None,
            leader,
            votes: if matches!(role, Role::PreCandidate | Role::Candidate) {
                group.vote_tally(support)
            } else {
                Votes::default()
            },
            first_index: base.next(),
            last_index: last,
            log_terms: shown.map(Index).map(term_at).collect(),
            snapshot: (base > Index::ZERO).then(|| (base, term_at(base))),
            commit_index: commit,
            last_applied: commit,
            membership: Membership::from_voters(group.all),
            membership_index: Index::ZERO,
            peers: Vec::new(),
            transfer: None,
            lease: false,
            reads_pending: 0,
            snapshot_received: None,
        }
    }
}

/// A replica's state in the terminology of its own protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Details {
    /// The name of the replica's role or phase.
    pub part: &'static str,
    /// The fields that survive a crash.
    pub durable: Vec<(&'static str, Datum)>,
    /// The fields that are lost in a crash.
    pub volatile: Vec<(&'static str, Datum)>,
    /// Entries that are decided and wait for an earlier one.
    pub chosen: Vec<Index>,
}
