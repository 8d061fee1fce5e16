//! The horizontal pod autoscaler: how many pods there should be.
//!
//! The replica count is multiplied by the ratio of the measured value to the target, unless that
//! ratio is within the tolerance around 1. Pods without a measurement are assigned values that
//! dampen the change. A pod with missing metrics counts as using its full request, or the target if
//! that is higher, when scaling down, and nothing when scaling up. An unready pod counts as using
//! nothing when scaling up. If these assumptions reverse the direction, the count stays the same.
//! As in upstream Kubernetes, the calculation uses doubles and rounds up.
//!
//! [`Autoscaler`] turns these recommendations into scaling steps. It stays within its bounds,
//! scales no faster than its policies allow, and does not scale down past a recommendation from the
//! stabilisation window.

mod behavior;

pub use behavior::{Autoscaler, Behavior, Policy, PolicyKind, SelectPolicy, Step};

use super::ValidationError;
use switchyard_base::clock::Time;
use switchyard_text::phrase;

impl Autoscaler {
    /// Creates an autoscaler that has `replicas` pods at time 0, with replica bounds and scale-up
    /// and scale-down behaviours. `replicas` counts as a recommendation, so there is no scale-down
    /// within the first stabilisation window.
    pub fn with_initial_replicas(
        replicas: u32,
        [min, max]: [u32; 2],
        [up, down]: [Behavior; 2],
    ) -> Self {
        let mut autoscaler = Self::new(replicas, replicas);
        autoscaler.up = up;
        autoscaler.down = down;
        autoscaler.step(Time::ZERO, replicas, replicas);
        autoscaler.min = min;
        autoscaler.max = max;
        autoscaler
    }
}

/// A pod's readiness and measured usage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Usage {
    /// A ready pod with its usage, or with `None` if its metrics are missing.
    Ready(Option<i64>),
    /// A pod that is pending, not ready, or too new for its CPU usage to be meaningful.
    Unready,
    /// A pod that has failed or is being deleted, and is not counted at all.
    Ignored,
}

/// A pod whose use of a resource is measured.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PodMeasurement {
    /// The amount of the resource that the pod requests; at least 0.
    pub request: i64,
    /// The pod's usage, in the same unit as `request`.
    pub usage: Usage,
}

/// The deviation of the usage ratio from 1 within which the autoscaler does not scale.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Tolerance {
    /// The tolerated deviation above 1.
    pub up: f64,
    /// The tolerated deviation below 1.
    pub down: f64,
}

impl Default for Tolerance {
    fn default() -> Self {
        Self { up: 0.1, down: 0.1 }
    }
}

impl Tolerance {
    fn covers(self, ratio: f64) -> bool {
        1.0 - self.down <= ratio && ratio <= 1.0 + self.up
    }
}

/// Returns the recommended replica count for a utilisation target, which is usage as a percentage
/// of requests. `current` is the currently desired replica count.
///
/// # Errors
///
/// Returns an error if `pods` is empty, no ready pod has metrics, or the pods with metrics request
/// nothing.
pub fn replicas_for_utilization(
    current: u32,
    target_percent: u32,
    pods: &[PodMeasurement],
    tolerance: Tolerance,
) -> Result<u32, ValidationError> {
    let fallback_percent = i64::from(target_percent.max(100));
    let fallback_usage = |request: i64| i128::from(request) * i128::from(fallback_percent) / 100;
    let ratio = |counted: &[(i64, i128)]| {
        let usage: i128 = counted.iter().map(|(_, usage)| usage).sum();
        let requests: i128 = counted.iter().map(|(request, _)| i128::from(*request)).sum();
        match requests {
            0 => Err(ValidationError::new(
                "pods",
                phrase!(
                    "the pods with metrics request nothing: there is no utilization",
                    "有指标的 Pod 都没有申请资源，无法计算利用率"
                ),
            )),
            requests => Ok((usage * 100 / requests) as f64 / f64::from(target_percent)),
        }
    };
    recommend_by_usage(current, pods, fallback_usage, ratio, tolerance)
}

/// Returns the recommended replica count for a target mean of a per-pod metric.
///
/// # Errors
///
/// Returns an error if `values` is empty, or no ready pod has a value.
pub fn replicas_for_pod_metric(
    current: u32,
    target: u64,
    values: &[Usage],
    tolerance: Tolerance,
) -> Result<u32, ValidationError> {
    let pods: Vec<PodMeasurement> =
        values.iter().map(|usage| PodMeasurement { request: 0, usage: *usage }).collect();
    let ratio = |counted: &[(i64, i128)]| {
        let sum: i128 = counted.iter().map(|(_, usage)| usage).sum();
        Ok((sum / counted.len() as i128) as f64 / target as f64)
    };
    recommend_by_usage(current, &pods, |_| i128::from(target), ratio, tolerance)
}

