//! The families that take scripts, and the functions that each calls.

use serde::{Deserialize, Serialize};

/// What a script decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Role {
    /// Which waiting task runs next.
    Queue,
    /// Which node gets a task.
    Balance,
    /// On which node with free capacity a task is placed.
    Place,
    /// When a client tries again.
    Retry,
    /// How many replicas a service has.
    Autoscaler,
}

impl Role {
    /// All of them.
    pub const ALL: [Self; 5] = [Self::Queue, Self::Balance, Self::Place, Self::Retry, Self::Autoscaler];

    /// Its field under `policies`.
    pub fn key(self) -> &'static str {
        match self {
            Self::Queue => "queue",
            Self::Balance => "balance",
            Self::Place => "place",
            Self::Retry => "retry",
            Self::Autoscaler => "autoscaler",
        }
    }

    /// The role with this key.
    pub fn of_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|role| role.key() == key)
    }

    /// The functions that are called, with their arguments. A script must define the first.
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
