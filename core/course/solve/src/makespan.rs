//! Makespan of jobs on identical machines.
//!
//! List scheduling and longest-processing-time-first (LPT) follow Graham (1966, 1969). Both feed
//! the jobs one by one to the greedy balancer. The optimum is found by a bin packing search.

use super::Problem;
use super::answer::{Answer, number_record};
use super::balance::BalancerHarness;
use super::json_input::JsonInput;
use switchyard_algorithms::optimize::{Budget, makespan};
use switchyard_base::clock::{Duration, LONGEST_MICROS};
use switchyard_base::order::Sort as _;

const MACHINES_MAX: i64 = 1_000;
const JOBS_MAX: usize = 1_000;

/// Computes `lpt_makespan`, `list_scheduling_in_given_order` and `optimal` from `machines` and
/// `lengths`.
pub(super) fn solve(case: &JsonInput) -> Result<Answer, Problem> {
    let machines = case.integer("machines", 1, MACHINES_MAX)? as usize;
    let inputs = case.list("lengths")?;
    if inputs.is_empty() || inputs.len() > JOBS_MAX {
        return Err(case.problem_at(
            "lengths",
            format!("expected 1 to {JOBS_MAX} lengths, not {}", inputs.len()),
        ));
    }
    let lengths = inputs.iter().map(read_length_micros).collect::<Result<Vec<_>, _>>()?;
    let mut longest_first = lengths.clone();
    longest_first.order_by(|a, b| b.cmp(a));
    let lpt = greedy_makespan(machines, &longest_first);
    // This budget limits the search to a few seconds of work.
    let found = makespan::search(machines, &lengths, Budget::SECONDS);
    let optimal = found.optimum().map(|best| best.value as u64);
    let optimal = optimal.ok_or_else(|| {
        case.problem_at("lengths", "the optimum of these lengths takes too long to find")
    })?;
    let ticks = |micros: u64| Duration(micros).as_secs_f64();
    Ok(number_record([
        ("lpt_makespan", ticks(lpt)),
        ("list_scheduling_in_given_order", ticks(greedy_makespan(machines, &lengths))),
        ("optimal", ticks(optimal)),
    ]))
}

/// Reads a length in ticks (the exercise's unit of time) and returns it in microseconds, with one
/// second per tick.
fn read_length_micros(input: &JsonInput) -> Result<u64, Problem> {
    let max = LONGEST_MICROS / JOBS_MAX as u64;
    let length =
        Duration::from_secs_f64(input.as_number()?).filter(|length| (1..=max).contains(&length.0));
    length
        .map(|length| length.0)
        .ok_or_else(|| input.mismatch(&format!("a length above 0 and at most {}", Duration(max))))
}

fn greedy_makespan(machines: usize, lengths: &[u64]) -> u64 {
    let mut harness = BalancerHarness::new("greedy");
    let mut nodes = BalancerHarness::idle_nodes(&vec![1; machines]);
    for &length in lengths {
        let chosen = harness.pick_for_work(Duration(length), &nodes);
        nodes[chosen.index()].backlog += Duration(length);
    }
    nodes.iter().map(|node| node.backlog.0).max().unwrap_or(0)
}
