//! Tests of how the cost of a balancer's decision grows with the number of unfinished tasks; see
//! [`switchyard_support::growth`].

use super::test_driver::{nodes_with_weights, request_with_work};
use super::{Balance, BalancePolicy, Balancer, Context, Key, NodeState, Request};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_base::policy::Family;
use switchyard_base::rng::Rng;
use switchyard_support::growth::{MeasuredPolicy, assert_cost_scales, counted, queue_lengths};

/// The number of decisions that are measured at each size.
const STEPS: u64 = 200;

struct LoadedBalancer {
    balancer: Box<dyn Balancer>,
    nodes: Vec<NodeState>,
    assigned: VecDeque<(NodeId, TaskId)>,
    rng: Rng,
    next_task: u32,
}

impl LoadedBalancer {
    fn now(&self) -> Time {
        Time(u64::from(self.next_task) * 1_000)
    }

    fn arrive(&mut self) {
        let task = TaskId(self.next_task);
        let now = self.now();
        self.next_task += 1;
        let mut cx = Context {
            now,
            rng: &mut self.rng,
            distance: &|_, _| Duration::ZERO,
            kilometres: &|_, _| None,
            // Record no explanation of the choice.
            candidates: None,
        };
        let request = Request { task, key: Key::Task(task), ..request_with_work(1_000) };
        let node =
            self.balancer.pick(&mut cx, &request, &self.nodes).expect("all nodes are eligible");
        self.nodes[node.index()].active += 1;
        self.assigned.push_back((node, task));
    }

    /// Finishes the oldest task and adds a new one.
    fn step(&mut self) {
        let (node, task) = self.assigned.pop_front().expect("a task is assigned");
        self.nodes[node.index()].active -= 1;
        self.balancer.finished(self.now(), node, task, Some(Duration::SECOND));
        self.arrive();
    }
}

/// Runs the measured decisions of every policy at every size. `assert_cost_scales` finds this test
/// by its name.
#[test]
fn decides() {
    for entry in Balance::TABLE {
        let balancer = BalancePolicy::new(entry.key).expect("the key is in the table").build();
        let nodes = nodes_with_weights(&[1, 2, 3]);
        let rng = Rng::stream(1, "growth");
        let mut loaded =
            LoadedBalancer { balancer, nodes, assigned: VecDeque::new(), rng, next_task: 0 };
        for &size in queue_lengths() {
            for _ in loaded.assigned.len()..size as usize {
                loaded.arrive();
            }
            counted(STEPS, &mut || loaded.step());
            assert_eq!(
                loaded.nodes.iter().map(|node| node.active).sum::<u32>(),
                size,
                "{}",
                entry.key
            );
        }
    }
}

/// Checks that the cost of a decision does not rise sharply with the size. `cargo xtask test`
/// selects this test by its name.
#[test]
fn no_cost_bends_upwards() {
    // `window` is the number of waiting tasks that a policy must examine for a decision.
    let rows: Vec<_> = Balance::TABLE
        .iter()
        .map(|entry| MeasuredPolicy { policy: entry.key.to_owned(), window: 1 })
        .collect();
    assert_cost_scales("balance", &rows, STEPS);
}
