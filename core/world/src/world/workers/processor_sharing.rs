//! Processor sharing: all tasks of a server run at once, each at the same fraction of full speed.
//!
//! One number stands for all tasks: the work that each has been served since the server began. A task is done when that
//! number has grown by its work, so an arrival or an end changes how fast the number grows and touches no task. It is
//! kept in fractions of a microsecond far below what any run adds up. The clock only knows whole microseconds: a task
//! whose end lies between two is noticed at the second, and what it was served too much is the others', as if it had
//! left on time.

use crate::world::Timer;
use crate::world::World;
use crate::world::workers::server::{FULL_SPEED, Running, Server, ServerId};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::pending::{Rank, TimerId};
use switchyard_trace::trace::{AnySink, Rule};

/// The bits below a microsecond.
const FRACTION_BITS: u32 = 32;

/// Less than this is left of a task that is done: what rounding down may add up to, a 65536th of a microsecond.
const SLACK: u128 = 1 << (FRACTION_BITS - 16);

#[derive(Clone, Debug)]
pub(in crate::world) struct SharingState {
    /// Work that every task has been served until `at`, in 2^-[`FRACTION_BITS`] microseconds.
    served: u128,
    at: Time,
    /// When the next task stops.
    timer: TimerId,
    /// Processors that its tasks ask for, in thousandths.
    load: u64,
    /// What must have been served when each of its tasks stops: the next is the first.
    stops: BTreeSet<(u128, RunKey)>,
    /// Where each of its tasks stands among those that run.
    positions: BTreeMap<RunKey, usize>,
}

/// A task and its attempt: after a false alarm one worker may run two attempts of a task at once.
type RunKey = (TaskId, u32);

fn key(running: &Running) -> RunKey {
    (running.item.task, running.item.attempt)
}

/// What must have been served when a task stops.
fn stop_point(running: &Running) -> u128 {
    running.service_goal.saturating_sub(to_fixed_point(running.io_at))
}

/// Some work in the unit of [`Share::served`].
fn to_fixed_point(work: Duration) -> u128 {
    u128::from(work.0) << FRACTION_BITS
}

impl Server {
    /// Whether its processors are shared from now on. Nothing runs.
    pub fn set_sharing(&mut self, shares: bool, now: Time) {
        let share = || SharingState {
            served: 0,
            at: now,
            timer: TimerId::NONE,
            load: 0,
            stops: BTreeSet::new(),
            positions: BTreeMap::new(),
        };
        self.processor_share = shares.then(share);
    }

    /// True when one of its tasks has a time at which it ends or stops, or at which its I/O does.
    pub fn has_pending_stop(&self) -> bool {
        let shared = self.processor_share.iter().map(|share| share.timer);
        let mut timers = self.running.iter().map(|running| running.timer).chain(shared);
        !self.is_held && (!self.blocked.is_empty() || timers.any(|timer| timer != TimerId::NONE))
    }

    /// Processors that its tasks ask for where they share them, in thousandths.
    fn load(&self) -> u64 {
        self.processor_share.as_ref().map_or(0, |share| share.load)
    }

    /// Returns whether the tasks that share this server's processors ask for more than it has.
    pub fn is_oversubscribed(&self) -> bool {
        self.load() > u64::from(self.capacity.cpu)
    }

    /// Processors in use, in thousandths.
    pub fn cpu_in_use(&self) -> u32 {
        let held = self.capacity.cpu - self.free.cpu;
        match self.processor_share {
            Some(_) => held + self.load().min(self.free.cpu.into()) as u32,
            None => held,
        }
    }

    /// The part of full speed at which each task runs: the processors that containers leave over those that tasks ask
    /// for, at most 1.
    fn speed_ratio(&self) -> (u128, u128) {
        let load = self.load().max(1);
        (load.min(self.free.cpu.into()).into(), load.into())
    }

    /// That part, as a number; 1 where processors are not shared.
    pub fn speed_fraction(&self) -> f64 {
        let (part, whole) = if self.load() > 0 { self.speed_ratio() } else { (1, 1) };
        part as f64 / whole as f64
    }

    fn served(&self, share: &SharingState, now: Time) -> u128 {
        if self.is_held {
            return share.served;
        }
        let (part, whole) = self.speed_ratio();
        let times = part * u128::from(self.speed);
        let over = whole * u128::from(FULL_SPEED);
        let passed = to_fixed_point(now.since(share.at));
        share.served + passed / over * times + passed % over * times / over
    }

    /// Where the served work must come to until this much is left of a task that begins to run now.
    pub fn served_target(&self, left: Duration, now: Time) -> u128 {
        self.processor_share.as_ref().map_or(0, |share| self.served(share, now) + to_fixed_point(left))
    }

    /// What is left of a task.
    pub fn shared_remaining(&self, share: &SharingState, running: &Running, now: Time) -> Duration {
        let left = running.service_goal.saturating_sub(self.served(share, now) + SLACK);
        // A task that is not yet there, but on its way to its processor, has more before it than its work.
        Duration(left.div_ceil(1 << FRACTION_BITS) as u64).clamp(running.io_at, running.item.left.get())
    }

