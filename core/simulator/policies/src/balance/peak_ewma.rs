//! Peak EWMA: the node with the least expected latency, from its response times and its active
//! requests.
//!
//! Finagle, `PeakEwma`. Each node has a moving average of its response times; its cost is that
//! average × (unfinished tasks + 1). Observations come at uneven times, so the old average keeps
//! the share e^(−t / decay) after a time t (Eckner, *Algorithms for Unevenly Spaced Time Series*).
//! The average is sensitive to peaks: a response above it replaces it at once, and one below pulls
//! it down slowly. Evaluating a node's cost counts as a response time of zero, so an old peak
//! decays. Without `peak` it is the plain average, known as least response time. A node that has
//! tasks but no response yet costs more than any node with a response; among such nodes, the one
//! with fewer tasks is cheaper.
//!
//! As in Finagle, `choices` nodes are sampled (here without replacement) and compared, with ties
//! going to the first drawn; with 0 all are compared in ID order. A response time runs from
//! dispatching a task until its completion is recorded, including queueing at the node and message
//! delays. Tasks taken off a node unfinished are not counted.
//!
//! If clients wait for answers, the response time is instead the caller's wait, however it ends.
//! A withdrawn attempt shows only that the node needs longer, so it never lowers the average.

use super::power_of_d_choices::{CHOICES_MAX, sample_distinct};
use super::{Balancer, Context, NodeState, Outcome, Request};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

/// Cost of a busy node that has not responded yet, which exceeds any response time.
const NO_RESPONSE_COST: f64 = 1e18;

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "peak_ewma",
    name: "Peak EWMA (least response time)",
    summary: "Gives each task to the node with the lowest recent response time, weighted by its load: detects slow nodes from responses alone.",
    source: "Finagle: PeakEwma load balancer",
    measure: ScoreUnit::Duration, // The unit of the scores that explain a choice.
    params: &[
        Param {
            key: "decay",
            help: "Decay time of the average: shorter forgets a slow response sooner.",
            kind: ParamKind::Duration {
                min: Duration::from_millis(1),
                max: Duration::from_secs(86_400),
                default: Duration::from_secs(10),
            },
        },
        Param {
            key: "peak",
            help: "Whether a slow response replaces the average at once instead of being averaged in.",
            kind: ParamKind::Flag { default: true },
        },
        Param {
            key: "choices",
            help: "Number of nodes sampled: more find the fastest more often, 0 compares all.",
            kind: ParamKind::Integer { min: 0, max: CHOICES_MAX, default: 2 },
        },
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(PeakEwma {
            decay: values.duration("decay"),
            peak: values.flag("peak"),
            choices: values.integer("choices") as usize,
            averages: Vec::new(),
            hears_outcomes: false,
        })
    },
};

#[derive(Clone)]
struct PeakEwma {
    decay: Duration,
    peak: bool,
    choices: usize,
    /// The moving average of each node, by node index.
    averages: Vec<Average>,
    /// Whether callers report the response times, so that those of the nodes are ignored.
    hears_outcomes: bool,
}

/// A moving average of response times.
#[derive(Clone, Copy, Default)]
struct Average {
    micros: f64,
    /// Time of the last update.
    updated_at: Time,
}

impl Average {
    fn observe(&mut self, now: Time, micros: f64, decay: Duration, peak: bool) {
        let old_weight = libm::exp(-(now.since(self.updated_at).0 as f64) / decay.0 as f64);
        self.micros = if peak && micros > self.micros || self.micros == 0.0 {
            micros
        } else {
            self.micros * old_weight + micros * (1.0 - old_weight)
        };
        self.updated_at = now;
    }
}

impl PeakEwma {
    fn average(&mut self, node: NodeId) -> &mut Average {
        if self.averages.len() <= node.index() {
            self.averages.resize(node.index() + 1, Average::default());
        }
        &mut self.averages[node.index()]
    }

    /// Returns the cost of one more task on `node`, in microseconds.
    fn cost(&mut self, now: Time, node: &NodeState) -> f64 {
        let decay = self.decay;
        let peak = self.peak;
        let average = self.average(node.id);
        if peak {
            average.observe(now, 0.0, decay, peak);
        }
        if average.micros == 0.0 && node.active > 0 {
            // The factor keeps the task count from being rounded away in so large a sum.
            NO_RESPONSE_COST + f64::from(node.active) * 1e6
        } else {
            average.micros * (f64::from(node.active) + 1.0)
        }
    }
}

impl Balancer for PeakEwma {
    fn pick(
        &mut self,
        cx: &mut Context,
        _request: &Request,
        nodes: &[NodeState],
    ) -> Option<NodeId> {
        let indices = match self.choices {
            0 => (0..nodes.len()).filter(|index| nodes[*index].eligible).collect(),
            choices => sample_distinct(cx.rng, nodes, choices),
        };
        let mut best: Option<(f64, NodeId)> = None;
        for index in indices {
            let node = &nodes[index];
            let cost = self.cost(cx.now, node);
            cx.record_candidate(node.id, cost as i64);
            if best.is_none_or(|(min_cost, _)| cost < min_cost) {
                best = Some((cost, node.id));
            }
        }
        best.map(|(_, node)| node)
    }

