//! Types and traits that all consensus protocols share, so that a host (the program that runs the
//! replicas), a safety checker or the web page need not know which protocol runs.
//!
//! Each protocol keeps its own terminology. The items here map it to common concepts.

use super::{Datum, Index, Role, Term, Value};
use serde::Serialize;
use std::fmt::Debug;
use std::hash::Hash;
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;

/// A protocol-independent summary of a replica's state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Status {
    /// The replica's role. `Leader` means that it would accept a proposal now, unless it is
    /// transferring leadership.
    pub role: Role,
    /// The replica's current term, ballot, epoch or view.
    pub term: Term,
    /// The current leader, if known.
    pub leader: Option<ReplicaId>,
    /// The index up to which all entries are known to be committed.
    pub commit: Index,
    /// The index that precedes the first entry still in the log.
    pub base: Index,
    /// The index of the last log entry.
    pub last: Index,
}

/// A summary of a replica's durable state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StorageSummary {
    /// The latest term.
    pub term: Term,
    /// The index that precedes the first stored entry.
    pub base: Index,
    /// The index of the last stored entry.
    pub last: Index,
}

/// The capabilities and requirements of a protocol with given parameters. A membership change or
/// leadership transfer that the protocol lacks gets [`super::Refusal::Unsupported`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Capabilities {
    /// Whether the membership can change at run time.
    pub membership: bool,
    /// Whether a leader can transfer leadership to another replica.
    pub transfer: bool,
    /// Whether replicas can start from logs that a scenario specifies.
    pub logs: bool,
    /// Whether the leader holds a lease, under which it answers reads alone.
    pub leases: bool,
    /// Whether the protocol runs over connections, so that the host must keep each link's messages
    /// in order and retransmit lost ones.
    pub ordered_links: bool,
    /// Whether the log is in memory only, and is lost when a majority is down at once.
    pub volatile_log: bool,
    /// Whether the host can corrupt log entries on disk and repair them.
    pub corruption: bool,
}

/// The parameters of a protocol.
pub trait ProtocolParams: Copy + Debug + PartialEq + 'static {
    /// Checks that the parameters are consistent with each other.
    ///
    /// # Errors
    /// Returns an error if a value is invalid, with the parameter's key and a message that states
    /// what was expected.
    fn check(&self) -> Result<(), (&'static str, switchyard_text::Message)>;

    /// Returns the minimum and maximum time that a replica waits for a silent leader.
    fn patience(&self) -> [Duration; 2];

    /// Returns the protocol's capabilities with these parameters.
    fn abilities(&self) -> Capabilities;

    /// Returns the round-trip time at or above which a replica can time out although nothing has
    /// failed.
    fn round_trip_max(&self) -> Duration {
        let [min_timeout, _] = self.patience();
        min_timeout
    }

    /// Returns whether a leader needs acknowledgements from all its peers to commit, rather than
    /// from a majority.
    fn waits_for_all(&self) -> bool {
        false
    }
}

/// The protocol-independent purpose of a message between replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessagePurpose {
    /// A request to support the sender as leader, to check whether it could lead, to start a change
    /// of leader, or to help the sender recover.
    Ask,
    /// A reply to [`Self::Ask`].
    Vote,
    /// Entries from the leader for the receiver to store.
    Replicate,
    /// A reply that reports whether entries were stored, or that answers a heartbeat.
    Acknowledge,
    /// A heartbeat or commit notice: the sender leads and has no new entries, or is simply alive.
    Beat,
    /// A full or partial state transfer, usually from the leader to a replica that is too far
    /// behind.
    State,
    /// A reply that reports how much of the state has arrived. Requests for missing state and
    /// replies to a recovering replica have this purpose too.
    StateReply,
    /// A request for the log index that a read must observe.
    Read,
    /// A reply to [`Self::Read`].
    ReadReply,
}

impl MessagePurpose {
    /// Returns whether messages with this purpose usually come from a leader. There are exceptions,
    /// such as the pings that every primary-backup server sends.
    pub fn is_from_leader(self) -> bool {
        matches!(self, Self::Replicate | Self::Beat | Self::State)
    }
}

/// A message between replicas.
pub trait PeerMessage: Value {
    /// Each message kind's name in the literature, and its purpose. The list may only be appended
    /// to, because traces are compared by indices into it.
    const KINDS: &'static [(&'static str, MessagePurpose)];

    /// Returns this message's index in [`PeerMessage::KINDS`].
    fn kind(&self) -> u8;

    /// Returns `Some(true)` if this reply grants a request, `Some(false)` if it refuses one, and
    /// `None` for other messages.
    fn grants(&self) -> Option<bool>;
}

/// The protocol-independent purpose of a timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimerPurpose {
    /// An election timeout, after which a replica that has heard no leader campaigns.
    Election,
    /// The interval at which a replica sends heartbeats.
    Heartbeat,
    /// The expiry of a lease. The timer models reading the clock, so it fires on time even if the
    /// replica is frozen or slow.
    Expiry,
    /// Any other timer.
    Other,
}

/// The identifier of a protocol's timer.
pub trait ProtocolTimer: Copy + Ord + Hash + Debug + 'static {
    /// Returns the timer's purpose.
    fn alarm(&self) -> TimerPurpose;
}

/// The protocol-independent meaning of a replica's decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DecisionKind {
    /// The replica takes this role in this term.
    Became(Role, Term),
    /// The replica was due to campaign but is not allowed to.
    Barred,
    /// The replica answered a candidate. A binding answer restarts its election timeout.
    Voted {
        /// Whether the answer binds the voter.
        binds: bool,
    },
    /// The replica found that enough replicas have an entry to commit it.
    Committed,
    /// Any other decision.
    Other,
}

/// The reason for a replica's decision.
pub trait Reason: Copy + Eq + Hash + Debug + Serialize + 'static {
    /// Returns the protocol-independent meaning of the decision.
    fn milestone(&self) -> DecisionKind;

    /// Returns whether this decision is the cause of the effects that follow it in the same
    /// handler, rather than a side note.
    fn leads_on(&self) -> bool {
        self.milestone() != DecisionKind::Other
    }

    /// Returns the key of this reason's sentence in [`super::Profile::reasons`], or an empty string
    /// if it has none.
    fn key(&self) -> &'static str {
        ""
    }

    /// Returns the values for the placeholders in this reason's sentence.
    fn fields(&self) -> Vec<(&'static str, Datum)> {
        Vec::new()
    }

    /// Returns whether this reason adds information beyond the messages around it.
    fn is_news(&self) -> bool {
        true
    }
}
