//! The scenarios used to test that changing a scenario field affects the run, from
//! `situations.yaml`.

use super::fields::Field;
use serde::Deserialize;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use std::fs;

/// Values keyed by dotted path, as in the `--set` option. Null removes a field.
type Changes = Map<String, Value>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Catalog {
    /// The scenario to which all changes are applied.
    base: Value,
    /// Named variants of `base`, each a kind of system, such as `early` or `late` binding of tasks
    /// to nodes.
    contexts: BTreeMap<String, Changes>,
    /// The paths that are tried in every context.
    everywhere: Vec<String>,
    /// The paths that give a scenario clients. They are tried on scenarios that already have some,
    /// so that the clients do not pass for their effect.
    with_clients: Vec<String>,
    /// The paths that are not meant to change a run.
    exempt: Vec<String>,
    /// The values to try, keyed by a field's path or by the name of its type.
    values: BTreeMap<String, Vec<Value>>,
    /// Changes that several situations share.
    parts: BTreeMap<String, Changes>,
    /// Further changes that some fields need in order to have an effect.
    situations: Vec<Situation>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Situation {
    /// The paths of the fields that should have an effect in this situation.
    #[serde(rename = "for")]
    paths: Vec<String>,
    /// The contexts to which the situation is limited. Empty means all.
    #[serde(default, rename = "in")]
    contexts: Vec<String>,
    /// The names of the shared changes to apply, from `Catalog::parts`.
    #[serde(default, rename = "with")]
    parts: Vec<String>,
    /// The situation's own changes.
    #[serde(default)]
    set: Changes,
}

impl Catalog {
    pub fn read() -> Self {
        let text = fs::read_to_string(concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/suite/effect/situations.yaml"
        ));
        switchyard::scenario::from_text(&text.expect("the file is beside this one"))
            .unwrap_or_else(|error| panic!("{error}"))
    }

    /// Panics if the file mentions a path that matches none of `fields`.
    pub fn check_paths(&self, fields: &[Field]) {
        let paths = self.situations.iter().flat_map(|situation| &situation.paths);
        let paths = paths
            .chain(&self.everywhere)
            .chain(&self.with_clients)
            .chain(&self.exempt)
            .chain(self.values.keys());
        let is_known = |path: &String| {
            fields
                .iter()
                .any(|field| field.is_within(path) || field.shared_type.as_ref() == Some(path))
        };
        assert_eq!(paths.filter(|path| !is_known(path)).collect::<Vec<_>>(), [""; 0]);
    }

    pub fn is_exempt(&self, field: &Field) -> bool {
        self.exempt.iter().any(|path| field.is_within(path))
    }

    /// Returns the values to try: those listed for the field's path or for the name of its type
    /// (`shared_type`), or else its own.
    pub fn values(&self, field: &Field) -> Vec<Value> {
        let listed = [Some(&field.path), field.shared_type.as_ref()]
            .into_iter()
            .flatten()
            .find_map(|key| self.values.get(key));
        listed.unwrap_or(&field.values).clone()
    }

    /// Returns the situations for `field`, with the most specific path first.
    fn situations(&self, field: &Field) -> Vec<&Situation> {
        let specificity = |situation: &Situation| {
            situation.paths.iter().filter(|path| field.is_within(path)).map(String::len).max()
        };
        let mut matching: Vec<_> =
            self.situations.iter().filter(|situation| specificity(situation).is_some()).collect();
        matching.sort_by_key(|situation| std::cmp::Reverse(specificity(situation)));
        matching
    }

    /// Returns the contexts in which to try `field`: all of them if it is listed in `everywhere`,
    /// and otherwise the first of its most specific situation, or else `early`. A section such as
    /// `batch` is a context itself.
    pub fn contexts(&self, field: &Field) -> Vec<&str> {
        if self.everywhere.iter().any(|path| field.is_within(path)) {
            return self.contexts.keys().map(String::as_str).collect();
        }
        vec![
            self.situations(field)
                .first()
                .and_then(|situation| situation.contexts.first())
                .map_or("early", String::as_str),
        ]
    }

    /// Returns the scenario of `context` with each situation for `field` applied, and finally with
    /// none.
    pub fn scenarios(&self, context: &str, field: &Field) -> impl Iterator<Item = Value> {
        let mut situations = self.situations(field);
        situations.retain(|situation| {
            situation.contexts.is_empty() || situation.contexts.iter().any(|name| name == context)
        });
        let mut base = self.base.clone();
        if self.with_clients.iter().any(|path| field.is_within(path)) {
            base["policies"]["client"] = json!({});
        }
        situations.into_iter().map(Some).chain([None]).map(move |situation| {
            let situation_changes = situation.into_iter().flat_map(|situation| {
                situation.parts.iter().map(|name| &self.parts[name]).chain([&situation.set])
            });
            let mut scenario = base.clone();
            for (path, value) in
                [&self.contexts[context]].into_iter().chain(situation_changes).flatten()
            {
                set_field(
                    &mut scenario,
                    &Field { path: path.clone(), ..Field::default() },
                    Some(value),
                );
            }
            scenario
        })
    }
}

/// Sets `field` to `value`, or only creates the maps that lead to it if `value` is `None`. Returns
/// `false` if a list on the path lacks the indexed item.
pub fn set_field(scenario: &mut Value, field: &Field, value: Option<&Value>) -> bool {
    let keys = field.keys().collect::<Vec<_>>();
    let mut current = scenario;
    for (depth, key) in
        keys.iter().enumerate().take(if value.is_some() { keys.len() } else { field.depth() - 1 })
    {
        if let Ok(index) = key.parse::<usize>() {
            let Some(item) = current.get_mut(index) else { return false };
            current = item;
            continue;
        }

        if !current.is_object() {
            *current = json!({});
        }
        let map = current.as_object_mut().expect("the value was just made an object");
        // An exclusive key, such as a policy's name, replaces its siblings.
        if field.exclusive_key_depths.contains(&depth) {
            map.retain(|other, _| other == key || other == "at");
        }

        if depth + 1 == keys.len() && value == Some(&Value::Null) {
            map.remove(*key);
            return true;
        }
        current = map.entry(*key).or_insert(json!({}));
    }

    if let Some(value) = value {
        *current = value.clone();
    }
    true
}
