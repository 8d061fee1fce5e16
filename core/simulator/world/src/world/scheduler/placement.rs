//! Placement from the central queue. The active placement policy receives the waiting tasks in
//! queue order and the nodes with their free resources, and assigns one task at a time.

use crate::view::TaskStatus;
use crate::world::World;
use crate::world::clients::keys::KeyTable;
use crate::world::clients::source::Tasks;
use crate::world::control::plane::ControlPlane;
use crate::world::extensions::Extensions;
use crate::world::scheduler::backlog::BacklogQuery;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::explain::{NodeSnapshot, PlacementDecision, PlacementSnapshot};
use crate::world::setup::Setup;
use std::cmp::Reverse;
use std::sync::Arc;
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, ReplicaId, TaskId};
use switchyard_policies::balance::{Context, Key, NodeState, Request};
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{AnySink, Rule};

/// Builds the `Request` that describes a task to balancing and placement policies.
#[inline(always)]
pub(in crate::world) fn policy_request<'a>(
    keys: &'a KeyTable,
    tasks: &Tasks,
    setup: &Setup,
    item: &Item,
) -> Request<'a> {
    let task = tasks.get(item.task);
    // An item's `remaining` is its predicted remaining work.
    Request {
        task: item.task,
        // The task's vertex in the dependency graph, found by its position among the tasks that the
        // scenario lists.
        vertex: setup
            .graph
            .as_ref()
            .and_then(|_| Some(setup.vertex(task?.listed_position?) as u32)),
        work: item.remaining,
        key: task.map_or(Key::Task(item.task), |task| keys.key(item.task, task.attributes.key)),
        region: task.map(|task| task.attributes.region).unwrap_or_default(),
        demand: item.demand,
        weight: item.weight,
    }
}