/// Returns the recommended replica count for a target value of an object metric or external metric.
/// `ready` is the number of ready pods.
pub fn replicas_for_value(
    current: u32,
    ready: u32,
    value: u64,
    target: u64,
    tolerance: Tolerance,
) -> u32 {
    let ratio = value as f64 / target as f64;
    match current {
        0 => ratio.ceil() as u32,
        _ if tolerance.covers(ratio) => current,
        _ => (ratio * f64::from(ready)).ceil() as u32,
    }
}

/// Returns the recommended replica count when `target` applies to `value` divided by the number of
/// pods.
pub fn replicas_for_average_value(
    current: u32,
    value: u64,
    target: u64,
    tolerance: Tolerance,
) -> u32 {
    let ratio = value as f64 / (target as f64 * f64::from(current));
    // With no pods, the ratio is infinite or NaN.
    if ratio.is_nan() || tolerance.covers(ratio) {
        current
    } else {
        (value as f64 / target as f64).ceil() as u32
    }
}

/// Returns the recommended replica count for a metric that is measured on each pod.
/// `fallback_usage` maps a request to the usage assumed for a pod without metrics when scaling
/// down. `ratio` computes the usage-to-target ratio from `(request, usage)` pairs.
fn recommend_by_usage(
    current: u32,
    pods: &[PodMeasurement],
    fallback_usage: impl Fn(i64) -> i128,
    ratio: impl Fn(&[(i64, i128)]) -> Result<f64, ValidationError>,
    tolerance: Tolerance,
) -> Result<u32, ValidationError> {
    if pods.is_empty() {
        return Err(ValidationError::new(
            "pods",
            phrase!("expected at least one pod, not 0", "至少要有一个 Pod，而不是 0 个"),
        ));
    }

    let mut counted = Vec::new();
    let mut missing = Vec::new();
    let mut unready = Vec::new();
    for PodMeasurement { request, usage } in pods {
        match usage {
            Usage::Ready(Some(usage)) => counted.push((*request, i128::from(*usage))),
            Usage::Ready(None) => missing.push(*request),
            Usage::Unready => unready.push((*request, 0)),
            Usage::Ignored => {}
        }
    }
    if counted.is_empty() {
        return Err(ValidationError::new(
            "pods",
            phrase!("no ready pod has metrics", "就绪的 Pod 都没有指标"),
        ));
    }

    let measured_ratio = ratio(&counted)?;
    let ready = counted.len();
    let up_with_unready = measured_ratio > 1.0 && !unready.is_empty();
    if missing.is_empty() && !up_with_unready {
        return Ok(if tolerance.covers(measured_ratio) {
            current
        } else {
            (measured_ratio * ready as f64).ceil() as u32
        });
    }

    // Pods without a measurement get the usage that argues against the change, which damps it.
    if measured_ratio < 1.0 {
        counted.extend(missing.iter().map(|request| (*request, fallback_usage(*request))));
    } else if measured_ratio > 1.0 {
        counted.extend(missing.iter().map(|request| (*request, 0)));
    }
    if up_with_unready {
        counted.extend(unready);
    }

    let adjusted_ratio = ratio(&counted)?;
    let is_reversed = (measured_ratio < 1.0 && adjusted_ratio > 1.0)
        || (measured_ratio > 1.0 && adjusted_ratio < 1.0);
    if is_reversed || tolerance.covers(adjusted_ratio) {
        return Ok(current);
    }

    let desired = (adjusted_ratio * counted.len() as f64).ceil() as u32;
    let contradicts_ratio =
        (adjusted_ratio < 1.0 && desired > current) || (adjusted_ratio > 1.0 && desired < current);
    Ok(if contradicts_ratio { current } else { desired })
}

#[cfg(test)]
mod tests {
    use super::*;

    const TOLERANCE: Tolerance = Tolerance { up: 0.1, down: 0.1 };

    fn pods(usages: &[Usage]) -> Vec<PodMeasurement> {
        usages.iter().map(|usage| PodMeasurement { request: 1_000, usage: *usage }).collect()
    }

