//! The state of a dispatcher: its policies, its central queue and its view of the nodes.
//!
//! A dispatcher assigns tasks to nodes. Its knowledge of a node comes only from the ledger (the
//! control plane's replicated state) and from heartbeats, except for the progress of its tasks.

use crate::ledger::Ledger;
use crate::world::batch::OptionalBatch;
use crate::world::change_log::ChangeLog;
use crate::world::clients::source::{Task, Tasks};
use crate::world::containers::orchestrate::Orchestrator;
use crate::world::scheduler::backlog::Backlogs;
use crate::world::scheduler::balancers::{BalancerRngs, Balancers};
use crate::world::scheduler::candidates::Router;
use crate::world::scheduler::nodes::{NodeTable, UNLIMITED_RESOURCES};
use crate::world::scheduler::policies::{build_queue, move_queue};
use crate::world::setup::Setup;
use std::collections::VecDeque;
use switchyard_base::clock::Time;
use switchyard_base::event_queue::TimerId;
use switchyard_base::ids::{ContainerId, NodeId, Resources, TaskId};
use switchyard_base::rng::Rng;
use switchyard_policies::balance::{BalancePolicy, NodeState};
use switchyard_policies::detect::Monitor;
use switchyard_policies::place::{PlacePolicy, Placer, TaskGraphInfo};
use switchyard_policies::predict::{PredictPolicy, Predictor};
use switchyard_policies::queue::{
    Cluster, Item, Machine, PlacedTask, QueueDiscipline, QueuePolicy,
};
use switchyard_scenario::{Binding, Policies};

/// The index of `exact` in the table of predictors.
const EXACT_PREDICTOR: usize = 0;

#[derive(Clone)]
pub(in crate::world) struct Dispatcher {
    /// Whether tasks wait in the central queue until a node has room. Under early binding, they go
    /// to a node's own queue at once.
    pub is_late_binding: bool,
    /// Maximum number of tasks in a queue.
    pub queue_limit: Option<u32>,
    pub central_queue: Box<dyn QueueDiscipline>,
    /// The ledger's choice of the discipline of `central_queue`, or `None` for the scenario's.
    pub queue_choice: Option<u16>,
    /// The sequence number of the next task that enters the central queue.
    pub next_turn: u32,
    pub balancer: Balancers,
    /// The placement policy.
    pub placer: Box<dyn Placer>,
    /// Whether the placement policy has yet to learn which tasks were dispatched before it.
    pub is_placer_new: bool,
    pub backlogs: Backlogs,
    pub rng: BalancerRngs,
    /// The predictor of a task's work.
    pub predictor: Box<dyn Predictor>,
    /// Whether the predictor is any other than `exact`, which need not be asked or trained.
    pub makes_predictions: bool,
    /// The nodes. Except during a decision, their backlogs include the work that is done.
    pub nodes: NodeTable,
    /// A lower bound on the capacity of every node.
    pub min_capacity: Resources,
    /// The nodes that have changed in anything but their load.
    pub node_changes: ChangeLog,
    /// The number of nodes that are not removed.
    pub present_count: u32,
    /// Whether an ejected worker or a spare may be marked as up.
    pub must_recheck_barred: bool,
    pub router: Router,
    /// The liveness of each node, indexed by node ID.
    pub liveness: Vec<NodeLiveness>,
    /// Tasks for which no node is currently eligible, under early binding.
    pub parked: VecDeque<TaskId>,
    /// The dispatched tasks that the dispatcher [tracks](Self::tracks).
    pub dispatched: Vec<PlacedTask>,
    /// Whether the queue discipline or the placement policy inspects the dispatched tasks.
    pub tracks_all: bool,
    /// The tasks in `dispatched` that are being recalled from their nodes, to preempt them.
    pub recalled: Vec<TaskId>,
    /// Whether tasks were recalled for the head of the central queue and the placement policy has
    /// placed no task since.
    pub has_preempted: bool,
    /// The latest head to which a custom placement policy refused the room that was freed for it,
    /// and the time of that refusal.
    pub refused_head: Option<(TaskId, Time)>,
    /// Whether a recall is waiting for its task's assignment to be recorded.
    pub recall_awaits_assignment: bool,
    /// Whether there may be a scheduling decision to make.
    pub needs_decision: bool,
    /// Tasks that are blocked on I/O and will return to the central queue, each with the end time
    /// of its I/O.
    pub blocked: Vec<(TaskId, Time)>,
    /// Timer for the central queue's next priority boost, or for its next overtaking if tasks age.
    pub reorder_timer: TimerId,
    /// A demand that fitted on no node in the last search. It is cleared when any node may have
    /// gained capacity.
    pub no_capacity_for: Option<Resources>,
    /// The state of container placement.
    pub orchestrator: Orchestrator,
}

