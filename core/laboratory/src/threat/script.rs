//! The script of a scenario: the cluster's events and the attacker's attempts.

use super::{is, is_millis};
use serde::{Deserialize, Serialize};
use switchyard_base::clock::Duration;
use switchyard_scenario::is_default;

/// Stands for every client and node at one end of a link.
pub(super) const ALL: &str = "all";

/// Something that a client or a node does.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    /// When.
    pub at: Duration,
    /// The client or node.
    pub who: String,
    /// What.
    pub does: Action,
}

/// A client's command, or an event at a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Action {
    /// Submits a task. Tasks are numbered from 1 as they are accepted.
    Submit {
        /// How long it runs.
        work: Duration,
        /// Whether it has an input that the attacker must not learn.
        #[serde(default, skip_serializing_if = "is_default")]
        secret: bool,
    },
    /// Cancels the task of this number.
    Cancel(u32),
    /// Lets this worker take no further task.
    Drain(String),
    /// Changes the order in which waiting tasks start.
    Policy(Policy),
    /// A node stops for good.
    Crash,
    /// A control node's election timer is due.
    Campaign,
}

/// Which waiting task starts next.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Policy {
    /// The oldest.
    #[default]
    Fifo,
    /// The newest.
    Lifo,
}

/// What the attacker can do, knows at the start, and tries.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Attacker {
    /// Its powers on links.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub links: Vec<Link>,
    /// Clients and nodes whose network it shares: it reads all their links.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub neighbour_of: Vec<String>,
    /// Clients whose first token it has.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub stolen_tokens: Vec<String>,
    /// Clients and nodes whose first private key it has; of a node, with the certificate.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub stolen_keys: Vec<String>,
    /// Nodes that it is inside: it has all their keys, later ones too, and every power on their links.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub captured: Vec<String>,
    /// What it tries.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub script: Vec<Attempt>,
}

/// Powers on a link, in both directions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Link {
    /// Its ends; each is a name or `all`.
    pub between: [String; 2],
    /// The powers.
    pub can: Vec<Power>,
}

/// What can be done on a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Power {
    /// See each message.
    Read,
    /// Keep a message from arriving.
    Drop,
    /// Send a message that was read once more.
    Replay,
    /// Send a derived term under the name of either end.
    Forge,
}

/// An attack at a time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Attempt {
    /// When.
    pub at: Duration,
    /// What.
    pub tries: Attack,
    /// How often. Default 1.
    #[serde(default = "once", skip_serializing_if = "is::<1>")]
    pub times: u8,
    /// The time between repetitions. Default 100 ms.
    #[serde(default = "period", skip_serializing_if = "is_millis::<100>")]
    pub every: Duration,
}

/// What the attacker tries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Attack {
    /// Sends again the last message that it read from this client or node, handshakes aside.
    Replay(String),
    /// Sends a command under a client's name.
    Forge {
        /// The client.
        of: String,
        /// The command.
        command: Action,
    },
    /// Drops a client's next command, if it can read it, and sends another under the same sequence number.
    Alter {
        /// The client.
        of: String,
        /// The other command.
        command: Action,
    },
    /// Sends a heartbeat under this worker's name.
    Heartbeat(String),
    /// Drops the messages of a link.
    Drop {
        /// Its ends; each is a name or `all`.
        between: [String; 2],
        /// For how long.
        lasting: Duration,
    },
    /// From here on answers, in this control node's place, every request for a vote with yes.
    VoteTwice(String),
    /// Removes an entry from the audit log of a captured control node, and computes the hashes anew.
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

    /// As the label of a message.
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
