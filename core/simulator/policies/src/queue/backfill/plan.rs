//! The availability profiles of all machines, built from the running tasks' predicted ends and the
//! waiting tasks' reservations.
//!
//! A task that has run longer than predicted is expected to end imminently: every scheduling pass
//! plans its end one microsecond from now.
//!
//! The plan persists between passes. A pass compares the running tasks with those of the previous
//! pass, and changes only what differs from the plan, so a task that ends as predicted changes
//! nothing.

use super::profile::{Amounts, AvailabilityProfile, FreeSpan};
use super::wait_list::{FetchTime, WaitingTask};
use crate::queue::Cluster;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, TaskId};

/// The reservation of a waiting task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ReservedSlot {
    pub start: Time,
    pub node: NodeId,
}

#[derive(Clone, Default)]
pub(super) struct Plan {
    /// The profiles of the machines that are up, in ID order.
    profiles: Vec<AvailabilityProfile>,
    /// The resources that are free when no task runs, for each profile.
    capacities: Vec<Amounts>,
    running: Vec<RunningTask>,
    now: Time,
    /// The largest free amount of each resource in any interval released since this was last taken;
    /// `None` if nothing was released.
    pub max_freed: Option<Amounts>,
}

/// Amounts of CPU, memory and disk that are large enough for any task.
const UNLIMITED_AMOUNTS: Amounts = [u32::MAX as i64 - 1; 3];

/// A running task.
#[derive(Clone, Copy, PartialEq)]
struct RunningTask {
    task: TaskId,
    node: NodeId,
    end: Time,
    /// The resources that the task occupies.
    need: Amounts,
}

impl Plan {
    /// Updates the plan from `cluster`. Returns `false` if the machines have changed, in which case
    /// the plan is rebuilt without reservations.
    pub fn sync_with_cluster(&mut self, now: Time, cluster: &Cluster) -> bool {
        let mut capacities = Vec::with_capacity(self.profiles.len());
        let mut same_machines = true;
        for machine in cluster.machines.iter().filter(|machine| machine.up) {
            let profile = self.profiles.get(capacities.len());
            same_machines &= profile.is_some_and(|profile| {
                (profile.node, profile.speed) == (machine.node, machine.speed)
            });
            capacities.push(machine.free.amounts());
        }
        same_machines &= capacities.len() == self.profiles.len();
        if !same_machines {
            let up = cluster.machines.iter().filter(|machine| machine.up);
            self.profiles = up
                .map(|machine| AvailabilityProfile::new(machine.node, machine.speed, now, [0; 3]))
                .collect();
        }

        // `cluster.held` lists the tasks that run on a machine or are in transit to one.
        let mut running_tasks = Vec::with_capacity(cluster.held.len());
        for running in cluster.held {
            let Some(index) = self.index_of(running.node) else { continue };
            let need = running.item.demand.amounts();
            for (capacity, amount) in capacities[index].iter_mut().zip(&need) {
                *capacity += amount;
            }
            // An item's `remaining` is its predicted remaining work.
            let end = running.since + self.profiles[index].time_for(running.item.remaining);
            running_tasks.push(RunningTask {
                task: running.item.task,
                node: running.node,
                end: end.max(now + Duration(1)),
                need,
            });
        }

        self.now = now;
        if !same_machines || capacities != self.capacities {
            self.capacities = capacities;
            self.running = running_tasks;
            self.reset();
            return false;
        }
        for profile in &mut self.profiles {
            profile.advance(now);
        }
        self.sync_running(running_tasks);
        true
    }

    /// Rebuilds the profiles from the running tasks, without reservations.
    pub fn reset(&mut self) {
        for (profile, capacity) in self.profiles.iter_mut().zip(&self.capacities) {
            *profile = AvailabilityProfile::new(profile.node, profile.speed, self.now, *capacity);
        }
        for task in self.running.clone() {
            self.reserve(task.node, self.now, task.end, &task.need);
        }
        self.max_freed = Some(UNLIMITED_AMOUNTS);
    }

    /// Updates the plan from the previous pass's running tasks to `running_tasks`. The tasks are
    /// mostly in the same order.
    fn sync_running(&mut self, running_tasks: Vec<RunningTask>) {
        let previous = std::mem::replace(&mut self.running, running_tasks);
        let mut previous = previous.into_iter().peekable();
        for index in 0..self.running.len() {
            let running = self.running[index];
            let is_same_task = |other: &RunningTask| {
                (other.task, other.node, other.need) == (running.task, running.node, running.need)
            };
            while let Some(ended) = previous.next_if(|other| !is_same_task(other)) {
                self.release(ended.node, self.now, ended.end, &ended.need);
            }
            let planned = previous.next().map_or(self.now, |other| other.end.max(self.now));
            self.reserve(running.node, planned, running.end, &running.need);
            self.release(running.node, running.end, planned, &running.need);
        }
        for ended in previous {
            self.release(ended.node, self.now, ended.end, &ended.need);
        }
    }

    fn index_of(&self, node: NodeId) -> Option<usize> {
        self.profiles.binary_search_by_key(&node, |profile| profile.node).ok()
    }

