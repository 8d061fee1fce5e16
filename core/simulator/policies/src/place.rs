//! Placement rules, which assign waiting tasks to nodes with enough free capacity.
//!
//! A balancer only chooses the node for one task. A placement rule sees every free resource of the
//! nodes, and may consider many waiting tasks together, in queue order. It replaces the balancer,
//! but only when tasks wait in the central queue (late binding). The first rule in the table leaves
//! the choice to the balancer.

mod balancer;
mod first_fit;
mod next_fit;
mod best_fit;
mod worst_fit;
mod kube;
mod min_min;
mod max_min;
mod sufferage;
mod heft;
mod cpop;
mod assignment;
mod knapsack;
mod vector_packing;
mod generalized_assignment;
mod linear_relaxation;
mod min_cost;
mod mapping;
mod graph_planner;
mod size;
mod batch;
mod assignment_problem;
mod node_selection;

#[cfg(test)]
mod test_fixture;

pub use crate::balance::{Context, NodeState, Request};
use crate::queue::{Item, PlacedTask};
use std::sync::Arc;
use switchyard_algorithms::kube::Profile;
use switchyard_base::clock::Duration;
use switchyard_base::graph::Graph;
use switchyard_base::ids::{NodeId, Resources, Speed, TaskId};
use switchyard_base::policy::script::ScriptSupport;
use switchyard_base::policy::{Entry, Extensible, Family, Policy};

/// A decision of a placement rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Placement {
    /// Index of the task in the `waiting` slice passed to [`Placer::place`].
    pub task: usize,
    /// The chosen node, which is up and has capacity for the task.
    pub node: NodeId,
}

/// Advance information about tasks with dependencies.
#[derive(Clone, Copy, Debug)]
pub struct TaskGraphInfo<'a> {
    /// The dependency graph.
    pub graph: &'a Graph,
    /// The work of each vertex, as time on a worker of speed 1.
    pub work: &'a [Duration],
    /// The resources that each vertex needs while it runs.
    pub demand: &'a [Resources],
    /// Time to transfer each vertex's input between two nodes, for each of its predecessors in the
    /// order of [`Graph::predecessors`].
    pub fetch: &'a [Vec<Duration>],
}

/// The tasks that a rule for task graphs must plan, and the resources that it may use.
#[derive(Clone, Debug, Default)]
pub struct PlanScope {
    /// The tasks, in the order that breaks ties.
    pub tasks: Vec<PlannedTask>,
    /// The resources that containers leave for tasks, indexed by node.
    pub capacities: Vec<Resources>,
}

/// A task in a [`PlanScope`].
#[derive(Clone, Copy, Debug)]
pub struct PlannedTask {
    /// The task's ID.
    pub task: TaskId,
    /// The task's vertex in the dependency graph.
    pub vertex: Option<u32>,
    /// The task's work.
    pub work: Duration,
    /// The resources that the task needs.
    pub demand: Resources,
    /// Whether the task's node waits for it even while it is not among the waiting tasks.
    pub is_awaited: bool,
    /// The node of a task that is running or completed, and the predicted time until it ends.
    pub started: Option<(NodeId, Duration)>,
}

/// A policy that chooses waiting tasks and their nodes.
///
/// The scenario needs `binding: late`. [`Policy::custom`] makes a value for `policies.place`:
///
/// ```
/// # mod switchyard { pub use {switchyard_base::*, switchyard_policies::*}; }
/// use switchyard::place::{Context, NodeState, PlacePolicy, Placement, Placer, Request};
/// use switchyard::policy::Entry;
///
/// struct LastFit;
///
/// impl Placer for LastFit {
///     fn place(
///         &mut self,
///         _: &mut Context,
///         waiting: &[Request],
///         nodes: &[NodeState],
///     ) -> Option<Placement> {
///         let head = waiting.first()?;
///         let node = nodes.iter().rfind(|node| node.can_take(head))?;
///         Some(Placement { task: 0, node: node.id })
///     }
///     fn boxed_clone(&self) -> Box<dyn Placer> {
///         Box::new(Self)
///     }
/// }
///
/// static LAST_FIT: Entry<dyn Placer> = Entry::new("last_fit", &[], |_| Box::new(LastFit));
/// let placement = PlacePolicy::custom(&LAST_FIT);
/// ```
pub trait Placer: Send {
    /// Returns whether this rule leaves the choice to the balancer.
    fn defers(&self) -> bool {
        false
    }

