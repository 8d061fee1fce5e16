//! The messages and timers of Paxos.

use crate::profile::{fields, impl_peer_message};
use crate::{Ballot, Datum, Entries, Index, ProtocolTimer, Suffix, TimerPurpose};
use switchyard_base::ids::ReplicaId;

/// A message of single-decree Paxos (Lamport's Synod protocol) over values `V`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[allow(missing_docs)]
pub enum Synod<V> {
    /// Phase 1a.
    Prepare { ballot: Ballot },
    /// Phase 1b.
    Promise { ballot: Ballot, accepted: Option<(Ballot, V)> },
    /// Phase 2a.
    Accept { ballot: Ballot, value: V },
    /// Phase 2b.
    Accepted { ballot: Ballot },
    /// A majority has accepted `value` in one ballot.
    Chosen { value: V },
    /// Refuses `ballot`.
    Nack { ballot: Ballot, promised: Ballot },
}

/// A message between Paxos replicas. The replica that acts as leader is called the lock holder.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[allow(missing_docs)]
pub enum Message<C, S> {
    /// A message for the decree at this log index.
    Synod(Index, Synod<Entries<C>>),
    /// The lock holder's heartbeat, with the last index of its log.
    Alive { lock: Ballot, last: Index },
    /// Asks for the chosen values after `last`.
    Learn { last: Index },
    /// Chosen values.
    Values(Box<Suffix<C, S>>),
}

impl<C, S> Message<C, S> {
    pub(crate) fn fields(&self, _sender: ReplicaId) -> Vec<(&'static str, Datum)> {
        match *self {
            Self::Synod(decree, Synod::Promise { ballot, accepted: Some((accepted, _)) }) => {
                fields!["decree": decree, "ballot": ballot, "accepted": accepted]
            }
            Self::Synod(
                decree,
                Synod::Prepare { ballot }
                | Synod::Promise { ballot, .. }
                | Synod::Accept { ballot, .. }
                | Synod::Accepted { ballot },
            ) => {
                fields!["decree": decree, "ballot": ballot]
            }
            Self::Synod(decree, Synod::Chosen { .. }) => fields!["decree": decree],
            Self::Synod(decree, Synod::Nack { ballot, promised }) => {
                fields!["decree": decree, "ballot": ballot, "promised": promised]
            }
            Self::Alive { lock, last } => fields!["lock": lock, "last": last],
            Self::Learn { last } => fields!["last": last],
            Self::Values(ref log) => fields!["last": log.last_index()],
        }
    }

    pub(crate) fn entries(&self) -> Option<(Index, &Entries<C>)> {
        match self {
            Self::Synod(first, Synod::Accept { value, .. } | Synod::Chosen { value }) => {
                Some((*first, value))
            }
            Self::Values(log) => Some(log.indexed_entries()),
            _ => None,
        }
    }
}

impl_peer_message! {
    // pattern => name, purpose, whether a reply grants the request;
    Message::Synod(_, Synod::Prepare { .. }) => Prepare, Ask, None;
    Message::Synod(_, Synod::Promise { .. }) => Promise, Vote, Some(true);
    Message::Synod(_, Synod::Accept { .. }) => Accept, Replicate, None;
    Message::Synod(_, Synod::Accepted { .. }) => Accepted, Acknowledge, Some(true);
    Message::Synod(_, Synod::Chosen { .. }) => Chosen, Replicate, None;
    Message::Synod(_, Synod::Nack { .. }) => Nack, Vote, Some(false);
    Message::Alive { .. } => Alive, Beat, None;
    Message::Learn { .. } => Learn, StateReply, None;
    Message::Values(_) => Values, State, None;
}

/// A timer of a Paxos replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The timeout for hearing from the lock holder, or for an attempt to acquire the lock.
    Failure,
    /// The delay after which a lock holder that was outbid tries a higher ballot.
    Retry,
    /// The interval at which a proposer retransmits unanswered requests and the lock holder sends
    /// `Alive`.
    Heartbeat,
}

impl ProtocolTimer for Timer {
    /// Returns the timer's protocol-independent purpose.
    fn alarm(&self) -> TimerPurpose {
        match self {
            Self::Failure => TimerPurpose::Election,
            Self::Retry => TimerPurpose::Other,
            Self::Heartbeat => TimerPurpose::Heartbeat,
        }
    }
}
