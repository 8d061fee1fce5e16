//! Pruning of large texts: the fields that are not read are most of a dump, and most of the time that parsing takes.

use super::shape::{OBJECT, Shape};
use serde::de::{DeserializeSeed, Deserializer, Error, IgnoredAny, MapAccess, SeqAccess, Visitor};
use std::borrow::Cow;
use std::cell::Cell;
use std::fmt;
use switchyard_base::yaml::{Mark, Node, Pair, Value};

/// The most values that are kept of a text in JSON.
const VALUES_MAX: u32 = 16_000_000;

/// A text in kubectl's block style with the lines of unread fields left empty, so that errors keep their places. `None`
/// for a text that begins otherwise.
pub fn yaml(text: &str) -> Option<String> {
    text.lines().find(|line| !line.trim().is_empty() && !line.starts_with(['#', '-']))?.strip_prefix("apiVersion:")?;
    let mut kept = String::with_capacity(text.len());
    // The keys above the line: the column of each, and its shape unless it is dropped.
    let mut open: Vec<(usize, Option<Shape>)> = Vec::new();
    for line in text.split_inclusive('\n') {
        let indent = line.bytes().take_while(|byte| *byte == b' ').count();
        let content = line[indent..].trim_ascii_end();
        if content.is_empty() || content.starts_with('#') {
            kept.push('\n');
            continue;
        }
        // The items of a list may stand as far to the left as their key.
        let is_item = content.starts_with("- ") || content == "-";
        while open.pop_if(|(column, _)| *column >= indent + usize::from(is_item)).is_some() {}
        let parent = match open.last().map_or(Some(OBJECT), |(_, shape)| *shape) {
            Some(parent @ Shape::Fields(_)) => parent,
            other => {
                kept.push_str(if other.is_some() { line } else { "\n" });
                continue;
            }
        };
        let entry = if is_item { content[1..].trim_ascii_start() } else { content };
        let column = indent + content.len() - entry.len();
        let shape = match plain_key(entry) {
            Some((key, "")) => parent.field(key),
            // What continues a value that begins in this line is kept or dropped with it.
            Some((key, _)) => parent.field(key).map(|_| Shape::Plain),
            None => Some(Shape::Plain),
        };
        open.push((column, shape));
        match shape {
            Some(_) => kept.push_str(line),
            None if is_item => kept.extend([&line[..column], "\n"]),
            None => kept.push('\n'),
        }
    }
    kept.shrink_to_fit();
    Some(kept)
}

/// The key without quotes that a line begins with, and what follows its colon.
fn plain_key(entry: &str) -> Option<(&str, &str)> {
    let end =
        entry.bytes().position(|byte| !byte.is_ascii_alphanumeric() && !matches!(byte, b'.' | b'/' | b'-' | b'_'))?;
    let rest = entry[end..].strip_prefix(':')?;
    (rest.is_empty() || rest.starts_with(' ')).then_some((&entry[..end], rest))
}

/// The documents of a text in JSON, without lines and columns. `None` for what is no JSON, or too much.
pub fn json(text: &str) -> Option<Vec<Node<'_>>> {
    let mut parser = serde_json::Deserializer::from_str(text);
    let mut documents = Vec::new();
    let left = Cell::new(VALUES_MAX);
    while parser.end().is_err() {
        documents.push(Pruned { shape: OBJECT, left: &left }.deserialize(&mut parser).ok()?);
    }
    Some(documents)
}

/// Reads a value of a shape.
#[derive(Clone, Copy)]
struct Pruned<'c> {
    shape: Shape,
    left: &'c Cell<u32>,
}

impl<'a> DeserializeSeed<'a> for Pruned<'_> {
    type Value = Node<'a>;

    fn deserialize<D: Deserializer<'a>>(self, parser: D) -> Result<Node<'a>, D::Error> {
        Ok(Node { mark: Mark::default(), value: parser.deserialize_any(self)? })
    }
}

impl Pruned<'_> {
    fn count<E: Error>(self) -> Result<(), E> {
        self.left.get().checked_sub(1).map(|left| self.left.set(left)).ok_or_else(|| E::custom(VALUES_MAX))
    }
}

impl<'a> Visitor<'a> for Pruned<'_> {
    type Value = Value<'a>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<Value<'a>, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value<'a>, E> {
        Ok(Value::Bool(value))
    }

    fn visit_u64<E>(self, value: u64) -> Result<Value<'a>, E> {
        Ok(Value::Unsigned(value))
    }

    fn visit_i64<E>(self, value: i64) -> Result<Value<'a>, E> {
        Ok(Value::Negative(value))
    }

    fn visit_f64<E>(self, value: f64) -> Result<Value<'a>, E> {
        Ok(Value::Real(value))
    }

    fn visit_borrowed_str<E>(self, text: &'a str) -> Result<Value<'a>, E> {
        Ok(Value::Text(Cow::Borrowed(text)))
    }

    fn visit_str<E>(self, text: &str) -> Result<Value<'a>, E> {
        Ok(Value::Text(Cow::Owned(text.to_owned())))
    }

    fn visit_seq<A: SeqAccess<'a>>(self, mut list: A) -> Result<Value<'a>, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = list.next_element_seed(self)? {
            self.count()?;
            items.push(item);
        }
        Ok(Value::List(items))
    }

    fn visit_map<A: MapAccess<'a>>(self, mut map: A) -> Result<Value<'a>, A::Error> {
        let mut pairs = Vec::new();
        while let Some(Node { value: Value::Text(key), mark }) = map.next_key_seed(self)? {
            if let Some(shape) = self.shape.field(&key) {
                self.count()?;
                pairs.push(Pair { key, key_mark: mark, node: map.next_value_seed(Self { shape, ..self })? });
            } else {
                map.next_value::<IgnoredAny>()?;
            }
        }
        Ok(Value::Map(pairs))
    }
}
