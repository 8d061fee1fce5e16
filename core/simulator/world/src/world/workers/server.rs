//! Servers: a queue with the processors that serve it.
//!
//! A worker has one server for its plain tasks, one for each container that serves requests, and
//! one for each other tier with threads or its own queue. Disciplines, slices, I/O and admission
//! see a server, and so cannot tell them apart.

use crate::world::workers::awaiting::{AwaitingTask, Hold};
use crate::world::workers::context_switch::{ContextSwitch, CoreHistory};
use crate::world::workers::io::BlockedTask;
use crate::world::workers::meters::{CpuClock, RunMeter};
use crate::world::workers::processor_sharing::SharingState;
use crate::world::workers::tier::CORE;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::TimerId;
use switchyard_base::ids::{NodeId, Resources, Seq, Speed, TaskId};
use switchyard_policies::queue::task_vec::TaskVec;
use switchyard_policies::queue::{
    Cluster, Item, Machine, PlacedTask, QueueDiscipline, RemainingWork,
};
use switchyard_trace::trace::Rule;

/// A speed of 1, in the unit of [`Server::speed`].
pub(in crate::world) const FULL_SPEED: u64 = 1_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::world) struct ServerId {
    pub node: NodeId,
    /// Index of the server on its worker: 0 for the worker's own server, then those of its
    /// containers (service replicas). Those of tiers count down from [`u16::MAX`].
    pub slot: u16,
}

impl ServerId {
    #[inline]
    pub fn of_worker(node: NodeId) -> Self {
        Self { node, slot: 0 }
    }

    /// Returns the ID of the server at `index` of the worker's `tier_servers`.
    pub(super) fn of_tier(node: NodeId, index: usize) -> Self {
        Self { node, slot: u16::MAX - index as u16 }
    }

    /// Returns the index that was passed to [`Self::of_tier`].
    pub(super) fn tier_index(self) -> usize {
        usize::from(u16::MAX - self.slot)
    }
}

#[derive(Clone)]
pub(in crate::world) struct Server {
    pub capacity: Resources,
    pub free: Resources,
    /// Speed in millionths of full speed; at least 1.
    pub speed: u64,
    /// Whether the server is suspended, so that its tasks make no progress.
    pub is_suspended: bool,
    pub queue: Box<dyn QueueDiscipline>,
    pub running: Vec<RunningTask>,
    /// The context switches in progress, one for each task in `running` that has not started yet.
    pub switches: Vec<ContextSwitch>,
    /// Tasks that do I/O.
    pub blocked: Vec<BlockedTask>,
    /// Tasks that wait for their calls. Invariant: it has at most one attempt at a task.
    pub awaiting: TaskVec<AwaitingTask>,
    /// The tier that the server belongs to, or `None` for a worker's own server.
    pub tier: Option<usize>,
    /// The size of the thread pool. Invariant: a server with threads uses processor sharing.
    pub threads: Option<u32>,
    /// The largest CPU demand that the thread pool has been sent, and at least one core.
    pub(super) thread_cpu: u32,
    /// The discipline of `queue`, if the tier decides it.
    pub fixed_rule: Option<Rule>,
    /// The granted fraction of the CPU that the running tasks would use, in millionths.
    pub cpu_share: u64,
    pub(super) cpu_clock: CpuClock,
    /// Thousandths of processors that are allocated to tasks that wait for calls, and so are idle.
    pub held_cpu: u32,
    /// The tasks' progress under processor sharing, or `None` without it.
    pub processor_share: Option<SharingState>,
    /// Timer for the queue's next priority boost, or for its next overtaking if its tasks age.
    pub reorder_timer: TimerId,
    pub(super) core_history: CoreHistory,
    /// Thousandths of processors that count as busy although they are free: replicas use them
    /// beyond their requests, or the servers of tiers do.
    pub cpu_beyond_requests: u32,
    /// Thousandths of processors that are allocated but in a context switch.
    pub switching_cpu: u32,
    /// Thousandths of busy processors, integrated over time until `metered_until`.
    busy: u128,
    /// The time up to which `busy` has been accumulated.
    pub metered_until: Time,
}

