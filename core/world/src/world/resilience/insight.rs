//! The inner state of guards, admission rules and failure detectors. Pictures ask for it; it is no part of a view.

use super::Resilience;
use super::callers::ClientGroup;
use super::detection::Silence;
use super::requests::AttemptStage;
use crate::world::World;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ClassId, NodeId, TaskId};
use switchyard_policies::admit::Arrival;
use switchyard_policies::detect::{Method, OBSERVER, Opinion};
use switchyard_policies::guard::{Call, Circuit};
use switchyard_policies::retry::Schedule;

/// The clients of one source at one moment.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Clients<'a> {
    world: &'a World,
    state: &'a Resilience,
    group: &'a ClientGroup,
    source: usize,
}

impl<'a> Clients<'a> {
    /// The source's class.
    pub fn class(self) -> ClassId {
        self.group.figures.class
    }

    /// How many there are.
    pub fn count(self) -> usize {
        self.group.clients.len()
    }

    /// How many layers lie before them.
    pub fn depth(self) -> usize {
        self.group.spec.depth
    }

    /// The workers that serve them; empty for all.
    pub fn nodes(self) -> &'a [NodeId] {
        &self.group.spec.nodes
    }

    /// How long they wait for an attempt.
    pub fn timeout(self) -> Option<Duration> {
        self.group.spec.timeout.or(self.world.active_policies.policies.client?.timeout)
    }

    /// When they try again.
    pub fn schedule(self) -> Schedule {
        self.group.retry
    }

    /// Requests that a guard lets wait.
    pub fn held(self) -> usize {
        self.group.clients.iter().map(|caller| caller.held_requests.len()).sum()
    }

    /// Requests between a failed attempt and the next.
    pub fn backing_off(self) -> usize {
        let own = self.state.requests.values().filter(|request| usize::from(request.spec.client.source) == self.source);
        own.filter(|request| request.attempts > 0 && request.live_attempts.is_empty()).count()
    }

    /// The first client's guard at this place of the stack: its circuit and its level.
    pub fn guard(self, place: usize) -> Option<(Option<Circuit>, [f64; 2])> {
        let caller = self.group.clients.first()?;
        let (_, guard) = caller.guards.get(place)?;
        Some((guard.circuit(), guard.level(&Call { now: self.world.now, ..caller.load })))
    }

    /// The level of the admission rule at this place of the stack, as their next attempt would find it.
    pub fn admission(self, place: usize) -> Option<[f64; 2]> {
        let world = self.world;
        let priority = self.world.setup.sources.get(self.source)?.attributes.priority;
        let arrival =
            Arrival { now: world.now, queue: world.backlog_of(self.class(), self.nodes()), priority, draw: 1.0 };
        self.state.admission_rules.get(self.depth())?.get(place)?.1.level(&arrival)
    }
}

#[doc(hidden)]
impl World {
    /// The clients of each source, where they wait for answers.
    pub fn clients(&self) -> impl Iterator<Item = Clients<'_>> {
        let groups =
            self.resilience.iter().flat_map(|state| state.client_groups.iter().map(move |group| (state, group)));
        groups.enumerate().map(|(source, (state, group))| Clients { world: self, state, group, source })
    }

    /// The attempts that were admitted and wait for a worker, the oldest first, each with its number at its request.
    pub fn waiting_attempts(&self) -> impl Iterator<Item = (TaskId, ClassId, u32)> {
        let waits =
            |task| self.ledger().get(task).is_some() && self.tasks.get(task).is_some_and(|it| it.running_count == 0);
        let attempts = self.resilience.iter().flat_map(|state| state.attempts.iter());
        let waiting = attempts.filter(move |(task, attempt)| attempt.stage == AttemptStage::Open && waits(*task));
        waiting.map(|(task, attempt)| (task, attempt.class, attempt.number))
    }

    /// What a worker, or else the control plane, thinks of a worker under a membership protocol.
    pub fn opinion(&self, of: Option<NodeId>, about: NodeId) -> Option<Opinion> {
        let Method::Peers(protocol) = &self.resilience.as_ref()?.detection.as_ref()?.detector.method else {
            return None;
        };
        Some(protocol.opinion(of.map_or(OBSERVER, |node| node.index() + 1), about.index() + 1, self.now))
    }

    /// The leader's suspicion of a worker, 1 at the deadline, in each of its latest silences. Each but the last ends with a
    /// heartbeat. Only the first workers have more than the present one.
    pub fn silences(&self, node: NodeId) -> Vec<Silence> {
        let detection = self.resilience.as_ref().and_then(|state| state.detection.as_ref());
        let past = detection.and_then(|it| it.silences.get(node.index())).into_iter().flatten().copied();
        past.chain(self.serving_control().and_then(|control| self.silence(control, node))).collect()
    }

    /// When the leader gives a worker up unless a heartbeat comes.
    pub fn heartbeat_deadline(&self, node: NodeId) -> Option<Time> {
        self.monitor_deadline(self.serving_control()?, node)
    }
}
