//! Several policies of one family (such as admission control) that apply together.

use super::{Family, Policy};
use serde::de::value::{MapAccessDeserializer, StrDeserializer};
use serde::de::{self, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;
use switchyard_text::{message, phrase};

/// Maximum number of policies in a stack.
pub const STACK_MAX: usize = 16;

/// A list of policies that are consulted in order. A scenario file may give one policy, a list, or
/// `none`.
#[derive(Clone, Debug, PartialEq)]
pub struct Stack<F: Family>(pub Vec<Policy<F>>);

impl<F: Family> Stack<F> {
    /// Returns whether the stack has no policies.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Builds each policy, and pairs it with its index in the family's table.
    pub fn build(&self) -> Vec<(u8, Box<F::Object>)> {
        self.0.iter().map(|policy| (policy.index() as u8, policy.build())).collect()
    }
}

impl<F: Family> Default for Stack<F> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<F: Family> Serialize for Stack<F> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        super::param::one_or_many(&self.0, serializer)
    }
}

impl<'de, F: Family> Deserialize<'de> for Stack<F> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(StackVisitor(Vec::new())).map(Self)
    }
}

struct StackVisitor<F: Family>(Vec<Policy<F>>);

impl<'de, F: Family> Visitor<'de> for StackVisitor<F> {
    type Value = Vec<Policy<F>>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(phrase!("one value, or a list of them", "一个值，或者值的列表").localised())
    }

    fn visit_str<E: de::Error>(self, key: &str) -> Result<Self::Value, E> {
        Ok(if key == "none" {
            self.0
        } else {
            vec![Policy::deserialize(StrDeserializer::new(key))?]
        })
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Self::Value, A::Error> {
        Ok(vec![Policy::deserialize(MapAccessDeserializer::new(map))?])
    }

    fn visit_seq<A: SeqAccess<'de>>(mut self, mut list: A) -> Result<Self::Value, A::Error> {
        while let Some(policy) = list.next_element()? {
            if self.0.len() == STACK_MAX {
                return Err(de::Error::custom(message!(
                    "more than {STACK_MAX} entries",
                    "超过 {STACK_MAX} 项"
                )));
            }
            self.0.push(policy);
        }
        Ok(self.0)
    }
}
