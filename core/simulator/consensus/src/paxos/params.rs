//! The parameters of Paxos, and its entry in the table of control planes.

use super::Mistake;
use crate::common_params::{
    HEARTBEAT_PARAM, NODES_PARAM, SNAPSHOT_ENTRIES_PARAM, TIMEOUT_MAX_PARAM, TIMEOUT_MIN_PARAM,
    reads_param, replicated_config,
};
use crate::protocol_table::{SESSIONS_PARAM, SYNC_PARAM};
use crate::{AnyParams, Capabilities, CommonParams, ControlPlaneConfig, ProtocolParams, Reads};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

/// The entry for Paxos in the table of selectable protocols.
pub const ENTRY: Entry<ControlPlaneConfig> = Entry {
    key: "paxos",
    name: "Paxos",
    summary: "Each value is chosen in two phases: first the leader, which holds a lock, then each batch of its commands.",
    source: "Lamport, Paxos Made Simple (2001), section 2",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: PARAMS,
    build: |values| {
        let values = values.by_key(PARAMS);
        replicated_config(
            values,
            AnyParams::Paxos(Params {
                common: CommonParams::from_values(values),
                mistake: Mistake::from_values(values),
            }),
        )
    },
};

const PARAMS: &[Param] = &[
    NODES_PARAM,
    TIMEOUT_MIN_PARAM,
    TIMEOUT_MAX_PARAM,
    HEARTBEAT_PARAM,
    SNAPSHOT_ENTRIES_PARAM,
    reads_param(Reads::ReadIndex),
    // The disk's write latency.
    SYNC_PARAM,
    SESSIONS_PARAM,
    Mistake::PARAM,
];

/// The parameters of Paxos.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Params {
    /// Timers, compaction and reads.
    pub common: CommonParams,
    /// The deliberate bug to enable, if any.
    pub mistake: Option<Mistake>,
}

impl ProtocolParams for Params {
    fn check(&self) -> Result<(), (&'static str, switchyard_text::Message)> {
        self.common.check()
    }

    /// Returns the minimum and maximum time that a replica waits for a silent leader.
    fn patience(&self) -> [Duration; 2] {
        self.common.timeout
    }

    /// Returns half the minimum timeout, because a candidate must complete both phases within one
    /// timeout.
    fn round_trip_max(&self) -> Duration {
        let [min_timeout, _] = self.common.timeout;
        Duration(min_timeout.0 / 2)
    }

    fn abilities(&self) -> Capabilities {
        Capabilities::default()
    }
}
