//! Finds the open requests that are *stuck*: they wait for a retry, for something that is down, or
//! for a blocked server.
//!
//! A server is *blocked* when each of its running tasks holds its processors for a call that is
//! stuck. The two definitions refer to each other, and a deadlock is a cycle through them. The
//! analysis therefore reduces the wait-for graph, as deadlock detection does: it assumes that every
//! server which only waits for calls is blocked, and then releases each server that has a call
//! which can still end, until nothing changes.

use super::ClientPool;
use super::requests::{AttemptStage, Request};
use crate::view::TaskStatus;
use crate::world::World;
use crate::world::workers::server::ServerId;
use crate::world::workers::worker::Worker;
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_policies::balance::NodeState;
use switchyard_trace::trace::Site;

/// Chooses whether a request that backs off, or is queued after a failed attempt, counts as stuck.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum RetryTreatment {
    Stuck,
    NotStuck,
}

/// Decides which requests are stuck at one instant.
pub(super) struct StallAnalysis<'a> {
    world: &'a World,
    clients: &'a ClientPool,
    /// The blocked servers. Invariant: sorted in ascending order.
    blocked_servers: Vec<ServerId>,
    /// Whether some node can still take a task from the central queue.
    has_working_node: bool,
}

impl<'a> StallAnalysis<'a> {
    pub fn new(world: &'a World, clients: &'a ClientPool) -> Self {
        let mut analysis =
            Self { world, clients, blocked_servers: Vec::new(), has_working_node: false };
        // Servers can block only if some tasks keep their worker's CPU while awaiting calls.
        if clients.groups.iter().any(|group| group.spec.holds_worker) {
            let servers = (0..world.workers.len() as u16)
                .flat_map(|node| world.workers.server_ids(NodeId(node)));
            let only_waits = |id: &ServerId| {
                world.workers[*id].awaits_calls() && !world.workers[*id].has_scheduled_task_event()
            };
            analysis.blocked_servers = servers.filter(only_waits).collect();
        }
        // Each round but the last releases at least one server. The shown dispatcher is the
        // scheduler of the current leader, or of the first control node if none leads.
        loop {
            analysis.has_working_node = world
                .control_plane
                .shown_dispatcher()
                .nodes
                .iter()
                .any(|node| node.up && analysis.is_working(ServerId::of_worker(node.id)));
            let mut still_blocked = analysis.blocked_servers.clone();
            still_blocked.retain(|id| analysis.holds_only_stuck_tasks(*id));
            if still_blocked.len() == analysis.blocked_servers.len() {
                return analysis;
            }
            analysis.blocked_servers = still_blocked;
        }
    }

    /// Returns `false` if no request can be stuck, which saves searching a long queue.
    pub fn may_be_stuck(&self) -> bool {
        let dispatcher = self.world.control_plane.shown_dispatcher();
        let is_faulty = |(worker, node): (&Worker, &NodeState)| {
            node.active > 0 && worker.servers().any(|server| server.is_suspended)
        };
        // A task is parked at the dispatcher while no node is eligible for it.
        self.clients.groups.iter().any(|group| group.metrics.retrying > 0)
            || self.is_control_down()
            || !(dispatcher.parked.is_empty() && self.world.network.is_fault_free())
            || !self.has_working_node
            || !self.blocked_servers.is_empty()
            || self.world.workers.iter().zip(dispatcher.nodes.iter()).any(is_faulty)
    }

