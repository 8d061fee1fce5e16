//! The scenario's JSON Schema as sections of fields, each assigned to a page.
//!
//! A key names a type (`Source`), a field (`Arrivals.poisson.rate`) or a value (`Binding=late`).
//! Keys are the anchors of the pages and the keys of `manual/zh/fields.json`.

use serde_json::Value;
use std::sync::LazyLock;

/// The key of the scenario itself.
/*>>ROOT_TYPE*/ pub const ROOT: &str = "Scenario";
/// The page of the types that belong to no single top-level field.
pub const SHARED_PAGE: &str = "shared";
/// The key of a scripted policy.
/*>>SCRIPT_TYPE*/ pub const SCRIPT: &str = "Script";

static SCHEMA: LazyLock<Value> = LazyLock::new(switchyard::scenario::schema);

/// All sections in breadth-first order, starting with the scenario itself.
/*>>TYPE_SECTIONS*/ pub static SECTIONS: LazyLock<Vec<Section>> = LazyLock::new(sections);

/// A type with a heading of its own.
#[derive(Debug)]
/*>>TypeSection*/ pub struct Section {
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

impl Section {
    /// Returns the relative URL of `anchor` on this section's page.
    /*>>anchor_url*/ pub fn address(&self, anchor: &str) -> String {
        let dash = if self.page.is_empty() { "" } else { "-" };
        format!("fields{dash}{}.html#{anchor}", self.page)
    }
}

/// Returns the section of type `key`, or `None` if the type is documented inline.
/*>>find_type_section*/ pub fn section(key: &str) -> Option<&'static Section> {
    SECTIONS.iter().find(|section| section.key == key)
}

/// Returns the schema of type `key`.
/*>>type_schema*/ pub fn definition(key: &str) -> &'static Value {
    if key == ROOT { &SCHEMA } else { &SCHEMA["$defs"][key] }
}

/// Returns the name of the type that `schema` refers to with `$ref`.
/*>>referenced_type*/ pub fn reference(schema: &Value) -> Option<&str> {
    schema["$ref"].as_str()?.rsplit('/').next()
}

/// Returns the `oneOf` and `anyOf` alternatives of `schema`.
pub fn alternatives(schema: &Value) -> impl Iterator<Item = &Value> {
    ["oneOf", "anyOf"].into_iter().filter_map(|keyword| schema[keyword].as_array()).flatten()
}

/// Returns the policy family if the type `key` selects a policy. Policy parameters are documented
/// in the policy reference.
/*>>policy_family*/ pub fn family(key: &str) -> Option<&str> {
    key.strip_suffix("_policy")
}

/// Returns whether a policy of this family can be a script.
pub fn takes_scripts(family: &str) -> bool {
    alternatives(definition(&format!("{family}_policy")))
        .any(|alternative| alternative["properties"].get("script").is_some())
}

/// Returns the description in `schema`, or an empty string.
pub fn description(schema: &Value) -> &str {
    schema["description"].as_str().unwrap_or_default()
}

/// Returns the types with sections that `schema` can contain, each with its path suffix: `[]` in a
/// list and `.*` in a map.
pub fn referenced_sections(schema: &'static Value) -> Vec<(&'static str, String)> {
    if let Some(key) = reference(schema) {
        return if has_section(key) {
            vec![(key, String::new())]
        } else {
            referenced_sections(definition(key))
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
        alternatives(definition(key)).any(|alternative| alternative.get("pattern").is_some());
    has_syntax || family(key).is_some() || !fields(key).is_empty()
}

fn fields(key: &str) -> Vec<Field> {
    let mut found = Vec::new();
    if family(key).is_none() {
        collect(key, definition(key), "", &mut found);
    }
    found
}

/// Appends the fields of `schema` to `found`. If `schema` is an alternative, `variant` is its
/// description, which goes to the first required field because that field names the alternative.
/*>>collect_fields*/ fn collect(key: &str, schema: &'static Value, variant: &'static str, found: &mut Vec<Field>) {
    for alternative in alternatives(schema) {
        collect(key, alternative, description(alternative), found);
    }
    for inner in
        ["items", "additionalProperties"].into_iter().filter_map(|keyword| schema.get(keyword))
    {
        collect(key, inner, "", found);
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
            collect(&key, inner, "", found);
        }
    }
}

/// Collects the sections breadth-first. A type goes on the page of the nearest top-level field, or
/// on the shared page if there is a tie.
fn sections() -> Vec<Section> {
    let mut collected =
        vec![Section { key: ROOT, path: String::new(), page: String::new(), fields: fields(ROOT) }];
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
    collected.push(Section { key: SCRIPT, path, page, fields: fields(SCRIPT) });
    collected
}

fn children(parent: &Section) -> impl Iterator<Item = Section> {
    parent.fields.iter().flat_map(move |field| {
        let name = &field.key[parent.key.len() + 1..];
        referenced_sections(field.schema).into_iter().map(move |(key, rest)| {
            let fields = fields(key);
            let page = match family(key) {
                None if fields.is_empty() => SHARED_PAGE,
                _ if parent.key == ROOT => name,
                // A scenario's script can also switch policies, but users look for them on this
                // page.
                Some(_) => "policies",
                None => &parent.page,
            };
            let path = format!("{}.{name}{rest}", parent.path).trim_start_matches('.').to_owned();
            Section { key, path, page: page.to_owned(), fields }
        })
    })
}
