//! Processor sharing: all tasks of a server run at once, each at the same fraction of full speed.
//!
//! A single virtual clock tracks all tasks: the service per task since the server began. A task is
//! done when that value has grown by its work, so an arrival or departure changes only the clock's
//! rate and touches no task. The value is in fixed point, fine enough that rounding errors stay
//! negligible over any run. Simulated time has only whole microseconds, so a task that ends between
//! two is noticed at the later one. Its excess service is credited to the other tasks, as if it had
//! left on time.

use crate::world::timeline::Timeline;
use crate::world::workers::server::{FULL_SPEED, RunningTask, Server, ServerId, is_attempt};
use crate::world::workers::table::Workers;
use crate::world::{Timer, World};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::{EventRank, TimerId};
use switchyard_base::ids::TaskId;
use switchyard_base::program;
use switchyard_trace::trace::{AnySink, Rule};

/// Number of fractional bits in a fixed-point number of microseconds.
const FRACTION_BITS: u32 = 32;

/// The remaining work below which a task counts as done. It is 1/65536 of a microsecond and absorbs
/// accumulated rounding errors.
const SLACK: u128 = 1 << (FRACTION_BITS - 16);

#[derive(Clone, Debug)]
pub(in crate::world) struct SharingState {
    /// Work that every task has been served until `at`, in 2^-[`FRACTION_BITS`] microseconds.
    served: u128,
    at: Time,
    /// Timer for the next task to stop.
    timer: TimerId,
    /// Total CPU demand of the sharing tasks, in thousandths of a processor.
    load: u64,
    /// The value of `served` at which each task stops, earliest first.
    stops: BTreeSet<(u128, RunKey)>,
    /// The index of each sharing task in `Server::running`.
    positions: BTreeMap<RunKey, usize>,
}

/// A task and its attempt number. A worker that was wrongly declared dead may run two attempts of a
/// task at once.
type RunKey = (TaskId, u32);

fn run_key(running: &RunningTask) -> RunKey {
    (running.item.task, running.item.attempt)
}

/// Returns the value of [`SharingState::served`] at which a task ends or blocks for I/O.
fn stop_point(running: &RunningTask) -> u128 {
    running.service_goal.saturating_sub(to_fixed_point(running.work_left_at_next_io))
}

/// Converts `work` to the unit of [`SharingState::served`].
fn to_fixed_point(work: Duration) -> u128 {
    u128::from(work.0) << FRACTION_BITS
}

impl Server {
    /// Turns processor sharing on or off. No task may be running.
    pub fn set_sharing(&mut self, is_enabled: bool, now: Time) {
        let share = || SharingState {
            served: 0,
            at: now,
            timer: TimerId::NONE,
            load: 0,
            stops: BTreeSet::new(),
            positions: BTreeMap::new(),
        };
        self.processor_share = is_enabled.then(share);
    }

    /// Returns whether the server is not suspended and has a task whose end, stop or I/O completion
    /// is scheduled.
    pub fn has_scheduled_task_event(&self) -> bool {
        let shared = self.processor_share.iter().map(|share| share.timer);
        let mut timers = self.running.iter().map(|running| running.timer).chain(shared);
        !self.is_suspended
            && (!self.blocked.is_empty() || timers.any(|timer| timer != TimerId::NONE))
    }

    /// Returns the total CPU demand under processor sharing, in thousandths of a processor.
    fn load(&self) -> u64 {
        self.processor_share.as_ref().map_or(0, |share| share.load)
    }

    /// Returns the total CPU demand of the running tasks, in thousandths of a processor.
    pub(super) fn running_demand(&self) -> u64 {
        match &self.processor_share {
            Some(share) => share.load,
            None => self.running.iter().map(|running| u64::from(running.item.demand.cpu)).sum(),
        }
    }

    /// Returns the state of processor sharing, if every running task takes part in it.
    pub(super) fn sharing_of_all(&self) -> Option<&SharingState> {
        self.processor_share.as_ref().filter(|share| share.positions.len() == self.running.len())
    }

    /// Returns the index in `running` of the given attempt at `task`, or of any.
    pub fn running_index(&self, task: TaskId, attempt: Option<u32>) -> Option<usize> {
        let Some(share) = self.sharing_of_all() else {
            return self
                .running
                .iter()
                .position(|running| is_attempt(&running.item, task, attempt));
        };
        let runs = (task, attempt.unwrap_or(0))..=(task, attempt.unwrap_or(u32::MAX));
        share.positions.range(runs).map(|(_, index)| *index).min()
    }

