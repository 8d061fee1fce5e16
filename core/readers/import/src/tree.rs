//! Typed readers for other programs' YAML and JSON. Errors have their position in the file (a
//! node's `mark`), and unread fields are reported at the end.

use std::collections::BTreeMap;
use std::fmt::Display;
use switchyard_base::hint::{nearest_word, truncate_for_message};
use switchyard_base::order::CollectOrdered as _;
use switchyard_base::yaml::{Node, Pair, ReadError, Value};
use switchyard_text::{Message, message, phrase, suggestion_suffix};

/// Notes on the parts of a file that are unused, approximated or assumed, each with its number of
/// occurrences.
#[derive(Debug, Default)]
pub struct ImportNotes(BTreeMap<Message, u32>);

impl ImportNotes {
    /// Records one occurrence of `note`.
    pub fn add(&mut self, note: impl Into<Message>) {
        *self.0.entry(note.into()).or_default() += 1;
    }

    /// Records all occurrences of the notes in `other`.
    pub fn extend(&mut self, other: Self) {
        for (note, times) in other.0 {
            *self.0.entry(note).or_default() += times;
        }
    }

    /// Returns the notes, with a count after those that occurred more than once.
    pub fn into_notes(self) -> Vec<Message> {
        let sentence = |(note, times): (Message, u32)| match times {
            1 => note,
            times => message!("{note} ({times} times)", "{note}（{times} 次）"),
        };
        self.0.into_iter().map(sentence).collect()
    }
}

/// Joins the first few `names` with commas.
pub(super) fn format_names(names: &[String]) -> String {
    const SHOWN_MAX: usize = 8;
    let shown: Vec<_> =
        names.iter().take(SHOWN_MAX).map(|name| truncate_for_message(name)).collect();
    let ellipsis = if names.len() > SHOWN_MAX { ", ..." } else { "" };
    shown.join(", ") + ellipsis
}

/// Returns the error for a `node` that is not what was `expected`.
pub fn unexpected_value_error(node: &Node, expected: impl Into<Message>) -> ReadError {
    let expected = expected.into();
    let found = match &node.value {
        Value::Null => message!("nothing", "空的"),
        Value::Bool(value) => Message::from_error(value),
        Value::Unsigned(value) => Message::from_error(value),
        Value::Negative(value) => Message::from_error(value),
        Value::Real(value) => Message::from_error(value),
        Value::Text(text) => message!("the text {:?}", "文本“{}”", truncate_for_message(text)),
        Value::List(_) => message!("a list", "列表"),
        Value::Map(_) => message!("a map", "映射"),
    };
    ReadError::at(
        node.mark,
        message!("{found} where {expected} was expected", "这里是{found}，应为{expected}"),
    )
}

/// Returns the entries of a map. Null counts as an empty map.
pub fn map_entries<'n, 'a>(node: &'n Node<'a>) -> Result<&'n [Pair<'a>], ReadError> {
    match &node.value {
        Value::Map(pairs) => Ok(pairs),
        Value::Null => Ok(&[]),
        _ => Err(unexpected_value_error(node, phrase!("a map", "映射"))),
    }
}

/// Returns the items of a list. Null counts as an empty list.
pub fn list_items<'n, 'a>(node: &'n Node<'a>) -> Result<&'n [Node<'a>], ReadError> {
    match &node.value {
        Value::List(items) => Ok(items),
        Value::Null => Ok(&[]),
        _ => Err(unexpected_value_error(node, phrase!("a list", "列表"))),
    }
}

/// Reads every item of a list, and adds the item's index to the path of an error.
pub fn read_each<'a, T>(
    node: &Node<'a>,
    mut read: impl FnMut(&Node<'a>) -> Result<T, ReadError>,
) -> Result<Vec<T>, ReadError> {
    let numbered = list_items(node)?.iter().enumerate();
    numbered
        .map(|(index, item)| read(item).map_err(|error| error.with_parent_index(index)))
        .collect()
}

/// Reads a string. Numbers and booleans are converted, as most programs do.
pub fn read_string(node: &Node) -> Result<String, ReadError> {
    match &node.value {
        Value::Text(text) => Ok(text.to_string()),
        Value::Bool(value) => Ok(value.to_string()),
        Value::Unsigned(value) => Ok(value.to_string()),
        Value::Negative(value) => Ok(value.to_string()),
        Value::Real(value) => Ok(value.to_string()),
        _ => Err(unexpected_value_error(node, phrase!("text", "文本"))),
    }
}

