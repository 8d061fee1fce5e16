//! Writes `manual/LANGUAGE/completions.json`, from which the scenario editor completes keys and
//! values. `static/editor/types.d.ts` has its type.

use super::fields::read_chinese_descriptions;
use super::schema::{SCRIPT_TYPE, TYPE_SECTIONS, referenced_sections, takes_scripts};
use super::types::documented_values;
use crate::book::language_folder;
use crate::reference;
use anyhow::Result;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use switchyard_view::text::Lang;

/// The fields of each type, by the type's key and the field's name.
type Types = BTreeMap<String, Map<String, Value>>;

/// Writes the file of each language into the manual's `folder`.
pub(super) fn write(folder: &Path) -> Result<()> {
    for lang in [Lang::En, Lang::Zh] {
        let file = folder.join(language_folder(lang)).join("completions.json");
        fs::write(file, json!(collect_types(lang)?).to_string())?;
    }
    Ok(())
}

fn collect_types(lang: Lang) -> Result<Types> {
    let chinese = read_chinese_descriptions()?;
    let mut types = Types::new();
    for field in TYPE_SECTIONS.iter().flat_map(|section| &section.fields) {
        let (parent, name) = field.key.rsplit_once('.').unwrap_or_default();
        let help = match chinese.get(&field.key) {
            Some(text) if lang == Lang::Zh => text,
            _ => field.description,
        };
        let mut inner = vec![field.key.as_str()];
        inner.extend(referenced_sections(field.schema).into_iter().map(|(key, _)| key));
        let values: Vec<_> =
            documented_values(&field.key, field.schema).iter().map(|it| it.1).collect();

        let entry = json!({ "help": help, "types": inner, "values": values });
        types.entry(parent.to_owned()).or_default().insert(name.to_owned(), entry);
    }
    add_policies(&mut types, lang);
    Ok(types)
}

/// Adds each policy as a field of its family, and its parameters as fields of the policy.
fn add_policies(types: &mut Types, lang: Lang) {
    for policy in reference::all_policies(lang) {
        let family_key = format!("{}_policy", policy.family);
        let key = format!("{family_key}.{}", policy.key);
        for (name, default) in policy.value[policy.key].as_object().into_iter().flatten() {
            let help = format!("{}{default}", lang.pick("Default: ", "默认值："));
            types.entry(key.clone()).or_default().insert(name.clone(), json!({ "help": help }));
        }

        let family = types.entry(family_key).or_default();
        family.insert(policy.key.to_owned(), json!({ "help": policy.summary, "types": [key] }));
        if takes_scripts(policy.family) {
            family.insert("script".to_owned(), json!({ "types": [SCRIPT_TYPE] }));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_leads_from_the_scenario_to_the_parameter_of_a_policy() {
        let types = collect_types(Lang::Zh).unwrap();
        let mut keys = vec![json!("Scenario")];
        for name in ["policies", "queue", "round_robin", "quantum"] {
            let field =
                keys.iter().find_map(|key| types.get(key.as_str()?)?.get(name)).expect(name);
            assert!(!field["help"].as_str().unwrap().is_ascii(), "{name} has no Chinese help");
            keys = field["types"].as_array().cloned().unwrap_or_default();
        }
    }
}
