//! The generalised assignment problem: each job to one agent, within the agents' capacities, at
//! minimum cost.
//!
//! Fisher, Jaikumar and Van Wassenhove, *A Multiplier Adjustment Method for the Generalized
//! Assignment Problem* (1986), with subgradient updates of the multipliers (Held, Wolfe and
//! Crowder, 1974). The constraint that each job has exactly one agent is relaxed with a Lagrange
//! multiplier, or price, per job. This leaves one knapsack per agent, and the prices are tuned to
//! give the tightest lower bound. The search branches over the agents of the job on which the
//! knapsacks disagree most. Prices are integer thousandths, so the bound is exact. To maximise
//! profit, invert the order of the costs.

use super::knapsack::knapsack;
use super::{BestSolution, Budget, SearchResult, StepMeter};
use switchyard_base::order::Sort as _;

/// The fixed-point value of a cost of 1.
const SCALE: i64 = 1_000;

/// Number of subgradient iterations at the root of the search tree.
const ROOT_PRICE_ROUNDS: u32 = 300;

/// Number of subgradient iterations at every other node.
const CHILD_PRICE_ROUNDS: u32 = 40;

/// Number of iterations without a better bound after which the step size is halved.
const STALLED_ROUNDS_MAX: i32 = 10;

/// The step budget for one knapsack.
const KNAPSACK_BUDGET: Budget = Budget(10_000_000);

/// Assigns jobs to agents at minimum cost. The solution lists the agent of each job. The tables are
/// indexed as `cost[agent][job]` and `load[agent][job]`. Costs must not be negative, and the sums
/// of all costs and of all loads must fit in 50 bits. `best` is `None` if no solution was found; if
/// `proved` is also set, none exists. `budget` limits the search steps; [`Budget::SECONDS`] lasts a
/// few seconds.
///
/// ```
/// # mod switchyard { pub use switchyard_algorithms::optimize; }
/// use switchyard::optimize::{Budget, generalized_assignment::search};
/// let cost = [[1, 5, 4], [3, 2, 9]].map(Vec::from);
/// let load = [[2, 2, 2], [2, 2, 2]].map(Vec::from);
/// assert_eq!(search(&cost, &load, &[4, 2], Budget::SECONDS).optimum().unwrap().value, 7);
/// assert_eq!(search(&cost, &load, &[2, 2], Budget::SECONDS).best, None);
/// ```
pub fn search(
    cost: &[Vec<i64>],
    load: &[Vec<u64>],
    capacity: &[u64],
    budget: Budget,
) -> SearchResult<Vec<usize>> {
    let jobs = cost.first().map_or(0, Vec::len);
    let mut tree =
        Tree { cost, load, best: None, meter: StepMeter::new(budget), is_truncated: false };
    let start = Node {
        agent: vec![None; jobs],
        free: capacity.to_vec(),
        assigned_cost: 0,
        price: vec![0; jobs],
    };
    let bound =
        if tree.meter.is_within_budget() { tree.explore(start, ROOT_PRICE_ROUNDS) } else { 0 };
    let proved = !tree.is_truncated;
    let value = tree.best.as_ref().map(|best| best.value);
    let bound = if proved { value.unwrap_or(bound) } else { bound };
    SearchResult { best: tree.best, bound, proved, steps: tree.meter.steps }
}

struct Tree<'a> {
    cost: &'a [Vec<i64>],
    load: &'a [Vec<u64>],
    best: Option<BestSolution<Vec<usize>>>,
    meter: StepMeter,
    /// Whether part of the search was skipped because a step budget ran out.
    is_truncated: bool,
}

#[derive(Clone)]
struct Node {
    /// The agent of each job that is already assigned.
    agent: Vec<Option<usize>>,
    /// The remaining capacity of each agent.
    free: Vec<u64>,
    /// The total cost of the assigned jobs.
    assigned_cost: i64,
    /// The Lagrange multiplier of each job, in thousandths.
    price: Vec<i64>,
}

