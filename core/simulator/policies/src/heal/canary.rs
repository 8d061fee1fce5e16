//! Canary release: a new balancer first places a share of the tasks, and is adopted only if they do
//! no worse than the rest.
//!
//! Beyer et al., *The Site Reliability Workbook*, chapter 16. After `length` it is rolled back if
//! its mean response time or its share of errors is more than `tolerance` times that of the rest,
//! or if either side has no responses. Both sides share the workers, so harm that comes only with
//! the full load goes unseen.

use super::{Context, Healer, Remedy, Signal};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Healer> = Entry {
    key: "canary",
    name: "Canary",
    summary: "Tries a new balancer on a share of the tasks and rolls back if they do worse: a bad change harms few tasks, briefly.",
    source: "Beyer et al.: The Site Reliability Workbook, ch. 16",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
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
struct GroupStats {
    answers: f64,
    errors: f64,
    total_micros: f64,
}

#[derive(Clone, Default)]
struct Canary {
    percent: u32,
    length: Duration,
    tolerance: f64,
    trial_end: Option<Time>,
    baseline: GroupStats,
    canary: GroupStats,
}

impl Healer for Canary {
    /// Starts a trial when a change of balancer is requested, counts its answers, and decides when
    /// its end is due.
    fn on(&mut self, cx: &mut Context, signal: Signal) {
        match signal {
            Signal::Change => {
                self.trial_end = Some(cx.now + self.length);
                self.baseline = GroupStats::default();
                self.canary = GroupStats::default();
                cx.remedies.push(Remedy::Trial { percent: self.percent });
            }
            Signal::Answer { ok, took, canary, .. } => {
                let group = if canary { &mut self.canary } else { &mut self.baseline };
                group.answers += 1.0;
                group.errors += f64::from(u8::from(!ok));
                group.total_micros += took.0 as f64;
            }
            Signal::Due => {
                self.trial_end = None;
                // A group without answers has NaN means, which fail every comparison.
                let mean_micros = |group: GroupStats| group.total_micros / group.answers;
                let error_rate = |group: GroupStats| group.errors / group.answers;
                let baseline = Duration(mean_micros(self.baseline) as u64);
                let canary = Duration(mean_micros(self.canary) as u64);
                let is_acceptable = mean_micros(self.canary)
                    <= self.tolerance * mean_micros(self.baseline)
                    && error_rate(self.canary) <= self.tolerance * error_rate(self.baseline);

                cx.remedies.push(if is_acceptable {
                    Remedy::Promote { canary, baseline }
                } else {
                    Remedy::RollBack { canary, baseline }
                });
            }
            _ => {}
        }
    }

    /// Returns the time at which this rule needs [`Signal::Due`].
    fn next(&self) -> Option<Time> {
        self.trial_end
    }
}

#[cfg(test)]
mod tests {
    use crate::heal::{Signal, remedy_log};
    use switchyard_base::{clock::Duration, ids::NodeId};

    #[test]
    fn a_slower_a_failing_and_a_silent_canary_are_rolled_back() {
        let answer = |ok, took, canary| {
            (1, Signal::Answer { node: NodeId(0), ok, took: Duration(took), canary })
        };
        let verdict =
            |last| remedy_log("canary", &[(0, Signal::Change), answer(true, 100, false), last]);
        assert_eq!(verdict(answer(true, 119, true)), "0 Trial, 30 Promote");
        for worse in [answer(true, 121, true), answer(false, 1, true), answer(true, 1, false)] {
            assert_eq!(verdict(worse), "0 Trial, 30 RollBack");
        }
    }
}
