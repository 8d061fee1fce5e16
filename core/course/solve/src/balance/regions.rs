//! Exercises about regions: shares of the traffic, and distances on the globe.

use super::super::Problem;
use super::super::answer::{Answer, number_record};
use super::super::json_input::JsonInput;
use switchyard_policies::internals::{
    apportion_percentages, central_angle, health_percent, loads_from_healths,
};

/// Envoy's overprovisioning factor, in percent.
const OVERPROVISIONING: u64 = 140;

/// The fixed-point value that represents 100 %.
const HUNDRED_PERCENT: u64 = 100_000_000;

/// The maximum number of priority levels.
const LEVELS_MAX: usize = 1_000;

/// Computes each priority level's `traffic_percent` from the levels' `healthy_percent`.
pub(in super::super) fn priority_failover(case: &JsonInput) -> Result<Answer, Problem> {
    let levels = case.list("healthy_percent")?;
    if levels.is_empty() || levels.len() > LEVELS_MAX {
        let message = format!("expected 1 to {LEVELS_MAX} levels, not {}", levels.len());
        return Err(case.problem_at("healthy_percent", message));
    }
    let healths = levels
        .iter()
        .map(|level| Ok(health_percent(read_percent(level)?, HUNDRED_PERCENT, OVERPROVISIONING)))
        .collect::<Result<Vec<_>, _>>()?;
    Ok(whole_numbers("traffic_percent", &loads_from_healths(&healths)))
}

/// Computes the `traffic` of regions X and Y from `x_available_percent`. Their weights are 1 and 2,
/// and Y is fully available.
pub(in super::super) fn locality_weighted(case: &JsonInput) -> Result<Answer, Problem> {
    let available = read_percent(&case.field("x_available_percent", "a number from 0 to 100")?)?;
    let shares = [
        health_percent(available, HUNDRED_PERCENT, OVERPROVISIONING),
        2 * health_percent(HUNDRED_PERCENT, HUNDRED_PERCENT, OVERPROVISIONING),
    ];
    Ok(whole_numbers("traffic", &apportion_percentages(&shares)))
}

/// Reads a percentage, scaled to [`HUNDRED_PERCENT`].
fn read_percent(input: &JsonInput) -> Result<u64, Problem> {
    match input.as_number()? {
        percent if (0.0..=100.0).contains(&percent) => {
            Ok((percent * (HUNDRED_PERCENT / 100) as f64 + 0.5) as u64)
        }
        _ => Err(input.mismatch("a number from 0 to 100")),
    }
}

fn whole_numbers(key: &'static str, values: &[u64]) -> Answer {
    Answer::Record(vec![(
        key,
        Answer::List(values.iter().map(|value| Answer::Number(*value as f64)).collect()),
    )])
}

/// Computes `km`, the great-circle distance between `a` and `b` on a sphere of radius `R_km`, by
/// the haversine formula.
pub(in super::super) fn geo(case: &JsonInput) -> Result<Answer, Problem> {
    let a = read_coordinates(case, "a")?;
    let b = read_coordinates(case, "b")?;
    let radius = case.positive_number("R_km")?;
    Ok(number_record([("km", radius * central_angle(a, b))]))
}

/// Reads a latitude and a longitude in degrees.
fn read_coordinates(case: &JsonInput, key: &str) -> Result<[f64; 2], Problem> {
    let location = case.field(key, "[latitude, longitude]")?;
    let parts = location.items()?;
    let [latitude, longitude] = &parts[..] else {
        return Err(location.mismatch("[latitude, longitude]"));
    };
    let angle = |input: &JsonInput, max: f64| match input.as_number()? {
        degrees if degrees.abs() <= max => Ok(degrees),
        _ => Err(input.mismatch(&format!("degrees from -{max} to {max}"))),
    };
    Ok([angle(latitude, 90.0)?, angle(longitude, 360.0)?])
}
