//! The scenarios on which a field is tried, from `situations.yaml`.

use super::fields::Field;
use serde::Deserialize;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use std::fs;

/// Values by their paths, as for `--set`. Null removes a field.
type Changes = Map<String, Value>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Book {
    base: Value,
    contexts: BTreeMap<String, Changes>,
    /// The paths that are tried in every context.
    everywhere: Vec<String>,
    /// The paths that are not meant to change a run.
    exempt: Vec<String>,
    /// By a field's path, or the name of its type.
    values: BTreeMap<String, Vec<Value>>,
    /// Changes that several situations share.
    parts: BTreeMap<String, Changes>,
    situations: Vec<Situation>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Situation {
    /// The paths of the fields that it lets matter.
    #[serde(rename = "for")]
    paths: Vec<String>,
    /// The contexts to which it is limited.
    #[serde(default, rename = "in")]
    contexts: Vec<String>,
    #[serde(default, rename = "with")]
    parts: Vec<String>,
    #[serde(default)]
    set: Changes,
}

impl Book {
    pub fn read() -> Self {
        let text = fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/suite/effect/situations.yaml"));
        switchyard::scenario::from_text(&text.expect("the file is beside this one"))
            .unwrap_or_else(|error| panic!("{error}"))
    }

    /// Panics for an entry that is about no field.
    pub fn check_paths(&self, fields: &[Field]) {
        let paths = self.situations.iter().flat_map(|situation| &situation.paths);
        let paths = paths.chain(&self.everywhere).chain(&self.exempt).chain(self.values.keys());
        let is_known = |path: &String| fields.iter().any(|it| it.is_within(path) || it.shared.as_ref() == Some(path));
        assert_eq!(paths.filter(|path| !is_known(path)).collect::<Vec<_>>(), [""; 0]);
    }

    pub fn is_exempt(&self, field: &Field) -> bool {
        self.exempt.iter().any(|path| field.is_within(path))
    }

    pub fn values(&self, field: &Field) -> Vec<Value> {
        let listed =
            [Some(&field.path), field.shared.as_ref()].into_iter().flatten().find_map(|key| self.values.get(key));
        listed.unwrap_or(&field.values).clone()
    }

    /// The situations for a field, the closest first.
    fn situations(&self, field: &Field) -> Vec<&Situation> {
        let closeness = |it: &Situation| it.paths.iter().filter(|path| field.is_within(path)).map(String::len).max();
        let mut all: Vec<_> = self.situations.iter().filter(|it| closeness(it).is_some()).collect();
        all.sort_by_key(|it| std::cmp::Reverse(closeness(it)));
        all
    }

    /// All contexts, or else that of the closest situation: a section such as `batch` is a context itself.
    pub fn contexts(&self, field: &Field) -> Vec<&str> {
        if self.everywhere.iter().any(|path| field.is_within(path)) {
            return self.contexts.keys().map(String::as_str).collect();
        }
        vec![self.situations(field).first().and_then(|it| it.contexts.first()).map_or("early", String::as_str)]
    }

    /// The context in each situation for the field, and as it is.
    pub fn scenarios(&self, context: &str, field: &Field) -> impl Iterator<Item = Value> {
        let mut situations = self.situations(field);
        situations.retain(|it| it.contexts.is_empty() || it.contexts.iter().any(|name| name == context));
        situations.into_iter().map(Some).chain([None]).map(move |situation| {
            let own =
                situation.into_iter().flat_map(|it| it.parts.iter().map(|name| &self.parts[name]).chain([&it.set]));
            let mut scenario = self.base.clone();
            for (path, value) in [&self.contexts[context]].into_iter().chain(own).flatten() {
                set(&mut scenario, &Field { path: path.clone(), ..Field::default() }, Some(value));
            }
            scenario
        })
    }
}

/// Sets a field, or without a value only makes the maps that lead to it. False if a list on its path has no such item.
pub fn set(scenario: &mut Value, field: &Field, value: Option<&Value>) -> bool {
    let keys = field.keys().collect::<Vec<_>>();
    let mut at = scenario;
    for (depth, key) in keys.iter().enumerate().take(if value.is_some() { keys.len() } else { field.depth() - 1 }) {
        if let Ok(index) = key.parse::<usize>() {
            let Some(item) = at.get_mut(index) else { return false };
            at = item;
            continue;
        }
        if !at.is_object() {
            *at = json!({});
        }
        let map = at.as_object_mut().expect("it was made one");
        if field.choices.contains(&depth) {
            map.retain(|other, _| other == key || other == "at");
        }
        if depth + 1 == keys.len() && value == Some(&Value::Null) {
            map.remove(*key);
            return true;
        }
        at = map.entry(*key).or_insert(json!({}));
    }
    if let Some(value) = value {
        *at = value.clone();
    }
    true
}
