//! Reads a [`ServiceTime`], whose kinds include those of a [`Distribution`]. An untagged enum would
//! lose the position of an error.

use super::{Distribution, ServiceTime};
use serde::de::value::EnumAccessDeserializer;
use serde::de::{DeserializeSeed, EnumAccess, Error as _, IntoDeserializer as _, Visitor};
use serde::{Deserialize, Deserializer};
use std::fmt;

/// All kinds, beginning with the [`COMMON_KIND_COUNT`] kinds of a [`Distribution`].
const KINDS: &[&str] = &[
    "fixed",
    "exponential",
    "uniform",
    "lognormal",
    "pareto",
    "hyperexponential",
    "normal",
    "samples",
    "percentiles",
];
const COMMON_KIND_COUNT: usize = 6;

impl<'de> Deserialize<'de> for ServiceTime {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_enum("ServiceTime", KINDS, KindReader)
    }
}

struct KindReader;

impl<'de> DeserializeSeed<'de> for KindReader {
    /// The index in [`KINDS`].
    type Value = usize;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<usize, D::Error> {
        let kind = String::deserialize(deserializer)?;
        let index = KINDS.iter().position(|known| *known == kind);
        index.ok_or_else(|| D::Error::unknown_variant(&kind, KINDS))
    }
}

impl<'de> Visitor<'de> for KindReader {
    type Value = ServiceTime;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("enum ServiceTime")
    }

    fn visit_enum<A: EnumAccess<'de>>(self, access: A) -> Result<ServiceTime, A::Error> {
        let (index, content) = access.variant_seed(self)?;
        let peeked = EnumAccessDeserializer::new(PeekedEnum { kind: KINDS[index], content });
        if index < COMMON_KIND_COUNT {
            Distribution::deserialize(peeked).map(ServiceTime::Common)
        } else {
            ServiceTime::deserialize(peeked)
        }
    }
}

/// An enum whose kind was read already.
struct PeekedEnum<V> {
    kind: &'static str,
    content: V,
}

impl<'de, V: serde::de::VariantAccess<'de>> EnumAccess<'de> for PeekedEnum<V> {
    type Error = V::Error;
    type Variant = V;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, V), V::Error> {
        Ok((seed.deserialize(self.kind.into_deserializer())?, self.content))
    }
}
