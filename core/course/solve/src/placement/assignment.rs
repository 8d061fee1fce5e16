//! Assignment problems: jobs to agents.

use super::super::Problem;
use super::super::answer::Answer;
use super::super::json_input::JsonInput;
use super::amount::AmountUnit;
use super::{read_bounded_numbers, read_matrix};
use switchyard_algorithms::optimize::Budget;
use switchyard_algorithms::optimize::generalized_assignment::search;

/// The limit on the total cost or profit that an assignment could reach.
const TOTAL_VALUE_MAX: u128 = 1 << 50;

/// The maximum number of agents.
const AGENTS_MAX: i64 = 100;
const JOBS_MAX: i64 = 400;

/// Computes `optimum_min` (the minimum cost) and `optimum_max` (the maximum profit), which are
/// `null` if the jobs do not fit. The inputs are the counts `agents` and `jobs`, `profit_or_cost`
/// and `consumption` (one list per agent), and `capacity`.
pub(in super::super) fn generalized_assignment(case: &JsonInput) -> Result<Answer, Problem> {
    let agents = case.integer("agents", 1, AGENTS_MAX)? as usize;
    let jobs = case.integer("jobs", 0, JOBS_MAX)? as usize;
    let values = read_matrix(case, "profit_or_cost", agents, jobs)?;
    let load = read_matrix(case, "consumption", agents, jobs)?;
    let capacity = read_bounded_numbers(case, "capacity", AGENTS_MAX as usize)?;
    if capacity.len() != agents {
        return Err(case
            .problem_at("capacity", format!("expected {agents} numbers, not {}", capacity.len())));
    }

    // The search needs integers, so the numbers are read as multiples of a fixed-point unit.
    let value_unit = AmountUnit::for_amounts(values.iter().flatten());
    let size_unit = AmountUnit::for_amounts(load.iter().flatten().chain(&capacity));
    let values =
        values.iter().map(|row| value_unit.read_all(row)).collect::<Result<Vec<_>, Problem>>()?;
    let load =
        load.iter().map(|row| size_unit.read_all(row)).collect::<Result<Vec<_>, Problem>>()?;
    let capacity = size_unit.read_all(&capacity)?;
    let max_value = values.iter().flatten().copied().max().unwrap_or(0);
    if u128::from(max_value) * (jobs as u128 + 1) > TOTAL_VALUE_MAX {
        return Err(case.problem_at("profit_or_cost", "these numbers are too large"));
    }

    let cost = |transform: &dyn Fn(u64) -> u64| -> Vec<Vec<i64>> {
        values
            .iter()
            .map(|row| row.iter().map(|&value| transform(value) as i64).collect())
            .collect()
    };
    // The two searches each get half of `Budget::SECONDS`, a number of steps that takes a few
    // seconds. A result counts only if it is proved optimal or infeasible.
    let budget = Budget(Budget::SECONDS.0 / 2);
    let best = |costs: &[Vec<i64>]| match search(costs, &load, &capacity, budget) {
        found if found.proved => Ok(found.best.map(|best| best.value)),
        _ => Err(super::budget_exhausted_error(case)),
    };
    let min_cost = best(&cost(&|value| value))?;
    let max_profit = best(&cost(&|value| max_value - value))?
        .map(|value| (max_value * jobs as u64) as i64 - value);

    let to_answer =
        |value: Option<i64>| value.map_or(Answer::Null, |value| value_unit.to_answer(value as f64));
    Ok(Answer::Record(vec![
        ("optimum_min", to_answer(min_cost)),
        ("optimum_max", to_answer(max_profit)),
    ]))
}
