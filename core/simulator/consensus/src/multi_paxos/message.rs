//! The messages and timers of Multi-Paxos.

use crate::profile::{fields, impl_peer_message};
use crate::{
    Ballot, Checkpoint, Datum, Entries, Entry, Index, ProtocolTimer, Suffix, TimerPurpose,
};
use switchyard_base::ids::ReplicaId;

/// An instance, and the ballot and value that were accepted in it.
pub type Accepted<C> = (Index, Ballot, Entry<C>);

/// An acceptor's accepted values from some instance on, as reported in a promise.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Report<C, S> {
    /// The checkpoint that replaces the compacted instances.
    pub checkpoint: Option<Checkpoint<S>>,
    /// The accepted instances that are not compacted.
    pub accepted: Vec<Accepted<C>>,
}

/// A message between Multi-Paxos replicas.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[allow(missing_docs)]
pub enum Message<C, S> {
    /// Phase 1a, for every instance from `first` on.
    Prepare { ballot: Ballot, first: Index },
    /// Phase 1b.
    Promise { ballot: Ballot, report: Box<Report<C, S>> },
    /// Phase 2a, for consecutive instances. Also carries the commit index, like `Commit`.
    Accept { ballot: Ballot, first: Index, entries: Entries<C>, commit: Index },
    /// Phase 2b.
    Accepted { ballot: Ballot, first: Index, last: Index },
    /// The leader's heartbeat: every instance up to `commit` is chosen.
    Commit { ballot: Ballot, commit: Index },
    /// Asks for the chosen values from `first` on.
    Learn { first: Index },
    /// Chosen values, as the tail of a log.
    Values(Box<Suffix<C, S>>),
    /// Refuses `ballot`.
    Nack { ballot: Ballot, promised: Ballot },
}

impl<C, S> Message<C, S> {
    pub(crate) fn fields(&self, _sender: ReplicaId) -> Vec<(&'static str, Datum)> {
        match *self {
            Self::Prepare { ballot, first } => fields!["ballot": ballot, "first": first],
            Self::Promise { ballot, ref report } => {
                fields!["ballot": ballot, "accepted": report.accepted.len() as u64]
            }
            Self::Accept { ballot, first, commit, .. } => {
                fields!["ballot": ballot, "first": first, "commit": commit]
            }
            Self::Accepted { ballot, first, last } => {
                fields!["ballot": ballot, "first": first, "last": last]
            }
            Self::Commit { ballot, commit } => fields!["ballot": ballot, "commit": commit],
            Self::Learn { first } => fields!["first": first],
            Self::Values(ref log) => fields!["last": log.last_index()],
            Self::Nack { ballot, promised } => fields!["ballot": ballot, "promised": promised],
        }
    }

    pub(crate) fn entries(&self) -> Option<(Index, &Entries<C>)> {
        match self {
            Self::Accept { first, entries, .. } => Some((*first, entries)),
            Self::Values(log) => Some(log.indexed_entries()),
            _ => None,
        }
    }
}

impl_peer_message! {
    // pattern => name, purpose, whether a reply grants the request; Purposes are common to all
    // protocols: `Ask` seeks support as leader, `Beat` is a heartbeat, `State` transfers state, and
    // `StateReply` includes requests for it.
    Message::Prepare { .. } => Prepare, Ask, None;
    Message::Promise { .. } => Promise, Vote, Some(true);
    Message::Accept { .. } => Accept, Replicate, None;
    Message::Accepted { .. } => Accepted, Acknowledge, Some(true);
    Message::Commit { .. } => Commit, Beat, None;
    Message::Learn { .. } => Learn, StateReply, None;
    Message::Values(_) => Values, State, None;
    Message::Nack { .. } => Nack, Vote, Some(false);
}

/// A timer of a Multi-Paxos replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The timeout for hearing from a leader.
    Failure,
    /// The interval at which a leader sends `Commit` and retransmits the instances that are not yet
    /// chosen.
    Heartbeat,
}

impl ProtocolTimer for Timer {
    /// Returns the timer's protocol-independent purpose.
    fn alarm(&self) -> TimerPurpose {
        match self {
            Self::Failure => TimerPurpose::Election,
            Self::Heartbeat => TimerPurpose::Heartbeat,
        }
    }
}
