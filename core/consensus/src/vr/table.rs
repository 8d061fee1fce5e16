//! The parameters of Viewstamped Replication, and its entry in the table of control planes.

use super::Mistake;
use crate::common::{
    HEARTBEAT, NODES, SNAPSHOT_ENTRIES, TIMEOUT_MAX, TIMEOUT_MIN, reads, replica_plan,
};
use crate::table::{SESSIONS, SYNC, flag_param};
use crate::{Abilities, AnyParams, Common, Plan, Reads, Settings};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Entry, Measure, Param};

/// The entry for Viewstamped Replication in the table of selectable protocols.
pub const ENTRY: Entry<Plan> = Entry {
    key: "vr",
    name: "Viewstamped Replication",
    summary: "Replicas take turns as primary and keep the log in memory; one that restarts recovers it from a majority.",
    source: "Liskov and Cowling, Viewstamped Replication Revisited (2012)",
    measure: Measure::Count,
    params: PARAMS,
    build: |values| {
        let values = values.by_key(PARAMS);
        let disk = values.flag("disk");
        replica_plan(
            values,
            AnyParams::Vr(Params {
                common: Common::from_values(values),
                disk,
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
    flag_param(
        "disk",
        "Write the log to disk: slower, but it survives the crash of a majority.",
        false,
    ),
    SNAPSHOT_ENTRIES,
    reads(Reads::ReadIndex),
    SYNC,
    SESSIONS,
    Mistake::PARAM,
];

/// The parameters of Viewstamped Replication.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Params {
    /// Timers, compaction and reads.
    pub common: Common,
    /// Whether operations are made durable before they are acknowledged.
    pub disk: bool,
    /// The deliberate bug to enable, if any.
    pub mistake: Option<Mistake>,
}

impl Settings for Params {
    fn check(&self) -> Result<(), (&'static str, String)> {
        self.common.check()
    }

    fn patience(&self) -> [Duration; 2] {
        self.common.timeout
    }

    fn abilities(&self) -> Abilities {
        Abilities { volatile_log: !self.disk, ..Abilities::default() }
    }
}