/// The dispatcher's view of whether a node is alive.
#[derive(Clone)]
pub(in crate::world) struct NodeLiveness {
    pub suspected: bool,
    pub removed: bool,
    /// Whether the node is ejected or a spare.
    pub is_barred: bool,
    pub last_heard: Time,
    /// The arrival of the node's first report since the leader last acknowledged one.
    pub unacknowledged_since: Option<Time>,
    /// Timer for the next check of the node's heartbeat deadline.
    pub liveness_timer: TimerId,
    /// The containers that were displaced from the node because it was declared dead, at once or
    /// after their eviction delay, each with its attempt number.
    pub lost_containers: Vec<(ContainerId, u32)>,
    /// The state that the failure detector policy has built from the node's heartbeats.
    pub monitor: Option<Box<dyn Monitor>>,
}

impl Dispatcher {
    /// Creates a dispatcher without nodes. `rng` holds the balancer's random streams.
    pub fn new(
        policies: &Policies,
        graph_info: Option<TaskGraphInfo>,
        rng: BalancerRngs,
        queue_rng: Rng,
    ) -> Self {
        let mut dispatcher = Self {
            is_placer_new: true,
            backlogs: Backlogs::default(),
            tracks_all: false,
            placer: new_placer(&policies.place, graph_info),
            is_late_binding: policies.binding == Binding::Late,
            queue_limit: policies.queue_limit,
            central_queue: build_queue(&policies.queue, queue_rng),
            queue_choice: None,
            next_turn: 0,
            balancer: Balancers::new(&policies.balance),
            predictor: policies.predict.build(),
            makes_predictions: policies.predict.index() != EXACT_PREDICTOR,
            rng,
            nodes: NodeTable::default(),
            min_capacity: UNLIMITED_RESOURCES,
            node_changes: ChangeLog::default(),
            present_count: 0,
            must_recheck_barred: true,
            router: Router::default(),
            liveness: Vec::new(),
            parked: VecDeque::new(),
            dispatched: Vec::new(),
            recalled: Vec::new(),
            has_preempted: false,
            refused_head: None,
            recall_awaits_assignment: false,
            needs_decision: false,
            blocked: Vec::new(),
            reorder_timer: TimerId::NONE,
            no_capacity_for: None,
            orchestrator: Orchestrator::default(),
        };
        dispatcher.update_tracking();
        dispatcher
    }

    /// Creates a placeholder dispatcher for a node that is not the serving leader.
    pub fn placeholder(setup: &Setup) -> Dispatcher {
        Dispatcher::new(
            &setup.policies,
            None,
            BalancerRngs::new(Rng::stream(0, ""), 0),
            Rng::stream(0, ""),
        )
    }

    /// Returns `node` for a change that the lists of candidates must follow.
    pub fn node_mut(&mut self, node: NodeId) -> Option<&mut NodeState> {
        self.node_changes.push(node.0);
        self.must_recheck_barred = true;
        self.nodes.get_mut(node.index())
    }

    /// Sets whether `node` gets new tasks.
    pub fn set_up(&mut self, node: NodeId, is_up: bool) {
        if let Some(state) = self.node_mut(node) {
            state.up = is_up;
        }
    }

    /// Keeps tasks away from `node`, which is ejected or a spare.
    pub fn bar(&mut self, node: NodeId) {
        let Some(member) = self.liveness.get_mut(node.index()) else { return };
        if !std::mem::replace(&mut member.is_barred, true) || self.nodes[node.index()].up {
            self.set_up(node, false);
        }
    }

    /// Undoes [`Self::bar`].
    pub fn readmit(&mut self, node: NodeId, ledger: &Ledger) {
        let Some(member) = self.liveness.get_mut(node.index()) else { return };
        member.is_barred = false;
        self.set_up(node, ledger.node(node).accepts_work());
        self.mark_capacity_may_have_grown();
    }

    pub fn set_balancer(&mut self, policy: &BalancePolicy) {
        self.balancer = Balancers::new(policy);
    }

    pub fn set_predictor(&mut self, policy: &PredictPolicy) {
        self.predictor = policy.build();
        self.makes_predictions = policy.index() != EXACT_PREDICTOR;
    }

    pub fn set_placer(&mut self, policy: &PlacePolicy, graph_info: Option<TaskGraphInfo>) {
        self.placer = new_placer(policy, graph_info);
        self.is_placer_new = true;
        self.update_tracking();
        self.needs_decision = true;
    }

    /// Switches the queue discipline. Waiting tasks move to the new queue in the order in which
    /// they were enqueued.
    pub fn set_queue(&mut self, policy: &QueuePolicy, queue_rng: Rng, tasks: &Tasks, now: Time) {
        if self.is_late_binding {
            move_queue(&mut self.central_queue, build_queue(policy, queue_rng), tasks, now);
            self.update_tracking();
            self.mark_capacity_may_have_grown();
        }
    }

