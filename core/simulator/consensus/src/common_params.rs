//! Parameters shared, under the same keys, by the protocols that use majorities and a leader
//! timeout.

use super::protocol_table::{count_param, duration_param, nodes_param};
use super::{AnyParams, ControlPlaneConfig, Outbox, Protocol, Reads};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{KeyedValues, Param, ParamKind};
use switchyard_text::message;

pub(super) const NODES_PARAM: Param =
    nodes_param("Number of control nodes; a majority of them must be up.", 3);
pub(super) const TIMEOUT_MIN_PARAM: Param = duration_param(
    "election_timeout_min",
    "Minimum election timeout; if it is too short, healthy leaders are replaced.",
    150,
);
pub(super) const TIMEOUT_MAX_PARAM: Param = duration_param(
    "election_timeout_max",
    "Maximum election timeout; a wide range makes split votes rare.",
    300,
);
pub(super) const HEARTBEAT_PARAM: Param = duration_param(
    "heartbeat",
    "How often a leader sends heartbeats; well below the election timeout.",
    50,
);
pub(super) const SNAPSHOT_ENTRIES_PARAM: Param = count_param(
    "snapshot_entries",
    "Number of log entries between snapshots; 0 turns them off.",
    0,
    1_000,
);

pub(super) const fn reads_param(default: Reads) -> Param {
    Param {
        key: "reads",
        help: "How reads are answered: through the log, or at once and perhaps stale.",
        kind: ParamKind::Choice {
            options: &["log", "local"],
            default: matches!(default, Reads::Local) as usize,
        },
    }
}

/// Returns the configuration of a control plane whose replicas run with `params`. The node count,
/// the disk's sync time and the limit on client sessions come from `values`.
pub(super) fn replicated_config(
    values: KeyedValues<'_>,
    params: AnyParams,
) -> Box<ControlPlaneConfig> {
    Box::new(ControlPlaneConfig::Replicas {
        nodes: values.integer("nodes") as u8,
        sync: values.duration("sync"),
        sessions: values.count("sessions"),
        params,
    })
}

/// Settings for timers, log compaction and reads that several protocols share.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct CommonParams {
    /// The minimum and maximum election timeout.
    pub timeout: [Duration; 2],
    /// The interval at which a leader sends heartbeats and unanswered messages are retransmitted.
    pub heartbeat: Duration,
    /// The number of applied entries after which a snapshot is due; 0 disables snapshots.
    pub snapshot_entries: u64,
    /// The read mode. All modes except [`Reads::Local`] go through the log.
    pub reads: Reads,
}

impl Default for CommonParams {
    fn default() -> Self {
        let [min, max, heartbeat] = [150, 300, 50].map(Duration::from_millis);
        Self { timeout: [min, max], heartbeat, snapshot_entries: 1_000, reads: Reads::ReadIndex }
    }
}

impl CommonParams {
    pub(super) fn from_values(values: KeyedValues<'_>) -> Self {
        Self {
            timeout: [TIMEOUT_MIN_PARAM.key, TIMEOUT_MAX_PARAM.key].map(|key| values.duration(key)),
            heartbeat: values.duration(HEARTBEAT_PARAM.key),
            snapshot_entries: values.integer(SNAPSHOT_ENTRIES_PARAM.key) as u64,
            reads: [Reads::ReadIndex, Reads::Local][values.choice("reads")],
        }
    }

    pub(super) fn check(&self) -> Result<(), (&'static str, switchyard_text::Message)> {
        let [min, max] = self.timeout;
        if max < min {
            return Err((
                "election_timeout_max",
                message!(
                    "{max} is below election_timeout_min, {min}",
                    "{max} 小于 election_timeout_min 的值 {min}"
                ),
            ));
        }
        if self.heartbeat >= min {
            return Err((
                "heartbeat",
                message!(
                    "expected less than election_timeout_min, {min}, or else followers time out between heartbeats",
                    "应小于 election_timeout_min 的值 {min}，否则每个领导者都会退位"
                ),
            ));
        }
        Ok(())
    }

    #[inline]
    pub(super) fn set_timeout<P: Protocol>(&self, timer: P::Timer, out: &mut Outbox<P>) {
        let [min, max] = self.timeout;
        out.set_timer(timer, min, max);
    }

    pub(super) fn set_heartbeat<P: Protocol>(&self, timer: P::Timer, out: &mut Outbox<P>) {
        out.set_timer(timer, self.heartbeat, self.heartbeat);
    }
}
