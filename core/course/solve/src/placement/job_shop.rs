//! Solves job-shop scheduling problems that are given as JSON.

use super::super::Problem;
use super::super::answer::Answer;
use super::super::json_input::JsonInput;
use super::amount::AmountUnit;
use super::{DIMENSION_MAX, ITEMS_MAX, read_bounded_list};
use switchyard_algorithms::optimize::Budget;
use switchyard_algorithms::optimize::job_shop::{Operation, solve};

/// The maximum sum of all times, which leaves headroom in 64 bits.
const TOTAL_TIME_MAX: u128 = 1 << 60;

/// The maximum total number of operations in all jobs.
const OPERATIONS_MAX: usize = 2_000;

/// Computes `optimum` (the best makespan found) and `proved` (whether it is known to be optimal)
/// from the count `machines` and `jobs` (lists of `[machine, time]`).
pub(in super::super) fn job_shop(case: &JsonInput) -> Result<Answer, Problem> {
    let machines = case.integer("machines", 1, DIMENSION_MAX as i64)? as usize;
    let jobs = read_bounded_list(case, "jobs", ITEMS_MAX)?;
    let jobs = jobs.iter().map(JsonInput::items).collect::<Result<Vec<_>, _>>()?;
    let operations: usize = jobs.iter().map(Vec::len).sum();
    if operations > OPERATIONS_MAX {
        let message =
            format!("{operations} operations are too many: expected at most {OPERATIONS_MAX}");
        return Err(case.problem_at("jobs", message));
    }
    let jobs = jobs.iter().map(|job| {
        job.iter().map(|operation| read_machine_and_time(operation, machines)).collect()
    });
    let jobs = jobs.collect::<Result<Vec<Vec<_>>, Problem>>()?;

    // The solver needs integers, so all times are read as multiples of a common unit.
    let unit = AmountUnit::for_amounts(jobs.iter().flatten().map(|(_, time)| time));
    let mut total = 0_u128;
    let mut read = |(machine, time): &(usize, JsonInput)| {
        let time = unit.read(time)?;
        total += u128::from(time);
        Ok(Operation { machine: *machine, time })
    };
    let jobs = jobs
        .iter()
        .map(|job| job.iter().map(&mut read).collect())
        .collect::<Result<Vec<_>, Problem>>()?;
    if total > TOTAL_TIME_MAX {
        return Err(case.problem_at("jobs", "all these times together are too long"));
    }

    // The budget is a number of search steps that takes a few seconds.
    let found = solve(machines, &jobs, Budget::SECONDS);
    let best = found.best.as_ref().ok_or_else(|| super::budget_exhausted_error(case))?;
    Ok(Answer::Record(vec![
        ("optimum", unit.to_answer(best.value as f64)),
        ("proved", Answer::Flag(found.proved)),
    ]))
}

fn read_machine_and_time<'a>(
    operation: &JsonInput<'a>,
    machines: usize,
) -> Result<(usize, JsonInput<'a>), Problem> {
    let parts = operation.items()?;
    let [machine, time] = &parts[..] else { return Err(operation.mismatch("[machine, time]")) };
    Ok((machine.as_integer(0, machines as i64 - 1)? as usize, time.clone()))
}