    /// Returns the tasks that wait at the control plane because no node is eligible for them.
    pub fn parked(&self) -> impl Iterator<Item = TaskId> {
        self.parked.iter().copied()
    }

    /// Returns the resources to reserve for `demand`. CPU is excluded under processor sharing.
    pub fn resources_to_reserve(&self, demand: &Resources) -> Resources {
        self.eligibility(demand).required
    }

    /// Marks the nodes that are eligible for a task with `demand`. Returns whether there is any.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn mark_eligible(&mut self, demand: &Resources) -> bool {
        let rule = self.eligibility(demand);
        if self.no_capacity_for.is_some_and(|unmet_demand| rule.required.fits(&unmet_demand)) {
            return false;
        }
        let has_eligible = self.nodes.mark_eligible(rule);
        self.no_capacity_for = (!has_eligible).then_some(rule.required);
        has_eligible
    }

    /// Returns whether `task` is listed in `dispatched` while it is assigned. Batch jobs list their
    /// own tasks, but their reservations depend on the others too.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn tracks(&self, task: TaskId, batch_jobs: &OptionalBatch) -> bool {
        self.is_late_binding
            && (self.tracks_all || batch_jobs.is_some() && !batch_jobs.contains(task))
    }

    fn update_tracking(&mut self) {
        // A policy that `watches` decides by the machines and their running tasks.
        self.tracks_all = self.central_queue.preemptive()
            || self.central_queue.watches()
            || self.placer.watches();
    }

    /// Restricts the eligible nodes to the one that the central queue has chosen for its first
    /// task, if any.
    #[inline]
    pub fn restrict_to_queue_choice(&mut self) {
        if let Some(chosen) = self.central_queue.place() {
            self.nodes.restrict_to(chosen);
        }
    }

    /// Returns whether any task or container may be waiting for capacity.
    #[inline]
    pub fn may_have_waiting_work(&self) -> bool {
        self.is_late_binding
            || !self.parked.is_empty()
            || self.orchestrator.is_due
            || !self.orchestrator.unplaced.is_empty()
    }

    /// Records that a node may have gained capacity, so that waiting work is considered again.
    #[inline]
    pub fn mark_capacity_may_have_grown(&mut self) {
        self.needs_decision = true;
        self.no_capacity_for = None;
        self.orchestrator.is_due |= !self.orchestrator.unplaced.is_empty();
    }

    /// Adds a task to the load of `node`. Returns the resources reserved for it.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn reserve(&mut self, item: &Item, node: NodeId) -> Resources {
        let need = self.resources_to_reserve(&item.demand);
        let state = self.nodes.load_mut(node);
        state.active += 1;
        // An item's `remaining` is its predicted remaining work.
        state.backlog += item.remaining;
        if self.is_late_binding {
            state.free.reserve(&need);
        }
        need
    }

    /// Predicts the work of `task` the first time that it is dispatched.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn predict(&self, task: TaskId, tasks: &mut Tasks) {
        if let Some(task) = tasks.get_mut(task) {
            self.predict_work(task);
        }
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn predict_work(&self, task: &mut Task) {
        if !std::mem::replace(&mut task.is_predicted, true) && self.makes_predictions {
            task.predicted_work = self.predictor.predict(&task.attributes.features(task.class));
        }
    }

    /// Trains the predictor with the actual work of a finished task.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn train_predictor(&mut self, task: TaskId, tasks: &Tasks) {
        if self.makes_predictions
            && let Some(task) = tasks.get(task)
        {
            self.predictor.learn(&task.attributes.features(task.class), task.work);
        }
    }

    pub fn has_assigned_tasks(&self, node: NodeId) -> bool {
        self.nodes.get(node.index()).is_some_and(|state| state.active > 0)
    }
}

/// Shows `nodes` and the tasks on them to a discipline whose order depends on them.
pub(super) fn pass_cluster(
    queue: &mut dyn QueueDiscipline,
    nodes: &[NodeState],
    placed: &[PlacedTask],
    now: Time,
) {
    let machine = |state: &NodeState| Machine {
        node: state.id,
        up: state.up,
        capacity: state.capacity,
        free: state.free,
        speed: state.speed,
    };
    let machines: Vec<_> = nodes.iter().map(machine).collect();
    queue.watch(now, &Cluster { machines: &machines, held: placed });
}

/// Builds a placement policy and passes it the task dependency graph, if there is one.
fn new_placer(policy: &PlacePolicy, graph_info: Option<TaskGraphInfo>) -> Box<dyn Placer> {
    let mut placer = policy.build();
    if let Some(graph_info) = graph_info {
        placer.prepare(&graph_info);
    }
    placer
}
