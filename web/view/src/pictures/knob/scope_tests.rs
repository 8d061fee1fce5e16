//! Checks that the slider of every built-in scenario changes one setting, and nothing else.

use super::Knob;
use crate::text::Lang;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_api::builtin;
use switchyard_api::policy::{self, Family, Policy};
use switchyard_api::scenario::Scenario;
use switchyard_api::scenario::model::Model;

/// The values of a scenario by their paths.
type Settings = BTreeMap<String, String>;

#[test]
fn a_slider_changes_one_setting() {
    let mut errors = Vec::new();
    for (key, _) in builtin::SCENARIOS {
        let scenario = builtin::scenario(key).unwrap();
        let Some(knob) = Knob::for_scenario(&scenario, Lang::En) else { continue };
        if !knob.is_numeric {
            continue;
        }

        let original = settings(&scenario);
        let mut changed = BTreeSet::new();
        for choice in &knob.choices {
            let variant = settings(&choice.apply_to(&scenario).unwrap());
            let paths = original.keys().chain(variant.keys());
            changed.extend(paths.filter(|path| original.get(*path) != variant.get(*path)).cloned());
        }
        if changed.len() != 1 {
            errors.push(format!("{key}: “{}” changes {changed:?}", knob.label));
        }
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

#[test]
fn the_label_of_a_slider_names_all_that_it_changes() {
    let label = |scenario: Scenario| Knob::for_scenario(&scenario, Lang::En).unwrap().label;
    assert_eq!(label(builtin::scenario("feedback").unwrap()), "Base time slice");

    let group = "{version: 1, nodes: [{count: 3}], \
        workload: [{tasks: [{name: A, work: 1s}, {work: 2s, after: [A]}]}]}";
    assert_eq!(label(Scenario::parse(group).unwrap()), "Speed of the first 3 nodes");
}

/// Returns the settings of `scenario` that affect its run.
fn settings(scenario: &Scenario) -> Settings {
    let mut plain = scenario.clone();
    plain.expect.clear();
    plain.lanes.clear();
    // A client that does not retry makes one attempt.
    if plain.policies.retry.as_ref().is_none_or(|policy| policy.key() == "none") {
        plain.policies.retry = serde_json::from_value(json!({"fixed": {"attempts": 1}})).ok();
    }

    let mut settings = Settings::new();
    flatten(&json!({"scenario": plain}), "", &mut settings);

    // A file leaves out these sections while they have only their defaults.
    for (index, service) in plain.services.iter().enumerate() {
        let sections = json!({"restart": service.restart, "update": service.update});
        flatten(&sections, &format!(".scenario.services.{index}"), &mut settings);
    }

    // A short list of time slices also sets those of the levels that it leaves out.
    let model = Model::new(scenario);
    let queue = model.queue().value;
    if queue.key() == "mlfq" {
        settings.retain(|path, _| !path.contains(".quantum"));
        for (level, slice) in slices_by_level(queue).into_iter().enumerate() {
            settings.insert(format!("the slice of level {}", level + 1), slice);
        }
    }
    settings
}

fn slices_by_level<F: Family>(queue: &Policy<F>) -> Vec<String> {
    let Some((_, policy::Value::Durations(slices))) =
        queue.params().find(|(param, _)| param.key == "quantum")
    else {
        panic!("the feedback queue has a list of time slices");
    };
    let levels = queue.keyed_values().integer("num_queues") as usize;
    (0..levels).map(|level| slices[level.min(slices.len() - 1)].to_string()).collect()
}

fn flatten(value: &Value, path: &str, settings: &mut Settings) {
    match value {
        Value::Object(fields) => {
            for (key, field) in fields {
                flatten(field, &format!("{path}.{key}"), settings);
            }
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                flatten(item, &format!("{path}.{index}"), settings);
            }
        }
        _ => {
            settings.insert(path.to_owned(), value.to_string());
        }
    }
}
