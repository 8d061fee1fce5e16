//! The `healthcheck` of a Compose service, as Docker makes it.

use super::text::{duration, flag, integer};
use crate::tree::{Ignored, field, note_unused_keys, read, text};
use switchyard_base::clock::Duration;
use switchyard_base::yaml::{Node, ReadError, Value};
use switchyard_scenario::{Health, Unhealthy};

/// The check that Docker makes where a file says nothing more of it. A container that fails it is marked, and goes on.
pub(super) fn default_health() -> Health {
    Health { unhealthy: Unhealthy::Mark, ..Health::default() }
}

/// From one check to the next while a container may still be starting.
const START_INTERVAL: Duration = Duration::from_secs(5);

/// The check of a container; `None` where it is disabled.
pub(super) fn health(node: &Node, ignored: &mut Ignored) -> Result<Option<Health>, ReadError> {
    let none = |test: &Node| match &test.value {
        Value::List(items) => items.first().is_some_and(|first| text(first).is_ok_and(|word| word == "NONE")),
        Value::Text(word) => word == "NONE",
        _ => false,
    };
    if read(node, "disable", flag)?.unwrap_or(false) || field(node, "test").is_some_and(none) {
        return Ok(None);
    }
    let usual = default_health();
    // To Docker, 0 says nothing.
    let time = |key: &str, usual: Duration| {
        let time = read(node, key, duration)?.filter(|time| !time.is_zero());
        Ok::<_, ReadError>(time.unwrap_or(usual))
    };
    let retries = read(node, "retries", |it| integer(it, 1_000_000))?.filter(|retries| *retries > 0);
    let start_interval = time("start_interval", START_INTERVAL)?;
    let start_period = time("start_period", Duration::ZERO)?;
    let health = Health {
        interval: time("interval", usual.interval)?,
        timeout: time("timeout", usual.timeout)?,
        retries: retries.unwrap_or(usual.retries),
        start_period,
        start_interval: Some(start_interval).filter(|_| !start_period.is_zero()),
        ..usual
    };
    let used = ["test", "disable", "interval", "timeout", "start_period", "start_interval", "retries"];
    note_unused_keys(node, &used, "a healthcheck", ignored)?;
    Ok(Some(health))
}
