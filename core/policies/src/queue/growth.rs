//! The cost of a discipline's decision while tasks wait in it: see [`switchyard_support::growth`].

use super::one_worker::{item, parse_policy};
use super::{Cluster, EnqueueReason, Held, Item, Machine, Queue, QueueDiscipline};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, Resources, TenantId};
use switchyard_base::policy::Family;
use switchyard_base::rng::Rng;
use switchyard_support::growth::{Row, assert_no_bend, counted, sizes};

const TURNS: u64 = 50;

/// Every discipline as it is without parameters; where all would have room set aside, a hundred do. And
/// `priority` with aging.
fn policies() -> Vec<String> {
    let spelt = |key: &str| match key {
        "conservative" => r#"{"conservative": {"reservations": 100}}"#.to_owned(),
        _ => key.to_owned(),
    };
    let aging = r#"{"priority": {"aging_interval": "1s"}}"#.to_owned();
    Queue::TABLE.iter().map(|entry| spelt(entry.key)).chain([aging]).collect()
}

/// A machine that is always busy, and a queue that stays as long as it is.
struct Busy {
    queue: Box<dyn QueueDiscipline>,
    machine: Machine,
    held: Vec<Held>,
    rng: Rng,
    now: Time,
    next: u32,
}

impl Busy {
    fn new(policy: &str, waiting: u32) -> Self {
        let capacity = Resources { cpu: 16, memory: 0, disk: 0 };
        let machine = Machine { node: NodeId(0), up: true, capacity, free: capacity, speed: 1_000 };
        let queue = parse_policy(policy).build();
        let rng = Rng::stream(1, "growth");
        let mut busy = Self { queue, machine, held: Vec::new(), rng, now: Time(0), next: 0 };
        (0..waiting).for_each(|_| busy.arrive());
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
            ..item(self.next, self.now.0, work, rng.below(10) as i32)
        };
        self.next += 1;
        self.queue.enqueue(self.now, item, EnqueueReason::Arrived);
    }

    /// Puts tasks to run as long as there is room.
    fn fill(&mut self) {
        loop {
            if self.queue.watches() {
                self.queue.watch(self.now, &Cluster { machines: &[self.machine], held: &self.held });
            }
            let Some(item) = self.queue.peek(self.now).copied().filter(|item| self.machine.free.fits(&item.demand))
            else {
                return;
            };
            self.machine.free.take(&item.demand);
            let item = self.queue.dequeue(self.now).expect("what is shown is given");
            self.held.push(Held { item, node: NodeId(0), since: self.now });
        }
    }

    /// The next running task ends as it was predicted to, or its slice does; another arrives.
    fn turn(&mut self) {
        let end = |held: &Held| {
            held.since
                + self.queue.slice(&held.item).map_or(held.item.remaining, |slice| slice.min(held.item.remaining))
        };
        let Some(place) = (0..self.held.len()).min_by_key(|place| end(&self.held[*place])) else { return };
        let now = end(&self.held[place]);
        let Held { item, since, .. } = self.held.remove(place);
        self.machine.free.give(&item.demand);
        self.now = self.now.max(now);
        let did = now.since(since);
        let item = Item { remaining: item.remaining - did, done: item.done + did, queued: self.now, ..item };
        if item.remaining.is_zero() {
            self.arrive()
        } else {
            self.queue.enqueue(self.now, item, EnqueueReason::Expired)
        }
        self.fill();
    }
}

#[test]
fn decides() {
    for policy in policies() {
        for &size in sizes() {
            let mut busy = Busy::new(&policy, size);
            counted(TURNS, &mut || busy.turn());
            assert!(busy.queue.len() + busy.held.len() >= size as usize, "{policy}");
        }
    }
}

#[test]
fn no_cost_bends_upwards() {
    let rows: Vec<_> = policies().into_iter().map(|policy| Row { policy, window: 1 }).collect();
    assert_no_bend("queue", &rows, TURNS);
}
