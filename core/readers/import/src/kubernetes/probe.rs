//! Converts the probes of a pod's containers to health checks (`Health`). A pod is simulated as a
//! service with one container, so it gets one probe of each kind.

use super::read_list;
use crate::tree::{read_optional, read_u32};
use switchyard_base::clock::Duration;
use switchyard_base::yaml::{Node, ReadError};
use switchyard_scenario::Health;

/// Returns the probes under `key` in the containers of a pod's `spec`.
pub fn read_probes(spec: &Node, key: &str) -> Result<Vec<Health>, ReadError> {
    Ok(read_list(spec, "containers", |container| read_optional(container, key, probe))?
        .into_iter()
        .flatten()
        .collect())
}

/// Returns the probe that passes last, since a pod is ready only when all its containers are.
pub fn slowest_probe(probes: Vec<Health>) -> Option<Health> {
    let time = |check: &Health| {
        check.delay.unwrap_or_default().0 + check.interval.0 * u64::from(check.successes - 1)
    };
    probes.into_iter().max_by_key(time)
}

/// Parses a probe. Fields that are absent or 0 get the defaults of Kubernetes. The first check runs
/// after the initial delay.
fn probe(probe: &Node) -> Result<Health, ReadError> {
    let number = |key: &str, default: u32| {
        Ok::<_, ReadError>(
            read_optional(probe, key, |value| read_u32(value, 1_000_000_000))?
                .filter(|number| *number > 0)
                .unwrap_or(default),
        )
    };
    let seconds = |key: &str, default: u32| {
        Ok::<_, ReadError>(Duration::from_secs(number(key, default)?.into()))
    };
    Ok(Health {
        interval: seconds("periodSeconds", 10)?,
        timeout: seconds("timeoutSeconds", 1)?,
        retries: number("failureThreshold", 3)?.min(1_000_000),
        successes: number("successThreshold", 1)?.min(1_000_000),
        delay: Some(seconds("initialDelaySeconds", 0)?),
        ..Health::default()
    })
}
