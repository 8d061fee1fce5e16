//! The internal state of guards (client-side protections such as circuit breakers) and admission
//! rules. Visualisations query it on demand; it is not part of a view.

use super::Requests;
use super::attempts::AttemptStage;
use super::client_groups::{ClientGroup, ClientState};
use crate::world::World;
use crate::world::context::read_context;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{ClassId, NodeId, TaskId};
use switchyard_base::policy::Policy;
use switchyard_policies::admit::{Admit, Arrival};
use switchyard_policies::guard::{Call, Circuit, Guard};
use switchyard_policies::queue::QueuePolicy;
use switchyard_policies::retry::Schedule;

/// The current state of the clients of one task source.
#[derive(Clone, Copy)]
pub struct ClientGroupView<'a> {
    world: &'a World,
    state: &'a Requests,
    group: &'a ClientGroup,
    /// The index of the task source in the scenario's workload.
    source: usize,
}

impl<'a> ClientGroupView<'a> {
    /// Returns the source's task class.
    pub fn class(self) -> ClassId {
        self.group.metrics.class
    }

    /// Returns the number of clients.
    pub fn count(self) -> usize {
        self.group.clients.len()
    }

    /// Returns the number of tiers upstream of these clients.
    pub fn tier_depth(self) -> usize {
        self.group.spec.depth
    }

    /// Returns the workers that serve these clients. An empty slice means all workers.
    pub fn nodes(self) -> &'a [NodeId] {
        let source = self.world.setup.sources.get(self.source);
        source.and_then(|source| self.world.routes.selected_nodes(source.tier)).unwrap_or_default()
    }

    /// Returns the timeout of one attempt.
    pub fn timeout(self) -> Option<Duration> {
        self.group.spec.timeout.or_else(|| self.world.active_policies.policies.client?.timeout)
    }

    /// Returns the guards of the class, or else those of the run.
    pub fn guard_policies(self) -> &'a [Policy<Guard>] {
        let specific = self.world.setup.sources.get(self.source).and_then(|it| it.guard.as_ref());
        &specific.unwrap_or(&self.world.active_policies.policies.guard).0
    }

    /// Returns the admission rules of the class, or else those of the run.
    pub fn admission_policies(self) -> &'a [Policy<Admit>] {
        let specific = self.world.setup.sources.get(self.source).and_then(|it| it.admit.as_ref());
        &specific.unwrap_or(&self.world.active_policies.policies.admit).0
    }

    /// Returns the queue discipline of the class's tier, or else that of the run.
    pub fn queue_policy(self) -> &'a QueuePolicy {
        let setup = &self.world.setup;
        let specific =
            setup.sources.get(self.source).and_then(|it| setup.tiers[it.tier].queue.as_ref());
        specific.unwrap_or(&self.world.active_policies.policies.queue)
    }

    /// Returns the retry schedule.
    pub fn retry_schedule(self) -> Schedule {
        self.group.retry
    }

    /// Returns the number of requests that a guard is holding back.
    pub fn held_request_count(self) -> usize {
        self.group.clients.iter().map(|caller| caller.held_requests.len()).sum()
    }

    /// Returns the number of requests that are between a failed attempt and the next.
    pub fn backing_off_count(self) -> usize {
        let requests = self
            .state
            .open
            .values()
            .filter(|request| usize::from(request.spec.client.source) == self.source);
        requests.filter(|request| request.attempts > 0 && request.live_attempts.is_empty()).count()
    }

    /// Returns the circuit state and the level, as `[current, maximum]`, of the guard at `index` in
    /// the first client's stack of guards.
    pub fn guard_state(self, index: usize) -> Option<(Option<Circuit>, [f64; 2])> {
        let caller = self.group.clients.first()?;
        let (_, guard) = caller.guards.get(index)?;
        let call = Call { now: self.world.timeline.now, ..caller.load };
        let call = ClientState::call_for(&**guard, &call, caller.granted_retries);
        Some((guard.circuit(), guard.gauge_reading(&call)))
    }

    /// Returns the level, as `[current, maximum]`, of the admission rule at `index` in the stack of
    /// rules, as the clients' next attempt would find it.
    pub fn admission_level(self, index: usize) -> Option<[f64; 2]> {
        let world = self.world;
        let priority = self.world.setup.sources.get(self.source)?.attributes.priority;
        let arrival = Arrival {
            now: world.timeline.now,
            queue: world.wait_explainer().backlog_of(self.source),
            priority,
            // A fixed value in place of the random number with which a rule sheds load.
            draw: 1.0,
        };
        let (_, rule) =
            self.state.admission_rules.get(self.group.spec.admission_index)?.get(index)?;
        rule.gauge_reading(&arrival)
    }
}

impl World {
    /// Returns the clients of each source, if the run has clients that wait for answers.
    pub fn clients(&self) -> impl Iterator<Item = ClientGroupView<'_>> {
        let groups = self
            .extensions
            .requests()
            .into_iter()
            .flat_map(|state| state.groups.iter().map(move |group| (state, group)));
        groups.enumerate().map(|(source, (state, group))| ClientGroupView {
            world: self,
            state,
            group,
            source,
        })
    }

    /// Returns the admitted attempts that wait for a worker, oldest first, as
    /// `(task, class, attempt number)`.
    pub fn waiting_attempts(&self) -> impl Iterator<Item = (TaskId, ClassId, u32)> {
        let is_waiting = |task| {
            self.extensions.task_record(task, &read_context!(self)).is_some()
                && self.tasks.get(task).is_some_and(|task| task.running_count == 0 && !task.in_io)
        };
        let attempts =
            self.extensions.requests().into_iter().flat_map(|requests| requests.attempts.iter());
        let waiting = attempts.filter(move |(task, attempt)| {
            attempt.stage == AttemptStage::Open && is_waiting(*task)
        });
        waiting.map(|(task, attempt)| (task, attempt.class, attempt.number))
    }
}
