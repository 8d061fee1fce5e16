//! Checks the proofs and bounds of every exact solver against brute force or a planted optimum,
//! both after a whole search and after one whose budget ends at a random step.

use super::{packing, programs, shops};
use std::fmt::Debug;
use switchyard_algorithms::optimize::fit::bin_count;
use switchyard_algorithms::optimize::job_shop::{self, Operation};
use switchyard_algorithms::optimize::knapsack::knapsack;
use switchyard_algorithms::optimize::min_cost::{self, Node};
use switchyard_algorithms::optimize::{
    BestSolution, Budget, SearchResult, bin_packing, generalized_assignment, makespan,
    vector_packing,
};
use switchyard_base::rng::Rng;

/// The number of random inputs for each solver.
const INPUTS: u64 = 1_000;

/// The number of random budgets with which each input is solved again.
const BUDGETS: usize = 4;

/// The right answer to an input.
#[derive(Clone, Copy, Debug)]
enum Optimum {
    Minimum(i64),
    Maximum(i64),
    Infeasible,
}

/// Returns whether the value, the bound and the proof of `found` all agree with `optimum`.
fn is_truthful<T>(found: &SearchResult<T>, optimum: Optimum) -> bool {
    let value = found.best.as_ref().map(|best| best.value);
    match optimum {
        Optimum::Infeasible => value.is_none(),
        Optimum::Minimum(best) | Optimum::Maximum(best) if found.proved => {
            value == Some(best) && found.bound == best
        }
        Optimum::Minimum(min) => found.bound <= min && value.is_none_or(|value| value >= min),
        Optimum::Maximum(max) => found.bound >= max && value.is_none_or(|value| value <= max),
    }
}

/// Checks `solve` on the inputs that `generate` draws.
fn check_solver<Input: Debug, Answer: Debug>(
    generate: impl Fn(&mut Rng) -> (Input, Optimum),
    solve: impl Fn(&Input, Budget) -> SearchResult<Answer>,
) {
    let mut unproved_count = 0;
    for seed in 0..INPUTS {
        let mut rng = Rng::stream(seed, "proofs");
        let (input, optimum) = generate(&mut rng);
        let case = format!("seed {seed}, {input:?}, {optimum:?}");

        let whole = solve(&input, Budget::SECONDS);
        assert!(whole.proved, "{case}: {whole:?}");
        assert!(is_truthful(&whole, optimum), "{case}: {whole:?}");

        for _ in 0..BUDGETS {
            let budget = Budget(rng.below(whole.steps + 1));
            let found = solve(&input, budget);
            assert!(is_truthful(&found, optimum), "{case}, {budget:?}: {found:?}");
            unproved_count += u64::from(!found.proved);
        }
    }

    // Inputs that the heuristics settle say nothing about a search that is cut short.
    assert!(unproved_count >= INPUTS / 4, "only {unproved_count} searches were cut short");
}

/// Returns `count` numbers from 1 to `max`.
fn draw_numbers(rng: &mut Rng, count: usize, max: u64) -> Vec<u64> {
    (0..count).map(|_| 1 + rng.below(max)).collect()
}

/// Items that fill their bins exactly, so that neither fewer nor smaller bins can hold them.
#[derive(Debug)]
struct PlantedPacking {
    bins: usize,
    capacity: Vec<u64>,
    items: Vec<Vec<u64>>,
}

impl PlantedPacking {
    fn draw(rng: &mut Rng, resources: usize) -> Self {
        let bins = 2 + rng.below(3) as usize;
        let capacity: Vec<u64> = (0..resources).map(|_| 50 + rng.below(1_000)).collect();

        let mut items = Vec::new();
        for _ in 0..bins {
            let mut free = capacity.clone();
            for _ in 0..2 + rng.below(2) {
                let item: Vec<u64> = free.iter().map(|free| 1 + rng.below(free / 2)).collect();
                for (free, demand) in free.iter_mut().zip(&item) {
                    *free -= demand;
                }
                items.push(item);
            }
            items.push(free);
        }

        // First fit would find the planted packing in the order in which it was drawn.
        items.sort();
        Self { bins, capacity, items }
    }

    fn draw_with_bin_count(rng: &mut Rng, resources: usize) -> (Self, Optimum) {
        let planted = Self::draw(rng, resources);
        let optimum = Optimum::Minimum(planted.bins as i64);
        (planted, optimum)
    }

    /// Asserts that `found` holds a valid packing with as many bins as it claims, and returns it.
    fn verified(&self, found: SearchResult<Vec<usize>>) -> SearchResult<Vec<usize>> {
        let best = found.best.as_ref().expect("the heuristics always find a packing");
        assert!(packing::is_valid_packing(&self.capacity, &self.items, &best.answer), "{self:?}");
        assert_eq!(bin_count(&best.answer) as i64, best.value, "{self:?}");
        found
    }
}

