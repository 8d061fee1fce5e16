//! Quarantine: a task that was running on `strikes` workers when they were lost is not dispatched
//! again.
//!
//! Dean and Ghemawat, *MapReduce* (2004), section 4.6, skip such records. The rule limits how often
//! a task is requeued. A harmless task that shares its workers with a poisonous one may be caught
//! too.

use super::{Context, Healer, Remedy, Signal};
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Healer> = Entry {
    key: "quarantine",
    name: "Quarantine",
    summary: "Stops requeueing a task that keeps crashing workers: one request fails instead of the whole cluster.",
    source: "Dean, Ghemawat: MapReduce (2004), section 4.6",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[Param::integer("strikes", 1, 1_000, 2, "Workers lost before a task is quarantined.")],
    build: |values| Box::new(Quarantine(values.by_key(ENTRY.params).count("strikes"))),
};

#[derive(Clone)]
/// The quarantine rule, holding the value of `strikes`.
struct Quarantine(u32);

impl Healer for Quarantine {
    fn on(&mut self, cx: &mut Context, signal: Signal) {
        if let Signal::Lost { task, times: workers_lost } = signal
            && workers_lost >= self.0
        {
            cx.remedies.push(Remedy::Quarantine { task, times: workers_lost });
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::heal::{Signal, remedy_log};
    use switchyard_base::ids::TaskId;

    #[test]
    fn the_first_loss_is_forgiven() {
        let losses = [1, 2].map(|times| (times.into(), Signal::Lost { task: TaskId(0), times }));
        // The losses occur at seconds 1 and 2. The log has the second and name of each action
        // taken.
        assert_eq!(remedy_log("quarantine", &losses), "2 Quarantine");
    }
}
