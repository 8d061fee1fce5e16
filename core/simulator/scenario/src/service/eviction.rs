//! The eviction delay of containers on a node that was declared dead.

use serde::de::{self, Deserialize, Deserializer, Visitor};
use serde::ser::{Serialize, Serializer};
use std::fmt;
use switchyard_base::clock::Duration;
use switchyard_text::{message, phrase};

/// Eviction delay: the time for which containers stay bound to a node that was declared dead before
/// they are replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EvictionDelay {
    /// Eviction this long after the node was declared dead.
    After(Duration),
    /// No eviction, however long the node is down.
    Never,
}

const NEVER: &str = "never";

impl Default for EvictionDelay {
    fn default() -> Self {
        Self::After(Duration::ZERO)
    }
}

impl Serialize for EvictionDelay {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::After(delay) => delay.serialize(serializer),
            Self::Never => serializer.serialize_str(NEVER),
        }
    }
}

impl<'de> Deserialize<'de> for EvictionDelay {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct DelayVisitor;

        impl Visitor<'_> for DelayVisitor {
            type Value = EvictionDelay;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(
                    phrase!("a length of time such as 300s, or never", "时长，如 300s，或者 never")
                        .localised(),
                )
            }

            fn visit_str<E: de::Error>(self, text: &str) -> Result<EvictionDelay, E> {
                match text {
                    NEVER => Ok(EvictionDelay::Never),
                    _ => text.parse().map(EvictionDelay::After).map_err(|error| {
                        E::custom(message!("{error}, or never", "{error}，或者 never"))
                    }),
                }
            }

            fn visit_f64<E: de::Error>(self, seconds: f64) -> Result<EvictionDelay, E> {
                let delay = Duration::from_secs_f64(seconds).map(EvictionDelay::After);
                delay.ok_or_else(|| E::invalid_value(de::Unexpected::Float(seconds), &self))
            }

            fn visit_u64<E: de::Error>(self, seconds: u64) -> Result<EvictionDelay, E> {
                self.visit_f64(seconds as f64)
            }

            fn visit_i64<E: de::Error>(self, seconds: i64) -> Result<EvictionDelay, E> {
                self.visit_f64(seconds as f64)
            }
        }

        deserializer.deserialize_any(DelayVisitor)
    }
}
