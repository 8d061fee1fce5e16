//! Envoy's outlier detection by success rate: at each sweep, workers far below the mean are
//! ejected.
//!
//! The threshold is the mean less `deviations` standard deviations, among at least `hosts` workers
//! with `volume` answers each. A failure of all workers ejects none. Two bad workers of five raise
//! the deviation so much that both stay.

use super::ejection::{
    BASE_EJECTION_TIME, EJECTED_PERCENT_MAX, EJECTION_TIME_MAX, Ejections, SLOW_THRESHOLD,
    SWEEP_INTERVAL,
};
use super::{Context, Healer, Signal};
use std::mem::take;
use switchyard_base::clock::Time;
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, Param, ScoreUnit, Values};

pub(super) const ENTRY: Entry<dyn Healer> = Entry {
    key: "success_rate",
    name: "Outlier ejection by success rate",
    summary: "Ejects a worker that fails far more often than its peers: finds scattered errors, but needs many responses.",
    source: "Envoy: outlier detection",
    measure: ScoreUnit::Ratio, // Unused: the policy scores no candidates.
    params: &[
        SWEEP_INTERVAL,
        BASE_EJECTION_TIME,
        EJECTION_TIME_MAX,
        EJECTED_PERCENT_MAX,
        SLOW_THRESHOLD,
        Param::integer(
            "volume",
            0,
            1_000_000_000,
            100,
            "Minimum responses per interval to judge a worker.",
        ),
        Param::integer("hosts", 0, 10_000, 5, "Minimum workers with enough responses."),
        Param::real("deviations", 0.0, 100.0, 1.9, "Standard deviations allowed below the mean."),
    ],
    build: |values| Box::new(SuccessRate::new(values)),
};

/// A rule that ejects the workers whose success rate is an outlier.
#[derive(Clone)]
pub struct SuccessRate {
    ejections: Ejections,
    volume: u32,
    hosts: usize,
    deviations: f64,
}

impl SuccessRate {
    /// Creates the rule from the parameters of `success_rate`.
    pub fn new(values: &Values) -> Self {
        let values = values.by_key(ENTRY.params);
        let volume = values.count("volume").max(1);
        let hosts = values.count("hosts").max(1) as usize;
        Self {
            ejections: Ejections::new(values),
            volume,
            hosts,
            deviations: values.real("deviations"),
        }
    }

    /// Returns the success-rate threshold in percent and the workers below it, given (answers,
    /// errors) per worker. Returns `None` if too few workers have enough answers.
    pub fn outliers(&self, counts: &[(u32, u32)]) -> Option<(f64, Vec<usize>)> {
        let judged = counts.iter().enumerate().filter(|(_, (answers, _))| *answers >= self.volume);
        let rates: Vec<_> = judged
            .map(|(host, &(answers, errors))| {
                (host, 100.0 * f64::from(answers - errors) / f64::from(answers))
            })
            .collect();
        let mean = rates.iter().map(|&(_, rate)| rate).sum::<f64>() / rates.len() as f64;
        let variance = rates.iter().map(|&(_, rate)| (rate - mean) * (rate - mean)).sum::<f64>()
            / rates.len() as f64;
        let threshold = mean - self.deviations * variance.sqrt();
        // The tolerance keeps rounding errors from making an outlier.
        let below =
            rates.iter().filter(|(_, rate)| *rate < threshold - 1e-9).map(|&(host, _)| host);
        (rates.len() >= self.hosts).then(|| (threshold, below.collect()))
    }
}

impl Healer for SuccessRate {
    fn on(&mut self, cx: &mut Context, signal: Signal) {
        match signal {
            Signal::Answer { node, ok, took, .. } => {
                let bad = !ok || took > self.ejections.slow_threshold;
                if let Some(host) = self.ejections.host_unless_ejected(node) {
                    host.answers += 1;
                    host.errors += u32::from(bad);
                }
            }
            // The time of the next sweep has come.
            Signal::Due => {
                let counts: Vec<_> = self
                    .ejections
                    .hosts
                    .iter_mut()
                    .map(|host| (take(&mut host.answers), take(&mut host.errors)))
                    .collect();
                let (_, outliers) = self.outliers(&counts).unwrap_or_default();
                self.ejections.sweep(cx, &outliers);
            }
            _ => {}
        }
    }

    fn forget(&mut self, node: NodeId) {
        self.ejections.forget(node);
    }

    fn set_ejected_by_others(&mut self, nodes: Vec<NodeId>) {
        self.ejections.set_ejected_by_others(nodes);
    }

    fn next(&self) -> Option<Time> {
        Some(self.ejections.next_sweep)
    }
}

#[cfg(test)]
mod tests {
    use crate::heal::{Signal, remedy_log};
    use switchyard_base::{clock::Duration, ids::NodeId};

    #[test]
    fn one_bad_worker_of_five_is_ejected_but_two_are_not() {
        // The log lists each action of the rule with its time in seconds.
        for (bad, expected) in [(1, "10 Eject, 40 Return"), (2, ""), (5, "")] {
            let answer = |node| {
                (
                    1,
                    Signal::Answer {
                        node: NodeId(node),
                        ok: node >= bad,
                        took: Duration::ZERO,
                        canary: false,
                    },
                )
            };
            assert_eq!(
                remedy_log(
                    "success_rate: {volume: 1, max_percent: 50}",
                    &[0, 1, 2, 3, 4].map(answer)
                ),
                expected
            );
        }
    }
}
