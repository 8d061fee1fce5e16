//! Knapsacks, assignments and linear programs.
//!
//! A `Budget` limits the steps of a search; `Budget::SECONDS` allows a few seconds' worth.

use crate::optimize::fixed_seed_config;
use proptest::collection::vec;
use proptest::prelude::{Strategy, prop_assert, prop_assert_eq, proptest};
use switchyard_algorithms::optimize::Budget;
use switchyard_algorithms::optimize::assignment::assign;
use switchyard_algorithms::optimize::generalized_assignment;
use switchyard_algorithms::optimize::knapsack::knapsack;
use switchyard_algorithms::optimize::linear::{Answer, Program, Relation, Row, Sense, solve};

fn subset_sums(values: &[u64]) -> Vec<u64> {
    (0..1_usize << values.len())
        .map(|set| {
            values
                .iter()
                .enumerate()
                .filter(|(index, _)| set >> index & 1 == 1)
                .map(|(_, value)| value)
                .sum()
        })
        .collect()
}

/// Returns the maximum profit of a knapsack, by trying every subset of the items.
pub(super) fn brute_force_profit(capacity: u64, weights: &[u64], profits: &[u64]) -> u64 {
    let subsets = subset_sums(weights).into_iter().zip(subset_sums(profits));
    subsets.filter(|(weight, _)| *weight <= capacity).map(|(_, profit)| profit).max().unwrap_or(0)
}

/// Returns the minimum cost of assigning each row a distinct column outside the bit set `used`, by
/// brute force.
fn brute_force_assignment_cost(cost: &[Vec<i64>], used: u32) -> i64 {
    let Some((row, rest)) = cost.split_first() else { return 0 };
    let free = (0..row.len()).filter(|column| used >> column & 1 == 0);
    free.map(|column| row[column] + brute_force_assignment_cost(rest, used | 1 << column))
        .min()
        .expect("there are as many columns as rows")
}

/// Returns the minimum cost of assigning all jobs to agents, by brute force.
pub(super) fn brute_force_cost(
    cost: &[Vec<i64>],
    load: &[Vec<u64>],
    capacity: &[u64],
) -> Option<i64> {
    let agents = capacity.len();
    let jobs = cost[0].len();
    let value = |mut number: usize| {
        let mut free = capacity.to_vec();
        let mut value = 0;
        for job in 0..jobs {
            let agent = number % agents;
            number /= agents;
            free[agent] = free[agent].checked_sub(load[agent][job])?;
            value += cost[agent][job];
        }
        Some(value)
    };
    (0..agents.pow(jobs as u32)).filter_map(value).min()
}

fn transposed(rows: &[Vec<f64>], columns: usize) -> Vec<Vec<f64>> {
    (0..columns).map(|column| rows.iter().map(|row| row[column]).collect()).collect()
}

fn negated(numbers: &[f64]) -> Vec<f64> {
    numbers.iter().map(|number| -number).collect()
}

fn program(sense: Sense, objective: &[f64], rows: &[Vec<f64>], limits: &[f64]) -> Program {
    let row = |(row, &limit): (&Vec<f64>, &f64)| Row {
        coefficients: row.clone(),
        relation: Relation::AtMost,
        limit,
    };
    let rows = rows.iter().zip(limits).map(row).collect();
    Program {
        sense,
        objective: objective.to_vec(),
        rows,
        bounds: vec![(0.0, f64::INFINITY); objective.len()],
    }
}

/// Generates small integers, many of them 0, to provoke degenerate programs.
fn coefficient() -> impl Strategy<Value = f64> {
    (-4..=4_i32, 0..3_u32)
        .prop_map(|(number, zero)| if zero == 0 { 0.0 } else { f64::from(number) })
}

/// Generates the objective, the constraint rows and the row limits of a linear program.
fn primal() -> impl Strategy<Value = (Vec<f64>, Vec<Vec<f64>>, Vec<f64>)> {
    (1..6_usize, 0..6_usize).prop_flat_map(|(variables, rows)| {
        (
            vec(coefficient(), variables),
            vec(vec(coefficient(), variables), rows),
            vec(coefficient(), rows),
        )
    })
}

