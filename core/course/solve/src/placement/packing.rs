//! Bin packing, also onto nodes with prices.

use super::super::Problem;
use super::super::answer::Answer;
use super::super::json_input::JsonInput;
use super::amount::AmountUnit;
use super::{
    ITEMS_MAX, indices_answer, integer_answer, read_bounded_list, read_bounded_numbers, read_row,
};
use serde_json::Value;
use switchyard_algorithms::optimize::fit::{Fit, Order, bin_count, pack};
use switchyard_algorithms::optimize::min_cost::{self, Node};
use switchyard_algorithms::optimize::{Budget, bin_packing, vector_packing};

/// The maximum number of resources per item.
const RESOURCES_MAX: usize = 8;

/// Computes `optimum` (the fewest bins found), `proved` (whether that is known to be minimal) and
/// `heuristics` from the `capacity` and `items` of `case`, a problem instance in JSON.
pub(in super::super) fn bin_packing_1d(case: &JsonInput) -> Result<Answer, Problem> {
    let capacity = case.field("capacity", "a number")?;
    let inputs = read_bounded_numbers(case, "items", ITEMS_MAX)?;
    // The search needs integers, so amounts are scaled to a common unit.
    let unit = AmountUnit::for_amounts(inputs.iter().chain([&capacity]));
    let capacity = unit.read(&capacity)?;
    let items = unit.read_all(&inputs)?;

    // `Budget::SECONDS` limits the search to a number of steps that takes seconds.
    let found = bin_packing::search(capacity, &items, Budget::SECONDS)
        .map_err(|item| item_too_large_error(&inputs[item]))?;
    let best = found.best.as_ref().ok_or_else(|| super::budget_exhausted_error(case))?;

    let items: Vec<Vec<u64>> = items.into_iter().map(|item| vec![item]).collect();
    Ok(Answer::Record(vec![
        ("optimum", Answer::Number(best.value as f64)),
        ("proved", Answer::Flag(found.proved)),
        (
            "heuristics",
            heuristics(
                &items,
                &[capacity],
                &[
                    ("next_fit", Fit::Next, Order::Given),
                    ("first_fit", Fit::First, Order::Given),
                    ("best_fit", Fit::Best, Order::Given),
                    ("worst_fit", Fit::Worst, Order::Given),
                    ("first_fit_decreasing", Fit::First, Order::DecreasingSum),
                    ("best_fit_decreasing", Fit::Best, Order::DecreasingSum),
                ],
            ),
        ),
    ]))
}

/// Computes `optimum`, `assignment` (each item's bin) and `heuristics` from `capacity` and `items`,
/// which have one number per resource.
pub(in super::super) fn vector_bin_packing(case: &JsonInput) -> Result<Answer, Problem> {
    let capacity = read_bounded_numbers(case, "capacity", RESOURCES_MAX)?;
    if capacity.is_empty() {
        return Err(case.problem_at("capacity", "expected at least one number"));
    }
    let inputs = read_bounded_list(case, "items", ITEMS_MAX)?;
    let demands = inputs.iter().map(read_row).collect::<Result<Vec<_>, _>>()?;
    for (item, input) in demands.iter().zip(&inputs) {
        if item.len() != capacity.len() {
            return Err(input.problem(format!(
                "expected {} numbers, not {}",
                capacity.len(),
                item.len()
            )));
        }
    }

    // Each resource has its own unit: CPU may have decimals while memory does not.
    let unit = |resource: usize| {
        AmountUnit::for_amounts(
            demands.iter().map(|item| &item[resource]).chain([&capacity[resource]]),
        )
    };
    let units: Vec<AmountUnit> = (0..capacity.len()).map(unit).collect();
    let read = |amounts: &[JsonInput]| -> Result<Vec<u64>, Problem> {
        units.iter().zip(amounts).map(|(unit, amount)| unit.read(amount)).collect()
    };
    let capacity = read(&capacity)?;
    let items = demands.iter().map(|item| read(item)).collect::<Result<Vec<_>, _>>()?;

    let found = vector_packing::search(&capacity, &items, Budget::SECONDS)
        .map_err(|item| item_too_large_error(&inputs[item]))?;
    let best = found.optimum().ok_or_else(|| super::budget_exhausted_error(case))?;
    Ok(Answer::Record(vec![
        ("optimum", Answer::Number(best.value as f64)),
        ("assignment", indices_answer(&best.answer)),
        (
            "heuristics",
            heuristics(
                &items,
                &capacity,
                &[
                    ("first_fit", Fit::First, Order::Given),
                    ("first_fit_decreasing_sum", Fit::First, Order::DecreasingSum),
                    ("first_fit_decreasing_dominant", Fit::First, Order::DecreasingDominant),
                    ("best_fit_decreasing_sum", Fit::Best, Order::DecreasingSum),
                ],
            ),
        ),
    ]))
}

