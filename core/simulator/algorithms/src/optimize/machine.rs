//! The ready time of a machine that runs several tasks at once.
//!
//! List scheduling gives a machine one ready time. With several processors, that time depends on
//! the next task: it is the moment at which enough of the earlier tasks have ended for it to fit.
//! Tasks start in the order in which they are added.

use switchyard_base::ids::Resources;

/// The capacity of a textbook machine, and the demand of each of its tasks.
pub(super) const ONE_PROCESSOR: Resources = Resources { cpu: 1, memory: 0, disk: 0 };

/// A machine with the tasks that are planned on it. A demand above the capacity counts as the
/// whole capacity.
#[derive(Clone, Debug, Default)]
pub struct MachinePlan {
    capacity: Resources,
    /// The start of the task that was added last.
    last_start: u64,
    /// Invariant: `free` and the demands in `running` add up to `capacity`.
    free: Resources,
    /// The end and the demand of each task that holds resources, with the earliest end last.
    running: Vec<(u64, Resources)>,
}

impl MachinePlan {
    /// Creates a machine that is idle from the time `ready`.
    pub fn new(capacity: Resources, ready: u64) -> Self {
        Self { capacity, last_start: ready, free: capacity, running: Vec::new() }
    }

    /// Removes all tasks, and makes the machine idle from time 0 with a new `capacity`.
    pub fn reset(&mut self, capacity: Resources) {
        self.capacity = capacity;
        self.free = capacity;
        self.last_start = 0;
        self.running.clear();
    }

    /// Returns the time at which a further task with `demand` could start.
    pub fn ready_time(&self, demand: &Resources) -> u64 {
        let demand = self.clamp(demand);
        let mut free = self.free;
        let mut start = self.last_start;
        for (end, held) in self.running.iter().rev() {
            if free.fits(&demand) {
                break;
            }
            free.release(held);
            start = *end;
        }
        start
    }

    /// Adds a task that starts as early as it can and runs for `length`. Returns its end.
    pub fn add(&mut self, demand: &Resources, length: u64) -> u64 {
        let demand = self.clamp(demand);
        while let Some((end, held)) = self.running.pop_if(|_| !self.free.fits(&demand)) {
            self.free.release(&held);
            self.last_start = end;
        }

        let end = self.last_start.saturating_add(length);
        self.free.reserve(&demand);
        let index = self.running.partition_point(|(other, _)| *other >= end);
        self.running.insert(index, (end, demand));
        end
    }

    /// Returns the time at which all tasks have ended.
    pub fn idle_time(&self) -> u64 {
        self.running.first().map_or(self.last_start, |(end, _)| *end)
    }

    fn clamp(&self, demand: &Resources) -> Resources {
        Resources {
            cpu: demand.cpu.min(self.capacity.cpu),
            memory: demand.memory.min(self.capacity.memory),
            disk: demand.disk.min(self.capacity.disk),
        }
    }
}
