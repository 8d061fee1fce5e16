//! Knapsack: fills a node with the waiting tasks of maximum total weight.
//!
//! Martello and Toth (1990), chapter 2, solved by Pisinger's (1997) dynamic programming over states
//! around the break item. The first node that fits any task is filled with the tasks of maximum
//! total weight within its free CPU, then the next node. The search has a step budget, so each
//! decision reports whether it is proved optimal. Only CPU is summed against capacity; the other
//! resources are checked task by task.

use super::{Context, NodeState, Placement, Placer, Request};
use switchyard_algorithms::optimize::Budget;
use switchyard_algorithms::optimize::knapsack::knapsack;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "knapsack",
    name: "Knapsack",
    summary: "Fills each node with the waiting tasks of maximum total weight: exact for CPU, by dynamic programming.",
    source: "Martello and Toth 1990, chapter 2; Pisinger 1997",
    measure: ScoreUnit::Count, // The unit of the scores that explain a choice.
    params: &[Param {
        key: "window",
        help: "Number of waiting tasks considered: more give a higher total weight, but the first may wait longer.",
        kind: ParamKind::Integer { min: 1, max: 1_000, default: 64 },
    }],
    build: |values| {
        Box::new(Knapsack { window: values.by_key(ENTRY.params).integer("window") as usize })
    },
};

/// Search steps allowed for one decision, which take a few milliseconds.
const BUDGET: Budget = Budget(1_000_000);

#[derive(Clone, Copy, Debug)]
struct Knapsack {
    window: usize,
}

impl Placer for Knapsack {
    fn window(&self) -> usize {
        self.window
    }

    fn place(
        &mut self,
        cx: &mut Context,
        waiting: &[Request],
        nodes: &[NodeState],
    ) -> Option<Placement> {
        let node = nodes.iter().find(|node| waiting.iter().any(|task| node.can_take(task)))?;
        let fitting: Vec<usize> =
            (0..waiting.len()).filter(|index| node.can_take(&waiting[*index])).collect();
        let sizes: Vec<u64> =
            fitting.iter().map(|index| waiting[*index].demand.cpu.into()).collect();
        let profits: Vec<u64> = fitting.iter().map(|index| waiting[*index].weight.into()).collect();
        let result = knapsack(node.free.cpu.into(), &sizes, &profits, BUDGET);
        let best = result.best?;
        let (&task, _) = fitting.iter().zip(&best.answer).find(|(_, taken)| **taken)?;
        cx.record_search_result(node.id, best.value, result.bound, result.proved);
        Some(Placement { task, node: node.id })
    }

    fn boxed_clone(&self) -> Box<dyn Placer> {
        Box::new(*self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::place::test_fixture::{node_with_cpus, request_for_cpus};
    use switchyard_base::clock::{Duration, Time};
    use switchyard_base::ids::NodeId;
    use switchyard_base::rng::Rng;

    #[test]
    fn picks_the_set_with_the_largest_total_weight() {
        let sized = |id, cpu, weight| Request { weight, ..request_for_cpus(id, cpu) };
        // A small instance of Garey and Johnson's observation that the densest item may be in no
        // optimal solution.
        let waiting = [sized(0, 6, 30), sized(1, 5, 20), sized(2, 5, 20)];
        let mut rng = Rng::stream(1, "place");
        let mut cx = Context {
            now: Time(0),
            rng: &mut rng,
            distance: &|_, _| Duration::ZERO,
            kilometres: &|_, _| None,
            // The compared candidates are not recorded.
            candidates: None,
        };
        let placement = Knapsack { window: 9 }.place(&mut cx, &waiting, &[node_with_cpus(0, 10)]);
        assert_eq!(placement, Some(Placement { task: 1, node: NodeId(0) }));
    }
}
