//! The scenario's JSON Schema as sections of fields, each assigned to a page of the manual.
//!
//! A key names a type (`Source`), a field (`Arrivals.poisson.rate`) or a value (`Binding=late`).
//! Keys are the anchors of the pages and the keys of `manual/zh/fields.json`.

use serde_json::Value;
use std::sync::LazyLock;

/// The key of the scenario itself.
pub const ROOT_TYPE: &str = "Scenario";
/// The page of the types that belong to no single top-level field.
pub const SHARED_PAGE: &str = "shared";
/// The key of a scripted policy.
pub const SCRIPT_TYPE: &str = "Script";

static SCHEMA: LazyLock<Value> = LazyLock::new(switchyard_api::scenario::schema);

/// All sections in breadth-first order, starting with the scenario itself.
pub static TYPE_SECTIONS: LazyLock<Vec<TypeSection>> = LazyLock::new(sections);

/// A type with a heading of its own.
#[derive(Debug)]
pub struct TypeSection {
    /// The type's name in the schema.
    pub key: &'static str,
    /// The shortest field path to the type, such as `nodes[].taints[]`.
    pub path: String,
    /// The top-level field whose page documents the type, or [`SHARED_PAGE`]. Empty for the
    /// scenario itself.
    pub page: String,
    /// The type's fields. The fields of an inline map directly follow that map.
    pub fields: Vec<Field>,
}

/// A field of a type.
#[derive(Debug)]
pub struct Field {
    /// The field's key, such as `Arrivals.poisson.rate`.
    pub key: String,
    /// The field's JSON Schema.
    pub schema: &'static Value,
    /// The English description.
    pub description: &'static str,
    /// Whether the field is required.
    pub presence: Presence,
}

/// Whether a field is required.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    /// The field may be omitted.
    Optional,
    /// The field must be present.
    Required,
    /// The field selects one of several alternatives.
    Alternative,
}

impl TypeSection {
    /// Returns the relative URL of `anchor` on this section's page.
    pub fn anchor_url(&self, anchor: &str) -> String {
        let dash = if self.page.is_empty() { "" } else { "-" };
        format!("fields{dash}{}.html#{anchor}", self.page)
    }
}

/// Returns the section of type `key`, or `None` if the type is documented inline.
pub fn find_type_section(key: &str) -> Option<&'static TypeSection> {
    TYPE_SECTIONS.iter().find(|section| section.key == key)
}

/// Returns the schema of type `key`.
pub fn type_schema(key: &str) -> &'static Value {
    if key == ROOT_TYPE { &SCHEMA } else { &SCHEMA["$defs"][key] }
}

/// Returns the name of the type that `schema` refers to with `$ref`.
pub fn referenced_type(schema: &Value) -> Option<&str> {
    schema["$ref"].as_str()?.rsplit('/').next()
}

/// Returns the `oneOf` and `anyOf` alternatives of `schema`.
pub fn alternatives(schema: &Value) -> impl Iterator<Item = &Value> {
    ["oneOf", "anyOf"].into_iter().filter_map(|keyword| schema[keyword].as_array()).flatten()
}

/// Returns the policy family, such as `queue`, if the type `key` selects a policy. Policy
/// parameters are documented in the policy reference.
pub fn policy_family(key: &str) -> Option<&str> {
    key.strip_suffix("_policy")
}

/// Returns whether a policy of this family can be a script.
pub fn takes_scripts(family: &str) -> bool {
    alternatives(type_schema(&format!("{family}_policy")))
        .any(|alternative| alternative["properties"].get("script").is_some())
}

/// Returns the description in `schema`, or an empty string.
pub fn description(schema: &Value) -> &str {
    schema["description"].as_str().unwrap_or_default()
}

