//! Priority scheduling: the waiting task with the smallest priority number runs first.
//!
//! Silberschatz, Galvin and Gagne, *Operating System Concepts*, chapter 5, where the smaller number
//! is the higher priority. The parameters select its variants:
//!
//! - `preemptive`: a strictly smaller number preempts a running task at once.
//! - `aging_interval` and `aging_step`: a waiting task's number falls by the step for each whole
//!   interval that it has waited in this queue. It keeps the number that it started with while it
//!   runs, or else a waiting task would preempt it at once, and restarts from its base priority
//!   when it is requeued. With `preemptive`, it preempts at the step that takes its number below
//!   that of a running task.
//! - `quantum`: tasks of equal number take turns of that length (the tenth edition's priority with
//!   round robin).
//! - `larger_first`: the larger number is the higher priority. The key is then the number's
//!   negative.
//! - `preempted_to_back`: a preempted task goes to the end of its number's queue, as any other that
//!   joins it.
//!
//! `preempted_to_back` applies only with `preemptive`. Without it and without a quantum, ties go to
//! the earlier arrival, then to the lower ID. Otherwise each number has a queue of its own: a task
//! whose quantum is over goes to its end, and by default a preempted one goes to its head with a
//! fresh quantum. Priority inheritance is left out: tasks hold no locks.

mod aging;
mod search_tree;

use super::task_heap::TaskHeap;
use super::{EnqueueReason, Item, QueueDiscipline, QueueMemory};
use aging::AgingQueue;
use switchyard_base::clock::{Duration, LONGEST_MICROS, Time};
use switchyard_base::ids::{Resources, TaskId};
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "priority",
    name: "Priority",
    summary: "Runs the task with the smallest priority number: urgent work goes first, and the rest may starve unless waiting tasks age.",
    source: "Silberschatz, Galvin, Gagne: Operating System Concepts, ch. 5",
    measure: ScoreUnit::Priority, // The unit of the queue's sort key.
    params: &[
        Param {
            key: "preemptive",
            help: "Whether a task with a smaller number preempts a running task.",
            kind: ParamKind::Flag { default: false },
        },
        Param {
            key: "aging_interval",
            help: "Waiting time per aging step: shorter ages faster, 0 turns aging off.",
            kind: ParamKind::Duration {
                min: Duration::ZERO,
                max: Duration(LONGEST_MICROS),
                default: Duration::ZERO,
            },
        },
        Param {
            key: "aging_step",
            help: "Decrease of a waiting task's priority number per interval: larger ages faster.",
            kind: ParamKind::Integer { min: 0, max: 1_000_000, default: 1 },
        },
        Param {
            key: "quantum",
            help: "Quantum among tasks of equal priority; 0 runs each to completion.",
            kind: ParamKind::Duration {
                min: Duration::ZERO,
                max: Duration(LONGEST_MICROS),
                default: Duration::ZERO,
            },
        },
        Param {
            key: "larger_first",
            help: "Whether a larger number is more urgent.",
            kind: ParamKind::Flag { default: false },
        },
        Param {
            key: "preempted_to_back",
            help: "Whether a task that was preempted or did I/O goes behind the waiting tasks of its priority.",
            kind: ParamKind::Flag { default: false },
        },
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        let interval = values.duration("aging_interval");
        let step = values.integer("aging_step");
        let ages = !interval.is_zero() && step > 0;
        Box::new(Priority {
            waiting: if ages {
                Waiting::Aging(AgingQueue::new(interval, step))
            } else {
                Waiting::Fixed(TaskHeap::default())
            },
            preemptive: values.flag("preemptive"),
            quantum: values.duration("quantum"),
            sign: if values.flag("larger_first") { -1 } else { 1 },
            preempted_to_back: values.flag("preemptive") && values.flag("preempted_to_back"),
            head: 0,
            tail: 0,
        })
    },
};

#[derive(Clone)]
struct Priority {
    waiting: Waiting,
    preemptive: bool,
    quantum: Duration,
    /// Factor that turns a priority number into a sort key: −1 with `larger_first`, otherwise 1.
    sign: i64,
    preempted_to_back: bool,
    /// Counter for the sequence numbers (turns) of tasks that enter at the head of their priority's
    /// queue; `tail` is the one for the end. Invariant: `head <= 0 <= tail`, and every turn taken
    /// from them lies in `head..=tail`.
    head: i64,
    tail: i64,
}

