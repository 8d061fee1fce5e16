//! Longest processing time first: whenever a worker is free, the waiting task with the most work
//! runs to completion.
//!
//! Graham, *Bounds on Multiprocessing Timing Anomalies* (1969): with all tasks at hand in one
//! central queue for m equal workers, the makespan is within a factor of 4/3 − 1/(3m) of the
//! shortest possible time. Ties go to the earlier arrival, then to the lower id. With one worker it
//! is the worst order for the mean wait.
//!
//! With `preempt_every` the discipline is longest remaining time first (LRTF): after each such
//! interval the running task competes again with the work that it has left, and has no advantage in
//! a tie. Without an interval, two tasks of equal length would take turns without end.

use super::QueueDiscipline;
use super::keyed_queue::KeyedQueue;
use switchyard_base::clock::{Duration, LONGEST_MICROS};
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "lpt",
    name: "Longest processing time first",
    summary: "Runs the task with the most work first, so that short ones even out the end: a near-optimal makespan, but short tasks wait.",
    source: "Graham: Bounds on Multiprocessing Timing Anomalies (1969)",
    measure: ScoreUnit::Longest, // The unit of the queue's sort key.
    params: &[Param {
        key: "preempt_every",
        help: "Interval after which the task with the most work left is chosen anew (LRTF); 0 never.",
        kind: ParamKind::Duration {
            min: Duration::ZERO,
            max: Duration(LONGEST_MICROS),
            default: Duration::ZERO,
        },
    }],
    build: |values| {
        let interval = values.by_key(ENTRY.params).duration("preempt_every");
        if !interval.is_zero() {
            return KeyedQueue::with_slice(|item| -(item.remaining.0 as i64), interval);
        }
        let is_preemptive = false;
        KeyedQueue::boxed(|item| -(item.work.0 as i64), is_preemptive)
    },
};

#[cfg(test)]
mod tests {
    use crate::queue::worker_harness::gantt;

    #[test]
    fn with_preemption_the_longest_remainder_runs_and_the_lower_id_wins_a_tie() {
        let policy = r#"{"lpt": {"preempt_every": "1us"}}"#;
        assert_eq!(gantt(policy, "0,2 0,4"), "P2 0-2 P1 2-3 P2 3-4 P1 4-5 P2 5-6");
    }

    #[test]
    fn the_longest_waiting_task_runs_to_its_end() {
        // Each job is `arrival,work`.
        assert_eq!(gantt("lpt", "0,6 0,8 1,9 0,8"), "P2 0-8 P3 8-17 P4 17-25 P1 25-31");
    }
}
