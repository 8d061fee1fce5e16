//! Processor sharing: all tasks run at once, each with an equal share of the processors' speed.
//!
//! Kleinrock, *Time-shared Systems: A Theoretical Treatment* (1967): round robin as its quantum
//! approaches zero. On c processors each of n tasks runs at min(1, c/n) of full speed; a task that
//! needs more than one processor counts as that many. The worker computes the speeds; this
//! discipline only enables sharing. No task waits for a processor, but a task does wait, first
//! come, first served, when there is too little memory or disk for it.
//!
//! A worker shares its processors among its own tasks. Even under late binding (a central queue),
//! each task is therefore dispatched on arrival to the node that the balancer picks, and never
//! migrates to a less loaded node.

use super::task_deque::TaskDeque;
use super::{EnqueueReason, Item, QueueDiscipline, QueueMemory};
use switchyard_base::clock::Time;
use switchyard_base::ids::TaskId;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "processor_sharing",
    name: "Processor sharing",
    summary: "Runs all tasks at once, each at an equal share of the speed: no task waits, and all have the same expected slowdown.",
    source: "Kleinrock: Time-shared Systems: A Theoretical Treatment (1967)",
    measure: ScoreUnit::Time, // The unit of the queue's sort key.
    params: &[],
    build: |_| Box::<ProcessorSharing>::default(),
};

#[derive(Clone, Default)]
struct ProcessorSharing {
    /// The tasks that are waiting for memory or disk.
    waiting: TaskDeque,
}

impl QueueDiscipline for ProcessorSharing {
    fn enqueue(&mut self, _now: Time, item: Item, _reason: EnqueueReason) {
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

    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.waiting.any(predicate)
    }

    /// Returns the task's sort key: the time at which it was queued.
    fn key(&self, _now: Time, item: &Item) -> i64 {
        item.queued.0 as i64
    }

    /// Tells the worker to share its processors among all running tasks.
    fn shares(&self) -> bool {
        true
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
    use super::*;
    use crate::queue::worker_harness::queue_item;

    #[test]
    fn tasks_waiting_for_memory_keep_arrival_order() {
        let mut queue = ProcessorSharing::default();
        for id in 0..3 {
            queue.enqueue(Time(0), queue_item(id, 0, 1, 0), EnqueueReason::Arrived);
        }
        assert_eq!(queue.remove(TaskId(1)).map(|item| item.task.0), Some(1));
        let left = std::iter::from_fn(|| queue.dequeue(Time(0))).map(|item| item.task.0);
        assert_eq!(left.collect::<Vec<_>>(), [0, 2]);
        assert!(queue.shares());
        let time_slice = queue.slice(&queue_item(0, 0, 1, 0));
        assert!(time_slice.is_none());
    }
}
