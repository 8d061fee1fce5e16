//! HEFT and CPOP: list scheduling of task graphs on heterogeneous machines.
//!
//! Topcuoglu, Hariri and Wu, *Performance-Effective and Low-Complexity Task Scheduling for
//! Heterogeneous Computing* (2002). A task's upward rank is its mean execution time plus the
//! longest path from it to an exit task, including data transfers. Its downward rank is the longest
//! path to it from an entry task. HEFT takes tasks by decreasing upward rank and assigns each to
//! the processor that finishes it first, using an idle gap if one is long enough. CPOP takes the
//! ready task with the largest sum of both ranks, and keeps the critical path on the one processor
//! that runs it fastest. A transfer takes time only between different processors.
//!
//! In the paper, a processor runs one task at a time. Given capacities and demands, it runs all
//! tasks that fit together, and a task's mean time is taken over the processors that it fits on.
//!
//! A graph that is under way can be scheduled again. Its started tasks keep their processors, and
//! only the time that they have left counts. CPOP then adds the wait for a processor to its time
//! for the critical path.
//!
//! Ties go to the lowest index. Upward ranks are doubles, computed as the mean plus the maximum
//! over the outgoing paths. Two mathematically equal ranks may differ in the last bit, which then
//! decides the order, as it does in the paper (task 4 of figure 2 comes before task 3).

use super::machine::ONE_PROCESSOR;
use super::start_order::{Cycle, start_order};
use switchyard_base::ids::Resources;

/// A task graph, with each task's execution time on each processor.
#[derive(Clone, Debug, PartialEq)]
pub struct Dag {
    /// The execution times, indexed by task and then by processor.
    time: Vec<Vec<u64>>,
    /// The successors of each task, with the data transfer time to each.
    successors: Vec<Vec<(usize, u64)>>,
    /// The predecessors of each task, with the data transfer time from each.
    predecessors: Vec<Vec<(usize, u64)>>,
    /// The tasks in topological order.
    order: Vec<usize>,
    /// The resources of each processor.
    capacity: Vec<Resources>,
    /// The resources that each task needs.
    demand: Vec<Resources>,
    /// The slot of each task that has already started.
    started: Vec<Option<Slot>>,
}

/// The time interval and processor assigned to a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Slot {
    /// The task's start time.
    pub start: u64,
    /// The task's finish time.
    pub finish: u64,
    /// Index of the processor that runs the task.
    pub processor: usize,
}

/// A schedule of all tasks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Schedule {
    /// The tasks in the order in which they were scheduled.
    pub order: Vec<usize>,
    /// The slot of each task.
    pub slots: Vec<Slot>,
}

impl Schedule {
    /// Returns the finish time of the last task.
    pub fn makespan(&self) -> u64 {
        self.slots.iter().map(|slot| slot.finish).max().unwrap_or(0)
    }
}

impl Dag {
    /// Creates a graph of tasks that take `time[task][processor]`. Each edge `(from, to, transfer)`
    /// makes `to` depend on data from `from` that takes `transfer` to send. Every task needs a time
    /// for every processor, there must be at least one processor, and the sum of all times must fit
    /// in 64 bits.
    ///
    /// # Errors
    ///
    /// Returns an error if the dependencies form a cycle.
    pub fn new(time: Vec<Vec<u64>>, edges: &[(usize, usize, u64)]) -> Result<Self, Cycle> {
        let mut successors = vec![Vec::new(); time.len()];
        let mut predecessors = vec![Vec::new(); time.len()];
        for &(from, to, transfer) in edges {
            successors[from].push((to, transfer));
            predecessors[to].push((from, transfer));
        }
        let dependencies: Vec<Vec<usize>> = predecessors
            .iter()
            .map(|from: &Vec<(usize, u64)>| from.iter().map(|&(task, _)| task).collect())
            .collect();
        let order = start_order(&dependencies)?.order;
        let capacity = vec![ONE_PROCESSOR; time.first().map_or(0, Vec::len)];
        let demand = vec![ONE_PROCESSOR; time.len()];
        let started = vec![None; time.len()];
        Ok(Self { time, successors, predecessors, order, capacity, demand, started })
    }

    /// Sets the `capacity` of each processor and the `demand` of each task. A task needs a
    /// prohibitive time on a processor that is too small for it.
    #[doc(hidden)]
    pub fn set_resources(&mut self, capacity: Vec<Resources>, demand: Vec<Resources>) {
        self.capacity = capacity;
        self.demand = demand;
    }

