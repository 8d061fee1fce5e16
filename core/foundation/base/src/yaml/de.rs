//! Deserialization of serde types from a YAML [`Node`], with a source position (the node's `mark`)
//! for every error.
//!
//! Serde's errors mention Rust types such as `f64` and `struct NodeSpec`. This module rewords them
//! for users, as "a number" and "a map".

use crate::hint::{nearest_word, truncate_for_message};
use crate::yaml::{self, Node, Pair, ReadError, SourcePosition, Value};
use serde::de::{self, DeserializeSeed, Deserializer, IntoDeserializer, Unexpected, Visitor};
use serde::forward_to_deserialize_any;
use std::fmt::Display;
use switchyard_text::{Message, Phrase, message, phrase, suggestion_suffix};

/// A serde deserializer for one node of the tree.
///
/// The methods for numbers, strings, lists, maps and structs do not forward to `deserialize_any`. A
/// struct is therefore always a map and never a list, and the wasm binary has no code for cases
/// such as reading a number from a map.
pub struct NodeDeserializer<'n, 'a>(pub &'n Node<'a>);

impl NodeDeserializer<'_, '_> {
    /// Returns the error for a node that is not of the `expected` type.
    #[cold]
    fn type_error(&self, expected: &dyn de::Expected) -> ReadError {
        let error: ReadError = match self.0.value {
            Value::Real(value) if !value.is_finite() => de::Error::custom(message!(
                "{value} where a finite number was expected",
                "这里是 {value}，应为有限的数"
            )),
            _ => de::Error::invalid_type(unexpected(self.0), expected),
        };
        error.with_fallback_position(self.0.mark)
    }

    fn number<'de, V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        let result = match self.0.value {
            Value::Unsigned(value) => visitor.visit_u64(value),
            Value::Negative(value) => visitor.visit_i64(value),
            Value::Real(value) if value.is_finite() => visitor.visit_f64(value),
            _ => return Err(self.type_error(&visitor)),
        };
        result.map_err(|error: ReadError| error.with_fallback_position(self.0.mark))
    }

    /// Deserializes a number in any spelling: `4`, `4.0` or `"4"`.
    fn number_or_text<'de, V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        // Every integer below 1e15 is exact as an `f64`.
        let value = match &self.0.value {
            Value::Text(text) => yaml::parse_lenient_number(text),
            Value::Real(value) if value.fract() == 0.0 && value.abs() < 1e15 => {
                Some(Value::Real(*value))
            }
            _ => None,
        };
        let value = match value {
            Some(Value::Real(value)) if value.fract() == 0.0 && (0.0..1e15).contains(&value) => {
                Value::Unsigned(value as u64)
            }
            Some(Value::Real(value)) if value.fract() == 0.0 && value.abs() < 1e15 => {
                Value::Negative(value as i64)
            }
            Some(value) => value,
            None => return self.number(visitor),
        };
        NodeDeserializer(&Node { mark: self.0.mark, value }).number(visitor)
    }

    fn text<'de, V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match &self.0.value {
            // A key without a value, such as `title:`, is an empty string.
            Value::Null => visitor
                .visit_str("")
                .map_err(|error: ReadError| error.with_fallback_position(self.0.mark)),
            // A name may be a number, such as a node called 1.
            Value::Unsigned(value) => visitor
                .visit_string(value.to_string())
                .map_err(|error: ReadError| error.with_fallback_position(self.0.mark)),
            Value::Text(text) => visitor
                .visit_str(text)
                .map_err(|error: ReadError| error.with_fallback_position(self.0.mark)),
            _ => Err(self.type_error(&visitor)),
        }
    }

    fn list<'de, V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match &self.0.value {
            Value::List(items) => visitor
                .visit_seq(Items { items: items.iter(), position: 0 })
                .map_err(|error| error.with_fallback_position(self.0.mark)),
            _ => Err(self.type_error(&visitor)),
        }
    }

    fn map<'de, V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match &self.0.value {
            Value::Map(pairs) => visitor
                .visit_map(Pairs { pairs: pairs.iter(), pending_pair: None })
                .map_err(|error| error.with_fallback_position(self.0.mark)),
            _ => Err(self.type_error(&visitor)),
        }
    }
}

/// Defines the deserializer method for each numeric type.
macro_rules! numbers {
    ($($method:ident)*) => {
        $(fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
            self.number_or_text(visitor)
        })*
    };
}

