//! Batch placement: a plan for several waiting tasks, made at once and dispatched one task at a
//! time.
//!
//! The remainder of an optimal plan is optimal for the remaining tasks, so the search is not
//! repeated. A new plan is made when time advances or a task no longer fits.

use super::{Context, NodeState, Placement, Placer, Request};
use std::collections::VecDeque;
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_base::policy::KeyedValues;

/// The result of a search for placements.
pub(super) struct Plan {
    /// Indices of waiting tasks, in queue order, each with its node.
    pub pairs: Vec<(usize, NodeId)>,
    /// The plan's objective value: a profit or a cost.
    pub value: i64,
    /// A bound that no plan can beat.
    pub bound: i64,
    /// Whether the plan is known to be optimal.
    pub is_optimal: bool,
}

/// A function that plans for the waiting tasks, or returns `None` if none can be placed.
type Solve = fn(&[Request], &[NodeState]) -> Option<Plan>;

/// A rule that plans for a window of waiting tasks.
#[derive(Clone, Debug)]
pub(super) struct BatchPlacer {
    /// The maximum number of waiting tasks that one plan considers.
    window: usize,
    solve: Solve,
    batch: Batch,
}

impl BatchPlacer {
    /// Creates a placer from a policy's parameter values, which must include `window`.
    pub fn new(values: KeyedValues<'_>, solve: Solve) -> Self {
        Self { window: values.integer("window") as usize, solve, batch: Batch::default() }
    }
}

impl Placer for BatchPlacer {
    fn window(&self) -> usize {
        self.window
    }

    fn place(
        &mut self,
        cx: &mut Context,
        waiting: &[Request],
        nodes: &[NodeState],
    ) -> Option<Placement> {
        self.batch.next(cx, waiting, nodes, self.solve)
    }

    fn boxed_clone(&self) -> Box<dyn Placer> {
        Box::new(self.clone())
    }
}

/// The plan that is being dispatched.
#[derive(Clone, Debug, Default)]
struct Batch {
    planned_at: Option<Time>,
    remaining: VecDeque<(TaskId, NodeId)>,
    /// The plan's objective value.
    value: i64,
    /// An objective value that no plan can beat.
    bound: i64,
    is_optimal: bool,
}

impl Batch {
    /// Returns the next placement of the current plan, or of a new plan from `solve`.
    fn next(
        &mut self,
        cx: &mut Context,
        waiting: &[Request],
        nodes: &[NodeState],
        solve: Solve,
    ) -> Option<Placement> {
        let planned = if self.planned_at == Some(cx.now) { self.pop(waiting, nodes) } else { None };
        let next = planned.or_else(|| {
            let plan = solve(waiting, nodes)?;
            self.remaining =
                plan.pairs.iter().map(|(index, node)| (waiting[*index].task, *node)).collect();
            self.planned_at = Some(cx.now);
            self.value = plan.value;
            self.bound = plan.bound;
            self.is_optimal = plan.is_optimal;
            self.pop(waiting, nodes)
        })?;
        cx.record_search_result(next.node, self.value, self.bound, self.is_optimal);
        Some(next)
    }

    fn pop(&mut self, waiting: &[Request], nodes: &[NodeState]) -> Option<Placement> {
        let (id, node) = self.remaining.pop_front()?;
        let task = waiting.iter().position(|request| request.task == id)?;
        let still_fits = |state: &NodeState| state.id == node && state.can_take(&waiting[task]);
        nodes.iter().any(still_fits).then_some(Placement { task, node })
    }
}
