//! Servers: a queue with the processors that serve it.
//!
//! A worker has one server for its plain tasks, and one for each container that serves requests.
//! Disciplines, slices, I/O and admission see a server, and so cannot tell the two apart.

use crate::world::workers::context_switch::ContextSwitch;
use crate::world::workers::io::BlockedTask;
use crate::world::workers::processor_sharing::SharingState;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::TimerId;
use switchyard_base::ids::{NodeId, Resources, Seq, Speed, TaskId};
use switchyard_policies::queue::{
    Cluster, Item, Machine, PlacedTask, QueueDiscipline, RemainingWork,
};

/// A speed of 1, in the unit of [`Server::speed`].
pub(in crate::world) const FULL_SPEED: u64 = 1_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::world) struct ServerId {
    pub node: NodeId,
    /// Index of the server on its worker: 0 for the worker's own server, then those of its
    /// containers (service replicas).
    pub slot: u16,
}

impl ServerId {
    #[inline]
    pub fn of_worker(node: NodeId) -> Self {
        Self { node, slot: 0 }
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
    /// The tasks' progress under processor sharing, or `None` without it.
    pub processor_share: Option<SharingState>,
    /// Timer for the queue's next priority boost.
    pub priority_boost_timer: TimerId,
    /// The task that was scheduled most recently.
    pub last_task: Option<TaskId>,
    /// Thousandths of processors that count as busy although they are free: replicas use them
    /// beyond their requests.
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
    pub timer: TimerId,
    /// The event that started this run of the task.
    pub start_event: Option<Seq>,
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
            timer: TimerId::NONE,
            start_event: None,
        }
    }

    /// Returns whether the task takes part in processor sharing.
    pub fn is_sharing(&self) -> bool {
        self.item.demand.cpu > 0
    }
}

impl Server {
    pub fn new(
        capacity: Resources,
        speed: Speed,
        queue: Box<dyn QueueDiscipline>,
        now: Time,
    ) -> Self {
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
            processor_share: None,
            priority_boost_timer: TimerId::NONE,
            last_task: None,
            cpu_beyond_requests: 0,
            switching_cpu: 0,
            busy: 0,
            metered_until: now,
        }
    }

    /// Returns the busy time until `now`, in thousandths of a processor times microseconds.
    #[inline]
    pub fn busy_time_until(&self, now: Time) -> u128 {
        let used = if self.is_suspended {
            0
        } else {
            self.cpu_in_use() + self.cpu_beyond_requests - self.switching_cpu
        };
        self.busy + u128::from(used) * u128::from(now.since(self.metered_until).0)
    }

    /// Accumulates the busy time up to `now`. Call it before the CPU usage changes.
    #[inline]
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
        match self.speed {
            FULL_SPEED => work,
            speed => {
                let time = (u128::from(work.0) * u128::from(FULL_SPEED)).div_ceil(speed.into());
                Duration(u64::try_from(time).unwrap_or(u64::MAX))
            }
        }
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
        let left = self.remaining_work(running, now);
        let progress = running.item.left.get().saturating_sub(left);
        let Item { remaining, done, .. } = running.item;
        let left = RemainingWork::with_class(left, running.item.left.class());
        Item {
            remaining: remaining.saturating_sub(progress),
            done: done + progress,
            left,
            ..running.item
        }
    }

    /// Passes the server's resources and running tasks to its queue discipline.
    pub fn pass_state_to_queue(&mut self, node: NodeId, now: Time) {
        let Self { capacity, free, speed, .. } = *self;
        // `Machine::speed` is in thousandths, and the server's speed in millionths.
        let machine =
            Machine { node, up: true, capacity, free, speed: (speed / 1_000).max(1) as u32 };
        let placed = |running: &RunningTask| PlacedTask {
            item: self.current_item(running, now),
            node,
            since: now,
        };
        let placed: Vec<_> = self.running.iter().map(placed).collect();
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
    #[inline]
    pub fn has_capacity(&self, demand: &Resources) -> bool {
        self.free.fits(&self.effective_demand(demand))
    }

    /// Returns whether the server has any waiting, running or blocked task.
    pub fn has_tasks(&self) -> bool {
        !(self.queue.is_empty() && self.running.is_empty() && self.blocked.is_empty())
    }

    /// Returns the first running, blocked or waiting task that satisfies `predicate`.
    pub fn find(&self, mut predicate: impl FnMut(&Item) -> bool) -> Option<Item> {
        let begun = self
            .running
            .iter()
            .map(|task| &task.item)
            .chain(self.blocked.iter().map(|task| &task.item));
        let mut found = begun.copied().find(&mut predicate);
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
