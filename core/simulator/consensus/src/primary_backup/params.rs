//! The parameters of primary-backup, and its entry in the table of control planes.

use super::Mistake;
use crate::common_params::{SNAPSHOT_ENTRIES_PARAM, replicated_config};
use crate::protocol_table::{SESSIONS_PARAM, SYNC_PARAM, duration_param};
use crate::{AnyParams, CONTROL_NODES_MAX, Capabilities, ControlPlaneConfig, ProtocolParams};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

const MILLION: u128 = 1_000_000;
const PINGS_PER_LEASE: u64 = 4;

/// The entry for primary-backup in the table of selectable protocols.
pub const ENTRY: Entry<ControlPlaneConfig> = Entry {
    key: "primary_backup",
    name: "Primary-backup",
    summary: "A view service gives the primary a lease; a write is committed once every backup has stored it.",
    source: "Gray and Cheriton, Leases (1989); Lin and others, PacificA (2008)",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: PARAMS,
    build: |values| {
        let values = values.by_key(PARAMS);
        replicated_config(
            values,
            AnyParams::PrimaryBackup(Params {
                backups: values.integer("backups") as u8,
                lease: values.duration("lease"),
                drift_ppm: (values.real("drift") * 1e6 + 0.5) as u32,
                snapshot_entries: values.integer(SNAPSHOT_ENTRIES_PARAM.key) as u64,
                mistake: Mistake::from_values(values),
            }),
        )
    },
};

const PARAMS: &[Param] = &[
    Param {
        key: "nodes",
        help: "Number of control nodes; the last of them is the view service.",
        kind: ParamKind::Integer { min: 2, max: CONTROL_NODES_MAX, default: 3 },
    },
    Param {
        key: "backups",
        help: "How many backups a view should have; the other servers are spares.",
        kind: ParamKind::Integer { min: 0, max: CONTROL_NODES_MAX - 2, default: 1 },
    },
    duration_param(
        "lease",
        "How long the service waits for a silent primary; servers ping four times as often.",
        150,
    ),
    Param {
        key: "drift",
        help: "How far a clock may drift, as a fraction; the primary ends its lease early by twice that.",
        kind: ParamKind::Real { min: 0.0, max: 0.5, default: 0.05 },
    },
    SNAPSHOT_ENTRIES_PARAM,
    // The disk's write latency, the limit on client sessions, and the choice of a deliberate bug.
    SYNC_PARAM,
    SESSIONS_PARAM,
    Mistake::PARAM,
];

/// The parameters of primary-backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Params {
    /// The target number of backups in a view.
    pub backups: u8,
    /// The lease duration: the time that the view service waits after a ping, on its own clock.
    pub lease: Duration,
    /// The maximum clock drift, in parts per million.
    pub drift_ppm: u32,
    /// The number of applied entries after which a snapshot is due; 0 disables snapshots.
    pub snapshot_entries: u64,
    /// The deliberate bug to enable, if any.
    pub mistake: Option<Mistake>,
}

impl Default for Params {
    fn default() -> Self {
        Self {
            backups: 1,
            lease: Duration::from_millis(150),
            drift_ppm: 50_000,
            snapshot_entries: 1_000,
            mistake: None,
        }
    }
}

impl Params {
    /// Returns how long the primary may serve after sending a ping. On the slowest clock, this time
    /// ends before `lease` does on the fastest.
    pub fn serving_duration(&self) -> Duration {
        let drift =
            if self.mistake == Some(Mistake::SlowClock) { 0 } else { u128::from(self.drift_ppm) };
        Duration(
            (u128::from(self.lease.0) * MILLION.saturating_sub(drift) / (MILLION + drift)) as u64,
        )
    }

    /// Returns the time between two pings.
    pub(super) fn ping_interval(&self) -> Duration {
        Duration(self.lease.0 / PINGS_PER_LEASE)
    }
}

impl ProtocolParams for Params {
    fn check(&self) -> Result<(), (&'static str, switchyard_text::Message)> {
        Ok(())
    }

    /// Returns the minimum and maximum time that a replica waits for a silent primary.
    fn patience(&self) -> [Duration; 2] {
        [self.lease, self.lease + self.lease]
    }

    /// Returns the longest round trip with which the reply to a ping arrives while the lease of the
    /// previous ping is still valid.
    fn round_trip_max(&self) -> Duration {
        self.serving_duration().saturating_sub(self.ping_interval())
    }

    fn abilities(&self) -> Capabilities {
        Capabilities { leases: true, ordered_links: true, ..Capabilities::default() }
    }

    /// Returns `true`: a commit needs acknowledgements from all backups, not just a majority.
    fn waits_for_all(&self) -> bool {
        true
    }
}