impl Tree<'_> {
    /// Searches the subtree of `node`, and returns the node's lower bound.
    fn explore(&mut self, mut node: Node, rounds: u32) -> i64 {
        if !self.meter.is_within_budget() {
            self.is_truncated = true;
            return node.assigned_cost;
        }

        let unassigned: Vec<usize> =
            (0..node.agent.len()).filter(|&job| node.agent[job].is_none()).collect();
        if unassigned.is_empty() {
            self.keep_best(node.assigned_cost, node.agent.iter().flatten().copied().collect());
            return node.assigned_cost;
        }

        let Some((bound, bidders)) = self.bound(&mut node, &unassigned, rounds) else {
            return i64::MAX;
        };
        if self.best.as_ref().is_some_and(|best| bound >= best.value) {
            return bound;
        }

        // Branch on the job whose number of bidders is furthest from 1. Ties go to the job with the
        // fewest feasible agents.
        let disagreement = |job: usize| bidders[job].len().abs_diff(1);
        let job = unassigned.iter().copied().max_by_key(|&job| {
            (disagreement(job), std::cmp::Reverse(self.feasible_agents(&node, job).len()))
        });
        let Some(job) = job else { return bound };

        let mut agents = self.feasible_agents(&node, job);
        agents
            .order_by_key(|&agent| (!bidders[job].contains(&agent), self.cost[agent][job], agent));
        for agent in agents {
            let mut next = node.clone();
            next.agent[job] = Some(agent);
            next.free[agent] -= self.load[agent][job];
            next.assigned_cost += self.cost[agent][job];
            self.explore(next, CHILD_PRICE_ROUNDS);
        }
        bound
    }

    /// Returns the agents with enough free capacity for `job`.
    fn feasible_agents(&self, node: &Node, job: usize) -> Vec<usize> {
        (0..node.free.len()).filter(|&agent| self.load[agent][job] <= node.free[agent]).collect()
    }

    /// Returns a lower bound for the subtree of `node`, and each job's bidders at the best prices.
    /// Returns `None` if some job fits no agent.
    fn bound(
        &mut self,
        node: &mut Node,
        unassigned: &[usize],
        rounds: u32,
    ) -> Option<(i64, Vec<Vec<usize>>)> {
        for &job in unassigned {
            let cheapest = self
                .feasible_agents(node, job)
                .into_iter()
                .map(|agent| self.cost[agent][job])
                .min()?;
            if node.price[job] == 0 {
                node.price[job] = cheapest * SCALE;
            }
        }

        let mut bound = i64::MIN;
        let mut stalled_rounds = 0;
        let mut step_scale = 2.0;
        let mut best_prices = node.price.clone();
        let mut best_bidders = Vec::new();
        for _ in 0..rounds {
            let (bidders, missed_profit) = self.bidders(node, unassigned);
            let gain = |job: usize| -> i64 {
                bidders[job]
                    .iter()
                    .map(|&agent| self.cost[agent][job] * SCALE - node.price[job])
                    .sum()
            };
            let value = unassigned.iter().map(|&job| node.price[job] + gain(job)).sum::<i64>()
                - missed_profit;
            if value > bound {
                bound = value;
                stalled_rounds = 0;
                best_prices.clone_from(&node.price);
                best_bidders.clone_from(&bidders);
            } else {
                stalled_rounds += 1;
                if stalled_rounds % STALLED_ROUNDS_MAX == 0 {
                    step_scale /= 2.0;
                }
            }

            self.repair(node, unassigned, &bidders);
            let best_cost = self.best.as_ref().map(|best| best.value);
            let squared_norm: i64 =
                unassigned.iter().map(|&job| (bidders[job].len() as i64 - 1).pow(2)).sum();
            if squared_norm == 0
                || best_cost
                    .is_some_and(|best_cost| ceil_cost(bound) + node.assigned_cost >= best_cost)
                || !self.meter.is_within_budget()
            {
                break;
            }

            // Aim at the best known cost or, if there is none yet, about 5 % above the current
            // value.
            let target_gap = best_cost.map_or(value.abs() / 20 + SCALE, |best_cost| {
                (best_cost - node.assigned_cost) * SCALE - value
            });
            let step = step_scale * target_gap.max(1) as f64 / squared_norm as f64;
            for &job in unassigned {
                node.price[job] += (step * (1 - bidders[job].len() as i64) as f64) as i64;
            }
        }

        node.price = best_prices;
        Some((ceil_cost(bound) + node.assigned_cost, best_bidders))
    }

    /// Returns each job's bidders: the agents that select it when each solves a knapsack over the
    /// jobs whose price exceeds their cost. Also returns the profit that unfinished knapsack
    /// searches may have missed, by which the lower bound must be reduced.
    fn bidders(&mut self, node: &Node, unassigned: &[usize]) -> (Vec<Vec<usize>>, i64) {
        let mut missed_profit = 0;
        let mut bidders = vec![Vec::new(); node.agent.len()];
        for (agent, &free) in node.free.iter().enumerate() {
            let profit = |&job: &usize| node.price[job] - self.cost[agent][job] * SCALE;
            let jobs = unassigned
                .iter()
                .copied()
                .filter(|job| profit(job) > 0 && self.load[agent][*job] <= free);
            let jobs: Vec<usize> = jobs.collect();
            let loads: Vec<u64> = jobs.iter().map(|&job| self.load[agent][job]).collect();
            let profits: Vec<u64> = jobs.iter().map(|job| profit(job) as u64).collect();
            let found = knapsack(free, &loads, &profits, KNAPSACK_BUDGET);
            self.meter.spend(found.steps + jobs.len() as u64 + 1);
            missed_profit += found.gap().unwrap_or(0) as i64;
            let taken = found.best.map_or_else(Vec::new, |best| best.answer);
            for (&job, _) in jobs.iter().zip(&taken).filter(|(_, taken)| **taken) {
                bidders[job].push(agent);
            }
        }
        (bidders, missed_profit)
    }

    /// Tries to turn the bids into a feasible assignment, and keeps it if it is the best so far.
    /// Each job goes to its cheapest bidder or, if it has none, to the cheapest agent with enough
    /// capacity.
    fn repair(&mut self, node: &Node, unassigned: &[usize], bidders: &[Vec<usize>]) {
        let mut agents = node.agent.clone();
        let mut free = node.free.clone();
        let mut value = node.assigned_cost;
        let mut without_bids = Vec::new();
        for &job in unassigned {
            match bidders[job].iter().copied().min_by_key(|&agent| self.cost[agent][job]) {
                Some(agent) => {
                    agents[job] = Some(agent);
                    free[agent] -= self.load[agent][job];
                    value += self.cost[agent][job];
                }
                None => without_bids.push(job),
            }
        }
        // Assign the jobs with the fewest feasible agents first.
        without_bids.order_by_key(|&job| {
            (0..free.len()).filter(|&agent| self.load[agent][job] <= free[agent]).count()
        });
        for job in without_bids {
            let feasible = (0..free.len()).filter(|&agent| self.load[agent][job] <= free[agent]);
            let Some(agent) = feasible.min_by_key(|&agent| self.cost[agent][job]) else { return };
            agents[job] = Some(agent);
            free[agent] -= self.load[agent][job];
            value += self.cost[agent][job];
        }
        self.keep_best(value, agents.into_iter().flatten().collect());
    }

    fn keep_best(&mut self, value: i64, answer: Vec<usize>) {
        if self.best.as_ref().is_none_or(|best| value < best.value) {
            self.best = Some(BestSolution { value, answer });
        }
    }
}

