//! Shared queues: late binding within a tier, for outermost requests and calls alike.
//!
//! A replica takes the next request when it has a free thread or core and is alive, so a crashed
//! one takes nothing even before its failure is detected. The queue itself never fails. Queues are
//! served after the other events of an instant, so that a discipline sees all arrivals of that
//! instant.

use crate::view::TaskStatus;
use crate::world::clients::source::Tasks;
use crate::world::control::plane::ControlPlane;
use crate::world::scheduler::dispatcher::pass_cluster;
use crate::world::scheduler::policies::{build_queue, move_queue};
use crate::world::scheduler::preempt::{next_overtaking_on, victims};
use crate::world::scheduler::route::{CALLERS, Host};
use crate::world::scheduler::tiers::Routes;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::workers::agent::Phase;
use crate::world::workers::io::pass_bursts;
use crate::world::workers::table::Workers;
use crate::world::{Timer, World};
use switchyard_base::clock::Time;
use switchyard_base::event_queue::{EventRank, TimerId};
use switchyard_base::failure::Failure;
use switchyard_base::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard_base::program;
use switchyard_base::rng::Rng;
use switchyard_policies::queue::{EnqueueReason, Item, PlacedTask, QueueDiscipline, QueuePolicy};
use switchyard_trace::trace::{AnySink, EventKind, RejectReason, Site};

#[derive(Clone, Default)]
pub(in crate::world) struct SharedQueues {
    all: Vec<SharedQueue>,
    /// The queues to serve. Invariant: a [`Timer::ServeQueues`] is pending unless this is empty.
    due: Vec<usize>,
}

#[derive(Clone)]
struct SharedQueue {
    discipline: Box<dyn QueueDiscipline>,
    /// The first of the tiers that share the queue, whose settings apply.
    tier: usize,
    /// Maximum number of waiting tasks.
    limit: Option<u32>,
    /// The new tasks since the queue was last served, if it has a limit. Replicas may take them at
    /// once, so they count towards the limit only afterwards.
    arrivals: Vec<TaskId>,
    /// Whether the queue is among those to serve.
    is_due: bool,
    /// The tasks that were preempted and have not come back yet.
    recalled: Vec<TaskId>,
    /// The time at which the queue was last checked for a priority boost.
    boosted_until: Time,
    overtaking_timer: TimerId,
}

impl SharedQueue {
    /// Takes the latest arrival while the queue is over its limit. Arrivals stay while a replica is
    /// being freed for them.
    fn pop_excess(&mut self) -> Option<TaskId> {
        if self.discipline.len() <= self.limit? as usize {
            self.arrivals.clear();
        }
        self.arrivals.pop_if(|_| self.recalled.is_empty() && !self.is_due)
    }

    /// Applies a priority boost that has become due since the queue was last used.
    fn catch_up_on_boosts(&mut self, now: Time) {
        let since = std::mem::replace(&mut self.boosted_until, now);
        if self.has_boost_between(since, now) {
            self.discipline.boost();
        }
    }

    fn has_boost_between(&self, since: Time, now: Time) -> bool {
        self.discipline.next_boost(since).is_some_and(|at| at <= now)
    }
}

impl SharedQueues {
    /// Returns whether the run has no shared queue.
    #[inline]
    pub fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    pub fn iter(&self) -> impl Iterator<Item = &dyn QueueDiscipline> {
        (0..self.all.len()).map(|number| self.get(number))
    }

    pub(super) fn get(&self, number: usize) -> &dyn QueueDiscipline {
        &*self.all[number].discipline
    }

    /// Adds a queue with the settings of `tier`, and returns its number.
    pub(super) fn add(&mut self, tier: usize, setup: &Setup) -> usize {
        let settings = &setup.tiers[tier];
        let number = self.all.len();
        // The first queue takes the place of the central queue, and its random stream.
        let stream =
            if number == 0 { "queue".to_owned() } else { format!("queue/shared/{number}") };
        let policy = settings.queue.as_ref().unwrap_or(&setup.policies.queue);
        self.all.push(SharedQueue {
            discipline: build_queue(policy, Rng::stream(setup.seed, &stream)),
            tier,
            limit: settings.queue_limit.or(setup.policies.queue_limit),
            arrivals: Vec::new(),
            is_due: false,
            recalled: Vec::new(),
            boosted_until: Time::ZERO,
            overtaking_timer: TimerId::NONE,
        });
        number
    }

