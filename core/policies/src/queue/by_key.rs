//! Disciplines that are defined by one sort key, which does not change while a task waits.

use super::ordered::Ordered;
use super::{EnqueueReason, Item, QueueDiscipline};
use switchyard_base::clock::Time;
use switchyard_base::ids::TaskId;

/// The smallest key runs first; ties go to the earlier arrival, then to the lower id.
#[derive(Clone)]
pub(super) struct ByKey {
    key: fn(&Item) -> i64,
    preemptive: bool,
    waiting: Ordered,
}

impl ByKey {
    pub(super) fn boxed(key: fn(&Item) -> i64, preemptive: bool) -> Box<dyn QueueDiscipline> {
        Box::new(Self { key, preemptive, waiting: Ordered::default() })
    }
}

impl QueueDiscipline for ByKey {
    fn enqueue(&mut self, _now: Time, item: Item, _entrance: EnqueueReason) {
        self.waiting.push_by_arrival((self.key)(&item), item);
    }

    fn peek(&mut self, _now: Time) -> Option<&Item> {
        self.waiting.first()
    }

    fn dequeue(&mut self, _now: Time) -> Option<Item> {
        self.waiting.pop()
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        self.waiting.remove(task)
    }

    fn len(&self) -> usize {
        self.waiting.len()
    }

    fn any(&self, is: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.waiting.iter().any(|waiting| is(&waiting.item))
    }

    fn key(&self, _now: Time, item: &Item) -> i64 {
        (self.key)(item)
    }

    fn preemptive(&self) -> bool {
        self.preemptive
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}

/// A moment as a key: [`Time::NEVER`] comes last.
pub(super) fn time_key(time: Time) -> i64 {
    i64::try_from(time.0).unwrap_or(i64::MAX)
}
