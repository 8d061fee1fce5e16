//! A simple reference implementation of backfilling, for tests. Every pass rebuilds the whole plan,
//! and every task searches for a slot. [`Backfill`] must make the same decisions, including ties.

use crate::queue::{Cluster, EnqueueReason, Item, Machine, PlacedTask, QueueDiscipline};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, Resources, TaskId};
use switchyard_base::order::sort_by_key;
use switchyard_base::rng::Rng;

/// The reservation of a waiting task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct ReservedSlot {
    pub start: Time,
    pub node: NodeId,
}

/// The availability profile of every machine that is up.
#[derive(Clone, Default)]
struct Plan {
    profiles: Vec<AvailabilityProfile>,
}

/// The free resources of a machine over time.
#[derive(Clone)]
struct AvailabilityProfile {
    node: NodeId,
    /// The machine's speed, in thousandths of the normal speed.
    speed: u32,
    /// Start times and free resources. Each step lasts until the next, and the last for ever.
    /// Invariant: times ascend, and the first is now.
    steps: Vec<(Time, Resources)>,
}

impl Plan {
    pub fn new(now: Time, cluster: &Cluster) -> Self {
        let up = cluster.machines.iter().filter(|machine| machine.up);
        let profile = |machine: &Machine| AvailabilityProfile {
            node: machine.node,
            speed: machine.speed,
            steps: vec![(now, machine.free)],
        };
        let mut plan = Self { profiles: up.map(profile).collect() };
        // `held` lists the tasks that run on the machines or are in transit to them.
        for placed in cluster.held {
            if let Some(profile) = plan.profile_mut(placed.node) {
                let end = placed.since + profile.time_for(placed.item.remaining);
                profile.free_from(end.max(now + Duration(1)), &placed.item.demand);
            }
        }
        plan
    }

    fn profile_mut(&mut self, node: NodeId) -> Option<&mut AvailabilityProfile> {
        self.profiles.iter_mut().find(|profile| profile.node == node)
    }

    /// Returns the earliest slot for a task, with ties going to the lowest node, or `None` if no
    /// machine is large enough.
    pub fn earliest(&self, item: &Item) -> Option<ReservedSlot> {
        let slots = self.profiles.iter().filter_map(|profile| {
            let start = profile.earliest(&item.demand, profile.time_for(item.remaining))?;
            Some(ReservedSlot { start, node: profile.node })
        });
        slots.min_by_key(|slot| (slot.start, slot.node))
    }

    /// Returns whether a task fits at `slot`.
    pub fn fits(&self, slot: ReservedSlot, item: &Item) -> bool {
        let profile = self.profiles.iter().find(|profile| profile.node == slot.node);
        profile.is_some_and(|profile| {
            profile.fits(slot.start, &item.demand, profile.time_for(item.remaining))
        })
    }

    /// Adds a reservation, which must fit.
    pub fn insert(&mut self, slot: ReservedSlot, item: &Item) {
        if let Some(profile) = self.profile_mut(slot.node) {
            profile.change(slot.start, profile.time_for(item.remaining), |free| {
                free.reserve(&item.demand)
            });
        }
    }

    /// Releases a reservation.
    pub fn remove(&mut self, slot: ReservedSlot, item: &Item) {
        if let Some(profile) = self.profile_mut(slot.node) {
            profile.change(slot.start, profile.time_for(item.remaining), |free| {
                free.release(&item.demand)
            });
        }
    }
}

impl AvailabilityProfile {
    /// Returns the time that this machine needs for `work`, and at least one microsecond.
    fn time_for(&self, work: Duration) -> Duration {
        let time = (u128::from(work.0) * 1_000).div_ceil(u128::from(self.speed.max(1)));
        Duration(u64::try_from(time).unwrap_or(u64::MAX).max(1))
    }

    /// Returns the index of a step that begins at `at`, splitting one if necessary. `at` must not
    /// be in the past.
    fn step_at(&mut self, at: Time) -> usize {
        let after = self.steps.partition_point(|(start, _)| *start <= at);
        let (start, free) = self.steps[after - 1];
        if start == at {
            return after - 1;
        }
        self.steps.insert(after, (at, free));
        after
    }

    fn free_from(&mut self, at: Time, demand: &Resources) {
        let first = self.step_at(at);
        for (_, free) in &mut self.steps[first..] {
            free.release(demand);
        }
    }

    fn change(&mut self, start: Time, length: Duration, change: impl Fn(&mut Resources)) {
        let first = self.step_at(start);
        let last = self.step_at(start + length);
        for (_, free) in &mut self.steps[first..last] {
            change(free);
        }
    }

    fn fits(&self, start: Time, demand: &Resources, length: Duration) -> bool {
        let from = self.steps.partition_point(|(at, _)| *at <= start).saturating_sub(1);
        let overlapping = self.steps[from..].iter().take_while(|(at, _)| *at < start + length);
        overlapping.into_iter().all(|(_, free)| free.fits(demand))
    }