    fn ready_with_usage(usage: i64) -> Usage {
        Usage::Ready(Some(usage))
    }

    #[test]
    fn utilization_decides_how_many_pods_there_should_be() {
        use Usage::{Ignored, Ready, Unready};
        for (current, target, usages, expected) in [
            (3, 30, &[ready_with_usage(300), ready_with_usage(500), ready_with_usage(700)][..], 5),
            // Exactly at the edge of the tolerance, and just beyond.
            (10, 100, &[ready_with_usage(1_100); 10], 10),
            (10, 100, &[ready_with_usage(1_110); 10], 12),
            (10, 100, &[ready_with_usage(900); 10], 10),
            (10, 100, &[ready_with_usage(890); 10], 9),
            // Unready pods count as using nothing when scaling up, and are left out when scaling
            // down.
            (3, 30, &[Unready, ready_with_usage(500), ready_with_usage(700)], 4),
            (3, 30, &[ready_with_usage(400), Unready, Unready], 3),
            (
                5,
                50,
                &[
                    ready_with_usage(100),
                    ready_with_usage(300),
                    ready_with_usage(500),
                    Unready,
                    Unready,
                ],
                2,
            ),
            // Pods with missing metrics count as using their full request when scaling down, and
            // nothing when scaling up.
            (4, 100, &[ready_with_usage(400), ready_with_usage(95), Ready(None), Ready(None)], 3),
            (2, 100, &[ready_with_usage(1_900), Ready(None)], 2),
            (2, 100, &[ready_with_usage(1_000), Ready(None)], 2),
            (2, 100, &[ready_with_usage(600), Ready(None)], 2),
            // If the target exceeds 100 %, a pod with missing metrics counts as using the target.
            (2, 200, &[ready_with_usage(500), Ready(None)], 2),
            (2, 400, &[ready_with_usage(500), Ready(None)], 2),
            (3, 50, &[Unready, ready_with_usage(2_000), Ready(None)], 4),
            (2, 30, &[ready_with_usage(500), ready_with_usage(700), Ignored, Ignored], 4),
            (1, 50, &[ready_with_usage(0)], 0),
        ] {
            let actual = replicas_for_utilization(current, target, &pods(usages), TOLERANCE);
            assert_eq!(actual, Ok(expected), "{usages:?} at {target} %");
        }
    }

    #[test]
    fn utilization_without_usable_metrics_is_an_error() {
        for (pods, message) in [
            (vec![], "pods: expected at least one pod, not 0"),
            (pods(&[Usage::Ready(None), Usage::Unready]), "pods: no ready pod has metrics"),
            (
                vec![PodMeasurement { request: 0, usage: ready_with_usage(5) }],
                "pods: the pods with metrics request nothing: there is no utilization",
            ),
        ] {
            assert_eq!(
                replicas_for_utilization(1, 50, &pods, TOLERANCE).unwrap_err().to_string(),
                message
            );
        }
    }

    #[test]
    fn values_decide_how_many_pods_there_should_be() {
        let usages = [ready_with_usage(20_000), ready_with_usage(10_000), ready_with_usage(30_000)];
        assert_eq!(replicas_for_pod_metric(3, 15_000, &usages, TOLERANCE), Ok(4));
        assert_eq!(replicas_for_pod_metric(3, 20_000, &usages, TOLERANCE), Ok(3));
        // A pod without a value counts as the target when scaling down, and as 0 when scaling up.
        let usages = [ready_with_usage(5_000), ready_with_usage(5_000), Usage::Ready(None)];
        assert_eq!(replicas_for_pod_metric(3, 20_000, &usages, TOLERANCE), Ok(2));
        assert_eq!(replicas_for_pod_metric(3, 3_000, &usages, TOLERANCE), Ok(4));
        for (current, ready, value, target, expected) in [
            (3, 3, 20_000, 15_000, 4),
            (3, 1, 50_000, 10_000, 5),
            (3, 3, 20_666, 20_000, 3),
            (0, 0, 9, 4, 3),
            (0, 0, 0, 4, 0),
        ] {
            assert_eq!(replicas_for_value(current, ready, value, target, TOLERANCE), expected);
        }
        for (current, value, target, expected) in [
            (3, 20_000, 5_000, 4),
            (4, 20_166, 5_000, 4),
            (5, 8_600, 2_867, 3),
            (0, 10, 4, 3),
            (0, 0, 4, 0),
        ] {
            assert_eq!(replicas_for_average_value(current, value, target, TOLERANCE), expected);
        }
    }
}
