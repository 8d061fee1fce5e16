//! First come, first served: tasks run to completion in the order in which they entered the queue.
//!
//! Silberschatz, Galvin and Gagne, *Operating System Concepts*, chapter 5. The algorithm is
//! modelled in full.

use super::task_deque::TaskDeque;
use super::{EnqueueReason, Item, QueueDiscipline, QueueMemory, top_k};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "fcfs",
    name: "First come, first served",
    summary: "Runs tasks in the order of arrival, each to its end: simple and fair in order, but a long task holds up all behind it.",
    source: "Silberschatz, Galvin, Gagne: Operating System Concepts, ch. 5",
    measure: ScoreUnit::Time, // The unit of the queue's sort key.
    params: &[],
    build: |_| Box::<Fcfs>::default(),
};

#[derive(Clone, Default)]
struct Fcfs {
    waiting: TaskDeque,
    /// Invariant: tasks queued at or after this time are sorted by key (the time at which they were
    /// queued), arrival and ID. Before it, a requeued task may be behind younger tasks that were
    /// queued at the same instant.
    ordered_from: Time,
}

impl QueueDiscipline for Fcfs {
    fn enqueue(&mut self, _now: Time, item: Item, _reason: EnqueueReason) {
        let sort_key = |item: &Item| (item.queued, item.arrival, item.task);
        if let Some(last) = self.waiting.back().filter(|last| sort_key(last) > sort_key(&item)) {
            self.ordered_from = self.ordered_from.max(last.queued + Duration(1));
        }
        self.waiting.push_back(item);
    }

    fn peek(&mut self, _now: Time) -> Option<&Item> {
        self.waiting.front()
    }

    fn dequeue(&mut self, _now: Time) -> Option<Item> {
        self.waiting.pop_front()
    }

    fn find(&mut self, task: TaskId) -> Option<Item> {
        self.waiting.find(task)
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        self.waiting.remove(task)
    }

    fn len(&self) -> usize {
        self.waiting.len()
    }

    // Inlining spares `record_candidates` an indirect call for each waiting task.
    #[inline(always)]
    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.waiting.any(predicate)
    }

    fn first(&self, now: Time, count: usize) -> Vec<Item> {
        // Keys never decrease along the queue, so only tasks that tie with the `count`-th can
        // belong further forward.
        let disordered = self
            .waiting
            .iter()
            .nth(count.saturating_sub(1))
            .filter(|last| last.queued < self.ordered_from);
        let end = disordered.map_or(count, |last| {
            self.waiting.iter().take_while(|item| item.queued <= last.queued).count()
        });
        top_k::smallest_by_key(count, &|item| self.key(now, item), &|predicate| {
            self.waiting.iter().take(end).any(predicate)
        })
    }

    fn key(&self, _now: Time, item: &Item) -> i64 {
        item.queued.0 as i64
    }

    fn memory(&self) -> QueueMemory {
        QueueMemory::Sequence
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use crate::queue::worker_harness::gantt;

    #[test]
    fn tasks_run_in_the_order_of_arrival() {
        // Each job is written as `arrival,work`.
        assert_eq!(gantt("fcfs", "0,24 0,3 0,3"), "P1 0-24 P2 24-27 P3 27-30");
        assert_eq!(gantt("fcfs", "4,2 0,3 1,1"), "P2 0-3 P3 3-4 P1 4-6");
    }
}