impl World {
    /// Dispatches tasks from the control node `control` until the placement policy places no more.
    pub(in crate::world) fn place_all(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        if std::mem::take(&mut self.control_plane.dispatcher_mut(control).is_placer_new) {
            self.pass_dispatched_vertices(control);
        }

        loop {
            self.pass_cluster_to_queue(control);
            let mut waiting =
                self.control_plane.dispatcher_mut(control).first_waiting(self.timeline.now);
            if waiting.is_empty() {
                return self.reclaim_for_tenants(control, sink);
            }

            // A discipline with reservations has already chosen the node.
            if let Some(node) = self.control_plane.dispatcher(control).central_queue.place() {
                let dispatcher = self.control_plane.dispatcher_mut(control);
                if !dispatcher.mark_eligible(&waiting[0].demand) {
                    return self.preempt_for_head(control, sink);
                }
                let Some(item) = dispatcher.central_queue.dequeue(self.timeline.now) else {
                    return;
                };
                let rule = Rule::Queue(self.active_policies.policies.queue.index() as u8);
                self.propose_assignment(control, &item, node, rule, None, sink);
                continue;
            }

            let hidden_nodes = self.control_plane.hide_related_hosts(
                control,
                &mut waiting,
                &self.tasks,
                &self.extensions,
            );
            let is_custom = self.active_policies.policies.place.index()
                >= switchyard_base::policy::CUSTOM_INDEX;
            if self.control_plane.dispatcher(control).placer.plans_graph() {
                self.pass_plan_origin(control, &waiting);
            }
            let setup = &self.setup;
            let requests =
                waiting.iter().map(|item| policy_request(&self.keys, &self.tasks, setup, item));
            let requests: Vec<Request> = requests.collect();
            let dispatcher = self.control_plane.dispatcher_mut(control);
            if dispatcher.placer.watches() {
                dispatcher.pass_running_to_placer(&self.tasks, &self.workers, self.timeline.now);
            }
            // A queue that offers one task at a time sets the order. A graph's schedule then only
            // chooses the node, because it would wait in vain for another task.
            if let Some(vertex) = requests[0].vertex
                && dispatcher.central_queue.watches()
            {
                dispatcher.placer.mark_dispatched(vertex as usize);
            }

            let mut cx = Context {
                now: self.timeline.now,
                rng: &mut dispatcher.rng.common,
                distance: &|a, b| setup.region_latency(a, b),
                kilometres: &|a, b| setup.kilometres(a, b),
                // The policy records its candidates here, so that the trace can explain the
                // decision.
                candidates: if sink.is_enabled {
                    Some(&mut self.timeline.decisions.candidates)
                } else {
                    None
                },
            };

            // A user-defined policy also gets the queue's first item, and may read backlogs.
            if is_custom {
                dispatcher.placer.set_next_item(&waiting[0]);
                let query = BacklogQuery {
                    tasks: &self.tasks,
                    workers: &self.workers,
                    assignments: &dispatcher.router.assignments,
                    now: cx.now,
                    tier: None,
                    is_late: true,
                    demand: &waiting[0].demand,
                };
                dispatcher.backlogs.update(&mut dispatcher.nodes, &[], &query);
            }
            // A policy that follows kube-scheduler has a scoring profile, from which its decision
            // can be explained.
            let profile = if sink.is_enabled { dispatcher.placer.profile() } else { None };
            let placement = dispatcher.placer.place(&mut cx, &requests, &dispatcher.nodes);
            if is_custom {
                let chosen =
                    placement.map(|placement| (waiting[placement.task].task, placement.node));
                dispatcher.backlogs.restore(&mut dispatcher.nodes, chosen, &self.tasks);
            }
            for node in hidden_nodes {
                dispatcher.nodes[node.index()].up = true;
            }
            let Some(placement) = placement else {
                self.timeline.decisions.candidates.clear();
                if self.place_preemptor(control, &waiting[0], is_custom, sink) {
                    continue;
                }
                return self.preempt_for_head(control, sink);
            };

            let chosen = waiting[placement.task].task;
            if let Some(profile) = profile {
                let demand = requests[placement.task].demand;
                let snapshot =
                    PlacementSnapshot { profile, demand, nodes: node_snapshots(&dispatcher.nodes) };
                self.timeline.decisions.placement =
                    Some(PlacementDecision::Task(Arc::new(snapshot)));
            }

            // `first_waiting` puts the head of the queue first.
            let item = match placement.task {
                0 => dispatcher.central_queue.dequeue(self.timeline.now),
                _ => dispatcher.central_queue.remove(chosen),
            };
            let Some(item) = item else { return };
            debug_assert_eq!(item.task, chosen, "the queue returns the task that the policy chose");

            dispatcher.mark_eligible(&item.demand);
            dispatcher.has_preempted = false;
            let rule = Rule::Place(self.active_policies.policies.place.index() as u8);
            self.propose_assignment(control, &item, placement.node, rule, None, sink);
        }
    }

    /// Starts the `head` of the central queue in the room that a preemption has freed for it,
    /// although the placement policy would wait for another node or task. Returns whether it did.
    /// A custom policy keeps the last word, because it may have rules about nodes.
    fn place_preemptor(
        &mut self,
        control: ReplicaId,
        head: &Item,
        is_custom: bool,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let now = self.timeline.now;
        let dispatcher = self.control_plane.dispatcher_mut(control);
        // Until the victims have left, any room is one that the policy has already turned down.
        let is_room_freed = dispatcher.has_preempted && dispatcher.recalled.is_empty();
        if !is_room_freed || !dispatcher.mark_eligible(&head.demand) {
            return false;
        }
        if is_custom {
            dispatcher.refused_head = Some((head.task, now));
            return false;
        }

        let eligible = dispatcher.nodes.iter().filter(|node| node.eligible);
        let fastest = eligible.min_by_key(|node| Reverse(node.speed)).map(|node| node.id);
        let Some(node) = fastest else { return false };
        let Some(item) = dispatcher.central_queue.dequeue(now) else { return false };
        if self.setup.graph.is_some()
            && let Some(vertex) = self.tasks.vertex(item.task, &self.setup)
        {
            dispatcher.placer.mark_dispatched(vertex);
        }

        dispatcher.has_preempted = false;
        let rule = Rule::Queue(self.active_policies.policies.queue.index() as u8);
        self.propose_assignment(control, &item, node, rule, None, sink);
        true
    }