    fn earliest(&self, demand: &Resources, length: Duration) -> Option<Time> {
        let mut start = None;
        for (at, free) in &self.steps {
            if start.is_some_and(|start: Time| *at >= start + length) {
                break;
            }
            if free.fits(demand) {
                start = start.or(Some(*at));
            } else {
                start = None;
            }
        }
        start
    }
}

#[derive(Clone)]
struct ReferenceBackfill {
    /// The waiting tasks in arrival order.
    waiting: Vec<Waiting>,
    /// Number of tasks at the front of the queue that get a reservation.
    reservations: usize,
    /// Index and node of the task that runs next.
    next: Option<(usize, NodeId)>,
}

/// A waiting task. The item's `mark` is its reserved start time plus 1, or 0 if it has no
/// reservation.
#[derive(Clone)]
struct Waiting {
    item: Item,
    slot: Option<ReservedSlot>,
}

impl ReferenceBackfill {
    fn new(reservations: usize) -> Self {
        Self { waiting: Vec::new(), reservations, next: None }
    }

    /// Builds the plan with all existing reservations, or cancels them all if one no longer fits.
    fn plan(&mut self, now: Time, cluster: &Cluster) -> Plan {
        let empty = Plan::new(now, cluster);
        let mut plan = empty.clone();
        let mut slots: Vec<_> = self
            .waiting
            .iter_mut()
            .filter_map(|waiting| Some((waiting.slot.as_mut()?, &waiting.item)))
            .collect();
        sort_by_key(&mut slots, |(slot, item)| (slot.start.0, item.task.0));
        for (slot, item) in slots {
            slot.start = slot.start.max(now);
            if !plan.fits(*slot, item) {
                for waiting in &mut self.waiting {
                    waiting.slot = None;
                }
                return empty;
            }
            plan.insert(*slot, item);
        }
        plan
    }
}

impl QueueDiscipline for ReferenceBackfill {
    fn enqueue(&mut self, _now: Time, item: Item, _reason: EnqueueReason) {
        self.waiting.push(Waiting { item: Item { mark: 0, ..item }, slot: None });
    }

    fn peek(&mut self, _now: Time) -> Option<&Item> {
        self.next.map(|(index, _)| &self.waiting[index].item)
    }

    fn dequeue(&mut self, _now: Time) -> Option<Item> {
        let (index, _) = self.next.take()?;
        Some(Item { mark: 0, ..self.waiting.remove(index).item })
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        let index = self.waiting.iter().position(|waiting| waiting.item.task == task)?;
        self.next = None;
        Some(Item { mark: 0, ..self.waiting.remove(index).item })
    }

    fn len(&self) -> usize {
        self.waiting.len()
    }

    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.waiting.iter().any(|waiting| predicate(&waiting.item))
    }

    /// Returns the task's planned start time. Tasks without a reservation sort last.
    fn key(&self, _now: Time, item: &Item) -> i64 {
        if item.mark > 0 { item.mark - 1 } else { i64::MAX }
    }

    /// Returns `true`, because the order depends on the machines and their running tasks.
    fn watches(&self) -> bool {
        true
    }

    /// Plans again for the current state of `cluster`, and chooses the next task.
    fn watch(&mut self, now: Time, cluster: &Cluster) {
        let mut plan = self.plan(now, cluster);
        self.next = None;
        for (index, waiting) in self.waiting.iter_mut().enumerate() {
            let Waiting { item, slot } = waiting;
            if index < self.reservations {
                if let Some(slot) = slot.take() {
                    plan.remove(slot, item);
                }
                *slot = plan.earliest(item);
                item.mark = slot.map_or(0, |slot| slot.start.0 as i64 + 1);
                if let Some(slot) = *slot {
                    plan.insert(slot, item);
                }
            }
            if self.next.is_none() {
                let slot = slot.or_else(|| plan.earliest(item)).filter(|slot| slot.start <= now);
                self.next = slot.map(|slot| (index, slot.node));
            }
            if index >= self.reservations && self.next.is_some() {
                break;
            }
        }
    }

    fn place(&self) -> Option<NodeId> {
        self.next.map(|(_, node)| node)
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}

/// A small random cluster that runs the optimised and the reference implementation side by side.
struct DifferentialHarness {
    rng: Rng,
    queues: [Box<dyn QueueDiscipline>; 2],
    machines: Vec<Machine>,
    /// The running tasks, each with its true end time.
    running: Vec<(PlacedTask, u64)>,
    now: Time,
}

