//! Least laxity first: the task with the least time to spare runs.
//!
//! Mok, *Fundamental Design Problems of Distributed Systems for the Hard-Real-Time Environment*
//! (1983); Dertouzos and Mok (1989). The laxity of a task is deadline − now − remaining time. It
//! shrinks while the task waits and stays while it runs, so a waiting task becomes the more urgent
//! one: two tasks of equal laxity would take turns without end. Two parameters bound that:
//!
//! - `tick`: the running task is compared anew only when a task enters the queue, as it does when
//!   its tick is over, or starts;
//! - `hysteresis`: a waiting task takes over only when its laxity is smaller by more than this.
//!
//! With `preempt: at_zero`, a waiting task takes over only when it has no laxity left, which is the
//! rule of Chinese textbooks on operating systems. The running task then ranks as if its laxity were
//! at most 1 µs.
//!
//! Ties leave the running task where it is, then go to the earlier arrival, then to the lower id.
//! Tasks without a deadline come last. On one worker it meets all deadlines that can be met,
//! provided that ticks are short. The remaining time is that at the worker's speed, or at that of
//! the fastest worker if the queue serves several.

use super::keyed_queue::time_key;
use super::kinetic::{KineticOrder, KineticTournament};
use super::{EnqueueReason, Item, QueueDiscipline};
use switchyard_base::clock::{Duration, LONGEST_MICROS, Time};
use switchyard_base::ids::{Speed, TaskId};
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "least_laxity",
    name: "Least laxity first",
    summary: "Runs the task with the least time to spare before its deadline: sees trouble before earliest deadline first does, and switches often when laxities are close.",
    source: "Mok: Fundamental Design Problems of Distributed Systems for the Hard-Real-Time Environment (1983)",
    measure: ScoreUnit::Laxity, // The unit of the queue's sort key.
    params: &[
        Param {
            key: "tick",
            help: "Interval between comparisons of laxities: shorter is more exact and switches more often.",
            kind: ParamKind::Duration {
                min: Duration(1),
                max: Duration(LONGEST_MICROS),
                default: Duration::SECOND,
            },
        },
        Param {
            key: "hysteresis",
            help: "Laxity advantage that a waiting task needs to preempt: more switches less often.",
            kind: ParamKind::Duration {
                min: Duration::ZERO,
                max: Duration(LONGEST_MICROS),
                default: Duration::ZERO,
            },
        },
        Param {
            key: "preempt",
            help: "When a waiting task takes over: as soon as its laxity is the least, or only when it is zero.",
            kind: ParamKind::Choice { options: &["when_least", "at_zero"], default: 0 },
        },
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        let tick = values.duration("tick");
        let hysteresis = values.duration("hysteresis");
        let preempts_at_zero = values.choice("preempt") == 1;
        let order = Laxity { hysteresis, preempts_at_zero, speed: Speed::default() };
        Box::new(LeastLaxity {
            waiting: KineticTournament::new(order),
            tick,
            changed_at: Time::ZERO,
        })
    },
};

#[derive(Clone)]
struct LeastLaxity {
    /// The waiting tasks, in a priority queue whose order may change with time. `Item::mark`, the
    /// discipline's own per-task state, is 0 for a waiting task, [`RUNNING`] for a running one, and
    /// [`ran_until_mark`] for one that was requeued at the end of a tick.
    waiting: KineticTournament<Laxity>,
    tick: Duration,
    /// The last time at which a task was enqueued or dequeued.
    changed_at: Time,
}

const RUNNING: i64 = 1;

fn ran_until_mark(now: Time) -> i64 {
    -1 - time_key(now)
}

/// The order by laxity. All waiting tasks lose laxity at the same rate, so their order only changes
/// just after a tick has ended.
#[derive(Clone)]
struct Laxity {
    hysteresis: Duration,
    preempts_at_zero: bool,
    speed: Speed,
}

impl Laxity {
    /// Returns the laxity, minus the advantage of a task that is running or ran until `now`.
    fn key(&self, now: Time, item: &Item) -> i64 {
        if item.deadline == Time::NEVER {
            return i64::MAX;
        }
        let run_time = self.speed.time_for(item.remaining).0;
        let laxity =
            time_key(item.deadline).saturating_sub(time_key(now)).saturating_sub_unsigned(run_time);
        if item.mark == RUNNING || item.mark == ran_until_mark(now) {
            let key = laxity.saturating_sub(self.hysteresis.0 as i64);
            if self.preempts_at_zero { key.min(1) } else { key }
        } else {
            laxity
        }
    }

    fn sort_key(&self, now: Time, item: &Item) -> (i64, bool, Time, TaskId) {
        (self.key(now, item), item.mark != ran_until_mark(now), item.arrival, item.task)
    }
}