proptest! {
    #![proptest_config(fixed_seed_config(600))]

    #[test]
    fn knapsack_agrees_with_brute_force(
        items in vec((0..40_u64, 0..40_u64), 0..13),
        profit_mode in 0..4_u64,
        percent in 0..=100_u64,
    ) {
        // In mode 0, profits correlate with weights, so many items have nearly the same profit per
        // weight.
        let weights: Vec<u64> = items.iter().map(|&(weight, _)| weight).collect();
        let profits: Vec<u64> = items.iter().map(|&(weight, profit)| if profit_mode == 0 { weight + 3 } else { profit }).collect();
        let capacity = weights.iter().sum::<u64>() * percent / 100;
        let (weight_of, profit_of) = (subset_sums(&weights), subset_sums(&profits));
        let found = knapsack(capacity, &weights, &profits, Budget::SECONDS);
        let best = found.optimum().unwrap();
        let set: usize = best.answer.iter().enumerate().map(|(index, &taken)| usize::from(taken) << index).sum();
        prop_assert_eq!(best.value as u64, brute_force_profit(capacity, &weights, &profits));
        prop_assert_eq!(profit_of[set], best.value as u64);
        prop_assert!(weight_of[set] <= capacity);
    }

    #[test]
    fn a_knapsack_that_gives_up_has_an_answer_and_a_bound(items in vec((1..40_u64, 1..40_u64), 8..13), steps in 0..60_u64) {
        let (weights, profits): (Vec<u64>, Vec<u64>) = items.into_iter().unzip();
        let capacity = weights.iter().sum::<u64>() / 2;
        let optimum = knapsack(capacity, &weights, &profits, Budget::SECONDS).best.unwrap().value;
        let found = knapsack(capacity, &weights, &profits, Budget(steps));
        let best = found.best.as_ref().unwrap();
        prop_assert!(best.value <= optimum);
        prop_assert!(optimum <= found.bound);
        prop_assert_eq!(found.gap(), Some(found.bound.abs_diff(best.value)));
        prop_assert!(!found.proved || best.value == optimum);
    }

    #[test]
    fn the_assignment_is_the_cheapest_of_all(cost in (1..6_usize).prop_flat_map(|rows| {
        (rows..7).prop_flat_map(move |columns| vec(vec(-20..20_i64, columns), rows))
    })) {
        let (chosen, total) = assign(&cost);
        prop_assert_eq!(total, brute_force_assignment_cost(&cost, 0));
        prop_assert_eq!(chosen.iter().collect::<std::collections::BTreeSet<_>>().len(), cost.len());
    }

    #[test]
    fn generalized_assignment_agrees_with_brute_force(
        (cost, load, capacity) in (1..4_usize, 0..7_usize).prop_flat_map(|(agents, jobs)| {
            (vec(vec(0..30_i64, jobs), agents), vec(vec(0..9_u64, jobs), agents), vec(0..20_u64, agents))
        })
    ) {
        let found = generalized_assignment::search(&cost, &load, &capacity, Budget::SECONDS);
        prop_assert!(found.proved);
        prop_assert_eq!(found.best.as_ref().map(|best| best.value), brute_force_cost(&cost, &load, &capacity));
        for (agent, &capacity) in capacity.iter().enumerate() {
            let taken = found.best.iter().flat_map(|best| best.answer.iter().enumerate().filter(|(_, assigned)| **assigned == agent));
            prop_assert!(taken.map(|(job, _)| load[agent][job]).sum::<u64>() <= capacity);
        }
    }

    /// Duality verifies every answer: the optimum equals that of the dual, and if there is no
    /// optimum, the dual has none either.
    #[test]
    fn a_linear_program_and_its_dual_agree((objective, rows, limits) in primal()) {
        let dual = program(
            Sense::Minimise,
            &limits,
            &transposed(&rows, objective.len()).iter().map(|row| negated(row)).collect::<Vec<_>>(),
            &negated(&objective),
        );
        let primal_answer = solve(&program(Sense::Maximise, &objective, &rows, &limits)).unwrap();
        match (primal_answer, solve(&dual).unwrap()) {
            (Answer::Optimal { value, x }, Answer::Optimal { value: dual, .. }) => {
                prop_assert!((value - dual).abs() < 1e-6, "{value} {dual}");
                prop_assert!(x.iter().all(|&x| x >= -1e-9));
                for (row, limit) in rows.iter().zip(&limits) {
                    prop_assert!(row.iter().zip(&x).map(|(a, x)| a * x).sum::<f64>() <= limit + 1e-6);
                }
                // At a vertex as many constraints are tight as there are variables.
                let tight = x.iter().filter(|x| x.abs() < 1e-9).count()
                    + rows.iter().zip(&limits).filter(|(row, limit)| (row.iter().zip(&x).map(|(a, x)| a * x).sum::<f64>() - **limit).abs() < 1e-6).count();
                prop_assert!(tight >= x.len(), "{x:?}");
            }
            (Answer::Unbounded, Answer::Infeasible)
            | (Answer::Infeasible, Answer::Unbounded | Answer::Infeasible) => {}
            (primal, dual) => prop_assert!(false, "{primal:?} {dual:?}"),
        }
    }
}

