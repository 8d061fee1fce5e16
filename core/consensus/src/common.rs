//! Parameters shared, under the same keys, by the protocols that use majorities and a leader timeout.

use super::table::{count_param, duration_param, nodes};
use super::{AnyParams, Outbox, Plan, Protocol, Reads};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Param, ParamKind, Values};

pub(super) const NODES: Param = nodes("How many control nodes; a majority of them has to work.", 3);
pub(super) const TIMEOUT_MIN: Param =
    duration_param("election_timeout_min", "The shortest wait for a leader; short ones depose healthy leaders.", 150);
pub(super) const TIMEOUT_MAX: Param =
    duration_param("election_timeout_max", "The longest wait; a wide range makes split votes rare.", 300);
pub(super) const HEARTBEAT: Param =
    duration_param("heartbeat", "How often a leader sends heartbeats; well below the election timeout.", 50);
pub(super) const SNAPSHOT_ENTRIES: Param =
    count_param("snapshot_entries", "Take a snapshot after so many entries; 0 for never.", 0, 1_000);

pub(super) const fn reads(default: Reads) -> Param {
    Param {
        key: "reads",
        help: "How reads are answered: through the log, or at once and perhaps stale.",
        kind: ParamKind::Choice { options: &["log", "local"], default: matches!(default, Reads::Local) as usize },
    }
}

/// A protocol's parameter definitions and their values, for look-up by key.
#[derive(Clone, Copy)]
pub(super) struct KeyedValues<'a>(pub &'static [Param], pub &'a Values);

impl KeyedValues<'_> {
    pub fn get<T>(self, key: &str, read: fn(&Values, usize) -> T) -> T {
        read(self.1, self.0.iter().position(|param| param.key == key).expect("a protocol reads its own parameters"))
    }

    pub fn plan(self, params: AnyParams) -> Box<Plan> {
        let [nodes, sessions] = ["nodes", "sessions"].map(|key| self.get(key, Values::integer));
        let sync = self.get("sync", Values::duration);
        Box::new(Plan::Replicas { nodes: nodes as u8, sync, sessions: sessions as u32, params })
    }
}

/// Settings for timers, log compaction and reads that several protocols share.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Common {
    /// The minimum and maximum election timeout.
    pub timeout: [Duration; 2],
    /// The interval at which a leader sends heartbeats and unanswered messages are retransmitted.
    pub heartbeat: Duration,
    /// The number of applied entries after which a snapshot is due; 0 disables snapshots.
    pub snapshot_entries: u64,
    /// The read mode. All modes except [`Reads::Local`] go through the log.
    pub reads: Reads,
}

impl Default for Common {
    fn default() -> Self {
        let [min, max, heartbeat] = [150, 300, 50].map(Duration::from_millis);
        Self { timeout: [min, max], heartbeat, snapshot_entries: 1_000, reads: Reads::ReadIndex }
    }
}

impl Common {
    /*>>from_values*/ pub(super) fn of(values: KeyedValues<'_>) -> Self {
        Self {
            timeout: [TIMEOUT_MIN.key, TIMEOUT_MAX.key].map(|key| values.get(key, Values::duration)),
            heartbeat: values.get(HEARTBEAT.key, Values::duration),
            snapshot_entries: values.get(SNAPSHOT_ENTRIES.key, Values::integer) as u64,
            reads: [Reads::ReadIndex, Reads::Local][values.get("reads", Values::choice)],
        }
    }

    pub(super) fn check(&self) -> Result<(), (&'static str, String)> {
        let [min, max] = self.timeout;
        if max < min {
            return Err(("election_timeout_max", format!("{max} is below election_timeout_min, {min}")));
        }
        if self.heartbeat >= min {
            return Err((
                "heartbeat",
                format!("expected less than election_timeout_min, {min}: or every leader is deposed"),
            ));
        }
        Ok(())
    }

    #[inline]
    pub(super) fn set_timeout<P: Protocol>(&self, timer: P::Timer, out: &mut Outbox<P>) {
        out.set_timer(timer, self.timeout[0], self.timeout[1]);
    }

    pub(super) fn set_heartbeat<P: Protocol>(&self, timer: P::Timer, out: &mut Outbox<P>) {
        out.set_timer(timer, self.heartbeat, self.heartbeat);
    }
}
