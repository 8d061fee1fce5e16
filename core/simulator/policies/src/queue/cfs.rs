//! Completely fair scheduling: the task that has run least, measured against its weight, runs next.
//!
//! Molnár's Linux scheduler (2007), as described by Arpaci-Dusseau and Arpaci-Dusseau, *Operating
//! Systems: Three Easy Pieces*, chapter 9. A task's virtual runtime advances by the time it ran,
//! times 1024 (the weight of nice 0), divided by its weight. The task with the lowest runs for its
//! weighted share of `sched_latency` among itself and the waiting tasks, but for at least
//! `min_granularity`. A new task starts at the minimum virtual runtime, which [`VirtualClock`]
//! follows, and a task returning from I/O at the larger of that and its own, so neither can save up
//! credit. Ties go to the earlier arrival, then to the lower ID. All processors share one queue.
//! Wake-up preemption and groups are not modelled.

use super::task_heap::TaskHeap;
use super::virtual_clock::{VIRTUAL_TIME_MAX, VirtualClock};
use super::{EnqueueReason, Item, QueueDiscipline, QueueMemory};
use switchyard_base::clock::{Duration, LONGEST_MICROS, Time};
use switchyard_base::ids::{Speed, TaskId};
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "cfs",
    name: "Completely fair",
    summary: "Runs the task with the least virtual runtime for its weighted share of the target latency: slices shrink as tasks arrive.",
    source: "Molnár: CFS of Linux (2007); Arpaci-Dusseau: Operating Systems: Three Easy Pieces, ch. 9",
    measure: ScoreUnit::VirtualTime, // The unit of the queue's sort key.
    params: &[
        Param {
            key: "sched_latency",
            help: "Target latency, in which every task runs once: shorter responds sooner and switches more often.",
            kind: ParamKind::Duration {
                min: Duration(1),
                max: Duration(LONGEST_MICROS),
                default: Duration::from_millis(48),
            },
        },
        Param {
            key: "min_granularity",
            help: "Minimum time slice, however many tasks wait.",
            kind: ParamKind::Duration {
                min: Duration(1),
                max: Duration(LONGEST_MICROS),
                default: Duration::from_millis(6),
            },
        },
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Cfs {
            waiting: TaskHeap::default(),
            total_weight: 0,
            latency: values.duration("sched_latency"),
            granularity: values.duration("min_granularity"),
            clock: VirtualClock::default(),
        })
    },
};

/// The weight of nice 0.
const NICE_0_WEIGHT: i128 = 1_024;

#[derive(Clone)]
struct Cfs {
    waiting: TaskHeap,
    /// Invariant: the sum of the weights of the waiting tasks.
    total_weight: u64,
    latency: Duration,
    granularity: Duration,
    clock: VirtualClock,
}

impl Cfs {
    /// Returns the virtual runtime that a task accumulates through `work`.
    fn virtual_work(item: &Item, work: Duration) -> i64 {
        let virtual_work = i128::from(work.0) * NICE_0_WEIGHT / i128::from(item.weight.max(1));
        virtual_work.min(VIRTUAL_TIME_MAX.into()) as i64
    }

    /// Encodes `virtual_runtime` for `Item::mark`, a queue's private state for each task. The mark
    /// holds the virtual runtime minus the task's own work, which stays constant while the task
    /// runs. It is stored as 2x + 1, because 0 means unset.
    fn mark(virtual_runtime: i64, item: &Item) -> i64 {
        2 * (virtual_runtime.min(VIRTUAL_TIME_MAX) - Self::virtual_work(item, item.done)) + 1
    }

    /// Advances the clock for a task that starts a slice, and returns that slice.
    fn start_slice(&mut self, now: Time, item: &Item) -> Duration {
        let slice = self.time_slice(item);
        self.clock.start_slice(self.key(now, item), Self::virtual_work(item, slice));
        slice
    }

    /// Returns a task's time slice: its weighted share of the latency against all waiting tasks,
    /// and at least the granularity.
    fn time_slice(&self, item: &Item) -> Duration {
        let weight = u128::from(item.weight.max(1));
        let share = u128::from(self.latency.0) * weight / (weight + u128::from(self.total_weight));
        Duration(share as u64).max(self.granularity)
    }
}

