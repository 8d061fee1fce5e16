//! Conservative backfilling: every waiting task gets a reservation on arrival, and a later one may
//! jump ahead if that delays no reservation.
//!
//! Feitelson and Mu'alem Weil, *Utilization and Predictability in Scheduling the IBM SP2 with
//! Backfilling* (1998). When tasks end earlier than predicted, those that wait move forward in the
//! order of arrival, never back. No task starts later than it was first promised, as long as none
//! outlives its prediction. The price: fewer gaps are filled than by EASY backfilling.
//! `reservations` bounds how many tasks get a reservation, as in Maui's reservation depth; a plan
//! for n tasks takes about n² steps.

use super::QueueDiscipline;
use super::backfill::Backfill;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "conservative",
    name: "Conservative backfilling",
    summary: "Reserves a start time for every task on arrival; later tasks fill gaps only if they delay no reservation.",
    source: "Feitelson, Mu'alem Weil: Utilization and Predictability in Scheduling the IBM SP2 with Backfilling (1998)",
    measure: ScoreUnit::Time, // The unit of the queue's sort key.
    params: &[Param {
        key: "reservations",
        help: "Number of waiting tasks with a reservation: 1 is EASY backfilling, more fill fewer gaps.",
        kind: ParamKind::Integer { min: 1, max: 1_000_000, default: 1_000_000 },
    }],
    build: |values| Backfill::boxed(values.by_key(ENTRY.params).integer("reservations") as usize),
};

#[cfg(test)]
mod tests {
    use crate::queue::machine_harness::{gantt, reserved_starts};

    #[test]
    fn every_task_has_a_reservation() {
        // The machine has 4 processors. A job is `arrival,work`, then `c` with its processors and
        // optionally `e` with its predicted work.
        assert_eq!(
            reserved_starts("conservative", 4, "0,10,c3 1,5,c2 2,9,c2 3,12,c1"),
            [Some(10), Some(10), Some(15)]
        );
    }

    #[test]
    fn early_completion_never_delays_a_reservation() {
        // J3 is reserved at 10, and J4 from 4 to 10. J1 ends at 2 instead of 10. Replanning in
        // arrival order would run J3 from 4 to 9 and J4 only then; instead J4 moves to 2, then J3
        // to 8.
        let jobs = "0,2,c1,e10 0,4,c1 0,5,c2 0,6,c1";
        assert_eq!(reserved_starts("conservative", 2, jobs), [Some(10), Some(4)]);
        assert_eq!(gantt("conservative", 2, jobs), "J1 0-2 J2 0-4 J4 2-8 J3 8-13");
    }

    #[test]
    fn one_reservation_matches_easy_backfilling() {
        let one_reservation = r#"{"conservative": {"reservations": 1}}"#;
        for jobs in [
            "0,10,c3 1,5,c2 2,9,c2 3,12,c1",
            "0,10,c2 1,5,c4 2,8,c2 2,9,c1",
            "0,2,c1,e10 0,4,c1 0,5,c2 0,6,c1",
        ] {
            assert_eq!(gantt(one_reservation, 4, jobs), gantt("easy", 4, jobs));
        }
    }
}
