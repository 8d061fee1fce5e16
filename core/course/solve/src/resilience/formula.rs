//! Formulas for retry amplification, closed queueing networks and availability. Each solver reads
//! its problem from the JSON object `case`. Tests compare simulations against them.

use super::{
    COUNT_MAX, JsonInput, Problem, ResilienceInput as _, SolveResult, list_answer, number_answer,
    object_answer,
};
use switchyard_policies::standby::markov::{AvailabilityChain, YEAR_MINUTES};

/// Computes retry amplification. Layers that retry immediately call until one call succeeds, like a
/// single layer with the product of their attempts.
pub(crate) fn amplification(case: &JsonInput) -> SolveResult {
    let max_calls: f64 = case
        .map_list("attempts", |layer| Ok(layer.as_integer(1, COUNT_MAX.into())? as f64))?
        .into_iter()
        .product();
    let p_failure = case.read("failure", JsonInput::as_proportion)?;
    let p_all_fail = libm::pow(p_failure, max_calls);
    object_answer([
        ("worst", number_answer(max_calls)),
        (
            "expected",
            number_answer(if p_failure < 1.0 {
                (1.0 - p_all_fail) / (1.0 - p_failure)
            } else {
                max_calls
            }),
        ),
        ("failure", number_answer(p_all_fail)),
    ])
}

/// Solves a closed network by exact mean value analysis (Reiser and Lavenberg 1980).
pub(crate) fn closed_network(case: &JsonInput) -> SolveResult {
    let stations = case.map_list("stations", |station| {
        Ok((
            station.read("demand", JsonInput::as_non_negative)?,
            station.read_or("delay", JsonInput::as_flag, false)?,
        ))
    })?;
    let think = case.read_or("thinkTime", JsonInput::as_non_negative, 0.0)?;

    let mut queues = vec![0.0; stations.len()];
    let mut response = 0.0;
    let mut throughput = 0.0;
    // The limit on `clients` keeps clients times stations at or below 100 million.
    for clients in 1..=case.integer(
        "clients",
        1,
        100 * i64::from(COUNT_MAX) / stations.len().max(100) as i64,
    )? {
        for (queue, (demand, delay)) in queues.iter_mut().zip(&stations) {
            *queue = demand * if *delay { 1.0 } else { 1.0 + *queue };
        }
        response = queues.iter().sum();
        throughput = clients as f64 / (response + think);
        // Little's law turns each residence time into a queue length.
        for residence in &mut queues {
            *residence *= throughput;
        }
    }

    let bottleneck = stations
        .iter()
        .filter(|(_, is_delay)| !is_delay)
        .map(|(demand, _)| *demand)
        .reduce(f64::max);
    let cycle = stations.iter().map(|(demand, _)| *demand).sum::<f64>() + think;
    object_answer([
        ("throughput", number_answer(throughput)),
        ("responseTime", number_answer(response)),
        ("queues", list_answer(queues, number_answer)),
        (
            "saturation",
            bottleneck.map_or(super::Answer::Null, |demand| number_answer(cycle / demand)),
        ),
    ])
}

fn read_markov_chain(
    case: &JsonInput,
    [failure_rate_key, repair_rate_key]: [&str; 2],
) -> Result<AvailabilityChain, Problem> {
    Ok(AvailabilityChain {
        needed: case.integer("needed", 1, COUNT_MAX.into())? as u32,
        spares: case.read("spares", JsonInput::as_small_count)?,
        failure: case.positive_number(failure_rate_key)?,
        spare_failure: 0.0,
        repair: case.read(repair_rate_key, JsonInput::as_non_negative)?,
        crews: case.read("repairers", JsonInput::as_small_count)?,
        fails_while_down: case.read_or("failsWhileDown", JsonInput::as_flag, true)?,
    })
}

pub(crate) fn availability_with_repair(case: &JsonInput) -> SolveResult {
    let chain = AvailabilityChain {
        spare_failure: case.read("spareFailureRate", JsonInput::as_non_negative)?,
        ..read_markov_chain(case, ["failureRate", "repairRate"])?
    };
    let down = chain.probability_more_down_than(chain.spares);
    object_answer([
        ("availability", number_answer(1.0 - down)),
        ("downMinutesPerYear", number_answer(down * YEAR_MINUTES)),
        ("mttf", number_answer(chain.mttf())),
    ])
}

/// Computes the mean time to failure of N needed units with M hot or cold spares.
pub(crate) fn n_plus_m(case: &JsonInput) -> SolveResult {
    let cold = read_markov_chain(case, ["failure_rate", "repair_rate"])?;
    let spare_failure =
        if case.field("hot", "true or false")?.as_flag()? { cold.failure } else { 0.0 };
    object_answer([("mttf", number_answer(AvailabilityChain { spare_failure, ..cold }.mttf()))])
}

/// Computes the availability of `k` out of `n` independent units, as a Markov chain with hot spares
/// and one repair crew per unit.
pub(crate) fn k_of_n(case: &JsonInput) -> SolveResult {
    let units = case.integer("n", 1, COUNT_MAX.into())? as u32;
    let up = case.read("A", JsonInput::as_proportion)?;
    let needed = case.integer("k", 1, units.into())? as u32;
    let chain = AvailabilityChain {
        needed,
        spares: units - needed,
        failure: 1.0 - up,
        spare_failure: 1.0 - up,
        repair: up,
        crews: units,
        fails_while_down: true,
    };
    let down = chain.probability_more_down_than(chain.spares);
    object_answer([
        ("availability", number_answer(1.0 - down)),
        ("downtime_minutes_per_year", number_answer(down * YEAR_MINUTES)),
    ])
}
