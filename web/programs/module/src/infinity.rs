//! The meaning of `Infinity` in a scenario or an input. JSON has no such number, so it is read as
//! `null`, which is right only where a missing value means "no limit".

use serde_json::Value;
use switchyard_api::scenario::model::{Model, SourceModel};
use switchyard_api::scenario::{Arrivals, Input, Scenario, ScenarioError};

/// The text that stands for `Infinity` in JSON until its path has been noted.
pub const PLACEHOLDER: &str = "<Infinity>";

/// The keys that have no limit, or never take effect, when they are missing.
const LIMIT_KEYS: &str = "above backoff_limit bandwidth containers end every limit max \
    max_unavailable multiprogramming overload parallelism patience region_mttf retries season \
    times ttl zone_mttf";

/// The fields that were given as `Infinity`.
#[derive(Default)]
pub struct InfiniteFields {
    /// The path of each field, with the `class` beside it if there is one.
    fields: Vec<(String, Option<String>)>,
}

impl InfiniteFields {
    /// Notes the infinite fields of the JSON `text`, and returns it with `null` in their place.
    pub fn take_from_json(&mut self, text: &str) -> String {
        if text.contains(PLACEHOLDER) {
            self.take("", &mut serde_json::from_str(text).unwrap_or_default(), None);
        }
        text.replace(&format!("\"{PLACEHOLDER}\""), "null")
    }

    /// Notes the infinite fields of an override, and sets them to `null`. Forgets the fields that
    /// the override replaces.
    pub fn take_from_override(&mut self, path: &str, value: &mut Value) {
        let prefix = format!("{path}.");
        self.fields.retain(|(field, _)| field != path && !field.starts_with(&prefix));
        self.take(path, value, None);
    }

    fn take(&mut self, path: &str, value: &mut Value, class: Option<&str>) {
        let prefix = if path.is_empty() { String::new() } else { format!("{path}.") };
        if value.as_str() == Some(PLACEHOLDER) {
            self.fields.push((path.to_owned(), class.map(str::to_owned)));
            *value = Value::Null;
        } else if let Value::Array(entries) = value {
            for (index, entry) in entries.iter_mut().enumerate() {
                self.take(&format!("{prefix}{index}"), entry, None);
            }
        } else if let Value::Object(entries) = value {
            let class = entries.get("class").and_then(Value::as_str).map(str::to_owned);
            for (key, entry) in entries {
                self.take(&format!("{prefix}{key}"), entry, class.as_deref());
            }
        }
    }

    /// Checks that each field has no limit in `scenario`, which must be valid.
    ///
    /// # Errors
    /// Returns an error for the first field that has a finite default or inherits a value.
    pub fn check(&self, scenario: &Scenario) -> Result<(), ScenarioError> {
        for (path, class) in &self.fields {
            if !is_unlimited(scenario, path, class.as_deref()) {
                let message = "Infinity cannot replace the default or inherited value: expected a \
                               finite value";
                return Err(ScenarioError {
                    path: path.clone(),
                    ..ScenarioError::without_position(switchyard_api::scenario::Message::verbatim(
                        message,
                    ))
                });
            }
        }
        Ok(())
    }
}

/// Returns whether the field at `path` has no limit when it is missing. `class` is the class that a
/// call or a submitted task names.
fn is_unlimited(scenario: &Scenario, path: &str, class: Option<&str>) -> bool {
    let model = Model::new(scenario);
    let policies = &scenario.policies;
    let keys: Vec<_> = path.split('.').collect();
    let mut named = model.sources().filter(|source| class.is_none_or(|name| name == source.class));
    let source = keys
        .get(1)
        .and_then(|index| index.parse::<usize>().ok())
        .and_then(|index| model.sources().nth(index));

    match (keys.as_slice(), source) {
        (["workload", _, "timeout"], Some(source)) => {
            !has_client_timeout(scenario) || has_only_messages(&model, source)
        }
        (["workload", _, "queue_limit"], Some(source)) => {
            source.tier().queue_limit.or(policies.queue_limit).is_none()
        }
        (["workload", _, "pool"], Some(source)) => source.tier().pool.is_none(),
        (["workload", _, "tasks", _, "deadline"], Some(source)) => source.deadline.is_none(),
        (["workload", .., "period"], Some(source)) => !has_period(source),
        ([.., "submit", "deadline"], _) => named.all(|source| source.deadline.is_none()),
        ([.., "submit", "period"], _) => !named.any(has_period),
        ([.., "connections"], _) => named.all(|source| source.tier().pool.is_none()),
        ([.., "limits", _] | [.., "timeout" | "deadline" | "queue_limit"], _) => true,
        ([.., key], _) => LIMIT_KEYS.split(' ').any(|limit| limit == *key),
        _ => false,
    }
}

