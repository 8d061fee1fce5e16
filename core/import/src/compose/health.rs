//! The `healthcheck` of a Compose service, with Docker's defaults.

use super::text::{duration, flag, integer};
use crate::tree::{Ignored, field, note_unused_keys, read, text};
use switchyard_base::clock::Duration;
use switchyard_base::yaml::{Node, ReadError, Value};
use switchyard_scenario::{Health, Unhealthy};

/// Returns Docker's default health check. A container that fails it is marked unhealthy and keeps
/// running.
/*>>default_health_check*/ pub(super) fn default_health() -> Health {
    Health { unhealthy: Unhealthy::Mark, ..Health::default() }
}

/// The default interval between health checks during the start period.
const START_INTERVAL: Duration = Duration::from_secs(5);

/// Parses a `healthcheck`. Returns `None` if it is disabled.
/*>>read_health_check*/ pub(super) fn health(node: &Node, ignored: &mut Ignored) -> Result<Option<Health>, ReadError> {
    let is_none_test = |test: &Node| match &test.value {
        Value::List(items) => {
            items.first().is_some_and(|first| text(first).is_ok_and(|word| word == "NONE"))
        }
        Value::Text(word) => word == "NONE",
        _ => false,
    };
    if read(node, "disable", flag)?.unwrap_or(false)
        || field(node, "test").is_some_and(is_none_test)
    {
        return Ok(None);
    }
    let defaults = default_health();
    // Docker treats 0 as unset.
    let time = |key: &str, default: Duration| {
        let time = read(node, key, duration)?.filter(|time| !time.is_zero());
        Ok::<_, ReadError>(time.unwrap_or(default))
    };
    let retries =
        read(node, "retries", |value| integer(value, 1_000_000))?.filter(|retries| *retries > 0);
    let start_interval = time("start_interval", START_INTERVAL)?;
    let start_period = time("start_period", Duration::ZERO)?;
    let health = Health {
        interval: time("interval", defaults.interval)?,
        timeout: time("timeout", defaults.timeout)?,
        retries: retries.unwrap_or(defaults.retries),
        start_period,
        start_interval: Some(start_interval).filter(|_| !start_period.is_zero()),
        ..defaults
    };
    let used =
        ["test", "disable", "interval", "timeout", "start_period", "start_interval", "retries"];
    note_unused_keys(node, &used, "a healthcheck", ignored)?;
    Ok(Some(health))
}
