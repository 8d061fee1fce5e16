//! The candidates of a decision: policies name them, and the trace keeps them.

use crate::ids::{ContainerId, NodeId, TaskId};
use serde::{Serialize, Serializer};

/// The most candidates that are kept for one decision.
pub const CANDIDATES: usize = 8;

/// Something a decision weighed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Candidate {
    /// What it was.
    pub who: CandidateId,
    /// The number it was compared by; what it means is the policy's [`crate::policy::Measure`].
    #[serde(serialize_with = "whole")]
    pub score: i64,
    /// How it fared.
    pub verdict: Verdict,
}

/// To the last digit where people read; elsewhere the nearest number of those that every program has.
fn whole<S: Serializer>(number: &i64, serializer: S) -> Result<S::Ok, S::Error> {
    if serializer.is_human_readable() {
        serializer.serialize_i64(*number)
    } else {
        serializer.serialize_f64(*number as f64)
    }
}

/// What a candidate was.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Who"))]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum CandidateId {
    Task(TaskId),
    Node(NodeId),
    Container(ContainerId),
    /// No candidate but the bound of a search: what no plan is better than. The score of what was chosen is then that of
    /// the plan which it is part of, and the difference is how far the plan may be from the best.
    Bound,
}

/// How a candidate fared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// It was chosen.
    Chosen,
    /// It could have been chosen, and another was.
    Passed,
    /// It was ruled out: the node is believed to be down or was removed.
    Down,
    /// It was ruled out: the task needs more than is free there.
    NoRoom,
    /// It was ruled out: the task needs more than the node has in all.
    TooSmall,
    /// It was ruled out: the node is being drained.
    Cordoned,
    /// It was ruled out: the node has a taint that the container does not tolerate.
    Tainted,
    /// It was ruled out: the node's labels are not what the container asks for.
    Unmatched,
    /// It was ruled out: no container that it wants to be near is there.
    Apart,
    /// It was ruled out: a container that it must not be near is there.
    TooClose,
    /// It was ruled out: there would be too many alike in one place.
    Skewed,
    /// The bound of a search that is reached: no plan is better.
    Proved,
    /// The bound of a search that gave up before it was reached, or ruled out: a better plan may exist.
    Unproved,
    /// It was ruled out: the node is ejected, a spare, of another layer, or has a copy of the task.
    Excluded,
}

impl Candidate {
    /// The score of the one that a decision chose.
    #[doc(hidden)]
    pub fn chosen_score<'a>(candidates: impl IntoIterator<Item = &'a Self>) -> Option<i64> {
        candidates.into_iter().find(|it| it.verdict == Verdict::Chosen).map(|it| it.score)
    }

    /// A node that was weighed; the caller marks the chosen one.
    pub fn node(node: NodeId, score: i64) -> Self {
        Self { who: CandidateId::Node(node), score, verdict: Verdict::Passed }
    }

    /// A task that was weighed; the caller marks the chosen one.
    pub fn task(task: TaskId, score: i64) -> Self {
        Self { who: CandidateId::Task(task), score, verdict: Verdict::Passed }
    }
}
