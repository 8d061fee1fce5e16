//! The restart policy of a Compose service, and its delay.

use super::scalars::{parse_duration, parse_integer};
use crate::tree::{
    ImportNotes, note_unused_keys, read_choice, read_optional, read_string, unexpected_value_error,
};
use switchyard_base::clock::Duration;
use switchyard_base::hint::{spelling_hint, truncate_for_message};
use switchyard_base::yaml::{Node, ReadError, Value};
use switchyard_scenario::{Restart, RestartPolicy};
use switchyard_text::{message, phrase};

/// Returns Docker's default restart settings: never restart. Once a policy is set, the backoff
/// starts at 100 ms and doubles up to one minute. It resets after a container has run for 10 s.
pub(super) fn docker_default() -> Restart {
    Restart {
        policy: Some(RestartPolicy::Never),
        backoff: Duration::from_millis(100),
        max: Duration::from_secs(60),
        reset: Duration::from_secs(10),
        ..Restart::default()
    }
}

/// Parses a service's `restart`: a policy name, or `on-failure:N` with the maximum number of
/// restarts, where 0 means unlimited.
pub(super) fn read_restart(node: &Node, restart: &mut Restart) -> Result<(), ReadError> {
    let name = match node.value {
        Value::Bool(false) => "no".to_owned(),
        _ => read_string(node)?,
    };
    let (name, retries) = match name.split_once(':') {
        Some((name, retries)) => {
            let retries = retries.trim().parse();
            (
                name,
                retries.map_err(|_| {
                    unexpected_value_error(
                        node,
                        phrase!(
                            "on-failure:3, or another number of restarts",
                            "on-failure:3，或者其他重启次数"
                        ),
                    )
                })?,
            )
        }
        None => (name.as_str(), 0),
    };

    restart.retries = Some(retries).filter(|retries| *retries > 0);
    restart.policy = Some(match name.trim() {
        "no" | "" => RestartPolicy::Never,
        "always" | "unless-stopped" => RestartPolicy::Always,
        "on-failure" => RestartPolicy::OnFailure,
        other => {
            let choices = ["no", "always", "on-failure", "unless-stopped"];
            let (other, hint) = (truncate_for_message(other), spelling_hint(other, &choices));
            let message = message!(
                "there is no restart policy {other:?}: expected one of {}{hint}",
                "没有重启策略“{other}”：可用的有 {}{hint}",
                choices.join(", ")
            );
            let position = node.mark;
            return Err(ReadError::at(position, message));
        }
    });
    Ok(())
}

/// Parses `deploy.restart_policy`, which takes precedence over `restart`. Adds a warning to
/// `ignored` for keys that the import does not use.
pub(super) fn read_restart_policy(
    node: &Node,
    restart: &mut Restart,
    ignored: &mut ImportNotes,
) -> Result<(), ReadError> {
    let choices = [
        ("none", RestartPolicy::Never),
        ("no", RestartPolicy::Never),
        ("on-failure", RestartPolicy::OnFailure),
        ("any", RestartPolicy::Always),
        ("always", RestartPolicy::Always),
        ("unless-stopped", RestartPolicy::Always),
    ];
    restart.policy = Some(
        read_optional(node, "condition", |value| read_choice(value, &choices))?
            .unwrap_or(RestartPolicy::Always),
    );

    if let Some(delay) =
        read_optional(node, "delay", parse_duration)?.filter(|delay| !delay.is_zero())
    {
        // Use a constant delay instead of exponential backoff.
        restart.backoff = delay;
        restart.max = delay;
    }
    restart.retries = read_optional(node, "max_attempts", |value| parse_integer(value, u32::MAX))?
        .filter(|retries| *retries > 0);

    note_unused_keys(
        node,
        &["condition", "delay", "max_attempts"],
        "deploy.restart_policy",
        ignored,
    )
}
