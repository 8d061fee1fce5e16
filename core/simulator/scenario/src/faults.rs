//! Random fault injection in a scenario.

use serde::{Deserialize, Serialize};
use switchyard_base::clock::{Duration, Time};

/// Random fault injection.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Faults {
    /// Fault rates by kind, in faults per second.
    pub random: FaultRates,
    /// End time of fault injection, at which all remaining faults are repaired.
    pub until: Time,
    /// Mean duration of a fault. Default 1 s.
    #[serde(default = "one_second", skip_serializing_if = "is_one_second")]
    pub length: Duration,
}

/// Fault rates by kind, each from 0 to 100 faults per second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct FaultRates {
    /// Crashes of a control node per second, each followed by a restart. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub crash: f64,
    /// Pauses of a control node per second, each followed by a resume. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub pause: f64,
    /// Crashes of a worker per second, each followed by a restart. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub worker_crash: f64,
    /// Network partitions per second, each splitting the control nodes into 2 groups. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub partition: f64,
    /// One-way link cuts between 2 control nodes, per second. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub cut: f64,
    /// Forced election timeouts per second: a control node starts an election. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub timeout: f64,
    /// Leadership transfers to a random control node, per second. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub transfer: f64,
    /// Link impairments per second: a one-way link between 2 control nodes loses, duplicates and
    /// delays messages. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub impair: f64,
    /// Clock drifts per second: a control node's clock runs at 0.8 to 1.25 times its rate.
    /// Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub drift: f64,
    /// Full disks per second: a control node's disk temporarily accepts no writes. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub fill_disk: f64,
    /// Slow disks per second: a control node's disk takes up to 100 ms per write. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub slow_disk: f64,
    /// Forced snapshots per second: a control node takes a snapshot and compacts its log.
    /// Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub snapshot: f64,
    /// Slow control nodes per second: a node takes up to 50 ms per message and timer. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub slow: f64,
    /// Isolations per second: a control node or worker is cut off from all its peers. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub isolate: f64,
    /// Membership changes per second: the set of voters changes, and is later restored. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub membership: f64,
    /// Lying disks per second: a control node's next crash loses up to 16 writes that were reported
    /// as durable, which may violate safety. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub lying_disk: f64,
    /// Disk corruptions per second (Raft only): 1 of the last 16 log entries of a control node is
    /// corrupted, which shows at its next restart. Default 0.
    #[serde(skip_serializing_if = "super::is_zero")]
    pub corrupt_disk: f64,
}

impl FaultRates {
    /// Returns the name and rate of each kind of fault.
    pub fn named_rates(&self) -> [(&'static str, f64); 17] {
        [
            ("crash", self.crash),
            ("pause", self.pause),
            ("worker_crash", self.worker_crash),
            ("partition", self.partition),
            ("cut", self.cut),
            ("timeout", self.timeout),
            ("transfer", self.transfer),
            ("impair", self.impair),
            ("drift", self.drift),
            ("fill_disk", self.fill_disk),
            ("slow_disk", self.slow_disk),
            ("snapshot", self.snapshot),
            ("slow", self.slow),
            ("isolate", self.isolate),
            ("membership", self.membership),
            ("lying_disk", self.lying_disk),
            ("corrupt_disk", self.corrupt_disk),
        ]
    }
}

const fn one_second() -> Duration {
    Duration::SECOND
}

fn is_one_second(length: &Duration) -> bool {
    *length == Duration::SECOND
}
