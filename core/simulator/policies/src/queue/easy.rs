//! EASY backfilling: the first waiting task gets a reservation, and a later one may jump ahead if
//! that does not delay it.
//!
//! Lifka, *The ANL/IBM SP Scheduling System* (1995); Mu'alem and Feitelson (2001) for the name and
//! the analysis. Tasks need several processors and wait in the order of arrival. First come, first
//! served lets processors idle while the first waits for enough of them; here any task that fits
//! meanwhile runs, provided it is predicted to be done by the start that the first was promised, or
//! leaves enough free then. Tasks further behind are promised nothing and may be overtaken. With
//! several nodes the reservation is on the one where it begins earliest, ties going to the lowest.
//!
//! Task lengths come from the active predictor. A task that runs longer than predicted keeps
//! running, and the first task starts later than promised. Killing such a task, as some systems do,
//! is not modelled.

use super::QueueDiscipline;
use super::backfill::Backfill;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "easy",
    name: "EASY backfilling",
    summary: "First come, first served for parallel tasks, but a later task may fill a gap if it does not delay the first task's reservation.",
    source: "Lifka: The ANL/IBM SP Scheduling System (1995)",
    measure: ScoreUnit::Time, // The unit of the queue's sort key.
    params: &[],
    // Only one task has a reservation.
    build: |_| Backfill::boxed(1),
};

#[cfg(test)]
mod tests {
    // A job is written as `arrival,work`, then `c` with its processors and optionally `e` with its
    // estimated work.
    use crate::queue::machine_harness::{gantt, reserved_starts};

    #[test]
    fn a_short_task_fills_the_gap_before_the_first() {
        // Only 2 of the 4 processors are free until 10, and the head of the queue needs all of
        // them.
        assert_eq!(gantt("fcfs", 4, "0,10,c2 1,5,c4 2,8,c2"), "J1 0-10 J2 10-15 J3 15-23");
        assert_eq!(gantt("easy", 4, "0,10,c2 1,5,c4 2,8,c2"), "J1 0-10 J3 2-10 J2 10-15");
        assert_eq!(gantt("easy", 4, "0,10,c2 1,5,c4 2,9,c2"), "J1 0-10 J2 10-15 J3 15-24");
    }

    #[test]
    fn long_task_may_run_alongside_the_reservation() {
        assert_eq!(gantt("easy", 4, "0,10,c2 1,5,c3 2,30,c1"), "J1 0-10 J3 2-32 J2 10-15");
    }

    #[test]
    fn only_the_head_of_the_queue_has_a_reservation() {
        // J3 could run at 10 alongside J2, but J4 jumps ahead and delays it until 15.
        let jobs = "0,10,c3 1,5,c2 2,9,c2 3,12,c1";
        assert_eq!(gantt("easy", 4, jobs), "J1 0-10 J4 3-15 J2 10-15 J3 15-24");
        assert_eq!(gantt("conservative", 4, jobs), "J1 0-10 J2 10-15 J3 10-19 J4 15-27");
        assert_eq!(reserved_starts("easy", 4, jobs), [Some(10), None]);
    }

    #[test]
    fn a_task_that_outlives_its_prediction_delays_the_first() {
        // J1 is estimated at 4 and takes 10. From 4 on it is expected to end imminently, so no task
        // can backfill ahead of J2.
        assert_eq!(
            gantt("easy", 4, "0,10,c2,e4 1,5,c4 2,2,c2 5,3,c2"),
            "J1 0-10 J3 2-4 J2 10-15 J4 15-18"
        );
    }
}
