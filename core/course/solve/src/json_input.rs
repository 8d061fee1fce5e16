//! Adapts the reader of [`switchyard_json`] to this crate's exercises.

use super::unused_fields::FieldReads;
use super::{Problem, natural_order};
use serde_json::Value;
use switchyard_base::order::Sort as _;
use switchyard_json::Context;

/// A value in an exercise, with its path and the record of the fields that were read.
pub(super) type JsonInput<'a> = switchyard_json::JsonInput<'a, &'a FieldReads>;

impl Context for &FieldReads {
    fn on_lookup(self, object: &Value, key: &str) {
        self.record(object, key);
    }

    fn describe_mismatch(expected: &str, found: &Value) -> String {
        let found = match found {
            Value::Array(_) => "a list".to_owned(),
            Value::Object(_) => "an object".to_owned(),
            Value::String(text) => quote_truncated(text),
            other => other.to_string(),
        };
        format!("expected {expected}, not {found}")
    }
}

/// Returns the `id` or `name` field of `case`, which its answer repeats.
pub(super) fn case_label(case: &JsonInput) -> Option<(&'static str, Value)> {
    let case = case.value().as_object()?;
    ["id", "name"].into_iter().find_map(|key| Some((key, case.get(key)?.clone())))
}

/// Returns the fields of an object whose keys are ids, in natural order, which is the order in
/// which they win ties.
pub(super) fn fields_by_id<'a>(
    object: &JsonInput<'a>,
) -> Result<Vec<(String, JsonInput<'a>)>, Problem> {
    let mut fields = object.fields()?;
    fields.order_by(|(left, _), (right, _)| natural_order::compare(left, right));
    Ok(fields)
}

/// Returns `text` in quotes, truncated if it is long.
pub(super) fn quote_truncated(text: &str) -> String {
    let mut truncated: String = text.chars().take(40).collect();
    if truncated.len() < text.len() {
        truncated.push('…');
    }
    format!("{truncated:?}")
}