impl QueueDiscipline for Cfs {
    fn enqueue(&mut self, now: Time, item: Item, reason: EnqueueReason) {
        let current = self.key(now, &item);
        let max_step = Self::virtual_work(&item, self.latency.max(self.granularity));
        let virtual_runtime = self.clock.enqueue(now, &item, reason, current, max_step);
        let mark = Self::mark(virtual_runtime, &item);
        self.total_weight += u64::from(item.weight.max(1));
        self.waiting.push_by_arrival(virtual_runtime, Item { mark, ..item });
    }

    fn peek(&mut self, _now: Time) -> Option<&Item> {
        self.waiting.first()
    }

    fn dequeue(&mut self, now: Time) -> Option<Item> {
        let item = self.waiting.pop()?;
        self.total_weight -= u64::from(item.weight.max(1));
        Some(Item { unspent: self.start_slice(now, &item), ..item })
    }

    fn find(&mut self, task: TaskId) -> Option<Item> {
        self.waiting.find(task)
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        let item = self.waiting.remove(task)?;
        self.total_weight -= u64::from(item.weight.max(1));
        Some(item)
    }

    fn len(&self) -> usize {
        self.waiting.len()
    }

    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.waiting.iter().any(|waiting| predicate(&waiting.item))
    }

    /// Returns the virtual runtime, in microseconds.
    fn key(&self, _now: Time, item: &Item) -> i64 {
        (item.mark >> 1) + Self::virtual_work(item, item.done)
    }

    /// Returns the unspent part of the slice assigned by `dequeue`, or a fresh slice if that is
    /// used up.
    fn slice(&self, item: &Item) -> Option<Duration> {
        Some(if item.unspent.is_zero() { self.time_slice(item) } else { item.unspent })
    }

    /// Returns the next slice of a task that keeps running because no other task waits.
    fn renew(&mut self, now: Time, item: &Item) -> Option<Duration> {
        self.clock.end_slice(self.key(now, item));
        Some(self.start_slice(now, item))
    }

    fn set_speed(&mut self, speed: Speed) {
        self.clock.set_speed(speed);
    }

    fn memory(&self) -> QueueMemory {
        QueueMemory::State
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::queue::worker_harness::{format_bars, parse_policy, queue_item, run_to_completion};

    /// Creates tasks from (arrival, work, weight).
    fn weighted_items(jobs: &[(u64, u64, u32)]) -> Vec<Item> {
        let jobs = jobs.iter().zip(0..);
        jobs.map(|(&(arrival, work, weight), id)| Item {
            weight,
            ..queue_item(id, arrival, work, 0)
        })
        .collect()
    }

    /// Operating Systems: Three Easy Pieces, chapter 9: nice −5 and 0 have the weights 3121
    /// and 1024.
    #[test]
    fn slices_are_shares_of_the_latency() {
        let gantt_bars = run_to_completion(
            &mut *parse_policy("cfs").build(),
            &weighted_items(&[(0, 36_142, 3_121), (0, 11_858, 1_024)]),
        );
        assert_eq!(format_bars(&gantt_bars), "P1 0-36141 P2 36141-47999 P1 47999-48000");
    }

    #[test]
    fn a_slice_is_never_below_the_granularity() {
        let jobs: Vec<_> = (0..10).map(|_| (0, 12_000, 1_024)).collect();
        let gantt_bars =
            run_to_completion(&mut *parse_policy("cfs").build(), &weighted_items(&jobs));
        assert!(
            gantt_bars[..10].iter().all(|(_, start, end)| end - start == 6_000),
            "{gantt_bars:?}"
        );
    }

    #[test]
    fn new_task_starts_at_the_minimum_virtual_runtime() {
        let policy = r#"{"cfs": {"sched_latency": "2us", "min_granularity": "1us"}}"#;
        let gantt_bars = run_to_completion(
            &mut *parse_policy(policy).build(),
            &weighted_items(&[(0, 14, 1_024), (10, 3, 1_024)]),
        );
        assert_eq!(format_bars(&gantt_bars), "P1 0-10 P2 10-12 P1 12-13 P2 13-14 P1 14-17");
    }
}
