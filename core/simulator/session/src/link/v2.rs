//! The scenario of a link in format 2, which is stored in two parts.
//!
//! The first part, `scenario` or `builtin`, has the keys that format 1 has. The second part,
//! `additions`, has the others in a tree of the same shape. Where that tree has a source's
//! `arrivals`, `service` or `calls`, or the `by` of a scale-up, the first part has an approximation.

use serde_json::Value;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::program;
use switchyard_scenario::{
    Arrivals, Call, Calls, Distribution, Portion, Scenario, ScenarioError, ServiceTime, Source,
};
use switchyard_text::phrase;

/// The largest percentage that the first part holds.
const PERCENT_MAX: u32 = 255;

/// The keys below which `additions` has more keys, and not a whole value.
const NESTED_KEYS: [&str; 6] = ["workload", "tasks", "autoscale", "services", "up", "policies"];

/// Returns the first part of a built-in scenario, which is all that the key `builtin` stands for.
/// A key that the user has removed is missing from the link's `additions`, and so stays removed.
pub(super) fn first_part(mut scenario: Scenario) -> Scenario {
    // The scenarios of the small program have no second part.
    if program::is_small() {
        return scenario;
    }

    scenario.context_switch = Duration::ZERO;
    scenario.warm_up = Duration::ZERO;
    scenario.multiprogramming = None;
    scenario.replace_after_stop = false;
    for source in &mut scenario.workload {
        *source = first_part_of_source(std::mem::take(source), scenario.until);
    }

    if let Some(mut autoscale) = scenario.autoscale.as_deref().cloned() {
        for policy in autoscale.services.iter_mut().flat_map(|scaler| &mut scaler.up.policies) {
            if let Portion::Percent(percent) = &mut policy.by {
                *percent = PERCENT_MAX.min(*percent);
            }
        }
        scenario.autoscale = Some(autoscale.into());
    }
    scenario
}

fn first_part_of_source(mut source: Source, until: Option<Time>) -> Source {
    if source.rate_table().is_some() {
        source.arrivals = source.mean_rate(until).map(|rate| Arrivals::Poisson { rate });
    }
    if let Some(time) = source.service.take_if(|time| !matches!(time, ServiceTime::Common(_))) {
        source.service = Some(Distribution::Fixed(time.mean()).into());
    }
    source.calls = source.listed_calls().first().map(|call| Calls::One(Call::to(&call.class)));
    source.nodes.take_if(|nodes| nodes.is_empty());
    for task in &mut source.tasks {
        task.io_bursts.clear();
    }
    Source { holds_worker: false, served_by: None, patience: None, ..source.without_tier_keys() }
}

/// Returns the scenario that consists of `first_part` and `additions`.
pub(super) fn join(first_part: &Scenario, additions: Value) -> Result<Scenario, ScenarioError> {
    let mut document = serde_json::to_value(first_part).expect("scenarios have text keys");
    merge(&mut document, additions)?;
    Scenario::parse_long(&document.to_string(), &[]).map_err(|error| ScenarioError {
        line: 0,
        column: 0,
        ..error
    })
}

fn merge(target: &mut Value, additions: Value) -> Result<(), ScenarioError> {
    match (target, additions) {
        (Value::Array(items), Value::Array(added)) if added.len() <= items.len() => {
            for (item, added) in items.iter_mut().zip(added) {
                merge(item, added)?;
            }
        }
        (Value::Object(fields), Value::Object(added)) => {
            for (key, value) in added {
                if NESTED_KEYS.contains(&key.as_str()) {
                    merge(fields.entry(key).or_insert(Value::Null), value)?;
                } else if key == "empty_lists" {
                    // A map from `calls` and `nodes` to true, for lists that have no entries.
                    for list in value.as_object().into_iter().flat_map(|lists| lists.keys()) {
                        fields.entry(list).or_insert(Value::Array(Vec::new()));
                    }
                } else {
                    fields.insert(key, value);
                }
            }
        }
        _ => {
            return Err(ScenarioError::without_position(phrase!(
                "additions: they do not fit the scenario",
                "additions：与场景不符"
            )));
        }
    }
    Ok(())
}