impl<'de> Deserializer<'de> for NodeDeserializer<'_, '_> {
    type Error = ReadError;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        let mark = self.0.mark;
        match &self.0.value {
            Value::Null => {
                visitor.visit_unit().map_err(|error: ReadError| error.with_fallback_position(mark))
            }
            Value::Bool(value) => visitor
                .visit_bool(*value)
                .map_err(|error: ReadError| error.with_fallback_position(mark)),
            Value::Unsigned(_) | Value::Negative(_) | Value::Real(_) => self.number(visitor),
            Value::Text(_) => self.text(visitor),
            Value::List(_) => self.list(visitor),
            Value::Map(_) => self.map(visitor),
        }
    }

    numbers! {
        deserialize_i8 deserialize_i16 deserialize_i32 deserialize_i64 deserialize_u8 deserialize_u16 deserialize_u32
        deserialize_u64 deserialize_f32 deserialize_f64
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        let flag = match &self.0.value {
            Value::Bool(value) => Some(*value),
            Value::Text(word) => match word.to_ascii_lowercase().as_str() {
                "yes" | "y" | "on" | "true" => Some(true),
                "no" | "n" | "off" | "false" => Some(false),
                _ => None,
            },
            _ => None,
        };
        match flag {
            Some(flag) => visitor.visit_bool(flag),
            None => Err(self.type_error(&visitor)),
        }
    }

    fn deserialize_str<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        self.text(visitor)
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        self.text(visitor)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        self.list(visitor)
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        self.map(visitor)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _name: &'static str,
        _fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        self.map(visitor)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match self.0.value {
            Value::Null => visitor.visit_none(),
            _ => visitor.visit_some(self),
        }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _name: &'static str,
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        visitor.visit_unit()
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        name: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        // Wherever a distribution is expected, `20s` is short for `{fixed: 20s}`.
        let mut choice = if ["Distribution", "ServiceTime"].contains(&name) && self.is_quantity() {
            Choice { key: "fixed", mark: self.0.mark, node: Some(self.0) }
        } else {
            self.choice()?
        };
        if let Some(variant) =
            variants.iter().find(|variant| variant.eq_ignore_ascii_case(choice.key))
        {
            choice.key = variant;
        }
        visitor.visit_enum(choice).map_err(|error| error.with_fallback_position(self.0.mark))
    }

    forward_to_deserialize_any! {
        i128 u128 char bytes byte_buf unit unit_struct tuple tuple_struct identifier
    }
}

impl<'n, 'a> NodeDeserializer<'n, 'a> {
    /// Returns whether the node is an unsigned integer, a real number, or text that starts like a
    /// number, such as `20s`.
    fn is_quantity(&self) -> bool {
        match &self.0.value {
            Value::Text(text) => text.starts_with(|ch: char| ch.is_ascii_digit() || ch == '.'),
            value => matches!(value, Value::Unsigned(_) | Value::Real(_)),
        }
    }

    /// Reads an enum variant, which is written as a word or as a map with one entry.
    fn choice(&self) -> Result<Choice<'n, 'a>, ReadError> {
        let mark = self.0.mark;
        match &self.0.value {
            Value::Text(text) => Ok(Choice { key: text, mark, node: None }),
            Value::Map(pairs) if pairs.len() == 1 => {
                let Pair { key, key_mark, node } = &pairs[0];
                Ok(Choice { key, mark: *key_mark, node: Some(node) })
            }
            Value::Map(pairs) => Err(ReadError::at(
                mark,
                message!(
                    "{} entries where exactly one was expected",
                    "有 {} 项，应恰好一项",
                    pairs.len()
                ),
            )),
            _ => Err(self.type_error(&phrase!("one of its kinds", "其中一种").localised())),
        }
    }
}

struct Items<'n, 'a> {
    items: std::slice::Iter<'n, Node<'a>>,
    position: usize,
}

impl<'de> de::SeqAccess<'de> for Items<'_, '_> {
    type Error = ReadError;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, ReadError> {
        let Some(item) = self.items.next() else { return Ok(None) };
        let result = seed.deserialize(NodeDeserializer(item)).map_err(|error| {
            error.with_fallback_position(item.mark).with_parent_index(self.position)
        });
        self.position += 1;
        result.map(Some)
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.items.len())
    }
}

struct Pairs<'n, 'a> {
    pairs: std::slice::Iter<'n, Pair<'a>>,
    /// The pair whose key was read and whose value was not.
    pending_pair: Option<&'n Pair<'a>>,
}

impl<'de> de::MapAccess<'de> for Pairs<'_, '_> {
    type Error = ReadError;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, ReadError> {
        self.pending_pair = self.pairs.next();
        let Some(pair) = self.pending_pair else { return Ok(None) };
        let key: de::value::StrDeserializer<ReadError> = pair.key.as_ref().into_deserializer();
        seed.deserialize(key).map(Some).map_err(|error| error.with_fallback_position(pair.key_mark))
    }

    fn next_value_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Result<T::Value, ReadError> {
        let pair = self.pending_pair.take().expect("serde asks for a value after its key");
        seed.deserialize(NodeDeserializer(&pair.node)).map_err(|error| {
            error.with_fallback_position(pair.node.mark).with_parent_key(&pair.key)
        })
    }
}

/// An enum variant's key and its content, if any.
struct Choice<'n, 'a> {
    key: &'n str,
    mark: SourcePosition,
    node: Option<&'n Node<'a>>,
}

impl<'de, 'n, 'a> de::EnumAccess<'de> for Choice<'n, 'a> {
    type Error = ReadError;
    type Variant = Self;

    fn variant_seed<T: DeserializeSeed<'de>>(self, seed: T) -> Result<(T::Value, Self), ReadError> {
        let key: de::value::StrDeserializer<ReadError> = self.key.into_deserializer();
        let variant =
            seed.deserialize(key).map_err(|error| error.with_fallback_position(self.mark))?;
        Ok((variant, self))
    }
}

