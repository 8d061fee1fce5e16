//! The messages and timers of primary-backup.

use crate::profile::{fields, impl_peer_message};
use crate::{Datum, Entries, Index, ProtocolTimer, ReplicaSet, Suffix, Term, TimerPurpose};
use switchyard_base::ids::ReplicaId;

/// A numbered assignment of the primary and its backups, which are the servers that hold the state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct View {
    /// The view number, counted from 1.
    pub number: Term,
    /// The primary; `None` before the first view.
    pub primary: Option<ReplicaId>,
    /// The backups.
    pub backups: ReplicaSet,
}

impl View {
    /// Returns the primary and the backups.
    pub fn members(&self) -> ReplicaSet {
        self.primary.map_or(self.backups, |primary| self.backups.with(primary))
    }
}

/// A message between primary-backup servers, or between a server and the view service. `C` is a
/// command and `S` a snapshot of the state machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[allow(missing_docs)]
pub enum Message<C, S> {
    /// A server is alive and has the state of `view`.
    Ping { view: Term, ping: u64 },
    /// The view service's reply to the ping with the number `ping`.
    View { view: View, lease: bool, ping: u64 },
    /// The primary's whole state.
    Sync { view: View, log: Box<Suffix<C, S>>, commit: Index },
    /// A backup's confirmation that the state from `Sync` is durable.
    Synced { view: Term },
    /// Writes from index `first` on.
    Replicate { view: Term, first: Index, entries: Entries<C>, commit: Index },
    /// A backup's confirmation that everything up to `index` is durable.
    Replicated { view: Term, index: Index },
    /// A rejection of the primary of a view before `view`. When sent to the primary of `view`
    /// itself, it reports that the sender's state is out of date.
    Stale { view: Term },
}

impl<C, S> Message<C, S> {
    pub(crate) fn fields(&self, _sender: ReplicaId) -> Vec<(&'static str, Datum)> {
        match *self {
            Self::Ping { view, .. } | Self::Synced { view } | Self::Stale { view } => {
                fields!["view": view]
            }
            Self::View { view, lease, .. } => fields![
                "view": view.number,
                "primary": view.primary.map_or(ReplicaSet::EMPTY.into(), Datum::from),
                "backups": view.backups,
                "lease": lease
            ],
            Self::Sync { view, ref log, commit } => {
                fields!["view": view.number, "last": log.last_index(), "commit": commit]
            }
            Self::Replicate { view, first, commit, .. } => {
                fields!["view": view, "first": first, "commit": commit]
            }
            Self::Replicated { view, index } => fields!["view": view, "index": index],
        }
    }

    pub(crate) fn entries(&self) -> Option<(Index, &Entries<C>)> {
        match self {
            Self::Replicate { first, entries, .. } => Some((*first, entries)),
            Self::Sync { log, .. } => Some(log.indexed_entries()),
            _ => None,
        }
    }
}

impl_peer_message! {
    // pattern => name, protocol-independent purpose (`Beat` is a heartbeat, `State` a state
    // transfer), whether a reply grants the request;
    Message::Ping { .. } => Ping, Beat, None;
    Message::View { .. } => View, Acknowledge, None;
    Message::Sync { .. } => Sync, State, None;
    Message::Synced { .. } => Synced, StateReply, Some(true);
    Message::Replicate { .. } => Replicate, Replicate, None;
    Message::Replicated { .. } => Replicated, Acknowledge, Some(true);
    Message::Stale { .. } => Stale, Acknowledge, Some(false);
}

/// A timer of a primary-backup server or of the view service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The interval at which a server pings the view service.
    Ping,
    /// The expiry of the lease that may have been granted for the ping with this number.
    Hold(u64),
    /// The interval at which the view service checks whether the view must change.
    Tick,
    /// The expiry of the last lease that the view service granted.
    Lease,
    /// The view service's timeout for hearing from this server, which is as long as a lease.
    Silent(ReplicaId),
}

impl ProtocolTimer for Timer {
    /// Returns the protocol-independent purpose of the timer.
    fn alarm(&self) -> TimerPurpose {
        match self {
            Self::Ping => TimerPurpose::Heartbeat,
            Self::Hold(_) => TimerPurpose::Expiry,
            Self::Tick | Self::Lease | Self::Silent(_) => TimerPurpose::Other,
        }
    }
}
