//! The script of a scenario: the cluster's events and the attacker's attempts.

use super::{equals_millis, equals_number};
use serde::{Deserialize, Serialize};
use switchyard_base::clock::Duration;
use switchyard_scenario::is_default;

/// The wildcard that matches every client and node at one end of a link.
pub(super) const WILDCARD_NAME: &str = "all";

/// A scripted action of a client or a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    /// The time of the action.
    pub at: Duration,
    /// The name of the client or node that acts.
    pub who: String,
    /// The action.
    pub does: Action,
}

/// A client's command, or an event at a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Action {
    /// Submits a task. Tasks are numbered from 1 as they are accepted.
    Submit {
        /// The task's running time.
        work: Duration,
        /// Whether the task has an input that the attacker must not learn.
        #[serde(default, skip_serializing_if = "is_default")]
        secret: bool,
    },
    /// Cancels the task of this number.
    Cancel(u32),
    /// Stops assigning tasks to this worker.
    Drain(String),
    /// Changes the order in which waiting tasks start.
    Policy(Policy),
    /// A node stops permanently.
    Crash,
    /// A control node's election timer is due.
    Campaign,
}

/// The order in which waiting tasks start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Policy {
    /// The oldest task starts first.
    #[default]
    Fifo,
    /// The newest task starts first.
    Lifo,
}

/// The attacker's capabilities, initial knowledge and scripted attacks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Attacker {
    /// The attacker's capabilities on specific links.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub links: Vec<Link>,
    /// The clients and nodes that share a network with the attacker, which can read all their
    /// links.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub neighbour_of: Vec<String>,
    /// The clients whose initial authentication token the attacker has.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub stolen_tokens: Vec<String>,
    /// The clients and nodes whose initial private key the attacker has. A node's key comes with
    /// its certificate.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub stolen_keys: Vec<String>,
    /// The compromised nodes. The attacker has all their keys, including later ones, and every
    /// capability on their links.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub captured: Vec<String>,
    /// The scripted attacks.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub script: Vec<ScheduledAttack>,
}

/// The attacker's capabilities on a link, in both directions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Link {
    /// The link's endpoints, each a name or `all`.
    pub between: [String; 2],
    /// The capabilities.
    pub can: Vec<Capability>,
}

/// A capability of the attacker on a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Capability {
    /// See each message.
    Read,
    /// Keep a message from arriving.
    Drop,
    /// Resend a message that was read earlier.
    Replay,
    /// Send a message built from the attacker's knowledge under the name of either end.
    Forge,
}

/// A scheduled attack.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ScheduledAttack {
    /// The time of the first attempt.
    pub at: Duration,
    /// The attack.
    pub tries: Attack,
    /// The number of attempts. Default 1.
    #[serde(default = "once", skip_serializing_if = "equals_number::<1>")]
    pub times: u8,
    /// The time between repetitions. Default 100 ms.
    #[serde(default = "period", skip_serializing_if = "equals_millis::<100>")]
    pub every: Duration,
}

/// An action of the attacker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Attack {
    /// Resends the last message, other than a handshake, that the attacker read from this client or
    /// node.
    Replay(String),
    /// Sends a command under a client's name.
    Forge {
        /// The client.
        of: String,
        /// The command.
        command: Action,
    },
    /// Drops a client's next command, if the attacker can read it, and sends another under the same
    /// sequence number.
    Alter {
        /// The client.
        of: String,
        /// The replacement command.
        command: Action,
    },
    /// Sends a heartbeat under this worker's name.
    Heartbeat(String),
    /// Drops the messages of a link.
    Drop {
        /// The link's endpoints, each a name or `all`.
        between: [String; 2],
        /// The time for which messages are dropped.
        lasting: Duration,
    },
    /// Impersonates this control node from now on, granting every vote request sent to it.
    VoteTwice(String),
    /// Removes an entry from the audit log of a captured control node, and computes the hashes
    /// anew.
    Erase {
        /// The control node.
        of: String,
        /// The entry, counted from 1.
        entry: u32,
    },
}

impl Action {
    pub(super) fn is_command(&self) -> bool {
        !matches!(self, Self::Crash | Self::Campaign)
    }

    /// Returns the label of this action's message in a diagram.
    pub(super) fn label(&self) -> String {
        match self {
            Self::Submit { .. } => "Submit".to_owned(),
            Self::Cancel(task) => format!("Cancel t{task}"),
            Self::Drain(worker) => format!("Drain {worker}"),
            Self::Policy(policy) => format!("Policy {policy:?}"),
            Self::Crash | Self::Campaign => format!("{self:?}"),
        }
    }
}

fn once() -> u8 {
    1
}

fn period() -> Duration {
    Duration::from_millis(100)
}