impl KineticOrder for Laxity {
    /// Returns whether `a` precedes `b`, and a time until which that is sure to hold.
    fn precedes(&self, now: Time, a: &Item, b: &Item) -> (bool, Time) {
        let just_ran = [a, b].iter().any(|item| item.mark == ran_until_mark(now));
        let until = if just_ran { now + Duration(1) } else { Time::NEVER };
        (self.sort_key(now, a) < self.sort_key(now, b), until)
    }
}

impl QueueDiscipline for LeastLaxity {
    fn enqueue(&mut self, now: Time, item: Item, reason: EnqueueReason) {
        let mark = if reason == EnqueueReason::Expired { ran_until_mark(now) } else { 0 };
        self.waiting.push(Item { mark, ..item });
        self.changed_at = now;
    }

    fn peek(&mut self, now: Time) -> Option<&Item> {
        self.waiting.first(now)
    }

    fn dequeue(&mut self, now: Time) -> Option<Item> {
        self.changed_at = now;
        Some(Item { mark: RUNNING, ..self.waiting.pop(now)? })
    }

    fn find(&mut self, task: TaskId) -> Option<Item> {
        self.waiting.find(task)
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        self.waiting.remove(task)
    }

    fn len(&self) -> usize {
        self.waiting.items().len()
    }

    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.waiting.items().iter().any(predicate)
    }

    fn key(&self, now: Time, item: &Item) -> i64 {
        self.waiting.order.key(now, item)
    }

    fn set_speed(&mut self, speed: Speed) {
        if self.waiting.order.speed != speed {
            self.waiting.order.speed = speed;
            self.waiting.invalidate();
        }
    }

    fn preemptive(&self) -> bool {
        true
    }

    fn comparison_time(&self, _now: Time) -> Time {
        self.changed_at
    }

    fn slice(&self, _item: &Item) -> Option<Duration> {
        Some(self.tick)
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    // A job is written as `arrival,work`, optionally followed by `d` and its deadline.
    use super::*;
    use crate::queue::kinetic::tests::{assert_matches_linear_search, random_item};
    use crate::queue::worker_harness::gantt;

    #[test]
    fn the_task_with_the_least_time_to_spare_runs() {
        // Laxities 3 and 1: the later deadline is the more urgent one.
        let policy = r#"{"least_laxity": {"tick": "10us"}}"#;
        assert_eq!(gantt(policy, "0,2,d5 0,7,d8"), "P2 0-7 P1 7-9");
    }

    #[test]
    fn close_laxities_take_turns_of_a_tick() {
        let policy = r#"{"least_laxity": {"tick": "1us"}}"#;
        assert_eq!(gantt(policy, "0,3,d8 0,3,d8"), "P1 0-1 P2 1-3 P1 3-5 P2 5-6");
        assert_eq!(gantt(policy, "0,3,d9 0,3,d8"), "P2 0-2 P1 2-4 P2 4-5 P1 5-6");
    }

    #[test]
    fn hysteresis_leaves_the_running_task_where_it_is() {
        let policy = r#"{"least_laxity": {"tick": "1us", "hysteresis": "2us"}}"#;
        assert_eq!(gantt(policy, "0,3,d8 0,3,d8"), "P1 0-3 P2 3-6");
    }

    #[test]
    fn at_zero_a_task_takes_over_only_without_laxity() {
        // Tasks with periods of 20 and 50, and lengths of 10 and 25.
        let jobs = "0,10,d20 0,25,d50 20,10,d40 40,10,d60 50,25,d100 60,10,d80";
        assert_eq!(
            gantt(r#"{"least_laxity": {"tick": "5us", "preempt": "at_zero"}}"#, jobs),
            "P1 0-10 P2 10-30 P3 30-40 P2 40-45 P4 45-55 P5 55-70 P6 70-80 P5 80-90"
        );
    }

    #[test]
    fn arrival_with_less_laxity_preempts_and_tasks_without_deadline_run_last() {
        let policy = r#"{"least_laxity": {"tick": "10us"}}"#;
        assert_eq!(gantt(policy, "0,2 0,4,d20 1,2,d4"), "P2 0-1 P3 1-3 P2 3-6 P1 6-8");
    }

    #[test]
    fn head_matches_a_linear_search() {
        for seed in 0..20 {
            let order = Laxity {
                hysteresis: Duration(seed * 10),
                preempts_at_zero: seed % 2 == 1,
                speed: Speed::default(),
            };
            let linear_search = |now: Time, items: &[Item]| {
                items.iter().min_by_key(|item| order.sort_key(now, item)).map(|item| item.task)
            };
            let mut queue = LeastLaxity {
                waiting: KineticTournament::new(order.clone()),
                tick: Duration(1),
                changed_at: Time::ZERO,
            };
            assert_matches_linear_search(seed, &mut queue, random_item, linear_search, |item| {
                Some(item.task)
            });
        }
    }
}
