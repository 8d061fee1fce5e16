//! Substitutes the default values of parameters in OpenShift templates.

use crate::tree::{field, read_each, read_optional, read_required, read_string};
use std::borrow::Cow;
use std::collections::BTreeMap;
use switchyard_base::order::CollectOrdered as _;
use switchyard_base::yaml::{Node, ReadError, Value};

/// Replaces `${NAME}` and `${{NAME}}` in `document`, if it is a Template.
pub fn substitute(document: &mut Node) -> Result<(), ReadError> {
    let is_template = matches!(document.get("kind").map(|kind| &kind.value), Some(Value::Text(kind)) if kind == "Template");
    if !is_template {
        return Ok(());
    }
    let Some(parameters) = field(document, "parameters") else { return Ok(()) };

    let parameter = |node: &Node| {
        let value = read_optional(node, "value", read_string)?;
        // A parameter without a value, such as one generated at random, uses its lower-case name as
        // a placeholder.
        let name = read_required(node, "name", read_string)?;
        Ok((name.clone(), value.unwrap_or_else(|| name.to_lowercase())))
    };
    let values: BTreeMap<String, String> = read_each(parameters, parameter)
        .map_err(|error| error.with_parent_key("parameters"))?
        .into_iter()
        .collect_ordered();
    substitute_values(document, &values);
    Ok(())
}

fn substitute_values(node: &mut Node, values: &BTreeMap<String, String>) {
    match &mut node.value {
        Value::List(items) => {
            for item in items {
                substitute_values(item, values);
            }
        }
        Value::Map(pairs) => {
            for pair in pairs {
                substitute_values(&mut pair.node, values);
            }
        }
        Value::Text(text) if text.contains("${") => {
            let mut filled = text.to_string();
            for (name, value) in values {
                filled = filled
                    .replace(&format!("${{{{{name}}}}}"), value)
                    .replace(&format!("${{{name}}}"), value);
            }
            node.value = match filled.parse() {
                Ok(number) => Value::Unsigned(number),
                Err(_) => Value::Text(Cow::Owned(filled)),
            };
        }
        _ => {}
    }
}
