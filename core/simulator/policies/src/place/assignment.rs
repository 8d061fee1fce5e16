//! Optimal assignment: matches the first queued tasks to the free slots of nodes, one each,
//! minimising total running time.
//!
//! The Hungarian method of Kuhn (1955) and Munkres (1957) finds the optimal one-to-one matching
//! without a search. The cost of each feasible pair is its running time. A node has as many slots
//! as it has room for the largest of the tasks that fit it. Later tasks are ignored, as is tighter
//! packing of tasks of unequal size; generalised assignment covers those.

use super::mapping::run_time;
use super::{Context, NodeState, Placement, Placer, Request};
use crate::batch::room::fit_count;
use switchyard_algorithms::optimize::assignment::assign;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "assignment",
    name: "Optimal assignment",
    summary: "Assigns one task to each free slot of a node, minimising total running time: exact, by the Hungarian method.",
    source: "Kuhn 1955; Munkres 1957",
    measure: ScoreUnit::Duration, // The unit of the scores that explain a choice.
    params: &[Param {
        key: "window",
        help: "How many waiting tasks it matches with nodes: more find better pairs and take longer.",
        kind: ParamKind::Integer { min: 1, max: 500, default: 32 },
    }],
    build: |values| {
        Box::new(Assignment { window: values.by_key(ENTRY.params).integer("window") as usize })
    },
};

/// Cost of an infeasible pair, which exceeds the total cost of any feasible matching.
const INFEASIBLE_COST: i64 = 1 << 51;

#[derive(Clone, Copy, Debug)]
struct Assignment {
    window: usize,
}

impl Placer for Assignment {
    fn window(&self) -> usize {
        self.window
    }

    fn place(
        &mut self,
        cx: &mut Context,
        waiting: &[Request],
        nodes: &[NodeState],
    ) -> Option<Placement> {
        let available = free_slots(waiting, nodes);
        let tasks = &waiting[..waiting.len().min(available.len())];

        let cost = |task: &Request, node: &NodeState| {
            if node.can_take(task) {
                // A window has fewer than 1,024 tasks, so together they cost less than one
                // infeasible pair.
                (run_time(task, node) as i64).min(INFEASIBLE_COST / 1_024)
            } else {
                INFEASIBLE_COST
            }
        };
        let costs: Vec<Vec<i64>> = tasks
            .iter()
            .map(|task| available.iter().map(|node| cost(task, node)).collect())
            .collect();

        let (columns, _) = assign(&costs);
        let task = (0..tasks.len()).find(|task| costs[*task][columns[*task]] < INFEASIBLE_COST)?;
        for node in nodes.iter().filter(|node| node.can_take(&tasks[task])) {
            cx.record_candidate(node.id, cost(&tasks[task], node));
        }
        Some(Placement { task, node: available[columns[task]].id })
    }

    fn boxed_clone(&self) -> Box<dyn Placer> {
        Box::new(*self)
    }
}

/// Returns each node that can take a waiting task, once for each of its slots.
fn free_slots<'a>(waiting: &[Request], nodes: &'a [NodeState]) -> Vec<&'a NodeState> {
    let available: Vec<&NodeState> =
        nodes.iter().filter(|node| waiting.iter().any(|task| node.can_take(task))).collect();
    // At equal speeds all matchings cost the same, so one slot for each node is enough.
    if available.iter().all(|node| node.speed == available[0].speed) {
        return available;
    }

    let mut slots = Vec::new();
    for node in available {
        let mut count = waiting.len() as u64;
        for task in waiting.iter().filter(|task| node.can_take(task)) {
            count = count.min(fit_count(Some(node.free), &task.demand));
        }
        slots.resize(slots.len() + count as usize, node);
    }
    slots
}

#[cfg(test)]
mod tests {
    use crate::place::mapping::placed_nodes;
    use switchyard_base::ids::NodeId;

    #[test]
    fn the_long_task_has_the_fast_node_though_the_short_one_came_first() {
        assert_eq!(placed_nodes("assignment", &[2, 9], &[3, 1]), [1, 0].map(NodeId));
    }
}
