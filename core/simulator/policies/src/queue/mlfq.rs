//! Multilevel feedback queue: tasks that use up their slices are demoted, so that short and
//! interactive ones stay on top.
//!
//! Corbató, Merwin-Daggett and Daley (1962); the rules are those of Arpaci-Dusseau and
//! Arpaci-Dusseau, *Operating Systems: Three Easy Pieces*, chapter 8, as implemented in the book's
//! simulator:
//!
//! - A task enters at the end of the highest level. The head of the highest level that is not empty
//!   runs, at every moment: an arrival on a higher level preempts at once, and the preempted task
//!   stays at the head of its level with what is left of its slice.
//! - Only running uses a slice up. Then the task goes to the end; after `allotment` slices on a
//!   level it goes one level down, never below the lowest, to slices of that level's `quantum`.
//! - After an I/O a task returns to the end of its level, or to its head with `iobump`. What it has
//!   used of slice and allotment is kept, unless `stay` is set, which resets both. An I/O at the
//!   very end of a slice counts as a slice used up.
//! - At every multiple of `boost`, before the arrivals of that moment, every task goes to the end
//!   of the highest level, the lowest level first, with a fresh slice and allotment; running tasks
//!   and those in I/O get both too.
//!
//! Exams have two variants. With `preempted_to_back`, the rule of China's graduate entrance exam in
//! computer science ("408"), a preempted task goes to the end of its level and later gets a fresh
//! slice. A level in `fcfs_levels` or `sjf_levels` has no quantum: a task leaves it only when it is
//! done or boosted, and is interrupted only by higher levels. An SJF level runs the least remaining
//! work first.
//!
//! With `fixed_levels` there is no feedback, as in Silberschatz's multilevel queue. A task stays on
//! the level that is nearest to its priority number, and gets a fresh slice after an I/O.
//!
//! If a list of quanta or allotments is shorter than the number of levels, its last entry applies
//! to the rest. An empty list means the default, and extra entries are ignored. Under late binding,
//! a boost affects a running task when it returns to the queue.

