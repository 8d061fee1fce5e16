//! The messages and timers of Viewstamped Replication.

use crate::profile::{fields, impl_peer_message};
use crate::{Datum, Entries, Index, ProtocolTimer, Suffix, TimerPurpose};
use switchyard_base::ids::ReplicaId;

/// A log or a suffix of one, with its commit number. `C` is the command type and `S` the snapshot
/// type.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct State<C, S> {
    /// The operations.
    pub log: Box<Suffix<C, S>>,
    /// The commit number.
    pub commit: Index,
}

/// A message between replicas of Viewstamped Replication.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[allow(missing_docs)]
pub enum Message<C, S> {
    /// Operations from number `first` on.
    Prepare { view: u64, first: Index, entries: Entries<C>, commit: Index },
    /// The backup has everything up to `op`.
    PrepareOk { view: u64, op: Index },
    /// The primary's heartbeat.
    Commit { view: u64, commit: Index },
    /// The sender has left all views before this one.
    StartViewChange { view: u64 },
    /// The sender's log, for the next primary.
    DoViewChange { view: u64, last_normal_view: u64, state: State<C, S> },
    /// The log with which a view begins.
    StartView { view: u64, state: State<C, S> },
    /// Asks for the operations after `op`.
    GetState { view: u64, op: Index },
    /// The reply to `GetState`.
    NewState { view: u64, state: State<C, S> },
    /// The sender has restarted; `view` is the one on its disk.
    Recovery { view: u64, nonce: u64 },
    /// The reply to `Recovery`, with the log if it comes from the primary.
    RecoveryResponse { view: u64, nonce: u64, state: Option<State<C, S>> },
}

impl<C, S> Message<C, S> {
    pub(crate) fn fields(&self, _sender: ReplicaId) -> Vec<(&'static str, Datum)> {
        match *self {
            Self::Prepare { view, first, commit, .. } => {
                fields!["view": view, "op": first, "commit": commit]
            }
            Self::PrepareOk { view, op } | Self::GetState { view, op } => {
                fields!["view": view, "op": op]
            }
            Self::Commit { view, commit } => fields!["view": view, "commit": commit],
            Self::StartViewChange { view } => fields!["view": view],
            Self::DoViewChange { view, last_normal_view, ref state } => fields![
                "view": view,
                "lastNormalView": last_normal_view,
                "op": state.log.last_index(),
                "commit": state.commit
            ],
            Self::StartView { view, ref state } | Self::NewState { view, ref state } => {
                fields!["view": view, "op": state.log.last_index(), "commit": state.commit]
            }
            Self::Recovery { view, nonce } | Self::RecoveryResponse { view, nonce, .. } => {
                fields!["view": view, "nonce": nonce]
            }
        }
    }

    pub(crate) fn entries(&self) -> Option<(Index, &Entries<C>)> {
        match self {
            Self::Prepare { first, entries, .. } => Some((*first, entries)),
            Self::DoViewChange { state, .. }
            | Self::StartView { state, .. }
            | Self::NewState { state, .. }
            | Self::RecoveryResponse { state: Some(state), .. } => {
                Some(state.log.indexed_entries())
            }
            _ => None,
        }
    }
}

impl_peer_message! {
    // Among the purposes, `Beat` is a heartbeat and `Ask` a request for a new leader or for
    // recovery. pattern => name, purpose, whether a reply grants the request;
    Message::Prepare { .. } => Prepare, Replicate, None;
    Message::PrepareOk { .. } => PrepareOk, Acknowledge, Some(true);
    Message::Commit { .. } => Commit, Beat, None;
    Message::StartViewChange { .. } => StartViewChange, Ask, None;
    Message::DoViewChange { .. } => DoViewChange, Vote, Some(true);
    Message::StartView { .. } => StartView, State, None;
    Message::GetState { .. } => GetState, StateReply, None;
    Message::NewState { .. } => NewState, State, None;
    Message::Recovery { .. } => Recovery, Ask, None;
    Message::RecoveryResponse { .. } => RecoveryResponse, StateReply, None;
}

/// A timer of a Viewstamped Replication replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The start of view 0, which needs no view change.
    Start,
    /// The timeout for hearing from the primary, or for a view change to make progress.
    Failure,
    /// The interval at which the primary sends heartbeats, and a view change or a recovery repeats
    /// its request.
    Heartbeat,
}

impl ProtocolTimer for Timer {
    /// Returns the timer's purpose, in terms that all protocols share.
    fn alarm(&self) -> TimerPurpose {
        match self {
            Self::Start => TimerPurpose::Other,
            Self::Failure => TimerPurpose::Election,
            Self::Heartbeat => TimerPurpose::Heartbeat,
        }
    }
}
