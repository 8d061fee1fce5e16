//! The table of selectable control planes: a single unreplicated node, or replicas that run a
//! consensus protocol.

use super::{
    AnyParams, Capabilities, ENTRIES, MESSAGES, NUMBERINGS, Numbering, PROFILES, Profile,
    ProtocolParams, Reads,
};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{
    Entry, Family, Param, ParamKind, Policy, Protocols, ScoreUnit, Value,
};
use switchyard_base::program::IS_TRIMMED;

/// The maximum number of control nodes that a scenario starts with.
pub const CONTROL_NODES_MAX: i64 = 9;

/// The configuration of a control plane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ControlPlaneConfig {
    /// One control node that neither fails nor waits: whatever it decides is recorded at once.
    None,
    /// Replicas of a protocol.
    Replicas {
        /// The initial number of replicas.
        nodes: u8,
        /// The time that a disk takes to make a write durable.
        sync: Duration,
        /// The maximum number of open client sessions in the ledger, the replicated state machine.
        sessions: u32,
        /// The protocol and its parameters.
        params: AnyParams,
    },
}

/// The marker type of the policy family (a set of interchangeable algorithms) whose members are the
/// control planes.
pub struct Consensus;

/// A control plane with its parameters.
pub type ControlPolicy = Policy<Consensus>;

impl Family for Consensus {
    type Object = ControlPlaneConfig;
    const NAME: &'static str = "consensus";
    const SMALL_TABLE: &'static [Entry<ControlPlaneConfig>] = &[NONE, crate::raft::ENTRY];
    const TABLE: &'static [Entry<ControlPlaneConfig>] = ENTRIES;
}

/// The key of the parameter that enables a deliberate protocol bug.
pub const MISTAKE_PARAM_KEY: &str = "mistake";

/// Returns the human-readable description of the protocol named `key`.
#[inline(never)]
pub fn profile(key: &str) -> Option<&'static Profile> {
    let profiles = if IS_TRIMMED { const { &[crate::raft::PROFILE] } } else { PROFILES };
    // The first entry is the unreplicated control plane, which has no profile.
    profiles.get(Consensus::table().iter().skip(1).position(|entry| entry.key == key)?)
}

/// Returns the protocol's word for a term, such as `ballot` or `view`.
pub fn term_noun(control: &ControlPolicy) -> &'static str {
    // `rosetta` is the protocol's column in the table that compares protocols. Its first cell is
    // the word for a term.
    profile(control.key()).map_or("term", |profile| profile.rosetta[0])
}

/// Returns the names of the protocol's message kinds. Empty for an unreplicated control plane.
pub fn message_names(control: &ControlPolicy) -> impl Iterator<Item = &'static str> {
    let kinds = control.index().checked_sub(1).map_or(&[][..], |index| MESSAGES[index]);
    kinds.iter().map(|(name, _)| *name)
}

impl Protocols for Consensus {
    type Numbering = Numbering;
    type Abilities = Capabilities;

    fn numbering(policy: &ControlPolicy) -> Numbering {
        NUMBERINGS[policy.index()]
    }

    fn abilities(policy: &ControlPolicy) -> Option<Capabilities> {
        policy.build().params().map(|params| params.abilities())
    }

    /// Returns the name of the deliberate bug that is enabled, if any.
    fn mistake(policy: &ControlPolicy) -> Option<&'static str> {
        match policy.params().find(|(param, _)| param.key == MISTAKE_PARAM_KEY)? {
            (Param { kind: ParamKind::Choice { options, .. }, .. }, Value::Choice(index @ 1..)) => {
                Some(options[*index])
            }
            _ => None,
        }
    }

    fn with_settings_of(mut policy: ControlPolicy, other: &ControlPolicy) -> ControlPolicy {
        let values = other
            .entry()
            .params
            .iter()
            .map(|param| param.key)
            .zip(other.values().0.iter().cloned());
        let is_shared =
            |key| ["nodes", "heartbeat", "snapshot_entries", "sync", "sessions"].contains(&key);
        let mut shared: Vec<_> = values
            .filter(|(key, _)| {
                is_shared(key) || policy.key() == other.key() && *key != MISTAKE_PARAM_KEY
            })
            .collect();

        // `patience` is the range of times for which a replica waits for a silent leader.
        if let Some([min, max]) =
            other.build().params().map(|params| params.patience().map(Value::Duration))
        {
            let has_elections =
                policy.entry().params.iter().any(|param| param.key == "election_timeout_min");
            shared.extend([
                (if has_elections { "election_timeout_min" } else { "lease" }, min),
                ("election_timeout_max", max),
            ]);
        }

        for (key, value) in shared {
            if policy.params().any(|(param, current)| {
                param.key == key && param.is_default(current) && param.kind.allows(&value)
            }) {
                policy = policy.with(key, value);
            }
        }
        policy
    }
}

