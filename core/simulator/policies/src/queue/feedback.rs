//! Multilevel feedback without preemption: a task is demoted one level with every quantum that it
//! uses up.
//!
//! Stallings, *Operating Systems: Internals and Design Principles*, chapter 9 (his FB). A task
//! enters at the highest level; each level is first come, first served; the head of the highest
//! level that is not empty runs for one quantum that nothing interrupts, and then goes to the end
//! of the next level. A task with none waiting behind it goes on with a new quantum and is not
//! demoted, which is needed to reproduce the book's table. A task that arrives as a quantum ends is
//! queued first. On level i a quantum is `quantum` times `growth` to the power of i: 1 and 2 are
//! the book's two versions. After an I/O a task returns to the end of its level. Raising tasks that
//! have waited long on the lowest level is left out.

use super::levels::{LEVELS_MAX, LevelPosition, Levels};
use super::{EnqueueReason, Item, QueueDiscipline, QueueMemory};
use switchyard_base::clock::{Duration, LONGEST_MICROS, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

/// This discipline's entry in the table of policies.
pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "feedback",
    name: "Feedback",
    summary: "Demotes a task one level for every quantum that it uses up: tasks that have run least go first, and long tasks wait.",
    source: "Stallings: Operating Systems: Internals and Design Principles, ch. 9",
    measure: ScoreUnit::Level, // The unit of the queue's sort key.
    params: &[
        Param {
            key: "quantum",
            help: "Quantum of the highest level.",
            kind: ParamKind::Duration {
                min: Duration(1),
                max: Duration(LONGEST_MICROS),
                default: Duration::SECOND,
            },
        },
        Param {
            key: "growth",
            help: "Factor by which the quantum grows per level: 1 keeps it equal, 2 lets demoted tasks run longer.",
            kind: ParamKind::Integer { min: 1, max: 16, default: 1 },
        },
        Param {
            key: "num_queues",
            help: "How many levels there are; on the lowest, tasks take turns.",
            kind: ParamKind::Integer { min: 1, max: LEVELS_MAX, default: LEVELS_MAX },
        },
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Feedback {
            waiting: Levels::new(values.integer("num_queues") as usize),
            quantum: values.duration("quantum"),
            growth: values.integer("growth") as u64,
        })
    },
};

#[derive(Clone)]
struct Feedback {
    /// The waiting tasks, in one queue per level.
    waiting: Levels,
    quantum: Duration,
    growth: u64,
}

impl Feedback {
    fn level_of(&self, item: &Item) -> usize {
        LevelPosition::from_item(item).level.min(self.waiting.lowest())
    }
}

impl QueueDiscipline for Feedback {
    fn enqueue(&mut self, _now: Time, item: Item, reason: EnqueueReason) {
        let level = self.level_of(&item);
        // The middle argument is the number of time slices spent on the level.
        match reason {
            EnqueueReason::Arrived => self.waiting.push_back(0, 0, item),
            EnqueueReason::Expired => {
                self.waiting.push_back((level + 1).min(self.waiting.lowest()), 0, item)
            }
            EnqueueReason::Unblocked => self.waiting.push_back(level, 0, item),
            EnqueueReason::Preempted => self.waiting.push_front(level, 0, item),
        }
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
        self.waiting.iter().any(predicate)
    }

    fn key(&self, _now: Time, item: &Item) -> i64 {
        LevelPosition::from_item(item).key()
    }

    fn slice(&self, item: &Item) -> Option<Duration> {
        let factor = self.growth.saturating_pow(self.level_of(item) as u32);
        Some(Duration(self.quantum.0.saturating_mul(factor).min(LONGEST_MICROS)))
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
    use crate::queue::worker_harness::gantt;

    /// Stallings, table 9.5.
    #[test]
    fn schedule_matches_the_textbook_table() {
        // Each job is `arrival,work`. `gantt` runs them and returns the Gantt chart as text.
        let jobs = "0,3 2,6 4,4 6,5 8,2";
        assert_eq!(
            gantt(r#"{"feedback": {"quantum": "1us"}}"#, jobs),
            "P1 0-2 P2 2-3 P1 3-4 P3 4-5 P2 5-6 P4 6-7 P3 7-8 P5 8-9 P4 9-10 P5 10-11 P2 11-12 P3 12-13 P4 13-14 P2 14-15 P3 15-16 P4 16-17 P2 17-18 P4 18-19 P2 19-20"
        );
    }

    #[test]
    fn quanta_double_from_level_to_level() {
        let jobs = "0,3 2,6 4,4 6,5 8,2";
        assert_eq!(
            gantt(r#"{"feedback": {"quantum": "1us", "growth": 2}}"#, jobs),
            "P1 0-2 P2 2-3 P1 3-4 P3 4-5 P2 5-7 P4 7-8 P5 8-9 P3 9-11 P4 11-13 P5 13-14 P2 14-17 P3 17-18 P4 18-20"
        );
    }

    #[test]
    fn on_the_lowest_level_tasks_take_turns() {
        let policy = r#"{"feedback": {"quantum": "1us", "num_queues": 2}}"#;
        assert_eq!(
            gantt(policy, "0,3 0,3 4,1"),
            "P1 0-1 P2 1-2 P1 2-3 P2 3-4 P3 4-5 P1 5-6 P2 6-7"
        );
    }
}
