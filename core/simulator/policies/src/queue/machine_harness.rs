//! A test harness that runs a cluster-aware discipline on one machine with several processors. It
//! takes jobs and returns a Gantt chart, both as text. No task is preempted.
//!
//! A job is `arrival,work` in microseconds, followed by optional attributes: `c3` processors, `m4`
//! memory, `u1` tenant, `w2` weight, `e9` predicted work. Jobs are called J1, J2, ... in input
//! order, and charted in the order of their starts.

use super::worker_harness::{parse_policy, queue_item};
use super::{Cluster, EnqueueReason, Item, Machine, PlacedTask, QueueDiscipline};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, Resources, TenantId};

/// Returns the Gantt chart of `jobs` on `processors` processors.
pub(crate) fn gantt(policy: &str, processors: u32, jobs: &str) -> String {
    gantt_with_memory(policy, processors, 0, jobs)
}

/// Returns the Gantt chart of `jobs` on a machine with the given `processors` and `memory`.
pub(crate) fn gantt_with_memory(policy: &str, processors: u32, memory: u32, jobs: &str) -> String {
    let mut harness = Harness::new(policy, processors, memory, jobs);
    while harness.step() {}
    let bars = harness.bars.iter().map(|(job, start, end)| format!("J{} {start}-{end}", job + 1));
    bars.collect::<Vec<_>>().join(" ")
}

/// Returns the reserved start of each waiting job after the last arrival, in queue order.
pub(crate) fn reserved_starts(policy: &str, processors: u32, jobs: &str) -> Vec<Option<u64>> {
    let mut harness = Harness::new(policy, processors, 0, jobs);
    while !harness.arrivals.is_empty() {
        harness.step();
    }
    // A backfilling queue's sort key is the task's reserved start.
    let mut starts = Vec::new();
    harness.queue.for_each(&mut |item| {
        starts.push(u64::try_from(harness.queue.key(Time(harness.now), item)))
    });
    starts.into_iter().map(|start| start.ok().filter(|start| *start < i64::MAX as u64)).collect()
}

struct Harness {
    queue: Box<dyn QueueDiscipline>,
    machine: Machine,
    /// The jobs that have not arrived yet, latest first.
    arrivals: Vec<Item>,
    /// The running jobs, each with its true end time.
    running: Vec<(PlacedTask, u64)>,
    now: u64,
    /// The job index, start and end of each Gantt bar.
    bars: Vec<(u32, u64, u64)>,
}

impl Harness {
    fn new(policy: &str, processors: u32, memory: u32, jobs: &str) -> Self {
        let mut arrivals: Vec<_> =
            jobs.split(' ').enumerate().map(|(id, job)| read_job(id as u32, job)).collect();
        arrivals.sort_by_key(|item| std::cmp::Reverse((item.arrival, item.task)));
        let capacity = Resources { cpu: processors, memory, disk: 0 };
        let machine = Machine { node: NodeId(0), up: true, capacity, free: capacity, speed: 1_000 };
        Self {
            queue: parse_policy(policy).build(),
            machine,
            arrivals,
            running: Vec::new(),
            now: 0,
            bars: Vec::new(),
        }
    }

    /// Advances to the next arrival or completion. Returns `false` if there is none.
    fn step(&mut self) -> bool {
        let ends = self.running.iter().map(|(_, end)| *end);
        let arrivals = self.arrivals.last().map(|item| item.arrival.0);
        let Some(now) = ends.chain(arrivals).min() else { return false };
        self.now = now;
        let machine = &mut self.machine;
        self.running.retain(|(placed, end)| {
            if *end == now {
                machine.free.release(&placed.item.demand);
            }
            *end > now
        });
        while let Some(item) = self.arrivals.pop_if(|item| item.arrival.0 == now) {
            self.queue.enqueue(Time(now), item, EnqueueReason::Arrived);
        }
        while self.start_next_task() {}
        true
    }

    fn start_next_task(&mut self) -> bool {
        let now = Time(self.now);
        let running_tasks: Vec<_> = self.running.iter().map(|(placed, _)| *placed).collect();
        // Show the discipline the current state of the cluster before it chooses.
        self.queue.watch(now, &Cluster { machines: &[self.machine], held: &running_tasks });
        if !self.queue.peek(now).is_some_and(|item| self.machine.free.fits(&item.demand)) {
            return false;
        }
        let item = self.queue.dequeue(now).expect("`peek` has returned a task");
        let true_remaining_work = item.left.get();
        let end = self.now + true_remaining_work.0;
        self.machine.free.reserve(&item.demand);
        self.running.push((PlacedTask { item, node: NodeId(0), since: now }, end));
        self.bars.push((item.task.0, self.now, end));
        true
    }
}

fn read_job(id: u32, job: &str) -> Item {
    let mut fields = job.split(',');
    let mut number = || fields.next().expect("a job has two numbers").parse().expect("a number");
    let mut item = queue_item(id, number(), number(), 0);
    item.demand.cpu = 1;
    for field in fields {
        let number: u32 = field[1..].parse().expect("a number");
        match &field[..1] {
            "c" => item.demand.cpu = number,
            "m" => item.demand.memory = number,
            "u" => item.tenant = TenantId(number as u16),
            "w" => item.weight = number,
            _ => {
                item.work = Duration(number.into());
                // An item's `remaining` is its predicted remaining work.
                item.remaining = Duration(number.into());
            }
        }
    }
    item
}
