//! Repeats the generic parameters of an item, so that a use of the item stops compiling when a
//! bound becomes stricter.

use super::docs::{Item, json_array};
use super::types::{TypeWriter, angle_brackets, has_placeholder};

/// The generic parameters and the `where` clause of an item, as Rust source.
#[derive(Clone, Default)]
pub struct Generics {
    /// The parameters with their bounds, such as `T: Clone`.
    pub parameters: Vec<String>,
    /// The names of the type and constant parameters.
    pub arguments: Vec<String>,
    pub predicates: Vec<String>,
}

impl Generics {
    pub fn new(types: &TypeWriter, item: Item) -> Self {
        let source = &item.details()["generics"];
        let mut generics = Self::default();

        // Rustdoc lists each `impl Trait` argument as a synthetic parameter.
        for parameter in json_array(&source["params"])
            .iter()
            .filter(|parameter| parameter["kind"]["type"]["is_synthetic"] != true)
        {
            let name = parameter["name"].as_str().unwrap_or_default();
            let kind = &parameter["kind"];
            if let Some(lifetime) = kind.get("lifetime") {
                let outlives: Vec<_> = json_array(&lifetime["outlives"])
                    .iter()
                    .filter_map(|bound| bound.as_str())
                    .collect();
                generics.parameters.push(format!("{name}: {}", outlives.join(" + ")));
                continue;
            }
            generics.arguments.push(name.to_owned());
            generics.parameters.push(match kind.get("const") {
                Some(constant) => {
                    format!("const {name}: {}", types.type_source(item, &constant["type"]))
                }
                None => format!("{name}: {}", types.bounds(item, &kind["type"]["bounds"])),
            });
        }

        for predicate in json_array(&source["where_predicates"])
            .iter()
            .filter_map(|predicate| predicate.get("bound_predicate"))
        {
            let subject = types.type_source(item, &predicate["type"]);
            generics
                .predicates
                .push(format!("{subject}: {}", types.bounds(item, &predicate["bounds"])));
        }
        generics
    }

    /// Adds the parameters and predicates of the enclosing trait or `impl` block.
    pub fn with_outer(mut self, outer: &Self) -> Self {
        self.parameters.extend_from_slice(&outer.parameters);
        self.predicates.extend_from_slice(&outer.predicates);
        self
    }

    /// Writes `before<parameters>after where predicates`. Returns `None` if a part has no stable
    /// public path.
    pub fn header(&self, before: &str, after: &str) -> Option<String> {
        let mut parameters: Vec<_> = self
            .parameters
            .iter()
            .map(|parameter| parameter.trim_end_matches(": ").to_owned())
            .collect();
        parameters.sort_by_key(|parameter| !parameter.starts_with('\''));
        let keyword = if self.predicates.is_empty() { "" } else { " where " };
        let header = format!(
            "{before}{}{after}{keyword}{}",
            angle_brackets(&parameters),
            self.predicates.join(", ")
        );
        // A placeholder is a `_` in place of a name.
        (!has_placeholder(&header)).then_some(header)
    }
}
