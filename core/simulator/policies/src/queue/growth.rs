//! Tests of how the cost of a discipline's decision grows with the queue length; see
//! [`switchyard_support::growth`].

use super::worker_harness::{parse_policy, queue_item};
use super::{Cluster, EnqueueReason, Item, Machine, PlacedTask, Queue, QueueDiscipline};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, Resources, TenantId};
use switchyard_base::policy::Family;
use switchyard_base::rng::Rng;
use switchyard_support::growth::{MeasuredPolicy, assert_cost_scales, counted, queue_lengths};

const STEPS: u64 = 50;

/// Returns every discipline with default parameters, except that `conservative` is limited to 100
/// reservations, plus `priority` with aging.
fn policies() -> Vec<String> {
    let spec = |key: &str| match key {
        "conservative" => r#"{"conservative": {"reservations": 100}}"#.to_owned(),
        _ => key.to_owned(),
    };
    let aging = r#"{"priority": {"aging_interval": "1s"}}"#.to_owned();
    Queue::TABLE.iter().map(|entry| spec(entry.key)).chain([aging]).collect()
}

/// A machine that is always busy, with a queue of constant length.
struct BusyMachine {
    queue: Box<dyn QueueDiscipline>,
    machine: Machine,
    /// The tasks that are running on the machine.
    held: Vec<PlacedTask>,
    rng: Rng,
    now: Time,
    next_task: u32,
}

impl BusyMachine {
    fn new(policy: &str, waiting: u32) -> Self {
        let capacity = Resources { cpu: 16, memory: 0, disk: 0 };
        let machine = Machine { node: NodeId(0), up: true, capacity, free: capacity, speed: 1_000 };
        let queue = parse_policy(policy).build();
        let rng = Rng::stream(1, "growth");
        let mut busy = Self { queue, machine, held: Vec::new(), rng, now: Time(0), next_task: 0 };
        for _ in 0..waiting {
            busy.arrive();
        }
        busy.fill();
        busy
    }

    fn arrive(&mut self) {
        let rng = &mut self.rng;
        self.now.0 += rng.below(3);
        let work = 1_000 + rng.below(1_000_000);
        let item = Item {
            deadline: self.now + Duration(work + rng.below(10_000_000)),
            weight: 1 + rng.below(100) as u32,
            period: Duration(1_000 + rng.below(1_000_000)),
            tenant: TenantId(rng.below(20) as u16),
            demand: Resources { cpu: 1 + rng.below(4) as u32, memory: 0, disk: 0 },
            ..queue_item(self.next_task, self.now.0, work, rng.below(10) as i32)
        };
        self.next_task += 1;
        self.queue.enqueue(self.now, item, EnqueueReason::Arrived);
    }

    /// Starts tasks for as long as they fit.
    fn fill(&mut self) {
        loop {
            // A discipline whose order depends on the machines and their running tasks "watches"
            // them.
            if self.queue.watches() {
                self.queue
                    .watch(self.now, &Cluster { machines: &[self.machine], held: &self.held });
            }
            let Some(item) = self
                .queue
                .peek(self.now)
                .copied()
                .filter(|item| self.machine.free.fits(&item.demand))
            else {
                return;
            };
            self.machine.free.reserve(&item.demand);
            let item = self.queue.dequeue(self.now).expect("`peek` has returned a task");
            self.held.push(PlacedTask { item, node: NodeId(0), since: self.now });
        }
    }

    /// Advances to the next end of a task or slice. A finished task is replaced by a new arrival.
    fn step(&mut self) {
        let end = |held: &PlacedTask| {
            // An item's `remaining` is its predicted remaining work.
            held.since
                + self
                    .queue
                    .slice(&held.item)
                    .map_or(held.item.remaining, |slice| slice.min(held.item.remaining))
        };
        let Some(index) = (0..self.held.len()).min_by_key(|index| end(&self.held[*index])) else {
            return;
        };
        let now = end(&self.held[index]);

        let PlacedTask { item, since, .. } = self.held.remove(index);
        self.machine.free.release(&item.demand);
        self.now = self.now.max(now);

        let elapsed = now.since(since);
        let item = Item {
            remaining: item.remaining - elapsed,
            done: item.done + elapsed,
            queued: self.now,
            ..item
        };
        if item.remaining.is_zero() {
            self.arrive()
        } else {
            self.queue.enqueue(self.now, item, EnqueueReason::Expired)
        }
        self.fill();
    }
}

/// Runs the measured decisions of every policy at every size. `assert_cost_scales` finds this test
/// by its name.
#[test]
fn decides() {
    for policy in policies() {
        for &size in queue_lengths() {
            let mut busy = BusyMachine::new(&policy, size);
            // Valgrind counts only the instructions inside `counted`.
            counted(STEPS, &mut || busy.step());
            assert!(busy.queue.len() + busy.held.len() >= size as usize, "{policy}");
        }
    }
}

/// Checks that the cost of a decision does not rise sharply with the size. `cargo xtask test`
/// selects this test by its name.
#[test]
fn no_cost_bends_upwards() {
    // `window` is the number of waiting tasks that a policy must examine by definition.
    let rows: Vec<_> =
        policies().into_iter().map(|policy| MeasuredPolicy { policy, window: 1 }).collect();
    assert_cost_scales("queue", &rows, STEPS);
}