    fn reserve(&mut self, node: NodeId, from: Time, to: Time, need: &Amounts) {
        if let Some(index) = self.index_of(node) {
            self.profiles[index].add_free(from, to, &need.map(|need| -need));
        }
    }

    fn release(&mut self, node: NodeId, from: Time, to: Time, need: &Amounts) {
        if from < to
            && let Some(index) = self.index_of(node)
        {
            let max_free = self.profiles[index].add_free(from, to, need);
            let freed = self.max_freed.unwrap_or(max_free);
            self.max_freed =
                Some([0, 1, 2].map(|resource| freed[resource].max(max_free[resource])));
        }
    }

    /// Returns whether some machine has more reserved at some time than will be free.
    pub fn is_overcommitted(&self) -> bool {
        self.profiles.iter().any(AvailabilityProfile::is_overcommitted)
    }

    /// Returns the predicted end of `task` if it starts in `slot`.
    fn end(&self, slot: ReservedSlot, task: &WaitingTask) -> Option<Time> {
        Some(slot.start + task.time_on(&self.profiles[self.index_of(slot.node)?]))
    }

    /// Returns the earliest slot for a task, with ties going to the lowest node, or `None` if no
    /// machine is large enough. If the task has a `current` slot, only a slot before it is
    /// returned.
    pub fn earliest_slot(
        &mut self,
        task: &WaitingTask,
        current: Option<ReservedSlot>,
    ) -> Option<ReservedSlot> {
        let need = task.item.demand.amounts();
        let mut best = current;
        for profile in &mut self.profiles {
            let latest = best.map_or(Time::NEVER, |best| best.start);
            let reserved_from = current
                .filter(|slot| slot.node == profile.node)
                .map_or(Time::NEVER, |slot| slot.start);
            if let Some(start) =
                profile.earliest_start(&need, task.time_on(profile), latest, reserved_from)
            {
                let slot = ReservedSlot { start, node: profile.node };
                best = Some(best.map_or(slot, |best| best.min(slot)));
            }
        }
        best.filter(|best| Some(*best) != current)
    }

    /// Adds a reservation. Returns `false` if the machine is gone.
    pub fn insert(&mut self, slot: ReservedSlot, task: &WaitingTask) -> bool {
        let end = self.end(slot, task);
        end.is_some_and(|end| {
            self.reserve(slot.node, slot.start, end, &task.item.demand.amounts());
            true
        })
    }

    /// Releases a reservation.
    pub fn remove(&mut self, slot: ReservedSlot, task: &WaitingTask) {
        if let Some(end) = self.end(slot, task) {
            self.release(slot.node, slot.start.max(self.now), end, &task.item.demand.amounts());
        }
    }

    /// Moves a reservation to an earlier slot. The overlap of the two slots is left unchanged.
    pub fn move_reservation(&mut self, from: ReservedSlot, to: ReservedSlot, task: &WaitingTask) {
        let (Some(old_end), Some(new_end)) = (self.end(from, task), self.end(to, task)) else {
            return;
        };
        let need = task.item.demand.amounts();
        let overlap = from.node == to.node && from.start < new_end;
        let (reserve_until, release_from) =
            if overlap { (from.start, new_end) } else { (new_end, from.start) };
        self.reserve(to.node, to.start, reserve_until, &need);
        self.release(from.node, release_from, old_end, &need);
    }

    /// Records that a task starts running in its reserved slot.
    pub fn record_start(&mut self, slot: ReservedSlot, task: &WaitingTask) {
        if let Some(end) = self.end(slot, task) {
            self.running.push(RunningTask {
                task: task.item.task,
                node: slot.node,
                end,
                need: task.item.demand.amounts(),
            });
        }
    }

    /// Returns the gaps that begin now on each machine, for tasks that need at least `min_need`.
    pub fn gaps(&self, min_need: &Amounts) -> Gaps<'_> {
        let gaps = self.profiles.iter().map(|profile| (profile, profile.free_span(min_need)));
        Gaps {
            now: self.now,
            gaps: gaps.filter(|(_, span)| span.fits(min_need, self.now + Duration(1))).collect(),
        }
    }
}

impl WaitingTask {
    /// Returns how long the task is predicted to hold resources on the machine of `profile`.
    fn time_on(&self, profile: &AvailabilityProfile) -> Duration {
        self.fetch.on(profile.node) + profile.time_for(self.item.remaining)
    }
}

/// The capacity of each machine that is free from now until reservations need it.
pub(super) struct Gaps<'a> {
    now: Time,
    gaps: Vec<(&'a AvailabilityProfile, FreeSpan)>,
}

impl Gaps<'_> {
    /// Returns the first machine on which a task with this `need`, `work` and `fetch` can start now.
    pub fn first_fitting_node(
        &self,
        need: &Amounts,
        work: Duration,
        fetch: FetchTime,
    ) -> Option<NodeId> {
        let fits = |(profile, span): &&(&AvailabilityProfile, FreeSpan)| {
            span.fits(need, self.now + fetch.on(profile.node) + profile.time_for(work))
        };
        self.gaps.iter().find(fits).map(|(profile, _)| profile.node)
    }
}
