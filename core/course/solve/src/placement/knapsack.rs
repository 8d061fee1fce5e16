//! The knapsack problem.

use super::super::Problem;
use super::super::answer::Answer;
use super::super::json_input::JsonInput;
use super::amount::AmountUnit;
use switchyard_algorithms::optimize::{Budget, knapsack as search};

/// Computes `optimum` and `selection` (1 for each chosen item, else 0) from `capacity`, `weights`
/// and `profits`.
pub(in super::super) fn knapsack(case: &JsonInput) -> Result<Answer, Problem> {
    let capacity = case.field("capacity", "a number")?;
    let weights = super::read_bounded_numbers(case, "weights", super::ITEMS_MAX)?;
    let profits = super::read_bounded_numbers(case, "profits", super::ITEMS_MAX)?;
    if weights.len() != profits.len() {
        let message = format!(
            "expected as many as there are weights, {}, not {}",
            weights.len(),
            profits.len()
        );
        return Err(case.problem_at("profits", message));
    }
    // The search works on integers, so choose a fixed-point unit for each quantity.
    let weight_unit = AmountUnit::for_amounts(weights.iter().chain([&capacity]));
    let profit_unit = AmountUnit::for_amounts(&profits);
    let found = search::knapsack(
        weight_unit.read(&capacity)?,
        &weight_unit.read_all(&weights)?,
        &profit_unit.read_all(&profits)?,
        Budget::SECONDS,
    );
    let best = found.optimum().ok_or_else(|| super::budget_exhausted_error(case))?;
    let selection =
        best.answer.iter().map(|&taken| super::integer_answer(usize::from(taken))).collect();
    Ok(Answer::Record(vec![
        ("optimum", profit_unit.to_answer(best.value as f64)),
        ("selection", Answer::List(selection)),
    ]))
}
