//! Placement and optimisation: packing, assignment, shop schedules, linear programs, graphs of
//! tasks and of services.
//!
//! Searches run until the optimum is proved. If that takes too long, job shops and one-dimensional
//! bin packing return the best solution found, with `proved: false`. The other kinds have no such
//! field and return an error.

mod assignment;
mod amount;
mod dag;
mod knapsack;
mod linear;
mod packing;
mod job_shop;

pub(super) use assignment::generalized_assignment;
pub(super) use dag::{heft, start_order};
pub(super) use job_shop::job_shop;
pub(super) use knapsack::knapsack;
pub(super) use linear::linear_program;
pub(super) use packing::{bin_packing_1d, heterogeneous_min_cost, vector_bin_packing};

use super::Problem;
use super::answer::Answer;
use super::json_input::JsonInput;

/// The maximum number of items, jobs, tasks or services in a case (one problem instance of the
/// input).
const ITEMS_MAX: usize = 1_000;

/// The maximum number of machines in a job shop, of processors under HEFT, and of variables or of
/// constraints of one kind in a linear program.
const DIMENSION_MAX: usize = 1_000;

/// Reads the list `key`, with at most `max` items.
fn read_bounded_list<'a>(
    case: &JsonInput<'a>,
    key: &str,
    max: usize,
) -> Result<Vec<JsonInput<'a>>, Problem> {
    let list = case.list(key)?;
    if list.len() <= max {
        Ok(list)
    } else {
        Err(case.problem_at(key, format!("{} are too many: expected at most {max}", list.len())))
    }
}

/// Reads the list `key`, with at most `max` numbers.
fn read_bounded_numbers<'a>(
    case: &JsonInput<'a>,
    key: &str,
    max: usize,
) -> Result<Vec<JsonInput<'a>>, Problem> {
    let numbers = read_bounded_list(case, key, max)?;
    numbers.iter().try_for_each(|number| number.as_number().map(drop))?;
    Ok(numbers)
}

/// Reads a list of numbers.
fn read_row<'a>(input: &JsonInput<'a>) -> Result<Vec<JsonInput<'a>>, Problem> {
    let numbers = input.items()?;
    numbers.iter().try_for_each(|number| number.as_number().map(drop))?;
    Ok(numbers)
}

/// Reads the field `key` as a matrix of `rows` by `columns` numbers.
fn read_matrix<'a>(
    case: &JsonInput<'a>,
    key: &str,
    rows: usize,
    columns: usize,
) -> Result<Vec<Vec<JsonInput<'a>>>, Problem> {
    let found = case.list(key)?;
    if found.len() != rows {
        return Err(case.problem_at(key, format!("expected {rows} lists, not {}", found.len())));
    }
    let row = |input: &JsonInput<'a>| {
        let row = read_row(input)?;
        if row.len() == columns {
            Ok(row)
        } else {
            Err(input.problem(format!("expected {columns} numbers, not {}", row.len())))
        }
    };
    found.iter().map(row).collect()
}

fn integer_answer(number: usize) -> Answer {
    Answer::Number(number as f64)
}

/// Converts indices to a list answer.
fn indices_answer(indices: &[usize]) -> Answer {
    Answer::List(indices.iter().map(|&index| integer_answer(index)).collect())
}

/// Returns the error for a search that exhausted its budget.
fn budget_exhausted_error(case: &JsonInput) -> Problem {
    case.problem("the optimum of this case takes too long to find")
}