impl<'n, 'a> Choice<'n, 'a> {
    fn content(&self) -> Result<NodeDeserializer<'n, 'a>, ReadError> {
        let missing = || {
            ReadError::at(
                self.mark,
                message!(
                    "{} needs its parameters: write {{{}: ...}}",
                    "{} 需要参数：请写成 {{{}: ...}}",
                    self.key,
                    self.key
                ),
            )
        };
        self.node.map(NodeDeserializer).ok_or_else(missing)
    }
}

impl<'de> de::VariantAccess<'de> for Choice<'_, '_> {
    type Error = ReadError;

    fn unit_variant(self) -> Result<(), ReadError> {
        match self.node {
            None => Ok(()),
            Some(node) => Err(ReadError::at(
                node.mark,
                message!("{} takes no parameters", "{} 没有参数", self.key),
            )),
        }
    }

    fn newtype_variant_seed<T: DeserializeSeed<'de>>(self, seed: T) -> Result<T::Value, ReadError> {
        seed.deserialize(self.content()?).map_err(|error| error.with_parent_key(self.key))
    }

    fn tuple_variant<V: Visitor<'de>>(
        self,
        _len: usize,
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        self.content()?.list(visitor).map_err(|error| error.with_parent_key(self.key))
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        _fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        self.content()?.map(visitor).map_err(|error| error.with_parent_key(self.key))
    }
}

impl de::Error for ReadError {
    fn custom<T: Display>(message: T) -> Self {
        Self::unlocated(Message::from_fn(|| message.to_string()))
    }

    fn invalid_type(found: Unexpected, expected: &dyn de::Expected) -> Self {
        Self::unlocated(message!(
            "{} where {} was expected",
            "这里是{}，应为{}",
            describe_found(&found),
            expectation(expected)
        ))
    }

    fn invalid_value(found: Unexpected, expected: &dyn de::Expected) -> Self {
        Self::invalid_type(found, expected)
    }

    fn unknown_field(field: &str, valid_names: &'static [&'static str]) -> Self {
        Self::unknown_field(field, valid_names)
    }

    fn unknown_variant(variant: &str, valid_names: &'static [&'static str]) -> Self {
        Self::unknown_name(phrase!("kind", "类型"), variant, valid_names)
    }

    fn missing_field(field: &'static str) -> Self {
        Self::unlocated(message!("{field:?} is missing", "缺少“{field}”"))
    }
}

pub(super) fn unknown_message(noun: Phrase, word: &str, valid_names: &[&str]) -> Message {
    message!(
        "there is no {noun} {:?}: expected one of {}{}",
        "没有{noun}“{}”：可用的有 {}{}",
        truncate_for_message(word),
        valid_names.join(", "),
        suggestion_suffix(nearest_word(word, valid_names))
    )
}

fn unexpected<'n>(node: &'n Node) -> Unexpected<'n> {
    match &node.value {
        Value::Null => Unexpected::Unit,
        Value::Bool(value) => Unexpected::Bool(*value),
        Value::Unsigned(value) => Unexpected::Unsigned(*value),
        Value::Negative(value) => Unexpected::Signed(*value),
        Value::Real(value) => Unexpected::Float(*value),
        Value::Text(text) => Unexpected::Str(text),
        Value::List(_) => Unexpected::Seq,
        Value::Map(_) => Unexpected::Map,
    }
}

fn describe_found(found: &Unexpected) -> Message {
    match found {
        Unexpected::Bool(value) => Message::from_error(value),
        Unexpected::Unsigned(value) => Message::from_error(value),
        Unexpected::Signed(value) => Message::from_error(value),
        Unexpected::Float(value) => Message::from_error(value),
        Unexpected::Str(text) => message!("the text {:?}", "文本“{}”", truncate_for_message(text)),
        Unexpected::Unit => message!("nothing", "空的"),
        Unexpected::Seq => message!("a list", "列表"),
        Unexpected::Map => message!("a map", "映射"),
        other => Message::from_error(other),
    }
}

/// Rewords serde's description of an expected type. Our own visitors translate theirs.
fn expectation(expected: &dyn de::Expected) -> Message {
    let description = expected.to_string();
    match description.as_str() {
        "f64" => message!("a number", "数"),
        "u16" => message!("a whole number from 0 to {}", "整数，0 到 {}", u16::MAX),
        "u32" => message!("a whole number from 0 to {}", "整数，0 到 {}", u32::MAX),
        "u64" => message!("a whole number from 0 up", "不小于 0 的整数"),
        "i32" => message!("a whole number from {} to {}", "整数，{} 到 {}", i32::MIN, i32::MAX),
        "i64" => message!("a whole number", "整数"),
        "a string" | "string" => message!("text", "文本"),
        "a boolean" => message!("true or false", "true 或 false"),
        "a sequence" => message!("a list", "列表"),
        _ if description.starts_with("struct ") => message!("a map", "映射"),
        _ => Message::from_fn(|| expected.to_string()),
    }
}
