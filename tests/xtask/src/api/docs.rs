//! Rustdoc's JSON of the crates under `core`, with re-exports followed from one crate into another.

use std::{collections::BTreeMap, fs, path::Path, process::Command};

use anyhow::{Context, Result};
use serde_json::Value;

use crate::{files::list_files, programs::target_dir, step::run, workspace::Workspace};

/// Rustdoc's flags. Hidden items are included because hidden modules define items that are
/// re-exported publicly.
const FLAGS: &str = "-Z unstable-options --output-format json --document-hidden-items";

/// The rustdoc JSON of each crate, keyed by crate name.
pub struct Docs(BTreeMap<String, Value>);

/// An item, in the crate that defines it.
#[derive(Clone, Copy)]
pub struct Item<'a> {
    crate_json: &'a Value,
    value: &'a Value,
}

/// Returns the entries of a JSON array, or an empty slice for any other value.
pub fn json_array(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

impl Docs {
    pub fn read(root: &Path) -> Result<Self> {
        let mut rustdoc = Command::new("cargo");
        rustdoc.current_dir(root).args([
            "doc",
            "--lib",
            "--no-deps",
            "--features",
            "schema,history,script",
        ]);
        for package in Workspace::read(root)?.published() {
            rustdoc.args(["-p", package]);
        }

        // The JSON format is unstable, so a stable rustdoc writes it only with `RUSTC_BOOTSTRAP`.
        run(rustdoc.env("RUSTC_BOOTSTRAP", "1").env("RUSTDOCFLAGS", FLAGS))?;

        let mut crates = BTreeMap::new();
        for file in list_files(&target_dir(root).join("doc"))?
            .iter()
            .filter(|file| file.extension() == Some("json".as_ref()))
        {
            let name = file.file_stem().unwrap_or_default().to_string_lossy().into_owned();
            crates.insert(name, serde_json::from_slice(&fs::read(file)?)?);
        }
        Ok(Self(crates))
    }

    pub fn root(&self, name: &str) -> Result<Item<'_>> {
        let crate_json =
            self.0.get(name).with_context(|| format!("rustdoc wrote nothing for {name}"))?;
        Ok(Item { crate_json, value: &crate_json["index"][crate_json["root"].to_string()] })
    }

    /// Returns the item that `id` refers to in the crate of `from`, or `None` for an item of
    /// another project.
    pub fn resolve<'a>(&'a self, from: Item<'a>, id: &Value) -> Option<Item<'a>> {
        from.child(id).filter(|item| item.value["crate_id"] == 0).or_else(|| {
            let wanted = &from.crate_json["paths"][id.to_string()];
            let crate_json = self.0.get(wanted["path"][0].as_str()?)?;
            let is_wanted =
                |entry: &Value| entry["path"] == wanted["path"] && entry["kind"] == wanted["kind"];
            let (id, _) =
                crate_json["paths"].as_object()?.iter().find(|(_, entry)| is_wanted(entry))?;
            Some(Item { crate_json, value: crate_json["index"].get(id)? })
        })
    }

    /// Adds every public API path below `module` to `found`.
    pub fn collect_public_paths<'a>(
        &'a self,
        module: Item<'a>,
        path: &str,
        found: &mut Vec<(String, Item<'a>)>,
    ) {
        for child in
            module.children(&module.details()["items"]).filter(|child| child.is_public_api())
        {
            let (name, item) = match child.kind_and_details() {
                ("use", import) => {
                    let Some(item) =
                        self.resolve(child, &import["id"]).filter(|item| !item.is_hidden())
                    else {
                        continue;
                    };
                    if import["is_glob"] == true {
                        self.collect_public_paths(item, path, found);
                        continue;
                    }
                    (import["name"].as_str().unwrap_or_default(), item)
                }
                _ => (child.name(), child),
            };

            let path = format!("{path}::{name}");
            if item.kind() == "module" {
                self.collect_public_paths(item, &path, found);
            }
            found.push((path, item));
        }
    }
}

impl<'a> Item<'a> {
    /// Returns an identity that is equal for all paths of one item.
    pub fn key(self) -> *const Value {
        self.value
    }

    pub fn name(self) -> &'a str {
        self.value["name"].as_str().unwrap_or_default()
    }

    /// Returns the item's kind, such as `struct`, and the JSON specific to that kind.
    pub fn kind_and_details(self) -> (&'a str, &'a Value) {
        let inner = self.value["inner"].as_object().and_then(|inner| inner.iter().next());
        inner.map_or(("", &Value::Null), |(kind, value)| (kind, value))
    }

    /// Returns the item's kind, such as `struct`.
    pub fn kind(self) -> &'a str {
        let (kind, _) = self.kind_and_details();
        kind
    }

    /// Returns the JSON that is specific to the item's kind.
    pub fn details(self) -> &'a Value {
        let (_, details) = self.kind_and_details();
        details
    }

    pub fn child(self, id: &Value) -> Option<Self> {
        Some(Self { value: self.crate_json["index"].get(id.to_string())?, ..self })
    }

    pub fn children(self, ids: &'a Value) -> impl Iterator<Item = Self> {
        json_array(ids).iter().filter_map(move |id| self.child(id))
    }

    /// Returns the crate, the modules and the name of the item that `id` refers to in this item's
    /// crate.
    pub fn definition_path(self, id: &Value) -> Vec<&'a str> {
        json_array(&self.crate_json["paths"][id.to_string()]["path"])
            .iter()
            .filter_map(Value::as_str)
            .collect()
    }

    pub fn is_hidden(self) -> bool {
        self.has_attribute("doc(hidden)")
    }

    /// Returns whether the item is public and not hidden. Variants and their fields have the
    /// visibility of their enum.
    pub fn is_public_api(self) -> bool {
        !self.is_hidden()
            && (self.value["visibility"] == "public" || self.value["visibility"] == "default")
    }

    pub fn is_non_exhaustive(self) -> bool {
        self.has_attribute("non_exhaustive")
    }

    fn has_attribute(self, attribute: &str) -> bool {
        self.value["attrs"].to_string().contains(attribute)
    }
}
