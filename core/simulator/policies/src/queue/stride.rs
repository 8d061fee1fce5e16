//! Stride scheduling: a deterministic lottery. The task with the lowest pass runs next.
//!
//! Waldspurger, *Lottery and Stride Scheduling* (1995), chapter 3. A task's stride is `big` divided
//! by its weight (its tickets). The task with the lowest pass runs for one quantum, and its pass
//! grows by its stride. So for any two tasks over any interval, each is within one quantum of its
//! proportional share. Ties go to the lower ID, as in *Operating Systems: Three Easy Pieces*,
//! chapter 9. A task that stops within its quantum pays for the part that it ran. A new task joins
//! at the lowest pass among the runnable tasks, which [`VirtualClock`] follows, and one returning
//! from I/O at the larger of that and its own, so neither can save up credit. Ticket transfers and
//! changes are not modelled.

use super::task_heap::TaskHeap;
use super::virtual_clock::{VIRTUAL_TIME_MAX, VirtualClock};
use super::{EnqueueReason, Item, QueueDiscipline, QueueMemory};
use switchyard_base::clock::{Duration, LONGEST_MICROS, Time};
use switchyard_base::ids::{Speed, TaskId};
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "stride",
    name: "Stride",
    summary: "Runs the task with the lowest pass, which grows by its stride each quantum: deterministic proportional shares.",
    source: "Waldspurger: Lottery and Stride Scheduling: Flexible Proportional-Share Resource Management (1995)",
    measure: ScoreUnit::Pass, // The unit of the queue's sort key.
    params: &[
        Param {
            key: "quantum",
            help: "How long a task runs before the next is chosen: shorter keeps shares closer.",
            kind: ParamKind::Duration {
                min: Duration(1),
                max: Duration(LONGEST_MICROS),
                default: Duration::SECOND,
            },
        },
        Param {
            key: "big",
            help: "Constant divided by a task's weight to give its stride: larger rounds less.",
            kind: ParamKind::Integer { min: 1, max: 1_000_000_000_000, default: 10_000 },
        },
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Stride {
            waiting: TaskHeap::default(),
            quantum: values.duration("quantum"),
            stride_numerator: values.integer("big"),
            clock: VirtualClock::default(),
        })
    },
};

#[derive(Clone)]
struct Stride {
    waiting: TaskHeap,
    quantum: Duration,
    stride_numerator: i64,
    clock: VirtualClock,
}

impl Stride {
    fn stride(&self, item: &Item) -> i64 {
        (self.stride_numerator / i64::from(item.weight.max(1))).max(1)
    }

    /// Returns the pass that a task has accumulated through its own work.
    fn pass_advance(&self, item: &Item) -> i64 {
        let stride = self.stride(item);
        let advance = i128::from(item.done.0) * i128::from(stride) / i128::from(self.quantum.0);
        advance.min(VIRTUAL_TIME_MAX.into()) as i64
    }

    /// Encodes `pass` for `Item::mark`, a queue's private state for each task. The mark holds the
    /// pass minus the task's own advance, which stays constant while the task runs. It is stored as
    /// 2x + 1, because 0 means unset.
    fn mark(&self, pass: i64, item: &Item) -> i64 {
        2 * (pass.min(VIRTUAL_TIME_MAX) - self.pass_advance(item)) + 1
    }
}

impl QueueDiscipline for Stride {
    fn enqueue(&mut self, now: Time, item: Item, reason: EnqueueReason) {
        let current = self.key(now, &item);
        let pass = self.clock.enqueue(now, &item, reason, current, self.stride(&item));
        let mark = self.mark(pass, &item);
        self.waiting.push(pass, 0, Item { mark, ..item });
    }

    fn peek(&mut self, _now: Time) -> Option<&Item> {
        self.waiting.first()
    }

    fn dequeue(&mut self, now: Time) -> Option<Item> {
        let item = self.waiting.pop()?;
        self.clock.start_slice(self.key(now, &item), self.stride(&item));
        Some(item)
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

    /// Returns the task's pass.
    fn key(&self, _now: Time, item: &Item) -> i64 {
        (item.mark >> 1) + self.pass_advance(item)
    }

    fn slice(&self, _item: &Item) -> Option<Duration> {
        Some(self.quantum)
    }

    /// Returns the next slice of a task that keeps running because no other task waits.
    fn renew(&mut self, now: Time, item: &Item) -> Option<Duration> {
        let pass = self.key(now, item);
        self.clock.end_slice(pass);
        self.clock.start_slice(pass, self.stride(item));
        self.slice(item)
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
    use crate::queue::Item;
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

    const POLICY: &str = r#"{"stride": {"quantum": "1us"}}"#;

    /// Operating Systems: Three Easy Pieces, the table of chapter 9: A B C C C A C C.
    #[test]
    fn lowest_pass_runs_next() {
        let gantt_bars = run_to_completion(
            &mut *parse_policy(POLICY).build(),
            &weighted_items(&[(0, 2, 100), (0, 1, 50), (0, 5, 250)]),
        );
        assert_eq!(format_bars(&gantt_bars), "P1 0-1 P2 1-2 P3 2-5 P1 5-6 P3 6-8");
    }

    #[test]
    fn a_late_arrival_does_not_make_up_for_the_time_before() {
        let gantt_bars = run_to_completion(
            &mut *parse_policy(POLICY).build(),
            &weighted_items(&[(0, 6, 1), (4, 4, 1)]),
        );
        assert_eq!(format_bars(&gantt_bars), "P1 0-4 P2 4-5 P1 5-6 P2 6-7 P1 7-8 P2 8-10");
    }
}