    /// Switches the queues without a discipline of their own to `policy`, which is the run's policy
    /// change number `choice`.
    pub(super) fn set_discipline(
        &mut self,
        policy: &QueuePolicy,
        choice: u16,
        tasks: &Tasks,
        setup: &Setup,
        now: Time,
    ) {
        for (number, queue) in self.all.iter_mut().enumerate() {
            if setup.tiers[queue.tier].queue.is_none() {
                let rng = Rng::stream(setup.seed, &format!("queue/shared/{number}/{choice}"));
                move_queue(&mut queue.discipline, build_queue(policy, rng), tasks, now);
            }
        }
    }

    /// Has a queue served at the end of this instant, if tasks wait in it.
    pub fn wake(&mut self, number: usize, timeline: &mut Timeline) {
        let queue = &mut self.all[number];
        if queue.overtaking_timer != TimerId::NONE {
            timeline.reset_overtaking_timer(&mut queue.overtaking_timer, None);
        }
        if !queue.is_due && !queue.discipline.is_empty() {
            queue.is_due = true;
            if self.due.is_empty() {
                serve_later(timeline);
            }
            self.due.push(number);
        }
    }

    pub(super) fn wake_all(&mut self, timeline: &mut Timeline) {
        for number in 0..self.all.len() {
            self.wake(number, timeline);
        }
    }
}

impl World {
    /// Rejects a dropped outermost request if it waits in a shared queue. Returns whether it did.
    pub(in crate::world) fn withdraw_request(
        &mut self,
        task: TaskId,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let was_queued = self.tasks.drop_reason(task).is_some()
            && self.routes.withdraw_from_shared_queue(
                task,
                &mut self.tasks,
                &self.setup,
                &mut self.timeline,
            );
        if was_queued && let Some(leader) = self.control_plane.leader_for(task) {
            self.reject_if_dropped(leader, task, sink);
        }
        was_queued
    }

    /// Puts a task into a shared queue, or refuses it if that is full. `leader` is the control node
    /// that dispatches an outermost request.
    pub(super) fn enqueue_shared(
        &mut self,
        number: usize,
        leader: Option<ReplicaId>,
        mut item: Item,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let now = self.timeline.now;
        let queue = &mut self.routes.queues.all[number];
        // A new leader dispatches all waiting requests again.
        let Some(task) = self.tasks.get_mut(item.task).filter(|task| !task.is_in_shared_queue)
        else {
            return;
        };

        if let Some(limit) = queue.limit
            && task.attempt == 0
        {
            if limit > 0 && !queue.is_due && queue.discipline.len() >= limit as usize {
                return self.shed(item.task, cause, sink);
            }
            queue.arrivals.push(item.task);
        }

        task.is_in_shared_queue = true;
        queue.catch_up_on_boosts(now);
        let reason = match queue.recalled.iter().position(|recalled| *recalled == item.task) {
            Some(index) => {
                queue.recalled.swap_remove(index);
                EnqueueReason::Preempted
            }
            None if item.done.is_zero() => EnqueueReason::Arrived,
            None => EnqueueReason::Expired,
        };
        if reason == EnqueueReason::Arrived {
            item = Item { mark: 0, unspent: Default::default(), ..item };
        } else {
            item = Item { mark: task.queue_mark, unspent: task.unspent_slice, ..item };
            if queue.has_boost_between(task.assigned_at, now) {
                queue.discipline.boosted(&mut item);
            }
        }

        let site = leader.map_or(Site::Client(task.class), Site::Control);
        if queue.discipline.tracks_bursts() {
            pass_bursts(&*queue.discipline, &mut item, &self.tasks, &self.setup);
        }
        queue.discipline.enqueue(now, item, reason);
        let kind = EventKind::TaskQueued { task: item.task, length: queue.discipline.len() as u32 };
        self.timeline.emit(sink, site, cause, kind);
        self.routes.queues.wake(number, &mut self.timeline);
    }

    /// Serves a queue that is due, once nothing else happens at this instant.
    #[inline(never)]
    pub(in crate::world) fn serve_queues(&mut self, sink: &mut AnySink<'_>) {
        program::never_in_small("shared queues");
        let is_last_event = self.timeline.event_queue.peek() != Some(self.timeline.now);
        let number = self.routes.queues.due.pop_if(|_| is_last_event);
        if !self.routes.queues.due.is_empty() {
            serve_later(&mut self.timeline);
        }
        if let Some(number) = number {
            self.serve_queue(number, sink);
        }
    }

    /// Hands the waiting tasks of a queue to replicas, for as long as one can take the next.
    fn serve_queue(&mut self, number: usize, sink: &mut AnySink<'_>) {
        let queue = &mut self.routes.queues.all[number];
        queue.is_due = false;
        queue.discipline.set_speed(self.workers.top_speed);
        queue.catch_up_on_boosts(self.timeline.now);
        // A preempted task may have ended instead of coming back.
        queue.recalled.retain(|task| {
            self.control_plane.routing(CALLERS).router.assignments.get(*task).is_some()
        });
        while self.serve_head(number, sink).is_some() {}
        while let Some(task) = self.routes.queues.all[number].pop_excess() {
            if self.routes.withdraw_from_shared_queue(
                task,
                &mut self.tasks,
                &self.setup,
                &mut self.timeline,
            ) {
                self.shed(task, None, sink);
            }
        }
    }

