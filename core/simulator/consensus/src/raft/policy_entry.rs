//! The parameters of Raft, and its entry in the table of control planes.

use super::{Mistake, Params, Reads, Rules};
use crate::common_params::{
    HEARTBEAT_PARAM, NODES_PARAM, SNAPSHOT_ENTRIES_PARAM, TIMEOUT_MAX_PARAM, TIMEOUT_MIN_PARAM,
};
use crate::protocol_table::{SESSIONS_PARAM, SYNC_PARAM, count_param, duration_param, flag_param};
use crate::{AnyParams, Capabilities, CommonParams, ControlPlaneConfig, ProtocolParams};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit, Values};
use switchyard_text::message;

/// The maximum length of a lease, in heartbeat intervals.
const LEASE_HEARTBEATS_MAX: u64 = 10_000;

/// The default of `transfer_timeout`, in milliseconds. This value is a sentinel that selects
/// `election_timeout_max`.
const DEFAULT_TRANSFER_TIMEOUT_MS: u64 = 300;

/// The entry for Raft in the table of selectable protocols.
pub const ENTRY: Entry<ControlPlaneConfig> = Entry {
    key: "raft",
    name: "Raft",
    summary: "Replicas elect a leader for each term; it commits an entry once a majority has stored it.",
    source: "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014); Ongaro's dissertation (2014)",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: PARAMS,
    build: |values| Box::new(build_config(values)),
};

/// The parameters of [`ENTRY`].
const PARAMS: &[Param] = &[
    NODES_PARAM,
    TIMEOUT_MIN_PARAM,
    TIMEOUT_MAX_PARAM,
    HEARTBEAT_PARAM,
    flag_param(
        "pre_vote",
        "Ask whether an election could be won before starting one, so a returning node deposes no leader.",
        true,
    ),
    flag_param("check_quorum", "A leader that hears from no majority steps down.", true),
    flag_param(
        "leader_stickiness",
        "Refuse to vote while the leader's heartbeats arrive; lease reads need this.",
        true,
    ),
    flag_param(
        "fast_backtracking",
        "A refused append reports where the logs may diverge, so whole terms are skipped.",
        true,
    ),
    flag_param("pipelining", "Send entries without waiting for the answer to those before.", true),
    count_param("append_entries_max", "The most entries in one message.", 1, 256),
    count_param("in_flight_entries_max", "The most entries on the way to one follower.", 1, 4_096),
    flag_param(
        "eager_commit",
        "Tell followers of a commit at once: fresher followers, more messages.",
        false,
    ),
    SNAPSHOT_ENTRIES_PARAM,
    count_param(
        "trailing_entries",
        "Entries kept behind a snapshot, for followers a little behind.",
        0,
        0,
    ),
    count_param("snapshot_chunk_bytes", "The most bytes of a snapshot in one message.", 1, 65_536),
    Param {
        key: "reads",
        help: "How reads are answered: by a majority, by a lease that trusts clocks, or at once and perhaps stale.",
        kind: ParamKind::Choice { options: &["read_index", "lease", "local"], default: 0 },
    },
    duration_param(
        "lease",
        "How long a lease lasts; shorter than the shortest election timeout.",
        120,
    ),
    count_param(
        "catch_up_entries",
        "How many entries a learner may lack to become a voter.",
        0,
        64,
    ),
    duration_param(
        "transfer_timeout",
        "How long a leadership transfer may take before it is cancelled; 300 ms stands for one election timeout.",
        DEFAULT_TRANSFER_TIMEOUT_MS,
    ),
    // The duration of a disk sync, and the maximum number of client sessions.
    SYNC_PARAM,
    SESSIONS_PARAM,
    // Selects a deliberate bug, to show what it breaks.
    Mistake::PARAM,
];

