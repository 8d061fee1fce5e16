//! Highest response ratio next: the task with the largest (wait + work) / work runs to completion.
//!
//! Brinch Hansen, *An Analysis of Response Ratio Scheduling* (1971). At each decision the ratio of
//! a waiting task is (time waited + length) / length. It starts at 1 and grows, fastest for short
//! tasks, so short ones are preferred and none starves. Time waited is what has passed since the
//! task's arrival less the time that it ran or did I/O. Ties go to the earlier arrival, then to the
//! lower ID. The length comes from the active predictor, and is that on a worker of speed 1: any
//! other speed gives the same order. There is no preemption.
//!
//! Some courses count I/O as waiting. With `io_counts_as_waiting`, time waited is the time since
//! the arrival less the work done, which assumes a worker of speed 1.

use super::kinetic::{KineticOrder, KineticTournament};
use super::{EnqueueReason, Item, QueueDiscipline};
use std::cmp::Ordering;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{Resources, TaskId};
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "hrrn",
    name: "Highest response ratio next",
    summary: "Runs the task with the highest (wait + work) / work: short tasks go first, and long ones rise as they wait.",
    source: "Brinch Hansen: An Analysis of Response Ratio Scheduling (1971)",
    measure: ScoreUnit::ResponseRatio, // The unit of the queue's sort key.
    params: &[Param {
        key: "io_counts_as_waiting",
        help: "Whether the wait is the time since arrival minus the work done, which includes I/O.",
        kind: ParamKind::Flag { default: false },
    }],
    build: |values| {
        let io_counts_as_waiting = values.by_key(ENTRY.params).flag("io_counts_as_waiting");
        Box::new(Hrrn { io_counts_as_waiting, ..Hrrn::new() })
    },
};

#[derive(Clone)]
struct Hrrn {
    /// A tournament tree that repeats a comparison only when its result may have changed with time.
    waiting: KineticTournament<ResponseRatioOrder>,
    /// A lower bound on the demand of every waiting task.
    min_demand: Resources,
    io_counts_as_waiting: bool,
}

impl Hrrn {
    fn new() -> Self {
        Self {
            waiting: KineticTournament::new(ResponseRatioOrder),
            min_demand: Resources::default(),
            io_counts_as_waiting: false,
        }
    }
}

/// The order by response ratio. Ratios are linear in time, so two of them cross at most once.
#[derive(Clone)]
struct ResponseRatioOrder;

impl KineticOrder for ResponseRatioOrder {
    /// Returns whether `a` goes before `b`, and the earliest time at which that may change.
    fn precedes(&self, now: Time, a: &Item, b: &Item) -> (bool, Time) {
        let a_is_first = compare(now, a, b).is_lt();
        (a_is_first, if a_is_first { overtake_time(now, b, a) } else { overtake_time(now, a, b) })
    }
}

/// Returns the earliest time at which `trailing` may overtake `leading`. A ratio grows at the rate
/// 1 / length, so they meet at the t where (t − s) · length' = (t − s') · length, with s the time
/// from which a task counts as waiting.
fn overtake_time(now: Time, trailing: &Item, leading: &Item) -> Time {
    let waits_from = |item: &Item| item.arrival + busy_time(item);
    let from = waits_from(trailing);
    let leading_from = waits_from(leading);
    if now < from.max(leading_from) {
        return now + Duration(1); // One of the ratios has not begun to grow.
    }
    if trailing.work.is_zero() || trailing.work >= leading.work {
        return Time::NEVER;
    }
    let product = |from: Time, length: Duration| u128::from(from.0) * u128::from(length.0);
    let lead = product(from, leading.work).saturating_sub(product(leading_from, trailing.work));
    let crossing = lead.div_ceil(u128::from((leading.work - trailing.work).0));
    Time(u64::try_from(crossing).unwrap_or(u64::MAX)).max(now + Duration(1))
}

/// Returns the time that a task has run or done I/O. `Item::mark`, the discipline's private state
/// for the task, holds the difference between that time and the work done.
fn busy_time(item: &Item) -> Duration {
    Duration(item.done.0.saturating_add_signed(item.mark))
}