    /// Returns whether the tasks that share this server's processors ask for more than it has.
    pub fn is_oversubscribed(&self) -> bool {
        self.load() > u64::from(self.capacity.cpu)
    }

    /// Returns the CPU in use, in thousandths of a processor.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn cpu_in_use(&self) -> u32 {
        let held = self.capacity.cpu - self.free.cpu - self.held_cpu;
        match self.processor_share {
            Some(_) => held + self.load().min(self.free.cpu.into()) as u32,
            None => held,
        }
    }

    /// Returns the fraction of full speed at which each task runs, as `(numerator, denominator)`:
    /// the CPU that containers leave free divided by the tasks' demand, at most 1.
    fn speed_ratio(&self) -> (u128, u128) {
        let load = self.load().max(1);
        (load.min(self.free.cpu.into()).into(), load.into())
    }

    /// Returns [`Self::speed_ratio`] as a float, or 1 without processor sharing.
    pub fn speed_fraction(&self) -> f64 {
        let (numerator, denominator) = if self.load() > 0 { self.speed_ratio() } else { (1, 1) };
        numerator as f64 / denominator as f64
    }

    fn served(&self, share: &SharingState, now: Time) -> u128 {
        if self.is_suspended || now == share.at {
            return share.served;
        }
        let (numerator, denominator) = self.speed_ratio();
        let elapsed = to_fixed_point(now.since(share.at));
        // The usual case needs no division of 128 bits, which is slow in WebAssembly.
        if numerator == denominator && self.speed == FULL_SPEED {
            return share.served + elapsed;
        }
        let multiplier = numerator * u128::from(self.speed);
        let divisor = denominator * u128::from(FULL_SPEED);
        share.served + elapsed / divisor * multiplier + elapsed % divisor * multiplier / divisor
    }

    /// Returns the value of [`SharingState::served`] at which a task is done that starts `now` with
    /// `left` work remaining.
    pub fn served_target(&self, left: Duration, now: Time) -> u128 {
        self.processor_share
            .as_ref()
            .map_or(0, |share| self.served(share, now) + to_fixed_point(left))
    }

    /// Returns the remaining work of a task under processor sharing.
    pub fn shared_remaining(
        &self,
        share: &SharingState,
        running: &RunningTask,
        now: Time,
    ) -> Duration {
        let left = running.service_goal.saturating_sub(self.served(share, now) + SLACK);
        Duration(left.div_ceil(1 << FRACTION_BITS) as u64)
            .clamp(running.work_left_at_next_io, running.item.left.get())
    }

    /// Brings [`SharingState::served`] up to `now`. Call it before anything changes the rate of
    /// service.
    #[inline]
    pub fn accrue_shared_service(&mut self, now: Time) {
        if self.processor_share.is_some() {
            self.advance_shared_clocks(now);
        }
    }

    #[inline(never)]
    fn advance_shared_clocks(&mut self, now: Time) {
        if let Some(share) = &self.processor_share {
            let served = self.served(share, now);
            if let Some(share) = &mut self.processor_share {
                share.served = served;
                share.at = now;
            }
            self.advance_cpu_clock(now);
        }
    }

    /// Adds a task to the running tasks.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn add_running(&mut self, running: RunningTask) {
        self.running.push(running);
        if self.processor_share.is_some() {
            self.add_sharer(self.running.len() - 1);
        }
    }

    fn add_sharer(&mut self, index: usize) {
        program::never_in_small("processor sharing");
        let running = &self.running[index];
        if let Some(share) = &mut self.processor_share
            && running.is_sharing()
        {
            share.load += u64::from(running.item.demand.cpu);
            share.stops.insert((stop_point(running), run_key(running)));
            share.positions.insert(run_key(running), index);
        }
    }

    /// Returns the index in `running` of the attempt whose timer is due.
    #[inline]
    pub fn index_of_due(&self, task: TaskId, attempt: u8) -> Option<usize> {
        let is_due =
            |(run_task, run_attempt): RunKey| run_task == task && run_attempt as u8 == attempt;
        let shared = |share: &SharingState| {
            share.stops.first().filter(|(_, run)| is_due(*run)).map(|(_, run)| share.positions[run])
        };
        self.processor_share
            .as_ref()
            .and_then(shared)
            .or_else(|| self.running.iter().position(|running| is_due(run_key(running))))
    }

    /// Removes the running task at `index`.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn remove_running(&mut self, index: usize, now: Time) {
        if self.processor_share.is_some() {
            return self.remove_shared(index, now);
        }
        // Unlike `swap_remove`, this copies nothing when the last task leaves.
        let last = self.running.len() - 1;
        if index < last {
            self.running[index] = self.running[last].clone();
        }
        self.running.truncate(last);
    }

    /// Removes a task under processor sharing, and credits any service beyond its goal to the
    /// remaining tasks.
    fn remove_shared(&mut self, index: usize, now: Time) {
        program::never_in_small("processor sharing");
        self.accrue_shared_service(now);
        let (numerator, denominator) = self.speed_ratio();
        let running = self.running.swap_remove(index);
        if let Some(share) = &mut self.processor_share {
            if running.is_sharing() {
                share.load -= u64::from(running.item.demand.cpu);
            }
            share.stops.remove(&(stop_point(&running), run_key(&running)));
            share.positions.remove(&run_key(&running));
            if let Some(moved) = self.running.get(index)
                && moved.is_sharing()
            {
                share.positions.insert(run_key(moved), index);
            }
        }

        let (new_numerator, new_denominator) = self.speed_ratio();
        if let Some(share) = &mut self.processor_share
            && running.is_sharing()
        {
            let excess = share.served.saturating_sub(stop_point(&running));
            // The credit is at least `excess`, since a departure slows no task down.
            let credit = (excess * new_numerator * denominator)
                .checked_div(new_denominator * numerator)
                .unwrap_or(0);
            share.served += credit.saturating_sub(excess);
        }
    }

    /// Returns the task that stops next and the time until then.
    fn next_stop(&self, now: Time) -> Option<(RunKey, Duration)> {
        let share = self.processor_share.as_ref()?;
        let &(stop, run) = share.stops.first()?;
        let (numerator, denominator) = self.speed_ratio();
        let left = stop.saturating_sub(self.served(share, now) + SLACK);
        let speed = (numerator * u128::from(self.speed)) << FRACTION_BITS;
        if speed == 0 {
            return None; // containers hold all processors
        }
        let time = left.saturating_mul(denominator * u128::from(FULL_SPEED)).div_ceil(speed);
        Some((run, Duration(u64::try_from(time).unwrap_or(u64::MAX))))
    }
}