    /// Counts what was served until now, before something changes how fast that grows.
    #[inline]
    pub fn update_served(&mut self, now: Time) {
        if let Some(share) = &self.processor_share {
            let served = self.served(share, now);
            if let Some(share) = &mut self.processor_share {
                share.served = served;
                share.at = now;
            }
        }
    }

    /// A task runs from now on.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn add_running(&mut self, running: Running) {
        self.running.push(running);
        if self.processor_share.is_some() {
            self.add_last_sharer();
        }
    }

    fn add_last_sharer(&mut self) {
        if let Some((share, running)) =
            self.processor_share.as_mut().zip(self.running.last().filter(|it| it.is_sharing()))
        {
            share.load += u64::from(running.item.demand.cpu);
            share.stops.insert((stop_point(running), key(running)));
            share.positions.insert(key(running), self.running.len() - 1);
        }
    }

    /// Where the attempt whose timer is due stands among those that run.
    #[inline]
    pub fn index_of_due(&self, task: TaskId, attempt: u8) -> Option<usize> {
        let is_due = |run: RunKey| run.0 == task && run.1 as u8 == attempt;
        let shared = |share: &SharingState| {
            share.stops.first().filter(|(_, run)| is_due(*run)).map(|(_, run)| share.positions[run])
        };
        self.processor_share
            .as_ref()
            .and_then(shared)
            .or_else(|| self.running.iter().position(|running| is_due(key(running))))
    }

    /// Takes out a task that stops.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn remove_running(&mut self, place: usize, now: Time) -> Running {
        if self.processor_share.is_none() { self.running.swap_remove(place) } else { self.remove_shared(place, now) }
    }

    /// One that came to its goal has been served a little too much.
    fn remove_shared(&mut self, place: usize, now: Time) -> Running {
        self.update_served(now);
        let (part, whole) = self.speed_ratio();
        let running = self.running.swap_remove(place);
        if let Some(share) = &mut self.processor_share {
            share.load -= u64::from(running.item.demand.cpu);
            share.stops.remove(&(stop_point(&running), key(&running)));
            share.positions.remove(&key(&running));
            share
                .positions
                .extend(self.running.get(place).filter(|it| it.is_sharing()).map(|moved| (key(moved), place)));
        }
        let (new_part, new_whole) = self.speed_ratio();
        if let Some(share) = self.processor_share.as_mut().filter(|_| running.is_sharing()) {
            let over = share.served.saturating_sub(stop_point(&running));
            // At least `over`, since no task goes slower for it.
            let due = (over * new_part * whole).checked_div(new_whole * part).unwrap_or(0);
            share.served += due.saturating_sub(over);
        }
        running
    }

    /// The task that stops next, and how long until then.
    fn next_stop(&self, now: Time) -> Option<(RunKey, Duration)> {
        let share = self.processor_share.as_ref()?;
        let &(stop, run) = share.stops.first()?;
        let (part, whole) = self.speed_ratio();
        let left = stop.saturating_sub(self.served(share, now) + SLACK);
        let speed = (part * u128::from(self.speed)) << FRACTION_BITS;
        if speed == 0 {
            return None; // containers hold all processors
        }
        let time = left.saturating_mul(whole * u128::from(FULL_SPEED)).div_ceil(speed);
        Some((run, Duration(u64::try_from(time).unwrap_or(u64::MAX))))
    }
}

impl World {
    /// Sets the one timer of a server that shares: to when the next of its tasks stops.
    #[inline]
    pub(in crate::world) fn arm_shared(&mut self, id: ServerId) {
        if self.workers[id].processor_share.is_some() {
            self.arm_next_stop(id);
        }
    }

    fn arm_next_stop(&mut self, id: ServerId) {
        let now = self.now;
        let server = &mut self.workers[id];
        let next = server.next_stop(now).filter(|_| !server.is_held);
        let Some(share) = &mut server.processor_share else { return };
        self.event_queue.cancel(std::mem::replace(&mut share.timer, TimerId::NONE));
        if let Some(((task, attempt), time)) = next {
            share.timer = self.event_queue.set(
                now + time,
                Rank::Completion,
                Timer::TaskStop { node: id.node, task, attempt: attempt as u8 },
            );
        }
    }

    /// Stops a server's clock for all its tasks.
    pub(in crate::world) fn disarm_shared(&mut self, id: ServerId) {
        if let Some(share) = &mut self.workers[id].processor_share {
            self.event_queue.cancel(std::mem::replace(&mut share.timer, TimerId::NONE));
        }
    }

    /// Everything that runs on a server waits again.
    pub(in crate::world) fn preempt_all(&mut self, id: ServerId, rule: Rule, sink: &mut AnySink<'_>) {
        while !self.workers[id].running.is_empty() {
            self.stop_task(id, 0, None, rule, crate::world::network::message::ReturnReason::Recalled, None, sink);
        }
    }
}
