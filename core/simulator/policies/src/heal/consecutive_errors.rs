//! Envoy's outlier detection by consecutive errors: a worker that fails `errors` times in a row is
//! ejected at once.
//!
//! Timeouts and slow answers count as errors, so the rule detects grey failures, where a worker's
//! heartbeats look healthy. The count restarts whether or not `max_percent` allows the ejection.
//! With fewer than ten workers the default limit allows none.

use super::ejection::{
    BASE_EJECTION_TIME, EJECTED_PERCENT_MAX, EJECTION_TIME_MAX, Ejections, SLOW_THRESHOLD,
    SWEEP_INTERVAL,
};
use super::{Context, Healer, Signal};
use switchyard_base::clock::Time;
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Healer> = Entry {
    key: "consecutive_errors",
    name: "Outlier ejection by errors in a row",
    summary: "Ejects a worker after several consecutive errors or slow responses: finds workers that are unhealthy but not dead.",
    source: "Envoy: outlier detection",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[
        SWEEP_INTERVAL,
        BASE_EJECTION_TIME,
        EJECTION_TIME_MAX,
        EJECTED_PERCENT_MAX,
        SLOW_THRESHOLD,
        Param::integer("errors", 1, 1_000_000, 5, "Errors in a row that eject a worker."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Consecutive { ejections: Ejections::new(values), errors: values.count("errors") })
    },
};

#[derive(Clone)]
struct Consecutive {
    ejections: Ejections,
    /// The number of consecutive errors that ejects a worker.
    errors: u32,
}

impl Healer for Consecutive {
    fn on(&mut self, cx: &mut Context, signal: Signal) {
        match signal {
            Signal::Answer { node, ok, took, .. } => {
                let good = ok && took <= self.ejections.slow_threshold;
                let Some(host) = self.ejections.host_unless_ejected(node) else { return };
                host.errors = if good { 0 } else { (host.errors + 1) % self.errors };
                if !good && host.errors == 0 {
                    self.ejections.eject(cx, node);
                }
            }
            Signal::Due => self.ejections.sweep(cx, &[]),
            _ => {}
        }
    }

    fn forget(&mut self, node: NodeId) {
        self.ejections.forget(node);
    }

    fn set_ejected_by_others(&mut self, nodes: Vec<NodeId>) {
        self.ejections.set_ejected_by_others(nodes);
    }

    /// Returns the time of the next `Signal::Due`, the periodic check for ejections that have
    /// expired.
    fn next(&self) -> Option<Time> {
        Some(self.ejections.next_sweep)
    }
}

#[cfg(test)]
mod tests {
    use crate::heal::{Signal, remedy_log};
    use switchyard_base::{clock::Duration, ids::NodeId};

    #[test]
    fn slow_answers_eject_up_to_the_limit() {
        let slow = [0, 0, 1, 1].map(|node| {
            (
                1,
                Signal::Answer {
                    node: NodeId(node),
                    ok: true,
                    took: Duration::SECOND,
                    canary: false,
                },
            )
        });
        // The log has the second and name of each action. `Withheld` is an ejection that the limit
        // prevents.
        let log =
            remedy_log("consecutive_errors: {errors: 2, slow: 999ms, max_percent: 20}", &slow);
        assert_eq!(log, "1 Eject, 1 Withheld, 40 Return");
    }

    #[test]
    fn ejections_at_the_cap_are_not_held_against_a_worker_for_longer() {
        let error =
            Signal::Answer { node: NodeId(0), ok: false, took: Duration::ZERO, canary: false };
        let rule =
            "consecutive_errors: {errors: 1, base: 1s, cap: 2s, interval: 1s, max_percent: 50}";
        let log = remedy_log(rule, &[1, 3, 6, 9, 12, 18].map(|second| (second, error)));
        assert!(log.ends_with("12 Eject, 14 Return, 18 Eject, 19 Return"), "{log}");
    }
}
