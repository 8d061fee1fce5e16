//! Active-active: all redundant units (workers) serve, and the service is up while enough of them
//! are.
//!
//! Trivedi, chapter 8, calls this k out of n. There is no failover.
//! A write counts when all units that are up have it, so none is lost.

use super::{Spare, TRIVEDI_CITATION};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<Spare> = Entry {
    key: "active_active",
    name: "Active-active",
    summary: "Lets every unit serve: needs no failover, and the spare capacity shortens the queues.",
    source: TRIVEDI_CITATION,
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[],
    build: |_| Box::new(Spare { serves: true, ..Spare::default() }),
};

#[cfg(test)]
mod tests {
    use crate::{standby::Standby, testing::build_policy};
    use switchyard_base::clock::Time;

    #[test]
    fn spares_serve() {
        let spare = build_policy::<Standby>("active_active");
        assert_eq!(spare.data_loss(Time(4_000_000_000)).as_secs_f64(), 0.0);
        let relative_failure_rate = spare.wear;
        assert_eq!(relative_failure_rate, 1.0);
        assert!(spare.serves);
    }
}