impl World {
    /// Preempts all running tasks of a server, with `rule` as the recorded reason.
    pub(in crate::world) fn preempt_all(
        &mut self,
        id: ServerId,
        rule: Rule,
        sink: &mut AnySink<'_>,
    ) {
        while !self.workers[id].running.is_empty() {
            self.stop_task(
                id,
                0,
                None,
                rule,
                crate::world::network::message::ReturnReason::Recalled,
                None,
                sink,
            );
        }
    }
}

impl Workers {
    /// Lets the running task at `index` share the processors, because its input has arrived.
    #[cold]
    pub(super) fn end_fetch(&mut self, id: ServerId, index: usize, timeline: &mut Timeline) {
        let now = timeline.now;
        let server = &mut self[id];
        server.accrue_busy_time(now);
        let service_goal = server.served_target(server.running[index].item.left.get(), now);
        let running = &mut server.running[index];
        running.service_goal = service_goal;
        running.shares_after_fetch = false;
        running.timer = TimerId::NONE;
        server.add_sharer(index);

        self.arm_sharing_timer(id, timeline);
        if self[id.node].has_several_servers() {
            self.request_scheduling(id.node);
        }
    }

    /// Sets the single timer of a processor-sharing server to the time at which its next task
    /// stops.
    #[inline]
    pub fn arm_sharing_timer(&mut self, id: ServerId, timeline: &mut Timeline) {
        if self[id].processor_share.is_some() {
            self.arm_next_stop(id, timeline);
        }
    }

    fn arm_next_stop(&mut self, id: ServerId, timeline: &mut Timeline) {
        let now = timeline.now;
        let server = &mut self[id];
        let next = server.next_stop(now);
        let Some(share) = &mut server.processor_share else { return };
        timeline.event_queue.cancel(std::mem::replace(&mut share.timer, TimerId::NONE));
        if !server.is_suspended
            && let Some(((task, attempt), time)) = next
        {
            share.timer = timeline.event_queue.set_timer(
                now + time,
                EventRank::Completion,
                Timer::TaskStop { node: id.node, task, attempt: attempt as u8 },
            );
        }
    }

    /// Cancels the timer of a processor-sharing server.
    pub fn cancel_sharing_timer(&mut self, id: ServerId, timeline: &mut Timeline) {
        if let Some(share) = &mut self[id].processor_share {
            timeline.event_queue.cancel(std::mem::replace(&mut share.timer, TimerId::NONE));
        }
    }
}