/// The control plane of one node.
pub(super) const NONE: Entry<ControlPlaneConfig> = Entry {
    key: "none",
    name: "No replication",
    summary: "One control node that never fails; what it decides is recorded at once.",
    source: "",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[],
    build: |_| Box::new(ControlPlaneConfig::None),
};

/// Defines a duration parameter whose `default` is in milliseconds.
pub(super) const fn duration_param(key: &'static str, help: &'static str, default: u64) -> Param {
    let kind = ParamKind::Duration {
        min: Duration(1_000),
        max: Duration::from_secs(3_600),
        default: Duration::from_millis(default),
    };
    Param { key, help, kind }
}

/// Defines a boolean parameter.
pub(super) const fn flag_param(key: &'static str, help: &'static str, default: bool) -> Param {
    Param { key, help, kind: ParamKind::Flag { default } }
}

/// Defines an integer parameter.
pub(super) const fn count_param(
    key: &'static str,
    help: &'static str,
    min: i64,
    default: i64,
) -> Param {
    Param { key, help, kind: ParamKind::Integer { min, max: 1_000_000_000, default } }
}

/// Defines the parameter for the number of control nodes.
pub(super) const fn nodes_param(help: &'static str, default: i64) -> Param {
    Param {
        key: "nodes",
        help,
        kind: ParamKind::Integer { min: 1, max: CONTROL_NODES_MAX, default },
    }
}

/// The parameter for a disk's write latency.
pub(super) const SYNC_PARAM: Param = Param {
    key: "sync",
    help: "How long a disk takes to make a write durable; nothing is sent before.",
    kind: ParamKind::Duration {
        min: Duration::ZERO,
        max: Duration::from_secs(60),
        default: Duration::ZERO,
    },
};

/// The parameter for the maximum number of open client sessions.
pub(super) const SESSIONS_PARAM: Param = count_param(
    "sessions",
    "How many client sessions stay open; one more closes the one idle longest.",
    1,
    super::DEFAULT_SESSIONS_MAX as i64,
);

impl ControlPlaneConfig {
    /// Returns the protocol and its parameters, or `None` for an unreplicated control plane.
    pub fn params(&self) -> Option<AnyParams> {
        match self {
            Self::None => None,
            Self::Replicas { params, .. } => Some(*params),
        }
    }

    /// Returns the number of control nodes that can fail.
    pub fn nodes(&self) -> usize {
        match self {
            Self::None => 0,
            Self::Replicas { nodes, .. } => usize::from(*nodes),
        }
    }

    /// Returns the drift that each clock may have, in parts per million, before a lease can outlast
    /// the timeout of the nodes that granted it. Returns `None` if safety does not depend on
    /// clocks.
    pub fn drift_allowed_ppm(&self) -> Option<u32> {
        match self.params()? {
            AnyParams::PrimaryBackup(params) => Some(params.drift_ppm),
            // Solve for the drift d at which the lease on a clock of rate 1 − d lasts as long as
            // the minimum election timeout on a clock of rate 1 + d.
            AnyParams::Raft(params) if params.reads == Reads::Lease && params.leader_stickiness => {
                let wait = params.election_timeout_min.0;
                let lease = params.lease.0;
                Some((wait.saturating_sub(lease) * 1_000_000 / (wait + lease).max(1)) as u32)
            }
            _ => None,
        }
    }

    /// Checks that the protocol's parameters are consistent with each other.
    ///
    /// # Errors
    /// Returns an error if a value is invalid, with the parameter's key and a message that states
    /// what was expected.
    pub fn check(&self) -> Result<(), (&'static str, switchyard_text::Message)> {
        self.params().map_or(Ok(()), |params| params.check())
    }
}
