//! Consensus protocols and their common interface. The replicas of a protocol agree on one log of
//! commands.
//!
//! The description continues in [`mod@switchyard_api::consensus`].

pub use switchyard_api::consensus::{
    Admission, Ballot, Batch, BrokenRule, CONTROL_NODES_MAX, Capabilities, Change, Checkpoint,
    CommonParams, Consensus, ControlPlaneConfig, ControlPolicy, DEFAULT_SESSIONS_MAX, Datum,
    DecisionKind, Details, Edit, Effect, Entries, Entry, Flow, Index, Invariant, Journal, Log,
    Membership, MessageName, MessagePurpose, Numbering, Outbox, Payload, PeerMessage, PeerView,
    Profile, Proposal, Protocol, ProtocolParams, ProtocolTimer, REPLICAS_MAX, Reads, Reason,
    Refusal, ReplicaSet, ReplicaView, Request, RequestId, Response, Role, SESSION_REPLIES_MAX,
    SessionId, Sessions, Stamp, StartupConfig, Status, StorageSummary, Suffix, Term, TimerPurpose,
    Value, Violation, Votes,
};

pub mod quorum {
    //! Quorum arithmetic for simple and joint majorities: the log index that a quorum has reached,
    //! and the outcome of a vote.
    //!
    //! The description continues in [`mod@switchyard_api::consensus::quorum`].

    pub use switchyard_api::consensus::quorum::{
        VoteResult, is_quorum, majority, majority_index, majority_vote_result, quorum_index,
        vote_result,
    };
}

pub mod raft {
    //! Raft: one leader per term, elected by a majority, decides the order of a log that all
    //! replicas copy.
    //!
    //! The description continues in [`mod@switchyard_api::consensus::raft`].

    pub use switchyard_api::consensus::raft::{
        AppendRule, Appended, Campaign, FollowReason, LastEntry, Log, Message, Mistake, Params,
        PresetRole, PresetState, Raft, RaftOutbox, ReadRule, Reads, Snapshot, Storage, Timer,
        TransferStep, VoteRule, Why, Write,
    };
}

pub mod paxos {
    //! Single-decree Paxos, in which a majority chooses one value, once (`decree`), repeated to
    //! build a log.
    //!
    //! The description continues in [`mod@switchyard_api::consensus::paxos`].

    pub use switchyard_api::consensus::paxos::{
        Acceptor, Message, Mistake, Params, Paxos, Storage, Synod, Timer, Why, Write,
    };
}

pub mod multi_paxos {
    //! Multi-Paxos: one instance of Paxos for each log index, with a single phase 1 for all of
    //! them.
    //!
    //! The description continues in [`mod@switchyard_api::consensus::multi_paxos`].

    pub use switchyard_api::consensus::multi_paxos::{
        Accepted, Message, Mistake, MultiPaxos, Params, Report, Storage, Timer, Why, Write,
    };
}

pub mod zab {
    //! Zab, ZooKeeper's atomic broadcast: a leader's transactions are delivered in the order
    //! proposed, and only after all those of earlier epochs.
    //!
    //! The description continues in [`mod@switchyard_api::consensus::zab`].

    pub use switchyard_api::consensus::zab::{
        History, Message, Mistake, Params, Storage, Timer, Vote, Why, Write, Zab, Zxid,
    };
}

pub mod vr {
    //! Viewstamped Replication: replicas take turns as primary, and the memory of a majority
    //! replaces a disk.
    //!
    //! The description continues in [`mod@switchyard_api::consensus::vr`].

    pub use switchyard_api::consensus::vr::{
        Message, Mistake, Numbers, Params, State, Storage, Timer, Vr, Why, Write,
    };
}

pub mod primary_backup {
    //! Primary-backup with a lease and a view service: f + 1 copies survive f failures, if clocks
    //! and the service can be trusted.
    //!
    //! The description continues in [`mod@switchyard_api::consensus::primary_backup`].

    pub use switchyard_api::consensus::primary_backup::{
        Durable, Message, Mistake, Params, PrimaryBackup, Storage, Timer, View, Why, Write,
    };
}
