//! Servers: a queue with the processors that serve it.
//!
//! A worker has one server for its plain tasks, and one for each container that serves requests. Disciplines, slices, I/O and
//! admission see a server, and so cannot tell the two apart.

use crate::world::workers::context_switch::ContextSwitch;
use crate::world::workers::io::BlockedTask;
use crate::world::workers::processor_sharing::SharingState;
use crate::world::workers::worker::Worker;
use std::ops::{Index, IndexMut};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, Resources, Seq, Speed, TaskId};
use switchyard_base::pending::TimerId;
use switchyard_policies::queue::{Cluster, Held, Item, Machine, QueueDiscipline, RemainingWork};

/// A speed of 1, in the unit of [`Server::speed`].
pub(in crate::world) const FULL_SPEED: u64 = 1_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::world) struct ServerId {
    pub node: NodeId,
    /// 0 for the worker's own server; its replicas follow.
    pub slot: u16,
}

impl ServerId {
    #[inline]
    pub fn own(node: NodeId) -> Self {
        Self { node, slot: 0 }
    }
}

impl Index<ServerId> for Vec<Worker> {
    type Output = Server;

    #[inline]
    fn index(&self, id: ServerId) -> &Server {
        let worker = &self[id.node.index()];
        if id.slot == 0 { &worker.own_server } else { &worker.replicas[usize::from(id.slot) - 1].server }
    }
}

impl IndexMut<ServerId> for Vec<Worker> {
    #[inline]
    fn index_mut(&mut self, id: ServerId) -> &mut Server {
        let worker = &mut self[id.node.index()];
        if id.slot == 0 { &mut worker.own_server } else { &mut worker.replicas[usize::from(id.slot) - 1].server }
    }
}

pub(in crate::world) struct Server {
    pub capacity: Resources,
    pub free: Resources,
    /// In millionths; at least 1.
    pub speed: u64,
    /// True while its clocks stand still.
    pub is_held: bool,
    pub queue: Box<dyn QueueDiscipline>,
    pub running: Vec<Running>,
    /// One for each of `running` that has not started yet.
    pub switches: Vec<ContextSwitch>,
    /// Tasks that do I/O.
    pub blocked: Vec<BlockedTask>,
    /// How far its tasks have come, when they share its processors.
    pub processor_share: Option<SharingState>,
    /// When its queue changes its order by itself.
    pub boost_timer: TimerId,
    pub last_task: Option<TaskId>,
    /// Thousandths of processors that count as busy although they are free: replicas use them beyond their requests.
    pub reserved_busy: u32,
    /// Those that are taken, but switch between tasks.
    pub switching_cpu: u32,
    /// Thousandths of busy processors, integrated over time until `metered`.
    busy: u128,
    pub metered_until: Time,
}

/// A task that runs.
#[derive(Clone, Debug)]
pub(in crate::world) struct Running {
    /// What is left and what remains are as of `since`; `queued` is when it was put to run.
    pub item: Item,
    /// From when on its work is not yet accounted for; in the future during a context switch or a fetch.
    pub since: Time,
    /// What is left of its slice as of `since`.
    pub slice: Option<Duration>,
    /// What is left of it when it leaves for an I/O; zero when it goes on to its end.
    pub io_at: Duration,
    /// What its server must have served until it is done, when that is shared.
    pub service_goal: u128,
    pub timer: TimerId,
    /// The event that put it to run.
    pub start_event: Option<Seq>,
}

impl Running {
    /// A task that is put to run `now`, and works from `since` on.
    #[inline]
    pub fn new(item: &Item, slice: Option<Duration>, now: Time, since: Time) -> Self {
        let item = Item { queued: now, ..*item };
        Self { item, since, slice, io_at: Duration::ZERO, service_goal: 0, timer: TimerId::NONE, start_event: None }
    }

    /// Whether it takes part where processors are shared.
    pub fn is_sharing(&self) -> bool {
        self.item.demand.cpu > 0
    }
}

impl Clone for Server {
    fn clone(&self) -> Self {
        Self {
            queue: self.queue.boxed_clone(),
            running: self.running.clone(),
            switches: self.switches.clone(),
            blocked: self.blocked.clone(),
            processor_share: self.processor_share.clone(),
            ..*self
        }
    }
}

impl Server {
    pub fn new(capacity: Resources, speed: Speed, queue: Box<dyn QueueDiscipline>, now: Time) -> Self {
        Self {
            capacity,
            free: capacity,
            speed: throttled_speed(speed, FULL_SPEED),
            is_held: false,
            queue,
            // Most run 1 task at a time, and a first push would make room for 4.
            running: Vec::with_capacity(1),
            switches: Vec::new(),
            blocked: Vec::new(),
            processor_share: None,
            boost_timer: TimerId::NONE,
            last_task: None,
            reserved_busy: 0,
            switching_cpu: 0,
            busy: 0,
            metered_until: now,
        }
    }

    /// Its busy processors until `now`: thousandths times microseconds.
    #[inline]
    pub fn busy_time_until(&self, now: Time) -> u128 {
        let used = if self.is_held { 0 } else { self.cpu_in_use() + self.reserved_busy - self.switching_cpu };
        self.busy + u128::from(used) * u128::from(now.since(self.metered_until).0)
    }

