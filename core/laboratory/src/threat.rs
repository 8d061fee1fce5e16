//! A small scheduler under attack, after D. Dolev and A. Yao, "On the Security of Public Key Protocols" (1983).
//!
//! Messages are symbolic terms, and cryptography is perfect: a term opens only with its key. The attacker learns by the
//! rules in `knowledge`, sends only what it can derive, and never reads a switch; the receivers' checks decide.
//! The manual has the file format and what is simplified.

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
pub use script::{Action, Attack, Attacker, Attempt, Link, Policy, Power, Step};

use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::Range;
use switchyard_base::clock::Duration;
use switchyard_diagram::{Recording, Text, text};
use switchyard_scenario::is_default;

/// A cluster, its defences, what its clients do, and what an attacker can do and tries.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Threat {
    /// The length of the run. Default 1 s.
    #[serde(skip_serializing_if = "is_millis::<1000>")]
    pub until: Duration,
    /// The least delay of a link; the seed adds up to a fifth to each. Default 20 ms.
    #[serde(skip_serializing_if = "is_millis::<20>")]
    pub latency: Duration,
    /// Those that send commands.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub clients: Vec<Client>,
    /// The number of control nodes, `n1`, `n2` and so on, which run Raft. Default 1.
    #[serde(skip_serializing_if = "is::<1>")]
    pub control_nodes: u8,
    /// The number of workers, `w1`, `w2` and so on; each runs one task at a time. Default 1.
    #[serde(skip_serializing_if = "is::<1>")]
    pub workers: u8,
    /// The defences that are on.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub defences: BTreeSet<Defence>,
    /// How long a node's certificate is valid. Default 60 s.
    #[serde(skip_serializing_if = "is_millis::<60_000>")]
    pub certificate_lifetime: Duration,
    /// How long a client's token is valid. Default 60 s.
    #[serde(skip_serializing_if = "is_millis::<60_000>")]
    pub token_lifetime: Duration,
    /// The most unfinished tasks of one client under [`Defence::Quotas`]. Default 1.
    #[serde(skip_serializing_if = "is::<1>")]
    pub quota: u8,
    /// How soon a submitted task has to start. Default 500 ms.
    #[serde(skip_serializing_if = "is_millis::<500>")]
    pub patience: Duration,
    /// What clients and nodes do.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub script: Vec<Step>,
    /// The threat model, and the attempts.
    #[serde(skip_serializing_if = "is_default")]
    pub attacker: Attacker,
}

/// A sender of commands.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Client {
    /// Its name.
    pub name: String,
    /// What it may do under [`Defence::Roles`].
    #[serde(default, skip_serializing_if = "is_default")]
    pub role: Role,
}

/// Each role may do what those before it may.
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

/// A switch.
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
    /// A client signs each command with its sequence number, and a number counts once.
    Signatures,
    /// The audit log is a hash chain whose head an auditor keeps.
    AuditChain,
}

impl Threat {
    /// One run. Its facts say what the attacker knows and has done, and which switches would change the outcome.
    /// A scenario that does not pass [`Self::check`] records nothing.
    pub fn run(&self, seed: u64) -> Recording {
        self.check().map_or_else(|_| Recording::default(), |()| report::compare_defences(self, seed))
    }

    fn has_defence(&self, defence: Defence) -> bool {
        self.defences.contains(&defence)
    }

    /// The same scenario with one switch the other way.
    fn with_toggled(&self, defence: Defence) -> Self {
        Self { defences: &self.defences ^ &BTreeSet::from([defence]), ..self.clone() }
    }

    /// Clients, control nodes and workers, in the order of their lanes. The attacker's lane follows.
    fn names(&self) -> Vec<String> {
        let numbered = |letter, count| (1..=count).map(move |number| format!("{letter}{number}"));
        let clients = self.clients.iter().map(|client| client.name.clone());
        clients.chain(numbered('n', self.control_nodes)).chain(numbered('w', self.workers)).collect()
    }

    fn client_lanes(&self) -> Range<usize> {
        0..self.clients.len()
    }

    fn control_lanes(&self) -> Range<usize> {
        self.clients.len()..self.clients.len() + usize::from(self.control_nodes)
    }

    fn worker_lanes(&self) -> Range<usize> {
        self.control_lanes().end..self.control_lanes().end + usize::from(self.workers)
    }
}

impl Default for Threat {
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
    /// All of them.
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

    /// Its name within a sentence.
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

fn is<const DEFAULT: u8>(value: &u8) -> bool {
    *value == DEFAULT
}

fn is_millis<const DEFAULT: u64>(value: &Duration) -> bool {
    *value == Duration::from_millis(DEFAULT)
}
