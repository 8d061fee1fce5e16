//! Multi-armed bandit: tries several balancers while the system runs, and favours those that did
//! well.
//!
//! Up to four balancers are the arms, and one arm makes each decision. When the task completes, its
//! arm is rewarded with the task's running time at a typical speed ÷ its response time, up to 1.
//! The typical speed is the geometric mean of the lowest and the highest speed of the nodes. A task
//! that was taken off its node rewards no arm. If a client waits for the task, the response time is
//! that wait, and an attempt without an answer earns 0. `algorithm` selects the next arm:
//!
//! - `ucb1` (Auer, Cesa-Bianchi and Fischer 2002): the largest mean + √(2 ln n / nⱼ), n rewards so
//!   far, nⱼ of them the arm's; ties go to the first. The bonus makes sure that no arm is given up
//!   too early.
//! - `thompson` (Thompson 1933; Agrawal and Goyal 2012): a mean is drawn for each arm from its
//!   posterior, Beta(1 + rewards, 1 + plays − rewards), and the largest wins.
//! - `epsilon_greedy`: the best mean so far, and with probability `epsilon` any arm.
//!
//! Rewards are delayed, so while some arms have no reward yet, the least used of them is played.
//! With a `discount` below 1, old rewards lose weight with each new one (Garivier and Moulines
//! 2008), so that an arm can recover. Arms run with default parameters, see every completion, and
//! share one random stream.

use super::{BalancePolicy, Balancer, Context, NodeState, Outcome, Request};
use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};
use switchyard_base::rng::Rng;

/// The options of an arm parameter: `none` for an unused arm, followed by the keys of the balancers
/// that can be arms.
const ARMS: &[&str] = &[
    "none",
    "round_robin",
    "random",
    "weighted_random",
    "smooth_weighted_round_robin",
    "least_connections",
    "greedy",
    "geo",
    "lvs_weighted_round_robin",
    "power_of_d_choices",
    "peak_ewma",
    "weighted_least_request",
];

// Indices among the options of the `algorithm` parameter.
const UCB1: usize = 0;
const THOMPSON: usize = 1;

/// Returns the parameter for one arm. `default` is an index into [`ARMS`].
const fn arm(key: &'static str, default: usize) -> Param {
    Param { key, help: "A balancer to try.", kind: ParamKind::Choice { options: ARMS, default } }
}

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "bandit",
    name: "Bandit",
    summary: "Tries several balancers during the run and favours those whose tasks finish fastest: finds the best, at the cost of exploring the others.",
    source: "Auer, Cesa-Bianchi, Fischer: Finite-time Analysis of the Multiarmed Bandit Problem (2002)",
    measure: ScoreUnit::Arm, // The unit of the scores that explain a choice.
    params: &[
        Param {
            key: "algorithm",
            help: "Selection rule: upper confidence bound, Thompson sampling or epsilon-greedy.",
            kind: ParamKind::Choice {
                options: &["ucb1", "thompson", "epsilon_greedy"],
                default: 0,
            },
        },
        arm("first", 1),
        arm("second", 5),
        arm("third", 6),
        arm("fourth", 0),
        Param {
            key: "epsilon",
            help: "Exploration probability of epsilon_greedy: more finds changes sooner and costs more.",
            kind: ParamKind::Real { min: 0.0, max: 1.0, default: 0.1 },
        },
        Param {
            key: "discount",
            help: "Discount factor of old rewards: 1 forgets nothing, less follows changes.",
            kind: ParamKind::Real { min: 0.5, max: 1.0, default: 1.0 },
        },
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        let chosen =
            ["first", "second", "third", "fourth"].into_iter().map(|key| ARMS[values.choice(key)]);
        let policies = chosen.filter_map(BalancePolicy::new).map(|policy| policy.build());
        let mut balancers: Vec<_> = policies.collect();
        if balancers.is_empty() {
            // Fall back to round robin.
            balancers.extend(BalancePolicy::new(ARMS[1]).map(|policy| policy.build()));
        }
        Box::new(Bandit {
            algorithm: values.choice("algorithm"),
            epsilon: values.real("epsilon"),
            discount: values.real("discount"),
            decision_counts: vec![0; balancers.len()],
            arms: ArmStatistics::new(balancers.len()),
            unfinished: BTreeMap::new(),
            balancers,
        })
    },
};

