//! The parameters of Zab, and its entry in the table of control planes.

use super::Mistake;
use crate::common_params::{
    HEARTBEAT_PARAM, NODES_PARAM, SNAPSHOT_ENTRIES_PARAM, TIMEOUT_MAX_PARAM, TIMEOUT_MIN_PARAM,
    reads_param, replicated_config,
};
use crate::protocol_table::{SESSIONS_PARAM, SYNC_PARAM, duration_param};
use crate::{AnyParams, Capabilities, CommonParams, ControlPlaneConfig, ProtocolParams, Reads};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

/// The default of [`Params::settle`], in milliseconds.
const DEFAULT_SETTLE_MS: u64 = 20;

/// The entry for Zab in the table of selectable protocols.
pub const ENTRY: Entry<ControlPlaneConfig> = Entry {
    key: "zab",
    name: "Zab",
    summary: "A new leader first copies the newest history to a majority, and then broadcasts its changes in order.",
    source: "Junqueira, Reed and Serafini, Zab: High-performance broadcast for primary-backup systems (2011)",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: PARAMS,
    build: |values| {
        let values = values.by_key(PARAMS);
        let settle = values.duration("settle");
        replicated_config(
            values,
            AnyParams::Zab(Params {
                common: CommonParams::from_values(values),
                settle,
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
    duration_param(
        "settle",
        "How long a node waits for a better candidate after a majority agrees.",
        DEFAULT_SETTLE_MS,
    ),
    SNAPSHOT_ENTRIES_PARAM,
    reads_param(Reads::Local),
    // The disk's write latency, the limit on client sessions, and the choice of a deliberate bug.
    SYNC_PARAM,
    SESSIONS_PARAM,
    Mistake::PARAM,
];

/// The parameters of Zab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Params {
    /// Timers, compaction and reads.
    pub common: CommonParams,
    /// The time that a replica waits for a better vote after its vote has reached a majority.
    pub settle: Duration,
    /// The deliberate bug to enable, if any.
    pub mistake: Option<Mistake>,
}

impl Default for Params {
    fn default() -> Self {
        let common = CommonParams { reads: Reads::Local, ..CommonParams::default() };
        Self { common, settle: Duration::from_millis(DEFAULT_SETTLE_MS), mistake: None }
    }
}

impl ProtocolParams for Params {
    fn check(&self) -> Result<(), (&'static str, switchyard_text::Message)> {
        self.common.check()
    }

    /// Returns the minimum and maximum time that a replica waits for a silent leader.
    fn patience(&self) -> [Duration; 2] {
        self.common.timeout
    }

    fn abilities(&self) -> Capabilities {
        Capabilities { ordered_links: true, ..Capabilities::default() }
    }
}
