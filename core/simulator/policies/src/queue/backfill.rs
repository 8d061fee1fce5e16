//! Backfilling: tasks wait in arrival order, and the first ones hold reservations. A later task may
//! jump ahead if that delays no reservation.
//!
//! Every scheduling pass (`watch`) starts from the machines' free resources and the predicted ends
//! of their tasks ([`Plan`]). Existing reservations stay in place. Then, in arrival order, each
//! task moves to its earliest possible slot, which is never later than its current one. The first
//! task whose reservation begins now runs; if there is none, the first task without a reservation
//! that fits into a gap runs.
//!
//! When a task runs longer than predicted or a machine is lost, reservations may become infeasible.
//! All of them are then remade in arrival order, and tasks may start later than promised.
//!
//! Passes are incremental. A task can only move earlier if at least its demand became free
//! somewhere since its last search. So no task searches after a task ends as predicted, and only
//! small enough tasks search after one ends early.

mod profile;
mod wait_list;
mod plan;
#[cfg(test)]
mod reference;

use super::{Cluster, EnqueueReason, Item, QueueDiscipline, QueueMemory};
use plan::{Plan, ReservedSlot};
use profile::{Amounts, fits};
use std::collections::BTreeSet;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_base::order::CollectOrdered as _;
use wait_list::{FetchTime, WaitList, WaitingTask};

#[derive(Clone)]
pub(super) struct Backfill {
    /// The waiting tasks in arrival order. An item's `mark` is its reserved start time plus 1, or 0
    /// if it has no reservation.
    waiting: WaitList,
    /// Number of tasks at the front of the queue that get a reservation.
    reservation_depth: usize,
    /// Number of waiting tasks that have searched for a reservation.
    reserved_count: usize,
    /// Index in `waiting` before which every task has searched for a reservation.
    front: usize,
    /// The start time of every reservation, with its task's index in `waiting`.
    starts: BTreeSet<(Time, usize)>,
    plan: Plan,
    /// Index and node of the task that runs next.
    next: Option<(usize, NodeId)>,
}

impl Backfill {
    pub(super) fn boxed(reservations: usize) -> Box<dyn QueueDiscipline> {
        Box::new(Self {
            waiting: WaitList::default(),
            reservation_depth: reservations,
            reserved_count: 0,
            front: 0,
            starts: BTreeSet::new(),
            plan: Plan::default(),
            next: None,
        })
    }

    /// Replaces or clears the reservation of the task at `index`.
    fn set_slot(&mut self, index: usize, slot: Option<ReservedSlot>) {
        let Some(WaitingTask { item, slot: current, .. }) = self.waiting.get_mut(index) else {
            return;
        };
        if let Some(current) = current.take() {
            self.starts.remove(&(current.start, index));
        }
        item.mark = slot.map_or(0, |slot| slot.start.0 as i64 + 1);
        *current = slot;
        self.starts.extend(slot.map(|slot| (slot.start, index)));
    }

    /// Moves reservations whose start has passed to `now`.
    fn postpone_overdue(&mut self, now: Time) {
        while let Some((_, index)) = self.starts.first().copied().filter(|(start, _)| *start < now)
        {
            let Some(task @ WaitingTask { slot: Some(slot), .. }) =
                self.waiting.get(index).cloned()
            else {
                return;
            };
            self.plan.remove(slot, &task);
            let slot = ReservedSlot { start: now, ..slot };
            self.plan.insert(slot, &task);
            self.set_slot(index, Some(slot));
        }
    }

    /// Reinserts all reservations into a fresh plan. Returns `false` if the machine of one is gone.
    fn restore_reservations(&mut self, now: Time) -> bool {
        let indices: Vec<usize> = self.starts.iter().map(|(_, index)| *index).collect();
        indices.into_iter().all(|index| {
            let Some(task @ WaitingTask { slot: Some(slot), .. }) =
                self.waiting.get(index).cloned()
            else {
                return true;
            };
            let slot = ReservedSlot { start: slot.start.max(now), ..slot };
            self.set_slot(index, Some(slot));
            self.plan.insert(slot, &task)
        })
    }

    /// Cancels all reservations.
    fn clear_reservations(&mut self) {
        for (_, index) in std::mem::take(&mut self.starts) {
            self.set_slot(index, None);
        }
        self.reserved_count = 0;
        self.front = 0;
        self.plan.reset();
    }

    /// Moves each reservation to its earliest possible slot, and makes the missing ones.
    fn reserve(&mut self) {
        // `max_freed` is the most of each resource that is free in any newly released interval.
        if let Some(mut freed) = self.plan.max_freed.take() {
            let mut from = 0;
            // `min_request` is the smallest resource need and work in a range of waiting tasks.
            while let Some(index) =
                self.waiting.find(from, |min_request| fits(&freed, &min_request.need()))
            {
                if index >= self.front {
                    break;
                }
                self.reserve_earliest_slot(index);
                freed = max_amounts(freed, self.plan.max_freed);
                from = index + 1;
            }
        }
        while self.reserved_count < self.reservation_depth.min(self.waiting.len()) {
            if self.waiting.get(self.front).is_some() {
                self.reserve_earliest_slot(self.front);
                self.reserved_count += 1;
            }
            self.front += 1;
        }
    }

