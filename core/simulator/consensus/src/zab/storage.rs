//! The persistent state of Zab (ZooKeeper's atomic broadcast), and the writes that change it.

use super::Zxid;
use crate::{Edit, Journal, Term, Value};

/// A replica's durable state, for commands `C` and state machine snapshots `S`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(
    feature = "serde",
    serde(bound(deserialize = "C: Clone + serde::Deserialize<'de>, S: serde::Deserialize<'de>"))
)]
pub struct Storage<C, S> {
    /// The latest epoch that the replica has accepted from a prospective leader.
    pub accepted_epoch: Term,
    /// The epoch of the latest leader with which the replica has synchronized.
    pub current_epoch: Term,
    /// The transactions that the replica has accepted.
    pub history: Journal<C, S>,
    /// The ID of the last transaction in the history.
    pub last_zxid: Zxid,
}

impl<C, S> Default for Storage<C, S> {
    fn default() -> Self {
        Self {
            accepted_epoch: Term(0),
            current_epoch: Term(0),
            history: Journal::default(),
            last_zxid: Zxid::default(),
        }
    }
}

/// A change of the storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Write<C, S> {
    /// The promise of an epoch.
    Promise(Term),
    /// The current epoch, the last zxid and an edit of the history, in one step.
    History(Term, Zxid, Edit<C, S>),
}

impl<C: Value, S: Value> Storage<C, S> {
    pub(super) fn write(&mut self, write: Write<C, S>) {
        match write {
            Write::Promise(epoch) => self.accepted_epoch = epoch,
            Write::History(epoch, zxid, edit) => {
                self.accepted_epoch = self.accepted_epoch.max(epoch);
                self.current_epoch = epoch;
                self.last_zxid = zxid;
                self.history.edit(edit);
            }
        }
    }
}
