//! Explanations of placements: the latest decisions by the kube-scheduler's rules, kept with their
//! inputs.
//!
//! Only a snapshot of the cluster is stored, shared by all decisions of one round. The explanation,
//! a *funnel* of the nodes that each filter removed and the scores of the rest, is computed on
//! request.

use crate::view::{FunnelNode, FunnelStage, FunnelView};
use crate::world::World;
use crate::world::containers::orchestrate::PlacementRound;
use crate::world::workers::table::Workers;
use std::collections::VecDeque;
use std::sync::Arc;
use switchyard_algorithms::kube::{self, Filter, Funnel, Outcome, Profile, Scheduler};
use switchyard_base::ids::{NodeId, Resources, Seq, TaskId};

/// Maximum number of stored decisions.
const DECISIONS_MAX: usize = 1_000;

/// Maximum number of nodes summed over all stored decisions, so fewer decisions are stored for
/// large clusters.
const NODES_MAX: usize = 200_000;

/// A placement decision with the data needed to explain it.
#[derive(Clone, Debug)]
pub(in crate::world) enum PlacementDecision {
    /// One attempt in a round of container placements.
    Container { round: Arc<PlacementRound>, attempt: u32 },
    /// The placement of a task, with a snapshot of the nodes.
    Task(Arc<PlacementSnapshot>),
}

/// The inputs of a placement policy when it placed a task.
#[derive(Debug)]
pub(in crate::world) struct PlacementSnapshot {
    pub profile: Profile,
    pub demand: Resources,
    pub nodes: Vec<NodeSnapshot>,
}

/// The state of a node at the time of a decision.
#[derive(Debug)]
pub(in crate::world) struct NodeSnapshot {
    pub node: NodeId,
    pub capacity: Resources,
    pub free: Resources,
    pub up: bool,
}

/// The last decisions, oldest first.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct RecentDecisions {
    decisions: VecDeque<(Seq, PlacementDecision)>,
    total_nodes: usize,
}

impl RecentDecisions {
    pub fn push(&mut self, seq: Seq, decision: PlacementDecision) {
        self.total_nodes += decision.node_count();
        self.decisions.push_back((seq, decision));
        while self.decisions.len() > DECISIONS_MAX
            || self.total_nodes > NODES_MAX && self.decisions.len() > 1
        {
            let Some((_, decision)) = self.decisions.pop_front() else { return };
            self.total_nodes -= decision.node_count();
        }
    }

    fn get(&self, seq: Seq) -> Option<&PlacementDecision> {
        let index = self.decisions.binary_search_by_key(&seq, |(seq, _)| *seq).ok()?;
        let (_, decision) = &self.decisions[index];
        Some(decision)
    }
}

impl PlacementDecision {
    fn node_count(&self) -> usize {
        match self {
            Self::Container { round, .. } => round.nodes().len(),
            Self::Task(snapshot) => snapshot.nodes.len(),
        }
    }
}

impl World {
    /// Returns the filter and score results behind the placement, or failed placement, of a
    /// container or task in event `seq`. Returns `None` for other events, for future ones, and for
    /// all but the last 1,000 decisions (fewer in clusters of more than 200 nodes).
    pub fn placement_explanation(&self, seq: Seq) -> Option<FunnelView> {
        match self.timeline.decisions.recent.get(seq)? {
            PlacementDecision::Container { round, attempt } => {
                Some(funnel_view(seq, round.funnel(*attempt)?, round.nodes(), round.profile()))
            }
            PlacementDecision::Task(snapshot) => {
                let nodes: Vec<NodeId> =
                    snapshot.nodes.iter().map(|node_snapshot| node_snapshot.node).collect();
                Some(funnel_view(
                    seq,
                    snapshot.replay_placement(&self.workers)?,
                    &nodes,
                    &snapshot.profile,
                ))
            }
        }
    }

