//! The consistency models: how a read is served, and what a history is checked against.

use serde::{Deserialize, Serialize};
use switchyard_base::clock::Duration;
use switchyard_diagram::Text;
use switchyard_history::causal::CausalVariant;
use switchyard_history::session::Guarantee;
use switchyard_history::staleness::StalenessBound;
use switchyard_history::{Consistency, ConsistencyCheck, WorkBudget};

/// A consistency model. Each variant defines how a log-based store serves reads; writes always go
/// through the leader.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ConsistencyLevel {
    /// Reads are served by the leader, once it has confirmed its leadership.
    #[default]
    Linearizable,
    /// Reads are served by any replica that has the highest store revision that the client has
    /// seen.
    Sequential,
    /// Reads are served by any replica that has the writes which the client has read. The client
    /// overlays its own writes on the reply.
    Causal,
    /// All four session guarantees, served like `Causal`.
    Session,
    /// Reads are served by any replica that has the client's last write.
    ReadYourWrites,
    /// Reads are served by any replica that has the writes which the client has read.
    MonotonicReads,
    /// Reads are served by any replica, since every prefix of the log has each client's writes in
    /// order.
    MonotonicWrites,
    /// Reads are served by any replica, since a log prefix that has a write also has whatever was
    /// read before that write.
    WritesFollowReads,
    /// Reads are served by any replica that has an entry proposed at most `staleness` before the
    /// call.
    BoundedStaleness,
    /// Reads are served immediately by any replica.
    Eventual,
}

impl ConsistencyLevel {
    /// All levels, from linearizable to eventual. Some of those in between are not comparable in
    /// strength.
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

    /// Returns the query for the history checker, or `None` for eventual consistency, which
    /// concerns replica state that a history does not show.
    pub(super) fn checker_query(
        self,
        staleness: Duration,
        work: WorkBudget,
    ) -> Option<ConsistencyCheck> {
        let consistency = match self {
            Self::Linearizable => Consistency::Linearizable,
            Self::Sequential => Consistency::Sequential,
            Self::Causal => Consistency::Causal(CausalVariant::Convergent),
            Self::Session => Consistency::Session(&Guarantee::ALL),
            Self::ReadYourWrites => Consistency::Session(&[Guarantee::ReadYourWrites]),
            Self::MonotonicReads => Consistency::Session(&[Guarantee::MonotonicReads]),
            Self::MonotonicWrites => Consistency::Session(&[Guarantee::MonotonicWrites]),
            Self::WritesFollowReads => Consistency::Session(&[Guarantee::WritesFollowReads]),
            Self::BoundedStaleness => Consistency::BoundedStaleness,
            Self::Eventual => return None,
        };
        Some(ConsistencyCheck {
            consistency,
            bound: StalenessBound { versions: None, behind: Some(staleness.0 as i64) },
            work,
        })
    }

    /// Returns the next stronger model, if any.
    pub(super) fn next_stronger(self) -> Option<Self> {
        Some(match self {
            Self::Linearizable => return None,
            Self::Sequential | Self::BoundedStaleness => Self::Linearizable,
            Self::Causal | Self::Session => Self::Sequential,
            _ => Self::Session,
        })
    }

    /// Returns whether this level's checker supports only reads and writes of single keys.
    pub(super) fn needs_single_key_operations(self) -> bool {
        !matches!(self, Self::Linearizable | Self::Sequential | Self::Eventual)
    }

    /// Returns the text for "the run violates this level", a condition that the counterexample
    /// search can look for.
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
            Self::BoundedStaleness => {
                ("the bound on staleness is broken", "读到的数据陈旧程度超出上限")
            }
            Self::Eventual => ("replicas differ", "副本最终不一致"),
        };
        Text { en: en.to_owned(), zh: zh.to_owned() }
    }
}
