//! The parameters of Multi-Paxos, and its entry in the table of control planes.

use super::Mistake;
use crate::common::{
    HEARTBEAT, NODES, SNAPSHOT_ENTRIES, TIMEOUT_MAX, TIMEOUT_MIN, reads, replica_plan,
};
use crate::table::{SESSIONS, SYNC, count_param};
use crate::{Abilities, AnyParams, Common, Plan, Reads, Settings};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Entry, Measure, Param};

const DEFAULT_WINDOW: u32 = 4_096;

/// The entry for Multi-Paxos in the table of selectable protocols.
pub const ENTRY: Entry<Plan> = Entry {
    key: "multi_paxos",
    name: "Multi-Paxos",
    summary: "Any replica may lead once a majority has promised its ballot; each log entry is chosen separately.",
    source: "Lamport, Paxos Made Simple (2001), section 3; Chandra, Griesemer and Redstone, Paxos Made Live (2007)",
    measure: Measure::Count,
    params: PARAMS,
    build: |values| {
        let values = values.by_key(PARAMS);
        let window = values.integer("window") as u32;
        replica_plan(
            values,
            AnyParams::MultiPaxos(Params {
                common: Common::from_values(values),
                window,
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
    count_param(
        "window",
        "The most instances that are proposed ahead of the last one applied.",
        1,
        DEFAULT_WINDOW as i64,
    ),
    SNAPSHOT_ENTRIES,
    reads(Reads::ReadIndex),
    SYNC,
    SESSIONS,
    Mistake::PARAM,
];

/// The parameters of Multi-Paxos.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Params {
    /// Timers, compaction and reads.
    pub common: Common,
    /// The maximum number of instances proposed beyond the last applied one; at least 1.
    pub window: u32,
    /// The deliberate bug to enable, if any.
    pub mistake: Option<Mistake>,
}

impl Default for Params {
    fn default() -> Self {
        Self { common: Common::default(), window: DEFAULT_WINDOW, mistake: None }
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
        Abilities::default()
    }
}
