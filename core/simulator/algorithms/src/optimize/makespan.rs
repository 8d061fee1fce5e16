//! Makespan minimisation on identical machines.
//!
//! The search starts with longest job first, which is within 4/3 − 1/(3m) of the optimum (Graham,
//! 1969). It then uses a knapsack to rebalance the most loaded machine with another, as long as
//! that helps. The rest is bin packing: a makespan is achievable if the jobs fit in one bin of that
//! capacity per machine. The search bisects between the lower bound and the best schedule.

use super::bin_packing::try_pack_into_bins;
use super::knapsack::knapsack;
use super::{BestSolution, Budget, SearchResult, StepMeter};
use switchyard_base::order::Sort as _;

/// Minimises the makespan. The solution lists the machine of each job. There must be at least one
/// machine, and the sum of `lengths` must fit in 62 bits. `budget` limits the search steps;
/// `Budget::SECONDS` lasts a few seconds.
///
/// ```
/// # mod switchyard { pub use switchyard_algorithms::optimize; }
/// use switchyard::optimize::{Budget, makespan};
/// let found = makespan::search(3, &[5, 5, 4, 4, 3, 3, 3], Budget::SECONDS);
/// assert_eq!(found.optimum().unwrap().value, 9);
/// ```
pub fn search(machines: usize, lengths: &[u64], budget: Budget) -> SearchResult<Vec<usize>> {
    let mut step_meter = StepMeter::new(budget);
    let mut longest_first: Vec<usize> = (0..lengths.len()).collect();
    longest_first.order_by_key(|&job| std::cmp::Reverse(lengths[job]));
    let mut best = longest_first_schedule(machines, lengths, &longest_first);

    let mean = lengths.iter().sum::<u64>().div_ceil(machines as u64);
    // Two of the `machines + 1` longest jobs must share a machine.
    let length = |rank: usize| longest_first.get(rank).map_or(0, |&job| lengths[job]);
    let pair_bound = if length(machines) > 0 { length(machines - 1) + length(machines) } else { 0 };
    // `bound` is the proven lower bound. `low` also moves past values on which the search gave up.
    let mut bound = mean.max(length(0)).max(pair_bound);
    let mut low = bound;
    rebalance(machines, lengths, &mut best, bound, &mut step_meter);

    while low < makespan(machines, lengths, &best) {
        let high = makespan(machines, lengths, &best);
        let middle = low + (high - low) / 2;
        let mut sub_meter =
            StepMeter::new(Budget(step_meter.budget.saturating_sub(step_meter.steps) / 2));
        let found = try_pack_into_bins(middle, lengths, machines, &mut sub_meter);
        step_meter.spend(sub_meter.steps);
        match found {
            Some(Some(machine_of)) => best = machine_of,
            Some(None) => {
                bound = bound.max(middle + 1);
                low = middle + 1;
            }
            None => low = middle + 1,
        }
    }

    let value = makespan(machines, lengths, &best);
    let best = BestSolution { value: value as i64, answer: best };
    SearchResult {
        best: Some(best),
        bound: bound as i64,
        proved: bound == value,
        steps: step_meter.steps,
    }
}

/// Redistributes the jobs of the most loaded machine and one other machine, as long as that lowers
/// the higher load.
fn rebalance(
    machines: usize,
    lengths: &[u64],
    machine_of: &mut [usize],
    bound: u64,
    step_meter: &mut StepMeter,
) {
    let mut load = loads(machines, lengths, machine_of);
    // One knapsack per machine takes about a tenth of the budget at most.
    let knapsack_budget = Budget(step_meter.budget / (10 * machines as u64));

    'improve: while let Some((longest, busiest)) =
        load.iter().copied().zip(0..).max().filter(|(longest, _)| *longest > bound)
    {
        let mut others: Vec<usize> = (0..machines).filter(|&other| other != busiest).collect();
        others.order_by_key(|&other| load[other]);
        for other in others {
            let jobs: Vec<usize> = (0..lengths.len())
                .filter(|&job| machine_of[job] == busiest || machine_of[job] == other)
                .collect();
            let pooled_lengths: Vec<u64> = jobs.iter().map(|&job| lengths[job]).collect();
            let total = load[busiest] + load[other];
            let found = knapsack(total / 2, &pooled_lengths, &pooled_lengths, knapsack_budget);
            // Setting up the knapsack is estimated at 100 steps.
            if !step_meter.spend(found.steps + 100) {
                return;
            }

            let Some(half) = found.best.filter(|half| total - (half.value as u64) < longest) else {
                continue;
            };
            for (&job, is_first) in jobs.iter().zip(half.answer) {
                machine_of[job] = if is_first { busiest } else { other };
            }
            load[busiest] = half.value as u64;
            load[other] = total - half.value as u64;
            continue 'improve;
        }
        return;
    }
}

/// Assigns each job in `order` to the least loaded machine, and returns the machine of each job.
/// Ties go to the lowest index.
fn longest_first_schedule(machines: usize, lengths: &[u64], order: &[usize]) -> Vec<usize> {
    let mut loads = vec![0; machines];
    let mut machine_of = vec![0; lengths.len()];
    for &job in order {
        let (_, machine) = loads.iter().copied().zip(0..).min().expect("there is a machine");
        loads[machine] += lengths[job];
        machine_of[job] = machine;
    }
    machine_of
}

fn loads(machines: usize, lengths: &[u64], machine_of: &[usize]) -> Vec<u64> {
    let mut loads = vec![0; machines];
    for (&machine, length) in machine_of.iter().zip(lengths) {
        loads[machine] += length;
    }
    loads
}

fn makespan(machines: usize, lengths: &[u64], machine_of: &[usize]) -> u64 {
    loads(machines, lengths, machine_of).into_iter().max().unwrap_or(0)
}