    fn finished(&mut self, now: Time, node: NodeId, _task: TaskId, response: Option<Duration>) {
        if let Some(response) = response
            && !self.hears_outcomes
        {
            let decay = self.decay;
            let peak = self.peak;
            self.average(node).observe(now, response.0 as f64, decay, peak);
        }
    }

    fn expect_outcome(&mut self, _task: TaskId) {
        self.hears_outcomes = true;
    }

    fn on_outcome(
        &mut self,
        now: Time,
        node: NodeId,
        _task: TaskId,
        elapsed: Duration,
        outcome: Outcome,
    ) {
        let decay = self.decay;
        let peak = self.peak;
        let micros = elapsed.0 as f64;
        let average = self.average(node);
        if outcome != Outcome::Withdrawn || micros > average.micros {
            average.observe(now, micros, decay, peak);
        }
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::{Average, Outcome};
    use crate::balance::test_driver::{BalancerDriver, nodes_with_weights};
    use switchyard_base::clock::{Duration, MICROS_PER_SECOND, Time};
    use switchyard_base::ids::NodeId;

    const DECAY: Duration = Duration::from_secs(10);

    fn average_after(observations: &[(u64, f64)], peak: bool) -> f64 {
        let mut average = Average::default();
        for (second, micros) in observations {
            average.observe(Time(second * MICROS_PER_SECOND), *micros, DECAY, peak);
        }
        average.micros
    }

    /// e^-1 = 0.367879, e^-2 = 0.135335.
    #[test]
    fn a_peak_counts_at_once_and_fades_with_the_decay() {
        let assert_near = |actual: f64, expected: f64| {
            assert!((actual - expected).abs() < 1e-3, "{actual} {expected}")
        };
        assert_near(average_after(&[(0, 100.0), (10, 500.0)], true), 500.0);
        assert_near(
            average_after(&[(0, 500.0), (10, 100.0)], true),
            500.0 * 0.367_879_441 + 100.0 * 0.632_120_559,
        );
        assert_near(average_after(&[(0, 500.0), (20, 0.0)], true), 500.0 * 0.135_335_283);
        assert_near(
            average_after(&[(0, 100.0), (10, 500.0)], false),
            100.0 * 0.367_879_441 + 500.0 * 0.632_120_559,
        );
    }

    #[test]
    fn cost_is_the_average_times_active_tasks_plus_one() {
        for policy in [
            "peak_ewma: {choices: 0}",
            "peak_ewma: {choices: 0, peak: false}",
            "peak_ewma: {choices: 3}",
        ] {
            let mut driver = BalancerDriver::new(policy);
            let mut nodes = nodes_with_weights(&[1, 1, 1]);
            for (node, millis) in [(0, 300), (1, 100), (2, 50)] {
                driver.finished(NodeId(node), Some(Duration::from_millis(millis)));
            }
            // `pick_names` returns the chosen nodes as letters: node 0 is `a`.
            assert_eq!(driver.pick_names(&nodes, 1), "c");
            nodes[2].active = 2; // 3 × 50 above 100
            assert_eq!(driver.pick_names(&nodes, 1), "b");
            nodes[1].active = 3; // 4 × 100 above 300 and 150
            assert_eq!(driver.pick_names(&nodes, 1), "c");
            nodes[2].active = 6; // 7 × 50 above 300
            assert_eq!(driver.pick_names(&nodes, 1), "a");
        }
    }

    #[test]
    fn an_answer_moves_the_average_both_ways_and_a_withdrawn_call_only_up() {
        let cases = [
            (Outcome::Answered, 10, "b"),
            (Outcome::Answered, 900, "a"),
            (Outcome::Withdrawn, 10, "a"),
        ];
        for (outcome, millis, expected) in cases {
            let mut driver = BalancerDriver::new("peak_ewma: {choices: 0}");
            let later = Time(60 * MICROS_PER_SECOND);
            driver.report(Time::ZERO, NodeId(0), Duration::from_millis(100), Outcome::Answered);
            driver.report(Time::ZERO, NodeId(1), Duration::from_millis(300), Outcome::Answered);
            driver.report(later, NodeId(1), Duration::from_millis(millis), outcome);
            assert_eq!(driver.pick_names(&nodes_with_weights(&[1, 1]), 1), expected, "{millis}");
        }
    }

    #[test]
    fn a_node_with_work_and_no_answer_yet_is_the_last_to_be_chosen() {
        let mut driver = BalancerDriver::new("peak_ewma: {choices: 0}");
        let mut nodes = nodes_with_weights(&[1, 1, 1]);
        nodes[0].active = 1;
        nodes[1].active = 2;
        nodes[2].active = 1;
        driver.finished(NodeId(2), Some(Duration::from_secs(3_600)));
        assert_eq!(driver.pick_names(&nodes, 1), "c");
        nodes[2].eligible = false;
        assert_eq!(driver.pick_names(&nodes, 1), "a");
        driver.finished(NodeId(0), None); // taken away: still no answer
        assert_eq!(driver.pick_names(&nodes, 1), "a");
        nodes[0].active = 0; // never tried
        assert_eq!(driver.pick_names(&nodes, 1), "a");
    }
}