/// A task that runs.
#[derive(Clone, Debug)]
pub(in crate::world) struct RunningTask {
    /// The task's queue item. Its `left` (true remaining work) and `remaining` (predicted remaining
    /// work) are as of `since`, and its `queued` is the time at which it was scheduled.
    pub item: Item,
    /// The time from which the task's work is not yet accounted for. It is in the future during a
    /// context switch or an input fetch.
    pub since: Time,
    /// The remaining time slice as of `since`.
    pub slice: Option<Duration>,
    /// The work that will remain at the task's next I/O, or zero if it runs to its end.
    pub work_left_at_next_io: Duration,
    /// The cumulative service per task at which this task is done, under processor sharing.
    pub service_goal: u128,
    /// Whether the task is fetching its input, and joins processor sharing at `since`.
    pub shares_after_fetch: bool,
    pub timer: TimerId,
    /// The event that started this run of the task.
    pub start_event: Option<Seq>,
    /// The meter of a client's request.
    pub meter: Option<RunMeter>,
}

impl RunningTask {
    /// Creates the state of a task that is scheduled at `now` and makes progress from `since`.
    #[inline]
    pub fn new(item: &Item, slice: Option<Duration>, now: Time, since: Time) -> Self {
        let item = Item { queued: now, ..*item };
        Self {
            item,
            since,
            slice,
            work_left_at_next_io: Duration::ZERO,
            service_goal: 0,
            shares_after_fetch: false,
            timer: TimerId::NONE,
            start_event: None,
            meter: None,
        }
    }

    /// Returns whether the task takes part in processor sharing.
    pub fn is_sharing(&self) -> bool {
        self.item.demand.cpu > 0 && !self.shares_after_fetch
    }
}

impl Server {
    pub fn new(
        capacity: Resources,
        speed: Speed,
        mut queue: Box<dyn QueueDiscipline>,
        now: Time,
    ) -> Self {
        queue.set_speed(speed);
        Self {
            capacity,
            free: capacity,
            speed: throttled_speed(speed, FULL_SPEED),
            is_suspended: false,
            queue,
            // Most servers run 1 task at a time, and a first push would allocate for 4.
            running: Vec::with_capacity(1),
            switches: Vec::new(),
            blocked: Vec::new(),
            awaiting: TaskVec::default(),
            tier: None,
            threads: None,
            thread_cpu: CORE,
            fixed_rule: None,
            cpu_share: FULL_SPEED,
            cpu_clock: CpuClock::default(),
            held_cpu: 0,
            processor_share: None,
            reorder_timer: TimerId::NONE,
            core_history: CoreHistory::default(),
            cpu_beyond_requests: 0,
            switching_cpu: 0,
            busy: 0,
            metered_until: now,
        }
    }