    /// Tries to hand the first task of a queue to a replica. Returns `None` if the queue must wait.
    fn serve_head(&mut self, number: usize, sink: &mut AnySink<'_>) -> Option<()> {
        let now = self.timeline.now;
        let queue = &self.routes.queues.all[number];
        if queue.discipline.watches() {
            let group = self.routes.group_of_tier[queue.tier];
            self.control_plane.update_candidates(
                CALLERS,
                group,
                &self.routes,
                &self.workers,
                &self.extensions,
                &self.setup,
            );
            let running = self.routes.running_from(
                group,
                &self.control_plane,
                &self.workers,
                &self.tasks,
                &self.setup,
                self.timeline.now,
            );
            pass_cluster(
                &mut *self.routes.queues.all[number].discipline,
                self.control_plane.routing_mut(CALLERS).table_mut(group),
                &running,
                now,
            );
        }

        let head = *self.routes.queues.all[number].discipline.peek(now)?;
        let group = self.routes.group_of_id(head.task, &self.tasks, &self.setup);
        let route = self.routing().find_route(CALLERS, group, &head);
        if !route.has_eligible {
            self.preempt_for(number, route.group, &head, sink);
            return None;
        }

        let is_call = self.tasks.get(head.task)?.is_call;
        let leader = if is_call { None } else { self.control_plane.leader_for(head.task) };
        if !is_call && leader.is_none() {
            // The request stays in the ledger, where the next leader finds it.
            return self
                .routes
                .withdraw_from_shared_queue(
                    head.task,
                    &mut self.tasks,
                    &self.setup,
                    &mut self.timeline,
                )
                .then_some(());
        }

        let queue = &self.routes.queues.all[number];
        // A reservation holds only if tasks go where the discipline has planned them. It plans by
        // cores, which do not limit a tier with threads.
        if let Some(planned) = queue.discipline.place()
            && queue.discipline.len() > 1
            && group == self.routes.group_of_tier[queue.tier]
            && self.setup.tiers[queue.tier].threads.is_none()
            && let table = self.control_plane.routing_mut(CALLERS).table_mut(group)
            && table[planned.index()].eligible
            && table.iter().any(|state| state.capacity.cpu > head.demand.cpu)
        {
            table.restrict_to(planned);
        }

        let pick = self.routing().pick_on_route(leader.unwrap_or(CALLERS), &head, &route, sink)?;
        let host @ (node, _) = self.control_plane.routing(CALLERS).host_of(route.group, pick.id);
        if !self.workers.is_alive(host) {
            // The container has died since the list was updated.
            self.timeline.decisions.candidates.clear();
            self.routes.recheck_consumers(node, &mut self.control_plane, &mut self.timeline);
            return Some(());
        }

        let item = self.routes.queues.all[number].discipline.dequeue(now)?;
        self.tasks.get_mut(item.task)?.is_in_shared_queue = false;
        self.follow_route(leader, &item, &route, &pick, None, sink);
        Some(())
    }

    /// Refuses a task for which its queue has no room.
    fn shed(&mut self, task: TaskId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if self.tasks.get(task).is_some_and(|task| task.is_call) {
            (self.parts.expect_resilience().refuse_call)(self, task, Failure::Shed, cause, sink);
        } else if let Some(leader) = self.control_plane.leader_for(task) {
            self.reject(leader, task, RejectReason::QueueFull, cause, sink);
        }
    }

    /// Recalls working tasks that rank behind `head`, if the discipline is preemptive. A request
    /// never loses its thread. Sets the timer for the next overtaking if tasks age.
    fn preempt_for(&mut self, number: usize, group: usize, head: &Item, sink: &mut AnySink<'_>) {
        let queue = &self.routes.queues.all[number];
        let is_preemptive = queue.discipline.preemptive();
        if !(is_preemptive || queue.discipline.ages())
            || !queue.recalled.is_empty()
            || self.setup.tiers[queue.tier].threads.is_some()
        {
            return;
        }
        let running = if is_preemptive {
            self.routes.running_from(
                group,
                &self.control_plane,
                &self.workers,
                &self.tasks,
                &self.setup,
                self.timeline.now,
            )
        } else {
            Vec::new()
        };
        let table = &self.control_plane.routing(CALLERS).router.lists[group].table;
        let queue = &mut self.routes.queues.all[number];
        if queue.discipline.ages() {
            let at = next_overtaking_on(&mut *queue.discipline, &running, table, self.timeline.now);
            let next = at.map(|at| (at, Timer::OvertakingShared(number as u16)));
            self.timeline.reset_overtaking_timer(&mut queue.overtaking_timer, next);
        }
        for index in victims(&*queue.discipline, &running, table, head, self.timeline.now) {
            let PlacedTask { item, node: id, .. } = running[index];
            let (node, _) = self.control_plane.routing(CALLERS).host_of(group, id);
            self.routes.queues.all[number].recalled.push(item.task);
            self.on_recall(node, item.task, item.attempt, None, sink);
        }
    }
}