impl DifferentialHarness {
    fn new(seed: u64) -> Self {
        let mut rng = Rng::stream(seed, "backfill");
        let reservations = [1, 1, 3, 1_000_000][rng.below(4) as usize];
        let machines = (0..1 + rng.below(3) as u16).map(|id| {
            let capacity = Resources { cpu: 4 + rng.below(12) as u32, memory: 20, disk: 0 };
            let speed = [1_000, 1_000, 500, 1_700][rng.below(4) as usize];
            Machine { node: NodeId(id), up: true, capacity, free: capacity, speed }
        });
        let machines = machines.collect();
        let queues: [Box<dyn QueueDiscipline>; 2] =
            [super::Backfill::boxed(reservations), Box::new(ReferenceBackfill::new(reservations))];
        Self { rng, queues, machines, running: Vec::new(), now: Time(0) }
    }

    fn arrive(&mut self, id: u32) {
        let rng = &mut self.rng;
        let mut item = crate::queue::worker_harness::queue_item(
            id,
            self.now.0,
            1 + rng.below(60) * rng.below(20),
            0,
        );
        item.demand.cpu = 1 + (rng.below(4) * rng.below(5)) as u32;
        item.demand.memory = (rng.below(3) * rng.below(8)) as u32;
        // Predictions are right, too long, or too short.
        item.remaining.0 = match rng.below(6) {
            0..=2 => item.work.0,
            3..=4 => item.work.0 + rng.below(200),
            _ => item.work.0 / 2,
        };
        for queue in &mut self.queues {
            queue.enqueue(self.now, item, EnqueueReason::Arrived);
        }
    }

    /// Advances time, and finishes the tasks that end meanwhile.
    fn advance_time(&mut self) {
        let next = self.running.iter().map(|(_, end)| *end).min().unwrap_or(u64::MAX);
        let step = self.now.0 + self.rng.below(60);
        self.now = Time(if self.rng.below(3) == 0 { next.min(step + 500) } else { next.min(step) });
        let now = self.now.0;
        let machines = &mut self.machines;
        while let Some(index) = self.running.iter().position(|(_, end)| *end <= now) {
            // Vary the order of the running tasks, as workers and dispatchers do.
            let (ended, _) = if now.is_multiple_of(3) {
                self.running.swap_remove(index)
            } else {
                self.running.remove(index)
            };
            machines[ended.node.index()].free.release(&ended.item.demand);
        }
    }

    /// Occasionally toggles a machine, changes its speed, or removes a waiting task.
    fn disturb(&mut self) {
        let index = self.rng.below(self.machines.len() as u64) as usize;
        match self.rng.below(30) {
            0 => self.machines[index].up ^= true,
            1 => self.machines[index].speed ^= 64,
            2 => {
                let mut waiting = Vec::new();
                self.queues[0].for_each(&mut |item| waiting.push(item.task));
                if !waiting.is_empty() {
                    let task = waiting[self.rng.below(waiting.len() as u64) as usize];
                    let [a, b] = self
                        .queues
                        .each_mut()
                        .map(|queue| queue.remove(task).map(|item| item.task));
                    assert_eq!(a, Some(task));
                    assert_eq!(b, Some(task));
                }
            }
            _ => {}
        }
    }

    fn start_all(&mut self, seed: u64) {
        loop {
            let held: Vec<_> = self.running.iter().map(|(held, _)| *held).collect();
            let [actual, expected] = self.queues.each_mut().map(|queue| {
                queue.watch(self.now, &Cluster { machines: &self.machines, held: &held });
                let mut waiting = Vec::new();
                queue.for_each(&mut |item| waiting.push(*item));
                (waiting, queue.peek(self.now).copied(), queue.place())
            });
            assert!(
                actual == expected,
                "seed {seed} at {:?}: {:#?}",
                self.now,
                [actual, expected].map(|(_, head, node)| (head, node))
            );

            let (_, Some(head), Some(node)) = actual else { return };
            // Now and then the choice is ignored.
            if !self.machines[node.index()].free.fits(&head.demand) || self.rng.below(20) == 0 {
                return;
            }

            let [item, _] = self.queues.each_mut().map(|queue| queue.dequeue(self.now));
            let item = item.expect("`peek` has returned a task");
            let machine = &mut self.machines[node.index()];
            machine.free.reserve(&item.demand);
            // `left` is the true remaining work, and `remaining` the predicted one.
            let end = self.now.0 + item.left.get().0 * 1_000 / u64::from(machine.speed);
            self.running.push((PlacedTask { item, node, since: self.now }, end));
        }
    }
}

#[test]
fn decisions_match_the_reference_implementation() {
    for seed in 0..300 {
        let mut harness = DifferentialHarness::new(seed);
        for id in 0..150 {
            for offset in 0..1 + harness.rng.below(3) as u32 {
                harness.arrive(id * 3 + offset);
            }
            harness.disturb();
            harness.start_all(seed);
            harness.advance_time();
            harness.start_all(seed);
        }
    }
}