/// Returns whether `policies.client` has a timeout, from the start or after a step of the script.
fn has_client_timeout(scenario: &Scenario) -> bool {
    let later_clients = scenario.script.iter().filter_map(|step| match &step.input {
        Input::SetClient(client) => Some(client),
        _ => None,
    });
    scenario.policies.client.iter().chain(later_clients).any(|client| client.timeout.is_some())
}

/// Returns whether the tasks of `source` inherit a period.
fn has_period(source: SourceModel<'_>) -> bool {
    source.period.is_some()
        || matches!(source.arrivals.as_ref(), Some(Arrivals::Deterministic { .. }))
}

/// Returns whether all requests of `source` are messages, which inherit no timeout.
fn has_only_messages(model: &Model<'_>, source: SourceModel<'_>) -> bool {
    let mut calls = model.sources().flat_map(|caller| caller.calls());
    source.tier().has_shared_queue
        && source.arrivals.is_none()
        && source.think.is_none()
        && source.tasks.is_empty()
        && calls.all(|call| call.is_async || call.class != source.class)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the path of the refused field, if there is one. `INF` stands for `Infinity`.
    fn refused_path(policies: &str, source: &str, task: &str) -> Option<String> {
        let text = format!(
            r#"{{"version": 1, "nodes": [{{}}], "policies": {{{policies}}},
            "workload": [{{{source} "tasks": [{{{task} "work": 5}}]}}]}}"#
        );
        refused_path_in(&text)
    }

    /// Returns the path of the refused field of the scenario `text`, if there is one.
    fn refused_path_in(text: &str) -> Option<String> {
        let mut fields = InfiniteFields::default();
        let text = fields.take_from_json(&text.replace("INF", "\"<Infinity>\""));
        fields.check(&Scenario::parse_with(&text, &[]).unwrap()).err().map(|error| error.path)
    }

    #[test]
    fn infinity_is_refused_where_it_would_be_a_finite_value() {
        let client = r#""client": {"timeout": 2}"#;
        for (policies, source, task, path) in [
            (client, r#""timeout": INF,"#, "", Some("workload.0.timeout")),
            (r#""client": {"timeout": INF}"#, r#""timeout": INF,"#, "", None),
            ("", r#""deadline": 1,"#, r#""deadline": INF,"#, Some("workload.0.tasks.0.deadline")),
            ("", r#""deadline": INF,"#, r#""deadline": INF,"#, None),
            (r#""queue_limit": 1"#, r#""queue_limit": INF,"#, "", Some("workload.0.queue_limit")),
            ("", r#""cpu": INF,"#, "", Some("workload.0.cpu")),
            ("", r#""limit": INF, "end": INF,"#, "", None),
        ] {
            assert_eq!(refused_path(policies, source, task).as_deref(), path, "{source} {task}");
        }
    }

    #[test]
    fn infinity_is_refused_where_a_later_step_sets_the_inherited_timeout() {
        for (client, path) in [
            (r#"{"timeout": 2}"#, Some("workload.0.timeout")),
            (r#"{"timeout": INF}"#, None),
            (r#"{"deadline": 2}"#, None),
        ] {
            let text = format!(
                r#"{{"version": 1, "nodes": [{{}}], "script": [{{"at": 1, "set_client": {client}}}],
                "workload": [{{"timeout": INF, "tasks": [{{"work": 5, "arrival": 2}}]}}]}}"#
            );
            assert_eq!(refused_path_in(&text).as_deref(), path, "{client}");
        }
    }
}
