//! Optimal assignment: matches the first queued tasks to the nodes with free capacity, one each,
//! minimising total running time.
//!
//! The Hungarian method of Kuhn (1955) and Munkres (1957) finds the optimal one-to-one matching
//! without a search. The cost of each feasible pair is its running time. Later tasks are ignored,
//! as is the possibility that a node takes several tasks; generalised assignment covers those.

use super::mapping::run_time;
use super::{Context, NodeState, Placement, Placer, Request};
use switchyard_algorithms::optimize::assignment::assign;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "assignment",
    name: "Optimal assignment",
    summary: "Assigns one task per node with room, minimising total running time: exact, by the Hungarian method.",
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
        let available: Vec<&NodeState> =
            nodes.iter().filter(|node| waiting.iter().any(|task| node.can_take(task))).collect();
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
        for (node, cost) in
            available.iter().zip(&costs[task]).filter(|(_, cost)| **cost < INFEASIBLE_COST)
        {
            cx.record_candidate(node.id, *cost);
        }
        Some(Placement { task, node: available[columns[task]].id })
    }

    fn boxed_clone(&self) -> Box<dyn Placer> {
        Box::new(*self)
    }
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