#[derive(Clone)]
enum Waiting {
    Fixed(TaskHeap),
    Aging(AgingQueue),
}

impl Priority {
    /// Returns whether tasks of equal priority take turns, instead of running in order of arrival.
    fn has_turns(&self) -> bool {
        !self.quantum.is_zero() || self.preempted_to_back
    }

    /// Returns the tie-breaker among tasks of equal priority, which is compared before their IDs.
    fn tie_breaker(&mut self, item: &Item, reason: EnqueueReason) -> i64 {
        if !self.has_turns() {
            return item.arrival.0 as i64;
        }
        match reason {
            EnqueueReason::Preempted if !self.preempted_to_back => {
                self.head -= 1;
                self.head
            }
            _ => {
                self.tail += 1;
                self.tail
            }
        }
    }
}

impl QueueDiscipline for Priority {
    fn enqueue(&mut self, _now: Time, item: Item, reason: EnqueueReason) {
        let tie_breaker = self.tie_breaker(&item, reason);
        // `mark` is the queue's private state for the task; see `key`.
        let item = Item { mark: 0, ..item };
        let number = self.sign * i64::from(item.priority);
        match &mut self.waiting {
            Waiting::Fixed(waiting) => waiting.push(number, tie_breaker, item),
            Waiting::Aging(waiting) => waiting.push(number, tie_breaker, item),
        }
    }

    fn peek(&mut self, now: Time) -> Option<&Item> {
        match &mut self.waiting {
            Waiting::Fixed(waiting) => waiting.first(),
            Waiting::Aging(waiting) => waiting.first(now),
        }
    }

    fn dequeue(&mut self, now: Time) -> Option<Item> {
        match &mut self.waiting {
            Waiting::Fixed(waiting) => waiting.pop(),
            Waiting::Aging(waiting) => {
                let item = waiting.pop(now)?;
                Some(Item { mark: waiting.aging_credit(now, &item).saturating_add(1), ..item })
            }
        }
    }

    fn find(&mut self, task: TaskId) -> Option<Item> {
        match &mut self.waiting {
            Waiting::Fixed(waiting) => waiting.find(task),
            Waiting::Aging(waiting) => waiting.find(task),
        }
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        match &mut self.waiting {
            Waiting::Fixed(waiting) => waiting.remove(task),
            Waiting::Aging(waiting) => waiting.remove(task),
        }
    }