fn build_config(values: &Values) -> ControlPlaneConfig {
    // The rules of Raft that are in force. A deliberate bug switches one off.
    let rules = Rules::from_values(values.by_key(PARAMS));
    let values = values.by_key(PARAMS);
    let number = |key| values.integer(key) as u64;

    // A transfer times out after an election timeout (dissertation section 3.10). Shared URLs
    // encode default values too, so the old default remains as the sentinel for "not set".
    let transfer_timeout = match values.duration("transfer_timeout") {
        unset if unset == Duration::from_millis(DEFAULT_TRANSFER_TIMEOUT_MS) => {
            values.duration("election_timeout_max")
        }
        set => set,
    };

    let params = Params {
        election_timeout_min: values.duration("election_timeout_min"),
        election_timeout_max: values.duration("election_timeout_max"),
        heartbeat: values.duration("heartbeat"),
        pre_vote: values.flag("pre_vote"),
        check_quorum: values.flag("check_quorum"),
        leader_stickiness: values.flag("leader_stickiness"),
        fast_backtracking: values.flag("fast_backtracking"),
        pipelining: values.flag("pipelining"),
        append_entries_max: number("append_entries_max") as u32,
        in_flight_entries_max: number("in_flight_entries_max") as u32,
        eager_commit: values.flag("eager_commit"),
        snapshot_entries: number("snapshot_entries"),
        trailing_entries: number("trailing_entries"),
        snapshot_chunk_bytes: number("snapshot_chunk_bytes"),
        reads: [Reads::ReadIndex, Reads::Lease, Reads::Local][values.choice("reads")],
        lease: values.duration("lease"),
        catch_up_entries: number("catch_up_entries"),
        transfer_timeout,
        rules,
    };

    let sessions = u32::try_from(number("sessions")).unwrap_or(u32::MAX);
    ControlPlaneConfig::Replicas {
        nodes: number("nodes") as u8,
        sync: values.duration("sync"),
        sessions,
        params: AnyParams::Raft(params),
    }
}

impl ProtocolParams for Params {
    fn check(&self) -> Result<(), (&'static str, switchyard_text::Message)> {
        CommonParams {
            timeout: self.patience(),
            heartbeat: self.heartbeat,
            ..CommonParams::default()
        }
        .check()?;

        let min = self.election_timeout_min;
        // Each heartbeat begins a lease of its own.
        if self.reads == Reads::Lease
            && self.lease.0 / self.heartbeat.0.max(1) > LEASE_HEARTBEATS_MAX
        {
            return Err((
                "lease",
                message!(
                    "expected at most {LEASE_HEARTBEATS_MAX} heartbeats, of {} each",
                    "最多为 {LEASE_HEARTBEATS_MAX} 个心跳间隔，每个 {}",
                    self.heartbeat
                ),
            ));
        }
        if self.reads == Reads::Lease && self.lease >= min {
            return Err((
                "lease",
                message!(
                    "expected less than election_timeout_min, {min}, or else two leaders may answer reads",
                    "应小于 election_timeout_min 的值 {min}，否则可能有两个领导者答复"
                ),
            ));
        }
        Ok(())
    }

    /// Returns the shortest and the longest election timeout.
    fn patience(&self) -> [Duration; 2] {
        [self.election_timeout_min, self.election_timeout_max]
    }

    fn abilities(&self) -> Capabilities {
        Capabilities {
            membership: true,
            transfer: true,
            logs: true,
            corruption: true,
            leases: self.reads == Reads::Lease,
            ..Capabilities::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ControlPolicy;
    use switchyard_base::policy::Value;

    #[test]
    fn table_defaults_match_params_default() {
        let config = *ControlPolicy::new("raft").expect("the key is in the table").build();
        let params = Params::default();
        let params = AnyParams::Raft(params);
        assert_eq!(
            config,
            ControlPlaneConfig::Replicas {
                nodes: 3,
                sync: Duration::ZERO,
                sessions: 1_000,
                params
            }
        );
        assert_eq!(config.check(), Ok(()));
    }

    /// "If leadership transfer does not complete after about an election timeout, the prior leader
    /// aborts the transfer" (dissertation section 3.10).
    #[test]
    fn transfer_timeout_defaults_to_the_election_timeout() {
        let long = ControlPolicy::new("raft")
            .unwrap()
            .with("election_timeout_max", Value::Duration(Duration(2_000_000)));
        let timeout = |policy: &ControlPolicy| match policy.build().params() {
            Some(AnyParams::Raft(params)) => params.transfer_timeout,
            _ => Duration::ZERO,
        };
        assert_eq!(timeout(&long), Duration(2_000_000));
        assert_eq!(
            timeout(&long.with("transfer_timeout", Value::Duration(Duration(70_000)))),
            Duration(70_000)
        );
    }
}
