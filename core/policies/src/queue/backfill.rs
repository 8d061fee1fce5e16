//! Backfilling: tasks wait in the order of arrival, the first of them with room set aside, and a later one may jump ahead
//! when that delays no reservation.
//!
//! Every look begins with what the machines have free and when the tasks there are predicted to end ([`Plan`]). Room that
//! was set aside before stays where it is. Then, in the order of arrival, each task moves to the earliest room there is
//! for it, which is never later than what it had. The first task whose room begins now runs; when there is none, the
//! first of those without room that fits in between does.
//!
//! When a task outlives its prediction or a machine is lost, room that was set aside may be gone. Then all of it is
//! set aside anew in the order of arrival, and tasks may start later than they were promised.
//!
//! What did not change is not looked at. A task can only move to earlier room when as much as it needs became free
//! somewhere since it last looked: after a task that ended as predicted no task looks, and after one that ended early those
//! that are small enough.

mod profile;
mod wait_list;
mod plan;
#[cfg(test)]
mod reference;

use super::{Cluster, EnqueueReason, Item, QueueDiscipline};
use plan::{Plan, ReservedSlot};
use profile::{Amounts, fits};
use std::collections::BTreeSet;
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, TaskId};
use wait_list::{WaitList, Waiting};

#[derive(Clone)]
pub(super) struct Backfill {
    /// In the order in which they came. The item's mark is the start of its room, counted from 1; 0 while it has none.
    waiting: WaitList,
    /// How many of the first have room set aside.
    reservations: usize,
    /// How many looked for room, and the place behind the last of them: all before it did.
    reserved_count: usize,
    front: usize,
    /// The starts of all room that is set aside, with the places of its tasks.
    starts: BTreeSet<(Time, usize)>,
    plan: Plan,
    /// Who runs next, and where.
    next: Option<(usize, NodeId)>,
}

impl Backfill {
    pub(super) fn boxed(reservations: usize) -> Box<dyn QueueDiscipline> {
        Box::new(Self {
            waiting: WaitList::default(),
            reservations,
            reserved_count: 0,
            front: 0,
            starts: BTreeSet::new(),
            plan: Plan::default(),
            next: None,
        })
    }

    /// Gives a task other room than it had, or none.
    fn set_slot(&mut self, place: usize, slot: Option<ReservedSlot>) {
        let Some(Waiting { item, slot: had }) = self.waiting.get_mut(place) else { return };
        if let Some(had) = had.take() {
            self.starts.remove(&(had.start, place));
        }
        item.mark = slot.map_or(0, |slot| slot.start.0 as i64 + 1);
        *had = slot;
        self.starts.extend(slot.map(|slot| (slot.start, place)));
    }

    /// Lets room that should have been taken by now begin now.
    fn postpone_overdue(&mut self, now: Time) {
        while let Some((_, place)) = self.starts.first().copied().filter(|(start, _)| *start < now) {
            let Some(Waiting { item, slot: Some(slot) }) = self.waiting.get(place).cloned() else { return };
            self.plan.remove(slot, &item);
            let slot = ReservedSlot { start: now, ..slot };
            self.plan.insert(slot, &item);
            self.set_slot(place, Some(slot));
        }
    }

    /// Sets all room aside that was set aside before; false when not all of it is there.
    fn restore_reservations(&mut self, now: Time) -> bool {
        let places: Vec<usize> = self.starts.iter().map(|(_, place)| *place).collect();
        places.into_iter().all(|place| {
            let Some(Waiting { item, slot: Some(slot) }) = self.waiting.get(place).cloned() else { return true };
            let slot = ReservedSlot { start: slot.start.max(now), ..slot };
            self.set_slot(place, Some(slot));
            self.plan.insert(slot, &item)
        })
    }

    /// Takes all promises back.
    fn clear_reservations(&mut self) {
        for (_, place) in std::mem::take(&mut self.starts) {
            self.set_slot(place, None);
        }
        self.reserved_count = 0;
        self.front = 0;
        self.plan.reset();
    }

