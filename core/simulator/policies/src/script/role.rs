//! The policy families that support scripts, and the script functions that each calls.

use serde::{Deserialize, Serialize};

/// The kind of decision that a script makes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Role {
    /// A queue discipline, which chooses the next task to run.
    Queue,
    /// A load balancer, which chooses a task's node.
    Balance,
    /// A placement rule, which chooses among the nodes with free capacity.
    Place,
    /// A retry policy, which decides when a client tries again.
    Retry,
    /// An autoscaler, which sets a service's number of replicas.
    Autoscaler,
}

impl Role {
    /// All roles.
    pub const ALL: [Self; 5] =
        [Self::Queue, Self::Balance, Self::Place, Self::Retry, Self::Autoscaler];

    /// Returns the role's field name under `policies` in a scenario.
    pub fn key(self) -> &'static str {
        match self {
            Self::Queue => "queue",
            Self::Balance => "balance",
            Self::Place => "place",
            Self::Retry => "retry",
            Self::Autoscaler => "autoscaler",
        }
    }

    /// Returns the role with this key.
    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|role| role.key() == key)
    }

    /// Returns the script functions that this role calls, with their argument names. A script must
    /// define the first.
    pub fn functions(self) -> &'static [(&'static str, &'static [&'static str])] {
        match self {
            Self::Queue => &[
                ("key", &["task", "now"]),
                ("preemptive", &[]),
                ("quantum", &["task"]),
                ("enqueued", &["task", "now"]),
                ("dequeued", &["task", "now"]),
            ],
            Self::Balance => &[("pick", &["task", "nodes"])],
            Self::Place => &[("score", &["task", "node"])],
            Self::Retry => &[("delay", &["attempt"])],
            Self::Autoscaler => &[("replicas", &["metrics"])],
        }
    }
}
