//! The events of data corruption on disks.

use serde::{Deserialize, Serialize};
use switchyard_base::ids::{NodeId, ReplicaId, TaskId};

/// An event about corrupted data. `index` is a log index on the control node where the event
/// occurs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "event", rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum DiskEvent {
    /// The disk silently corrupted a log entry.
    EntryCorrupted { index: u64 },
    /// A node without checksums read a corrupted entry and treats it as valid.
    EntryMisread { index: u64 },
    /// A starting node detected corruption. `index` is the first corrupted entry.
    ChecksumFailed { index: u64, reaction: ChecksumPolicy },
    /// The node removed `entries` entries from its log, starting at `index`.
    LogTruncated { index: u64, entries: u64 },
    /// A peer's copy replaced the corrupted entry.
    EntryRepaired { index: u64, from: ReplicaId },
    /// A peer's snapshot replaced the log up to `index`.
    SnapshotFetched { index: u64, from: ReplicaId },
    /// The leader does not have the corrupted entry, so it was never committed.
    EntryUncommitted { index: u64, leader: ReplicaId },
    /// A worker's disk silently corrupted `results` task results.
    ResultsCorrupted { node: NodeId, results: u32 },
    /// A starting worker detected a corrupted result, and does not report it.
    ResultDiscarded { task: TaskId, node: NodeId },
    /// The control plane recorded the task as completed with a corrupted result.
    WrongResultAccepted { task: TaskId, node: NodeId },
}

/// A message between control nodes about a corrupted entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum RepairMessage {
    /// A request for an intact copy of an entry.
    RepairRequest,
    /// A reply with the entry, a snapshot that contains it, or a notice that it was never
    /// committed.
    RepairReply,
}

impl DiskEvent {
    /// Returns the task that the event concerns, if any.
    pub fn task(&self) -> Option<TaskId> {
        match *self {
            Self::ResultDiscarded { task, .. } | Self::WrongResultAccepted { task, .. } => {
                Some(task)
            }
            _ => None,
        }
    }
}

/// Checksum policy: a control node's reaction to a corrupted log entry. With any value but `none`,
/// a worker discards a corrupted result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", schemars(rename = "Checksums"))]
pub enum ChecksumPolicy {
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
