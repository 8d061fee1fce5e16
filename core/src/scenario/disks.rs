//! What nodes keep on their disks, and what they do about a disk that returns something else than was written.

use serde::{Deserialize, Serialize};

/// How the nodes of a replicated control plane and their workers use their disks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Disks {
    /// What a node does about corrupted data, which it reads when it restarts.
    pub checksums: Checksums,
    /// Workers keep the result of a task on disk until it is acknowledged, and report it again after a crash.
    pub results: bool,
}

/// The reaction of a control node to a corrupted entry. With any checksums a worker discards a corrupted result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Checksums {
    /// There are no checksums: a node believes what it reads.
    #[default]
    None,
    /// The node stays down.
    Crash,
    /// The node cuts its log before the entry, which may lose committed entries.
    Truncate,
    /// The node fetches the entry from a peer, and stays out of the protocol until then.
    Repair,
}
