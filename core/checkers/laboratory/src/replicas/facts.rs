//! Exposes the roles, terms, logs and commit indexes of `Replicas`, an untimed model of a consensus
//! protocol, to predicates (conditions that a user writes about a run).

use super::{Host as _, Replicas};
use crate::condition::Condition;
use switchyard_consensus::{Protocol as _, Role, Status};
use switchyard_trace::predicate::{Facts, NodeGauge, NodeGroup, NodeState, TaskState, ValidNames};

impl Replicas {
    /// Returns the names that a predicate may use. The replicas count as control nodes, and
    /// `figures`, the validator of metric names, rejects all.
    pub fn names(&self) -> ValidNames<'static> {
        let control = self.replica_set().iter().map(super::step::replica_name).collect();
        let check_metric = Box::new(|_: &str| {
            Err(switchyard_text::Message::verbatim(
                "a schedule has no metrics: ask about roles, term of, log of or commit of",
            ))
        });
        ValidNames { workers: Vec::new(), control, tasks: Vec::new(), figures: Some(check_metric) }
    }

    pub fn meets(&self, condition: &Condition) -> bool {
        condition.holds(self.violation.map(|(guarantee, _)| guarantee), |predicate| {
            predicate.holds(self, self.last_events)
        })
    }

    fn status(&self, name: &str) -> Option<Status> {
        let index = name.strip_prefix('n')?.parse::<usize>().ok()?.checked_sub(1)?;
        Some(self.nodes.get(index)?.replica.status())
    }
}

fn is_in_state(status: Status, state: NodeState) -> bool {
    match state {
        NodeState::Up => true,
        NodeState::Leader => status.role == Role::Leader,
        NodeState::Candidate => matches!(status.role, Role::Candidate | Role::PreCandidate),
        NodeState::Follower => status.role == Role::Follower,
        _ => false,
    }
}

impl Facts for Replicas {
    fn time(&self) -> f64 {
        0.0
    }

    fn events(&self) -> u64 {
        self.step_counts.iter().copied().map(u64::from).sum()
    }

    fn queue(&self) -> u64 {
        0
    }

    fn count(&self, group: NodeGroup, state: Option<NodeState>) -> u64 {
        if group != NodeGroup::Control {
            return 0;
        }
        self.nodes
            .iter()
            .filter(|node| state.is_none_or(|state| is_in_state(node.replica.status(), state)))
            .count() as u64
    }

    fn node(&self, name: &str, state: NodeState) -> Option<bool> {
        Some(is_in_state(self.status(name)?, state))
    }

    /// Returns a numeric property of replica `name`: its term, last log index or commit index.
    fn gauge(&self, gauge: NodeGauge, name: &str) -> Option<f64> {
        let status = self.status(name)?;
        match gauge {
            NodeGauge::Term => Some(status.term.0 as f64),
            NodeGauge::Log => Some(status.last.0 as f64),
            NodeGauge::Commit => Some(status.commit.0 as f64),
            _ => None,
        }
    }

    fn task(&self, _: &str, _: TaskState) -> Option<bool> {
        None
    }

    fn metric(&self, _: &str) -> Option<f64> {
        None
    }
}
