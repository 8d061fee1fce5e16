//! The events of disks that corrupt what they hold.

use serde::{Deserialize, Serialize};
use switchyard_base::ids::{NodeId, ReplicaId, TaskId};

/// An event about corrupted data. `index` is a place in the log of the control node where it happens.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "event", rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum DiskEvent {
    /// The disk corrupted an entry. The node does not know.
    EntryCorrupted { index: u64 },
    /// A node without checksums read a corrupted entry, and believes it.
    EntryMisread { index: u64 },
    /// A node that starts found a corrupted entry; this is the first.
    ChecksumFailed { index: u64, reaction: Checksums },
    /// The node cut so many entries off its log, from this one on.
    LogTruncated { index: u64, entries: u64 },
    /// A peer's copy replaced the corrupted entry.
    EntryRepaired { index: u64, from: ReplicaId },
    /// A peer's snapshot replaced the log up to this entry.
    SnapshotFetched { index: u64, from: ReplicaId },
    /// The leader does not have the corrupted entry, so it was never committed.
    EntryUncommitted { index: u64, leader: ReplicaId },
    /// A worker's disk corrupted so many results. The worker does not know.
    ResultsCorrupted { node: NodeId, results: u32 },
    /// A worker that starts found a corrupted result, and does not report it.
    ResultDiscarded { task: TaskId, node: NodeId },
    /// The ledger recorded the task as done with a corrupted result.
    WrongResultAccepted { task: TaskId, node: NodeId },
}

/// A message between control nodes about a corrupted entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum RepairMessage {
    /// Who has this entry?
    RepairRequest,
    /// The entry, a snapshot that contains it, or that it was never committed.
    RepairReply,
}

impl DiskEvent {
    /// The task that it is about.
    pub fn task(&self) -> Option<TaskId> {
        match *self {
            Self::ResultDiscarded { task, .. } | Self::WrongResultAccepted { task, .. } => Some(task),
            _ => None,
        }
    }
}

/// Checksum policy: a control node's reaction to a corrupted log entry. With any value but `none`, a worker discards a
/// corrupted result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Checksums {
    /// No checksums: the node uses the corrupted entry without noticing.
    #[default]
    None,
    /// The node stays down.
    Crash,
    /// The node truncates its log before the entry, which may lose committed entries.
    Truncate,
    /// The node fetches the entry from a peer, and stays out of the protocol until then.
    Repair,
}
