//! Tells apart scenarios that have the same title, by the settings in which they differ.

use serde_json::Value;
use std::collections::BTreeMap;
use switchyard_api::hint::truncate_for_message;
use switchyard_api::scenario::Scenario;

/// The maximum number of settings that are named for one scenario.
const NAMED_MAX: usize = 3;

/// The values of a scenario by their paths, such as `nodes.web.count`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SettingValues(BTreeMap<String, String>);

impl SettingValues {
    /// Lists the settings of `scenario` that its file would have.
    pub fn new(scenario: &Scenario) -> Self {
        // Links are written as text too, so this way adds no serialiser to the page.
        let json = serde_json::to_vec(scenario).expect("scenarios have text keys");
        let mut values = Self::default();
        values.add("", &serde_json::from_slice(&json).unwrap_or_default());
        values
    }

    /// Returns the paths and the values, in the order of the paths.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(path, value)| (path.as_str(), value.as_str()))
    }

    /// Returns a few of the settings, as `path: value`, that tell these from each of `others`. A
    /// setting that is left out has a dash as its value.
    pub fn describe_beside(&self, others: &[&Self]) -> Vec<String> {
        let mut paths: Vec<&String> = Vec::new();
        for other in others {
            let differs = |path: &&String| self.0.get(*path) != other.0.get(*path);
            if paths.len() < NAMED_MAX && !paths.iter().any(differs) {
                paths.extend(self.0.keys().chain(other.0.keys()).find(differs));
            }
        }

        let describe = |path: &String| {
            let value = self.0.get(path).map_or("–", String::as_str);
            format!("{path}: {}", truncate_for_message(value))
        };
        paths.into_iter().map(describe).collect()
    }

    fn add(&mut self, path: &str, value: &Value) {
        let below =
            |key: &str| if path.is_empty() { key.to_owned() } else { format!("{path}.{key}") };
        match value {
            Value::Object(fields) => {
                for (key, field) in fields {
                    self.add(&below(key), field);
                }
            }
            Value::Array(items) => {
                let name_of = |item: &Value| Some(item.get("name")?.as_str()?.to_owned());
                for (index, item) in items.iter().enumerate() {
                    self.add(&below(&name_of(item).unwrap_or_else(|| index.to_string())), item);
                }
            }
            Value::String(text) => _ = self.0.insert(path.to_owned(), text.clone()),
            _ => _ = self.0.insert(path.to_owned(), value.to_string()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_scenario_is_told_from_all_others_by_few_settings() {
        let designs = [
            "nodes: [{name: web, count: 2}], seed: 5",
            "nodes: [{name: web, count: 3}], seed: 5",
            "nodes: [{name: web, count: 3}], seed: 6",
        ]
        .map(|keys| {
            SettingValues::new(&Scenario::parse(&format!("{{version: 1, {keys}}}")).unwrap())
        });
        let all: Vec<_> = designs.iter().collect();

        assert_eq!(designs[0].describe_beside(&all), ["nodes.web.count: 2"]);
        assert_eq!(designs[1].describe_beside(&all), ["nodes.web.count: 3", "seed: 5"]);
        assert_eq!(designs[2].describe_beside(&all), ["nodes.web.count: 3", "seed: 6"]);
        assert!(designs[0].describe_beside(&all[..1]).is_empty());
    }
}
