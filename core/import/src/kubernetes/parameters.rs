//! Substitutes the default values of parameters in OpenShift templates.

use crate::tree::{field, read, read_each, required, text};
use std::borrow::Cow;
use std::collections::BTreeMap;
use switchyard_base::yaml::{Node, ReadError, Value};

/// Replaces `${NAME}` and `${{NAME}}` in `document`, if it is a Template.
/*>>substitute*/ pub fn fill(document: &mut Node) -> Result<(), ReadError> {
    let is_template = matches!(document.get("kind").map(|kind| &kind.value), Some(Value::Text(kind)) if kind == "Template");
    let Some(parameters) = field(document, "parameters").filter(|_| is_template) else {
        return Ok(());
    };
    let parameter = |node: &Node| {
        let value = read(node, "value", text)?;
        // A parameter without a value, such as one generated at random, uses its lower-case name as a placeholder.
        let name = required(node, "name", text)?;
        Ok((name.clone(), value.unwrap_or_else(|| name.to_lowercase())))
    };
    let values: BTreeMap<String, String> = read_each(parameters, parameter)
        .map_err(|error| error.within("parameters"))?
        .into_iter()
        .collect();
    fill_in(document, &values);
    Ok(())
}

/*>>substitute_values*/ fn fill_in(node: &mut Node, values: &BTreeMap<String, String>) {
    match &mut node.value {
        Value::List(items) => items.iter_mut().for_each(|item| fill_in(item, values)),
        Value::Map(pairs) => pairs.iter_mut().for_each(|pair| fill_in(&mut pair.node, values)),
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