    /// Returns the busy time until `now`, in thousandths of a processor times microseconds.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn busy_time_until(&self, now: Time) -> u128 {
        let used = if self.is_suspended {
            0
        } else {
            self.cpu_in_use() + self.cpu_beyond_requests - self.switching_cpu
        };
        self.busy + u128::from(used) * u128::from(now.since(self.metered_until).0)
    }

    /// Accumulates the busy time up to `now`. Call it before the CPU usage changes.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn accrue_busy_time(&mut self, now: Time) {
        self.accrue_shared_service(now);
        if self.cpu_in_use() + self.cpu_beyond_requests > 0 {
            self.busy = self.busy_time_until(now);
        }
        self.metered_until = now;
    }

    /// Returns the time that `work` takes at the server's speed.
    #[inline]
    pub(in crate::world) fn time_for_work(&self, work: Duration) -> Duration {
        time_at_speed(work, self.speed)
    }

    /// Returns the actual, not the predicted, remaining work of a running task.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn remaining_work(&self, running: &RunningTask, now: Time) -> Duration {
        match &self.processor_share {
            Some(share) if running.is_sharing() => self.shared_remaining(share, running, now),
            _ => running
                .item
                .left
                .get()
                .saturating_sub(self.work_done(running, now))
                .max(running.work_left_at_next_io),
        }
    }

    /// Returns the work done on a task since `running.since`, on a processor that it does not
    /// share.
    #[inline]
    fn work_done(&self, running: &RunningTask, now: Time) -> Duration {
        let elapsed = now.since(running.since);
        match self.speed {
            _ if self.is_suspended => Duration::ZERO,
            FULL_SPEED => elapsed,
            speed => Duration(
                (u128::from(elapsed.0) * u128::from(speed) / u128::from(FULL_SPEED)) as u64,
            ),
        }
    }

    /// Returns the remaining time slice of a running task, or zero if it has no slice.
    pub fn unspent_slice(&self, running: &RunningTask, now: Time) -> Duration {
        let elapsed = if self.is_suspended { Duration::ZERO } else { now.since(running.since) };
        running.slice.map_or(Duration::ZERO, |slice| slice.saturating_sub(elapsed))
    }

    /// Returns a running task's item with its progress updated to `now`.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn current_item(&self, running: &RunningTask, now: Time) -> Item {
        let mut item = running.item;
        set_work_left(&mut item, self.remaining_work(running, now));
        item
    }

    /// Passes the server's resources and the tasks that hold them to its queue discipline. A thread
    /// pool appears as a machine with [`Self::thread_cpu`] for each thread.
    pub fn pass_state_to_queue(&mut self, node: NodeId, now: Time) {
        let Self { mut capacity, mut free, speed, .. } = *self;
        let mut placed = Vec::with_capacity(self.running.len());
        let mut add = |item, since| placed.push(PlacedTask { item, node, since });
        for running in &self.running {
            // The work of a task begins after its context switch or fetch.
            add(self.current_item(running, now), running.since.max(now));
        }
        if self.threads.is_some() || self.held_cpu > 0 {
            let holders = self.awaiting.iter().filter(|awaiting| awaiting.hold != Hold::Nothing);
            for awaiting in holders {
                add(awaiting.item, now);
            }
        }
        if let Some(threads) = self.threads {
            for blocked in &self.blocked {
                add(blocked.item, now);
            }
            capacity.cpu = threads.saturating_mul(self.thread_cpu);
            let demands = placed.iter().map(|task| task.item.demand.cpu);
            free.cpu = demands.fold(capacity.cpu, u32::saturating_sub);
        }
        // `Machine::speed` is in thousandths, and the server's speed in millionths.
        let machine =
            Machine { node, up: true, capacity, free, speed: (speed / 1_000).max(1) as u32 };
        self.queue.watch(now, &Cluster { machines: &[machine], held: &placed });
    }

    /// Accounts for what every running task has done, before the speed changes or the server stops.
    pub fn account_progress(&mut self, now: Time) {
        self.accrue_shared_service(now);
        for index in 0..self.running.len() {
            let item = self.current_item(&self.running[index], now);
            let running = &mut self.running[index];
            let elapsed = now.since(running.since);
            running.item = item;
            running.slice = running.slice.map(|slice| slice.saturating_sub(elapsed));
            running.since = running.since.max(now);
        }
    }

    /// Returns the resources that a running task with `demand` holds. CPU is excluded under
    /// processor sharing.
    #[inline]
    pub fn effective_demand(&self, demand: &Resources) -> Resources {
        if self.processor_share.is_some() { demand.without_cpu() } else { *demand }
    }

    /// Returns whether a task with `demand` fits on the server now.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn has_capacity(&self, demand: &Resources) -> bool {
        match self.processor_share {
            None => self.free.fits(demand),
            Some(_) => self.free.fits(&demand.without_cpu()) && !self.is_out_of_threads(),
        }
    }

    /// Reserves the resources of a task that is about to run.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn reserve_for(&mut self, item: &Item, now: Time) {
        self.accrue_busy_time(now);
        self.free.reserve(&self.effective_demand(&item.demand));
    }

    /// Removes the running task at `index`, and frees its resources.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn release_running(&mut self, index: usize, now: Time) {
        self.accrue_busy_time(now);
        let demand = self.running[index].item.demand;
        self.remove_running(index, now);
        self.free.release(&self.effective_demand(&demand));
    }

    /// Returns the number of tasks that wait for a processor or a thread.
    pub fn waiting_count(&self) -> usize {
        self.queue.len()
    }

    /// Returns whether the server has any task.
    pub fn has_tasks(&self) -> bool {
        self.in_progress() > 0 || !self.queue.is_empty()
    }

    /// Returns the items of the tasks that run, do I/O or wait for calls.
    pub fn begun_items(&self) -> impl Iterator<Item = &Item> {
        let running = self.running.iter().map(|task| &task.item);
        let blocked = self.blocked.iter().map(|task| &task.item);
        running.chain(blocked).chain(self.awaiting.iter().map(|task| &task.item))
    }

    /// Returns the given attempt at `task`, or any, without a scan of the waiting tasks.
    pub(super) fn find_attempt(&mut self, task: TaskId, attempt: Option<u32>) -> Option<Item> {
        let is_match = |item: &Item| is_attempt(item, task, attempt);
        let begun = self
            .running_index(task, attempt)
            .map(|index| self.running[index].item)
            .or_else(|| self.blocked_index(task, attempt).map(|index| self.blocked[index].item))
            .or_else(|| self.awaiting_task(task).map(|task| task.item).filter(is_match));
        let item = begun.or_else(|| self.queue.find(task))?;
        // The queue of a worker that was wrongly declared dead may hold several attempts.
        if is_match(&item) { Some(item) } else { self.find(is_match) }
    }

    /// Returns the index in `blocked` of the given attempt at `task`, or of any.
    pub(super) fn blocked_index(&self, task: TaskId, attempt: Option<u32>) -> Option<usize> {
        self.blocked.iter().position(|blocked| is_attempt(&blocked.item, task, attempt))
    }

    /// Returns the first of all the server's tasks that satisfies `predicate`.
    pub fn find(&self, mut predicate: impl FnMut(&Item) -> bool) -> Option<Item> {
        let mut found = self.begun_items().copied().find(&mut predicate);
        if found.is_none() {
            self.queue.any(&mut |item| {
                found = predicate(item).then_some(*item);
                found.is_some()
            });
        }
        found
    }

    /// Clears the previous discipline's state from running and blocked tasks, after a change of
    /// discipline.
    pub fn clear_discipline_state(&mut self) {
        let running = self.running.iter_mut().map(|running| &mut running.item);
        for item in running.chain(self.blocked.iter_mut().map(|blocked| &mut blocked.item)) {
            // `mark` is the discipline's private value for the task, and `unspent` the rest of its
            // time slice.
            item.mark = 0;
            item.unspent = Duration::ZERO;
        }
    }
}

