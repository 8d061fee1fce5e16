//! The messages and timers of Zab.

use crate::profile::kinds;
use crate::{Alarm, Datum, Entries, Index, Named, Suffix, Term};
use serde::Serialize;
use switchyard_base::ids::ReplicaId;

/// The name of a transaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "serde", derive(serde::Deserialize))]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Zxid {
    /// The epoch in which it was proposed.
    pub epoch: Term,
    /// Its number in that epoch, from 1.
    pub counter: u64,
}

impl Zxid {
    /// The zxid of the transaction that comes `count` after this one, in `epoch`.
    #[must_use]
    pub fn plus(self, epoch: Term, count: usize) -> Self {
        Self { epoch, counter: if self.epoch == epoch { self.counter } else { 0 } + count as u64 }
    }
}

impl From<Zxid> for Datum {
    fn from(zxid: Zxid) -> Self {
        Self::Text(format!("{}.{}", zxid.epoch, zxid.counter))
    }
}

/// A candidate. Of two votes the greater is the better.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(Serialize, serde::Deserialize))]
pub struct Vote {
    /// Its current epoch.
    pub epoch: Term,
    /// Its last transaction.
    pub zxid: Zxid,
    /// The candidate.
    pub id: ReplicaId,
}

/// A whole history.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(Serialize, serde::Deserialize))]
pub struct History<C, S> {
    /// Its transactions.
    pub log: Box<Suffix<C, S>>,
    /// The last of them.
    pub last: Zxid,
}

/// A message. Names in capitals are those of the DSN paper.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(Serialize, serde::Deserialize))]
#[allow(missing_docs)]
pub enum Message<C, S> {
    /// Fast leader election.
    Vote { round: u64, vote: Vote },
    /// A leader's answer to a vote.
    Leading,
    /// The sender was told to lead, and the election is skipped. It stands for the paper's leader oracle.
    Nominate,
    /// CEPOCH.
    FollowerInfo { accepted_epoch: Term },
    /// NEWEPOCH.
    NewEpoch { epoch: Term },
    /// ACK-E.
    AckEpoch { epoch: Term, current_epoch: Term, history: History<C, S> },
    /// NEWLEADER.
    NewLeader { epoch: Term, history: History<C, S> },
    /// ACK-LD, for a history that ends at `last`.
    AckNewLeader { epoch: Term, last: Index },
    /// COMMIT-LD.
    CommitLeader { epoch: Term, commit: Index },
    /// Transactions from `zxid` on.
    Propose { zxid: Zxid, entries: Entries<C> },
    /// Everything up to `zxid` is durable.
    Ack { zxid: Zxid },
    /// Everything up to `zxid` is committed.
    Commit { zxid: Zxid },
    /// The leader's heartbeat.
    Ping { epoch: Term, last: Index, commit: Index },
    /// Its answer.
    Pong { epoch: Term, last: Index },
}

kinds! {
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

/// A timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// No leader was heard, or a phase made no progress.
    Failure,
    /// A vote with a majority has met no better one.
    Settle,
    /// A leader pings; a replica without one repeats its vote.
    Heartbeat,
    /// A leader counts the followers that it has heard.
    Quorum,
}

impl Named for Timer {
    fn alarm(&self) -> Alarm {
        match self {
            Self::Failure => Alarm::Election,
            Self::Heartbeat => Alarm::Heartbeat,
            Self::Settle | Self::Quorum => Alarm::Other,
        }
    }
}
