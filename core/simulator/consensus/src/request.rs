//! Requests to a replica, and its responses.

use super::{Batch, Index, ReplicaSet, Stamp, Term};
use serde::{Deserialize, Serialize};
use switchyard_base::ids::ReplicaId;

/// The ID of a request, chosen by the requester and echoed in the response.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(transparent)]
pub struct RequestId(pub u64);

/// The method by which a read is answered.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(rename_all = "snake_case")]
pub enum Reads {
    /// The leader asks a quorum whether it still leads, then answers: linearizable whatever the
    /// clocks do. Protocols other than Raft do so by committing a no-op.
    #[default]
    ReadIndex,
    /// The leader answers at once while it holds a lease: no messages, but linearizable only while
    /// clock drift is bounded.
    Lease,
    /// Any replica answers at once from its own state: fast, and possibly stale.
    Local,
}

/// A command that is to be agreed on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Proposal<C> {
    /// The request's ID.
    pub id: RequestId,
    /// The proposing client's session and serial number.
    pub stamp: Stamp,
    /// The command.
    pub command: C,
}

/// A request to a replica from its host or a local client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Request<C, S> {
    /// Append a command to the log. [`Response::Proposed`] immediately reports its index. The
    /// command is committed when it is applied at that index; if another entry is applied there, it
    /// was lost.
    Propose(Proposal<C>),
    /// Append several commands in order, as one batch. Each gets its own response.
    ProposeAll(Vec<Proposal<C>>),
    /// Append several commands with a single response, which is faster than [`Self::ProposeAll`].
    /// [`Response::Proposed`] reports the index of the first, and the others follow it.
    ProposeBatch(RequestId, Batch<C>),
    /// A read in the configured mode. Unless that is [`Reads::Local`], the read sees every write
    /// completed before the request.
    Read(RequestId),
    /// A read in the given mode, which overrides the configured one. A leader that holds no lease
    /// asks a quorum even for a lease read.
    ReadAs(RequestId, Reads),
    /// Change the cluster membership.
    Change(RequestId, Change),
    /// Make `to` the leader.
    Transfer {
        /// The request's ID.
        id: RequestId,
        /// The intended new leader.
        to: ReplicaId,
    },
    /// Store a snapshot of the state machine after `index`, so that the log can be compacted.
    Snapshot {
        /// The last index that the snapshot covers, which must be applied already.
        index: Index,
        /// The state.
        state: S,
        /// The snapshot's transfer size in bytes.
        bytes: u64,
    },
    /// Campaign now, as if the election timer were due.
    ///
    /// This amounts to a jump of the replica's clock. A Raft replica no longer waits for its
    /// leader's lease to end, so that leader may serve a stale read under [`Reads::Lease`].
    /// [`Self::Transfer`] changes the leader without that risk.
    Campaign,
}

/// A change of membership.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Change {
    /// Add a learner, which receives the log but does not vote.
    AddLearner(ReplicaId),
    /// Add a voter, either a new replica or a learner that has caught up.
    AddVoter(ReplicaId),
    /// Remove a replica.
    Remove(ReplicaId),
    /// Replace any number of voters through joint consensus. The learners among the new voters must
    /// have caught up.
    Joint {
        /// The voters after the change.
        voters: ReplicaSet,
        /// The learners after the change.
        learners: ReplicaSet,
    },
}

/// A replica's response to a [`Request`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Response {
    /// The leader has assigned a log index to the proposal or membership change, which is not
    /// committed yet.
    Proposed {
        /// The request.
        id: RequestId,
        /// The leader's term.
        term: Term,
        /// The log index of the new entry.
        index: Index,
    },
    /// The local state machine has applied everything up to `index` and may answer the read now.
    ReadAt {
        /// The request.
        id: RequestId,
        /// The read index, which is already applied.
        index: Index,
    },
    /// The replica is not the leader.
    NotLeader {
        /// The request.
        id: RequestId,
        /// The current leader, if known.
        leader: Option<ReplicaId>,
    },
    /// The request was refused.
    Refused {
        /// The request.
        id: RequestId,
        /// The reason for the refusal.
        reason: Refusal,
    },
    /// The leadership transfer has begun. Only the identity of the next leader shows whether it
    /// succeeds.
    Transferring {
        /// The request.
        id: RequestId,
    },
}

/// The reason why a leader refuses a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// The leader is transferring leadership to another replica.
    Transferring,
    /// Another change of membership is not committed yet.
    ChangeInProgress,
    /// The leader has not committed an entry in its own term yet.
    NothingCommittedInTerm,
    /// The change would leave no voter.
    NoVoters,
    /// The request would have no effect.
    NoChange,
    /// The learner is too far behind to vote.
    NotCaughtUp,
    /// There is no such voter.
    NotAVoter,
    /// Too many requests are waiting.
    Busy,
    /// The replica lost its leadership before it could answer.
    LeadershipLost,
    /// The protocol does not support this kind of request.
    Unsupported,
}
