//! Longest processing time first: whenever a worker is free, the waiting task with the most work
//! runs to completion.
//!
//! Graham, *Bounds on Multiprocessing Timing Anomalies* (1969): with all tasks at hand in one
//! central queue for m equal workers, the makespan is within a factor of 4/3 − 1/(3m) of the
//! shortest possible time. Ties go to the earlier arrival, then to the lower id. With one worker it
//! is the worst order for the mean wait.

use super::QueueDiscipline;
use super::keyed_queue::KeyedQueue;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "lpt",
    name: "Longest processing time first",
    summary: "Runs the task with the most work first, so that short ones even out the end: a near-optimal makespan, but short tasks wait.",
    source: "Graham: Bounds on Multiprocessing Timing Anomalies (1969)",
    measure: ScoreUnit::Longest, // The unit of the queue's sort key.
    params: &[],
    build: |_| {
        let is_preemptive = false;
        KeyedQueue::boxed(|item| -(item.work.0 as i64), is_preemptive)
    },
};

#[cfg(test)]
mod tests {
    use crate::queue::worker_harness::gantt;

    #[test]
    fn the_longest_waiting_task_runs_to_its_end() {
        // Each job is `arrival,work`.
        assert_eq!(gantt("lpt", "0,6 0,8 1,9 0,8"), "P2 0-8 P3 8-17 P4 17-25 P1 25-31");
    }
}