/// Reads an integer from 0 to `max`.
pub fn read_u32(node: &Node, max: u32) -> Result<u32, ReadError> {
    let expected = || {
        unexpected_value_error(node, message!("a whole number from 0 to {max}", "整数，0 到 {max}"))
    };
    let value = match &node.value {
        Value::Unsigned(value) => *value,
        Value::Real(value) if *value >= 0.0 && *value == f64::from(*value as u32) => *value as u64,
        _ => return Err(expected()),
    };
    u32::try_from(value).ok().filter(|value| *value <= max).ok_or_else(expected)
}

/// Reads a boolean.
pub fn read_bool(node: &Node) -> Result<bool, ReadError> {
    match node.value {
        Value::Bool(value) => Ok(value),
        _ => Err(unexpected_value_error(node, phrase!("true or false", "true 或 false"))),
    }
}

/// Returns the value of `key`, treating null as absent.
pub fn field<'n, 'a>(node: &'n Node<'a>, key: &str) -> Option<&'n Node<'a>> {
    node.get(key).filter(|value| !matches!(value.value, Value::Null))
}

/// Reads the value of `key`, if it is present.
pub fn read_optional<'a, T>(
    node: &Node<'a>,
    key: &str,
    read: impl FnOnce(&Node<'a>) -> Result<T, ReadError>,
) -> Result<Option<T>, ReadError> {
    field(node, key).map(read).transpose().map_err(|error| error.with_parent_key(key))
}

/// Reads the value of `key`, and fails if it is absent.
pub fn read_required<'a, T>(
    node: &Node<'a>,
    key: &str,
    reader: impl FnOnce(&Node<'a>) -> Result<T, ReadError>,
) -> Result<T, ReadError> {
    read_optional(node, key, reader)?
        .ok_or_else(|| ReadError::at(node.mark, message!("{key:?} is missing", "缺少“{key}”")))
}

/// Reads a string that must be one of `choices`, and returns its associated value.
pub fn read_choice<T: Copy>(node: &Node, choices: &[(&str, T)]) -> Result<T, ReadError> {
    let word = read_string(node)?;
    let found = choices.iter().find(|(name, _)| *name == word);
    found.map(|(_, value)| *value).ok_or_else(|| {
        let names: Vec<_> = choices.iter().map(|(name, _)| *name).collect();
        let hint = suggestion_suffix(nearest_word(&word, &names));
        ReadError::at(
            node.mark,
            message!(
                "{:?} is not known: expected one of {}{hint}",
                "“{}”未知：可用的有 {}{hint}",
                truncate_for_message(&word),
                names.join(", ")
            ),
        )
    })
}

/// Reads labels from a map of strings or a list of `key=value` entries.
pub fn read_label_map(node: &Node) -> Result<BTreeMap<String, String>, ReadError> {
    match &node.value {
        Value::List(_) => Ok(read_each(node, read_string)?
            .into_iter()
            .map(|label| match label.split_once('=') {
                Some((key, value)) => (key.to_owned(), value.to_owned()),
                None => (label, String::new()),
            })
            .collect_ordered()),
        _ => {
            let read = |pair: &Pair| {
                let value = match pair.node.value {
                    Value::Null => String::new(),
                    _ => {
                        read_string(&pair.node).map_err(|error| error.with_parent_key(&pair.key))?
                    }
                };
                Ok((pair.key.to_string(), value))
            };
            map_entries(node)?.iter().map(read).try_collect_ordered()
        }
    }
}

/// Notes every key of a map that is not among `used`, except extension keys, which start with `x-`.
pub(super) fn note_unused_keys(
    node: &Node,
    used: &[&str],
    context: impl Display,
    ignored: &mut ImportNotes,
) -> Result<(), ReadError> {
    for pair in map_entries(node)? {
        if !used.contains(&pair.key.as_ref()) && !pair.key.starts_with("x-") {
            ignored.add(message!(
                "not used: {} of {context}",
                "未使用：{context}的 {}",
                truncate_for_message(&pair.key)
            ));
        }
    }
    Ok(())
}