use super::levels::{LEVELS_MAX, LevelPosition, Levels, SLICES_SPENT_MAX, TURN_MAX, boosted_item};
use super::task_heap::TaskHeap;
use super::{EnqueueReason, Item, QueueDiscipline, QueueMemory};
use switchyard_base::clock::{Duration, LONGEST_MICROS, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit, Value};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "mlfq",
    name: "Multilevel feedback queue",
    summary: "Demotes tasks that use up their quanta: short and interactive tasks stay on top without known lengths, and a periodic boost prevents starvation.",
    source: "Arpaci-Dusseau: Operating Systems: Three Easy Pieces, ch. 8; Corbató et al. (1962)",
    measure: ScoreUnit::Level, // The unit of the queue's sort key.
    params: &[
        Param {
            key: "num_queues",
            help: "How many levels there are.",
            kind: ParamKind::Integer { min: 1, max: LEVELS_MAX, default: 3 },
        },
        Param {
            key: "quantum",
            help: "Quantum of each level, highest level first.",
            kind: ParamKind::Durations {
                min: Duration(1),
                max: Duration(LONGEST_MICROS),
                default: &[Duration::SECOND],
            },
        },
        Param {
            key: "allotment",
            help: "Quanta that a task gets on each level before demotion, highest level first.",
            kind: ParamKind::Integers { min: 1, max: SLICES_SPENT_MAX, default: &[1] },
        },
        Param {
            key: "boost",
            help: "Interval at which all tasks return to the top level; 0 never.",
            kind: ParamKind::Duration {
                min: Duration::ZERO,
                max: Duration(LONGEST_MICROS),
                default: Duration::ZERO,
            },
        },
        Param {
            key: "stay",
            help: "Whether I/O resets quantum and allotment, so that a task with frequent I/O is never demoted.",
            kind: ParamKind::Flag { default: false },
        },
        Param {
            key: "iobump",
            help: "Whether a task whose I/O is done returns to the head of its level instead of the end.",
            kind: ParamKind::Flag { default: false },
        },
        Param {
            key: "preempted_to_back",
            help: "Whether a preempted task goes to the end of its level and gets a fresh quantum, as in the Chinese 408 exam.",
            kind: ParamKind::Flag { default: false },
        },
        Param {
            key: "fcfs_levels",
            help: "Levels, counted from 1, that run their tasks first come, first served, without a quantum.",
            kind: ParamKind::Integers { min: 1, max: LEVELS_MAX, default: &[] },
        },
        Param {
            key: "sjf_levels",
            help: "Levels, counted from 1, that run the shortest task first, without a quantum.",
            kind: ParamKind::Integers { min: 1, max: LEVELS_MAX, default: &[] },
        },
        Param {
            key: "fixed_levels",
            help: "Whether a task stays on the level of its priority number, counted from 1: a multilevel queue without feedback.",
            kind: ParamKind::Flag { default: false },
        },
        Param {
            key: "arrivals_ahead",
            help: "Whether a task that arrives just as a quantum ends is queued before the task whose quantum ended.",
            kind: ParamKind::Flag { default: false },
        },
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        let levels = values.integer("num_queues") as usize;
        let order: Vec<_> =
            (0..levels).map(|level| LevelDiscipline::for_level(level, values.as_slice())).collect();
        let sjf_levels = (0..levels).filter(|level| order[*level] == LevelDiscipline::Sjf);
        let has_fixed_levels = values.flag("fixed_levels");
        Box::new(Mlfq {
            has_fixed_levels,
            arrival_first: values.flag("arrivals_ahead"),
            sjf_levels: sjf_levels.map(|level| (level, TaskHeap::default())).collect(),
            disciplines: order,
            preempted_to_back: values.flag("preempted_to_back"),
            waiting: Levels::new(levels),
            quantum: per_level(levels, values.durations("quantum"), Duration::SECOND),
            allotment: per_level(levels, values.integers("allotment"), 1),
            boost_period: if has_fixed_levels { Duration::ZERO } else { values.duration("boost") },
            io_resets_allotment: has_fixed_levels || values.flag("stay"),
            io_returns_to_front: values.flag("iobump"),
            shifts: Vec::new(),
        })
    },
};

fn per_level<T: Copy>(levels: usize, list: &[T], default: T) -> Vec<T> {
    let last = list.last().copied().unwrap_or(default);
    list.iter().copied().chain(std::iter::repeat(last)).take(levels).collect()
}

/// The discipline within a level of `mlfq`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LevelDiscipline {
    /// Round robin, with the level's quantum.
    RoundRobin,
    /// First come, first served.
    Fcfs,
    /// The least remaining work first.
    Sjf,
}

impl LevelDiscipline {
    /// Returns the discipline of `level` (0 is the highest), given the values of `mlfq`'s
    /// parameters. A level in both `fcfs_levels` and `sjf_levels` is SJF.
    pub fn for_level<'a>(level: usize, values: impl IntoIterator<Item = &'a Value>) -> Self {
        let is_listed = |value: &Value| matches!(value, Value::Integers(levels) if levels.contains(&(level as i64 + 1)));
        ENTRY.params.iter().zip(values).fold(Self::RoundRobin, |order, (param, value)| match param
            .key
        {
            "fcfs_levels" if is_listed(value) => Self::Fcfs,
            "sjf_levels" if is_listed(value) => Self::Sjf,
            _ => order,
        })
    }
}

/// The `slices_spent` value that marks a running task on an SJF level, where slices are not
/// counted.
const RUNNING: i64 = SLICES_SPENT_MAX;

