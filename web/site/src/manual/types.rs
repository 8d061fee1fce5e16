//! The type of a field in the scenario's JSON Schema in words, with links to the manual's sections
//! on other types.

use super::schema::{
    alternatives, description, find_type_section, policy_family, referenced_type, type_schema,
};
use crate::learn::element::escape_xml;
use serde_json::Value;
use switchyard_api::scenario::to_inline_yaml;
use switchyard_view::text::Lang;

/// Describes the type of `schema` as HTML, for example "list of `NodeSpec`" or "integer".
pub fn describe_type(schema: &Value, lang: Lang) -> String {
    let mut forms = Vec::new();
    collect_forms(schema, lang, &mut forms);
    forms.join(lang.pick(" or ", " 或 "))
}

fn collect_forms(schema: &Value, lang: Lang, forms: &mut Vec<String>) {
    let form = match referenced_type(schema).map(|key| (key, find_type_section(key))) {
        Some((key, None)) => return collect_forms(type_schema(key), lang, forms),
        Some((key, Some(section))) => Some(format!(
            "<a href=\"{}\">{}</a>",
            section.anchor_url(key),
            type_display_name(key, lang)
        )),
        None => describe_plain(schema, lang),
    };
    if let Some(form) = form
        && !forms.contains(&form)
    {
        forms.push(form);
    }
    for alternative in alternatives(schema) {
        collect_forms(alternative, lang, forms);
    }
}

/// Returns the display name of type `key`. A policy's type is named after its family, such as
/// `queue`.
pub fn type_display_name(key: &str, lang: Lang) -> String {
    policy_family(key).map_or_else(
        || key.to_owned(),
        |family| format!("{family} {}", lang.pick("policy", "策略")),
    )
}

fn describe_plain(schema: &Value, lang: Lang) -> Option<String> {
    if let Some(value) = schema.get("const") {
        return Some(format!("<code>{}</code>", escape_xml(&to_inline_yaml(value))));
    }
    // An optional field has the types `[T, "null"]`.
    let kind = schema["type"].as_str().or(schema["type"][0].as_str())?;
    let describe_container = |english: &str, chinese: &str, inner| {
        lang.pick(english, chinese).replace('…', &describe_type(inner, lang))
    };
    let type_name = match kind {
        "array" => return Some(describe_container("list of …", "… 的列表", &schema["items"])),
        "object" if schema["additionalProperties"].is_object() => {
            return Some(describe_container(
                "map of names to …",
                "名称到 … 的映射",
                &schema["additionalProperties"],
            ));
        }
        "object" => lang.pick("map", "映射"),
        "string" => lang.pick("string", "字符串"),
        "integer" => lang.pick("integer", "整数"),
        "number" => lang.pick("number", "数值"),
        "boolean" => lang.pick("boolean", "布尔值"),
        _ => return None,
    };
    Some(type_name.to_owned())
}

/// Returns the documented values that `schema` allows, as key, value and English description. `key`
/// is the key of `schema`.
pub fn documented_values<'a>(key: &str, schema: &'a Value) -> Vec<(String, &'a str, &'a str)> {
    if let Some(key) = referenced_type(schema) {
        return if find_type_section(key).is_some() {
            Vec::new()
        } else {
            documented_values(key, type_schema(key))
        };
    }

    let mut values = Vec::new();
    if let Some(value) = schema["const"].as_str()
        && !description(schema).is_empty()
    {
        values.push((format!("{key}={value}"), value, description(schema)));
    }
    for form in alternatives(schema).chain(schema.get("items")) {
        values.extend(documented_values(key, form));
    }
    values
}
