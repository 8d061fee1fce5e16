//! The Kubernetes scheduler's history: recent decisions and an undo log of the cluster changes
//! since. Explanations are computed from these on demand, so a decision that is never explained
//! only stores a few numbers.

use super::cluster::{BoundPod, Cluster, NodeId, PodId, TemplateId};
use super::label::Labels;
use super::node::Node;
use super::scheduler::Decision;
use std::collections::VecDeque;

/// Capacity of the undo log, per retained decision. If the log overflows, decisions older than its
/// first entry can no longer be explained.
const CHANGES_PER_DECISION: usize = 16;

/// A change to the cluster, with the data needed to undo it.
#[derive(Clone, Debug)]
pub(super) enum Change {
    Bound(PodId),
    Unbound(BoundPod),
    /// A changed node and its previous description, or `None` if the node was added.
    Node(NodeId, Option<Box<Node>>),
    Terminating(PodId),
    /// A changed namespace and its previous labels.
    Namespace(String, Option<Labels>),
}

/// A recorded decision and its position in the undo log.
#[derive(Clone, Copy, Debug)]
pub(super) struct PastDecision {
    /// Number of cluster changes before the decision.
    changes: u64,
    /// The template of the pod that was scheduled.
    pub(super) template: TemplateId,
    pub(super) decision: Decision,
    /// Index of the node at which the scan started.
    pub(super) scan_start: usize,
}

/// Recent decisions and the undo log needed to explain them.
#[derive(Clone, Debug)]
pub(super) struct History {
    /// Maximum number of decisions to retain.
    max_decisions: usize,
    /// Total number of changes so far, including those no longer in `changes`.
    change_count: u64,
    changes: VecDeque<Change>,
    decisions: VecDeque<PastDecision>,
}

impl History {
    /// Creates a history that retains at most `max_decisions` decisions.
    pub(super) fn new(max_decisions: usize) -> Self {
        Self {
            max_decisions,
            change_count: 0,
            changes: VecDeque::new(),
            decisions: VecDeque::new(),
        }
    }

    pub(super) fn record_change(&mut self, change: Change) {
        self.change_count += 1;
        // Changes before the first remembered decision are never undone.
        if !self.decisions.is_empty() {
            push_bounded(
                &mut self.changes,
                change,
                self.max_decisions.saturating_mul(CHANGES_PER_DECISION),
            );
        }
    }

    pub(super) fn record_decision(
        &mut self,
        template: TemplateId,
        decision: Decision,
        start: usize,
    ) {
        let past =
            PastDecision { changes: self.change_count, template, decision, scan_start: start };
        push_bounded(&mut self.decisions, past, self.max_decisions);
    }

    /// Returns the number of retained decisions that can still be explained.
    pub(super) fn len(&self) -> usize {
        let oldest = self.change_count - self.changes.len() as u64;
        self.decisions.iter().rev().take_while(|past| past.changes >= oldest).count()
    }

    /// Returns a past decision and the cluster as it was then. `ago` is 0 for the latest decision.
    pub(super) fn reconstruct_decision(
        &self,
        current: &Cluster,
        ago: usize,
    ) -> Option<(PastDecision, Cluster)> {
        let past = *self.decisions.iter().rev().take(self.len()).nth(ago)?;
        let mut cluster = current.clone();
        let changes_since = (self.change_count - past.changes) as usize;
        for change in self.changes.iter().rev().take(changes_since) {
            undo(&mut cluster, change);
        }
        Some((past, cluster))
    }
}

/// Appends `item` to `queue`, and drops the oldest item if the length would exceed `max`.
fn push_bounded<T>(queue: &mut VecDeque<T>, item: T, max: usize) {
    if max > 0 {
        if queue.len() == max {
            queue.pop_front();
        }
        queue.push_back(item);
    }
}

/// Reverts `change`. Pods get their original IDs back, because freed IDs are reused in LIFO order.
fn undo(cluster: &mut Cluster, change: &Change) {
    match change {
        Change::Bound(pod) => drop(cluster.unbind(*pod)),
        Change::Unbound(bound) => {
            cluster.bind(*bound).expect("the pod was bound to this node before");
        }
        Change::Node(id, node) => cluster.set_node(*id, node.as_deref().cloned()),
        Change::Terminating(pod) => cluster.set_terminating(*pod, false),
        Change::Namespace(name, labels) => cluster.set_namespace(name.clone(), labels.clone()),
    }
}