/// Returns the task's waiting time in microseconds.
fn waited(now: Time, item: &Item) -> u64 {
    now.since(item.arrival).saturating_sub(busy_time(item)).0
}

/// Orders tasks by decreasing response ratio. The comparison is exact, because it cross-multiplies
/// waits and lengths. A task of zero length goes first.
fn compare(now: Time, a: &Item, b: &Item) -> Ordering {
    let cross =
        |item: &Item, other: &Item| u128::from(waited(now, item)) * u128::from(other.work.0);
    let empty = |item: &Item| item.work.is_zero();
    let ratio = match (empty(a), empty(b)) {
        (false, false) => cross(b, a).cmp(&cross(a, b)),
        (a, b) => b.cmp(&a),
    };
    ratio.then(a.arrival.cmp(&b.arrival)).then(a.task.cmp(&b.task))
}

impl QueueDiscipline for Hrrn {
    fn enqueue(&mut self, _now: Time, item: Item, _reason: EnqueueReason) {
        self.min_demand =
            if self.is_empty() { item.demand } else { self.min_demand.min_of_each(item.demand) };
        self.waiting.push(item);
    }

    fn peek(&mut self, now: Time) -> Option<&Item> {
        self.waiting.first(now)
    }

    fn dequeue(&mut self, now: Time) -> Option<Item> {
        self.waiting.pop(now)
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

    /// Returns the negated ratio in thousandths, so that the highest ratio has the smallest key.
    fn key(&self, now: Time, item: &Item) -> i64 {
        let waited = u128::from(waited(now, item));
        let work = u128::from(item.work.0.max(1));
        -i64::try_from((waited + work) * 1_000 / work).unwrap_or(i64::MAX)
    }

    fn ages(&self) -> bool {
        true
    }

    /// Returns the next time at which the head may change, if a smaller task could then start.
    fn next_overtaking(
        &self,
        _now: Time,
        key_to_beat: &dyn Fn(&Resources) -> Option<i64>,
    ) -> Option<Time> {
        key_to_beat(&self.min_demand)?;
        Some(self.waiting.expiry()).filter(|at| *at != Time::NEVER)
    }

    fn tracks_bursts(&self) -> bool {
        true
    }

    fn set_busy_time(&self, item: &mut Item, busy_time: Duration) {
        let not_waiting = if self.io_counts_as_waiting { item.done } else { busy_time };
        item.mark = not_waiting.0 as i64 - item.done.0 as i64;
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::queue::kinetic::tests::{assert_matches_linear_search, random_item};
    use crate::queue::worker_harness::{gantt, queue_item};

    /// Stallings, table 9.5. Each job is `arrival,work`.
    #[test]
    fn the_highest_ratio_runs_to_its_end() {
        assert_eq!(gantt("hrrn", "0,3 2,6 4,4 6,5 8,2"), "P1 0-3 P2 3-9 P3 9-13 P5 13-15 P4 15-20");
    }

    #[test]
    fn ratios_are_compared_exactly() {
        let mut queue = Hrrn::new();
        // 3,000,000 / 3,000,001 is more than 2,999,999 / 3,000,000 by one part in 10¹³.
        queue.enqueue(Time(0), queue_item(0, 1, 3_000_000, 0), EnqueueReason::Arrived);
        queue.enqueue(Time(0), queue_item(1, 0, 3_000_001, 0), EnqueueReason::Arrived);
        assert_eq!(queue.peek(Time(3_000_000)).map(|item| item.task.0), Some(1));
        assert_eq!(queue.key(Time(3_000_000), &queue_item(1, 0, 1_500_000, 0)), -3_000);
    }

    #[test]
    fn a_task_of_no_length_goes_first() {
        assert_eq!(gantt("hrrn", "0,3 1,2 2,0"), "P1 0-3 P3 3-3 P2 3-5");
    }

    #[test]
    fn head_matches_a_linear_search() {
        let linear_search = |now: Time, items: &[Item]| {
            items.iter().min_by(|a, b| compare(now, a, b)).map(|item| item.task)
        };
        for seed in 0..20 {
            let mut queue = Hrrn::new();
            assert_matches_linear_search(seed, &mut queue, random_item, linear_search, |item| {
                Some(item.task)
            });
        }
    }
}
