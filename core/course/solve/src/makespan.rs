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

#[cfg(test)]
mod tests {
    use crate::solve;

    fn answer(case: &str) -> String {
        solve(&format!(r#"{{"kind": "cpu_sched/parallel_makespan", "cases": [{case}]}}"#)).text
    }

    #[test]
    fn lpt_reaches_grahams_worst_case_bound() {
        for (case, expected) in [
            (
                r#"{"machines": 3, "lengths": [5, 5, 4, 4, 3, 3, 3]}"#,
                "11,\"list_scheduling_in_given_order\":11,\"optimal\":9",
            ),
            (
                r#"{"machines": 2, "lengths": [2, 2, 3, 3, 2]}"#,
                "7,\"list_scheduling_in_given_order\":7,\"optimal\":6",
            ),
            (
                r#"{"machines": 4, "lengths": [7, 7, 6, 6, 5, 5, 4, 4, 4]}"#,
                "15,\"list_scheduling_in_given_order\":15,\"optimal\":12",
            ),
            (
                r#"{"machines": 5, "lengths": [0.5]}"#,
                "0.5,\"list_scheduling_in_given_order\":0.5,\"optimal\":0.5",
            ),
        ] {
            assert_eq!(answer(case), format!("[{{\"lpt_makespan\":{expected}}}]\n"));
        }
    }

    #[test]
    fn optimum_is_found_for_prime_lengths() {
        let primes = "9973, 9967, 9949, 9941, 9931, 9929, 9923, 9907, 9901, 9887, 9883, 9871, 9859, 9857, 9851, 9839,
            9833, 9829, 9817, 9811, 9803, 9791, 9787, 9781, 9769, 9767, 9749, 9743, 9739, 9733";
        let output = answer(&format!(r#"{{"machines": 9, "lengths": [{primes}]}}"#));
        assert!(output.contains("\"optimal\":39098"), "{output}");
    }
}
