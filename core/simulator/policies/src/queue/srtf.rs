//! Shortest remaining time first: the task with the least work left runs, at every moment.
//!
//! Schrage, *A Proof of the Optimality of the Shortest Remaining Processing Time Discipline*
//! (1968): no discipline has a smaller mean turnaround on one worker. An arrival preempts only when
//! its work is strictly less than what is left of the running task; a preempted task is requeued by
//! its remaining work. Ties go to the earlier arrival, then to the lower ID. A task's work comes
//! from the active predictor, which by default knows it exactly.

use super::QueueDiscipline;
use super::keyed_queue::{KeyedQueue, NEXT_BURST};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "srtf",
    name: "Shortest remaining time first",
    summary: "Runs the task with the least work left, preempting for a shorter arrival: the smallest possible mean turnaround time, but long tasks may starve.",
    source: "Schrage: A Proof of the Optimality of the Shortest Remaining Processing Time Discipline (1968)",
    measure: ScoreUnit::Duration, // The unit of the queue's sort key.
    params: &[NEXT_BURST],
    build: |values| {
        let preemptive = true;
        if values.by_key(ENTRY.params).flag("next_burst") {
            // Order by what is left of the current CPU burst, up to the task's next I/O.
            KeyedQueue::by_next_burst(preemptive)
        } else {
            KeyedQueue::boxed(|item| item.remaining.0 as i64, preemptive)
        }
    },
};

#[cfg(test)]
mod tests {
    use crate::queue::worker_harness::gantt;

    #[test]
    fn a_shorter_arrival_takes_over() {
        // Each job is `arrival,work`, and the jobs are called P1, P2, ... in this order.
        assert_eq!(gantt("srtf", "0,8 1,4 2,9 3,5"), "P1 0-1 P2 1-5 P4 5-10 P1 10-17 P3 17-26");
    }

    #[test]
    fn a_tie_does_not_cost_a_switch() {
        assert_eq!(gantt("srtf", "0,5 2,3"), "P1 0-5 P2 5-8");
    }

    #[test]
    fn a_preempted_task_goes_before_a_later_one_with_as_much_left() {
        assert_eq!(gantt("srtf", "0,5 1,1 1,4"), "P1 0-1 P2 1-2 P1 2-6 P3 6-10");
    }
}
