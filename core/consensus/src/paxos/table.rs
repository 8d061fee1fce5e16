//! The parameters of Paxos, and its entry in the table of control planes.

use super::Mistake;
use crate::common::{
    HEARTBEAT, NODES, SNAPSHOT_ENTRIES, TIMEOUT_MAX, TIMEOUT_MIN, reads, replica_plan,
};
use crate::table::{SESSIONS, SYNC};
use crate::{Abilities, AnyParams, Common, Plan, Reads, Settings};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Entry, Measure, Param};

/// The entry for Paxos in the table of selectable protocols.
pub const ENTRY: Entry<Plan> = Entry {
    key: "paxos",
    name: "Paxos",
    summary: "Two phases choose one value: first who gets the lock, then each batch of the holder's commands.",
    source: "Lamport, Paxos Made Simple (2001), section 2",
    measure: Measure::Count,
    params: PARAMS,
    build: |values| {
        let values = values.by_key(PARAMS);
        replica_plan(
            values,
            AnyParams::Paxos(Params {
                common: Common::from_values(values),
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
    SNAPSHOT_ENTRIES,
    reads(Reads::ReadIndex),
    SYNC,
    SESSIONS,
    Mistake::PARAM,
];

/// The parameters of Paxos.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Params {
    /// Timers, compaction and reads.
    pub common: Common,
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

    /// Returns half the minimum timeout, because a candidate must complete both phases within one
    /// timeout.
    fn round_trip_max(&self) -> Duration {
        let [min_timeout, _] = self.common.timeout;
Duration(min_timeout.0 / 2)
    }

    fn abilities(&self) -> Abilities {
        Abilities::default()
    }
}