    /// Lets each task move to the earliest room there is for it.
    fn reserve(&mut self) {
        if let Some(mut freed) = self.plan.max_freed.take() {
            let mut from = 0;
            while let Some(place) = self.waiting.find(from, |least| fits(&freed, &least.need())) {
                if place >= self.front {
                    break;
                }
                self.find_gap(place);
                freed = max_amounts(freed, self.plan.max_freed);
                from = place + 1;
            }
        }
        while self.reserved_count < self.reservations.min(self.waiting.len()) {
            if self.waiting.get(self.front).is_some() {
                self.find_gap(self.front);
                self.reserved_count += 1;
            }
            self.front += 1;
        }
    }

    fn find_gap(&mut self, place: usize) {
        let Some(Waiting { item, slot }) = self.waiting.get(place) else { return };
        let Some(earlier) = self.plan.earliest_slot(item, *slot) else { return };
        match *slot {
            Some(slot) => self.plan.shift(slot, earlier, item),
            None => drop(self.plan.insert(earlier, item)),
        }
        self.set_slot(place, Some(earlier));
    }

    /// The first of those without room that can run now and be done before that delays a reservation.
    fn backfill_candidate(&self) -> Option<(usize, NodeId)> {
        let gaps = self.plan.gaps(&self.waiting.min_request().need());
        let place =
            self.waiting.find(self.front, |least| gaps.first_fitting_node(&least.need(), least.work).is_some())?;
        let item = &self.waiting.get(place)?.item;
        Some((place, gaps.first_fitting_node(&item.demand.amounts(), item.remaining)?))
    }

    fn take(&mut self, place: usize) -> Option<Waiting> {
        let waiting = self.waiting.take(place)?;
        self.reserved_count -= usize::from(place < self.front);
        if let Some(slot) = waiting.slot {
            self.starts.remove(&(slot.start, place));
        }
        Some(waiting)
    }

    /// Makes place for one more.
    fn compact(&mut self) {
        self.front = self.waiting.count_before(self.front);
        self.next = self.next.map(|(place, node)| (self.waiting.count_before(place), node));
        self.waiting.compact();
        let slots = self.waiting.iter().enumerate();
        self.starts = slots.filter_map(|(place, waiting)| Some((waiting.slot?.start, place))).collect();
    }
}

fn max_amounts(freed: Amounts, also: Option<Amounts>) -> Amounts {
    also.map_or(freed, |also| [0, 1, 2].map(|resource| freed[resource].max(also[resource])))
}

impl QueueDiscipline for Backfill {
    fn enqueue(&mut self, _now: Time, item: Item, _entrance: EnqueueReason) {
        if !self.waiting.has_space() {
            self.compact();
        }
        self.waiting.push(Waiting { item: Item { mark: 0, ..item }, slot: None });
    }

    fn peek(&mut self, _now: Time) -> Option<&Item> {
        let (place, _) = self.next?;
        self.waiting.get(place).map(|waiting| &waiting.item)
    }

    fn dequeue(&mut self, _now: Time) -> Option<Item> {
        let (place, _) = self.next.take()?;
        let Waiting { item, slot } = self.take(place)?;
        if let Some(slot) = slot {
            self.plan.start(slot, &item);
        }
        Some(Item { mark: 0, ..item })
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        let place = self.waiting.index_of(task)?;
        self.next = None;
        let Waiting { item, slot } = self.take(place)?;
        if let Some(slot) = slot {
            self.plan.remove(slot, &item);
        }
        Some(Item { mark: 0, ..item })
    }

    fn len(&self) -> usize {
        self.waiting.len()
    }

    fn any(&self, is: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.waiting.iter().any(|waiting| is(&waiting.item))
    }

    /// When the task is planned to start; last for those without room.
    fn key(&self, _now: Time, item: &Item) -> i64 {
        if item.mark > 0 { item.mark - 1 } else { i64::MAX }
    }

    fn watches(&self) -> bool {
        true
    }

    fn watch(&mut self, now: Time, cluster: &Cluster) {
        let kept = if self.plan.observe(now, cluster) {
            self.postpone_overdue(now);
            true
        } else {
            self.restore_reservations(now)
        };
        if !kept || self.plan.is_overdrawn() {
            self.clear_reservations();
        }
        self.reserve();
        let due = self.starts.first().filter(|(start, _)| *start <= now).map(|(_, place)| *place);
        let due = due.and_then(|place| Some((place, self.waiting.get(place)?.slot?.node)));
        self.next = due.or_else(|| self.backfill_candidate());
    }

    fn place(&self) -> Option<NodeId> {
        self.next.map(|(_, node)| node)
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}
