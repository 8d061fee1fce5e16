//! Greedy: the node that is expected to finish the task first.
//!
//! Minimum completion time of Maheswaran et al., *Dynamic Mapping of a Class of Independent Tasks
//! onto Heterogeneous Computing Systems* (1999); on equal machines it is Graham's list scheduling,
//! within 2 − 1/m of the best makespan. A task is expected to start when the node's earlier tasks,
//! served in order, have freed enough resources for it, and then to run at the node's speed. On a
//! single processor, it thus ends after (backlog + work) / speed. Ties go to the node where that
//! quotient is smallest, and then to the lowest index. Latency and the fetching of the task's own
//! input are left out, and so is looking at several tasks at once (min-min, max-min).

use super::{Balancer, Context, NodeState, Request};
use std::cmp::Ordering;
use switchyard_base::clock::Duration;
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "greedy",
    name: "Least expected completion",
    summary: "Gives each task to the node expected to finish it first, by its backlog and speed: needs to know how much work tasks are.",
    source: "Maheswaran et al.: Dynamic Mapping of a Class of Independent Tasks onto Heterogeneous Computing Systems (1999)",
    measure: ScoreUnit::Duration, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::<Greedy>::default(),
};

#[derive(Clone, Default)]
struct Greedy {
    /// The work that the next task would wait for on each node. Without it, the backlog is used.
    work_ahead: Vec<Duration>,
}

impl Balancer for Greedy {
    fn pick(&mut self, cx: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        let plus_task = |work: Duration| u128::from(work.0) + u128::from(request.work.0);
        let mut best: Option<(&NodeState, u128)> = None;
        for node in nodes.iter().filter(|node| node.eligible) {
            let work = plus_task(*self.work_ahead.get(node.id.index()).unwrap_or(&node.backlog));
            let micros = work * 1_000 / u128::from(node.speed.max(1));
            cx.record_candidate(node.id, i64::try_from(micros).unwrap_or(i64::MAX));

            let is_better = best.is_none_or(|best @ (other, _)| {
                let by_backlog = || {
                    let backlog = plus_task(node.backlog);
                    compare_times((node, backlog), (other, plus_task(other.backlog)))
                };
                compare_times((node, work), best).then_with(by_backlog).is_lt()
            });
            if is_better {
                best = Some((node, work));
            }
        }
        best.map(|(node, _)| node.id)
    }

    fn set_work_ahead(&mut self, work_ahead: &[Duration]) {
        work_ahead.clone_into(&mut self.work_ahead);
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

/// Compares the times that two nodes need for their work. Cross-multiplying avoids rounding.
fn compare_times((a, a_work): (&NodeState, u128), (b, b_work): (&NodeState, u128)) -> Ordering {
    (a_work * u128::from(b.speed)).cmp(&(b_work * u128::from(a.speed)))
}

#[cfg(test)]
mod tests {
    use crate::balance::test_driver::{BalancerDriver, nodes_with_weights, request_with_work};
    use switchyard_base::clock::Duration;

    #[test]
    fn picks_match_grahams_list_scheduling() {
        let mut driver = BalancerDriver::new("greedy");
        let mut nodes = nodes_with_weights(&[1, 1, 1]);
        let mut picks = String::new();
        for work in [5, 5, 4, 4, 3, 3, 3] {
            let chosen = driver.pick(&request_with_work(work), &nodes).unwrap();
            nodes[chosen.index()].backlog += Duration(work);
            picks.push((b'a' + chosen.0 as u8) as char);
        }
        assert_eq!(picks, "abccaba");
        assert_eq!(nodes.iter().map(|node| node.backlog.0).max(), Some(11));
    }

    #[test]
    fn a_fast_node_may_have_the_longer_queue() {
        let mut driver = BalancerDriver::new("greedy");
        let mut nodes = nodes_with_weights(&[1, 1]);
        nodes[1].speed = 3_000;
        nodes[1].backlog = Duration(15);
        assert_eq!(
            [4, 5, 8].map(|work| driver.pick(&request_with_work(work), &nodes).unwrap().0),
            [0, 0, 1]
        );
    }
}