    /// Fixes a task that has started, and ends at the time `finish`. Without a `processor`, it runs
    /// elsewhere, and its slot has the index after the last processor's.
    #[doc(hidden)]
    pub fn set_started(&mut self, task: usize, processor: Option<usize>, finish: u64) {
        let processor = processor.unwrap_or(self.processors());
        self.started[task] = Some(Slot { start: 0, finish, processor });
        self.time[task].fill(finish);
        for (previous, _) in std::mem::take(&mut self.predecessors[task]) {
            self.successors[previous].retain(|(next, _)| *next != task);
        }
    }

    fn processors(&self) -> usize {
        self.capacity.len()
    }

    fn fits(&self, task: usize, processor: usize) -> bool {
        self.capacity[processor].fits(&self.demand[task])
    }

    /// Returns the mean time of `task`, multiplied by the number of processors.
    fn scaled_mean_time(&self, task: usize) -> u128 {
        let mut sum = 0;
        let mut count = 0;
        for processor in (0..self.processors()).filter(|processor| self.fits(task, *processor)) {
            sum += u128::from(self.time[task][processor]);
            count += 1;
        }
        sum * self.processors() as u128 / count.max(1)
    }

    fn mean_time(&self, task: usize) -> f64 {
        self.scaled_mean_time(task) as f64 / self.processors() as f64
    }

    /// Returns the upward rank of each task.
    pub fn upward_ranks(&self) -> Vec<f64> {
        let mut ranks = vec![0.0; self.time.len()];
        for &task in self.order.iter().rev() {
            let lengths =
                self.successors[task].iter().map(|&(next, transfer)| transfer as f64 + ranks[next]);
            ranks[task] = self.mean_time(task) + lengths.fold(0.0, f64::max);
        }
        ranks
    }

    /// Schedules the graph with HEFT, which takes the task with the largest upward rank first.
    pub fn heft(&self) -> Schedule {
        let ranks = self.upward_ranks();
        self.schedule(|a, b| ranks[a].total_cmp(&ranks[b]), |_| None)
    }

    /// Schedules the graph with CPOP, which takes the task on the longest path first and keeps the
    /// critical path on one processor.
    pub fn cpop(&self) -> Schedule {
        let path_lengths = self.path_lengths();
        let path = self.critical_path(&path_lengths);
        let path_time =
            |processor: usize| path.iter().map(|&task| self.time[task][processor]).sum::<u64>();
        let next = path.iter().copied().find(|&task| self.started[task].is_none());
        let waits = next.map_or(vec![0; self.processors()], |task| self.waits_for_started(task));
        let fastest = (0..self.processors())
            .min_by_key(|&processor| waits[processor].saturating_add(path_time(processor)))
            .unwrap_or(0);
        self.schedule(
            |a, b| path_lengths[a].cmp(&path_lengths[b]),
            |task| (path.contains(&task) && self.fits(task, fastest)).then_some(fastest),
        )
    }

    /// Returns the time for which the started tasks keep `task` from each processor.
    fn waits_for_started(&self, task: usize) -> Vec<u64> {
        let elsewhere = Slot { start: 0, finish: 0, processor: self.processors() };
        let slots: Vec<Slot> = self.started.iter().map(|slot| slot.unwrap_or(elsewhere)).collect();
        let mut busy = vec![Vec::new(); self.processors() + 1];
        for (other, slot) in slots.iter().enumerate() {
            busy[slot.processor].push(other);
        }

        let wait = |processor| self.earliest_slot(task, processor, &slots, &busy[processor]).start;
        (0..self.processors()).map(wait).collect()
    }

    /// Returns the length of the longest path through each task, multiplied by the number of
    /// processors so that mean times are integers.
    fn path_lengths(&self) -> Vec<u128> {
        let scale = self.processors() as u128;
        let total = |task: usize| self.scaled_mean_time(task);
        let mut upward = vec![0; self.time.len()];
        for &task in self.order.iter().rev() {
            let lengths = self.successors[task]
                .iter()
                .map(|&(next, transfer)| u128::from(transfer) * scale + upward[next]);
            upward[task] = total(task) + lengths.max().unwrap_or(0);
        }
        let mut downward = vec![0; self.time.len()];
        for &task in &self.order {
            let lengths = self.predecessors[task].iter();
            let lengths = lengths.map(|&(previous, transfer)| {
                downward[previous] + total(previous) + u128::from(transfer) * scale
            });
            downward[task] = lengths.max().unwrap_or(0);
        }
        upward.into_iter().zip(downward).map(|(upward, downward)| upward + downward).collect()
    }