    /// Tells a new placement policy which tasks of the dependency graph it must not wait for.
    #[cold]
    fn pass_dispatched_vertices(&mut self, control: ReplicaId) {
        for (vertex, state) in self.graph_progress().iter().enumerate() {
            let is_proposed =
                state.task.is_some_and(|task| self.tasks.progress(task).node().is_some());
            if is_proposed || state.node.is_some() || state.status == Some(TaskStatus::Rejected) {
                self.control_plane.dispatcher_mut(control).placer.mark_dispatched(vertex);
            }
        }
    }
}

impl ControlPlane {
    /// Keeps a hedged copy or a retry away from the hosts of its request's other attempts, as long
    /// as another node can take it. Marks those hosts as down, and returns them to be restored.
    ///
    /// A placement policy sees the same nodes for all tasks of its window. Such an attempt is
    /// therefore offered alone, once it is the first of the `waiting` tasks.
    fn hide_related_hosts(
        &mut self,
        control: ReplicaId,
        waiting: &mut Vec<Item>,
        tasks: &Tasks,
        extensions: &Extensions,
    ) -> Vec<NodeId> {
        let mut hidden = Vec::new();
        if !extensions.requests().is_some_and(|requests| requests.has_repeated_attempts) {
            return hidden;
        }

        let head = waiting[0];
        let hosts_of = |task| self.hosts_of_related_attempts(control, task, tasks, extensions);
        waiting.retain(|item| item.task == head.task || hosts_of(item.task).is_empty());

        for (node, _) in hosts_of(head.task) {
            let nodes = &mut self.dispatcher_mut(control).nodes;
            let can_take = |state: &NodeState| state.up && state.free.fits(&head.demand);
            if nodes.get(node.index()).is_some_and(can_take)
                && nodes.iter().any(|other| other.id != node && can_take(other))
            {
                nodes[node.index()].up = false;
                hidden.push(node);
                waiting.truncate(1);
            }
        }
        hidden
    }

    /// Returns the inputs for placing `task` now, if it is in the central queue and the placement
    /// policy can explain its decisions.
    pub fn placement_snapshot(&self, task: TaskId) -> Option<PlacementSnapshot> {
        // The dispatcher that the user sees, which is normally the leader's.
        let dispatcher = self.shown_dispatcher();
        let profile = dispatcher.placer.profile()?;
        let mut demand = None;
        dispatcher.central_queue.for_each(&mut |item| {
            if item.task == task {
                demand = Some(item.demand);
            }
        });
        Some(PlacementSnapshot {
            profile,
            demand: demand?,
            nodes: node_snapshots(&dispatcher.nodes),
        })
    }
}

impl Dispatcher {
    /// Returns the first tasks of the central queue, up to the placement policy's window size.
    fn first_waiting(&mut self, now: Time) -> Vec<Item> {
        let window = self.placer.window();
        let head = self.central_queue.peek(now).copied();
        // A queue that inspects (`watches`) the nodes offers only the task that should run next.
        if window == 1 || self.central_queue.watches() || self.central_queue.len() < 2 {
            return head.into_iter().collect();
        }
        let mut waiting = self.central_queue.first(now, window);
        // The head that a discipline chooses may differ from the first task by key.
        if let Some(head) = head {
            waiting.retain(|item| item.task != head.task);
            waiting.insert(0, head);
            waiting.truncate(window);
            // A task that the head would preempt again must not get the capacity that was freed for
            // the head.
            if self.has_preempted {
                let key = |item: &Item| self.central_queue.key(now, item);
                waiting.retain(|item| key(item) <= key(&head));
            }
        }
        waiting
    }
}

/// Returns snapshots of the dispatcher's nodes, without the removed ones.
fn node_snapshots(nodes: &[NodeState]) -> Vec<NodeSnapshot> {
    let present = nodes.iter().filter(|state| !state.removed);
    present
        .map(|&NodeState { id: node, capacity, free, up, .. }| NodeSnapshot {
            node,
            capacity,
            free,
            up,
        })
        .collect()
}
