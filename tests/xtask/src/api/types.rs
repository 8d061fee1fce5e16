//! Rustdoc's types as Rust source. What has no promised path is `_`, and lifetimes are left to the compiler.

use std::collections::BTreeMap;

use serde_json::Value;

use super::docs::{Docs, Item, list};

/// The names of the standard library that need no import.
const PRELUDE: [&str; 12] =
    ["Box", "Clone", "Copy", "Default", "Eq", "Option", "Ord", "PartialEq", "Send", "String", "Sync", "Vec"];

pub struct Types<'a> {
    pub docs: &'a Docs,
    /// The path of each promised item, by its key.
    pub names: &'a BTreeMap<*const Value, &'a str>,
}

impl Types<'_> {
    /// A type that stands in the definition of `from`.
    pub fn written(&self, from: Item, kind: &Value) -> String {
        let Some((key, inner)) = kind.as_object().and_then(|kind| kind.iter().next()) else {
            return if kind.is_null() { "()" } else { "_" }.to_owned();
        };
        match key.as_str() {
            "primitive" | "generic" => inner.as_str().unwrap_or_default().to_owned(),
            "borrowed_ref" => {
                let mutable = if inner["is_mutable"] == true { "mut " } else { "" };
                format!("&{mutable}{}", self.written(from, &inner["type"]))
            }
            "slice" => format!("[{}]", self.written(from, inner)),
            "array" => format!("[{}; _]", self.written(from, &inner["type"])),
            "tuple" => format!("({})", list(inner).iter().map(|it| self.written(from, it) + ",").collect::<String>()),
            "resolved_path" => self.path(from, inner).unwrap_or_else(|| "_".to_owned()),
            _ => "_".to_owned(),
        }
    }

    /// The type parameters of an item with their bounds, and as arguments; `None` when a bound has no promised path.
    pub fn generics(&self, from: Item, generics: &Value) -> Option<(String, String)> {
        let (mut declared, mut names) = (Vec::new(), Vec::new());
        for parameter in list(&generics["params"]).iter().filter(|it| it["kind"]["lifetime"].is_null()) {
            let (name, kind) = (parameter["name"].as_str()?, &parameter["kind"]);
            let traits = list(&kind["type"]["bounds"]).iter().map(|bound| &bound["trait_bound"]);
            let traits =
                traits.filter(|bound| bound["modifier"] == "none").map(|bound| self.path(from, &bound["trait"]));
            declared.push(match kind.get("const") {
                Some(constant) => format!("const {name}: {}", self.written(from, &constant["type"])),
                None => format!("{name}: 'static + {}", traits.collect::<Option<Vec<_>>>()?.join(" + ")),
            });
            names.push(name);
        }
        list(&generics["where_predicates"]).is_empty().then(|| (declared.join(", "), names.join(", ")))
    }

    fn path(&self, from: Item, path: &Value) -> Option<String> {
        let arguments = list(&path["args"]["angle_bracketed"]["args"]).iter().filter(|it| it["lifetime"].is_null());
        let arguments: Vec<_> =
            arguments.map(|it| it.get("type").map_or("_".into(), |it| self.written(from, it))).collect();
        let written = path["path"].as_str()?;
        let name = match self.docs.resolve(from, &path["id"]) {
            Some(item) => self.names.get(&item.key())?,
            // The aliases of `fmt` and `io` have fewer arguments.
            None if written == "Result" && arguments.len() == 2 => written,
            None => PRELUDE.iter().find(|name| **name == written)?,
        };
        Some(if arguments.is_empty() { name.to_string() } else { format!("{name}<{}>", arguments.join(", ")) })
    }
}