    /// Returns how many waiting tasks the rule considers at once.
    fn window(&self) -> usize {
        1
    }

    /// Receives the dependency graph, if tasks have one. It is called once, before any placement.
    fn prepare(&mut self, _graph_info: &TaskGraphInfo) {}

    /// Returns the next task to dispatch and its node, or `None` if no waiting task can or should
    /// start now. `waiting` holds at most [`Placer::window`] tasks, in queue order. It is called
    /// repeatedly until nothing more is dispatched.
    fn place(
        &mut self,
        cx: &mut Context,
        waiting: &[Request],
        nodes: &[NodeState],
    ) -> Option<Placement>;

    /// Returns the scoring profile if the rule follows kube-scheduler, so that its decisions can be
    /// explained in full.
    fn profile(&self) -> Option<Profile> {
        None
    }

    /// Receives the queue's full record of the first waiting task, such as its priority and
    /// deadline, just before [`Placer::place`]. Built-in rules do not get this call.
    fn set_next_item(&mut self, _item: &Item) {}

    /// Returns whether the rule needs [`Placer::set_running`] to be called.
    #[doc(hidden)]
    fn watches(&self) -> bool {
        false
    }

    /// Receives the tasks that hold resources, just before [`Placer::place`].
    #[doc(hidden)]
    fn set_running(&mut self, _running: Vec<PlacedTask>) {}

    /// Exempts the task of `vertex` from the rule's order, because it was dispatched or rejected
    /// before the rule took over, or because the queue offers no other task.
    #[doc(hidden)]
    fn mark_dispatched(&mut self, _vertex: usize) {}

    /// Returns whether the rule needs [`Placer::set_scope`] to be called.
    #[doc(hidden)]
    fn plans_graph(&self) -> bool {
        false
    }

    /// Receives the tasks to plan, just before [`Placer::place`]. The rule keeps its plan for as
    /// long as it receives the same `Arc`.
    #[doc(hidden)]
    fn set_scope(&mut self, _scope: &Arc<PlanScope>) {}

    /// Returns a boxed copy of the rule, including its state.
    fn boxed_clone(&self) -> Box<dyn Placer>;
}

impl Clone for Box<dyn Placer> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

/// The family of placement rules.
pub struct Place;

/// A placement rule with its parameters.
pub type PlacePolicy = Policy<Place>;

impl Extensible for Place {}

impl Family for Place {
    type Object = dyn Placer;
    const NAME: &'static str = "place";
    const SCRIPTED: Option<&'static ScriptSupport<dyn Placer>> =
        Some(&crate::script::place::SCRIPTED);
    const SMALL_TABLE: &'static [Entry<dyn Placer>] = &[balancer::ENTRY];
    const TABLE: &'static [Entry<dyn Placer>] = &[
        balancer::ENTRY,
        first_fit::ENTRY,
        next_fit::ENTRY,
        best_fit::ENTRY,
        worst_fit::ENTRY,
        kube::ENTRY,
        min_min::ENTRY,
        max_min::ENTRY,
        sufferage::ENTRY,
        heft::ENTRY,
        cpop::ENTRY,
        assignment::ENTRY,
        knapsack::ENTRY,
        vector_packing::ENTRY,
        generalized_assignment::ENTRY,
        linear_relaxation::ENTRY,
        min_cost::ENTRY,
    ];
}

impl NodeState {
    /// Returns whether the node is up and has free capacity for `request`.
    pub fn can_take(&self, request: &Request) -> bool {
        self.up && self.free.fits(&request.demand)
    }

    /// Returns the time that this node needs for `work`.
    pub fn time_for(&self, work: Duration) -> Duration {
        Speed(self.speed).time_for(work)
    }
}
