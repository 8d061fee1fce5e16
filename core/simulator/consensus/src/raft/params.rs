//! The parameters of Raft.

use crate::Reads;
use serde::{Deserialize, Serialize};
use switchyard_base::clock::Duration;

/// The parameters of Raft. Each field documents its effect and its trade-off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Params {
    /// The minimum time that a follower waits for its leader before it campaigns. Must be much
    /// longer than a broadcast takes, or healthy leaders are deposed. Default 150 ms.
    pub election_timeout_min: Duration,
    /// The maximum election timeout. A wider range makes split votes rarer and the worst-case wait
    /// longer. Default 300 ms.
    pub election_timeout_max: Duration,
    /// The heartbeat interval, which should be well below the election timeout. Default 50 ms.
    pub heartbeat: Duration,
    /// Whether to ask if an election could be won before starting it, so that a partitioned replica
    /// returns without deposing the leader by a higher term. Costs one more round trip per
    /// election. Default true.
    pub pre_vote: bool,
    /// Whether a leader that hears from no quorum for an election timeout steps down, so that its
    /// clients look elsewhere. Default true.
    pub check_quorum: bool,
    /// Whether to refuse vote requests while a leader is heard, so that removed or partly
    /// partitioned replicas depose no leader. Leases require it. Default true.
    pub leader_stickiness: bool,
    /// Whether a rejected append reports where the logs may diverge, so that the leader backtracks
    /// a term at a time instead of an entry at a time. Default true.
    pub fast_backtracking: bool,
    /// Whether to send entries before earlier ones are acknowledged. Default true.
    pub pipelining: bool,
    /// The maximum number of entries in one message; at least 1. Default 256.
    pub append_entries_max: u32,
    /// The maximum number of unacknowledged entries per follower; at least 1. Default 4096.
    pub in_flight_entries_max: u32,
    /// Whether to send a new commit index at once instead of with the next append or heartbeat.
    /// Keeps followers fresher at the cost of more messages. Default false.
    pub eager_commit: bool,
    /// The number of entries applied since the last snapshot at which a new one is requested; 0
    /// disables snapshots. Default 1000.
    pub snapshot_entries: u64,
    /// The number of entries kept in the log although a snapshot covers them, for followers that
    /// are only slightly behind. Default 0.
    pub trailing_entries: u64,
    /// The maximum number of snapshot bytes in one message; at least 1. Default 65,536.
    pub snapshot_chunk_bytes: u64,
    /// The read mode. Default `read_index`.
    pub reads: Reads,
    /// The lease duration, measured from when the heartbeat round that renewed the lease was sent.
    /// The lease must end before any follower can vote again, so it must be shorter than
    /// `election_timeout_min` divided by the factor by which a follower's clock can outrun the
    /// leader's. Default 120 ms, which is safe for clock rates that differ by less than a quarter.
    pub lease: Duration,
    /// The maximum number of entries that a learner may lack when it is promoted to a voter. A
    /// joint change does not count the entries that are on their way to it. A learner that has kept
    /// pace with the log for ten election timeouts may lack more. Default 64.
    pub catch_up_entries: u64,
    /// The time after which the leader aborts a leadership transfer; about an election timeout.
    /// Default 300 ms.
    pub transfer_timeout: Duration,
    /// The protocol rules that are enforced. A scenario's `mistake` parameter injects a bug by
    /// disabling one.
    #[doc(hidden)]
    #[serde(skip)]
    pub rules: Rules,
}

impl Default for Params {
    fn default() -> Self {
        Self {
            election_timeout_min: Duration::from_millis(150),
            election_timeout_max: Duration::from_millis(300),
            heartbeat: Duration::from_millis(50),
            pre_vote: true,
            check_quorum: true,
            leader_stickiness: true,
            fast_backtracking: true,
            pipelining: true,
            append_entries_max: 256,
            in_flight_entries_max: 4096,
            eager_commit: false,
            snapshot_entries: 1000,
            trailing_entries: 0,
            snapshot_chunk_bytes: 65_536,
            reads: Reads::ReadIndex,
            lease: Duration::from_millis(120),
            catch_up_entries: 64,
            transfer_timeout: Duration::from_millis(300),
            rules: Rules::ALL,
        }
    }
}

impl Params {
    /// Returns the parameters of basic Raft as in figure 2 of the paper, without extensions.
    pub fn without_extensions() -> Self {
        Self {
            pre_vote: false,
            check_quorum: false,
            leader_stickiness: false,
            fast_backtracking: false,
            snapshot_entries: 0,
            ..Self::default()
        }
    }
}

/// The rules that safety and progress rest on; each can be switched off to see what breaks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    /// A vote is durable before it is given (section 5.2, figure 2).
    pub vote_persisted: bool,
    /// Only an up-to-date log gets a vote (section 5.4.1).
    pub log_up_to_date: bool,
    /// Only entries of the leader's own term are committed by counting (section 5.4.2).
    pub own_term_commit: bool,
    /// A replica votes at most once per term (section 5.2).
    pub one_vote_per_term: bool,
    /// A joint configuration requires both majorities (section 6).
    pub joint_majorities: bool,
    /// Entries are appended only after the entry that they follow in the leader's log (section
    /// 5.3).
    pub consistency_check: bool,
    /// A voter counts once, however often its answer arrives.
    pub votes_are_a_set: bool,
    /// Learners do not count towards a commit (dissertation section 4.2.1).
    pub only_voters_commit: bool,
    /// A leader answers reads only after it has committed in its term (dissertation section 6.4).
    pub read_after_commit: bool,
    /// An append of an old term is answered with the current term (figure 2).
    pub stale_answered: bool,
    /// Only a conflict truncates a follower's log (figure 2, AppendEntries rule 3).
    pub only_conflicts_cut: bool,
    /// A follower commits no further than the last entry of the append (figure 2, AppendEntries
    /// rule 5).
    pub only_matched_commit: bool,
    /// A follower acknowledges the last entry of the append, whatever it has beyond that (figure 2,
    /// `matchIndex`).
    pub only_matched_acknowledged: bool,
    /// A leader changes the members only after it has committed in its term (raft-dev, July 2015).
    pub change_after_commit: bool,
}

impl Rules {
    /// All rules enabled.
    pub const ALL: Self = Self {
        vote_persisted: true,
        log_up_to_date: true,
        own_term_commit: true,
        one_vote_per_term: true,
        joint_majorities: true,
        consistency_check: true,
        votes_are_a_set: true,
        only_voters_commit: true,
        read_after_commit: true,
        stale_answered: true,
        only_conflicts_cut: true,
        only_matched_commit: true,
        only_matched_acknowledged: true,
        change_after_commit: true,
    };
}

impl Default for Rules {
    fn default() -> Self {
        Self::ALL
    }
}
