//! The consistency models: how a read is served, and what a history is checked against.

use serde::{Deserialize, Serialize};
use switchyard_base::clock::Duration;
use switchyard_diagram::Text;
use switchyard_history::causal::Causal;
use switchyard_history::session::Guarantee;
use switchyard_history::staleness::Bound;
use switchyard_history::{Consistency, Question, Work};

/// A consistency model. Each variant says how a read on a log is served; writes always go through the leader.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Level {
    /// By the leader, once it has confirmed that it leads.
    #[default]
    Linearizable,
    /// By any replica that has the highest revision of the store that the client has seen.
    Sequential,
    /// By any replica that has the writes which the client has read; the client lays its own writes over the answer.
    Causal,
    /// All four session guarantees, served like `Causal`.
    Session,
    /// By any replica that has the client's last write.
    ReadYourWrites,
    /// By any replica that has the writes which the client has read.
    MonotonicReads,
    /// By any replica: a prefix of the log has each client's writes in order.
    MonotonicWrites,
    /// By any replica: a prefix of the log has whatever was read before its writes.
    WritesFollowReads,
    /// By any replica that has an entry proposed at most `staleness` before the call.
    BoundedStaleness,
    /// By any replica, at once.
    Eventual,
}

impl Level {
    /// All, the strongest first.
    pub const ALL: [Self; 10] = [
        Self::Linearizable,
        Self::Sequential,
        Self::Causal,
        Self::Session,
        Self::ReadYourWrites,
        Self::MonotonicReads,
        Self::MonotonicWrites,
        Self::WritesFollowReads,
        Self::BoundedStaleness,
        Self::Eventual,
    ];

    /// What the checker is asked. Eventual consistency is a claim about replicas, which a history does not show.
    pub(super) fn question(self, staleness: Duration, work: Work) -> Option<Question> {
        let consistency = match self {
            Self::Linearizable => Consistency::Linearizable,
            Self::Sequential => Consistency::Sequential,
            Self::Causal => Consistency::Causal(Causal::Convergent),
            Self::Session => Consistency::Session(&Guarantee::ALL),
            Self::ReadYourWrites => Consistency::Session(&[Guarantee::ReadYourWrites]),
            Self::MonotonicReads => Consistency::Session(&[Guarantee::MonotonicReads]),
            Self::MonotonicWrites => Consistency::Session(&[Guarantee::MonotonicWrites]),
            Self::WritesFollowReads => Consistency::Session(&[Guarantee::WritesFollowReads]),
            Self::BoundedStaleness => Consistency::BoundedStaleness,
            Self::Eventual => return None,
        };
        Some(Question { consistency, bound: Bound { versions: None, behind: Some(staleness.0 as i64) }, work })
    }

    /// The nearest model that promises more.
    pub(super) fn stronger(self) -> Option<Self> {
        Some(match self {
            Self::Linearizable => return None,
            Self::Sequential | Self::BoundedStaleness => Self::Linearizable,
            Self::Causal | Self::Session => Self::Sequential,
            _ => Self::Session,
        })
    }

    /// True when its checker knows only reads and writes of single keys.
    pub(super) fn needs_plain_operations(self) -> bool {
        !matches!(self, Self::Linearizable | Self::Sequential | Self::Eventual)
    }

    /// The condition that a run does not keep it.
    pub(super) fn violation_text(self) -> Text {
        let (en, zh) = match self {
            Self::Linearizable => ("not linearizable", "不满足线性一致性"),
            Self::Sequential => ("not sequential", "不满足顺序一致性"),
            Self::Causal => ("not causal", "不满足因果一致性"),
            Self::Session => ("the session guarantees are broken", "违反会话保证"),
            Self::ReadYourWrites => ("read your writes is broken", "违反读己之写"),
            Self::MonotonicReads => ("monotonic reads is broken", "违反单调读"),
            Self::MonotonicWrites => ("monotonic writes is broken", "违反单调写"),
            Self::WritesFollowReads => ("writes follow reads is broken", "违反写跟随读"),
            Self::BoundedStaleness => ("the bound on staleness is broken", "读到的数据陈旧程度超出上限"),
            Self::Eventual => ("replicas differ", "副本最终不一致"),
        };
        Text { en: en.to_owned(), zh: zh.to_owned() }
    }
}
