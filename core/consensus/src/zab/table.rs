//! The parameters of Zab, and its entry in the table of control planes.

use super::Mistake;
use crate::common::{
    HEARTBEAT, NODES, SNAPSHOT_ENTRIES, TIMEOUT_MAX, TIMEOUT_MIN, reads, replica_plan,
};
use crate::table::{SESSIONS, SYNC, duration_param};
use crate::{Abilities, AnyParams, Common, Plan, Reads, Settings};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Entry, Measure, Param};

/// The default of [`Params::settle`], in milliseconds.
const DEFAULT_SETTLE_MS: u64 = 20;

/// The entry for Zab in the table of selectable protocols.
pub const ENTRY: Entry<Plan> = Entry {
    key: "zab",
    name: "Zab",
    summary: "A new leader first gives a majority the best history, whole; its own changes follow in their order.",
    source: "Junqueira, Reed and Serafini, Zab: High-performance broadcast for primary-backup systems (2011)",
    measure: Measure::Count,
    params: PARAMS,
    build: |values| {
        let values = values.by_key(PARAMS);
        let settle = values.duration("settle");
        replica_plan(
            values,
            AnyParams::Zab(Params {
                common: Common::from_values(values),
                settle,
                mistake: Mistake::from_values(values),
            }),
        )
    },
};

const PARAMS: &[Param] = &[
    NODES,
    TIMEOUT_MIN,
    TIMEOUT_MAX,
    HEARTBEAT,
    duration_param(
        "settle",
        "How long a vote with a majority waits for a better one.",
        DEFAULT_SETTLE_MS,
    ),
    SNAPSHOT_ENTRIES,
    reads(Reads::Local),
    SYNC,
    SESSIONS,
    Mistake::PARAM,
];

/// The parameters of Zab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Params {
    /// Timers, compaction and reads.
    pub common: Common,
    /// The time that a replica waits for a better vote after its vote has reached a majority.
    pub settle: Duration,
    /// The deliberate bug to enable, if any.
    pub mistake: Option<Mistake>,
}

impl Default for Params {
    fn default() -> Self {
        let common = Common { reads: Reads::Local, ..Common::default() };
        Self { common, settle: Duration::from_millis(DEFAULT_SETTLE_MS), mistake: None }
    }
}

impl Settings for Params {
    fn check(&self) -> Result<(), (&'static str, String)> {
        self.common.check()
    }

    fn patience(&self) -> [Duration; 2] {
        self.common.timeout
    }

    fn abilities(&self) -> Abilities {
        Abilities { ordered_links: true, ..Abilities::default() }
    }
}
