//! The three stages of the task.

use serde::{Deserialize, Serialize};
use switchyard_text::Language;

/// A stage of the task. Each stage adds steps to the search and rules to the checker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Stage {
    /// The search has timeouts, and it loses, duplicates and reorders messages.
    #[serde(rename = "raft-1")]
    Election,
    /// The search adds commands.
    #[serde(rename = "raft-2")]
    Replication,
    /// The search adds restarts.
    #[serde(rename = "raft-3")]
    Persistence,
}

impl Stage {
    /// All stages, in the order in which a student passes them.
    pub const ALL: [Self; 3] = [Self::Election, Self::Replication, Self::Persistence];

    /// Returns the stage's number, from 1.
    pub fn number(self) -> usize {
        self as usize + 1
    }

    /// Returns the stage's name as a challenge of `switchyard test`, such as `raft-1`.
    pub fn name(self) -> &'static str {
        ["raft-1", "raft-2", "raft-3"][self as usize]
    }

    /// Returns the stage with this [`name`](Self::name).
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|stage| stage.name() == name)
    }

    /// Returns the stage's title, such as "Election".
    pub fn title(self, language: Language) -> &'static str {
        match self {
            Self::Election => language.pick("Election", "选举"),
            Self::Replication => language.pick("Replication", "日志复制"),
            Self::Persistence => language.pick("Persistence", "持久化"),
        }
    }
}