/// Returns the types with sections that `schema` can contain, each with its path suffix: `[]` in a
/// list and `.*` in a map.
pub fn referenced_sections(schema: &'static Value) -> Vec<(&'static str, String)> {
    if let Some(key) = referenced_type(schema) {
        return if has_section(key) {
            vec![(key, String::new())]
        } else {
            referenced_sections(type_schema(key))
        };
    }
    let mut found: Vec<_> = alternatives(schema).flat_map(referenced_sections).collect();
    for (keyword, suffix) in [("items", "[]"), ("additionalProperties", ".*")] {
        let inner = schema.get(keyword).map(referenced_sections).unwrap_or_default();
        found.extend(inner.into_iter().map(|(key, rest)| (key, format!("{suffix}{rest}"))));
    }
    found
}

/// Returns whether a type gets a section, as maps, policies and strings with a pattern do.
/// Enumerations and unions are documented inline.
fn has_section(key: &str) -> bool {
    let has_syntax =
        alternatives(type_schema(key)).any(|alternative| alternative.get("pattern").is_some());
    has_syntax || policy_family(key).is_some() || !fields(key).is_empty()
}

fn fields(key: &str) -> Vec<Field> {
    let mut found = Vec::new();
    if policy_family(key).is_none() {
        collect_fields(key, type_schema(key), "", &mut found);
    }
    found
}

/// Appends the fields of `schema` to `found`. If `schema` is an alternative, `variant` is its
/// description, which goes to the first required field because that field names the alternative.
fn collect_fields(
    key: &str,
    schema: &'static Value,
    variant: &'static str,
    found: &mut Vec<Field>,
) {
    for alternative in alternatives(schema) {
        collect_fields(key, alternative, description(alternative), found);
    }
    for inner in
        ["items", "additionalProperties"].into_iter().filter_map(|keyword| schema.get(keyword))
    {
        collect_fields(key, inner, "", found);
    }

    for (name, inner) in schema["properties"].as_object().into_iter().flatten() {
        let key = format!("{key}.{name}");
        let presence = match schema["required"]
            .as_array()
            .and_then(|required| required.iter().position(|entry| entry == name))
        {
            Some(0) if !variant.is_empty() => Presence::Alternative,
            Some(_) => Presence::Required,
            None => Presence::Optional,
        };
        if found.iter().all(|field| field.key != key) {
            let description =
                if presence == Presence::Alternative { variant } else { description(inner) };
            found.push(Field { key: key.clone(), schema: inner, description, presence });
            collect_fields(&key, inner, "", found);
        }
    }
}

/// Collects the sections breadth-first. A type goes on the page of the nearest top-level field, or
/// on the shared page if there is a tie.
fn sections() -> Vec<TypeSection> {
    let mut collected = vec![TypeSection {
        key: ROOT_TYPE,
        path: String::new(),
        page: String::new(),
        fields: fields(ROOT_TYPE),
    }];
    let mut level = 0..1;
    while !level.is_empty() {
        let children: Vec<_> = collected[level.clone()].iter().flat_map(children).collect();
        for child in children {
            match collected.iter().position(|existing| existing.key == child.key) {
                None => collected.push(child),
                Some(duplicate)
                    if duplicate >= level.end && collected[duplicate].page != child.page =>
                {
                    collected[duplicate].page = SHARED_PAGE.to_owned()
                }
                Some(_) => {}
            }
        }
        level = level.end..collected.len();
    }
    // The search never reaches the script type, because it does not descend into policies.
    let path = "policies.*.script".to_owned();
    let page = "policies".to_owned();
    collected.push(TypeSection { key: SCRIPT_TYPE, path, page, fields: fields(SCRIPT_TYPE) });
    collected
}

fn children(parent: &TypeSection) -> impl Iterator<Item = TypeSection> {
    parent.fields.iter().flat_map(move |field| {
        let name = &field.key[parent.key.len() + 1..];
        referenced_sections(field.schema).into_iter().map(move |(key, rest)| {
            let fields = fields(key);
            let page = match policy_family(key) {
                None if fields.is_empty() => SHARED_PAGE,
                _ if parent.key == ROOT_TYPE => name,
                // A scenario's script can also switch policies, but users look for them on this
                // page.
                Some(_) => "policies",
                None => &parent.page,
            };
            let path = format!("{}.{name}{rest}", parent.path).trim_start_matches('.').to_owned();
            TypeSection { key, path, page: page.to_owned(), fields }
        })
    })
}