#[derive(Clone)]
struct Mlfq {
    waiting: Levels,
    /// The SJF levels, highest first, each with its tasks. These levels are empty in `waiting`.
    sjf_levels: Vec<(usize, TaskHeap<i64>)>,
    /// The discipline of each level.
    disciplines: Vec<LevelDiscipline>,
    quantum: Vec<Duration>,
    allotment: Vec<i64>,
    /// Interval between priority boosts; zero disables them.
    boost_period: Duration,
    io_resets_allotment: bool,
    io_returns_to_front: bool,
    preempted_to_back: bool,
    has_fixed_levels: bool,
    arrival_first: bool,
    /// The offset that the last boost added to the turns (sequence numbers) of each level.
    shifts: Vec<i64>,
}

impl Mlfq {
    /// Returns a task's level and number of spent slices after it uses up one more slice.
    fn after_slice(
        &self,
        LevelPosition { level, slices_spent, .. }: LevelPosition,
    ) -> (usize, i64) {
        if self.has_fixed_levels {
            (level, 0)
        } else if slices_spent + 1 >= self.allotment[level] {
            ((level + 1).min(self.waiting.lowest()), 0)
        } else {
            (level, slices_spent + 1)
        }
    }

    /// Adds `item` to `level` if that is an SJF level, and otherwise returns it.
    fn push_if_sjf(&mut self, level: usize, item: Item) -> Option<Item> {
        let Some((_, tasks)) =
            self.sjf_levels.iter_mut().find(|(sjf_level, _)| *sjf_level == level)
        else {
            return Some(item);
        };
        // A task's `mark` stores its encoded position, and `unspent` is the rest of its slice.
        let mark = LevelPosition { level, slices_spent: 0, turn: 0 }.to_mark();
        tasks.push_by_arrival(
            item.remaining.0 as i64,
            Item { mark, unspent: Duration::ZERO, ..item },
        );
        None
    }

    /// Returns the index in `sjf_levels` of the level that runs next, if it is an SJF level.
    fn next_sjf_level(&self) -> Option<usize> {
        let index = self.sjf_levels.iter().position(|(_, tasks)| tasks.len() > 0)?;
        let (sjf_level, _) = &self.sjf_levels[index];
        let is_higher = |other: &Item| *sjf_level < self.position_of(other).level;
        self.waiting.first().is_none_or(is_higher).then_some(index)
    }

    /// Returns the task's position, clamped to an existing level because another leader may have
    /// written the mark.
    fn position_of(&self, item: &Item) -> LevelPosition {
        let position = LevelPosition::from_item(item);
        let level =
            if self.has_fixed_levels { item.priority.max(1) as usize - 1 } else { position.level };
        LevelPosition { level: level.min(self.waiting.lowest()), ..position }
    }
}

impl QueueDiscipline for Mlfq {
    fn enqueue(&mut self, _now: Time, item: Item, reason: EnqueueReason) {
        let mut position = self.position_of(&item);
        if self.disciplines[position.level] != LevelDiscipline::RoundRobin {
            position.slices_spent = 0;
        }
        let (level, spent) = match reason {
            EnqueueReason::Arrived if !self.has_fixed_levels => (0, 0),
            EnqueueReason::Expired => self.after_slice(position),
            _ => (position.level, position.slices_spent),
        };
        let Some(item) = self.push_if_sjf(level, item) else { return };
        match reason {
            EnqueueReason::Preempted if !self.preempted_to_back => {
                self.waiting.put_back(Item { mark: position.to_mark(), ..item });
            }
            EnqueueReason::Unblocked if self.io_returns_to_front => {
                self.waiting.push_front(level, spent, item)
            }
            EnqueueReason::Unblocked => self.waiting.push_back(level, spent, item),
            _ => self.waiting.push_back(level, spent, Item { unspent: Duration::ZERO, ..item }),
        }
    }

    fn peek(&mut self, _now: Time) -> Option<&Item> {
        self.next_sjf_level().map_or(self.waiting.first(), |index| {
            let (_, tasks) = &self.sjf_levels[index];
            tasks.first()
        })
    }

    fn dequeue(&mut self, _now: Time) -> Option<Item> {
        let Some(index) = self.next_sjf_level() else { return self.waiting.pop() };
        let (_, tasks) = &mut self.sjf_levels[index];
        let item = tasks.pop()?;
        Some(Item {
            mark: LevelPosition { slices_spent: RUNNING, ..LevelPosition::from_item(&item) }
                .to_mark(),
            ..item
        })
    }

