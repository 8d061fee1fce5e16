//! The scenario's JSON Schema as sections of fields, each assigned to a page.
//!
//! A key names a type (`Source`), a field (`Arrivals.poisson.rate`) or a value (`Binding=late`). Keys are the anchors of the
//! pages and the keys of `manual/zh/fields.json`.

use serde_json::Value;
use std::sync::LazyLock;

/// The key of the scenario itself.
pub const ROOT: &str = "Scenario";
/// The page of the types that belong to no single top-level field.
pub const SHARED_PAGE: &str = "shared";
/// The key of a scripted policy.
pub const SCRIPT: &str = "Script";

static SCHEMA: LazyLock<Value> = LazyLock::new(switchyard::scenario::schema);

/// The sections, the scenario first, then by their distance from it.
pub static SECTIONS: LazyLock<Vec<Section>> = LazyLock::new(sections);

/// A type with a heading of its own.
#[derive(Debug)]
pub struct Section {
    /// Its name in the schema.
    pub key: &'static str,
    /// The shortest path to it, such as `nodes[].taints[]`.
    pub path: String,
    /// The top-level field on whose page it is, or [`SHARED_PAGE`]; empty for the scenario.
    pub page: String,
    /// Its fields; those of an inline map follow the map.
    pub fields: Vec<Field>,
}

/// A field of a type.
#[derive(Debug)]
pub struct Field {
    /// Such as `Arrivals.poisson.rate`.
    pub key: String,
    /// Its schema.
    pub schema: &'static Value,
    /// In English.
    pub description: &'static str,
    /// Whether it has to be there.
    pub presence: Presence,
}

/// Whether a field has to be there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    /// It may be left out.
    Optional,
    /// It may not.
    Required,
    /// It names one of several alternatives.
    Alternative,
}

impl Section {
    /// Its address among the manual's pages.
    pub fn address(&self, anchor: &str) -> String {
        let dash = if self.page.is_empty() { "" } else { "-" };
        format!("fields{dash}{}.html#{anchor}", self.page)
    }
}

/// The section of a type, unless the type is described where it is used.
pub fn section(key: &str) -> Option<&'static Section> {
    SECTIONS.iter().find(|section| section.key == key)
}

/// The schema of a type.
pub fn definition(key: &str) -> &'static Value {
    if key == ROOT { &SCHEMA } else { &SCHEMA["$defs"][key] }
}

/// The type that `schema` refers to.
pub fn reference(schema: &Value) -> Option<&str> {
    schema["$ref"].as_str()?.rsplit('/').next()
}

/// The alternatives of `schema`.
pub fn alternatives(schema: &Value) -> impl Iterator<Item = &Value> {
    ["oneOf", "anyOf"].into_iter().filter_map(|rule| schema[rule].as_array()).flatten()
}

/// The family whose policy this type chooses. Its parameters are in the reference of policies.
pub fn family(key: &str) -> Option<&str> {
    key.strip_suffix("_policy")
}

/// True when a policy of this family can be a script.
pub fn takes_scripts(family: &str) -> bool {
    alternatives(definition(&format!("{family}_policy"))).any(|form| form["properties"].get("script").is_some())
}

/// The description in `schema`, or nothing.
pub fn description(schema: &Value) -> &str {
    schema["description"].as_str().unwrap_or_default()
}

/// The types with sections that a value of `schema` can have, each with what its path ends in: `[]` in a list, `.*` in a map.
pub fn referenced_sections(schema: &'static Value) -> Vec<(&'static str, String)> {
    if let Some(key) = reference(schema) {
        return if has_section(key) { vec![(key, String::new())] } else { referenced_sections(definition(key)) };
    }
    let mut found: Vec<_> = alternatives(schema).flat_map(referenced_sections).collect();
    for (rule, step) in [("items", "[]"), ("additionalProperties", ".*")] {
        let inner = schema.get(rule).map(referenced_sections).unwrap_or_default();
        found.extend(inner.into_iter().map(|(key, rest)| (key, format!("{step}{rest}"))));
    }
    found
}

/// Maps, policies and texts with a syntax have a section. Enumerations and unions are described where they are used.
fn has_section(key: &str) -> bool {
    let has_syntax = alternatives(definition(key)).any(|form| form.get("pattern").is_some());
    has_syntax || family(key).is_some() || !fields(key).is_empty()
}

fn fields(key: &str) -> Vec<Field> {
    let mut found = Vec::new();
    if family(key).is_none() {
        collect(key, definition(key), "", &mut found);
    }
    found
}

/// `variant` describes the alternative that `schema` is. Its first required field names it, and takes that description.
fn collect(key: &str, schema: &'static Value, variant: &'static str, found: &mut Vec<Field>) {
    for form in alternatives(schema) {
        collect(key, form, description(form), found);
    }
    for inner in ["items", "additionalProperties"].into_iter().filter_map(|rule| schema.get(rule)) {
        collect(key, inner, "", found);
    }
    for (name, inner) in schema["properties"].as_object().into_iter().flatten() {
        let key = format!("{key}.{name}");
        let presence = match schema["required"].as_array().and_then(|all| all.iter().position(|one| one == name)) {
            Some(0) if !variant.is_empty() => Presence::Alternative,
            Some(_) => Presence::Required,
            None => Presence::Optional,
        };
        if found.iter().all(|field| field.key != key) {
            let description = if presence == Presence::Alternative { variant } else { description(inner) };
            found.push(Field { key: key.clone(), schema: inner, description, presence });
            collect(&key, inner, "", found);
        }
    }
}

/// A breadth-first search: a type goes to the page of the top-level field nearest to it, and to the shared page on a tie.
fn sections() -> Vec<Section> {
    let mut all = vec![Section { key: ROOT, path: String::new(), page: String::new(), fields: fields(ROOT) }];
    let mut level = 0..1;
    while !level.is_empty() {
        let children: Vec<_> = all[level.clone()].iter().flat_map(children).collect();
        for child in children {
            match all.iter().position(|known| known.key == child.key) {
                None => all.push(child),
                Some(twin) if twin >= level.end && all[twin].page != child.page => {
                    all[twin].page = SHARED_PAGE.to_owned()
                }
                Some(_) => {}
            }
        }
        level = level.end..all.len();
    }
    // No field leads to it, since the fields of a policy are its family's.
    let path = "policies.*.script".to_owned();
    let page = "policies".to_owned();
    all.push(Section { key: SCRIPT, path, page, fields: fields(SCRIPT) });
    all
}

fn children(parent: &Section) -> impl Iterator<Item = Section> {
    parent.fields.iter().flat_map(move |field| {
        let name = &field.key[parent.key.len() + 1..];
        referenced_sections(field.schema).into_iter().map(move |(key, rest)| {
            let fields = fields(key);
            let page = match family(key) {
                None if fields.is_empty() => SHARED_PAGE,
                _ if parent.key == ROOT => name,
                // A script can switch policies too, but users look for them here.
                Some(_) => "policies",
                None => &parent.page,
            };
            let path = format!("{}.{name}{rest}", parent.path).trim_start_matches('.').to_owned();
            Section { key, path, page: page.to_owned(), fields }
        })
    })
}
