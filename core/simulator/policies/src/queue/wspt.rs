//! Weighted shortest processing time: the task with the least work per unit of weight runs to
//! completion.
//!
//! Smith, *Various Optimizers for Single-Stage Production* (1956): on one worker with all tasks
//! available, no order has a smaller weighted sum of completion times. The key is work divided by
//! weight; ties go to the earlier arrival, then to the lower ID. With `preemptive` the remaining
//! work is used, and an arrival with a strictly smaller ratio preempts. With equal weights that is
//! shortest remaining time first.

use super::keyed_queue::KeyedQueue;
use super::{Item, QueueDiscipline};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "wspt",
    name: "Weighted shortest processing time",
    summary: "Runs the task with the least work per unit of weight: the smallest weighted mean completion time when all tasks arrive together.",
    source: "Smith: Various Optimizers for Single-Stage Production (1956)",
    measure: ScoreUnit::PerWeight, // The unit of the queue's sort key.
    params: &[Param {
        key: "preemptive",
        help: "Whether a task with less remaining work per weight preempts a running task.",
        kind: ParamKind::Flag { default: false },
    }],
    build: |values| {
        if values.by_key(ENTRY.params).flag("preemptive") {
            KeyedQueue::boxed(|task| per_weight(task.remaining, task), true)
        } else {
            KeyedQueue::boxed(|task| per_weight(task.work, task), false)
        }
    },
};

/// Returns `work` per unit of weight in thousandths of a microsecond, so that only ratios closer
/// than that tie.
fn per_weight(work: Duration, task: &Item) -> i64 {
    i64::try_from(u128::from(work.0) * 1_000 / u128::from(task.weight.max(1))).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use crate::queue::worker_harness::gantt;

    #[test]
    fn the_least_work_for_its_weight_runs_first() {
        // A job is `arrival,work,wWEIGHT`. The Gantt chart names the jobs P1, P2, ... in this
        // order.
        let jobs = "0,7,w3 0,9,w4 0,6,w6 0,1,w9 0,7,w2 0,2,w4 0,1,w9";
        assert_eq!(gantt("wspt", jobs), "P4 0-1 P7 1-2 P6 2-4 P3 4-10 P2 10-19 P1 19-26 P5 26-33");
    }

    #[test]
    fn equal_ratios_go_to_the_earlier_arrival() {
        assert_eq!(gantt("wspt", "0,1,w3 0,2,w6 0,3,w9 0,1,w1"), "P1 0-1 P2 1-3 P3 3-6 P4 6-7");
    }

    #[test]
    fn smaller_ratio_preempts_when_preemptive() {
        let policy = r#"{"wspt": {"preemptive": true}}"#;
        assert_eq!(gantt(policy, "0,9,w1 2,6,w2 3,1,w1"), "P1 0-2 P2 2-3 P3 3-4 P2 4-9 P1 9-16");
        assert_eq!(gantt("wspt", "0,9,w1 2,6,w2 3,1,w1"), "P1 0-9 P3 9-10 P2 10-16");
    }
}
