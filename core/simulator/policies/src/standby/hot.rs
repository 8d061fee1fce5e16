//! Hot standby, or active failover: the spare runs in lockstep with the primary and gets no tasks
//! of its own.
//!
//! Trivedi, chapter 8. The spare fails as often and costs as much as a working unit.
//! A failover takes the time to detect the failure and loses nothing.

use super::{Spare, TRIVEDI_CITATION, takeover_param};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<Spare> = Entry {
    key: "hot",
    name: "Hot standby (active failover)",
    summary: "Keeps spares in step with the primary: they take over once the failure is noticed and lose nothing, at the full price.",
    source: TRIVEDI_CITATION,
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[takeover_param(3_000)],
    build: |values| {
        Box::new(Spare {
            takeover: values.by_key(ENTRY.params).duration("takeover"),
            ..Spare::default()
        })
    },
};

#[cfg(test)]
mod tests {
    use crate::{standby::Standby, testing::build_policy};
    use switchyard_base::clock::Time;

    #[test]
    fn failover_loses_no_writes() {
        let spare = build_policy::<Standby>("hot");
        assert_eq!(spare.data_loss(Time(4_000_000_000)).as_secs_f64(), 0.0);
        let relative_idle_failure_rate = spare.wear;
        assert_eq!(relative_idle_failure_rate, 1.0);
        assert!(!spare.serves);
    }
}
