//! Writes rustdoc's types and bounds as Rust source. A type or trait that has no stable public path
//! is written as `_`.

use std::collections::BTreeMap;

use serde_json::Value;

use super::docs::{Docs, Item, json_array};

/// The names of the standard library that need no import.
const PRELUDE: [&str; 12] = [
    "Box",
    "Clone",
    "Copy",
    "Default",
    "Eq",
    "Option",
    "Ord",
    "PartialEq",
    "Send",
    "String",
    "Sync",
    "Vec",
];

pub struct TypeWriter<'a> {
    /// The rustdoc JSON of each crate.
    pub docs: &'a Docs,
    /// The path of each public API item, keyed by [`Item::key`].
    pub names: &'a BTreeMap<*const Value, &'a str>,
}

/// Returns whether `source` has a `_` in place of a name, which Rust allows only in the body of a
/// function.
pub fn has_placeholder(source: &str) -> bool {
    source.split(|c: char| !c.is_alphanumeric() && !"_'".contains(c)).any(|word| word == "_")
}

/// Returns `<A, B>`, or nothing for an empty list.
pub fn angle_brackets(items: &[String]) -> String {
    if items.is_empty() { String::new() } else { format!("<{}>", items.join(", ")) }
}

impl TypeWriter<'_> {
    /// Writes a type that occurs in the definition of `from`.
    pub fn type_source(&self, from: Item, kind: &Value) -> String {
        let Some((key, inner)) = kind.as_object().and_then(|kind| kind.iter().next()) else {
            return if kind.is_null() { "()" } else { "_" }.to_owned();
        };
        match key.as_str() {
            "primitive" | "generic" | "lifetime" => inner.as_str().unwrap_or_default().to_owned(),
            "type" => self.type_source(from, inner),
            "const" => constant(&inner["expr"]).to_owned(),
            "borrowed_ref" => {
                let lifetime =
                    inner["lifetime"].as_str().map(|name| format!("{name} ")).unwrap_or_default();
                let mutable = if inner["is_mutable"] == true { "mut " } else { "" };
                format!("&{lifetime}{mutable}{}", self.type_source(from, &inner["type"]))
            }
            "slice" => format!("[{}]", self.type_source(from, inner)),
            "array" => {
                format!("[{}; {}]", self.type_source(from, &inner["type"]), constant(&inner["len"]))
            }
            "tuple" => format!(
                "({})",
                json_array(inner)
                    .iter()
                    .map(|element| self.type_source(from, element) + ",")
                    .collect::<String>()
            ),
            "resolved_path" => self.path(from, inner),
            "impl_trait" => format!("(impl {})", self.bounds(from, inner)),
            "dyn_trait" => {
                let traits =
                    json_array(&inner["traits"]).iter().map(|bound| self.trait_bound(from, bound));
                let bounds: Vec<_> =
                    traits.chain(inner["lifetime"].as_str().map(str::to_owned)).collect();
                complete_or_placeholder(format!("(dyn {})", bounds.join(" + ")))
            }
            "qualified_path" => {
                let owner = self.type_source(from, &inner["self_type"]);
                let name = inner["name"].as_str().unwrap_or_default();
                complete_or_placeholder(format!(
                    "<{owner} as {}>::{name}",
                    self.path(from, &inner["trait"])
                ))
            }
            _ => "_".to_owned(),
        }
    }

    /// Writes a list of bounds, such as `Clone + 'static`.
    pub fn bounds(&self, from: Item, bounds: &Value) -> String {
        let write = |bound: &Value| match bound["outlives"].as_str() {
            Some(lifetime) => lifetime.to_owned(),
            None => self.trait_bound(from, &bound["trait_bound"]),
        };
        json_array(bounds).iter().map(write).collect::<Vec<_>>().join(" + ")
    }

    fn trait_bound(&self, from: Item, bound: &Value) -> String {
        let path = self.path(from, &bound["trait"]);
        let lifetimes: Vec<_> = json_array(&bound["generic_params"])
            .iter()
            .filter_map(|parameter| parameter["name"].as_str())
            .collect();
        if bound["modifier"] == "maybe" {
            format!("?{path}")
        } else if lifetimes.is_empty() {
            path
        } else {
            format!("for<{}> {path}", lifetimes.join(", "))
        }
    }

    fn path(&self, from: Item, path: &Value) -> String {
        let Some(name) = self.name(from, &path["id"]) else { return "_".to_owned() };
        let write_all = |types: &Value| {
            json_array(types)
                .iter()
                .map(|element| self.type_source(from, element))
                .collect::<Vec<_>>()
        };
        if let Some(signature) = path["args"].get("parenthesized") {
            let inputs = write_all(&signature["inputs"]).join(", ");
            return format!("{name}({inputs}) -> {}", self.type_source(from, &signature["output"]));
        }
        let bracketed = &path["args"]["angle_bracketed"];
        let mut arguments = write_all(&bracketed["args"]);
        for constraint in json_array(&bracketed["constraints"]) {
            let associated = constraint["name"].as_str().unwrap_or_default();
            arguments.push(match constraint["binding"].get("equality") {
                Some(value) => format!("{associated} = {}", self.type_source(from, value)),
                None => format!(
                    "{associated}: {}",
                    self.bounds(from, &constraint["binding"]["constraint"])
                ),
            });
        }
        name + &angle_brackets(&arguments)
    }

    fn name(&self, from: Item, id: &Value) -> Option<String> {
        if let Some(item) = self.docs.resolve(from, id) {
            return self.names.get(&item.key()).map(|name| (*name).to_owned());
        }
        // These crates define an item in a private module, and export it from the top-level module
        // above that one.
        match from.definition_path(id)[..] {
            ["core" | "alloc" | "std", .., name] if PRELUDE.contains(&name) => {
                Some(name.to_owned())
            }
            ["core" | "alloc" | "std", module, .., name] => Some(format!("std::{module}::{name}")),
            ["serde" | "serde_core", module, .., name] => Some(format!("serde::{module}::{name}")),
            // A program meets this bound by implementing `Clone`.
            ["dyn_clone", "DynClone"] => Some("Clone".to_owned()),
            _ => None,
        }
    }
}

fn complete_or_placeholder(source: String) -> String {
    if has_placeholder(&source) { "_".to_owned() } else { source }
}

/// Returns `expression` if it is a number or a one-letter parameter, and otherwise `_`, because
/// rustdoc gives no path for a named constant.
fn constant(expression: &Value) -> &str {
    expression.as_str().filter(|text| text.len() == 1 || text.parse::<u64>().is_ok()).unwrap_or("_")
}
