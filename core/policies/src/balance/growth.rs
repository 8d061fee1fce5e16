//! Tests of how the cost of a balancer's decision grows with the number of unfinished tasks; see [`switchyard_support::growth`].

use super::test_driver::{nodes, request};
use super::{Balance, BalancePolicy, Balancer, Context, Key, NodeState, Request};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_base::policy::Family;
use switchyard_base::rng::Rng;
use switchyard_support::growth::{Row, assert_no_bend, counted, sizes};

/*>>STEPS*/ const TURNS: u64 = 200;

/*>>LoadedBalancer*/ struct Busy {
    balancer: Box<dyn Balancer>,
    nodes: Vec<NodeState>,
    assigned: VecDeque<(NodeId, TaskId)>,
    rng: Rng,
    /*>>next_task*/ next: u32,
}

impl Busy {
    fn now(&self) -> Time {
        Time(u64::from(self.next) * 1_000)
    }

    fn arrive(&mut self) {
        let task = TaskId(self.next);
        let now = self.now();
        self.next += 1;
        let mut cx =
            Context { now, rng: &mut self.rng, distance: &|_, _| Duration::ZERO, kilometres: &|_, _| None, why: None };
        let request = Request { task, key: Key::Task(task), ..request(1_000) };
        let node = self.balancer.pick(&mut cx, &request, &self.nodes).expect("all nodes are eligible");
        self.nodes[node.index()].active += 1;
        self.assigned.push_back((node, task));
    }

    /// Finishes the oldest task and adds a new one.
    /*>>step*/ fn turn(&mut self) {
        let (node, task) = self.assigned.pop_front().expect("tasks wait");
        self.nodes[node.index()].active -= 1;
        self.balancer.finished(self.now(), node, task, Some(Duration::SECOND));
        self.arrive();
    }
}

/// Runs the measured decisions of every policy at every size. `assert_no_bend` finds this test by its name.
#[test]
fn decides() {
    for entry in Balance::TABLE {
        let balancer = BalancePolicy::new(entry.key).expect("it is in the table").build();
        let nodes = nodes(&[1, 2, 3]);
        let rng = Rng::stream(1, "growth");
        let mut busy = Busy { balancer, nodes, assigned: VecDeque::new(), rng, next: 0 };
        for &size in sizes() {
            (busy.assigned.len()..size as usize).for_each(|_| busy.arrive());
            counted(TURNS, &mut || busy.turn());
            assert_eq!(busy.nodes.iter().map(|node| node.active).sum::<u32>(), size, "{}", entry.key);
        }
    }
}

/// Checks that the cost of a decision does not rise sharply with the size. `cargo xtask test` selects this test by its name.
#[test]
fn no_cost_bends_upwards() {
    let rows: Vec<_> = Balance::TABLE.iter().map(|entry| Row { policy: entry.key.to_owned(), window: 1 }).collect();
    assert_no_bend("balance", &rows, TURNS);
}
