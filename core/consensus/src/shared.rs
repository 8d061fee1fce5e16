//! Types and traits that all protocols share, so that a host, a checker or a page need not know which protocol runs.
//!
//! A protocol keeps its own names for everything. What stands here says what each of them comes to.

use super::{Datum, Index, Role, Term, Value};
use serde::Serialize;
use std::fmt::Debug;
use std::hash::Hash;
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;

/// Where a replica stands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Status {
    /// What it is to the others. A leader would take a proposal now.
    pub role: Role,
    /// The latest term, ballot, epoch or view that it has seen.
    pub term: Term,
    /// Who leads, as far as it knows.
    pub leader: Option<ReplicaId>,
    /// The last entry that it knows to be committed, with all before it.
    pub commit: Index,
    /// The entry before the first that it keeps.
    pub base: Index,
    /// The last entry that it keeps.
    pub last: Index,
}

/// What a disk has at a glance.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Stored {
    /// The latest term.
    pub term: Term,
    /// The entry before the first.
    pub base: Index,
    /// The last entry.
    pub last: Index,
}

/// What a protocol can do, as it is set up. What it cannot is answered with [`super::Refusal::Unsupported`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Abilities {
    /// Its members can be changed while it runs.
    pub membership: bool,
    /// A leader can hand over to another replica.
    pub transfer: bool,
    /// It can start from logs that a scenario writes.
    pub logs: bool,
    /// Its leader holds a lease, under which it answers reads alone.
    pub leases: bool,
    /// It runs over connections: its host keeps the messages of a link in order, and sends lost ones again.
    pub ordered_links: bool,
    /// Its log is in memory only, and is lost when a majority is down at once.
    pub volatile_log: bool,
    /// Its host can corrupt entries of its log on disk, and repair them.
    pub corruption: bool,
}

/// What can be set of a protocol.
pub trait Settings: Copy + Debug + PartialEq + 'static {
    /// Whether the values go together.
    ///
    /// # Errors
    /// The parameter's key, and what was expected.
    fn check(&self) -> Result<(), (&'static str, String)>;

    /// How long a replica waits for a leader that is silent: the shortest time and the longest.
    fn patience(&self) -> [Duration; 2];

    /// What the protocol can do with these.
    fn abilities(&self) -> Abilities;

    /// Returns the time of a request and its answer from which on a replica can time out although nothing has failed.
    fn round_trip_max(&self) -> Duration {
        self.patience()[0]
    }

    /// True when a leader commits only what all its peers have, and a majority is not enough.
    fn waits_for_all(&self) -> bool {
        false
    }
}

/// What a message between replicas is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// Could the sender lead, or will the receiver follow it?
    Ask,
    /// The answer.
    Vote,
    /// What is to be stored, from who leads.
    Replicate,
    /// Whether it is.
    Acknowledge,
    /// The sender leads and has nothing new, or is alive.
    Beat,
    /// A state, or a part of one, for who is too far behind; from who leads.
    State,
    /// How much of it arrived.
    StateReply,
    /// What does a read have to see?
    Read,
    /// This.
    ReadReply,
}

impl Purpose {
    /// True for messages that only a leader sends.
    pub fn is_from_leader(self) -> bool {
        matches!(self, Self::Replicate | Self::Beat | Self::State)
    }
}

/// A message between replicas.
pub trait PeerMessage: Value {
    /// Every kind by its name in the literature, and what it is for. Only appended to: traces are compared by places here.
    const KINDS: &'static [(&'static str, Purpose)];

    /// Its place in [`PeerMessage::KINDS`].
    fn kind(&self) -> u8;

    /// Whether it grants what was asked for, or refuses it; `None` when it is no such answer.
    fn grants(&self) -> Option<bool>;
}

/// What a timer is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Alarm {
    /// No leader was heard: the replica will ask to lead.
    Election,
    /// The replica will make itself heard.
    Heartbeat,
    /// A lease ends. The timer stands for a look at the clock, so it is on time even where the replica is frozen or slow.
    Expiry,
    /// Anything else.
    Other,
}

/// The name of a timer.
pub trait Named: Copy + Ord + Hash + Debug + 'static {
    /// What it is for.
    fn alarm(&self) -> Alarm;
}

/// What a decision means in every protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Milestone {
    /// The replica takes this role in this term.
    Became(Role, Term),
    /// It was due to ask for the leadership, and may not.
    Barred,
    /// It answered a replica that wants to lead. When that binds it, it waits anew.
    Voted {
        /// Whether it is bound by the answer.
        binds: bool,
    },
    /// It counted: enough replicas have an entry.
    Committed,
    /// Anything else.
    Other,
}

/// The reason of a decision.
pub trait Reason: Copy + Eq + Hash + Debug + Serialize + 'static {
    /// What was decided, in words that all protocols share.
    fn milestone(&self) -> Milestone;

    /// True when it explains what follows it in the same handler; others stand beside it.
    fn leads_on(&self) -> bool {
        self.milestone() != Milestone::Other
    }

    /// Its name in [`super::Profile::reasons`]; empty where it has no sentence there.
    fn key(&self) -> &'static str {
        ""
    }

    /// What that sentence is filled with.
    fn fields(&self) -> Vec<(&'static str, Datum)> {
        Vec::new()
    }

    /// False when the messages around it tell as much.
    fn is_news(&self) -> bool {
        true
    }
}
