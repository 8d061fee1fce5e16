//! Last in, first out: the newest task runs first, to completion.
//!
//! Maurer, *Fail at Scale* (2015). Under overload the oldest tasks are those whose clients have
//! left, and the newest can still be answered in time. With `above`, the queue is first come, first
//! served while no more than that many tasks wait: adaptive LIFO.

use super::task_deque::{End, TaskDeque};
use super::{EnqueueReason, Item, QueueDiscipline, QueueMemory};
use switchyard_base::clock::Time;
use switchyard_base::ids::TaskId;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "lifo",
    name: "Last in, first out",
    summary: "Runs the newest task first: under overload most are answered in time, and the oldest wait until it ends.",
    source: "Maurer: Fail at Scale (2015)",
    measure: ScoreUnit::Wait, // The unit of the queue's sort key.
    params: &[Param::integer(
        "above",
        0,
        1_000_000,
        0,
        "Queue length up to which the oldest task runs first.",
    )],
    build: |values| {
        Box::new(Lifo {
            fifo_length_max: values.by_key(ENTRY.params).count("above") as usize,
            waiting: TaskDeque::default(),
        })
    },
};

#[derive(Clone)]
struct Lifo {
    fifo_length_max: usize,
    waiting: TaskDeque,
}

impl Lifo {
    fn is_reversed(&self) -> bool {
        self.waiting.len() > self.fifo_length_max
    }
}

impl QueueDiscipline for Lifo {
    fn enqueue(&mut self, _now: Time, item: Item, _reason: EnqueueReason) {
        self.waiting.push_back(item);
    }

    fn peek(&mut self, _now: Time) -> Option<&Item> {
        if self.is_reversed() { self.waiting.back() } else { self.waiting.front() }
    }

    fn dequeue(&mut self, _now: Time) -> Option<Item> {
        if self.is_reversed() { self.waiting.pop_back() } else { self.waiting.pop_front() }
    }

    fn find(&mut self, task: TaskId) -> Option<Item> {
        self.waiting.find(task)
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        self.waiting.remove_nearest(End::Back, task)
    }

    fn len(&self) -> usize {
        self.waiting.len()
    }

    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        if self.is_reversed() {
            self.waiting.iter_from_back().any(predicate)
        } else {
            self.waiting.any(predicate)
        }
    }

    /// Returns the task's sort key; the smallest runs first.
    fn key(&self, now: Time, item: &Item) -> i64 {
        let waited = now.since(item.queued).0 as i64;
        if self.is_reversed() { waited } else { -waited }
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
    fn the_newest_runs_first_while_the_queue_is_long() {
        // `gantt` takes each job as `arrival,work`.
        assert_eq!(gantt("lifo", "0,4 1,1 2,1 3,1"), "P1 0-4 P4 4-5 P3 5-6 P2 6-7");
        assert_eq!(
            gantt(r#"{"lifo": {"above": 2}}"#, "0,4 1,1 2,1 3,1"),
            "P1 0-4 P4 4-5 P2 5-6 P3 6-7"
        );
    }
}
