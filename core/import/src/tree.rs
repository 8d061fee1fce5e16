//! Typed readers for other programs' YAML and JSON. Errors have their position, and unread fields are reported at the end.

use std::collections::BTreeMap;
use switchyard_base::hint::{hint, short};
use switchyard_base::order::Gather as _;
use switchyard_base::yaml::{Node, Pair, ReadError, Value};

/// What of a file is not used: in words, with how often each was there.
#[derive(Debug, Default)]
pub(super) struct Ignored(BTreeMap<String, u32>);

impl Ignored {
    /// Notes something that is not used.
    pub fn add(&mut self, what: impl Into<String>) {
        *self.0.entry(what.into()).or_default() += 1;
    }

    /// A sentence for each.
    pub fn sentences(self) -> Vec<String> {
        let sentence = |(what, times): (String, u32)| match times {
            1 => what,
            times => format!("{what} ({times} times)"),
        };
        self.0.into_iter().map(sentence).collect()
    }
}

pub fn unexpected(node: &Node, expected: &str) -> ReadError {
    let found = match &node.value {
        Value::Null => "nothing".to_owned(),
        Value::Bool(value) => value.to_string(),
        Value::Unsigned(value) => value.to_string(),
        Value::Negative(value) => value.to_string(),
        Value::Real(value) => value.to_string(),
        Value::Text(text) => format!("the text {:?}", short(text)),
        Value::List(_) => "a list".to_owned(),
        Value::Map(_) => "a map".to_owned(),
    };
    ReadError::at(node.mark, format!("{found} where {expected} was expected"))
}

/// The entries of a map; nothing counts as an empty one.
pub fn entries<'n, 'a>(node: &'n Node<'a>) -> Result<&'n [Pair<'a>], ReadError> {
    match &node.value {
        Value::Map(pairs) => Ok(pairs),
        Value::Null => Ok(&[]),
        _ => Err(unexpected(node, "a map")),
    }
}

/// The items of a list; nothing counts as an empty one.
pub fn items<'n, 'a>(node: &'n Node<'a>) -> Result<&'n [Node<'a>], ReadError> {
    match &node.value {
        Value::List(items) => Ok(items),
        Value::Null => Ok(&[]),
        _ => Err(unexpected(node, "a list")),
    }
}

/// Reads every item of a list, with the place of an error.
pub fn read_each<'a, T>(
    node: &Node<'a>,
    mut read: impl FnMut(&Node<'a>) -> Result<T, ReadError>,
) -> Result<Vec<T>, ReadError> {
    let numbered = items(node)?.iter().enumerate();
    numbered.map(|(place, item)| read(item).map_err(|error| error.within_list(place))).collect()
}

/// A text; numbers and words such as `true` are texts to most programs.
pub fn text(node: &Node) -> Result<String, ReadError> {
    match &node.value {
        Value::Text(text) => Ok(text.to_string()),
        Value::Bool(value) => Ok(value.to_string()),
        Value::Unsigned(value) => Ok(value.to_string()),
        Value::Negative(value) => Ok(value.to_string()),
        Value::Real(value) => Ok(value.to_string()),
        _ => Err(unexpected(node, "text")),
    }
}

/// A whole number from 0 to `most`.
pub fn whole_number(node: &Node, most: u32) -> Result<u32, ReadError> {
    let expected = || unexpected(node, &format!("a whole number from 0 to {most}"));
    let value = match &node.value {
        Value::Unsigned(value) => *value,
        Value::Real(value) if *value >= 0.0 && *value == f64::from(*value as u32) => *value as u64,
        _ => return Err(expected()),
    };
    u32::try_from(value).ok().filter(|value| *value <= most).ok_or_else(expected)
}

/// Yes or no.
pub fn flag(node: &Node) -> Result<bool, ReadError> {
    match node.value {
        Value::Bool(value) => Ok(value),
        _ => Err(unexpected(node, "true or false")),
    }
}

/// The value of `key`; nothing counts as not being there.
pub fn field<'n, 'a>(node: &'n Node<'a>, key: &str) -> Option<&'n Node<'a>> {
    node.get(key).filter(|value| !matches!(value.value, Value::Null))
}

/// Reads the value of `key`, when it is there.
pub fn read<'a, T>(
    node: &Node<'a>,
    key: &str,
    read: impl FnOnce(&Node<'a>) -> Result<T, ReadError>,
) -> Result<Option<T>, ReadError> {
    field(node, key).map(read).transpose().map_err(|error| error.within(key))
}

/// Reads the value of `key`, which has to be there.
pub fn required<'a, T>(
    node: &Node<'a>,
    key: &str,
    reader: impl FnOnce(&Node<'a>) -> Result<T, ReadError>,
) -> Result<T, ReadError> {
    read(node, key, reader)?.ok_or_else(|| ReadError::at(node.mark, format!("{key:?} is missing")))
}

/// One of some words.
pub fn one_of<T: Copy>(node: &Node, known: &[(&str, T)]) -> Result<T, ReadError> {
    let word = text(node)?;
    let found = known.iter().find(|(name, _)| *name == word);
    found.map(|(_, value)| *value).ok_or_else(|| {
        let names: Vec<_> = known.iter().map(|(name, _)| *name).collect();
        let hint = hint(&word, &names);
        ReadError::at(node.mark, format!("{:?} is not known: expected one of {}{hint}", short(&word), names.join(", ")))
    })
}

/// Labels: a map of texts, or a list of `key=value`.
pub fn labels(node: &Node) -> Result<BTreeMap<String, String>, ReadError> {
    match &node.value {
        Value::List(_) => Ok(read_each(node, text)?
            .into_iter()
            .map(|label| match label.split_once('=') {
                Some((key, value)) => (key.to_owned(), value.to_owned()),
                None => (label, String::new()),
            })
            .gather()),
        _ => {
            let read = |pair: &Pair| {
                let value = match pair.node.value {
                    Value::Null => String::new(),
                    _ => text(&pair.node).map_err(|error| error.within(&pair.key))?,
                };
                Ok((pair.key.to_string(), value))
            };
            entries(node)?.iter().map(read).try_gather()
        }
    }
}

/// Notes every key of a map that is not among `used`.
pub(super) fn note_unused_keys(
    node: &Node,
    used: &[&str],
    whose: &str,
    ignored: &mut Ignored,
) -> Result<(), ReadError> {
    for pair in entries(node)? {
        if !used.contains(&pair.key.as_ref()) && !pair.key.starts_with("x-") {
            ignored.add(format!("not used: {} of {whose}", short(&pair.key)));
        }
    }
    Ok(())
}
