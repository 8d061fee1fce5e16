//! The restart policy of a Compose service, and its delay.

use super::text::{duration, integer};
use crate::tree::{Ignored, note_unused_keys, one_of, read, text, unexpected};
use switchyard_base::clock::Duration;
use switchyard_base::hint::{hint, short};
use switchyard_base::yaml::{Node, ReadError, Value};
use switchyard_scenario::{Restart, RestartPolicy};

/// What Docker does: nothing, unless it is told to. Then it waits 100 ms, twice that the next time, and a minute at most; a
/// container that ran for 10 s begins anew.
pub(super) fn docker_default() -> Restart {
    Restart {
        policy: Some(RestartPolicy::Never),
        backoff: Duration::from_millis(100),
        max: Duration::from_secs(60),
        reset: Duration::from_secs(10),
        ..Restart::default()
    }
}

/// `restart` of a service: a word, and after `on-failure:` how often at most, where 0 is no limit.
pub(super) fn restart(node: &Node, restart: &mut Restart) -> Result<(), ReadError> {
    let word = match node.value {
        Value::Bool(false) => "no".to_owned(),
        _ => text(node)?,
    };
    let (word, retries) = match word.split_once(':') {
        Some((word, retries)) => {
            let retries = retries.trim().parse();
            (word, retries.map_err(|_| unexpected(node, "on-failure:3, or another number of restarts"))?)
        }
        None => (word.as_str(), 0),
    };
    restart.retries = Some(retries).filter(|retries| *retries > 0);
    restart.policy = Some(match word.trim() {
        "no" | "" => RestartPolicy::Never,
        "always" | "unless-stopped" => RestartPolicy::Always,
        "on-failure" => RestartPolicy::OnFailure,
        other => {
            let known = ["no", "always", "on-failure", "unless-stopped"];
            let (other, hint) = (short(other), hint(other, &known));
            let message = format!("there is no restart policy {other:?}: expected one of {}{hint}", known.join(", "));
            return Err(ReadError::at(node.mark, message));
        }
    });
    Ok(())
}

/// `restart_policy` of `deploy`, which goes before `restart`.
pub(super) fn policy(node: &Node, restart: &mut Restart, ignored: &mut Ignored) -> Result<(), ReadError> {
    let known = [
        ("none", RestartPolicy::Never),
        ("no", RestartPolicy::Never),
        ("on-failure", RestartPolicy::OnFailure),
        ("any", RestartPolicy::Always),
        ("always", RestartPolicy::Always),
        ("unless-stopped", RestartPolicy::Always),
    ];
    restart.policy = Some(read(node, "condition", |it| one_of(it, &known))?.unwrap_or(RestartPolicy::Always));
    if let Some(delay) = read(node, "delay", duration)?.filter(|delay| !delay.is_zero()) {
        // The same wait each time.
        restart.backoff = delay;
        restart.max = delay;
    }
    restart.retries = read(node, "max_attempts", |it| integer(it, u32::MAX))?.filter(|retries| *retries > 0);
    note_unused_keys(node, &["condition", "delay", "max_attempts"], "deploy.restart_policy", ignored)
}