/// Converts `thousandths` to a whole cost, rounding up.
fn ceil_cost(thousandths: i64) -> i64 {
    thousandths.div_euclid(SCALE) + i64::from(thousandths.rem_euclid(SCALE) > 0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::rng::Rng;

    fn brute_force(
        cost: &[Vec<i64>],
        load: &[Vec<u64>],
        free: &mut [u64],
        job: usize,
    ) -> Option<i64> {
        if job == cost[0].len() {
            return Some(0);
        }
        let mut best = None;
        for agent in 0..cost.len() {
            if load[agent][job] <= free[agent] {
                free[agent] -= load[agent][job];
                let rest =
                    brute_force(cost, load, free, job + 1).map(|rest| rest + cost[agent][job]);
                free[agent] += load[agent][job];
                best = best.into_iter().chain(rest).min();
            }
        }
        best
    }

    #[test]
    fn search_agrees_with_brute_force() {
        let mut rng = Rng::stream(7, "assignment");
        let mut feasible_cases = 0;
        for _ in 0..300 {
            let agents = 2 + rng.below(2) as usize;
            let jobs = 1 + rng.below(7) as usize;
            let mut table = |max: u64| -> Vec<Vec<u64>> {
                (0..agents).map(|_| (0..jobs).map(|_| rng.below(max) + 1).collect()).collect()
            };
            let cost: Vec<Vec<i64>> = table(20)
                .iter()
                .map(|row| row.iter().map(|&entry| entry as i64).collect())
                .collect();
            let load = table(9);
            let mut capacity: Vec<u64> = (0..agents).map(|_| 4 + rng.below(20)).collect();
            let found = search(&cost, &load, &capacity, Budget::SECONDS);
            assert!(found.proved);
            let expected = brute_force(&cost, &load, &mut capacity, 0);
            assert_eq!(
                found.best.as_ref().map(|best| best.value),
                expected,
                "{cost:?} {load:?} {capacity:?}"
            );
            feasible_cases += u32::from(expected.is_some());
        }
        assert!((100..300).contains(&feasible_cases), "{feasible_cases}");
    }
}
