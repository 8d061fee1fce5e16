//! The messages and timers of Zab.

use crate::profile::{fields, impl_peer_message};
use crate::{Datum, Entries, Index, ProtocolTimer, Suffix, Term, TimerPurpose};
use serde::Serialize;
use switchyard_base::ids::ReplicaId;

/// A ZooKeeper transaction ID.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "serde", derive(serde::Deserialize))]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Zxid {
    /// The epoch in which the transaction was proposed.
    pub epoch: Term,
    /// The transaction's number within its epoch, counted from 1.
    pub counter: u64,
}

impl Zxid {
    /// Returns the zxid that comes `count` transactions after this one, in `epoch`. The counter
    /// restarts if the epoch differs.
    #[must_use]
    pub fn plus(self, epoch: Term, count: usize) -> Self {
        Self { epoch, counter: if self.epoch == epoch { self.counter } else { 0 } + count as u64 }
    }
}

impl From<Zxid> for Datum {
    /// Converts the ID to a field value for display.
    fn from(zxid: Zxid) -> Self {
        Self::Text(format!("{}.{}", zxid.epoch, zxid.counter))
    }
}

/// A vote for a candidate. Votes are ordered so that the greater one is the better.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(Serialize, serde::Deserialize))]
pub struct Vote {
    /// The candidate's current epoch.
    pub epoch: Term,
    /// The candidate's last transaction.
    pub zxid: Zxid,
    /// The candidate.
    pub id: ReplicaId,
}

/// A replica's complete transaction history, with commands `C` and snapshot state `S`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(Serialize, serde::Deserialize))]
pub struct History<C, S> {
    /// The transactions.
    pub log: Box<Suffix<C, S>>,
    /// The ID of the last transaction.
    pub last: Zxid,
}

/// A message between replicas. Names in capitals are those of the Zab paper (DSN 2011).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(Serialize, serde::Deserialize))]
#[allow(missing_docs)]
pub enum Message<C, S> {
    /// A vote in the fast leader election.
    Vote { round: u64, vote: Vote },
    /// A leader's answer to a vote.
    Leading,
    /// An announcement that the host has chosen the sender to lead, which skips the election.
    /// Models the paper's leader oracle.
    Nominate,
    /// A follower's last promised epoch, sent to its prospective leader (CEPOCH).
    FollowerInfo { accepted_epoch: Term },
    /// The prospective leader's proposal of a new epoch (NEWEPOCH).
    NewEpoch { epoch: Term },
    /// A follower's promise of the new epoch, with its history (ACK-E).
    AckEpoch { epoch: Term, current_epoch: Term, history: History<C, S> },
    /// The history that followers must adopt for the new epoch (NEWLEADER).
    NewLeader { epoch: Term, history: History<C, S> },
    /// A follower's acknowledgement of a history that ends at `last` (ACK-LD).
    AckNewLeader { epoch: Term, last: Index },
    /// The leader's instruction to commit the adopted history up to `commit` (COMMIT-LD).
    CommitLeader { epoch: Term, commit: Index },
    /// Transactions from `zxid` on.
    Propose { zxid: Zxid, entries: Entries<C> },
    /// Everything up to `zxid` is durable.
    Ack { zxid: Zxid },
    /// Everything up to `zxid` is committed.
    Commit { zxid: Zxid },
    /// The leader's heartbeat.
    Ping { epoch: Term, last: Index, commit: Index },
    /// The reply to `Ping`.
    Pong { epoch: Term, last: Index },
}

impl<C, S> Message<C, S> {
    pub(crate) fn fields(&self, _sender: ReplicaId) -> Vec<(&'static str, Datum)> {
        match *self {
            Self::Vote { round, vote } => fields![
                "round": round,
                "candidate": vote.id,
                "epoch": vote.epoch,
                "zxid": vote.zxid
            ],
            Self::Leading | Self::Nominate => fields![],
            Self::FollowerInfo { accepted_epoch } => fields!["acceptedEpoch": accepted_epoch],
            Self::NewEpoch { epoch } => fields!["epoch": epoch],
            Self::AckEpoch { epoch, current_epoch, ref history } => {
                fields!["epoch": epoch, "currentEpoch": current_epoch, "lastZxid": history.last]
            }
            Self::NewLeader { epoch, ref history } => {
                fields!["epoch": epoch, "lastZxid": history.last]
            }
            Self::AckNewLeader { epoch, last } | Self::Pong { epoch, last } => {
                fields!["epoch": epoch, "last": last]
            }
            Self::CommitLeader { epoch, commit } => fields!["epoch": epoch, "commit": commit],
            Self::Propose { zxid, .. } | Self::Ack { zxid } | Self::Commit { zxid } => {
                fields!["zxid": zxid]
            }
            Self::Ping { epoch, last, commit } => {
                fields!["epoch": epoch, "last": last, "commit": commit]
            }
        }
    }

    pub(crate) fn entries(&self) -> Option<(Index, &Entries<C>)> {
        match self {
            // A proposal gives only the position within its epoch.
            Self::Propose { zxid, entries } => Some((Index(zxid.counter), entries)),
            Self::AckEpoch { history, .. } | Self::NewLeader { history, .. } => {
                Some(history.log.indexed_entries())
            }
            _ => None,
        }
    }
}

impl_peer_message! {
    // pattern => name, purpose, whether a reply grants the request; Among the purposes, `Ask` seeks
    // support for a leader, `Vote` answers that, `State` transfers state, and `Beat` is a heartbeat
    // or commit notice.
    Message::Vote { .. } => Vote, Ask, None;
    Message::Leading => Leading, Vote, None;
    Message::Nominate => Nominate, Ask, None;
    Message::FollowerInfo { .. } => FollowerInfo, Vote, Some(true);
    Message::NewEpoch { .. } => NewEpoch, Ask, None;
    Message::AckEpoch { .. } => AckEpoch, Vote, Some(true);
    Message::NewLeader { .. } => NewLeader, State, None;
    Message::AckNewLeader { .. } => AckNewLeader, StateReply, Some(true);
    Message::CommitLeader { .. } => CommitLeader, Beat, None;
    Message::Propose { .. } => Propose, Replicate, None;
    Message::Ack { .. } => Ack, Acknowledge, Some(true);
    Message::Commit { .. } => Commit, Beat, None;
    Message::Ping { .. } => Ping, Beat, None;
    Message::Pong { .. } => Pong, Acknowledge, None;
}

/// A timer of a Zab replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The timeout for hearing from a leader, or for a phase to make progress.
    Failure,
    /// The delay after which a vote with a majority becomes final, unless a better vote arrives.
    Settle,
    /// The interval at which a leader pings, and a replica without a leader repeats its vote.
    Heartbeat,
    /// The interval at which a leader checks that it has heard from a quorum.
    Quorum,
}

impl ProtocolTimer for Timer {
    /// Returns the timer's protocol-independent purpose.
    fn alarm(&self) -> TimerPurpose {
        match self {
            Self::Failure => TimerPurpose::Election,
            Self::Heartbeat => TimerPurpose::Heartbeat,
            Self::Settle | Self::Quorum => TimerPurpose::Other,
        }
    }
}