    fn find(&mut self, task: TaskId) -> Option<Item> {
        self.waiting
            .find(task)
            .or_else(|| self.sjf_levels.iter_mut().find_map(|(_, tasks)| tasks.find(task)))
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        self.waiting
            .remove(task)
            .or_else(|| self.sjf_levels.iter_mut().find_map(|(_, tasks)| tasks.remove(task)))
    }

    fn len(&self) -> usize {
        self.waiting.len() + self.sjf_levels.iter().map(|(_, tasks)| tasks.len()).sum::<usize>()
    }

    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        let sjf_items =
            self.sjf_levels.iter().flat_map(|(_, tasks)| tasks.iter().map(|waiting| &waiting.item));
        self.waiting.iter().chain(sjf_items).any(predicate)
    }

    fn key(&self, _now: Time, item: &Item) -> i64 {
        let position = self.position_of(item);
        match self.disciplines[position.level] {
            // A running task gets the smallest key of its level, so that no task of that level
            // preempts it.
            LevelDiscipline::Sjf if position.slices_spent == RUNNING => {
                LevelPosition { turn: 0, ..position }.key()
            }
            LevelDiscipline::Sjf => {
                LevelPosition { turn: (item.remaining.0 as i64).min(TURN_MAX), ..position }.key()
            }
            _ => position.key(),
        }
    }

    fn preemptive(&self) -> bool {
        true
    }

    fn slice(&self, item: &Item) -> Option<Duration> {
        let level = self.position_of(item).level;
        let slice = if item.unspent.is_zero() { self.quantum[level] } else { item.unspent };
        (self.disciplines[level] == LevelDiscipline::RoundRobin).then_some(slice)
    }

    /// Returns `true`: a task is requeued at the end of its slice even if no other task waits.
    fn requeues_alone(&self) -> bool {
        true
    }

    fn arrival_first(&self) -> bool {
        self.arrival_first
    }

    fn block(&self, item: &mut Item) {
        let mut position = self.position_of(item);
        let is_slice_used_up = item.unspent.is_zero()
            && self.disciplines[position.level] == LevelDiscipline::RoundRobin;
        if self.io_resets_allotment {
            position.slices_spent = 0;
            item.unspent = Duration::ZERO;
        }
        if is_slice_used_up {
            (position.level, position.slices_spent) = self.after_slice(position);
        }
        item.mark = position.to_mark();
    }

    fn next_boost(&self, now: Time) -> Option<Time> {
        let period = self.boost_period.0;
        (period > 0).then(|| Time((now.0 / period).saturating_add(1).saturating_mul(period)))
    }

    fn boost(&mut self) {
        for (level, tasks) in &mut self.sjf_levels {
            while let Some(item) = tasks.pop() {
                self.waiting.push_back(*level, 0, item);
            }
        }
        self.shifts = self.waiting.boost_all();
        while self.disciplines[0] == LevelDiscipline::Sjf
            && let Some(item) = self.waiting.pop()
        {
            self.push_if_sjf(0, item);
        }
    }

    fn boosted(&self, item: &mut Item) {
        let shift = self.shifts.get(self.position_of(item).level).copied().unwrap_or(0);
        *item = boosted_item(item, shift);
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

    #[test]
    fn long_task_is_demoted_and_a_short_arrival_runs_at_once() {
        // `gantt` takes each job as `arrival,work`.
        let policy = r#"{"mlfq": {"quantum": "10us"}}"#;
        assert_eq!(gantt(policy, "0,180 100,20"), "P1 0-100 P2 100-120 P1 120-200");
    }

    #[test]
    fn quanta_and_allotments_are_those_of_the_level() {
        let policy = r#"{"mlfq": {"quantum": ["1us", "2us", "4us"], "allotment": [2, 1, 1]}}"#;
        assert_eq!(
            gantt(policy, "0,8 0,8"),
            "P1 0-1 P2 1-2 P1 2-3 P2 3-4 P1 4-6 P2 6-8 P1 8-12 P2 12-16"
        );
    }

    #[test]
    fn a_preempted_task_keeps_the_head_of_its_level_and_the_rest_of_its_slice() {
        let policy = r#"{"mlfq": {"num_queues": 2, "quantum": ["2us", "4us"]}}"#;
        assert_eq!(
            gantt(policy, "0,7 0,7 5,1"),
            "P1 0-2 P2 2-4 P1 4-5 P3 5-6 P1 6-9 P2 9-13 P1 13-14 P2 14-15"
        );
    }

    #[test]
    fn in_the_408_exam_a_preempted_task_goes_to_the_back_and_gets_a_fresh_slice() {
        let policy = r#"{"mlfq": {"quantum": ["1us", "2us", "4us"], "preempted_to_back": true}}"#;
        assert_eq!(
            gantt(policy, "0,8 1,4 5,1"),
            "P1 0-1 P2 1-2 P1 2-4 P2 4-5 P3 5-6 P2 6-8 P1 8-13"
        );
    }

    #[test]
    fn a_level_may_run_the_shortest_task_first() {
        // 408 exam, 2019, question 27: the mean wait is 15.
        let policy = r#"{"mlfq": {"num_queues": 2, "quantum": "10us", "sjf_levels": [2]}}"#;
        assert_eq!(gantt(policy, "0,30 0,20"), "P1 0-10 P2 10-30 P1 30-50");
    }

    #[test]
    fn a_boost_raises_the_tasks_of_a_level_of_shortest_first() {
        let policy =
            r#"{"mlfq": {"num_queues": 2, "quantum": "1us", "sjf_levels": [2], "boost": "4us"}}"#;
        assert_eq!(gantt(policy, "0,6 0,5"), "P1 0-1 P2 1-5 P1 5-6 P2 6-7 P1 7-11");
    }

    #[test]
    fn an_arrival_at_the_end_of_a_slice_queues_behind_the_task_whose_slice_ended() {
        let policy = r#"{"mlfq": {"num_queues": 1, "quantum": "2us"}}"#;
        assert_eq!(gantt(policy, "0,4 2,2"), "P1 0-4 P2 4-6");
    }

    #[test]
    fn a_boost_raises_the_lowest_level_first() {
        // At time 5, P1 is alone on the lowest level and P2 runs on the middle one.
        let policy = r#"{"mlfq": {"quantum": ["1us", "2us", "9us"], "boost": "5us"}}"#;
        assert_eq!(gantt(policy, "0,7 3,4"), "P1 0-3 P2 3-5 P1 5-6 P2 6-7 P1 7-9 P2 9-10 P1 10-11");
    }

    #[test]
    fn stay_prevents_demotion_of_a_task_with_frequent_io() {
        let jobs = "0,9,i1:2 0,12";
        let without_stay = r#"{"mlfq": {"num_queues": 2, "quantum": "2us"}}"#;
        let with_stay = r#"{"mlfq": {"num_queues": 2, "quantum": "2us", "stay": true}}"#;
        // P1's second burst uses up its slice, so it is demoted to P2's level and has to wait for
        // P2's slices to end.
        assert_eq!(
            gantt(without_stay, jobs),
            "P1 0-1 P2 1-3 P1 3-4 P2 4-8 P1 8-9 P2 9-13 P1 13-14 P2 14-16 P1 16-17 P1 19-20 P1 22-23 P1 25-26 P1 28-29"
        );
        assert_eq!(
            gantt(with_stay, jobs),
            "P1 0-1 P2 1-3 P1 3-4 P2 4-6 P1 6-7 P2 7-9 P1 9-10 P2 10-12 P1 12-13 P2 13-15 P1 15-16 P2 16-18 P1 18-19 P1 21-22 P1 24-25"
        );
    }
}