    /// Returns the filter and score results that the kube-scheduler's rules would give if they
    /// placed `task` now. Returns `None` if the task is not in the central queue or the placement
    /// policy gives no explanations.
    pub fn preview_placement(&self, task: TaskId) -> Option<FunnelView> {
        let snapshot = self.control_plane.placement_snapshot(task)?;
        let nodes: Vec<NodeId> =
            snapshot.nodes.iter().map(|node_snapshot| node_snapshot.node).collect();
        Some(funnel_view(
            self.next_seq(),
            snapshot.replay_placement(&self.workers)?,
            &nodes,
            &snapshot.profile,
        ))
    }

    /// Returns whether [`World::placement_explanation`] can explain event `seq`.
    pub fn has_placement_explanation(&self, seq: Seq) -> bool {
        self.timeline.decisions.recent.get(seq).is_some()
    }

    /// Returns the sequence numbers of the events that [`World::placement_explanation`] can
    /// explain, oldest first.
    pub fn explainable_placements(&self) -> impl DoubleEndedIterator<Item = Seq> {
        self.timeline.decisions.recent.decisions.iter().map(|(seq, _)| *seq)
    }
}

impl PlacementSnapshot {
    /// Repeats the decision about a task with the full kube-scheduler, to obtain its explanation.
    fn replay_placement(&self, workers: &Workers) -> Option<Funnel> {
        use crate::world::containers::orchestrate::pod;
        let mut scheduler = Scheduler::new(self.profile.clone()).ok()?;
        for node_snapshot in &self.nodes {
            let worker = &workers[node_snapshot.node];
            let node = kube::Node {
                name: worker.name.to_string(),
                allocatable: pod::quantities(&node_snapshot.capacity),
                unschedulable: !node_snapshot.up,
                ..kube::Node::default()
            };
            let id = scheduler.add_node(node).ok()?;
            let mut used = node_snapshot.capacity;
            // Subtract the free resources from the capacity.
            used.reserve(&node_snapshot.free);
            let template = scheduler.add_template(pod::tasks_template(&used)).ok()?;
            scheduler.bind(template, id, 0).ok()?;
        }
        let template = scheduler.add_template(pod::tasks_template(&self.demand)).ok()?;
        scheduler.schedule(template);
        scheduler.funnel(0)
    }
}

fn funnel_view(seq: Seq, funnel: Funnel, nodes: &[NodeId], profile: &Profile) -> FunnelView {
    let to_world_id = |node: kube::NodeId| nodes[node.0 as usize];
    let first_failed_filter = |outcome: &Outcome| match outcome {
        Outcome::Rejected(reasons) => reasons.first().map(|first| first.filter),
        _ => None,
    };

    let mut left = funnel.nodes.len() as u32;
    let stage = |filter: Filter| {
        let rejected = funnel
            .nodes
            .iter()
            .filter(|node| first_failed_filter(&node.outcome) == Some(filter))
            .count() as u32;
        left -= rejected;
        FunnelStage { filter, out: rejected, left }
    };
    let stages = Filter::ALL.into_iter().map(stage).collect();

    let has_scored = |plugin: kube::Plugin| {
        funnel.nodes.iter().any(|node| match &node.outcome {
            Outcome::Scored { plugins, .. } => plugins.iter().any(|score| score.plugin == plugin),
            _ => false,
        })
    };
    let plugins = profile
        .weights
        .iter()
        .copied()
        .filter(|(plugin, weight)| *weight > 0 && has_scored(*plugin));

    FunnelView {
        seq,
        pending: funnel.pending_reason(),
        looked_at: funnel.nodes.len() as u32,
        stages,
        plugins: plugins.collect(),
        chosen: funnel.winner.map(to_world_id),
        score: funnel.score,
        ties: funnel.ties,
        tie: funnel.tie,
        nodes: funnel
            .nodes
            .into_iter()
            .map(|node| FunnelNode { node: to_world_id(node.node), outcome: node.outcome })
            .collect(),
    }
}
