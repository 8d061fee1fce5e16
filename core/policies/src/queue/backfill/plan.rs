//! The availability profiles of all machines, from the running tasks' predicted ends, with room set aside for
//! tasks that wait.
//!
//! A task that runs longer than it was predicted to is expected to end at any moment: it is planned to end one
//! microsecond from now, at every look anew.
//!
//! The plan is kept from one look to the next. A look compares what runs with what ran, and only changes what is not as it
//! was planned: a task that ends as predicted changes nothing.

use super::profile::{Amounts, AvailabilityProfile, FreeSpan};
use crate::queue::{Cluster, Item};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, TaskId};

/// Room for a task that waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ReservedSlot {
    pub start: Time,
    pub node: NodeId,
}

#[derive(Clone, Default)]
pub(super) struct Plan {
    /// Of the machines that are up, in the order of their ids.
    profiles: Vec<AvailabilityProfile>,
    /// By course: what is free when nothing runs.
    capacities: Vec<Amounts>,
    held: Vec<Held>,
    now: Time,
    /// The most that became free anywhere since this was last taken; `None` when nothing did.
    pub max_freed: Option<Amounts>,
}

/// As much as any task can need.
const EVERYTHING: Amounts = [u32::MAX as i64 - 1; 3];

/// A task that runs.
#[derive(Clone, Copy, PartialEq)]
struct Held {
    task: TaskId,
    node: NodeId,
    end: Time,
    need: Amounts,
}

impl Plan {
    /// Looks at what runs. False when the machines are others than before: then the plan begins anew, with nothing set
    /// aside.
    pub fn observe(&mut self, now: Time, cluster: &Cluster) -> bool {
        let mut whole = Vec::with_capacity(self.profiles.len());
        let mut same = true;
        for machine in cluster.machines.iter().filter(|machine| machine.up) {
            let course = self.profiles.get(whole.len());
            same &= course.is_some_and(|course| (course.node, course.speed) == (machine.node, machine.speed));
            whole.push(machine.free.amounts());
        }
        same &= whole.len() == self.profiles.len();
        if !same {
            let up = cluster.machines.iter().filter(|machine| machine.up);
            self.profiles =
                up.map(|machine| AvailabilityProfile::new(machine.node, machine.speed, now, [0; 3])).collect();
        }
        let mut held = Vec::with_capacity(cluster.held.len());
        for running in cluster.held {
            let Some(place) = self.index_of(running.node) else { continue };
            let need = running.item.demand.amounts();
            (0..3).for_each(|resource| whole[place][resource] += need[resource]);
            let end = running.since + self.profiles[place].time_for(running.item.remaining);
            held.push(Held { task: running.item.task, node: running.node, end: end.max(now + Duration(1)), need });
        }
        self.now = now;
        if !same || whole != self.capacities {
            self.capacities = whole;
            self.held = held;
            self.reset();
            return false;
        }
        self.profiles.iter_mut().for_each(|course| course.advance(now));
        self.sync_running(held);
        true
    }

    /// Begins anew, with nothing set aside.
    pub fn reset(&mut self) {
        for (course, whole) in self.profiles.iter_mut().zip(&self.capacities) {
            *course = AvailabilityProfile::new(course.node, course.speed, self.now, *whole);
        }
        for held in self.held.clone() {
            self.reserve(held.node, self.now, held.end, &held.need);
        }
        self.max_freed = Some(EVERYTHING);
    }

    /// Brings the plan from what ran at the last look to what runs now. Tasks mostly keep their order.
    fn sync_running(&mut self, held: Vec<Held>) {
        let before = std::mem::replace(&mut self.held, held);
        let mut before = before.into_iter().peekable();
        for place in 0..self.held.len() {
            let running = self.held[place];
            let same =
                |other: &Held| (other.task, other.node, other.need) == (running.task, running.node, running.need);
            while let Some(ended) = before.next_if(|other| !same(other)) {
                self.release(ended.node, self.now, ended.end, &ended.need);
            }
            let planned = before.next().map_or(self.now, |other| other.end.max(self.now));
            self.reserve(running.node, planned, running.end, &running.need);
            self.release(running.node, running.end, planned, &running.need);
        }
        for ended in before {
            self.release(ended.node, self.now, ended.end, &ended.need);
        }
    }

    fn index_of(&self, node: NodeId) -> Option<usize> {
        self.profiles.binary_search_by_key(&node, |course| course.node).ok()
    }

