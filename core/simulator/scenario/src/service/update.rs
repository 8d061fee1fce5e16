//! Rolling update strategies and disruption budgets.

use crate::Match;
use serde::de::{self, Deserialize, Deserializer, Visitor};
use serde::ser::{Serialize, Serializer};
use std::collections::BTreeMap;
use std::fmt;
use switchyard_text::{message, phrase};

/// Number of containers, or a percentage of a service's replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Portion {
    /// Absolute number.
    Count(u16),
    /// Percentage, from 0 to 100; in a scale-up policy, to 1,000,000.
    Percent(u32),
}

/// Rolling update strategy. To recreate all containers at once, set `surge: 0` and
/// `unavailable: 100%`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct UpdateStrategy {
    /// Maximum surge: the containers allowed above `replicas` during an update; a percentage is
    /// rounded up. Default 25%.
    pub surge: Portion,
    /// Maximum number of `replicas` that may be unavailable during an update; a percentage is
    /// rounded down. Default 25%.
    pub unavailable: Portion,
}

/// Disruption budget, which limits evictions by drains. It needs either `min_available` or
/// `max_unavailable`; percentages are rounded up.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Budget {
    /// Minimum number or percentage of replicas that stay ready. Default: none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub min_available: Option<Portion>,
    /// Maximum number or percentage of replicas that are not ready. Default: none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_unavailable: Option<Portion>,
    /// Label selector for further services that share the budget: it counts and protects their
    /// containers together with those of this service. Default: only this service.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub labels: Option<Match>,
}

/// The largest percentage of a scale-up policy. It takes 1 replica to more than a run can have.
pub(crate) const PERCENT_MAX: u32 = 1_000_000;

impl Default for UpdateStrategy {
    fn default() -> Self {
        Self { surge: Portion::Percent(25), unavailable: Portion::Percent(25) }
    }
}

impl UpdateStrategy {
    /// Returns the maximum surge and the maximum number of unavailable containers for `replicas`.
    /// If both round to 0, one container may be unavailable, since otherwise none could be
    /// replaced.
    pub fn bounds(&self, replicas: u16) -> (u16, u16) {
        match (self.surge.resolve_ceil(replicas), self.unavailable.resolve_floor(replicas)) {
            (0, 0) => (0, 1),
            bounds => bounds,
        }
    }
}

impl Budget {
    /// Returns whether the budget has a selector that matches a service with `labels`.
    pub fn selects(&self, labels: &BTreeMap<String, String>) -> bool {
        self.labels.as_ref().is_some_and(|selector| selector.iter().all(|it| it.holds(labels)))
    }

    /// Returns how many of `replicas` containers must still be ready after an eviction.
    pub fn min_ready(&self, replicas: u16) -> u16 {
        match (self.min_available, self.max_unavailable) {
            (Some(portion), _) => portion.resolve_ceil(replicas),
            (None, Some(portion)) => replicas.saturating_sub(portion.resolve_ceil(replicas)),
            (None, None) => 0,
        }
    }
}

impl Portion {
    /// Returns the number of containers that this portion of `total` amounts to, rounding a
    /// percentage up.
    pub fn resolve_ceil(self, total: u16) -> u16 {
        match self {
            Self::Count(count) => count,
            Self::Percent(percent) => (u64::from(percent) * u64::from(total)).div_ceil(100) as u16,
        }
    }

    /// Returns the number of containers that this portion of `total` amounts to, rounding a
    /// percentage down.
    pub fn resolve_floor(self, total: u16) -> u16 {
        match self {
            Self::Count(count) => count,
            Self::Percent(percent) => (u64::from(percent) * u64::from(total) / 100) as u16,
        }
    }

    /// Returns whether this is a count of 0 or 0 %.
    pub fn is_zero(self) -> bool {
        matches!(self, Self::Count(0) | Self::Percent(0))
    }
}

impl fmt::Display for Portion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Count(count) => write!(f, "{count}"),
            Self::Percent(percent) => write!(f, "{percent}%"),
        }
    }
}

impl Serialize for Portion {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Count(count) => serializer.serialize_u16(*count),
            Self::Percent(_) => serializer.collect_str(self),
        }
    }
}

impl<'de> Deserialize<'de> for Portion {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(PortionVisitor { max_percent: 100 })
    }
}

impl Portion {
    /// Deserialises a change in replicas, which may exceed 100 %.
    pub(crate) fn deserialize_change<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Self, D::Error> {
        deserializer.deserialize_any(PortionVisitor { max_percent: PERCENT_MAX })
    }
}

struct PortionVisitor {
    /// The largest percentage.
    max_percent: u32,
}

impl Visitor<'_> for PortionVisitor {
    type Value = Portion;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(
            phrase!(
                "a number of containers such as 2, or a percentage such as 25%",
                "容器数，如 2，或者百分比，如 25%"
            )
            .localised(),
        )
    }

    fn visit_u64<E: de::Error>(self, count: u64) -> Result<Portion, E> {
        u16::try_from(count)
            .map(Portion::Count)
            .map_err(|_| E::custom(message!("{count} containers", "{count} 个容器")))
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Portion, E> {
        let percent = text.strip_suffix('%').and_then(|number| number.parse().ok());
        let max = self.max_percent;
        let error = || {
            E::custom(if max == PERCENT_MAX {
                message!(
                    "{text:?} is not a valid change: expected a number, or at most {PERCENT_MAX}% \
                     up and 100% down",
                    "“{text}”不是有效的变化量：应为个数或百分比，扩容最多 {PERCENT_MAX}%，\
                     缩容最多 100%"
                )
            } else {
                message!(
                    "{text:?} is not a percentage: expected 0% to {max}%, or a number",
                    "“{text}”不是比例：应为 0% 到 {max}%，或者数"
                )
            })
        };
        percent.filter(|percent| *percent <= max).map(Portion::Percent).ok_or_else(error)
    }
}