impl Routes {
    /// Returns the shared queue of the tier of `task` with its number, wherever the task is now.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn shared_queue_of(
        &self,
        task: TaskId,
        tasks: &Tasks,
        setup: &Setup,
    ) -> Option<(usize, &dyn QueueDiscipline)> {
        if self.queues.is_empty() {
            return None;
        }
        let number = self.groups[self.group_of_id(task, tasks, setup)].queue?;
        Some((number, self.queues.get(number)))
    }

    pub fn shared_queue_mut(&mut self, tier: usize) -> Option<&mut Box<dyn QueueDiscipline>> {
        let number = self.groups[self.group_of_tier[tier]].queue?;
        Some(&mut self.queues.all[number].discipline)
    }

    /// Returns the working tasks of `group`, each with the ID of its candidate in place of a node.
    fn running_from(
        &self,
        group: usize,
        control_plane: &ControlPlane,
        workers: &Workers,
        tasks: &Tasks,
        setup: &Setup,
        now: Time,
    ) -> Vec<PlacedTask> {
        let mut placed = Vec::new();
        let router = &control_plane.routing(CALLERS).router;
        for (id, candidate) in (0..).map(NodeId).zip(&router.lists[group].candidates) {
            let (node, _) = candidate.host;
            for (_, running) in workers[node].running() {
                let task = running.item.task;
                let is_load = router
                    .assignments
                    .get(task)
                    .is_some_and(|load| (load.node, Some(load.slot)) == (node, candidate.slot));
                if is_load && self.group_of_id(task, tasks, setup) == group {
                    placed.push(PlacedTask {
                        item: running.item,
                        node: id,
                        since: running.since.min(now),
                    });
                }
            }
        }
        placed
    }

    /// Takes `task` out of its shared queue. Returns whether it was waiting there.
    pub fn withdraw_from_shared_queue(
        &mut self,
        task: TaskId,
        tasks: &mut Tasks,
        setup: &Setup,
        timeline: &mut Timeline,
    ) -> bool {
        let Some((number, _)) = self.shared_queue_of(task, tasks, setup) else {
            return false;
        };
        let was_queued =
            tasks.get_mut(task).is_some_and(|task| std::mem::take(&mut task.is_in_shared_queue));
        if was_queued {
            self.queues.all[number].discipline.remove(task);
            // A smaller task may have waited behind this one.
            self.queues.wake(number, timeline);
        }
        was_queued
    }

    /// Lets the replicas on `node` stop or resume taking requests, after its health has changed.
    pub fn recheck_consumers(
        &mut self,
        node: NodeId,
        control_plane: &mut ControlPlane,
        timeline: &mut Timeline,
    ) {
        if !self.queues.is_empty() {
            control_plane.routing_mut(CALLERS).node_changes.push(node.0);
            self.queues.wake_all(timeline);
        }
    }
}

impl ControlPlane {
    /// Returns the control node that can assign or reject the waiting outermost request `task`.
    fn leader_for(&self, task: TaskId) -> Option<ReplicaId> {
        let serving = (0..self.nodes.len() as u8)
            .map(ReplicaId)
            .filter(|control| !self.is_replicated() || self.nodes[control.index()].serving);
        let leader = serving.max_by_key(|control| self.serving_term(*control))?;
        (self.ledger().get(task)?.status == Some(TaskStatus::Waiting)).then_some(leader)
    }
}

impl Workers {
    /// Returns whether a replica is able to ask for work, whatever the control plane believes.
    pub(super) fn is_alive(&self, (node, container): Host) -> bool {
        let is_running = |container| {
            // A container has no server until its first request.
            match self.server_of(node, container) {
                Some(server) => !self[server].is_suspended,
                None => self[node].agent.hosted.iter().any(|hosted| {
                    hosted.id == container && hosted.phase == Phase::Running && !hosted.run.hung
                }),
            }
        };
        self[node].is_healthy() && container.is_none_or(is_running)
    }
}

fn serve_later(timeline: &mut Timeline) {
    timeline.event_queue.push(timeline.now, EventRank::Timer, Timer::ServeQueues);
}