/// Returns the speed of a server whose worker has `speed` and which gets `cpu_share` millionths of
/// the CPU that its tasks demand.
pub(super) fn throttled_speed(speed: Speed, cpu_share: u64) -> u64 {
    // `speed` is in thousandths, so the result is in millionths.
    (u64::from(speed.0) * cpu_share / 1_000).max(1)
}

/// Returns the time that `work` takes at `speed`, in the unit of [`Server::speed`].
#[inline]
pub(in crate::world) fn time_at_speed(work: Duration, speed: u64) -> Duration {
    match speed {
        FULL_SPEED => work,
        speed => {
            let time = (u128::from(work.0) * u128::from(FULL_SPEED)).div_ceil(speed.into());
            Duration(u64::try_from(time).unwrap_or(u64::MAX))
        }
    }
}

/// Returns whether `item` is the given attempt at `task`, or any attempt if that is `None`.
pub(super) fn is_attempt(item: &Item, task: TaskId, attempt: Option<u32>) -> bool {
    item.task == task && attempt.is_none_or(|attempt| attempt == item.attempt)
}

/// Records the progress of a task that now has `left` work remaining.
#[inline]
pub(super) fn set_work_left(item: &mut Item, left: Duration) {
    let progress = item.left.get().saturating_sub(left);
    item.remaining = item.remaining.saturating_sub(progress);
    item.done += progress;
    item.left = RemainingWork::new(left);
}
