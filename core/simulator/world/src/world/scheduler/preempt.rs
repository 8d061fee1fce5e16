//! Preemption from the central queue: running tasks are recalled from their workers to free
//! capacity for one that ranks before them.

use crate::view::TaskStatus;
use crate::world::control::node::ControlNode;
use crate::world::control::plane::ControlPlane;
use crate::world::network::message::MessageBody;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::task_progress::item_at;
use crate::world::workers::overtaking::next_overtaking;
use crate::world::workers::preemption::{Victim, choose_victims, running_rank};
use crate::world::{Timer, World};
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, ReplicaId, Resources, Seq, TaskId};
use switchyard_base::order::sort_descending;
use switchyard_policies::balance::NodeState;
use switchyard_policies::queue::{Item, PlacedTask, QueueDiscipline};
use switchyard_trace::trace::{AnySink, Site};

impl World {
    /// Recalls running tasks that rank behind the head of the central queue, unless some are being
    /// recalled already. Sets the timer for the next overtaking if tasks age.
    pub(in crate::world) fn preempt_for_head(
        &mut self,
        replica_id: ReplicaId,
        sink: &mut AnySink<'_>,
    ) {
        let dispatcher = self.control_plane.dispatcher_mut(replica_id);
        if dispatcher.central_queue.ages() {
            let at = next_overtaking_on(
                &mut *dispatcher.central_queue,
                &dispatcher.dispatched,
                &dispatcher.nodes,
                self.timeline.now,
            );
            let next = at.map(|at| (at, Timer::OvertakingCentral(replica_id)));
            self.timeline.reset_overtaking_timer(&mut dispatcher.reorder_timer, next);
        }
        if !dispatcher.central_queue.preemptive()
            || dispatcher.dispatched.is_empty()
            || !dispatcher.recalled.is_empty()
        {
            return;
        }
        let Some(head) = dispatcher.central_queue.peek(self.timeline.now).copied() else { return };
        // The same victims would otherwise start and stop again and again at this instant.
        if dispatcher.refused_head == Some((head.task, self.timeline.now)) {
            return;
        }

        let victims = victims(
            &*dispatcher.central_queue,
            &dispatcher.dispatched,
            &dispatcher.nodes,
            &head,
            self.timeline.now,
        );
        let victims: Vec<_> = victims.iter().map(|index| dispatcher.dispatched[*index]).collect();
        if self.recall_all(replica_id, &victims, sink) {
            self.control_plane.dispatcher_mut(replica_id).has_preempted = true;
        }
    }

    /// Recalls the running tasks whose capacity the central queue reclaims for a tenant, each once.
    #[inline]
    pub(in crate::world) fn reclaim_for_tenants(
        &mut self,
        replica_id: ReplicaId,
        sink: &mut AnySink<'_>,
    ) {
        if !self.control_plane.dispatcher(replica_id).dispatched.is_empty() {
            self.recall_all(replica_id, &self.control_plane.tasks_to_reclaim(replica_id), sink);
        }
    }

    /// Recalls all `victims` together, or none of them until all their assignments are recorded in
    /// the ledger (the control plane's record of tasks). Returns whether it recalled any.
    fn recall_all(
        &mut self,
        replica_id: ReplicaId,
        victims: &[PlacedTask],
        sink: &mut AnySink<'_>,
    ) -> bool {
        let node = &mut self.control_plane.nodes[replica_id.index()];
        if !victims
            .iter()
            .all(|victim| node.recallable_attempt(victim.item.task, victim.node).is_some())
        {
            return false;
        }
        node.dispatcher.recalled.extend(victims.iter().map(|victim| victim.item.task));
        for &PlacedTask { node, item: Item { task, attempt, .. }, .. } in victims {
            self.send_recall(replica_id, node, task, attempt, None, sink);
        }
        !victims.is_empty()
    }

    /// Recalls the attempts that a node was running when it was declared dead, since those tasks
    /// have been requeued.
    pub(in crate::world) fn recall_orphaned_attempts(
        &mut self,
        replica_id: ReplicaId,
        node: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let orphans: Vec<_> =
            self.control_plane.nodes[replica_id.index()].ledger.orphans(node).collect();
        for (task, attempt) in orphans {
            self.send_recall(replica_id, node, task, attempt, cause, sink);
        }
    }

