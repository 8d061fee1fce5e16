//! The limit on the tasks in memory, and the order in which the others are admitted.

use serde::{Deserialize, Serialize};

/// A limit on the tasks that are in memory at once, as in a batch system. A task stays in memory
/// until it ends, also during I/O. The time before its admission counts as waiting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Multiprogramming {
    /// Maximum number of tasks in memory, on all nodes together: 1 to 1000.
    pub limit: u32,
    /// Order in which waiting tasks enter memory.
    #[serde(default)]
    pub admission: AdmissionOrder,
}

/// The order in which tasks enter memory.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum AdmissionOrder {
    /// First come, first served.
    #[default]
    Fcfs,
    /// Shortest job first.
    Sjf,
    /// Highest response ratio next.
    Hrrn,
    /// Highest priority first, with the parameters of `policies.queue` if that is `priority`.
    Priority,
}

impl Multiprogramming {
    /// The largest valid limit.
    pub const LIMIT_MAX: u32 = 1_000;

    /// Creates a limit of `limit` tasks.
    pub fn new(limit: u32, admission: AdmissionOrder) -> Self {
        Self { limit, admission }
    }

    /// Returns whether `limit` is from 1 to [`Self::LIMIT_MAX`].
    pub fn is_valid_limit(limit: u32) -> bool {
        (1..=Self::LIMIT_MAX).contains(&limit)
    }
}

impl AdmissionOrder {
    /// All orders.
    pub const ALL: &[Self] = &[Self::Fcfs, Self::Sjf, Self::Hrrn, Self::Priority];

    /// Returns the order's name in files, which is also the key of its queue discipline.
    pub fn key(self) -> &'static str {
        match self {
            Self::Fcfs => "fcfs",
            Self::Sjf => "sjf",
            Self::Hrrn => "hrrn",
            Self::Priority => "priority",
        }
    }

    /// Returns the order whose [`Self::key`] is `key`.
    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|order| order.key() == key)
    }
}