    fn reserve_earliest_slot(&mut self, index: usize) {
        let Some(task) = self.waiting.get(index) else { return };
        let Some(earlier) = self.plan.earliest_slot(task, task.slot) else { return };
        match task.slot {
            Some(slot) => self.plan.move_reservation(slot, earlier, task),
            None => drop(self.plan.insert(earlier, task)),
        }
        self.set_slot(index, Some(earlier));
    }

    /// Returns the first task without a reservation that can run now without delaying any
    /// reservation, and its node.
    fn backfill_candidate(&self) -> Option<(usize, NodeId)> {
        let gaps = self.plan.gaps(&self.waiting.min_request().need());
        let mut from = self.front;
        // The search ignores fetches, so the task that it finds may still be too long.
        loop {
            let index = self.waiting.find(from, |min_request| {
                gaps.first_fitting_node(&min_request.need(), min_request.work, FetchTime::default())
                    .is_some()
            })?;
            let WaitingTask { item, fetch, .. } = self.waiting.get(index)?;
            // An item's `remaining` is its predicted remaining work.
            if let Some(node) =
                gaps.first_fitting_node(&item.demand.amounts(), item.remaining, *fetch)
            {
                return Some((index, node));
            }
            from = index + 1;
        }
    }

    fn take(&mut self, index: usize) -> Option<WaitingTask> {
        let waiting = self.waiting.take(index)?;
        self.reserved_count -= usize::from(index < self.front);
        if let Some(slot) = waiting.slot {
            self.starts.remove(&(slot.start, index));
        }
        Some(waiting)
    }

    /// Compacts the wait list so that another task can be pushed, and updates the stored indices.
    fn compact(&mut self) {
        self.front = self.waiting.count_before(self.front);
        self.next = self.next.map(|(index, node)| (self.waiting.count_before(index), node));
        self.waiting.compact();
        let slots = self.waiting.iter().enumerate();
        self.starts = slots
            .filter_map(|(index, waiting)| Some((waiting.slot?.start, index)))
            .collect_ordered();
    }
}

fn max_amounts(freed: Amounts, other: Option<Amounts>) -> Amounts {
    other.map_or(freed, |other| [0, 1, 2].map(|resource| freed[resource].max(other[resource])))
}

impl QueueDiscipline for Backfill {
    fn enqueue(&mut self, _now: Time, item: Item, _reason: EnqueueReason) {
        if !self.waiting.has_space() {
            self.compact();
        }
        self.waiting.push(WaitingTask {
            item: Item { mark: 0, ..item },
            slot: None,
            fetch: FetchTime::default(),
        });
    }

    fn peek(&mut self, _now: Time) -> Option<&Item> {
        let (index, _) = self.next?;
        self.waiting.get(index).map(|waiting| &waiting.item)
    }

    fn dequeue(&mut self, _now: Time) -> Option<Item> {
        let (index, _) = self.next.take()?;
        let task = self.take(index)?;
        if let Some(slot) = task.slot {
            self.plan.record_start(slot, &task);
        }
        Some(Item { mark: 0, ..task.item })
    }

    fn find(&mut self, task: TaskId) -> Option<Item> {
        let index = self.waiting.index_of(task)?;
        self.waiting.get(index).map(|waiting| waiting.item)
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        let index = self.waiting.index_of(task)?;
        self.next = None;
        let task = self.take(index)?;
        if let Some(slot) = task.slot {
            self.plan.remove(slot, &task);
        }
        Some(Item { mark: 0, ..task.item })
    }

    fn len(&self) -> usize {
        self.waiting.len()
    }

    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.waiting.iter().any(|waiting| predicate(&waiting.item))
    }

    /// Returns the task's planned start time. Tasks without a reservation sort last.
    fn key(&self, _now: Time, item: &Item) -> i64 {
        if item.mark > 0 { item.mark - 1 } else { i64::MAX }
    }

    /// Returns `true`, because the order depends on the machines and their running tasks.
    fn watches(&self) -> bool {
        true
    }

    fn learn_fetch_times(&mut self, nodes: &[NodeId], fetch: &dyn Fn(TaskId, NodeId) -> Duration) {
        for task in self.waiting.without_fetch_times() {
            for &node in nodes {
                task.fetch.record(node, fetch(task.item.task, node));
            }
        }
    }

    fn watch(&mut self, now: Time, cluster: &Cluster) {
        let is_intact = if self.plan.sync_with_cluster(now, cluster) {
            self.postpone_overdue(now);
            true
        } else {
            self.restore_reservations(now)
        };
        if !is_intact || self.plan.is_overcommitted() {
            self.clear_reservations();
        }
        self.reserve();
        let due = self.starts.first().filter(|(start, _)| *start <= now).map(|(_, index)| *index);
        let due = due.and_then(|index| Some((index, self.waiting.get(index)?.slot?.node)));
        self.next = due.or_else(|| self.backfill_candidate());
    }

    /// Returns the node for the next task.
    fn place(&self) -> Option<NodeId> {
        self.next.map(|(_, node)| node)
    }

    fn memory(&self) -> QueueMemory {
        QueueMemory::Sequence
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}
