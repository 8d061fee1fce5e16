//! The metrics of a control plane, as measured by the probe: a client that sends writes while
//! consensus protocols are compared ([`switchyard_scenario::Compare`]).

use super::serialize_with_nulls;
use serde::Serialize;
use switchyard_base::clock::Time;

/// Availability and cost since the probe's first answer. Times in seconds.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "ProbeFigures"))]
pub struct ProbeMetrics {
    /// Writes that were answered.
    pub answered: u64,
    /// The longest outage: from the sending of a write that got no answer in time to the next
    /// answer.
    pub longest_outage: f64,
    /// The total duration of all outages.
    pub total_outage: f64,
    /// The duration of the latest outage, which may be ongoing.
    pub last_outage: f64,
    /// Whether an outage is ongoing.
    pub unavailable: bool,
    /// Messages between control nodes for each committed command, heartbeats and elections
    /// included.
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub messages: f64,
    /// Disk writes of all control nodes for each committed command.
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub disk_writes: f64,
    /// The mean latency of writes that were answered in time (or of the late ones, if there are no
    /// others), excluding the client's own network delay, in units of the mean round trip between
    /// control nodes.
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub round_trips: f64,
    /// Answered writes that a later leader does not have.
    pub lost: u64,
    /// Whether safety has been violated.
    pub broken: bool,
    /// The timeline of the most recent leader fault.
    pub failover: Option<Failover>,
}

serialize_with_nulls!(ProbeMetrics as probe {
    answered, longest_outage, total_outage, last_outage, unavailable,
    messages if probe.messages > 0.0 || probe.has_measured_commands(),
    disk_writes if probe.disk_writes > 0.0 || probe.has_measured_commands(),
    round_trips if probe.round_trips > 0.0 || probe.has_measured_commands(),
    lost, broken, failover,
});

impl ProbeMetrics {
    /// Returns whether a cost per command of 0 was measured. It is not if nothing was acknowledged,
    /// or if an outage has left no command after the warm-up.
    #[doc(hidden)]
    pub fn has_measured_commands(&self) -> bool {
        self.answered > 0 && (!self.unavailable || self.messages + self.disk_writes > 0.0)
    }
}

/// The timeline from a fault of the leader to the next answered write.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Failover {
    /// The time at which the leader crashed, froze or was cut off.
    pub fault: Time,
    /// The times at which another node first became a pre-candidate, a candidate, and the leader.
    pub phases: [Option<Time>; 3],
    /// The time of the first answer to a write that was sent after the fault.
    pub answered: Option<Time>,
}
