//! Decision history: the last decisions and the changes since, from which the reasons for any of them are computed on
//! demand. A decision that is never explained costs a few numbers.

use super::cluster::{Bound, Cluster, NodeId, PodId, TemplateId};
use super::label::Labels;
use super::node::Node;
use super::scheduler::Decision;
use std::collections::VecDeque;

/// The most changes that are remembered for each decision. When more happen, decisions from before them are forgotten
/// too.
const CHANGES_MAX: usize = 16;

/// Something that happened to the cluster, with what it takes to undo it.
#[derive(Clone, Debug)]
pub(super) enum Change {
    Bound(PodId),
    Unbound(Bound),
    /// What the node was.
    Node(NodeId, Option<Box<Node>>),
    Terminating(PodId),
    /// What the labels of the namespace were.
    Namespace(String, Option<Labels>),
}

/// A decision, and when it fell.
#[derive(Clone, Copy, Debug)]
pub(super) struct PastDecision {
    /// How many changes there had been.
    changes: u64,
    pub(super) template: TemplateId,
    pub(super) decision: Decision,
    /// Where the look at the nodes began.
    pub(super) start: usize,
}

/// What is remembered.
#[derive(Clone, Debug)]
pub(super) struct History {
    /// The most decisions.
    max: usize,
    /// How many changes there have been in all.
    count: u64,
    changes: VecDeque<Change>,
    decisions: VecDeque<PastDecision>,
}

impl History {
    /// With at most so many decisions.
    pub(super) fn new(max: usize) -> Self {
        Self { max, count: 0, changes: VecDeque::new(), decisions: VecDeque::new() }
    }

    pub(super) fn record_change(&mut self, change: Change) {
        self.count += 1;
        // Changes before the first remembered decision are never undone.
        if !self.decisions.is_empty() {
            push(&mut self.changes, change, self.max.saturating_mul(CHANGES_MAX));
        }
    }

    pub(super) fn record_decision(&mut self, template: TemplateId, decision: Decision, start: usize) {
        let remembered = PastDecision { changes: self.count, template, decision, start };
        push(&mut self.decisions, remembered, self.max);
    }

    /// How many decisions are remembered whose reasons can still be worked out.
    pub(super) fn len(&self) -> usize {
        let oldest = self.count - self.changes.len() as u64;
        self.decisions.iter().rev().take_while(|remembered| remembered.changes >= oldest).count()
    }

    /// The decision before the last `ago` ones, and the cluster as it was then.
    pub(super) fn recall(&self, now: &Cluster, ago: usize) -> Option<(PastDecision, Cluster)> {
        let remembered = *self.decisions.iter().rev().take(self.len()).nth(ago)?;
        let mut cluster = now.clone();
        let since = (self.count - remembered.changes) as usize;
        self.changes.iter().rev().take(since).for_each(|change| undo(&mut cluster, change));
        Some((remembered, cluster))
    }
}

/// Adds to a queue; what is too much falls out at its other end.
fn push<T>(queue: &mut VecDeque<T>, item: T, max: usize) {
    if max > 0 {
        if queue.len() == max {
            queue.pop_front();
        }
        queue.push_back(item);
    }
}

/// Ids of pods come out as they were: they are given again in the reverse order in which they became free.
fn undo(cluster: &mut Cluster, change: &Change) {
    match change {
        Change::Bound(pod) => drop(cluster.unbind(*pod)),
        Change::Unbound(bound) => drop(cluster.bind(*bound).expect("it was there before")),
        Change::Node(id, node) => cluster.set_node(*id, node.as_deref().cloned()),
        Change::Terminating(pod) => cluster.set_terminating(*pod, false),
        Change::Namespace(name, labels) => cluster.set_namespace(name.clone(), labels.clone()),
    }
}
