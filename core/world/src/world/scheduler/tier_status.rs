//! The state of a tier as a new request finds it: whether any replica accepts a connection, and how
//! many requests wait.

use crate::world::World;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{NodeId, TaskId};

impl World {
    /// Returns a failure if no worker would accept a connection for `task`. A shared queue always
    /// accepts one.
    pub(in crate::world) fn connect_failure(&mut self, task: TaskId) -> Option<Failure> {
        let group = self.group_of(task);
        let group = &mut self.routes.groups[group];
        if group.queue.is_some() {
            return None;
        }
        let mut failure = Failure::Unreachable;
        let count = group.member_count(self.workers.len());
        for _ in 0..count {
            let node = group.member(group.last_connected);
            if self.workers[node].is_reachable() && !self.control_plane.ledger().node(node).down {
                if !self.extensions.is_ejected_or_spare(node) {
                    return None;
                }
                failure = Failure::Ejected;
            }
            group.last_connected = (group.last_connected + 1) % count;
        }
        Some(failure)
    }

    /// Returns the number of tasks that wait for the servers that could run `task`.
    pub(in crate::world) fn backlog(&self, task: TaskId) -> u32 {
        self.backlog_in(self.group_of(task), self.source_tier(task))
    }

    /// Returns the backlog that the next request of `source` would find.
    pub(in crate::world) fn backlog_of(&self, source: usize) -> u32 {
        let tier = self.setup.sources[source].tier;
        self.backlog_in(self.routes.group_of_tier[tier], Some(tier))
    }

    fn backlog_in(&self, group: usize, tier: Option<usize>) -> u32 {
        let group = &self.routes.groups[group];
        if let Some(queue) = group.queue.filter(|_| !self.active_policies.is_late_binding()) {
            return self.routes.queues.get(queue).len() as u32;
        }
        if group.service.is_some() {
            return self.extensions.waiting_requests(group.service, &self.workers);
        }
        if let Some(tier) = tier.filter(|tier| {
            group.configured_tier.is_some() || !self.setup.tiers[*tier].nodes.is_empty()
        }) {
            let waiting = |node: NodeId| {
                self.workers[node].server_of_tier(tier).queue.len() + self.workers[node].inbox.len()
            };
            return self.tier_nodes(tier).map(waiting).sum::<usize>() as u32;
        }
        let waiting = self.tally().waiting as u32;
        if self.stats.flow.blocked() == 0 && !self.extensions.is_elastic() {
            return waiting;
        }
        let in_io = self.workers.iter().flat_map(|worker| worker.blocked()).count()
            + self.control_plane.shown_dispatcher().blocked.len();
        waiting.saturating_sub(in_io as u32 + self.extensions.waiting_requests(None, &self.workers))
    }
}
