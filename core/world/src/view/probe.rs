//! The metrics of a control plane, as measured by the probe of [`switchyard_scenario::Compare`].

use serde::Serialize;
use switchyard_base::clock::Time;

/// Availability and cost since the probe's first answer. Times in seconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ProbeFigures {
    /// Writes that were answered.
    pub answered: u64,
    /// The longest outage: from the sending of a write that got no answer in time to the next answer.
    pub longest_outage: f64,
    /// All outages together.
    pub total_outage: f64,
    /// The last outage, or the one that is going on.
    pub last_outage: f64,
    /// True while an outage is going on.
    pub unavailable: bool,
    /// Messages between control nodes for each committed command, heartbeats and elections included.
    pub messages: f64,
    /// Disk writes of all control nodes for each committed command.
    pub disk_writes: f64,
    /// The mean time to an answer that came in time, without the client's own way, in mean round trips between control nodes.
    pub round_trips: f64,
    /// Answered writes that a later leader does not have.
    pub lost: u64,
    /// True once safety is violated.
    pub broken: bool,
    /// The last time that the leader was struck by a fault.
    pub failover: Option<Failover>,
}

/// The way from a fault of the leader to the next answer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Failover {
    /// When the leader crashed, froze or was cut off.
    pub fault: Time,
    /// When another node first was a pre-candidate, a candidate, and the leader.
    pub phases: [Option<Time>; 3],
    /// When a write that was sent after the fault was first answered.
    pub answered: Option<Time>,
}
