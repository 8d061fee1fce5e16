//! The table of control planes: none, or replicas that run a protocol.

use super::{Abilities, AnyParams, ENTRIES, MESSAGES, NUMBERINGS, Numbering, PROFILES, Profile, Reads, Settings};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Entry, Family, Measure, Param, ParamKind, Policy, Protocols, Value};

/// The most control nodes that a scenario starts with.
pub const CONTROL_NODES: i64 = 9;

/// What a control plane is made of.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Plan {
    /// One control node that neither fails nor waits: whatever it decides is recorded at once.
    None,
    /// Replicas of a protocol.
    Replicas {
        /// How many there are at the start.
        nodes: u8,
        /// How long a disk takes to make a write durable.
        sync: Duration,
        /// How many client sessions the ledger keeps open.
        sessions: u32,
        /// Which protocol, and how it is set up.
        params: AnyParams,
    },
}

/// The family of control planes.
pub struct Consensus;

/// A control plane with its parameters.
pub type ControlPolicy = Policy<Consensus>;

impl Family for Consensus {
    type Object = Plan;
    const NAME: &'static str = "consensus";
    const TABLE: &'static [Entry<Plan>] = ENTRIES;
}

/// The key of the parameter that breaks a rule.
pub const MISTAKE: &str = "mistake";

/// What the protocol with this key tells readers.
#[inline(never)]
pub fn profile(key: &str) -> Option<&'static Profile> {
    PROFILES.get(ENTRIES.iter().skip(1).position(|entry| entry.key == key)?)
}

/// What its protocol calls a term, such as `ballot` or `view`.
#[doc(hidden)]
pub fn term_noun(control: &ControlPolicy) -> &'static str {
    match control.numbering() {
        Numbering::Ballots => "ballot",
        _ => profile(control.key()).map_or("term", |profile| profile.rosetta[0]),
    }
}

/// The kinds of the messages between a protocol's replicas; none without a protocol.
pub fn messages(control: &ControlPolicy) -> impl Iterator<Item = &'static str> {
    let kinds = control.index().checked_sub(1).map_or(&[][..], |place| MESSAGES[place]);
    kinds.iter().map(|(name, _)| *name)
}

impl Protocols for Consensus {
    type Numbering = Numbering;
    type Abilities = Abilities;

    fn numbering(policy: &ControlPolicy) -> Numbering {
        NUMBERINGS[policy.index()]
    }

    fn abilities(policy: &ControlPolicy) -> Option<Abilities> {
        policy.build().params().map(|params| params.abilities())
    }

    fn mistake(policy: &ControlPolicy) -> Option<&'static str> {
        match policy.params().find(|(param, _)| param.key == MISTAKE)? {
            (Param { kind: ParamKind::Choice { options, .. }, .. }, Value::Choice(place @ 1..)) => {
                Some(options[*place])
            }
            _ => None,
        }
    }

    fn with_settings_of(mut policy: ControlPolicy, other: &ControlPolicy) -> ControlPolicy {
        let values = other.entry().params.iter().map(|param| param.key).zip(other.values().0.iter().cloned());
        let is_shared = |key| ["nodes", "heartbeat", "snapshot_entries", "sync", "sessions"].contains(&key);
        let mut shared: Vec<_> =
            values.filter(|(key, _)| is_shared(key) || policy.key() == other.key() && *key != MISTAKE).collect();
        if let Some([min, max]) = other.build().params().map(|params| params.patience().map(Value::Duration)) {
            let elects = policy.entry().params.iter().any(|param| param.key == "election_timeout_min");
            shared
                .extend([(if elects { "election_timeout_min" } else { "lease" }, min), ("election_timeout_max", max)]);
        }
        for (key, value) in shared {
            if policy
                .params()
                .any(|(param, own)| param.key == key && param.is_default(own) && param.kind.allows(&value))
            {
                policy = policy.with(key, value);
            }
        }
        policy
    }
}

/// The control plane of one node.
pub(super) const NONE: Entry<Plan> = Entry {
    key: "none",
    name: "No replication",
    summary: "One control node that never fails; what it decides is recorded at once.",
    source: "",
    measure: Measure::Count,
    params: &[],
    build: |_| Box::new(Plan::None),
};

/// A parameter that is a length of time, in milliseconds.
pub(super) const fn duration_param(key: &'static str, help: &'static str, default: u64) -> Param {
    let kind = ParamKind::Duration {
        min: Duration(1_000),
        max: Duration::from_secs(3_600),
        default: Duration::from_millis(default),
    };
    Param { key, help, kind }
}

/// One that is on or off.
pub(super) const fn flag_param(key: &'static str, help: &'static str, default: bool) -> Param {
    Param { key, help, kind: ParamKind::Flag { default } }
}

/// One that is a number.
pub(super) const fn count_param(key: &'static str, help: &'static str, min: i64, default: i64) -> Param {
    Param { key, help, kind: ParamKind::Integer { min, max: 1_000_000_000, default } }
}

/// How many control nodes there are.
pub(super) const fn nodes(help: &'static str, default: i64) -> Param {
    Param { key: "nodes", help, kind: ParamKind::Integer { min: 1, max: CONTROL_NODES, default } }
}

/// How long a disk takes.
pub(super) const SYNC: Param = Param {
    key: "sync",
    help: "How long a disk takes to make a write durable; nothing is sent before.",
    kind: ParamKind::Duration { min: Duration::ZERO, max: Duration::from_secs(60), default: Duration::ZERO },
};

/// How many client sessions the ledger keeps.
pub(super) const SESSIONS: Param = count_param(
    "sessions",
    "How many client sessions stay open; one more closes the one idle longest.",
    1,
    super::SESSIONS as i64,
);

impl Plan {
    /// The protocol and how it is set up; `None` with one control node.
    pub fn params(&self) -> Option<AnyParams> {
        match self {
            Self::None => None,
            Self::Replicas { params, .. } => Some(*params),
        }
    }

    /// How many control nodes it has that can fail.
    pub fn nodes(&self) -> usize {
        match self {
            Self::None => 0,
            Self::Replicas { nodes, .. } => usize::from(*nodes),
        }
    }

    /// How wrong each clock may be, in millionths, before a lease can outlast the wait of those who gave it. `None` where
    /// safety does not rest on clocks.
    pub fn drift_allowed_ppm(&self) -> Option<u32> {
        match self.params()? {
            AnyParams::PrimaryBackup(params) => Some(params.drift_ppm),
            // The lease on a clock at 1 − d is as long as the shortest election timeout on one at 1 + d.
            AnyParams::Raft(params) if params.reads == Reads::Lease && params.leader_stickiness => {
                let wait = params.election_timeout_min.0;
                let lease = params.lease.0;
                Some((wait.saturating_sub(lease) * 1_000_000 / (wait + lease).max(1)) as u32)
            }
            _ => None,
        }
    }

    /// What is wrong with it, if anything: the parameter, and what was expected.
    ///
    /// # Errors
    /// The parameter's key and the message.
    pub fn check(&self) -> Result<(), (&'static str, String)> {
        self.params().map_or(Ok(()), |params| params.check())
    }
}