    /// Returns whether none of the attempts of `request` can make progress.
    pub fn is_stuck(&self, request: &Request, retries: RetryTreatment) -> bool {
        let has_failed = retries == RetryTreatment::Stuck
            && request.attempts as usize > request.live_attempts.len();
        let is_attempt_stuck = |task: &TaskId| {
            let Some(attempt) = self.clients.attempts.get(*task) else { return false };
            let mut calls = self.clients.open_calls(attempt).peekable();
            if calls.peek().is_some() {
                calls.any(|call| self.is_stuck(call, retries))
            } else if self.is_cut(Site::Client(attempt.class), Site::Gateway) {
                true
            } else if attempt.stage != AttemptStage::Open {
                // The reply is in flight.
                retries == RetryTreatment::Stuck && attempt.failure.is_some()
            } else {
                self.is_stranded(*task) || has_failed && self.world.tasks.is_waiting(*task)
            }
        };
        (has_failed || !request.live_attempts.is_empty())
            && request.live_attempts.iter().all(is_attempt_stuck)
    }

    fn holds_only_stuck_tasks(&self, server: ServerId) -> bool {
        self.world.workers[server].running.iter().all(|running| {
            let attempt = self.clients.attempts.get(running.item.task);
            attempt.is_some_and(|attempt| {
                self.clients
                    .open_calls(attempt)
                    .any(|call| self.is_stuck(call, RetryTreatment::NotStuck))
            })
        })
    }

    /// Returns whether `task` waits for a control plane, a worker or a container that is down, cut
    /// off or blocked.
    fn is_stranded(&self, task: TaskId) -> bool {
        let world = self.world;
        if self.is_control_down() {
            true
        } else if let Some(server) = world.assigned_server(task) {
            !self.is_reachable(server)
                || self.is_blocked(server) && self.has_no_capacity_for(task, server)
        } else if world.control_plane.ledger().get(task).is_none() {
            world
                .control_plane
                .serving_control()
                .is_none_or(|control| self.is_cut(Site::Gateway, Site::Control(control)))
        } else if world.active_policies.is_late_binding() {
            !self.has_working_node
        } else {
            // With early binding a task stays at the dispatcher only for lack of a candidate.
            !world.control_plane.shown_dispatcher().parked.is_empty()
                && world.dependencies.count_unmet(
                    world.control_plane.ledger(),
                    task,
                    &world.tasks,
                    &world.setup,
                ) == 0
        }
    }

    /// Returns whether `task` has work left and has to queue at `server`. A task also counts as
    /// assigned while it travels to a server that has a free processor, and while its result
    /// travels back.
    fn has_no_capacity_for(&self, task: TaskId, server: ServerId) -> bool {
        let server = &self.world.workers[server];
        let has_started = self.world.tasks.get(task).is_some_and(|task| task.first_run.is_some());
        if has_started {
            server.find(|item| item.task == task).is_some()
        } else {
            !server.queue.is_empty()
        }
    }

    fn is_control_down(&self) -> bool {
        self.world.control_plane.is_replicated() && !self.world.stats.counts.can_commit.is_on()
    }

    fn is_working(&self, server: ServerId) -> bool {
        self.is_reachable(server) && !self.is_blocked(server)
    }

    fn is_blocked(&self, server: ServerId) -> bool {
        self.blocked_servers.binary_search(&server).is_ok()
    }

    /// Returns whether `server` is up and connected to its control node.
    fn is_reachable(&self, server: ServerId) -> bool {
        !self.world.workers[server].is_suspended
            && !self.is_cut(
                Site::Worker(server.node),
                self.world.control_plane.presumed_leader_site(server.node),
            )
    }

    fn is_cut(&self, a: Site, b: Site) -> bool {
        self.world.network.is_dead(a, b) || self.world.network.is_dead(b, a)
    }
}

impl World {
    /// Returns the server to which the ledger (the control plane's task records) has assigned
    /// `task`: its container's, or else its worker's.
    pub(super) fn assigned_server(&self, task: TaskId) -> Option<ServerId> {
        let node = self
            .control_plane
            .ledger()
            .get(task)
            .filter(|record| record.status == Some(TaskStatus::Assigned))?
            .node?;
        let replica =
            self.tasks.get(task).and_then(|task| self.workers.server_of(node, task.container?));
        Some(replica.unwrap_or(ServerId::of_worker(node)))
    }
}
