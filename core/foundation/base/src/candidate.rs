//! The candidates of a scheduling decision. Policies report them, and the trace records them.

use crate::ids::{ContainerId, NodeId, TaskId};
use serde::{Serialize, Serializer};

/// Maximum number of candidates recorded for one decision.
pub const RECORDED_CANDIDATES_MAX: usize = 8;

/// An option that a policy considered in a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Candidate"))]
pub struct DecisionCandidate {
    /// The task, node or container that was considered.
    pub who: CandidateId,
    /// The value that candidates were compared by. The policy's [`crate::policy::ScoreUnit`]
    /// defines its meaning.
    #[serde(serialize_with = "serialize_score")]
    pub score: i64,
    /// The outcome for this candidate.
    pub verdict: CandidateVerdict,
}

/// Serializes a score exactly in human-readable formats, and otherwise as the nearest `f64`, which
/// every consumer can represent.
fn serialize_score<S: Serializer>(number: &i64, serializer: S) -> Result<S::Ok, S::Error> {
    if serializer.is_human_readable() {
        serializer.serialize_i64(*number)
    } else {
        serializer.serialize_f64(*number as f64)
    }
}

/// The identity of a candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Who"))]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum CandidateId {
    Task(TaskId),
    Node(NodeId),
    Container(ContainerId),
    /// A pseudo-candidate for the bound of a search, which no plan can beat. The chosen candidate's
    /// score is then the score of the plan that contains it, and the difference is the optimality
    /// gap.
    Bound,
}

/// The outcome of a decision for one candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Verdict"))]
#[serde(rename_all = "snake_case")]
pub enum CandidateVerdict {
    /// The candidate was chosen.
    Chosen,
    /// The candidate was eligible, but another was chosen.
    Passed,
    /// Ruled out: the node is believed to be down or was removed.
    Down,
    /// Ruled out: the task needs more resources than are free on the node.
    NoRoom,
    /// Ruled out: the task needs more than the node's total capacity.
    TooSmall,
    /// Ruled out: the node is being drained.
    Cordoned,
    /// Ruled out: the node has a taint that the container does not tolerate.
    Tainted,
    /// Ruled out: the node's labels do not match the container's requirements.
    Unmatched,
    /// Ruled out by affinity: no container that this one must be near is present.
    Apart,
    /// Ruled out by anti-affinity: a container that this one must not be near is present.
    TooClose,
    /// Ruled out by topology spread: one domain would hold too many matching containers.
    Skewed,
    /// The search reached its bound, so no plan is better.
    Proved,
    /// The search gave up before it reached its bound or ruled the bound out, so a better plan may
    /// exist.
    Unproved,
    // Self-healing ejects unhealthy nodes, and a tier is the set of nodes that serves one class of
    // requests.
    /// Ruled out: the node is ejected, is a spare, belongs to another tier, or has a copy of the
    /// task.
    Excluded,
}

impl DecisionCandidate {
    /// Returns the score of the chosen candidate, if there is one.
    #[doc(hidden)]
    pub fn chosen_score<'a>(candidates: impl IntoIterator<Item = &'a Self>) -> Option<i64> {
        candidates
            .into_iter()
            .find(|candidate| candidate.verdict == CandidateVerdict::Chosen)
            .map(|candidate| candidate.score)
    }

    /// Creates a node candidate with [`CandidateVerdict::Passed`] (eligible but not chosen). The
    /// caller marks the chosen one.
    pub fn node(node: NodeId, score: i64) -> Self {
        Self { who: CandidateId::Node(node), score, verdict: CandidateVerdict::Passed }
    }

    /// Creates a task candidate with [`CandidateVerdict::Passed`]. The caller marks the chosen one.
    pub fn task(task: TaskId, score: i64) -> Self {
        Self { who: CandidateId::Task(task), score, verdict: CandidateVerdict::Passed }
    }
}
