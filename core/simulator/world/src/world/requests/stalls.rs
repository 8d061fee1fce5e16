//! Finds the open requests that are *stuck*: they wait for a retry, for something that is down, or
//! for a blocked server.
//!
//! A server is *blocked* when none of its tasks works, and each that holds a thread or processors
//! waits for a call that is stuck. The two definitions refer to each other, and a deadlock is a
//! cycle through them. The analysis therefore reduces the wait-for graph, as deadlock detection
//! does: it assumes that every server which only waits for calls is blocked, and then releases each
//! server that has a call which can still end, until nothing changes.
//!
//! Other waits only pass on the verdict: a shared queue has that of its replicas, a connection pool
//! that of the calls which hold its connections, and a coalesced miss that of the calls it shares.

use super::Requests;
use super::attempts::{Attempt, AttemptStage};
use super::connections::PoolId;
use super::delivery::{CallDelivery, CallState};
use super::lifecycle::Request;
use crate::world::World;
use crate::world::context::read_context;
use crate::world::scheduler::route::Host;
use crate::world::workers::server::ServerId;
use crate::world::workers::worker::Worker;
use std::cell::RefCell;
use switchyard_base::ids::TaskId;
use switchyard_base::order::sort_by_key;
use switchyard_policies::balance::NodeState;
use switchyard_trace::trace::Site;

/// Chooses whether a request that backs off, or is queued after a failed attempt, counts as stuck.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum RetryTreatment {
    Stuck,
    NotStuck,
}

/// Decides which requests are stuck at one instant.
pub(in crate::world) struct StallAnalysis<'a> {
    world: &'a World,
    requests: &'a Requests,
    /// The blocked servers. Invariant: sorted in ascending order.
    blocked_servers: Vec<ServerId>,
    /// Whether some node can still take a task from the central queue.
    has_working_node: bool,
    /// Whether each tier has tasks in a shared queue that no replica can take.
    has_blocked_queue: Vec<bool>,
    /// The pools examined so far, in ascending order, each with whether it is blocked.
    pool_verdicts: RefCell<Vec<(PoolId, bool)>>,
}

impl<'a> StallAnalysis<'a> {
    pub fn new(world: &'a World, requests: &'a Requests) -> Self {
        let mut analysis = Self {
            world,
            requests,
            blocked_servers: Vec::new(),
            has_working_node: false,
            has_blocked_queue: Vec::new(),
            pool_verdicts: RefCell::default(),
        };

        let setup = &world.setup;
        // Servers can block only if some tasks keep a thread or processors while awaiting calls.
        if setup
            .sources
            .iter()
            .any(|source| source.holds_worker || setup.tiers[source.tier].threads.is_some())
        {
            let servers = world.workers.ids().flat_map(|node| world.workers.server_ids(node));
            analysis.blocked_servers =
                servers.filter(|id| world.workers[*id].is_only_held()).collect();
            sort_by_key(&mut analysis.blocked_servers, |id| (id.node.0.into(), id.slot.into()));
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
            analysis.has_blocked_queue =
                (0..setup.tiers.len()).map(|tier| analysis.lacks_consumer(tier)).collect();
            analysis.pool_verdicts.get_mut().clear();

            let mut still_blocked = analysis.blocked_servers.clone();
            still_blocked.retain(|id| {
                world.workers[*id]
                    .holders()
                    .all(|holder| analysis.awaits_stuck_call(holder.item.task))
            });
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
            // The dispatcher counts neither calls nor all the tasks that wait for them.
            (node.active > 0 || self.world.setup.has_calls && !worker.removed)
                && worker.servers().any(|server| server.is_suspended)
        };
        // A task is parked at the dispatcher while no node is eligible for it.
        self.requests.groups.iter().any(|group| group.metrics.retrying > 0)
            || self.is_control_down()
            || !(dispatcher.parked.is_empty() && self.world.network.is_fault_free())
            || !self.has_working_node
            || self.has_blocked_queue.contains(&true)
            || !self.blocked_servers.is_empty()
            || self.world.workers.iter().zip(dispatcher.nodes.iter()).any(is_faulty)
    }

    /// Returns whether none of the attempts of `request` can make progress.
    pub(super) fn is_stuck(&self, request: &Request, retries: RetryTreatment) -> bool {
        let has_failed = retries == RetryTreatment::Stuck
            && request.attempts as usize > request.live_attempts.len();
        let is_attempt_stuck = |&task: &TaskId| {
            self.requests.attempts.get(task).is_some_and(|attempt| {
                self.is_attempt_stuck(task, attempt, retries)
                    || has_failed
                        && attempt.stage == AttemptStage::Open
                        && self.world.tasks.is_waiting(task)
            })
        };
        (has_failed || !request.live_attempts.is_empty())
            && request.live_attempts.iter().all(is_attempt_stuck)
    }