    fn len(&self) -> usize {
        match &self.waiting {
            Waiting::Fixed(waiting) => waiting.len(),
            Waiting::Aging(waiting) => waiting.iter().len(),
        }
    }

    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        match &self.waiting {
            Waiting::Fixed(waiting) => waiting.iter().any(|waiting| predicate(&waiting.item)),
            Waiting::Aging(waiting) => waiting.iter().any(|waiting| predicate(&waiting.item)),
        }
    }

    /// Returns the priority number, negated with `larger_first`, minus the aging credit. A waiting
    /// task has a `mark` of 0 and its current credit. A running task keeps the credit that it
    /// started with, and its `mark` is that credit plus 1.
    fn key(&self, now: Time, item: &Item) -> i64 {
        let credit = match (&self.waiting, item.mark) {
            (Waiting::Fixed(_), 0) => 0,
            (Waiting::Aging(waiting), 0) => waiting.aging_credit(now, item),
            (_, mark) => mark - 1,
        };
        (self.sign * i64::from(item.priority)).saturating_sub(credit)
    }

    fn preemptive(&self) -> bool {
        self.preemptive
    }

    fn ages(&self) -> bool {
        matches!(self.waiting, Waiting::Aging(_))
    }

    fn next_overtaking(
        &self,
        now: Time,
        key_to_beat: &dyn Fn(&Resources) -> Option<i64>,
    ) -> Option<Time> {
        match &self.waiting {
            Waiting::Fixed(_) => None,
            Waiting::Aging(waiting) => waiting.next_overtaking(now, key_to_beat),
        }
    }

    fn slice(&self, _item: &Item) -> Option<Duration> {
        (!self.quantum.is_zero()).then_some(self.quantum)
    }

    fn memory(&self) -> QueueMemory {
        if self.has_turns() { QueueMemory::State } else { QueueMemory::None }
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use crate::queue::worker_harness::{gantt, queue_item};
    use crate::queue::{EnqueueReason, QueuePolicy};
    use switchyard_base::clock::Time;

    #[test]
    fn the_smallest_number_runs_to_its_end() {
        assert_eq!(
            gantt("priority", "0,10,3 0,1,1 0,2,4 0,1,5 0,5,2"),
            "P2 0-1 P5 1-6 P1 6-16 P3 16-18 P4 18-19"
        );
        assert_eq!(gantt("priority", "0,4,2 1,2,1"), "P1 0-4 P2 4-6");
    }

    #[test]
    fn a_strictly_smaller_number_takes_over_when_preemptive() {
        let policy = r#"{"priority": {"preemptive": true}}"#;
        assert_eq!(gantt(policy, "0,4,2 1,2,1 2,3,1 3,1,2"), "P1 0-1 P2 1-3 P3 3-6 P1 6-9 P4 9-10");
    }

    #[test]
    fn tasks_of_equal_number_take_turns() {
        let policy = r#"{"priority": {"quantum": "2us"}}"#;
        assert_eq!(
            gantt(policy, "0,4,3 0,5,2 0,8,2 0,7,1 0,3,3"),
            "P4 0-7 P2 7-9 P3 9-11 P2 11-13 P3 13-15 P2 15-16 P3 16-20 P1 20-22 P5 22-24 P1 24-26 P5 26-27"
        );
    }

    #[test]
    fn a_preempted_task_returns_to_the_head_of_its_number() {
        let policy = r#"{"priority": {"quantum": "2us", "preemptive": true}}"#;
        assert_eq!(gantt(policy, "0,4,2 0,4,2 1,1,1"), "P1 0-1 P3 1-2 P1 2-4 P2 4-6 P1 6-7 P2 7-9");
    }

    #[test]
    fn a_preempted_task_may_go_to_the_back_and_the_larger_number_first() {
        let policy = r#"{"priority": {"preemptive": true, "larger_first": true, "preempted_to_back": true}}"#;
        assert_eq!(gantt(policy, "0,4,1 0,4,1 1,1,2"), "P1 0-1 P3 1-2 P2 2-6 P1 6-9");
    }

    #[test]
    fn a_number_falls_by_a_step_each_interval() {
        let policy: QueuePolicy =
            serde_json::from_str(r#"{"priority": {"aging_interval": "5us"}}"#).unwrap();
        let mut queue = policy.build();
        queue.enqueue(Time(0), queue_item(0, 0, 1, 10), EnqueueReason::Arrived);
        let keys = [0, 4, 5, 23].map(|now| queue.key(Time(now), &queue_item(0, 0, 1, 10)));
        assert_eq!(keys, [10, 10, 9, 6]);
        let running = queue.dequeue(Time(23)).unwrap();
        assert_eq!(queue.key(Time(99), &running), 6);
        queue.enqueue(
            Time(99),
            crate::queue::Item { queued: Time(99), ..running },
            EnqueueReason::Preempted,
        );
        assert_eq!(queue.peek(Time(99)).map(|item| item.mark), Some(0));
    }

    #[test]
    fn aging_prevents_starvation() {
        // At time 27, P2 has aged from 3 to -3 and P5 from 0 to -3. P2 wins because it arrived
        // first.
        let jobs = "0,9,0 0,4,3 5,9,0 10,9,0 15,9,0";
        assert_eq!(gantt("priority", jobs), "P1 0-9 P3 9-18 P4 18-27 P5 27-36 P2 36-40");
        let policy = r#"{"priority": {"aging_interval": "4us"}}"#;
        assert_eq!(gantt(policy, jobs), "P1 0-9 P3 9-18 P4 18-27 P2 27-31 P5 31-40");
    }
}
