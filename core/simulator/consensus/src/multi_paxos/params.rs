//! The parameters of Multi-Paxos, and its entry in the table of control planes.

use super::Mistake;
use crate::common_params::{
    HEARTBEAT_PARAM, NODES_PARAM, SNAPSHOT_ENTRIES_PARAM, TIMEOUT_MAX_PARAM, TIMEOUT_MIN_PARAM,
    reads_param, replicated_config,
};
use crate::protocol_table::{SESSIONS_PARAM, SYNC_PARAM, count_param};
use crate::{AnyParams, Capabilities, CommonParams, ControlPlaneConfig, ProtocolParams, Reads};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

const DEFAULT_WINDOW: u32 = 4_096;

/// The entry for Multi-Paxos in the table of selectable protocols.
pub const ENTRY: Entry<ControlPlaneConfig> = Entry {
    key: "multi_paxos",
    name: "Multi-Paxos",
    summary: "Any replica may lead once a majority has promised its ballot; each log entry is chosen separately.",
    source: "Lamport, Paxos Made Simple (2001), section 3; Chandra, Griesemer and Redstone, Paxos Made Live (2007)",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: PARAMS,
    build: |values| {
        let values = values.by_key(PARAMS);
        let window = values.integer("window") as u32;
        replicated_config(
            values,
            AnyParams::MultiPaxos(Params {
                common: CommonParams::from_values(values),
                window,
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
    count_param(
        "window",
        "Maximum instances sent to acceptors beyond the last one applied; later ones wait in the leader's log.",
        1,
        DEFAULT_WINDOW as i64,
    ),
    SNAPSHOT_ENTRIES_PARAM,
    reads_param(Reads::ReadIndex),
    // The disk's fsync time.
    SYNC_PARAM,
    // The limit on open client sessions.
    SESSIONS_PARAM,
    // The deliberate bug to inject.
    Mistake::PARAM,
];

/// The parameters of Multi-Paxos.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Params {
    /// Timers, compaction and reads.
    pub common: CommonParams,
    /// The maximum number of instances sent out beyond the last applied one; at least 1.
    pub window: u32,
    /// The deliberate bug to enable, if any.
    pub mistake: Option<Mistake>,
}

impl Default for Params {
    fn default() -> Self {
        Self { common: CommonParams::default(), window: DEFAULT_WINDOW, mistake: None }
    }
}

impl ProtocolParams for Params {
    fn check(&self) -> Result<(), (&'static str, switchyard_text::Message)> {
        self.common.check()
    }

    /// Returns the minimum and maximum election timeout.
    fn patience(&self) -> [Duration; 2] {
        self.common.timeout
    }

    fn abilities(&self) -> Capabilities {
        Capabilities::default()
    }
}
