//! Pruning of large inputs. Unused fields make up most of a cluster dump, and would take most of
//! the parsing time. A `Shape` is the schema of the fields to keep, and `OBJECT_SHAPE` is that of a
//! Kubernetes object.

use super::shape::{OBJECT_SHAPE, Shape};
use serde::de::{DeserializeSeed, Deserializer, Error, IgnoredAny, MapAccess, SeqAccess, Visitor};
use std::borrow::Cow;
use std::cell::Cell;
use std::fmt;
use switchyard_base::yaml::{Node, Pair, SourcePosition, Value};

/// Maximum number of values to keep from a JSON text.
const VALUES_MAX: u32 = 16_000_000;

/// Blanks the lines of unused fields in kubectl's block-style YAML, so that errors keep their line
/// numbers. Returns `None` if `text` does not begin in that style.
pub fn yaml(text: &str) -> Option<String> {
    text.lines()
        .find(|line| !line.trim().is_empty() && !line.starts_with(['#', '-']))?
        .strip_prefix("apiVersion:")?;

    let mut output = String::with_capacity(text.len());
    // The keys that enclose the current line: each key's column, and its shape (`None` if dropped).
    let mut ancestors: Vec<(usize, Option<Shape>)> = Vec::new();
    for line in text.split_inclusive('\n') {
        let indent = line.bytes().take_while(|byte| *byte == b' ').count();
        let content = line[indent..].trim_ascii_end();
        if content.is_empty() || content.starts_with('#') {
            output.push('\n');
            continue;
        }

        // List items may have the same indentation as their key.
        let is_item = content.starts_with("- ") || content == "-";
        while ancestors.pop_if(|(column, _)| *column >= indent + usize::from(is_item)).is_some() {}
        let parent = match ancestors.last().map_or(Some(OBJECT_SHAPE), |(_, shape)| *shape) {
            Some(parent @ Shape::Fields(_)) => parent,
            other => {
                output.push_str(if other.is_some() { line } else { "\n" });
                continue;
            }
        };

        let entry = if is_item { content[1..].trim_ascii_start() } else { content };
        let column = indent + content.len() - entry.len();
        let shape = match plain_key(entry) {
            Some((key, "")) => parent.field(key),
            // Continuation lines of a value that begins on this line are kept or dropped with it.
            Some((key, _)) => parent.field(key).map(|_| Shape::Plain),
            None => Some(Shape::Plain),
        };
        ancestors.push((column, shape));
        match shape {
            Some(_) => output.push_str(line),
            None if is_item => output.extend([&line[..column], "\n"]),
            None => output.push('\n'),
        }
    }

    output.shrink_to_fit();
    Some(output)
}

/// Splits `entry` into its leading unquoted key and the text after the colon.
fn plain_key(entry: &str) -> Option<(&str, &str)> {
    let end = entry.bytes().position(|byte| {
        !byte.is_ascii_alphanumeric() && !matches!(byte, b'.' | b'/' | b'-' | b'_')
    })?;
    let rest = entry[end..].strip_prefix(':')?;
    (rest.is_empty() || rest.starts_with(' ')).then_some((&entry[..end], rest))
}

/// Parses JSON documents, skipping unused fields and recording no positions. Returns `None` if
/// `text` is not JSON or exceeds `VALUES_MAX`.
pub fn json(text: &str) -> Option<Vec<Node<'_>>> {
    let mut parser = serde_json::Deserializer::from_str(text);
    let mut documents = Vec::new();
    let remaining = Cell::new(VALUES_MAX);
    while parser.end().is_err() {
        documents.push(
            Pruned { shape: OBJECT_SHAPE, remaining: &remaining }.deserialize(&mut parser).ok()?,
        );
    }
    Some(documents)
}

/// A deserializer seed that keeps only the fields listed in `shape`.
#[derive(Clone, Copy)]
struct Pruned<'c> {
    shape: Shape,
    /// The number of values that may still be kept.
    remaining: &'c Cell<u32>,
}

impl<'a> DeserializeSeed<'a> for Pruned<'_> {
    type Value = Node<'a>;

    fn deserialize<D: Deserializer<'a>>(self, parser: D) -> Result<Node<'a>, D::Error> {
        Ok(Node { mark: SourcePosition::default(), value: parser.deserialize_any(self)? })
    }
}

impl Pruned<'_> {
    fn count_kept_value<E: Error>(self) -> Result<(), E> {
        self.remaining
            .get()
            .checked_sub(1)
            .map(|remaining| self.remaining.set(remaining))
            .ok_or_else(|| E::custom(VALUES_MAX))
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
            self.count_kept_value()?;
            items.push(item);
        }
        Ok(Value::List(items))
    }

    fn visit_map<A: MapAccess<'a>>(self, mut map: A) -> Result<Value<'a>, A::Error> {
        let mut pairs = Vec::new();
        while let Some(Node { value: Value::Text(key), mark: key_position }) =
            map.next_key_seed(self)?
        {
            if let Some(shape) = self.shape.field(&key) {
                self.count_kept_value()?;
                pairs.push(Pair {
                    key,
                    key_mark: key_position,
                    node: map.next_value_seed(Self { shape, ..self })?,
                });
            } else {
                map.next_value::<IgnoredAny>()?;
            }
        }
        Ok(Value::Map(pairs))
    }
}