    /// Returns whether `task` waits for a call that is stuck for another reason than a retry.
    pub fn awaits_stuck_call(&self, task: TaskId) -> bool {
        self.requests.awaited_calls(task).any(|call| self.is_stuck(call, RetryTreatment::NotStuck))
    }

    /// Returns whether `task` is in a shared queue from which no replica can take it.
    pub fn is_in_blocked_queue(&self, task: TaskId) -> bool {
        self.world.tasks.get(task).is_some_and(|task| task.is_in_shared_queue)
            && self
                .world
                .tasks
                .source_tier(task, &self.world.setup)
                .is_some_and(|tier| self.has_blocked_queue[tier])
    }

    fn is_attempt_stuck(&self, task: TaskId, attempt: &Attempt, retries: RetryTreatment) -> bool {
        let is_open = attempt.stage == AttemptStage::Open;
        if let Some(server) = self.requests.awaiting_server(task, &read_context!(self.world)) {
            self.world.workers[server].is_suspended
                || self.requests.awaited_calls(task).any(|call| self.is_stuck(call, retries))
        } else if !is_open && retries == RetryTreatment::Stuck && attempt.failure.is_some() {
            // The reply with the failure is in flight.
            true
        } else if let Some(call) = &attempt.call {
            self.is_call_stranded(task, attempt, call)
        } else {
            self.is_cut(Site::Client(attempt.class), Site::Gateway)
                || is_open && self.is_stranded(task)
        }
    }

    /// Returns whether a call waits for a connection, a link or a replica that will not serve it.
    fn is_call_stranded(&self, task: TaskId, attempt: &Attempt, call: &CallDelivery) -> bool {
        if call.state == CallState::Connecting && call.connection.is_none() {
            let origin =
                self.requests.open.get(attempt.request).and_then(|request| request.spec.origin);
            let pool = origin.and_then(|origin| origin.pool_id());
            return pool.is_some_and(|pool| self.is_pool_blocked(pool));
        }
        let Some((node, _)) = call.host else { return self.is_in_blocked_queue(task) };
        let server =
            self.world.workers.expected_server(node, task, &self.world.tasks, &self.world.setup);
        node != call.caller.node && self.is_cut(Site::Worker(call.caller.node), Site::Worker(node))
            || call.state == CallState::Received
                && (self.world.workers[server].is_suspended
                    || self.is_blocked(server) && self.has_no_capacity_for(task, server))
    }

    /// Returns whether all connections of `pool` are held by calls that are stuck. The recursion
    /// ends, because those calls can only wait for the pools of later tiers.
    fn is_pool_blocked(&self, pool @ (server, ..): PoolId) -> bool {
        let search = || self.pool_verdicts.borrow().binary_search_by_key(&pool, |(id, _)| *id);
        if let Ok(index) = search() {
            return self.pool_verdicts.borrow()[index].1;
        }

        let callers = self.world.workers[server].awaiting.iter();
        let calls = callers.flat_map(|caller| self.requests.awaited_calls(caller.item.task));
        let is_blocked = calls.flat_map(|call| &call.live_attempts).all(|&task| {
            let holder =
                self.requests.attempts.get(task).filter(|attempt| {
                    attempt.call.is_some_and(|call| call.connection == Some(pool))
                });
            holder
                .is_none_or(|holder| self.is_attempt_stuck(task, holder, RetryTreatment::NotStuck))
        });

        let (Ok(index) | Err(index)) = search();
        self.pool_verdicts.borrow_mut().insert(index, (pool, is_blocked));
        is_blocked
    }

    /// Returns whether `tier` has tasks in a shared queue, and only replicas that are down or
    /// blocked.
    fn lacks_consumer(&self, tier: usize) -> bool {
        let world = self.world;
        let is_consumer = |host: Host| {
            let server = world.workers.server_at(host, Some(tier));
            !world.workers[server].is_suspended && !self.is_blocked(server)
        };
        world.routes.tier_queue(tier).is_some_and(|queue| !queue.is_empty())
            && !world
                .routes
                .tier_replicas(tier, &world.extensions, &world.workers)
                .into_iter()
                .any(is_consumer)
    }

    /// Returns whether `task` waits for a control plane, a worker or a container that is down, cut
    /// off or blocked.
    fn is_stranded(&self, task: TaskId) -> bool {
        let world = self.world;
        if self.is_control_down() || self.is_in_blocked_queue(task) {
            true
        } else if let Some(server) = self.requests.assigned_server(task, &read_context!(world)) {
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

    pub fn is_blocked(&self, server: ServerId) -> bool {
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