    /// Integrates what was in use, before that changes.
    #[inline]
    pub fn accrue_busy_time(&mut self, now: Time) {
        self.update_served(now);
        if self.cpu_in_use() + self.reserved_busy > 0 {
            self.busy = self.busy_time_until(now);
        }
        self.metered_until = now;
    }

    /// How long it takes to do some work.
    #[inline]
    pub(in crate::world) fn time_for(&self, work: Duration) -> Duration {
        match self.speed {
            FULL_SPEED => work,
            speed => {
                let time = (u128::from(work.0) * u128::from(FULL_SPEED)).div_ceil(speed.into());
                Duration(u64::try_from(time).unwrap_or(u64::MAX))
            }
        }
    }

    /// What is really left of a running task now.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn remaining(&self, running: &Running, now: Time) -> Duration {
        match &self.processor_share {
            Some(share) if running.is_sharing() => self.shared_remaining(share, running, now),
            _ => running.item.left.get().saturating_sub(self.work_done(running, now)).max(running.io_at),
        }
    }

    /// What it has done of a running task since that was last accounted for, on a processor that the task has for itself.
    #[inline]
    fn work_done(&self, running: &Running, now: Time) -> Duration {
        let passed = now.since(running.since);
        match self.speed {
            _ if self.is_held => Duration::ZERO,
            FULL_SPEED => passed,
            speed => Duration((u128::from(passed.0) * u128::from(speed) / u128::from(FULL_SPEED)) as u64),
        }
    }

    /// What is left of the slice of a running task now; zero when it has none.
    pub fn unspent_slice(&self, running: &Running, now: Time) -> Duration {
        let passed = if self.is_held { Duration::ZERO } else { now.since(running.since) };
        running.slice.map_or(Duration::ZERO, |slice| slice.saturating_sub(passed))
    }

    /// What a running task looks like now.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn current_item(&self, running: &Running, now: Time) -> Item {
        let left = self.remaining(running, now);
        let did = running.item.left.get().saturating_sub(left);
        let Item { remaining, done, .. } = running.item;
        let left = RemainingWork::of_class(left, running.item.left.class());
        Item { remaining: remaining.saturating_sub(did), done: done + did, left, ..running.item }
    }

    /// Shows its queue what it has and what runs.
    pub fn inform_queue(&mut self, node: NodeId, now: Time) {
        let Self { capacity, free, speed, .. } = *self;
        let machine = Machine { node, up: true, capacity, free, speed: (speed / 1_000).max(1) as u32 };
        let held = |running: &Running| Held { item: self.current_item(running, now), node, since: now };
        let held: Vec<_> = self.running.iter().map(held).collect();
        self.queue.watch(now, &Cluster { machines: &[machine], held: &held });
    }

    /// Accounts for what every running task has done, before the speed changes or the server stops.
    pub fn account_progress(&mut self, now: Time) {
        self.update_served(now);
        for place in 0..self.running.len() {
            let item = self.current_item(&self.running[place], now);
            let running = &mut self.running[place];
            let passed = now.since(running.since);
            running.item = item;
            running.slice = running.slice.map(|slice| slice.saturating_sub(passed));
            running.since = running.since.max(now);
        }
    }

    /// What a task takes of it while it runs: no processor of its own where they are shared.
    #[inline]
    pub fn effective_demand(&self, demand: &Resources) -> Resources {
        if self.processor_share.is_some() { demand.without_cpu() } else { *demand }
    }

    /// Whether a task can run here now.
    #[inline]
    pub fn has_capacity(&self, demand: &Resources) -> bool {
        self.free.fits(&self.effective_demand(demand))
    }

    /// Whether any task is here, waiting, running or doing I/O.
    pub fn has_tasks(&self) -> bool {
        !(self.queue.is_empty() && self.running.is_empty() && self.blocked.is_empty())
    }

    /// The first task that is so, among those that run, do I/O or wait.
    pub fn find(&self, mut is: impl FnMut(&Item) -> bool) -> Option<Item> {
        let begun = self.running.iter().map(|it| &it.item).chain(self.blocked.iter().map(|it| &it.item));
        let mut found = begun.copied().find(&mut is);
        if found.is_none() {
            self.queue.any(&mut |item| {
                found = is(item).then_some(*item);
                found.is_some()
            });
        }
        found
    }

    /// Another discipline is in force: what the one before remembered of tasks means nothing to it.
    pub fn clear_discipline_state(&mut self) {
        let running = self.running.iter_mut().map(|running| &mut running.item);
        for item in running.chain(self.blocked.iter_mut().map(|blocked| &mut blocked.item)) {
            item.mark = 0;
            item.unspent = Duration::ZERO;
        }
    }
}

/// The speed of a server on a worker of this speed, when it gets so many millionths of the processors that its tasks ask for.
pub(super) fn throttled_speed(speed: Speed, part: u64) -> u64 {
    (u64::from(speed.0) * part / 1_000).max(1)
}