/// Returns the number of bins that each heuristic needs.
fn heuristics(
    items: &[Vec<u64>],
    capacity: &[u64],
    rules: &[(&'static str, Fit, Order)],
) -> Answer {
    let needed = |&(_, fit, order): &(_, Fit, Order)| {
        integer_answer(bin_count(
            &pack(items, capacity, fit, order).expect("items that are too large were found before"),
        ))
    };
    Answer::Record(rules.iter().map(|rule| (rule.0, needed(rule))).collect())
}

fn item_too_large_error(item: &JsonInput) -> Problem {
    item.problem("this item is larger than a bin")
}

/// Computes `min_cost`, `feasible` and `assignment` (each item's node) from `nodes` (`cpu`, `mem`,
/// `cost`), `items` (`cpu`, `mem`) and `anti_affinity_pairs`. The cost and the assignment are null
/// if the case is infeasible.
pub(in super::super) fn heterogeneous_min_cost(case: &JsonInput) -> Result<Answer, Problem> {
    let node_inputs = read_bounded_list(case, "nodes", min_cost::NODES_MAX)?;
    let item_inputs = read_bounded_list(case, "items", min_cost::ITEMS_MAX)?;
    let mut capacities = vec![Vec::new(); node_inputs.len()];
    let mut items = vec![Vec::new(); item_inputs.len()];
    for resource in ["cpu", "mem"] {
        let available = column(&node_inputs, resource)?;
        let requested = column(&item_inputs, resource)?;
        let unit = AmountUnit::for_amounts(available.iter().chain(&requested));
        for (capacity, available) in capacities.iter_mut().zip(&available) {
            capacity.push(unit.read(available)?);
        }
        for (item, requested) in items.iter_mut().zip(&requested) {
            item.push(unit.read(requested)?);
        }
    }

    let costs = column(&node_inputs, "cost")?;
    let unit = AmountUnit::for_amounts(&costs);
    let nodes = capacities.into_iter().zip(&costs);
    let nodes = nodes.map(|(capacity, cost)| Ok(Node { capacity, cost: unit.read(cost)? }));
    let nodes = nodes.collect::<Result<Vec<_>, Problem>>()?;

    let pairs = case.list("anti_affinity_pairs")?;
    let pairs = pairs
        .iter()
        .map(|pair| read_anti_affinity(pair, items.len()))
        .collect::<Result<Vec<_>, _>>()?;

    let found = min_cost::search(&nodes, &items, &pairs, Budget::SECONDS);
    if !found.proved {
        return Err(super::budget_exhausted_error(case));
    }
    let none = || Answer::Verbatim(Value::Null);
    let best = found.best.as_ref();
    Ok(Answer::Record(vec![
        ("min_cost", best.map_or_else(none, |best| unit.to_answer(best.value as f64))),
        ("feasible", Answer::Flag(best.is_some())),
        ("assignment", best.map_or_else(none, |best| indices_answer(&best.answer))),
    ]))
}

/// Returns the field `key` of each object.
fn column<'a>(objects: &[JsonInput<'a>], key: &str) -> Result<Vec<JsonInput<'a>>, Problem> {
    objects.iter().map(|object| object.field(key, "a number")).collect()
}

/// Reads a pair of items that must not share a node.
fn read_anti_affinity(pair: &JsonInput, items: usize) -> Result<(usize, usize), Problem> {
    let ends = pair.items()?;
    let [a, b] = &ends[..] else { return Err(pair.mismatch("two items")) };
    let item = |input: &JsonInput| match items {
        0 => Err(input.problem("there are no items")),
        items => Ok(input.as_integer(0, items as i64 - 1)? as usize),
    };
    let (a, b) = (item(a)?, item(b)?);
    if a == b { Err(pair.problem("an item cannot be apart from itself")) } else { Ok((a, b)) }
}
