//! Warm standby: the spare runs idle and replicates the primary with a lag.
//!
//! Trivedi, chapter 8. The spare fails less often than a working unit.
//! A failover loses the writes that were not yet replicated.

use super::{Spare, TRIVEDI_CITATION, takeover_param};
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<Spare> = Entry {
    key: "warm",
    name: "Warm standby",
    summary: "Keeps spares running a little behind: they take over soon, and lack the last few writes.",
    source: TRIVEDI_CITATION,
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[
        takeover_param(30_000),
        Param::millis("lag", 0, 5_000, "Replication lag of a spare."),
        Param::real("cost", 0.0, 1.0, 0.5, "Cost of an idle spare, as a share of its price."),
        Param::real(
            "wear",
            0.0,
            1.0,
            0.2,
            "Failure rate of an idle spare, relative to a working unit.",
        ),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Spare {
            takeover: values.duration("takeover"),
            lag: values.duration("lag"),
            cost: values.real("cost"),
            wear: values.real("wear"),
            ..Spare::default()
        })
    },
};

#[cfg(test)]
mod tests {
    use crate::{standby::Standby, testing::build_policy};
    use switchyard_base::clock::Time;

    #[test]
    fn failover_loses_the_replication_lag() {
        let spare = build_policy::<Standby>("warm");
        assert_eq!(spare.data_loss(Time(4_000_000_000)).as_secs_f64(), 5.0);
        // `wear` is the failure rate of an idle spare, relative to a working unit.
        assert_eq!(spare.wear, 0.2);
        assert!(!spare.serves);
    }
}
