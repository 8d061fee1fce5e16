//! Shortest job first: whenever a worker is free, the waiting task with the least work runs to
//! completion.
//!
//! Silberschatz, Galvin and Gagne, *Operating System Concepts*, chapter 5; Stallings calls it
//! shortest process next. Ties go to the earlier arrival, then to the lower ID. A task's work comes
//! from the active predictor, which by default knows it exactly.

use super::QueueDiscipline;
use super::keyed_queue::{KeyedQueue, NEXT_BURST};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "sjf",
    name: "Shortest job first",
    summary: "Runs the task with the least work, to its end: the smallest mean wait without preemption when all tasks arrive together, but long tasks may starve.",
    source: "Silberschatz, Galvin, Gagne: Operating System Concepts, ch. 5",
    measure: ScoreUnit::Duration, // The unit of the queue's sort key.
    params: &[NEXT_BURST],
    build: |values| {
        let is_preemptive = false;
        // With `next_burst`, the sort key is the task's next CPU burst instead of all its work.
        if values.by_key(ENTRY.params).flag("next_burst") {
            KeyedQueue::by_next_burst(is_preemptive)
        } else {
            KeyedQueue::boxed(|item| item.work.0 as i64, is_preemptive)
        }
    },
};

#[cfg(test)]
mod tests {
    use crate::queue::worker_harness::gantt;

    #[test]
    fn the_shortest_waiting_task_runs_to_its_end() {
        // Each job is `arrival,work`, and the result is the Gantt chart as text.
        assert_eq!(gantt("sjf", "0,6 0,8 0,7 0,3"), "P4 0-3 P1 3-9 P3 9-16 P2 16-24");
        assert_eq!(gantt("sjf", "0,8 1,4 2,9 3,5"), "P1 0-8 P2 8-12 P4 12-17 P3 17-26");
    }

    #[test]
    fn ties_go_to_the_earlier_arrival_then_to_the_lower_id() {
        assert_eq!(gantt("sjf", "0,5 2,3 1,3 2,3"), "P1 0-5 P3 5-8 P2 8-11 P4 11-14");
    }
}