struct Bandit {
    algorithm: usize,
    epsilon: f64,
    discount: f64,
    balancers: Vec<Box<dyn Balancer>>,
    /// Number of decisions made by each arm.
    decision_counts: Vec<u64>,
    arms: ArmStatistics,
    unfinished: BTreeMap<TaskId, Play>,
}

/// A decision that has not been rewarded yet.
#[derive(Clone, Copy)]
struct Play {
    arm: usize,
    /// The task's running time at a typical speed.
    typical_time: Duration,
    /// Whether the task's caller will report its outcome.
    expects_outcome: bool,
}

impl Play {
    fn reward(&self, response: Duration) -> f64 {
        (self.typical_time.0.max(1) as f64 / response.0.max(1) as f64).min(1.0)
    }
}

/// Reward statistics of a set of arms.
#[derive(Clone)]
pub struct ArmStatistics {
    /// Number of rewards per arm, which is fractional after discounting.
    plays: Vec<f64>,
    /// Sum of the rewards per arm.
    sums: Vec<f64>,
}

impl ArmStatistics {
    /// Creates `count` arms that have not been tried.
    pub fn new(count: usize) -> Self {
        Self { plays: vec![0.0; count], sums: vec![0.0; count] }
    }

    /// Adds `reward` to `arm`, after multiplying all earlier statistics by `discount`.
    pub fn record_reward(&mut self, arm: usize, reward: f64, discount: f64) {
        if discount < 1.0 {
            self.plays.iter_mut().chain(&mut self.sums).for_each(|count| *count *= discount);
        }
        self.plays[arm] += 1.0;
        self.sums[arm] += reward;
    }

    fn mean(&self, arm: usize) -> f64 {
        if self.plays[arm] > 0.0 { self.sums[arm] / self.plays[arm] } else { 0.0 }
    }

    /// Returns the arm with the largest `score`; ties go to the first.
    fn argmax(&self, mut score: impl FnMut(usize) -> f64) -> usize {
        let mut best_arm = 0;
        let mut best_score = score(0);
        for arm in 1..self.plays.len() {
            let score = score(arm);
            if score > best_score {
                best_arm = arm;
                best_score = score;
            }
        }
        best_arm
    }

    /// Returns the arm that UCB1 plays next: each arm once, then the one with the largest upper
    /// confidence bound.
    pub fn ucb1(&self) -> usize {
        if let Some(unplayed) = self.plays.iter().position(|plays| *plays == 0.0) {
            return unplayed;
        }
        let total_plays: f64 = self.plays.iter().sum();
        let bonus = 2.0 * libm::log(total_plays.max(1.0));
        self.argmax(|arm| self.mean(arm) + (bonus / self.plays[arm]).sqrt())
    }

    fn thompson(&self, rng: &mut Rng) -> usize {
        self.argmax(|arm| {
            let won = self.sums[arm];
            let missed = self.plays[arm] - self.sums[arm];
            let [a, b] = [won, missed].map(|count| sample_gamma(1.0 + count.max(0.0), rng));
            a / (a + b)
        })
    }

    fn epsilon_greedy(&self, epsilon: f64, rng: &mut Rng) -> usize {
        if rng.next_f64() < epsilon {
            rng.below(self.plays.len() as u64) as usize
        } else {
            self.argmax(|arm| self.mean(arm))
        }
    }
}

/// Draws from the gamma distribution with this `shape`, which must be at least 1 (Marsaglia and
/// Tsang 2000).
fn sample_gamma(shape: f64, rng: &mut Rng) -> f64 {
    let d = shape - 1.0 / 3.0;
    let c = 1.0 / (9.0 * d).sqrt();
    loop {
        let x = sample_normal(rng);
        let v = 1.0 + c * x;
        let v = v * v * v;
        // 1 − u is above 0, so that it has a logarithm.
        if v > 0.0 && libm::log(1.0 - rng.next_f64()) < 0.5 * x * x + d - d * v + d * libm::log(v) {
            return d * v;
        }
    }
}