    fn reserve(&mut self, node: NodeId, from: Time, to: Time, need: &Amounts) {
        if let Some(place) = self.index_of(node) {
            self.profiles[place].add_free(from, to, &need.map(|need| -need));
        }
    }

    fn release(&mut self, node: NodeId, from: Time, to: Time, need: &Amounts) {
        if from < to
            && let Some(place) = self.index_of(node)
        {
            let most = self.profiles[place].add_free(from, to, need);
            let freed = self.max_freed.unwrap_or(most);
            self.max_freed = Some([0, 1, 2].map(|resource| freed[resource].max(most[resource])));
        }
    }

    /// True when more is promised somewhere than there will be.
    pub fn is_overdrawn(&self) -> bool {
        self.profiles.iter().any(AvailabilityProfile::is_overdrawn)
    }

    fn end(&self, slot: ReservedSlot, item: &Item) -> Option<Time> {
        Some(slot.start + self.profiles[self.index_of(slot.node)?].time_for(item.remaining))
    }

    /// The earliest slot for a task; the lowest node on ties, `None` when no machine is large enough. With a slot that it
    /// has, one that comes before that.
    pub fn earliest_slot(&mut self, item: &Item, has: Option<ReservedSlot>) -> Option<ReservedSlot> {
        let need = item.demand.amounts();
        let mut best = has;
        for course in &mut self.profiles {
            let latest = best.map_or(Time::NEVER, |best| best.start);
            let own = has.filter(|slot| slot.node == course.node).map_or(Time::NEVER, |slot| slot.start);
            if let Some(start) = course.earliest_start(&need, course.time_for(item.remaining), latest, own) {
                let slot = ReservedSlot { start, node: course.node };
                best = Some(best.map_or(slot, |best| best.min(slot)));
            }
        }
        best.filter(|best| Some(*best) != has)
    }

    /// Sets room aside. False when the machine is gone.
    pub fn insert(&mut self, slot: ReservedSlot, item: &Item) -> bool {
        let end = self.end(slot, item);
        end.is_some_and(|end| {
            self.reserve(slot.node, slot.start, end, &item.demand.amounts());
            true
        })
    }

    /// Gives room back that was set aside.
    pub fn remove(&mut self, slot: ReservedSlot, item: &Item) {
        if let Some(end) = self.end(slot, item) {
            self.release(slot.node, slot.start.max(self.now), end, &item.demand.amounts());
        }
    }

    /// Moves a task's room forward. Where the two overlap, nothing changes.
    pub fn shift(&mut self, from: ReservedSlot, to: ReservedSlot, item: &Item) {
        let (Some(old_end), Some(new_end)) = (self.end(from, item), self.end(to, item)) else { return };
        let need = item.demand.amounts();
        let overlap = from.node == to.node && from.start < new_end;
        let (taken_until, given_from) = if overlap { (from.start, new_end) } else { (new_end, from.start) };
        self.reserve(to.node, to.start, taken_until, &need);
        self.release(from.node, given_from, old_end, &need);
    }

    /// A task begins to run in the room that was set aside for it.
    pub fn start(&mut self, slot: ReservedSlot, item: &Item) {
        if let Some(end) = self.end(slot, item) {
            self.held.push(Held { task: item.task, node: slot.node, end, need: item.demand.amounts() });
        }
    }

    /// What can run from now on, on each machine: for tasks that need at least `least`.
    pub fn gaps(&self, least: &Amounts) -> Gaps<'_> {
        let gaps = self.profiles.iter().map(|course| (course, course.free_span(least)));
        Gaps { now: self.now, gaps: gaps.filter(|(_, room)| room.fits(least, self.now + Duration(1))).collect() }
    }
}

/// What is free from now on until something that was promised begins.
pub(super) struct Gaps<'a> {
    now: Time,
    gaps: Vec<(&'a AvailabilityProfile, FreeSpan)>,
}

impl Gaps<'_> {
    /// The first machine on which a task that needs so much for so long can run now.
    pub fn first_fitting_node(&self, need: &Amounts, work: Duration) -> Option<NodeId> {
        let fits =
            |(course, room): &&(&AvailabilityProfile, FreeSpan)| room.fits(need, self.now + course.time_for(work));
        self.gaps.iter().find(fits).map(|(course, _)| course.node)
    }
}
