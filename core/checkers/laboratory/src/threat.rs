//! A small scheduler under attack, after D. Dolev and A. Yao, "On the Security of Public Key
//! Protocols" (1983).
//!
//! Messages are symbolic terms, and cryptography is perfect: a term can be decrypted only with its
//! key. The attacker learns by the rules in `knowledge`, sends only what it can derive, and never
//! inspects which defences are enabled; the receivers' checks decide the outcome. The manual
//! describes the file format and the simplifications.

mod script;
mod check;
mod term;
mod knowledge;
mod envelope;
mod sim;
mod channel;
mod control;
mod scheduler;
mod audit;
mod attacker;
mod guarantee;
mod report;
mod builtin;

#[cfg(test)]
mod tests;

pub use builtin::BUILTINS;
pub use script::{Action, Attack, Attacker, Capability, Link, Policy, ScheduledAttack, Step};

use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::Range;
use switchyard_base::clock::Duration;
use switchyard_diagram::{Recording, Text, text};
use switchyard_scenario::is_default;

/// A cluster, its defences, what its clients do, and what an attacker can do and tries.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ThreatScenario {
    /// The length of the run. Default 1 s.
    #[serde(skip_serializing_if = "equals_millis::<1000>")]
    pub until: Duration,
    /// The minimum delay of a link. Each link adds a random amount of up to a fifth. Default 20 ms.
    #[serde(skip_serializing_if = "equals_millis::<20>")]
    pub latency: Duration,
    /// The clients, which send commands.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub clients: Vec<Client>,
    /// The number of control nodes, `n1`, `n2` and so on, which run Raft. Default 1.
    #[serde(skip_serializing_if = "equals_number::<1>")]
    pub control_nodes: u8,
    /// The number of workers, `w1`, `w2` and so on; each runs one task at a time. Default 1.
    #[serde(skip_serializing_if = "equals_number::<1>")]
    pub workers: u8,
    /// The defences that are on.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub defences: BTreeSet<Defence>,
    /// The lifetime of a node's certificate. Default 60 s.
    #[serde(skip_serializing_if = "equals_millis::<60_000>")]
    pub certificate_lifetime: Duration,
    /// The lifetime of a client's token. Default 60 s.
    #[serde(skip_serializing_if = "equals_millis::<60_000>")]
    pub token_lifetime: Duration,
    /// The maximum number of unfinished tasks per client under [`Defence::Quotas`]. Default 1.
    #[serde(skip_serializing_if = "equals_number::<1>")]
    pub quota: u8,
    /// The time within which a submitted task must start. Default 500 ms.
    #[serde(skip_serializing_if = "equals_millis::<500>")]
    pub patience: Duration,
    /// The scripted actions of clients and nodes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub script: Vec<Step>,
    /// The attacker's capabilities and attacks.
    #[serde(skip_serializing_if = "is_default")]
    pub attacker: Attacker,
}

/// A sender of commands.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Client {
    /// The client's name.
    pub name: String,
    /// The client's permissions under [`Defence::Roles`].
    #[serde(default, skip_serializing_if = "is_default")]
    pub role: Role,
}

/// A client's permission level. Each role includes the permissions of the preceding ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// Submits tasks and cancels its own.
    #[default]
    User,
    /// Cancels any task and drains workers.
    Operator,
    /// Changes the policy.
    Admin,
}

/// A security mechanism that can be enabled or disabled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Defence {
    /// A link begins with a handshake; its records are encrypted and numbered.
    Encryption,
    /// A node signs what it sends and shows a certificate.
    Certificates,
    /// A node gets a new key and certificate after two thirds of the lifetime.
    Rotation,
    /// A command carries its client's bearer token.
    Tokens,
    /// A command has to be within its client's role.
    Roles,
    /// A client has a limited number of unfinished tasks.
    Quotas,
    /// A client signs each command with its sequence number, and each number is accepted only once.
    Signatures,
    /// The audit log is a hash chain whose head an auditor keeps.
    AuditChain,
}

impl ThreatScenario {
    /// Runs the scenario. The recording's `facts` list what the attacker knows and has done, and
    /// which defences would change the outcome if toggled. A scenario that fails [`Self::check`]
    /// gives an empty recording.
    pub fn run(&self, seed: u64) -> Recording {
        self.check()
            .map_or_else(|_| Recording::default(), |()| report::compare_defences(self, seed))
    }

    fn has_defence(&self, defence: Defence) -> bool {
        self.defences.contains(&defence)
    }

    /// Returns a copy of the scenario with `defence` toggled.
    fn with_toggled(&self, defence: Defence) -> Self {
        Self { defences: &self.defences ^ &BTreeSet::from([defence]), ..self.clone() }
    }

    /// Returns the names of the clients, control nodes and workers. A participant is identified by
    /// its index in this list. The attacker is not listed, and has the index after the last worker.
    fn participant_names(&self) -> Vec<String> {
        let numbered = |prefix, count| (1..=count).map(move |number| format!("{prefix}{number}"));
        let clients = self.clients.iter().map(|client| client.name.clone());
        clients
            .chain(numbered('n', self.control_nodes))
            .chain(numbered('w', self.workers))
            .collect()
    }

    fn client_indices(&self) -> Range<usize> {
        0..self.clients.len()
    }

    fn control_node_indices(&self) -> Range<usize> {
        self.clients.len()..self.clients.len() + usize::from(self.control_nodes)
    }

    fn worker_indices(&self) -> Range<usize> {
        self.control_node_indices().end..self.control_node_indices().end + usize::from(self.workers)
    }
}

impl Default for ThreatScenario {
    fn default() -> Self {
        Self {
            until: Duration::from_secs(1),
            latency: Duration::from_millis(20),
            clients: Vec::new(),
            control_nodes: 1,
            workers: 1,
            defences: BTreeSet::new(),
            certificate_lifetime: Duration::from_secs(60),
            token_lifetime: Duration::from_secs(60),
            quota: 1,
            patience: Duration::from_millis(500),
            script: Vec::new(),
            attacker: Attacker::default(),
        }
    }
}

impl Defence {
    /// All defences.
    pub const ALL: [Self; 8] = [
        Self::Encryption,
        Self::Certificates,
        Self::Rotation,
        Self::Tokens,
        Self::Roles,
        Self::Quotas,
        Self::Signatures,
        Self::AuditChain,
    ];

    /// Returns the defence's name for use within a sentence.
    pub fn title(self) -> Text {
        match self {
            Self::Encryption => text!("encryption", "链路加密"),
            Self::Certificates => text!("certificates", "节点证书"),
            Self::Rotation => text!("rotation", "证书轮换"),
            Self::Tokens => text!("tokens", "客户端令牌"),
            Self::Roles => text!("roles", "角色授权"),
            Self::Quotas => text!("quotas", "配额"),
            Self::Signatures => text!("signatures", "命令签名"),
            Self::AuditChain => text!("the audit chain", "审计哈希链"),
        }
    }
}

/// Returns whether `value` equals `DEFAULT`, for `skip_serializing_if`.
fn equals_number<const DEFAULT: u8>(value: &u8) -> bool {
    *value == DEFAULT
}

fn equals_millis<const DEFAULT: u64>(value: &Duration) -> bool {
    *value == Duration::from_millis(DEFAULT)
}
