//! Exercises on the horizontal pod autoscaler: the desired number of replicas for given metrics.

use super::{read, to_problem, wrap_in_expect_field};
use crate::Problem;
use crate::answer::Answer;
use crate::json_input::JsonInput;
use switchyard_algorithms::kube::hpa::{self, PodMeasurement, Tolerance, Usage};

/// The largest metric value or resource request: 2⁵³, up to which JSON numbers are exact.
const AMOUNT_MAX: i64 = 1 << 53;

/// Computes the desired number of pods from `metric` and `current_replicas`. The other inputs
/// depend on the metric:
///
/// - `cpu utilization`: `target_percent` and `pods`.
/// - `pods value`: `target` and `values`, one per pod (null for a pod without metrics).
/// - `object value`: `target`, `ready_replicas` and `values`, which are summed.
/// - `per-pod value`: `target` and `values`, which are summed.
pub(crate) fn hpa(case: &JsonInput) -> Result<Answer, Problem> {
    let metric = case.field("metric", "a text")?;
    let current = read_replica_count(case, "current_replicas")?;
    let tolerance = tolerance(case)?;

    let desired = match metric.as_text()? {
        "cpu utilization" => {
            let target = case.integer("target_percent", 1, i64::from(u32::MAX))? as u32;
            let pods =
                case.list("pods")?.iter().map(read_pod_metrics).collect::<Result<Vec<_>, _>>()?;
            hpa::replicas_for_utilization(current, target, &pods, tolerance)
                .map_err(|invalid| to_problem(case, &invalid))?
        }
        "pods value" => {
            let value = |input: &JsonInput| {
                if input.value().is_null() {
                    Ok(Usage::Ready(None))
                } else {
                    Ok(Usage::Ready(Some(input.as_integer(0, AMOUNT_MAX)?)))
                }
            };
            let values = case.list("values")?.iter().map(value).collect::<Result<Vec<_>, _>>()?;
            hpa::replicas_for_pod_metric(current, target(case)?, &values, tolerance)
                .map_err(|invalid| case.problem_at("values", invalid.message))?
        }
        "object value" => hpa::replicas_for_value(
            current,
            read_replica_count(case, "ready_replicas")?,
            sum_of_values(case)?,
            target(case)?,
            tolerance,
        ),
        "per-pod value" => {
            hpa::replicas_for_average_value(current, sum_of_values(case)?, target(case)?, tolerance)
        }
        _ => {
            return Err(metric.mismatch(
                r#""cpu utilization", "pods value", "object value" or "per-pod value""#,
            ));
        }
    };

    // The answer has the form `{"expect": desired}`.
    Ok(wrap_in_expect_field(Answer::Number(f64::from(desired))))
}

fn read_pod_metrics(input: &JsonInput) -> Result<PodMeasurement, Problem> {
    #[derive(Clone, Copy)]
    enum State {
        Ready,
        Missing,
        Unready,
        Ignored,
    }
    let states = [
        ("ready", State::Ready),
        ("missing", State::Missing),
        ("unready", State::Unready),
        ("pending", State::Unready),
        ("not_ready", State::Unready),
        ("hot", State::Unready),
        ("failed", State::Ignored),
        ("deleted", State::Ignored),
        ("deleting", State::Ignored),
        ("terminating", State::Ignored),
        ("ignored", State::Ignored),
    ];

    let request = input.integer("request", 0, AMOUNT_MAX)?;
    let usage =
        input.optional_field("usage")?.map(|usage| usage.as_integer(0, AMOUNT_MAX)).transpose()?;
    let usage = match read::choice(&input.field("state", "a text")?, &states)? {
        State::Ready => Usage::Ready(usage),
        State::Missing => Usage::Ready(None),
        State::Unready => Usage::Unready,
        State::Ignored => Usage::Ignored,
    };
    Ok(PodMeasurement { request, usage })
}

fn read_replica_count(case: &JsonInput, key: &str) -> Result<u32, Problem> {
    Ok(case.integer(key, 0, i64::from(i32::MAX))? as u32)
}

fn target(case: &JsonInput) -> Result<u64, Problem> {
    Ok(case.integer("target", 1, AMOUNT_MAX)? as u64)
}

fn sum_of_values(case: &JsonInput) -> Result<u64, Problem> {
    let values = case.list("values")?;
    let values = values
        .iter()
        .map(|value| Ok(value.as_integer(0, AMOUNT_MAX)? as u64))
        .collect::<Result<Vec<_>, _>>()?;
    if values.is_empty() {
        Err(case.problem_at("values", "expected at least one value, not 0"))
    } else {
        Ok(values.into_iter().fold(0, u64::saturating_add))
    }
}

fn tolerance(case: &JsonInput) -> Result<Tolerance, Problem> {
    let Some(input) = case.optional_field("tolerance")? else { return Ok(Tolerance::default()) };
    match input.as_number()? {
        tolerance if (0.0..1.0).contains(&tolerance) => {
            Ok(Tolerance { up: tolerance, down: tolerance })
        }
        _ => Err(input.mismatch("a number from 0 up to 1")),
    }
}
