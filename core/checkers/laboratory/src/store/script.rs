//! Steps of the script that drives a simulated key-value store: an operation of a client, or a
//! fault.

use super::ConsistencyLevel;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_scenario::is_default;
use switchyard_scenario::{All, DirectedLink};

/// One operation or one fault: `{at: 1s, client: A, write: {x: 1}}`, `{at: 2s, crash: n1}`.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    /// The time of the step. An operation waits until its client is free.
    pub at: Time,
    /// The client of an operation.
    #[serde(default, skip_serializing_if = "is_default")]
    pub client: Option<String>,
    /// Reads a key.
    #[serde(default, skip_serializing_if = "is_default")]
    pub read: Option<String>,
    /// Writes one key.
    #[serde(default, skip_serializing_if = "is_default")]
    pub write: Option<BTreeMap<String, u32>>,
    /// Compares and sets.
    #[serde(default, skip_serializing_if = "is_default")]
    pub cas: Option<Cas>,
    /// Reads and writes several keys at once.
    #[serde(default, skip_serializing_if = "is_default")]
    pub transaction: Option<Transaction>,
    /// The replica that serves a read which need not be linearizable. A random one is chosen by
    /// default.
    #[serde(default, skip_serializing_if = "is_default")]
    pub via: Option<String>,
    /// The consistency level of this read.
    #[serde(default, skip_serializing_if = "is_default")]
    pub consistency: Option<ConsistencyLevel>,
    /// A node or a client stops and loses its memory; a node keeps its disk.
    #[serde(default, skip_serializing_if = "is_default")]
    pub crash: Option<String>,
    /// Restarts a crashed node or client.
    #[serde(default, skip_serializing_if = "is_default")]
    pub restart: Option<String>,
    /// A node or a client pauses; messages to it wait.
    #[serde(default, skip_serializing_if = "is_default")]
    pub pause: Option<String>,
    /// Resumes a paused node or client.
    #[serde(default, skip_serializing_if = "is_default")]
    pub resume: Option<String>,
    /// Cuts the links between different groups. A participant that is in no group keeps all its
    /// links.
    #[serde(default, skip_serializing_if = "is_default")]
    pub partition: Option<Vec<Vec<String>>>,
    /// Cuts every link of one node or client, both ways.
    #[serde(default, skip_serializing_if = "is_default")]
    pub isolate: Option<String>,
    /// Cuts a link, one way.
    #[serde(default, skip_serializing_if = "is_default")]
    pub cut: Option<DirectedLink>,
    /// Delays a link, one way.
    #[serde(default, skip_serializing_if = "is_default")]
    pub slow: Option<LinkDelay>,
    /// Restores every cut or slow link. Written `heal: all`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub heal: Option<All>,
}

/// A compare-and-set.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cas {
    /// The key to update.
    pub key: String,
    /// The expected value, or 0 for a key that was never written.
    pub from: u32,
    /// The new value.
    pub to: u32,
}

/// A transaction that reads and then writes, in one revision.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Transaction {
    /// The keys that are read.
    #[serde(skip_serializing_if = "is_default")]
    pub read: Vec<String>,
    /// The keys that are written, with their values.
    #[serde(skip_serializing_if = "is_default")]
    pub write: BTreeMap<String, u32>,
}

/// An extra delay on one direction of a link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LinkDelay {
    /// The sender, or `all`.
    pub from: String,
    /// The receiver, or `all`.
    pub to: String,
    /// The delay added to each message.
    pub by: Duration,
}

/// A client's operation on the key-value data.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Op {
    Read(String),
    Write(String, u32),
    Cas(Cas),
    Transaction(Transaction),
}

impl Step {
    /// Creates the step in which `client` calls `op`.
    pub(super) fn from_op(at: Time, client: &str, op: Op) -> Self {
        let step = Self { at, client: Some(client.to_owned()), ..Self::default() };
        match op {
            Op::Read(key) => Self { read: Some(key), ..step },
            Op::Write(key, value) => Self { write: Some([(key, value)].into()), ..step },
            Op::Cas(cas) => Self { cas: Some(cas), ..step },
            Op::Transaction(transaction) => Self { transaction: Some(transaction), ..step },
        }
    }

    /// Returns the step's operation, or `None` for a fault.
    pub(super) fn op(&self) -> Option<Op> {
        let write =
            self.write.iter().flatten().map(|(key, value)| Op::Write(key.clone(), *value)).next();
        let others = || {
            self.cas.clone().map(Op::Cas).or_else(|| self.transaction.clone().map(Op::Transaction))
        };
        self.read.clone().map(Op::Read).or(write).or_else(others)
    }

    /// Returns the number of operations and faults in the step. A valid step has exactly one.
    pub(super) fn action_count(&self) -> usize {
        let named =
            [&self.read, &self.crash, &self.restart, &self.pause, &self.resume, &self.isolate];
        let operations = [self.cas.is_some(), self.transaction.is_some()];
        let links = [
            self.partition.is_some(),
            self.cut.is_some(),
            self.slow.is_some(),
            self.heal.is_some(),
        ];
        let present = named.map(Option::is_some).into_iter().chain(operations).chain(links);
        present.filter(|is_present| *is_present).count()
            + self.write.as_ref().map_or(0, BTreeMap::len)
    }
}

impl Op {
    /// Returns the keys that the operation reads.
    pub(super) fn reads(&self) -> &[String] {
        match self {
            Self::Read(key) | Self::Cas(Cas { key, .. }) => std::slice::from_ref(key),
            Self::Write(..) => &[],
            Self::Transaction(transaction) => &transaction.read,
        }
    }

    /// Returns the keys and values that the operation writes if it succeeds.
    pub(super) fn writes(&self) -> Vec<(&String, u32)> {
        match self {
            Self::Read(_) => Vec::new(),
            Self::Write(key, value) | Self::Cas(Cas { key, to: value, .. }) => vec![(key, *value)],
            Self::Transaction(transaction) => {
                transaction.write.iter().map(|(key, value)| (key, *value)).collect()
            }
        }
    }
}
