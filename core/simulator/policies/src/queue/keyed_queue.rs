//! Queue disciplines that are defined by one sort key, which does not change while a task waits.

use super::task_heap::TaskHeap;
use super::{EnqueueReason, Item, QueueDiscipline};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::policy::{Param, ParamKind};

/// The parameter of SJF and SRTF that selects [`KeyedQueue::by_next_burst`].
pub(super) const NEXT_BURST: Param = Param {
    key: "next_burst",
    help: "Whether a task's length is that of its next CPU burst, up to its next I/O, instead of its whole work.",
    kind: ParamKind::Flag { default: false },
};

/// A queue in which the smallest key runs first. Ties go to the earlier arrival, then to the lower
/// ID.
#[derive(Clone)]
pub(super) struct KeyedQueue {
    key: fn(&Item) -> i64,
    preemptive: bool,
    /// Whether `Item::mark`, the discipline's private state for a queued task, holds the work that
    /// the task will have done at the end of its CPU burst, or 0 in its last burst.
    marks_bursts: bool,
    slice: Option<Duration>,
    waiting: TaskHeap,
}

impl KeyedQueue {
    fn new(key: fn(&Item) -> i64, preemptive: bool) -> Self {
        Self { key, preemptive, marks_bursts: false, slice: None, waiting: TaskHeap::default() }
    }

    pub(super) fn boxed(key: fn(&Item) -> i64, preemptive: bool) -> Box<dyn QueueDiscipline> {
        Box::new(Self::new(key, preemptive))
    }

    /// Creates a queue to which a running task returns after each `slice`, and at no other time.
    pub(super) fn with_slice(key: fn(&Item) -> i64, slice: Duration) -> Box<dyn QueueDiscipline> {
        Box::new(Self { slice: Some(slice), ..Self::new(key, false) })
    }

    /// Creates a queue keyed by the remainder of each task's current CPU burst. Tasks that are
    /// already waiting when it is activated count as a single burst.
    pub(super) fn by_next_burst(preemptive: bool) -> Box<dyn QueueDiscipline> {
        let key = |item: &Item| {
            // An item's `remaining` is its predicted remaining work.
            if item.mark > 0 {
                (item.mark - item.done.0 as i64).max(0)
            } else {
                item.remaining.0 as i64
            }
        };
        Box::new(Self { marks_bursts: true, ..Self::new(key, preemptive) })
    }
}

impl QueueDiscipline for KeyedQueue {
    fn enqueue(&mut self, _now: Time, item: Item, _reason: EnqueueReason) {
        self.waiting.push_by_arrival((self.key)(&item), item);
    }

    fn peek(&mut self, _now: Time) -> Option<&Item> {
        self.waiting.first()
    }

    fn dequeue(&mut self, _now: Time) -> Option<Item> {
        self.waiting.pop()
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
        self.waiting.iter().any(|waiting| predicate(&waiting.item))
    }

    fn key(&self, _now: Time, item: &Item) -> i64 {
        (self.key)(item)
    }

    fn preemptive(&self) -> bool {
        self.preemptive
    }

    fn slice(&self, _item: &Item) -> Option<Duration> {
        self.slice
    }

    fn tracks_bursts(&self) -> bool {
        self.marks_bursts
    }

    fn set_burst_end(&self, item: &mut Item, end: Option<Duration>) {
        item.mark = end.map_or(0, |end| end.0 as i64);
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}

/// Converts a time to a sort key. [`Time::NEVER`] sorts last.
pub(super) fn time_key(time: Time) -> i64 {
    i64::try_from(time.0).unwrap_or(i64::MAX)
}