    /// Returns the longest path through the graph, starting at a task without predecessors.
    fn critical_path(&self, path_lengths: &[u128]) -> Vec<usize> {
        let longest = path_lengths.iter().max();
        let is_critical = |task: &usize| Some(&path_lengths[*task]) == longest;
        let mut path: Vec<usize> = Vec::new();
        let start = (0..self.time.len())
            .filter(|&task| self.predecessors[task].is_empty())
            .find(is_critical);
        let mut current = start;
        while let Some(task) = current {
            path.push(task);
            current = self.successors[task].iter().map(|&(next, _)| next).filter(is_critical).min();
        }
        path
    }

    /// Schedules all tasks by repeatedly taking the ready task that is greatest by `compare`. It
    /// goes to the processor that `pinned` returns, or else to the one that finishes it first.
    /// The started tasks come before all others.
    fn schedule(
        &self,
        compare: impl Fn(usize, usize) -> std::cmp::Ordering,
        pinned: impl Fn(usize) -> Option<usize>,
    ) -> Schedule {
        let mut in_degree: Vec<usize> = self.predecessors.iter().map(Vec::len).collect();
        let mut ready: Vec<usize> =
            (0..self.time.len()).filter(|&task| in_degree[task] == 0).collect();
        let mut busy: Vec<Vec<usize>> = vec![Vec::new(); self.processors()];
        let mut slots = vec![Slot { start: 0, finish: 0, processor: 0 }; self.time.len()];
        let mut order = Vec::with_capacity(self.time.len());

        let compare = |a: usize, b: usize| {
            let by_start = self.started[a].is_some().cmp(&self.started[b].is_some());
            by_start.then(compare(a, b)).then(b.cmp(&a))
        };
        while let Some(index) = (0..ready.len()).max_by(|&a, &b| compare(ready[a], ready[b])) {
            let task = ready.swap_remove(index);
            let slot_on =
                |processor: usize| self.earliest_slot(task, processor, &slots, &busy[processor]);
            let slot = match (self.started[task], pinned(task)) {
                (Some(slot), _) => slot,
                (None, Some(processor)) => slot_on(processor),
                (None, None) => (0..busy.len())
                    .map(slot_on)
                    .min_by_key(|slot| slot.finish)
                    .expect("there is a processor"),
            };

            slots[task] = slot;
            if let Some(busy) = busy.get_mut(slot.processor) {
                let insert_at = busy.partition_point(|&other| {
                    (slots[other].start, slots[other].finish) <= (slot.start, slot.finish)
                });
                busy.insert(insert_at, task);
            }
            order.push(task);

            for &(next, _) in &self.successors[task] {
                in_degree[next] -= 1;
                if in_degree[next] == 0 {
                    ready.push(next);
                }
            }
        }
        Schedule { order, slots }
    }

    /// Returns the earliest slot for `task` on `processor`, beside, between or after the `busy`
    /// tasks, which are in the order of their starts.
    fn earliest_slot(&self, task: usize, processor: usize, slots: &[Slot], busy: &[usize]) -> Slot {
        let arrivals = self.predecessors[task].iter().map(|&(previous, transfer)| {
            let from = slots[previous];
            from.finish + if from.processor == processor { 0 } else { transfer }
        });
        let mut start = arrivals.max().unwrap_or(0);
        let length = self.time[task][processor];

        // The tasks in `concurrent`, of which the last ends first, leave room for `task` and for
        // `spare` more.
        let mut concurrent: Vec<usize> = Vec::new();
        let mut spare = Resources::default();
        if self.fits(task, processor) {
            spare = self.capacity[processor];
            spare.reserve(&self.demand[task]);
        }

        for &other in busy {
            let finish = slots[other].finish;
            let demand = &self.demand[other];
            if start + length <= slots[other].start {
                break;
            }

            while let Some(ended) =
                concurrent.pop_if(|first| !spare.fits(demand) && slots[*first].finish <= finish)
            {
                spare.release(&self.demand[ended]);
                if slots[ended].finish > slots[other].start {
                    start = start.max(slots[ended].finish);
                }
            }
            if spare.fits(demand) {
                spare.reserve(demand);
                let index = concurrent.partition_point(|&later| slots[later].finish >= finish);
                concurrent.insert(index, other);
            } else {
                start = start.max(finish);
            }
        }
        Slot { start, finish: start + length, processor }
    }
}
