//! A canary: a new balancer first places a share of the tasks, and is put in force only if these fare no worse than the rest.
//!
//! Beyer et al., *The Site Reliability Workbook*, chapter 16. After `length` it is rolled back if its mean response time or its
//! share of errors is more than `tolerance` times that of the rest, or if either side has no answer to show. Both sides share the
//! workers, so harm that comes only with the full load goes unseen.

use super::{Context, Healer, Remedy, Signal};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::{Entry, Measure, Param};

pub(super) const ENTRY: Entry<dyn Healer> = Entry {
    key: "canary",
    name: "Canary",
    summary: "Tries a new balancer on a share of the tasks and rolls back if they do worse: a bad change harms few tasks, briefly.",
    source: "Beyer et al.: The Site Reliability Workbook, ch. 16",
    measure: Measure::Duration,
    params: &[
        Param::integer("percent", 1, 99, 10, "Percentage of tasks that the new balancer places."),
        Param::millis("length", 1, 30_000, "How long the trial lasts."),
        Param::real("tolerance", 1.0, 1_000.0, 1.2, "Factor by which the canary may do worse."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Canary {
            percent: values.count("percent"),
            length: values.duration("length"),
            tolerance: values.real("tolerance"),
            ..Canary::default()
        })
    },
};

#[derive(Clone, Copy, Default)]
struct Side {
    answers: f64,
    errors: f64,
    micros: f64,
}

#[derive(Clone, Default)]
struct Canary {
    percent: u32,
    length: Duration,
    tolerance: f64,
    ends: Option<Time>,
    /// The baseline, and the canary.
    sides: [Side; 2],
}

impl Healer for Canary {
    fn on(&mut self, cx: &mut Context, signal: Signal) {
        match signal {
            Signal::Change => {
                self.ends = Some(cx.now + self.length);
                self.sides = Default::default();
                cx.remedies.push(Remedy::Trial { percent: self.percent });
            }
            Signal::Answer { ok, took, canary, .. } => {
                let side = &mut self.sides[usize::from(canary)];
                side.answers += 1.0;
                side.errors += f64::from(u8::from(!ok));
                side.micros += took.0 as f64;
            }
            Signal::Due => {
                self.ends = None;
                // A side without answers has means that are no numbers, which fail every comparison.
                let [old, new] = self.sides.map(|side| [side.micros / side.answers, side.errors / side.answers]);
                let [baseline, canary] = [old, new].map(|means| Duration(means[0] as u64));
                cx.remedies.push(if (0..2).all(|figure| new[figure] <= self.tolerance * old[figure]) {
                    Remedy::Promote { canary, baseline }
                } else {
                    Remedy::RollBack { canary, baseline }
                });
            }
            _ => {}
        }
    }

    fn next(&self) -> Option<Time> {
        self.ends
    }
}

#[cfg(test)]
mod tests {
    use crate::heal::{Signal, remedy_log};
    use switchyard_base::{clock::Duration, ids::NodeId};

    #[test]
    fn a_slower_a_failing_and_a_silent_canary_are_rolled_back() {
        let answer = |ok, took, canary| (1, Signal::Answer { node: NodeId(0), ok, took: Duration(took), canary });
        let verdict = |last| remedy_log("canary", &[(0, Signal::Change), answer(true, 100, false), last]);
        assert_eq!(verdict(answer(true, 119, true)), "0 Trial, 30 Promote");
        for worse in [answer(true, 121, true), answer(false, 1, true), answer(true, 1, false)] {
            assert_eq!(verdict(worse), "0 Trial, 30 RollBack");
        }
    }
}
