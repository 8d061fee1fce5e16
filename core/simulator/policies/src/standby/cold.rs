//! Cold standby: the spare is switched off until it is needed.
//!
//! Trivedi, chapter 8. The spare does not fail while it waits.
//! It has to start and restore the last backup, and the writes since then are lost.

use super::{Spare, TRIVEDI_CITATION, takeover_param};
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<Spare> = Entry {
    key: "cold",
    name: "Cold standby",
    summary: "Keeps spares switched off: cheap and free of wear, but failover is slow and loses the writes since the last backup.",
    source: TRIVEDI_CITATION,
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[
        takeover_param(600_000),
        Param::millis("backup", 0, 3_600_000, "The time between two backups."),
        Param::real("cost", 0.0, 1.0, 0.1, "Cost of an idle spare, as a share of its price."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Spare {
            takeover: values.duration("takeover"),
            backup: values.duration("backup"),
            cost: values.real("cost"),
            // The failure rate while idle, relative to a working node.
            wear: 0.0,
            ..Spare::default()
        })
    },
};

#[cfg(test)]
mod tests {
    use crate::{standby::Standby, testing::build_policy};
    use switchyard_base::clock::Time;

    #[test]
    fn failover_loses_the_writes_since_the_hourly_backup() {
        let spare = build_policy::<Standby>("cold");
        assert_eq!(spare.data_loss(Time(4_000_000_000)).as_secs_f64(), 400.0);
        // `wear` is the failure rate of an idle spare, relative to a working unit.
        assert_eq!(spare.wear, 0.0);
        assert!(!spare.serves);
    }
}