    pub(in crate::world) fn send_recall(
        &mut self,
        replica_id: ReplicaId,
        node: NodeId,
        task: TaskId,
        attempt: u32,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let body = MessageBody::Recall {
            task,
            attempt,
            term: self.control_plane.serving_term(replica_id),
        };
        self.send(Site::Control(replica_id), Site::Worker(node), body, cause, sink);
    }
}

impl ControlNode {
    /// Returns the attempt number with which `task` can be recalled from `node`. Returns `None`
    /// until its assignment is recorded, since a recall sent before the order would find nothing.
    /// The dispatcher then tries again when the next assignment is recorded.
    pub(in crate::world) fn recallable_attempt(
        &mut self,
        task: TaskId,
        node: NodeId,
    ) -> Option<u32> {
        let record = self.ledger.get(task).filter(|record| {
            record.status == Some(TaskStatus::Assigned) && record.node == Some(node)
        });
        self.dispatcher.recall_awaits_assignment |= record.is_none();
        record.map(|record| record.attempt)
    }
}

impl ControlPlane {
    /// Returns the tasks that the central queue reclaims, and that have not been recalled yet.
    #[inline(never)]
    fn tasks_to_reclaim(&self, replica_id: ReplicaId) -> Vec<PlacedTask> {
        let Dispatcher { central_queue, recalled, .. } = self.dispatcher(replica_id);
        let victims =
            central_queue.reclaimed().iter().filter(|victim| !recalled.contains(&victim.item.task));
        victims.copied().collect()
    }
}

/// Returns the time of the next overtaking in a queue whose head fits on none of `nodes`, or `None`
/// if the head can preempt already.
#[inline(never)]
pub(super) fn next_overtaking_on(
    queue: &mut dyn QueueDiscipline,
    dispatched: &[PlacedTask],
    nodes: &[NodeState],
    now: Time,
) -> Option<Time> {
    let head = *queue.peek(now)?;
    if queue.preemptive() && !victims(queue, dispatched, nodes, &head, now).is_empty() {
        return None;
    }
    let fits = |demand: &Resources| nodes.iter().any(|node| node.up && node.free.fits(demand));
    let victims =
        |demand: &Resources| ranked_victims(queue, dispatched, nodes, demand, i64::MIN, now);
    next_overtaking(queue, &head, &fits, &victims, now)
}

/// Returns the indices in `dispatched` of the tasks to recall so that `head` fits on one node.
pub(super) fn victims(
    queue: &dyn QueueDiscipline,
    dispatched: &[PlacedTask],
    nodes: &[NodeState],
    head: &Item,
    now: Time,
) -> Vec<usize> {
    let head_key = queue.key(queue.comparison_time(now), head);
    let victims = ranked_victims(queue, dispatched, nodes, &head.demand, head_key, now);
    victims.iter().map(|(_, index)| *index).collect()
}

/// Returns the tasks to recall for one with `demand` and the queue key `head_key`: those with the
/// largest keys, on the node where the smallest key among them is the largest.
fn ranked_victims(
    queue: &dyn QueueDiscipline,
    dispatched: &[PlacedTask],
    nodes: &[NodeState],
    demand: &Resources,
    head_key: i64,
    now: Time,
) -> Vec<Victim> {
    let key = |dispatched: &PlacedTask| {
        let item = item_at(dispatched, nodes[dispatched.node.index()].speed, now);
        running_rank(queue, item, now)
    };

    let mut running: Vec<_> =
        dispatched.iter().enumerate().map(|(index, dispatched)| (key(dispatched), index)).collect();
    running.retain(|((key, ..), _)| *key > head_key);
    let running = sort_descending(running);

    let mut best = Vec::new();
    if running.is_empty() {
        return best;
    }
    let demand_of = |index: usize| dispatched[index].item.demand;

    // A placement policy that turns down a free node has no use for a slower one.
    let free_nodes = nodes.iter().filter(|node| node.up && node.free.fits(demand));
    let min_speed = free_nodes.map(|node| node.speed).max().unwrap_or(0);
    for node in nodes.iter().filter(|node| node.up && node.speed >= min_speed) {
        let on_node = running.iter().filter(|(_, index)| dispatched[*index].node == node.id);
        let victims = choose_victims(on_node.copied().collect(), &demand_of, node.free, demand);
        if victims.last() > best.last() {
            best = victims;
        }
    }
    best
}