/// Draws from the standard normal distribution by Marsaglia's polar method.
fn sample_normal(rng: &mut Rng) -> f64 {
    loop {
        let x = 2.0 * rng.next_f64() - 1.0;
        let y = 2.0 * rng.next_f64() - 1.0;
        let s = x * x + y * y;
        if s > 0.0 && s < 1.0 {
            return x * (-2.0 * libm::log(s) / s).sqrt();
        }
    }
}

/// Returns the time that `work` takes at the typical speed of `nodes`.
fn typical_time(work: Duration, nodes: &[NodeState]) -> Duration {
    let speeds = || nodes.iter().filter(|node| !node.removed).map(|node| node.speed);
    let product = f64::from(speeds().min().unwrap_or(1)) * f64::from(speeds().max().unwrap_or(1));
    // Speeds are in thousandths.
    Duration((work.0 as f64 * 1_000.0 / product.sqrt()) as u64)
}

impl Bandit {
    fn select_arm(&self, rng: &mut Rng) -> usize {
        let unrewarded = (0..self.decision_counts.len()).filter(|arm| self.arms.plays[*arm] == 0.0);
        if let Some(least_used) = unrewarded.min_by_key(|arm| self.decision_counts[*arm]) {
            return least_used;
        }
        match self.algorithm {
            UCB1 => self.arms.ucb1(),
            THOMPSON => self.arms.thompson(rng),
            _ => self.arms.epsilon_greedy(self.epsilon, rng),
        }
    }
}

impl Balancer for Bandit {
    fn pick(&mut self, cx: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        let arm = self.select_arm(cx.rng);
        let mut arm_cx = Context {
            now: cx.now,
            rng: &mut *cx.rng,
            distance: cx.distance,
            kilometres: cx.kilometres,
            // The arm's own candidate scores are not recorded.
            candidates: None,
        };
        let node = self.balancers[arm].pick(&mut arm_cx, request, nodes)?;
        cx.record_candidate(node, arm as i64 + 1);
        self.decision_counts[arm] += 1;
        let typical_time = typical_time(request.work, nodes);
        self.unfinished.insert(request.task, Play { arm, typical_time, expects_outcome: false });
        Some(node)
    }

    fn set_work_ahead(&mut self, work_ahead: &[Duration]) {
        for balancer in &mut self.balancers {
            balancer.set_work_ahead(work_ahead);
        }
    }

    fn finished(&mut self, now: Time, node: NodeId, task: TaskId, response: Option<Duration>) {
        for balancer in &mut self.balancers {
            balancer.finished(now, node, task, response);
        }
        if self.unfinished.get(&task).is_some_and(|play| !play.expects_outcome)
            && let Some(play) = self.unfinished.remove(&task)
            && let Some(response) = response
        {
            self.arms.record_reward(play.arm, play.reward(response), self.discount);
        }
    }

    fn expect_outcome(&mut self, task: TaskId) {
        for balancer in &mut self.balancers {
            balancer.expect_outcome(task);
        }
        if let Some(play) = self.unfinished.get_mut(&task) {
            play.expects_outcome = true;
        }
    }

