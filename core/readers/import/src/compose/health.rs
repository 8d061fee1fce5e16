//! The `healthcheck` of a Compose service, with Docker's defaults.

use super::scalars::{parse_bool, parse_duration, parse_integer};
use crate::tree::{ImportNotes, field, note_unused_keys, read_optional, read_string};
use switchyard_base::clock::Duration;
use switchyard_base::yaml::{Node, ReadError, Value};
use switchyard_scenario::{Health, Unhealthy};
use switchyard_text::phrase;

/// Returns Docker's default health check. A container that fails it is marked unhealthy and keeps
/// running.
pub(super) fn default_health_check() -> Health {
    Health { unhealthy: Unhealthy::Mark, ..Health::default() }
}

/// The default interval between health checks during the start period.
const START_INTERVAL: Duration = Duration::from_secs(5);

/// Parses a `healthcheck`. Returns `None` if it is disabled.
pub(super) fn read_health_check(
    node: &Node,
    ignored: &mut ImportNotes,
) -> Result<Option<Health>, ReadError> {
    let is_none_test = |test: &Node| match &test.value {
        Value::List(items) => {
            items.first().is_some_and(|first| read_string(first).is_ok_and(|word| word == "NONE"))
        }
        Value::Text(word) => word == "NONE",
        _ => false,
    };
    if read_optional(node, "disable", parse_bool)?.unwrap_or(false)
        || field(node, "test").is_some_and(is_none_test)
    {
        return Ok(None);
    }

    let defaults = default_health_check();
    // Docker treats 0 as unset.
    let time = |key: &str, default: Duration| {
        let time = read_optional(node, key, parse_duration)?.filter(|time| !time.is_zero());
        Ok::<_, ReadError>(time.unwrap_or(default))
    };
    let retries = read_optional(node, "retries", |value| parse_integer(value, 1_000_000))?
        .filter(|retries| *retries > 0);
    let start_interval = time("start_interval", START_INTERVAL)?;
    let start_period = time("start_period", Duration::ZERO)?;
    let health = Health {
        interval: time("interval", defaults.interval)?,
        timeout: time("timeout", defaults.timeout)?,
        retries: retries.unwrap_or(defaults.retries),
        start_period,
        start_interval: (!start_period.is_zero()).then_some(start_interval),
        ..defaults
    };

    let used =
        ["test", "disable", "interval", "timeout", "start_period", "start_interval", "retries"];
    note_unused_keys(node, &used, phrase!("a healthcheck", "健康检查"), ignored)?;
    Ok(Some(health))
}