#[test]
fn a_false_proof_and_a_false_bound_are_noticed() {
    let three_bins = |bound, proved| SearchResult {
        best: Some(BestSolution { value: 3, answer: () }),
        bound,
        proved,
        steps: 0,
    };
    assert!(is_truthful(&three_bins(2, false), Optimum::Minimum(2)));
    assert!(!is_truthful(&three_bins(2, true), Optimum::Minimum(2)));
    assert!(!is_truthful(&three_bins(3, false), Optimum::Minimum(2)));
    assert!(!is_truthful(&three_bins(3, false), Optimum::Maximum(4)));
    assert!(!is_truthful(&three_bins(3, false), Optimum::Infeasible));
}

#[test]
fn bin_packing_is_truthful_under_any_budget() {
    check_solver(
        |rng| PlantedPacking::draw_with_bin_count(rng, 1),
        |planted, budget| {
            let sizes = planted.items.concat();
            planted.verified(bin_packing::search(planted.capacity[0], &sizes, budget).unwrap())
        },
    );
}

#[test]
fn vector_packing_is_truthful_under_any_budget() {
    check_solver(
        |rng| PlantedPacking::draw_with_bin_count(rng, 2),
        |planted, budget| {
            let found = vector_packing::search(&planted.capacity, &planted.items, budget);
            planted.verified(found.unwrap())
        },
    );
}

#[test]
fn an_unlimited_resource_does_not_change_the_number_of_bins() {
    let items = [5, 4, 3, 3, 3, 2].map(|size| vec![size, 1]);
    for unlimited in [1 << 63, u64::MAX] {
        let found = vector_packing::search(&[10, unlimited], &items, Budget::SECONDS).unwrap();
        assert_eq!(found.optimum().map(|best| best.value), Some(2));

        let found = bin_packing::search(unlimited, &[5, 4, 3], Budget::SECONDS).unwrap();
        assert_eq!(found.optimum().map(|best| best.value), Some(1));
    }
}

#[test]
fn makespan_is_truthful_under_any_budget() {
    check_solver(
        |rng| {
            let planted = PlantedPacking::draw(rng, 1);
            let optimum = Optimum::Minimum(planted.capacity[0] as i64);
            (planted, optimum)
        },
        |planted, budget| makespan::search(planted.bins, &planted.items.concat(), budget),
    );
}

#[test]
fn knapsack_is_truthful_under_any_budget() {
    check_solver(
        |rng| {
            let weights = draw_numbers(rng, 10, 40);
            let profits = draw_numbers(rng, 10, 40);
            let capacity = rng.below(weights.iter().sum());
            let optimum = programs::brute_force_profit(capacity, &weights, &profits);
            ((capacity, weights, profits), Optimum::Maximum(optimum as i64))
        },
        |(capacity, weights, profits), budget| knapsack(*capacity, weights, profits, budget),
    );
}

#[test]
fn min_cost_is_truthful_under_any_budget() {
    check_solver(
        |rng| {
            let nodes: Vec<Node> = (0..4)
                .map(|_| Node { capacity: draw_numbers(rng, 2, 24), cost: rng.below(20) })
                .collect();
            let items: Vec<_> = (0..5).map(|_| draw_numbers(rng, 2, 8)).collect();
            let conflicts: Vec<_> = (0..rng.below(3) as usize).map(|item| (item, 4)).collect();
            let optimum = packing::brute_force_cost(&nodes, &items, &conflicts)
                .map_or(Optimum::Infeasible, |cost| Optimum::Minimum(cost as i64));
            ((nodes, items, conflicts), optimum)
        },
        |(nodes, items, conflicts), budget| min_cost::search(nodes, items, conflicts, budget),
    );
}

#[test]
fn generalized_assignment_is_truthful_under_any_budget() {
    check_solver(
        |rng| {
            let cost: Vec<Vec<i64>> =
                (0..3).map(|_| (0..6).map(|_| rng.below(30) as i64).collect()).collect();
            let load: Vec<_> = (0..3).map(|_| draw_numbers(rng, 6, 9)).collect();
            let capacity = draw_numbers(rng, 3, 20);
            let optimum = programs::brute_force_cost(&cost, &load, &capacity)
                .map_or(Optimum::Infeasible, Optimum::Minimum);
            ((cost, load, capacity), optimum)
        },
        |(cost, load, capacity), budget| {
            generalized_assignment::search(cost, load, capacity, budget)
        },
    );
}

#[test]
fn job_shop_is_truthful_under_any_budget() {
    check_solver(
        |rng| {
            let mut operation =
                || Operation { machine: rng.below(3) as usize, time: rng.below(30) };
            let jobs: Vec<Vec<_>> = (0..3).map(|_| (0..3).map(|_| operation()).collect()).collect();
            let optimum = shops::brute_force(&jobs, &mut [0; 3], &mut [0; 3], &mut [0; 3]);
            (jobs, Optimum::Minimum(optimum as i64))
        },
        |jobs, budget| job_shop::solve(3, jobs, budget),
    );
}
