//! The parameters of Viewstamped Replication, and its entry in the table of control planes.

use super::Mistake;
use crate::common_params::{
    HEARTBEAT_PARAM, NODES_PARAM, SNAPSHOT_ENTRIES_PARAM, TIMEOUT_MAX_PARAM, TIMEOUT_MIN_PARAM,
    reads_param, replicated_config,
};
use crate::protocol_table::{SESSIONS_PARAM, SYNC_PARAM, flag_param};
use crate::{AnyParams, Capabilities, CommonParams, ControlPlaneConfig, ProtocolParams, Reads};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

/// The entry for Viewstamped Replication in the table of selectable protocols.
pub const ENTRY: Entry<ControlPlaneConfig> = Entry {
    key: "vr",
    name: "Viewstamped Replication",
    summary: "Replicas take turns as primary and keep the log in memory; one that restarts recovers it from a majority.",
    source: "Liskov and Cowling, Viewstamped Replication Revisited (2012)",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: PARAMS,
    build: |values| {
        let values = values.by_key(PARAMS);
        let disk = values.flag("disk");
        replicated_config(
            values,
            AnyParams::Vr(Params {
                common: CommonParams::from_values(values),
                disk,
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
    flag_param(
        "disk",
        "Write the log to disk: slower, but it survives the crash of a majority.",
        false,
    ),
    SNAPSHOT_ENTRIES_PARAM,
    reads_param(Reads::ReadIndex),
    // The duration of a disk sync.
    SYNC_PARAM,
    SESSIONS_PARAM,
    // The choice of a deliberate bug.
    Mistake::PARAM,
];

/// The parameters of Viewstamped Replication.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Params {
    /// Timers, compaction and reads.
    pub common: CommonParams,
    /// Whether operations are made durable before they are acknowledged.
    pub disk: bool,
    /// The deliberate bug to enable, if any.
    pub mistake: Option<Mistake>,
}

impl ProtocolParams for Params {
    fn check(&self) -> Result<(), (&'static str, switchyard_text::Message)> {
        self.common.check()
    }

    /// Returns the shortest and longest time for which a backup waits for the primary before it
    /// starts a view change.
    fn patience(&self) -> [Duration; 2] {
        self.common.timeout
    }

    fn abilities(&self) -> Capabilities {
        Capabilities { volatile_log: !self.disk, ..Capabilities::default() }
    }
}
