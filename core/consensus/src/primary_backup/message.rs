//! The messages and timers of primary-backup.

use crate::profile::kinds;
use crate::{Alarm, Entries, Index, Named, ReplicaSet, Suffix, Term};
use switchyard_base::ids::ReplicaId;

/// Which servers hold the state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct View {
    /// Counted from 1.
    pub number: Term,
    /// `None` before the first view.
    pub primary: Option<ReplicaId>,
    /// The backups.
    pub backups: ReplicaSet,
}

impl View {
    /// The primary and the backups.
    pub fn members(&self) -> ReplicaSet {
        self.primary.map_or(self.backups, |primary| self.backups.with(primary))
    }
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[allow(missing_docs)]
pub enum Message<C, S> {
    /// A server is alive and has the state of `view`.
    Ping { view: Term, ping: u64 },
    /// The service's answer to that ping.
    View { view: View, lease: bool, ping: u64 },
    /// The primary's whole state.
    Sync { view: View, log: Box<Suffix<C, S>>, commit: Index },
    /// It is durable.
    Synced { view: Term },
    /// Writes from index `first` on.
    Replicate { view: Term, first: Index, entries: Entries<C>, commit: Index },
    /// Everything up to `index` is durable.
    Replicated { view: Term, index: Index },
    /// Refuses a primary of an earlier view. To the primary of `view`, it says that the sender's state is out of date.
    Stale { view: Term },
}

kinds! {
    Message::Ping { .. } => Ping, Beat, None;
    Message::View { .. } => View, Acknowledge, None;
    Message::Sync { .. } => Sync, State, None;
    Message::Synced { .. } => Synced, StateReply, Some(true);
    Message::Replicate { .. } => Replicate, Replicate, None;
    Message::Replicated { .. } => Replicated, Acknowledge, Some(true);
    Message::Stale { .. } => Stale, Acknowledge, Some(false);
}

/// A timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A server pings.
    Ping,
    /// The lease that this ping may have earned is over.
    Hold(u64),
    /// The service looks whether the view has to change.
    Tick,
    /// The last lease that the service gave is over.
    Lease,
    /// The service has not heard this server for the length of a lease.
    Silent(ReplicaId),
}

impl Named for Timer {
    fn alarm(&self) -> Alarm {
        match self {
            Self::Ping => Alarm::Heartbeat,
            Self::Hold(_) => Alarm::Expiry,
            Self::Tick | Self::Lease | Self::Silent(_) => Alarm::Other,
        }
    }
}