    fn on_outcome(
        &mut self,
        now: Time,
        node: NodeId,
        task: TaskId,
        elapsed: Duration,
        outcome: Outcome,
    ) {
        for balancer in &mut self.balancers {
            balancer.on_outcome(now, node, task, elapsed, outcome);
        }
        if let Some(play) = self.unfinished.remove(&task) {
            let reward = if outcome == Outcome::Answered { play.reward(elapsed) } else { 0.0 };
            self.arms.record_reward(play.arm, reward, self.discount);
        }
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(Self {
            balancers: self.balancers.iter().map(|balancer| balancer.boxed_clone()).collect(),
            decision_counts: self.decision_counts.clone(),
            arms: self.arms.clone(),
            unfinished: self.unfinished.clone(),
            ..*self
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::balance::test_driver::{BalancerDriver, nodes_with_weights, request_with_work};

    #[test]
    fn every_arm_is_a_balancer() {
        assert!(ARMS[1..].iter().all(|key| BalancePolicy::new(key).is_some() && *key != "bandit"));
    }

    /// `rewards[arm][k]` is the reward for the k-th play of `arm`.
    #[test]
    fn ucb1_plays_the_published_sequence() {
        let rewards = [
            [1, 0, 1, 1, 0, 1, 1, 1, 0, 1, 1, 0, 1, 1, 0, 1, 1, 1, 0, 1],
            [0, 1, 0, 0, 1, 0, 0, 1, 0, 0, 0, 1, 0, 0, 1, 0, 0, 1, 0, 0],
            [1, 1, 0, 1, 0, 0, 1, 0, 1, 0, 1, 1, 0, 1, 0, 0, 1, 0, 1, 0],
        ];
        let mut arms = ArmStatistics::new(3);
        let mut picks = Vec::new();
        for _ in 0..20 {
            let arm = arms.ucb1();
            arms.record_reward(arm, f64::from(rewards[arm][arms.plays[arm] as usize]), 1.0);
            picks.push(arm);
        }
        assert_eq!(picks, [0, 1, 2, 0, 2, 2, 1, 0, 1, 0, 2, 0, 2, 1, 0, 2, 0, 0, 0, 2]);
    }

    /// The first arm pays with probability 0.8, and the second with 0.2.
    #[test]
    fn better_arm_dominates_late_rounds() {
        for algorithm in 0..3 {
            let mut rng = Rng::stream(3, "bandit");
            let mut arms = ArmStatistics::new(2);
            let mut late_plays = 0;
            for round in 0..2_000 {
                let arm = match algorithm {
                    0 => arms.ucb1(),
                    1 => arms.thompson(&mut rng),
                    _ => arms.epsilon_greedy(0.1, &mut rng),
                };
                late_plays += usize::from(round >= 1_000 && arm == 0);
                let won = rng.next_f64() < [0.8, 0.2][arm];
                arms.record_reward(arm, f64::from(u8::from(won)), 1.0);
            }
            assert!(late_plays > 900, "{algorithm}: {late_plays} of 1000");
        }
    }

    #[test]
    fn discount_detects_an_improved_arm_sooner() {
        let plays_after_change = |discount| {
            let mut arms = ArmStatistics::new(2);
            let mut rng = Rng::stream(4, "bandit");
            let mut late_plays = 0;
            for round in 0..4_500 {
                let arm = arms.epsilon_greedy(0.1, &mut rng);
                late_plays += usize::from(round >= 4_000 && arm == 1);
                let second = if round < 4_000 { 0.3 } else { 0.9 };
                arms.record_reward(arm, [0.6, second][arm], discount);
            }
            late_plays
        };
        assert!(
            plays_after_change(0.98) > 300,
            "{} {}",
            plays_after_change(0.98),
            plays_after_change(1.0)
        );
        assert!(
            plays_after_change(1.0) < 150,
            "{} {}",
            plays_after_change(0.98),
            plays_after_change(1.0)
        );
    }

    #[test]
    fn draws_have_the_mean_and_spread_of_their_distribution() {
        let mut rng = Rng::stream(5, "gamma");
        for shape in [1.0, 2.5, 40.0] {
            let draws: Vec<f64> = (0..40_000).map(|_| sample_gamma(shape, &mut rng)).collect();
            let mean = draws.iter().sum::<f64>() / 40_000.0;
            let variance =
                draws.iter().map(|draw| (draw - mean) * (draw - mean)).sum::<f64>() / 40_000.0;
            assert!((mean / shape - 1.0).abs() < 0.03, "{shape}: {mean} {variance}");
            assert!((variance / shape - 1.0).abs() < 0.06, "{shape}: {mean} {variance}");
        }
    }

    #[test]
    fn arms_without_a_reward_are_played_in_turn() {
        let mut driver = BalancerDriver::new(
            "bandit: {first: round_robin, second: least_connections, third: none}",
        );
        let mut nodes = nodes_with_weights(&[1, 1]);
        nodes[0].active = 3;
        // The first arm alternates between the nodes, and the second always picks the idle node 1.
        let picks: Vec<_> =
            (0..4).map(|_| driver.pick(&request_with_work(1), &nodes).unwrap().0).collect();
        assert_eq!(picks, [0, 1, 1, 1]);
    }
}