#[test]
fn knapsack_handles_huge_and_zero_capacities() {
    let scale = 1 << 52;
    let weights = [1, 1, 1].map(|weight| weight * scale);
    let found = knapsack(scale * 2 + 1, &weights, &[5, 7, 6], Budget::SECONDS);
    assert_eq!(found.optimum().unwrap().answer, [false, true, true]);
    assert_eq!(
        knapsack(u64::MAX, &weights, &[5, 7, 6], Budget::SECONDS).optimum().unwrap().value,
        18
    );
    assert_eq!(knapsack(0, &[0, 1], &[3, 4], Budget::SECONDS).optimum().unwrap().value, 3);
}

/// Profits equal the six-digit weights, so no state is dominated and the upper bound prunes
/// nothing.
#[test]
fn subset_sums_are_found() {
    // A multiplicative congruential generator supplies the weights.
    let mut weight = 123_456_789_u64;
    let weights: Vec<u64> = std::iter::repeat_with(|| {
        weight = weight * 1_103_515_245 % 2_147_483_647;
        weight % 1_000_000
    })
    .take(60)
    .collect();
    let capacity = weights.iter().sum::<u64>() / 3;
    let found = knapsack(capacity, &weights, &weights, Budget::SECONDS);
    assert_eq!(found.optimum().map(|best| best.value as u64), Some(capacity));
}

/// Klee and Minty (1972), in Chvátal's form: a simplex method may visit all 2ⁿ vertices.
#[test]
fn simplex_solves_the_klee_minty_cube() {
    for n in 1..=6_usize {
        let power = |exponent: usize| (0..exponent).map(|_| 10.0).product::<f64>();
        let objective: Vec<f64> = (0..n).map(|j| power(n - 1 - j)).collect();
        let row = |i: usize| {
            (0..n)
                .map(|j| if j < i { 2.0 * power(i - j) } else { f64::from(u8::from(i == j)) })
                .collect()
        };
        let rows: Vec<Vec<f64>> = (0..n).map(row).collect();
        let limits: Vec<f64> = (0..n).map(|i| power(2 * i)).collect();
        let Ok(Answer::Optimal { value, .. }) =
            solve(&program(Sense::Maximise, &objective, &rows, &limits))
        else {
            panic!("there is an optimum");
        };
        assert!((value - power(2 * (n - 1))).abs() < 1e-3, "{n}: {value}");
    }
}

#[test]
fn bounds_and_equalities_hold() {
    let row = |coefficients: [f64; 2], relation, limit| Row {
        coefficients: coefficients.to_vec(),
        relation,
        limit,
    };
    let mut program = Program {
        sense: Sense::Minimise,
        objective: vec![1.0, 1.0],
        rows: vec![row([1.0, -1.0], Relation::Equal, 3.0)],
        bounds: vec![(f64::NEG_INFINITY, 5.0), (-2.0, f64::INFINITY)],
    };
    assert_eq!(solve(&program), Ok(Answer::Optimal { value: -1.0, x: vec![1.0, -2.0] }));
    program.bounds[1] = (3.0, f64::INFINITY);
    assert_eq!(solve(&program), Ok(Answer::Infeasible));
    program.bounds[1] = (3.0, 2.0);
    assert_eq!(solve(&program), Ok(Answer::Infeasible));
}

#[test]
fn free_variables_have_an_optimum() {
    for (sense, objective, row, limit, optimum) in [
        (Sense::Maximise, [1.0, 1.0], [1.0, 1.0], 4.0, 4.0),
        (Sense::Minimise, [1.0, 0.0], [-1.0, 0.0], -1.0, 1.0),
        (Sense::Minimise, [1.0, 0.0], [-1.0, 0.0], 3.0, -3.0),
    ] {
        let mut program = program(sense, &objective, &[row.to_vec()], &[limit]);
        program.bounds.fill((f64::NEG_INFINITY, f64::INFINITY));
        let Ok(Answer::Optimal { value, .. }) = solve(&program) else { panic!("{program:?}") };
        assert!((value - optimum).abs() < 1e-9, "{program:?}: {value}");
    }
}

#[test]
fn a_huge_bound_bounds_its_variable_or_is_refused() {
    let solve_with_bound = |bound| {
        solve(&Program {
            sense: Sense::Maximise,
            objective: vec![1.0],
            rows: vec![Row { coefficients: vec![-1.0], relation: Relation::AtMost, limit: 0.0 }],
            bounds: vec![(0.0, bound)],
        })
    };
    assert_eq!(solve_with_bound(4e15), Ok(Answer::Optimal { value: 4e15, x: vec![4e15] }));
    assert!(solve_with_bound(5e15).is_err());
}
